// Compares a row with another version in the same run. `BASELINE_URL` names a served build of that version.
import type { Measured } from './row.ts';

const ROUNDS = 3;
/** A change should cost at most this many times the baseline's time. */
const AIM = 1.1;

const median = (rounds: readonly Measured[]): Measured =>
  rounds.toSorted((a, b) => a.value - b.value)[rounds.length >> 1] as Measured;

/** The two versions take turns, so that a change in the machine's speed affects both. */
export async function againstBaseline(url: string, measure: (url: string) => Promise<Measured>): Promise<Measured> {
  const { BASELINE_URL } = process.env;
  const ourRounds: Measured[] = [];
  const baselineRounds: Measured[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    ourRounds.push(await measure(url));
    if (BASELINE_URL) baselineRounds.push(await measure(BASELINE_URL));
  }
  const ours = median(ourRounds);
  if (!BASELINE_URL) return ours;
  const baseline = median(baselineRounds);
  const ratio = ours.value / baseline.value;
  const comparison = `${ratio.toFixed(2)} of the baseline (${baseline.value.toPrecision(3)}, ${baseline.detail})`;
  return {
    ...ours,
    detail: `${ours.detail}, ${comparison}, which ${ratio <= AIM ? 'meets' : 'misses'} the aim of ${AIM}`,
  };
}
