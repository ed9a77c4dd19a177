// The page keeps only the latest events. For a list that reaches further back, the engine replays one block of steps at a time.
import { useCallback, useMemo, useState } from 'react';
import type { Event } from '../../../model/event.ts';
import { session } from '../../app/pageSession.ts';
import { selectBranch, selectBranches, selectOpeningStep } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { type EventBlock, type EventBlocks, eventsBefore, eventsFromOpening } from './earlierEvents.ts';
import { type EventTopic, isListed } from './topics.ts';

const NO_BLOCKS: EventBlocks = new Map();

/** Returns `latest` with the earlier events that have been loaded. `loadMore` is null once they reach the run's opening. */
export function useEarlierEvents(
  latest: readonly Event[],
  topics: readonly EventTopic[],
): { readonly events: readonly Event[]; readonly loadMore: (() => void) | null } {
  const branches = useThrottled('events', selectBranches);
  const branch = useThrottled('events', selectBranch);
  // A new run, a command or an undo replaces `branches`, and may have changed the past.
  const past = useMemo(() => ({ branches, branch, topics }), [branches, branch, topics]);
  const [loaded, setLoaded] = useState({ past, blocks: NO_BLOCKS });
  const blocks = loaded.past === past ? loaded.blocks : NO_BLOCKS;
  const [oldest] = latest;
  const opening = useThrottled('events', selectOpeningStep);
  const { earlier, missing } = useMemo(() => eventsBefore(blocks, oldest, opening), [blocks, oldest, opening]);
  const events = useMemo(
    () => eventsFromOpening(earlier.length === 0 ? latest : [...earlier, ...latest], opening),
    [earlier, latest, opening],
  );

  const loadMore = useCallback(async () => {
    const segment = missing === null ? null : await session.segmentAfter({ after: { step: missing } });
    // An answer that brings nothing new would only be asked for again.
    if (segment?.branch !== past.branch || segment.to <= (blocks.get(segment.from)?.to ?? segment.from)) return;
    // The list needs all commands, to know when the user has begun to act.
    const kept = segment.events.filter((event) => event.type === 'CommandPerformed' || isListed(event, past.topics));
    const block: EventBlock = { to: segment.to, events: kept };
    setLoaded({ past, blocks: new Map(blocks).set(segment.from, block) });
  }, [missing, past, blocks]);
  return { events, loadMore: missing === null ? null : loadMore };
}
