// A throttled view of the store, for text and tables. Text that changes with every frame can't be read, and drawing it would make
// playback slow. A few times a second, each part of the page gets the same state, so that their numbers agree. They get it one
// frame after the other, so that no frame has to draw them all. When time stands still or the user does something, all are
// updated at once.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Node } from '../../model/world.ts';
import { type PageState, pageStore } from './store.ts';

/** A part of the page that is updated as a whole. `tab` is whichever bottom tab is open. */
export type ThrottledView = 'words' | 'tab' | 'inspector' | 'events' | 'timeline' | 'clock';

/** Wall ms between two updates while time runs. */
const PAUSE = 200;

/** What playback changes from frame to frame. A change of anything else comes from the user. */
const PLAYED: ReadonlySet<string> = new Set<keyof PageState>([
  'world',
  'before',
  'hasArrived',
  'step',
  'nextAt',
  'shownAt',
  'headStep',
  'headTick',
  'fingerprint',
  'events',
  'milestones',
  'branches',
  'history',
]);
const KEYS = Object.keys(pageStore.getState()) as (keyof PageState)[];
const OTHERS = KEYS.filter((key) => !PLAYED.has(key));

const part = () => createStore<PageState>(() => pageStore.getState());
export const PARTS = { words: part(), inspector: part(), tab: part(), events: part(), timeline: part(), clock: part() };

/** What the parts are being updated to, and those that still wait for it. */
let shown = pageStore.getState();
let startedAt = 0;
let waiting: readonly (typeof PARTS.words)[] = [];

/** Whether all parts are updated at once. */
export function isUrgent(state: PageState, before: PageState): boolean {
  return !state.playing || state.world === null || OTHERS.some((key) => state[key] !== before[key]);
}

/** Whether a server has another role or health. The picture shows that at once, so the words can't wait either. */
function hasNewRoles({ world }: PageState, before: PageState): boolean {
  const looks = (node?: Node) => node?.kind === 'server' && `${node.health} ${node.raft.role.kind}`;
  return (
    world !== before.world && (world?.nodes.some((node, i) => looks(node) !== looks(before.world?.nodes[i])) ?? false)
  );
}

pageStore.subscribe((state, before) => {
  if (isUrgent(state, before)) {
    shown = state;
    waiting = [];
    for (const store of Object.values(PARTS)) store.setState(state, true);
    return;
  }
  const now = performance.now();
  if (waiting.length === 0 && (now - startedAt >= PAUSE || hasNewRoles(state, shown))) {
    shown = state;
    startedAt = now;
    waiting = Object.values(PARTS);
  }
  const [next, ...others] = waiting;
  waiting = others;
  next?.setState(shown, true);
});

/** Like `usePage`, but up to a quarter of a second behind while time runs. */
export function useThrottled<T>(part: ThrottledView, selector: (state: PageState) => T): T {
  return useStore(PARTS[part], selector);
}
