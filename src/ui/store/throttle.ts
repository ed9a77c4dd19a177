// Throttled copies of the store for text and tables, which would be unreadable and slow at full frame rate. During playback, all
// copies get the same state a few times a second, one copy per frame. When paused, or after user input, all update at once.
// The logs and stores never lag behind the ring, unless the run is too fast to follow.
import { useStore } from 'zustand';
import { shallow } from 'zustand/shallow';
import { createStore } from 'zustand/vanilla';
import type { Node } from '../../model/world.ts';
import { selectIsTooFast } from './selectors.ts';
import { type PageState, pageStore } from './store.ts';

/** A part of the page that is updated as a whole. `tab` is whichever bottom tab is open. */
export type ThrottledView = 'caption' | 'tab' | 'inspector' | 'events' | 'timeline';

/** The real time between two updates during playback. */
const THROTTLE_MS = 200;

/** The state fields that playback changes. A change of any other field comes from the user. */
const PLAYBACK_FIELDS: ReadonlySet<string> = new Set<keyof PageState>([
  'world',
  'before',
  'hasArrived',
  'step',
  'nextAt',
  'nextEvent',
  'shownAt',
  'headStep',
  'headTick',
  'fingerprint',
  'events',
  'milestones',
  'story',
  'episodes',
  'lastEpisode',
  'branches',
  'history',
]);
const KEYS = Object.keys(pageStore.getState()) as (keyof PageState)[];
const USER_FIELDS = KEYS.filter((key) => !PLAYBACK_FIELDS.has(key));

const part = () => createStore<PageState>(() => pageStore.getState());
export const THROTTLED_STORES = {
  caption: part(),
  inspector: part(),
  tab: part(),
  events: part(),
  timeline: part(),
};

/** The state being distributed, and the stores that haven't received it yet. */
let shown = pageStore.getState();
let startedAt = 0;
let waiting: readonly (typeof THROTTLED_STORES.caption)[] = [];

export function needsImmediateUpdate(state: PageState, before: PageState): boolean {
  return !state.playing || state.world === null || USER_FIELDS.some((key) => state[key] !== before[key]);
}

/** Whether a server's role or health has changed. The picture shows this immediately, so the texts must too. */
function hasNewRoles({ world }: PageState, before: PageState): boolean {
  const statusOf = (node?: Node) => node?.kind === 'server' && `${node.health} ${node.raft.role.kind}`;
  return (
    world !== before.world &&
    (world?.nodes.some((node, i) => statusOf(node) !== statusOf(before.world?.nodes[i])) ?? false)
  );
}

/** What a server's row of the logs shows. A heartbeat that brings no news changes none of these values. */
function rowValues(node: Node | undefined): readonly unknown[] {
  if (node?.kind !== 'server') return [];
  const { currentTerm, role, log, snapshot, commitIndex, lastApplied, durableIndex } = node.raft;
  return [node.health, currentTerm, role.kind, log, snapshot, commitIndex, lastApplied, durableIndex];
}

function hasNewRows({ world }: PageState, { world: old }: PageState): boolean {
  if (!world || world === old) return false;
  return world.nodes.some((node, i) => node !== old?.nodes[i] && !shallow(rowValues(node), rowValues(old?.nodes[i])));
}

const showsLogs = ({ tab }: PageState): boolean => tab === 'logs' || tab === 'step';

/** The caption must not contradict the picture after a change of roles or links, or of the story. */
function hasNewCaption(state: PageState, before: PageState): boolean {
  if (state.world === before.world || selectIsTooFast(state)) return false;
  return hasNewRoles(state, before) || state.world?.links !== before.world?.links || state.story !== before.story;
}

function updateNow(view: ThrottledView, state: PageState): void {
  THROTTLED_STORES[view].setState(state, true);
  waiting = waiting.filter((store) => store !== THROTTLED_STORES[view]); // `shown` may be older
}

pageStore.subscribe((state, before) => {
  if (needsImmediateUpdate(state, before)) {
    shown = state;
    waiting = [];
    for (const store of Object.values(THROTTLED_STORES)) store.setState(state, true);
    return;
  }
  const now = performance.now();
  if (waiting.length === 0 && (now - startedAt >= THROTTLE_MS || hasNewRoles(state, shown))) {
    shown = state;
    startedAt = now;
    waiting = Object.values(THROTTLED_STORES);
  }
  if (showsLogs(state) && !selectIsTooFast(state) && hasNewRows(state, before)) updateNow('tab', state);
  if (hasNewCaption(state, before)) updateNow('caption', state);
  const [next, ...others] = waiting;
  waiting = others;
  next?.setState(shown, true);
});

/** Like `usePage`, but up to a quarter of a second behind while time runs. */
export function useThrottled<T>(part: ThrottledView, selector: (state: PageState) => T): T {
  return useStore(THROTTLED_STORES[part], selector);
}
