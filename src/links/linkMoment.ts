// Checks whether a run has reached the moment that a link names.

import type { StepIndex, Tick } from '../model/base/ids.ts';
import { ENGINE_VERSION, FIRST_ENGINE } from '../model/base/version.ts';
import type { MissedMoment, MomentDifference } from '../model/problems/linkProblem.ts';
import type { Link } from './link.ts';

/** The position of a run after it has gone as far as it can towards a link's step. */
export interface ReachedPosition {
  readonly step: StepIndex;
  /** The time of that step, and of the next one. A link's time may lie between them. */
  readonly now: Tick;
  readonly nextAt: Tick;
  readonly fingerprint: string | null;
}

/** Returns how and why the reached moment differs from the link's, or null if they match. */
export function findLinkMismatch(link: Link, reached: ReachedPosition): MissedMoment | null {
  const difference = differenceOf(link, reached);
  return difference && { difference, engine: engineOf(link) };
}

function differenceOf({ cursor, fingerprint }: Link, reached: ReachedPosition): MomentDifference | null {
  const { step, now, nextAt } = reached;
  if (cursor && step < cursor.step) return { code: 'ends-early', step: cursor.step, end: step };
  if (cursor && cursor.tick !== now && (cursor.tick < now || cursor.tick > nextAt)) {
    return { code: 'other-time', step, shared: cursor.tick, here: now };
  }
  if (fingerprint === null || reached.fingerprint === null || fingerprint === reached.fingerprint) return null;
  return { code: 'other-state' };
}

function engineOf({ engine }: Link): MissedMoment['engine'] {
  if (engine > ENGINE_VERSION) return 'newer';
  return engine < FIRST_ENGINE || engine === ENGINE_VERSION ? null : 'older';
}
