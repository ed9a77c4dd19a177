// Warnings about progress: each appears where a cluster is getting nowhere, and none in runs that are well.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { parse } from '../../scenario/parse.ts';
import { startRuleSandbox } from '../../userCode/quickjs/startRules.ts';
import { progressWarnings } from '../../wording/captions/progressWarnings.ts';
import { checkedStep } from '../check/checkedStep.ts';
import { setUserRuleRunner } from '../raft/ownRules.ts';
import { createUserRuleRunner } from '../raft/userRuleRunner.ts';
import { createWorld } from '../world/create.ts';

beforeAll(async () => setUserRuleRunner(createUserRuleRunner(await startRuleSandbox())));
afterAll(() => setUserRuleRunner(null));

/** The warnings that appear in the first so many ms of a run, without their numbers. The run stops at `wanted`. */
function warningsOf(text: string, ms = 5000, wanted?: RegExp): string[] {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const found = new Set<string>();
  let world = createWorld(parsed.scenario);
  while (world.now < ms && !world.director.ended) {
    const next = checkedStep(world).world;
    if (next === world) break;
    world = next;
    for (const warning of progressWarnings(world)) found.add(warning.replace(/\d+/g, 'N'));
    if (wanted && [...found].some((warning) => wanted.test(warning))) break;
  }
  return [...found];
}

it.each([
  [
    'elections that nobody wins, because timeouts are shorter than a message takes',
    'raft 1\nlatency 40  election 30..60',
    /^At least N elections in a row have had no winner/,
  ],
  [
    'leaders that commit nothing, because their heartbeats come too late',
    'raft 1\nlatency 30  election 90..140  heartbeat 300  disk 25\nworkload',
    /^At least N elections in a row have led to no commit/,
  ],
  [
    'leaders that have no time for the clients',
    'raft 1\nnodes 3  clerks 1\nawait leader\ndisconnect c1\ncall c1 put x 1\nrepeat 8 { timeout any follower; wait 100 }',
    /^The last N committed entries are all no-ops of new leaders, and cN is still waiting/,
  ],
  [
    'a change of the members that can’t be completed',
    'raft 1\nnodes 3  spares 3\nawait applied 1 on 3\ncrash n4, n5, n6\nreplace n1, n2, n3 by n4, n5, n6',
    /^nN can’t complete the change of the members for now. nN needs N of nN, nN and nN, but gets no answer from nN, nN and nN/,
  ],
  [
    'a leader that waits for answers that can’t come',
    'raft 1\nnodes 3  latency 10  election 3000..4000  window 3\nbug full-window\n\ntimeout n1\nawait applied 1 on 3\ncut n1 > n3\nrepeat 3 { start n1 a* }\nwait 15\nheal',
    /^nN is waiting for nN to confirm N entries, but neither they nor an answer is on the way/,
  ],
  [
    'a snapshot that a server installs again and again',
    'raft 1\nnodes 3  latency 10  election 3000..4000\nbug stale-install\n\ntimeout n1\nawait applied 1 on 3\ndisconnect n3\nrepeat 3 { start n1 a* }\nawait n2.commitIndex = 4\nsnapshot n1\nwait 20\nconnect n3\ncut n3 > n1',
    /^nN has installed the same snapshot N times/,
  ],
  [
    'a leader that doesn’t commit what a majority has',
    'raft 1\nnodes 3  latency 10  election 3000..4000\nrule majorityStores {\n  return Math.min(...stored);\n}\ntimeout n1\nawait applied 1 on 3\ncrash n3\nstart n1 a',
    /^Entry N is confirmed by nN and nN. That’s a majority, but nN doesn’t commit it/,
  ],
  [
    'a change of the members for which the leader first needs an entry of its own',
    'raft 1\nnodes 3  spares 2  clerks 1  noop off  latency 10  election 5000..6000\ntimeout n1\nawait leader n1\ncall c1 put x 1\nawait answered\nwait 100\nreplace n2, n3 by n4, n5\nwait 15\ncrash n1\ntimeout n2',
    /^nN can’t complete the change before it has committed an entry from its own term N/,
  ],
  [
    'a follower that never learns what is committed',
    'raft 1\nnodes 3  latency 10  election 3000..4000\nrule followCommit {\n  return server.commitIndex;\n}\ntimeout n1\nawait leader n1\nwait 500\nstart n1 a',
    /^nN has entry N and hears from nN, but still doesn’t know that the entry is committed/,
  ],
])('there is one about %s', (_, text, warning) => {
  expect(warningsOf(text, 5000, warning)).toContainEqual(expect.stringMatching(warning));
});

it('there is none in runs that are well, and after a partition that has lasted long', LONG, () => {
  expect(warningsOf('raft 1\nnodes 3  spares 3\nawait applied 1 on 3\nreplace n1, n2 by n4, n5')).toEqual([]);
  for (let seed = 1; seed <= 5; seed++) {
    const well = `raft 1\nseed ${seed}  clerks 2\nworkload\nawait leader\npartition n1, n2 | rest\nwait 2500\nheal`;
    expect(warningsOf(well)).toEqual([]);
    expect(warningsOf(well.replace('clerks 2', 'clerks 2  window 4  batch 1  loss 2%'))).toEqual([]);
  }
});

const SETUPS = ['profile etcd', 'window 4  batch 1', 'profile etcd  disk 0..20  snapshot 400'];

for (const [setups, suite] of bySuite(SETUPS, (setup) => setup.includes('disk')))
  it.each(setups)('there is none while servers crash, stop and come back, with %s', suite, (setup) => {
    const faults = 'nemesis crash, restart, pause, heal, cut every 200..900 until 6000';
    expect(warningsOf(`raft 1\nseed 29  clerks 2  ${setup}\nworkload\n${faults}`, 7000)).toEqual([]);
  });

it('only presets about a cluster that gets nowhere have one', LONG, () => {
  const plain = PRESETS.filter(({ chapter }) =>
    ['Elections', 'The log', 'Faults', 'Disks', 'Clients'].includes(chapter),
  );
  const warned = plain.flatMap(({ id, text }) => (warningsOf(text, 6000).length > 0 ? [id] : []));
  expect(warned).toEqual(['timeout-too-short']);
});

it.each([
  'disconnect servers\nwait 5000\nend',
  'disconnect servers\nwait 4000\ncrash n1, n2\nconnect servers\nwait 100\nend',
])('doesn’t warn about elections while no server can reach a majority: %j', (faults) => {
  const found = warningsOf(`raft 1\nnodes 3\nawait leader\n${faults}\n`);
  expect(found.filter((warning) => warning.includes('elections'))).toEqual([]);
});

it('doesn’t count the elections of servers that have been removed', () => {
  const { text = '' } = PRESETS.find(({ id }) => id === 'joint-consensus') ?? {};
  const found = warningsOf(text.replace(/end\n$/, 'wait 3000\nend\n'));
  expect(found.filter((warning) => warning.includes('elections'))).toEqual([]);
});
