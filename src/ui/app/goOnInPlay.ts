// Takes the run of a finished lesson to Play.
import { builtInScenario } from '../../content/builtInScenario.ts';
import { withoutLinesByHand } from '../../model/scenario/byHand.ts';
import { lessonTasks } from '../../model/scenario/director.ts';
import { scenarioOfRun } from '../../model/scenario/flatRun.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { print } from '../../scenario/print.ts';
import { withoutCaptions, withoutStops } from '../../scenario/withoutStops.ts';
import { flatRunOf, ownRunOf } from '../lessons/ownRun.ts';
import { session } from '../session/pageSession.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { setPresenting } from '../store/view.ts';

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
      return { run: scenarioOfRun(flat, scenario.title, () => []), cursor: { tick: own.shown.tick } };
  }
  // Each stop becomes one empty caption, so the steps keep their numbers.
  return { run: withoutCaptions(withoutStops(withoutLinesByHand(scenario))), cursor: { step } };
}
