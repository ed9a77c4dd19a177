// A click on a row of the story visits its moment. Meanwhile the story stays as it was, so that no row moves.
import { createStore } from 'zustand/vanilla';
import type { StepIndex } from '../../../model/base/ids.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import { leaveWhy } from '../../actions/inspect.ts';
import { session } from '../../session/pageSession.ts';
import { currentCursor } from '../../session/requests.ts';
import { showMoment } from '../../session/tour.ts';
import { type PageState, pageStore } from '../../store/store.ts';

export interface StoryVisit {
  /** The page that the reader has left. */
  readonly origin: PageState;
  readonly row: StoryRow;
  /** A frame of the playback can still be on its way until then. */
  readonly hasArrived: boolean;
}

export const storyVisit = createStore<StoryVisit | null>(() => null);

// Any other move ends the visit, and so do a command and another run.
pageStore.subscribe(({ scenario, branches, step, playing }) => {
  const visit = storyVisit.getState();
  if (!visit) return;
  const hasLeft = visit.hasArrived && (playing || step !== visit.row.step);
  if (hasLeft || scenario !== visit.origin.scenario || branches !== visit.origin.branches)
    storyVisit.setState(null, true);
});

export async function visitRow(row: StoryRow): Promise<void> {
  const { step, tick, why = null } = row;
  if (step === null) return;
  const visit = { origin: storyVisit.getState()?.origin ?? pageStore.getState(), row, hasArrived: false };
  session.pause();
  if (pageStore.getState().selection?.kind === 'event') leaveWhy();
  storyVisit.setState(visit, true);
  pageStore.setState({ markedEvent: why });
  await (tick === undefined ? session.seek({ step }) : showMoment(session, { step, tick }));
  if (storyVisit.getState() === visit) storyVisit.setState({ ...visit, hasArrived: true }, true);
}

/** Returns to where the visit began, or else to the end of what has been played. */
export async function goBack(): Promise<void> {
  const { headStep, headTick } = pageStore.getState();
  const origin = storyVisit.getState()?.origin;
  storyVisit.setState(null, true);
  session.pause();
  await (origin ? session.seek(currentCursor(origin)) : showMoment(session, { step: headStep, tick: headTick }));
  if (origin?.playing) session.play();
}

export async function replayFrom(step: StepIndex): Promise<void> {
  session.pause();
  await session.seek({ step });
  session.play();
}
