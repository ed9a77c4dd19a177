// Takes the run of a finished lesson to Play.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { withoutLinesByHand } from '../../model/scenario/byHand.ts';
import { lessonTasks } from '../../model/scenario/director.ts';
import { type FlatRun, scenarioOfRun } from '../../model/scenario/flatRun.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { print } from '../../scenario/print.ts';
import { withoutCaptions, withoutStops } from '../../scenario/withoutStops.ts';
import { flatRunOf, type OwnRun, ownRunOf } from '../lessons/ownRun.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { setPresenting } from '../store/view.ts';
import { session } from './pageSession.ts';
import { scenarioWithReadersCommands } from './runByHand.ts';

/** A newcomer doesn't know yet that a run can be paused, so theirs plays on, with `autoplay`. */
export async function goOnInPlay(autoplay = false): Promise<void> {
  const state = pageStore.getState();
  const { run, cursor } = await runWithoutStops(state);
  setPresenting(false);
  await session.load(builtInScenario(print(run)), { cursor, autoplay, screen: { kind: 'play' } });
}

async function runWithoutStops(state: PageState): Promise<{ readonly run: Scenario; readonly cursor: Cursor }> {
  const { scenario, step } = state;
  // After a goal, the run depends on the reader's commands and their times.
  if (lessonTasks(scenario.script).some(({ kind }) => kind === 'goal')) {
    const own = ownRunOf(state);
    const flat = await flatRunOf(own);
    if (typeof flat !== 'string')
      return { run: await keepReadersCommands(flat, own), cursor: { tick: own.shown.tick } };
  }
  // Each stop becomes one empty caption, so the steps keep their numbers.
  return { run: withoutCaptions(withoutStops(withoutLinesByHand(scenario))), cursor: { step } };
}

/** The reader's commands stay actions by hand, if every command then runs at the same place as in the lesson. */
async function keepReadersCommands(flat: FlatRun, own: OwnRun): Promise<Scenario> {
  const scenario = scenarioWithReadersCommands(flat, own.scenario);
  const replayed = await flatRunOf({ ...own, scenario });
  const commands = ({ lines }: FlatRun): FlatRun['lines'] => lines.filter(({ kind }) => kind === 'command');
  const isSame = typeof replayed !== 'string' && isEqual(commands(replayed), commands(flat));
  return isSame ? scenario : scenarioOfRun(flat, scenario.title, () => []);
}
