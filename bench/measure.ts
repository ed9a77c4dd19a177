// What a measurement's short runs cost beside their steps. One long run has none of that cost.
import { checkedStep } from '../src/engine/check/checkedStep.ts';
import { runDot } from '../src/engine/trials/measurement.ts';
import { createWorld } from '../src/engine/world/create.ts';
import { BUSY_SCENARIO } from './cluster.ts';
import { figure16Rows } from './figure16.ts';
import { type Benchmark, timed } from './row.ts';

const ROUNDS = 6;
const STEPS_PER_ROUND = 100_000;
const SEEDS_PER_ROUND = 250;

/** The two take turns, and the best round of each counts. */
function speedRatio(): number {
  const rows = figure16Rows();
  let world = createWorld(BUSY_SCENARIO);
  let [long, short] = [0, 0];
  for (let round = 0; round < ROUNDS; round++) {
    const longMs = timed(() => {
      for (let i = 0; i < STEPS_PER_ROUND; i++) world = checkedStep(world).world;
    });
    let steps = 0;
    const shortMs = timed(() => {
      for (let seed = 1; seed <= SEEDS_PER_ROUND; seed++)
        for (const row of rows) steps += runDot(row, round * SEEDS_PER_ROUND + seed).steps;
    });
    long = Math.max(long, STEPS_PER_ROUND / longMs);
    short = Math.max(short, steps / shortMs);
  }
  return short / long;
}

export const shortRuns: Benchmark = {
  name: 'measuring Figure 16: times as many steps a second as one long run',
  budget: 0.427,
  aim: 0.75,
  unit: 'x',
  isAlone: true,
  isGain: true,
  run: speedRatio,
};
