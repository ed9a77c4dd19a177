// Whether a run has come to the moment that a link names.

import type { StepIndex, Tick } from '../model/ids.ts';
import type { MissedMoment, MomentDifference } from '../model/linkProblem.ts';
import { ENGINE_VERSION } from '../model/version.ts';
import type { Link } from './link.ts';

/** Where a run is after it has gone as far towards a link's step as it can. */
export interface Reached {
  readonly step: StepIndex;
  /** The time of that step, and of the next one. A link's time may lie between them. */
  readonly now: Tick;
  readonly nextAt: Tick;
  readonly fingerprint: string | null;
}

/** The engine of the first release. A link that names none was typed, and counts as engine 1. */
const FIRST_ENGINE = 2;

/** How the moment differs from the link's, and why; null: it's the same. */
export function missedMoment(link: Link, reached: Reached): MissedMoment | null {
  const difference = differenceOf(link, reached);
  return difference && { difference, engine: engineOf(link) };
}

function differenceOf({ cursor, fingerprint }: Link, reached: Reached): MomentDifference | null {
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
