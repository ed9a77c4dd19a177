// A click on a row of the story jumps to its moment. Meanwhile the story stays as it was, so that no row moves.
import { createStore } from 'zustand/vanilla';
import type { StepIndex } from '../../../model/base/ids.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import { leaveWhy } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { currentCursor } from '../../session/requests.ts';
import { showMoment } from '../../session/tour.ts';
import { type PageState, pageStore } from '../../store/store.ts';

export interface RowJump {
  /** The page that the reader has left. */
  readonly origin: PageState;
  readonly row: StoryRow;
  /** A frame of the playback can still be on its way until then. */
  readonly hasArrived: boolean;
}

export const rowJumpStore = createStore<RowJump | null>(() => null);

// Any other move ends the jump, and so do a command and another run.
pageStore.subscribe(({ scenario, branches, step, playing }) => {
  const jump = rowJumpStore.getState();
  if (!jump) return;
  const { row } = jump;
  const isAtRow = step >= (row.target ?? row.step ?? 0) && step <= (row.step ?? 0);
  const hasLeft = jump.hasArrived && (playing || !isAtRow);
  if (hasLeft || scenario !== jump.origin.scenario || branches !== jump.origin.branches)
    rowJumpStore.setState(null, true);
});

export async function jumpToRow(row: StoryRow): Promise<void> {
  const { tick, why = null } = row;
  const step = row.target ?? row.step;
  if (step === null) return;
  const jump = { origin: rowJumpStore.getState()?.origin ?? pageStore.getState(), row, hasArrived: false };
  session.pause();
  if (pageStore.getState().selection?.kind === 'event') leaveWhy();
  // A caption unfolds when its moment is shown, so there the story follows.
  rowJumpStore.setState(row.kind === 'caption' ? null : jump, true);
  pageStore.setState({ markedEvent: why });
  await (tick === undefined ? session.seek({ step }) : showMoment(session, { step, tick }));
  if (rowJumpStore.getState() === jump) rowJumpStore.setState({ ...jump, hasArrived: true }, true);
}

/** Returns to where the jump began, or else to the end of what has been played. */
export async function goBack(): Promise<void> {
  const { headStep, headTick } = pageStore.getState();
  const origin = rowJumpStore.getState()?.origin;
  rowJumpStore.setState(null, true);
  session.pause();
  await (origin ? session.seek(currentCursor(origin)) : showMoment(session, { step: headStep, tick: headTick }));
  if (origin?.playing) session.play();
}

export async function replayFrom(step: StepIndex): Promise<void> {
  session.pause();
  await session.seek({ step });
  session.play();
}
