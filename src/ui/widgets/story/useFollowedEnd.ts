// Keeps the current action of a scrolling story in sight, unless the reader has scrolled away from it.

import { type RefObject, useCallback, useLayoutEffect, useRef } from 'react';
import { scrollHintHeight } from '../../browser/moreBelow.ts';

interface FollowedEnd {
  readonly list: RefObject<HTMLElement | null>;
  /** The current action. The list must be its offset parent. */
  readonly end: RefObject<HTMLDivElement | null>;
  readonly onScroll: () => void;
  /** For a change that the reader has made further up. */
  readonly stopFollowing: () => void;
  readonly startFollowing: () => void;
}

/** Of the list's height, so much goes to the later actions, if the current one leaves it. */
const LATER_SHARE = 0.4;
/** Scroll positions are rounded. */
const SLACK_PX = 2;

function scrollToEnd(list: HTMLElement, { offsetTop, offsetHeight }: HTMLElement): void {
  const lowest = offsetTop + offsetHeight - list.clientHeight;
  const aboveHint = lowest + scrollHintHeight(list);
  list.scrollTop = Math.max(aboveHint, Math.min(offsetTop, lowest + LATER_SHARE * list.clientHeight));
}

function isEndInSight(list: HTMLElement, end: HTMLElement): boolean {
  const below = end.offsetTop + end.offsetHeight - list.scrollTop;
  return below > 0 && below <= list.clientHeight + SLACK_PX;
}

/** `content` changes whenever the end may have moved. */
export function useFollowedEnd(content: string): FollowedEnd {
  const list = useRef<HTMLElement>(null);
  const end = useRef<HTMLDivElement>(null);
  const isFollowing = useRef(true);
  // The event of our own scrolling comes a frame later, when the list may have another size.
  const ownTop = useRef<number | null>(null);
  const follow = useCallback((): void => {
    if (!list.current || !end.current) return;
    isFollowing.current ||= isEndInSight(list.current, end.current);
    if (!isFollowing.current) return;
    scrollToEnd(list.current, end.current);
    ownTop.current = list.current.scrollTop;
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: see `content`
  useLayoutEffect(follow, [follow, content]);
  useLayoutEffect(() => {
    if (!list.current) return;
    const size = new ResizeObserver(follow);
    size.observe(list.current);
    return () => size.disconnect();
  }, [follow]);
  function onScroll(): void {
    if (!list.current || !end.current || list.current.scrollTop === ownTop.current) return;
    ownTop.current = null;
    isFollowing.current = isEndInSight(list.current, end.current);
  }
  const stopFollowing = useCallback((): void => {
    isFollowing.current = false;
  }, []);
  const startFollowing = useCallback((): void => {
    isFollowing.current = true;
  }, []);
  return { list, end, onScroll, stopFollowing, startFollowing };
}
