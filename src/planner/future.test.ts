import { expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { randomDrawing } from '../engine/drawing/randomDrawing.fixture.ts';
import { compareLogs, type DrawnLog, lastTermOf, startsWith } from '../model/drawing/drawing.ts';
import { eventualWinners, planTakeover } from './future.ts';

it('Each eventual winner has a future that follows the rules of Raft, also if it takes many terms', LONG, () => {
  const lengths = new Set<number>();
  for (let seed = 0; seed < 3000; seed++) {
    const drawing = randomDrawing(seed, 3 + (seed % 5));
    const start = drawing.servers.map(({ log }) => log ?? []);
    for (const server of eventualWinners(start)) {
      const future = planTakeover(start, lastTermOf(drawing), server);
      let logs: readonly DrawnLog[] = start;
      const isLegal = future.every(({ term, leader, voters, after }, i) => {
        const [before, base, log] = [logs, logs[leader]!, after[leader]!];
        logs = after;
        return (
          term === lastTermOf(drawing) + i + 1 &&
          2 * new Set([leader, ...voters]).size > before.length &&
          voters.every((voter) => compareLogs(before[voter]!, base) <= 0) &&
          startsWith(log, base) &&
          log.slice(base.length).every((one) => one === term) &&
          after.every(
            (one, j) => one.join() === before[j]!.join() || (startsWith(log, one) && !startsWith(before[j]!, one)),
          )
        );
      });
      if (!isLegal || !logs.every((log) => startsWith(log, start[server]!)))
        expect.fail(`seed ${seed}, server ${server}`);
      lengths.add(future.length);
    }
  }
  expect([...lengths].sort()).toEqual(expect.arrayContaining([1, 2, 3, 4, 5]));
});
