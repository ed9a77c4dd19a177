// Which rules (invariants) are checked after every step, and how bad it is when they're broken. What they say is in
// wording/invariants.ts, which the engine doesn't load.

/**
 * The worst first: data is lost or answers are wrong; a term has two leaders, or logs part; votes are wrong, which can lead to two
 * leaders; a server's own records are wrong.
 */
const HARMS = ['data', 'leaders', 'votes', 'bookkeeping'] as const;

/**
 * The ids, in order, each with its harm. Those that are missing in the count fire on legal runs. M1 to M5 are those of a MapReduce
 * job.
 */
const HARM_OF = {
  I1: 'leaders',
  I2: 'votes',
  I3: 'leaders',
  I4: 'leaders',
  I5: 'data',
  I6: 'data',
  I7: 'data',
  I8: 'bookkeeping',
  I9: 'bookkeeping',
  I10: 'data',
  I11: 'bookkeeping',
  I12: 'data',
  I13: 'bookkeeping',
  I14: 'bookkeeping',
  I15: 'bookkeeping',
  I16: 'bookkeeping',
  I17: 'bookkeeping',
  I18: 'bookkeeping',
  I19: 'votes',
  I20: 'votes',
  I21: 'bookkeeping',
  I22: 'bookkeeping',
  I23: 'data',
  I24: 'data',
  I25: 'data',
  I26: 'bookkeeping',
  I27: 'leaders',
  I28: 'bookkeeping',
  I29: 'bookkeeping',
  I30: 'data',
  I31: 'data',
  I32: 'data',
  I34: 'data',
  I35: 'data',
  I36: 'bookkeeping',
  I37: 'bookkeeping',
  I38: 'data',
  M1: 'data',
  M2: 'data',
  M3: 'data',
  M4: 'bookkeeping',
  M5: 'bookkeeping',
} as const satisfies Readonly<Record<string, (typeof HARMS)[number]>>;

export type InvariantId = keyof typeof HARM_OF;

export const CHECKED_INVARIANTS = Object.keys(HARM_OF) as readonly InvariantId[];

/** A violation, as far as its severity needs it. */
interface OfInvariant {
  readonly invariant: string;
}

/** The most serious violations first, those that are equally serious in their order. The page and the shell name the first. */
export function bySeverity<V extends OfInvariant>(violations: readonly V[]): V[] {
  const rank = ({ invariant }: V) => HARMS.indexOf(HARM_OF[invariant as InvariantId] ?? 'bookkeeping');
  return [...violations].sort((a, b) => rank(a) - rank(b));
}

/** The ids of the broken rules, each once, the most serious first. A rule can be violated many times. */
export function brokenRules(violations: readonly OfInvariant[]): string[] {
  return [...new Set(bySeverity(violations).map(({ invariant }) => invariant))];
}
