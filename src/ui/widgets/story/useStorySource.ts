// Collects what the story is told from: the run's episodes, its notes, and the titles of its bugs.

import { useEffect, useMemo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { compareMoments, type PlacedNote } from '../../../model/scenario/moment.ts';
import type { StorySource } from '../../../wording/story/blocks.ts';
import { type BugTitle, loadBugTitles } from '../../app/loadBugTitles.ts';
import { session } from '../../app/pageSession.ts';
import { shownMoment } from '../../session/tour.ts';
import { selectAnnotations, selectHeadTick, selectUserCommands } from '../../store/selectors.ts';
import { createIsFromSender, isNote } from '../../store/shared.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';

const NO_NOTES: readonly PlacedNote[] = [];

const selectReachedNotes = (state: PageState): number =>
  selectAnnotations(state).filter((one) => isNote(one) && one.tick <= selectHeadTick(state)).length;

export function usePlacedNotes(): readonly PlacedNote[] {
  const annotations = usePage(selectAnnotations);
  const reached = usePage(selectReachedNotes);
  const [placed, setPlaced] = useState({ annotations, notes: NO_NOTES });
  useEffect(() => {
    let isCurrent = reached > 0;
    if (isCurrent) void session.notes().then((notes) => isCurrent && setPlaced({ annotations, notes }));
    return () => {
      isCurrent = false;
    };
  }, [annotations, reached]);
  return reached > 0 && placed.annotations === annotations ? placed.notes : NO_NOTES;
}

/** The texts of all bugs are large, so they are loaded when a title is first asked for. Until then, a bug has its id. */
function useBugTitle(): BugTitle {
  const [titles, setTitles] = useState<{ readonly of: BugTitle } | null>(null);
  return useMemo(() => {
    let isLoading = false;
    const askFor: BugTitle = (bug) => {
      if (!isLoading) void loadBugTitles().then((of) => setTitles({ of }));
      isLoading = true;
      return bug;
    };
    return titles?.of ?? askFor;
  }, [titles]);
}

export interface ShownStory extends StorySource {
  readonly bugTitle: BugTitle;
  /** The notes after the moment shown. `notes` has the others. */
  readonly laterNotes: readonly PlacedNote[];
}

/** Returns the story of the moment shown, or that of the page `kept`. Null in a recording. */
export function useStorySource(allNotes: readonly PlacedNote[] = NO_NOTES, kept?: PageState): ShownStory | null {
  const select = (live: PageState) => {
    const state = kept ?? live;
    const { story, episodes, lastEpisode, world, shared } = state;
    const past = allNotes.filter((note) => compareMoments(note, shownMoment(state)) <= 0).length;
    return { story, episodes, lastEpisode, world, shared, past, commands: selectUserCommands(state) };
  };
  const { story, episodes, lastEpisode, world, shared, past, commands } = useThrottled('caption', useShallow(select));
  const bugTitle = useBugTitle();
  const isFromSender = useMemo(() => createIsFromSender(shared, commands), [shared, commands]);
  const [notes, laterNotes] = useMemo(() => [allNotes.slice(0, past), allNotes.slice(past)] as const, [allNotes, past]);
  return useMemo(
    () => story && world && { story, episodes, lastEpisode, world, notes, laterNotes, bugTitle, isFromSender },
    [story, episodes, lastEpisode, world, notes, laterNotes, bugTitle, isFromSender],
  );
}
