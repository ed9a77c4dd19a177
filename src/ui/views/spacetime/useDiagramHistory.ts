// Loads the part of the run that the diagram needs, segment by segment, as the window and the run move.
import { useEffect, useMemo, useRef, useState } from 'react';
import type { StepIndex, Tick } from '../../../model/base/ids.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { SEGMENT_BLOCK_STEPS, type SegmentRequest } from '../../../wire/segment.ts';
import { session } from '../../app/pageSession.ts';
import type { TimeWindow } from '../../figures/timeWindow.ts';
import { selectBranch, selectHeadStep, selectHeadTick, selectScenario } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { DRAWN_EVENT_TYPES } from './marks.ts';
import { addSegment, type DiagramHistory, trimHistory } from './traffic.ts';

/** The loaded history and the scenario that it belongs to. */
interface Loaded {
  readonly scenario: Scenario;
  readonly traffic: DiagramHistory | null;
}

/** Returns the messages and events around a time window, or null until the first segment has loaded. */
export function useDiagramHistory(window: TimeWindow): DiagramHistory | null {
  const scenario = useThrottled('tab', selectScenario);
  const branch = useThrottled('tab', selectBranch);
  const step = useThrottled('tab', selectHeadStep);
  const tick = useThrottled('tab', selectHeadTick);
  const [known, setKnown] = useState<Loaded>({ scenario, traffic: null });
  const traffic = known.scenario === scenario ? known.traffic : null;
  const wanted = nextSegmentToLoad(traffic, window, { branch, step });

  const latestWindow = useRef(window);
  latestWindow.current = window;
  const isLoading = useRef(false);
  const isUnmounted = useRef(false);
  useEffect(() => {
    isUnmounted.current = false;
    return () => {
      isUnmounted.current = true;
    };
  }, []);

  useEffect(() => {
    if (wanted === null || isLoading.current) return;
    isLoading.current = true;
    void session.segmentAfter({ after: wanted, kinds: DRAWN_EVENT_TYPES }).then((segment) => {
      isLoading.current = false;
      if (isUnmounted.current) return;
      setKnown((now) => {
        const before = now.scenario === scenario ? now.traffic : null;
        if (!segment) return now; // the worker was lost: the run will be loaded again
        return { scenario, traffic: trimIfTooLarge(addSegment(before, segment), latestWindow.current) };
      });
    });
  });

  return useMemo(() => traffic && extendToHead(traffic, { branch, step, tick }), [traffic, branch, step, tick]);
}

/** Extends the history to the run's latest time, because time passes after the last step. */
export function extendToHead(traffic: DiagramHistory, head: Head & { readonly tick: Tick }): DiagramHistory {
  const isAtHead = traffic.branch === head.branch && traffic.to === head.step;
  return isAtHead && head.tick > traffic.toTick ? { ...traffic, toTick: head.tick } : traffic;
}

/** The limit on the number of messages kept in memory. */
export const MAX_FLIGHTS = 60_000;

/** How far a branch has been run. */
interface Head {
  readonly branch: number;
  readonly step: StepIndex;
}

/** Returns where to load the next segment. Returns null if the window is fully loaded or the limit is reached. */
export function nextSegmentToLoad(
  traffic: DiagramHistory | null,
  window: TimeWindow,
  head: Head,
): SegmentRequest['after'] | null {
  const { from, to } = window;
  if (head.step === 0 && traffic?.branch === head.branch) return null;
  if (!traffic || traffic.branch !== head.branch || traffic.to > head.step) return { tick: middle(window) };
  const atHead = traffic.to === head.step;
  if (to < traffic.fromTick || (from > traffic.toTick && !atHead)) return { tick: middle(window) };
  if (traffic.flights.length >= MAX_FLIGHTS) return null;
  if (!atHead && traffic.toTick <= to) return { step: traffic.to };
  return traffic.from > 0 && traffic.fromTick >= from
    ? { step: Math.max(0, traffic.from - SEGMENT_BLOCK_STEPS) }
    : null;
}

function middle({ from, to }: TimeWindow): number {
  return Math.max(0, Math.floor((from + to) / 2));
}

/** Drops the segments far from the window when the history has too many messages. */
export function trimIfTooLarge(traffic: DiagramHistory, { from, to }: TimeWindow): DiagramHistory {
  if (traffic.flights.length < MAX_FLIGHTS) return traffic;
  const aside = (to - from) / 4;
  return trimHistory(traffic, from - aside, to + aside);
}
