// Opens drawn logs in place of the run, and leaves them for one of their replays.
import { FIRST_DRAWING } from '../../content/drawings.ts';
import type { StepIndex } from '../../model/base/ids.ts';
import type { Drawing } from '../../model/drawing/drawing.ts';
import type { Sheet } from '../../model/drawing/sheet.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { asReplayOf } from '../store/screen.ts';
import { selectOpenSheet } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { setPresenting, setSheet } from '../store/view.ts';
import { session } from './pageSession.ts';

export function openSheet(sheet: Sheet): void {
  setPresenting(false);
  session.pause();
  setSheet(sheet);
}

export function openDrawing(drawing: Drawing = pageStore.getState().drawing ?? FIRST_DRAWING): void {
  openSheet({ kind: 'draw', drawing });
}

export const openPractice = (): void => openSheet({ kind: 'practice', seed: 2 * Math.floor(Math.random() * 500_000) });

/** Opens a replay in Play, at this step, with a button that leads back to the drawing. */
export async function playReplay(scenario: Scenario, step: StepIndex): Promise<void> {
  const sheet = selectOpenSheet(pageStore.getState());
  pageStore.setState({ tab: 'logs', large: null });
  await session.load(scenario, { cursor: { step } });
  if (pageStore.getState().scenario.script === scenario.script)
    pageStore.setState(({ screen }) => ({ screen: asReplayOf(screen, sheet) }));
}
