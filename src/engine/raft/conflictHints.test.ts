// Without conflict hints, a leader repairs a log by the basic rule of Figure 2.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deliverUntilQuiet, elect, fireHeartbeatTimer, logTerms, manualCluster } from './manualCluster.fixture.ts';

const termsFrom = (terms: readonly number[]) =>
  fc.array(fc.constantFrom(...terms), { maxLength: 6 }).map((some) => some.toSorted((a, b) => a - b));

it('tries every index from the end of its log down to the last one that both logs share', async () => {
  const logs = fc.tuple(termsFrom([1, 2]), termsFrom([3, 5]), termsFrom([4, 6]));
  const options = fc.record({ profile: fc.constantFrom('paper', 'etcd'), window: fc.constantFrom(1, 4) });
  await fc.assert(
    fc.property(logs, options, ([shared, own, other], chosen) => {
      const leader = [...shared, ...own];
      const settings = { logs: [leader, leader, [...shared, ...other]], terms: [6, 6, 6], noop: true };
      const cluster = manualCluster(3, { ...settings, ...chosen, conflictHints: false });
      elect(cluster, 'n1', ['n2']);
      for (let beat = 0; beat < 4; beat++) {
        fireHeartbeatTimer(cluster, 'n1');
        deliverUntilQuiet(cluster);
      }
      const refused = cluster.events.flatMap((event) => (event.type === 'AppendRefused' ? event.prevLogIndex : []));
      expect([...new Set(refused)]).toEqual(own.map((_, i) => leader.length - i));
      expect(logTerms(cluster, 'n3')).toEqual([...leader, 7]);
    }),
    { seed: 1, numRuns: 200 },
  );
});
