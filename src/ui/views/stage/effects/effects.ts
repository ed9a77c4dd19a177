// Short fading animations of recent events, as a function of the time shown. An effect lasts a fixed real time at any speed. When
// the run is paused on a step, the effect shows its first frame.

import type { NodeId, Term } from '../../../../model/base/ids.ts';
import type { Event, EventOf } from '../../../../model/event.ts';
import type { TaskKind } from '../../../../model/jobs/mapreduce.ts';
import { effectOfApplied } from '../../../../model/kv/entryEffect.ts';
import { isKvWrite } from '../../../../model/kv/opTraits.ts';
import type { Envelope } from '../../../../model/network/message.ts';
import { isLostAtCut, type World } from '../../../../model/world.ts';
import { clamp } from '../../../figures/geometry.ts';
import type { PageState } from '../../../store/store.ts';

/** The animation of one event. `age` runs from 0 (new) to 1 (faded out). */
export type EventEffect = { readonly event: Event; readonly age: number } & (
  | {
      readonly kind: 'elected' | 'candidate' | 'commit' | 'applied' | 'crash' | 'restart';
      readonly node: NodeId;
      readonly term: Term;
    }
  | { readonly kind: 'lost'; readonly envelope: Envelope; readonly isAtCut: boolean }
  | { readonly kind: 'arrived'; readonly envelope: Envelope }
  | { readonly kind: 'failed'; readonly node: NodeId; readonly server: NodeId }
  | { readonly kind: 'answered'; readonly node: NodeId }
  /** A worker's result was accepted (`taken`), or a task's files were renamed (`named`). */
  | { readonly kind: 'taken' | 'named'; readonly node: NodeId; readonly task: TaskKind | null }
);

/** The duration of each kind of effect, in real time. */
const DURATIONS_MS: Readonly<Record<EventEffect['kind'], number>> = {
  elected: 900,
  candidate: 500,
  commit: 650,
  applied: 900,
  crash: 600,
  restart: 500,
  lost: 450,
  arrived: 220,
  failed: 450,
  answered: 700,
  taken: 700,
  named: 600,
};
const MAX_DURATION_MS = Math.max(...Object.values(DURATIONS_MS));
/** Users can't follow more effects than this at once. */
const MAX_EFFECTS = 32;
/** For users who prefer reduced motion, effects don't grow, and keep this size. */
export const REDUCED_MOTION_SPREAD = 0.35;
export const REDUCED_MOTION_QUERY = '(prefers-reduced-motion: reduce)';

/** Returns the effects at a time. `speed` is virtual ms per real ms. `events` are in order, newest last. */
export function effectsAt(
  events: readonly Event[],
  shownAt: number,
  speed: number,
  world: World | null = null,
): readonly EventEffect[] {
  const effects: EventEffect[] = [];
  for (let i = events.length - 1; i >= 0 && effects.length < MAX_EFFECTS; i--) {
    const event = events[i] as Event;
    if (event.at < shownAt - MAX_DURATION_MS * speed) break;
    const happened = effectOf(event, world);
    if (!happened || event.at > shownAt) continue;
    const age = effectAge({ kind: happened.kind, event }, shownAt, speed);
    if (age < 1) effects.push({ ...happened, event, age });
  }
  return effects;
}

const HIDDEN_WHEN_PAUSED: readonly EventEffect['kind'][] = ['arrived', 'answered', 'commit', 'elected'];

/**
 * While the run is paused, returns only the last step's effects. It omits the kinds that mislead when frozen, because they look
 * like a message or a selection, or cover the leader's name.
 */
export function visibleEffects(
  state: Pick<PageState, 'events' | 'shownAt' | 'speed' | 'playing' | 'step' | 'world'>,
): readonly EventEffect[] {
  const { events, shownAt, speed, playing, step } = state;
  const all = effectsAt(events, shownAt, speed, state.world);
  if (playing) return all;
  return all.filter(({ kind, event }) => !HIDDEN_WHEN_PAUSED.includes(kind) && event.step === step);
}

/** Returns an effect's age at time `shownAt`, from 0 to 1. */
export function effectAge(
  { kind, event }: Pick<EventEffect, 'kind' | 'event'>,
  shownAt: number,
  speed: number,
): number {
  return speed <= 0 ? 0 : clamp((shownAt - event.at) / (DURATIONS_MS[kind] * speed), 0, 1);
}

/** Whether two lists have the same effects, ignoring their ages. */
export function isSameEffects(a: readonly EventEffect[], b: readonly EventEffect[]): boolean {
  return a.length === b.length && a.every(({ event }, i) => event === b[i]?.event);
}

// The conditional type applies `Omit` to each case of the union. A plain `Omit` would keep only the shared fields.
type EffectSubject<E = EventEffect> = E extends EventEffect ? Omit<E, 'event' | 'age'> : never;

/** Whether a loss is drawn at a cut. Any other is drawn at the receiver. A cut also stops a message for a crashed one. */
export const isDrawnAtCut = ({ reason, envelope }: EventOf<'MessageLost'>, world: World | null): boolean =>
  reason === 'cut' || (world !== null && isLostAtCut(world, envelope));

function effectOf(event: Event, world: World | null): EffectSubject | null {
  switch (event.type) {
    case 'BecameLeader':
      return { kind: 'elected', node: event.node, term: event.term };
    case 'BecameCandidate':
      return { kind: 'candidate', node: event.node, term: event.term };
    case 'CommitAdvanced':
      return { kind: 'commit', node: event.node, term: event.term };
    case 'EntryApplied':
      return isWrite(event) ? { kind: 'applied', node: event.node, term: event.entry.term } : null;
    case 'NodeCrashed':
      return { kind: 'crash', node: event.node, term: 0 };
    case 'NodeRestarted':
      return { kind: 'restart', node: event.node, term: event.term };
    case 'MessageLost':
      return { kind: 'lost', envelope: event.envelope, isAtCut: isDrawnAtCut(event, world) };
    case 'MessageDelivered':
      return { kind: 'arrived', envelope: event.envelope };
    case 'CallFailed':
      return { kind: 'failed', node: event.node, server: event.server };
    case 'ResultAccepted':
      return { kind: 'taken', node: event.worker, task: event.task.kind };
    case 'FileRenamed':
      return { kind: 'named', node: event.node, task: event.names[0]?.startsWith('mr-out') ? 'reduce' : 'map' };
    case 'OperationReturned':
      return { kind: 'answered', node: event.operation.clerk };
    default:
      return null;
  }
}

/** Whether an entry that is applied can change the data that a server shows. */
function isWrite(event: Extract<Event, { type: 'EntryApplied' }>): boolean {
  const { op } = event.entry;
  return effectOfApplied(event) === 'applied' && (op.type === 'value' || isKvWrite(op));
}

/** Returns an effect's opacity at an age. It falls from 1 to 0, quickly at first. */
export function fadeOpacity(age: number): number {
  return (1 - age) * (1 - age);
}

/** Rises from 0 to 1, quickly at first and then slowly. */
export function easeOutCubic(age: number): number {
  return 1 - (1 - age) * (1 - age) * (1 - age);
}
