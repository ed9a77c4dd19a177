// Play's whole story, with the way back. It's the side column's first tab, and what a tap on the stage's line opens.
import { type ReactNode, useCallback, useMemo } from 'react';
import { useStore } from 'zustand';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { stageCaption } from '../../../wording/captions/stageCaption.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import {
  findHeadings,
  type Headings,
  hasHeadings,
  laterSections,
  NO_HEADINGS,
} from '../../../wording/story/headings.ts';
import { outlineStore } from '../../store/outline.ts';
import { selectHeadTick, selectScenario } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { BackButton, ReplayButton } from './BlockView.tsx';
import { jumpToRow, rowJumpStore } from './rowJump.ts';
import { LISTED_BLOCKS, StoryList } from './StoryList.tsx';
import { setupRemarks } from './setupRemarks.ts';
import { type ShownStory, usePlacedNotes, useStorySource } from './useStorySource.ts';

export default function StoryTab(): ReactNode {
  const scenario = usePage(selectScenario);
  // What the reader has opened, and where they have scrolled, belongs to one run.
  return <PlayStory key={`${scenario.title} ${scenario.setup.seed}`} />;
}

interface Props {
  /** The reader has chosen a moment to look at. */
  readonly onLeave?: () => void;
}

export function PlayStory(props: Props): ReactNode {
  const source = useStorySource(usePlacedNotes(), useStore(rowJumpStore)?.origin);
  return source && <Told source={source} {...props} />;
}

function Told({ source, onLeave }: Props & { readonly source: ShownStory }): ReactNode {
  const jump = useStore(rowJumpStore);
  const { story, world, episodes, lastEpisode, laterNotes, bugTitle, isFromSender } = source;
  const { setup } = usePage(selectScenario);
  const headings = useHeadings();
  const pausedAt = useThrottled('caption', (live) => pausedTick(jump?.origin ?? live));
  const headTick = useThrottled('caption', (state) => (state.step < state.headStep ? selectHeadTick(state) : null));
  const stuck = useMemo(() => {
    if (pausedAt === null || scriptCaption(world) !== null) return '';
    return stageCaption({ world, milestones: [], at: pausedAt, isPaused: true }).stuck;
  }, [world, pausedAt]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only passing an action or a caption changes what comes later
  const later = useMemo(
    () => laterSections({ ...source, notes: laterNotes }, headings, LISTED_BLOCKS),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the same
    [episodes, lastEpisode, story.actions, world.director.captionStep, headings, laterNotes, bugTitle, isFromSender],
  );
  const remarks = useMemo(() => setupRemarks(setup, bugTitle), [setup, bugTitle]);
  const onJump = useCallback(
    (row: StoryRow): void => {
      onLeave?.();
      void jumpToRow(row);
    },
    [onLeave],
  );
  const origin = jump?.origin.shownAt ?? headTick;
  return (
    <StoryList {...{ source, headings, remarks, stuck, later, onJump }} chosen={jump?.row}>
      {story.actions.length > 0 && !jump && <ReplayButton from={story.step} onClick={onLeave} />}
      {origin !== null && <BackButton to={origin} />}
    </StoryList>
  );
}

const pausedTick = ({ playing, shownAt }: PageState): number | null => (playing ? null : Math.floor(shownAt));

function useHeadings(): Headings {
  const { script } = usePage(selectScenario);
  const isHeaded = useMemo(() => hasHeadings(script), [script]);
  const milestones = useThrottled('caption', (state) => (isHeaded ? state.milestones : null));
  const foreseen = useStore(outlineStore)?.captions;
  return useMemo(() => (milestones ? findHeadings(milestones, foreseen) : NO_HEADINGS), [milestones, foreseen]);
}
