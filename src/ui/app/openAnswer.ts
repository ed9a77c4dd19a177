// Opens the answer to a question, and leaves it for its run in Play.

import { builtInScenario } from '../../content/builtInScenario.ts';
import { findMeasurement } from '../../content/presets/measurements.ts';
import type { Answer } from '../../faq/answer.ts';
import type { Sheet } from '../../model/drawing/sheet.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { print } from '../../scenario/print.ts';
import { withoutCaptions } from '../../scenario/withoutStops.ts';
import { loadAnswer } from '../answers/loadAnswer.ts';
import { currentCursor } from '../session/requests.ts';
import { selectOpenSheet } from '../store/selectors.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { setPresenting } from '../store/view.ts';
import { session } from './pageSession.ts';

/** Returns the sheet that answers a question; null if no question has this id. */
export async function sheetOfQuestion(question: string): Promise<Sheet | null> {
  const answer = await loadAnswer(question);
  return answer && sheetOfAnswer(answer);
}

export function sheetOfAnswer({ id: question, chart }: Answer): Sheet {
  const text = findMeasurement(chart ?? '')?.text;
  return text ? { kind: 'chart', scenario: builtInScenario(text), question } : { kind: 'answer', question };
}

/** Opens the moment that the clip shows, paused, with a button that leads back to the answer. */
export async function openClipInPlay(run: Scenario, shown: PageState): Promise<void> {
  const from = selectOpenSheet(pageStore.getState());
  const scenario = builtInScenario(print(withoutCaptions(run)));
  setPresenting(false);
  await session.load(scenario, { cursor: currentCursor(shown), screen: { kind: 'play', ...(from && { from }) } });
  pageStore.setState({ tab: scenario.setup.job ? 'mapreduce' : 'logs', large: null });
}
