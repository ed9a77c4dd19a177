// Shows one stop of the lesson that is being edited.
import type { Scenario } from '../../../model/scenario/scenario.ts';
import type { TrialReply } from '../../../wire/protocol.ts';
import type { Session } from '../../session/session.ts';
import { lessonStopsIn, type PreviewTarget } from './lessonText.ts';

/** Loads the lesson at the stop in one request, so that earlier stops don't flash by. */
export async function showPreview(
  session: Session,
  scenario: Scenario,
  run: TrialReply,
  { stop, shows, choice = null, moves = 0 }: PreviewTarget,
): Promise<void> {
  // React runs a pending effect just before it unmounts the editor. Loading then would cancel what the user is opening.
  if (session.store.getState().screen.kind !== 'editor') return;
  const reached = Math.min(stop, run.stops.length);
  const stops = lessonStopsIn(scenario.script).slice(0, reached);
  const solved = stops.slice(0, -1).flatMap(({ action }) => (action.do === 'goal' ? action.solution : []));
  const action = stops.at(-1)?.action;
  const hints = shows === 'hints' && action?.do === 'goal' ? action.hints.length : 0;
  const played = reached === stop ? moves : 0;
  const script = [...scenario.script]; // A new array, so that answers given for the old script don't count.
  session.store.setState({ lessonHelp: { stop: reached, choice, hints } });
  await session.load(
    { ...scenario, script, userCommands: run.userCommands.slice(0, solved.length + played) },
    { isPreview: true, cursor: { step: (run.stops[reached - 1]?.step ?? 0) + played } },
  );
  const isShown = session.store.getState().scenario.script === script;
  if (isShown && shows === 'answer' && run.failures.length === 0) await session.jump(['answer'], true);
}
