// Leases depend on clocks. (What breaks a read without any fault of the clocks is in content/bugs/reads.ts.)
import { expect, it } from 'vitest';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { parse } from '../../scenario/parse.ts';

/** The ids of the broken rules when the clock of a leader that is cut off runs at this speed. */
function brokenAt(rate: string): string[] {
  const parsed = parse(`raft 1
lease-reads on  latency 10  clients 2
timeout n1
await leader n1
call c1 put x old
await value x=old on servers
clock n1 ${rate}
wait 500
cut n1 <> n2, n3, n4, n5
await leader n2, n3, n4, n5
call c2 put x new via leader
await answered c2
call c1 get x via n1
wait 500
end
`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { world } = runHeadless(parsed.scenario, { until: null });
  expect(world.director.failures).toEqual([]);
  return world.ghost.violations.map(({ invariant }) => invariant);
}

it('a lease is safe if clocks differ by less than 10%', () => {
  expect(brokenAt('91%')).toEqual([]);
});

it('with a clock that is much too slow, a lease lasts until there is another leader', () => {
  expect(brokenAt('40%')).toEqual(['I31']);
});

it('a follower that restarts elects nobody else before the leader’s lease has run out', () => {
  const parsed = parse(`raft 1
nodes 3  clients 2  latency 5  election 300..400  heartbeat 30  lease-reads on
timeout n1
await leader n1
call c1 put x old
await value x=old on servers
cut n3 <> n1
wait 500
restart n2
partition n1, c1 | rest
timeout n3
wait 15
call c2 put x new via n3
wait 40
call c1 get x via n1
await answered c1
expect answer c1 = old
expect open of c2 = 1
end
`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { failures, violations, history } = runHeadless(parsed.scenario, { until: null });
  expect({ failures, violations }).toEqual({ failures: [], violations: [] });
  expect(history.verdict).toBe('linearizable');
});
