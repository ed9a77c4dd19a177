// A state machine that takes time: what waits for it, and what doesn't.
import { expect, it } from 'vitest';
import { byBreadth, longUnless } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { LABS } from '../../content/labs/labs.ts';
import type { Event } from '../../model/event.ts';
import { parse } from '../../scenario/parse.ts';
import { applyLagText } from '../../wording/captions/waiting.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { runTrial } from '../trials/trial.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

const ledByN1 = (options: string, script: string): string =>
  `nodes 3  latency 10  retry 5000  ${options}\ntimeout n1\nawait applied 1 on 3\n${script}\nexpect linearizable\nend`;

it.each([
  [
    'a busy leader keeps its followers, and goes on committing (async-raft/async-raft#76)',
    '',
    `apply n1 2000
    always servers.currentTerm = 1
    call c1 put x 1 via n1
    +1000 start n1 a
    +500 expect followers.lastApplied = 3
    expect n1.lastApplied = 1
    expect open = 1
    await answered within 600
    expect value x=1 on servers`,
  ],
  [
    'after a restart of all, clients wait until the leader has applied its log again (logcabin/logcabin#107)',
    'apply 50',
    `repeat 40 { start n1 a* }
    await applied 41 on 3
    restart servers; timeout n1
    await leader n1
    call c1 put x 1 via n1
    +2000 expect n1.commitIndex = 43
    expect open = 1
    await answered within 250`,
  ],
  ...['', 'read-index on', 'lease-reads on', 'profile etcd'].map((options) => [
    `a new leader that lags answers no read from old data, with "${options}" (eBay/NuRaft#662)`,
    options,
    `call c1 put x old
    await value x=old on servers
    apply n2 1000
    call c1 put x new
    await answered
    transfer n2
    await leader n2
    +200 call c1 get x via n2
    +300 expect value x=old on n2
    expect open = 1
    await answered
    expect answer c1 = new`,
  ]),
  [
    'a deposed leader still answers for an entry that it has committed',
    '',
    `apply n1 500
    call c1 put x 1 via n1
    await n1.commitIndex = 2
    transfer n2
    await leader n2
    await answered within 520
    expect answer c1 = ok`,
  ],
  [
    'a snapshot that arrives replaces the waiting entries',
    'election 3000..4000',
    `apply n3 1000
    call c1 put x 1
    await n3.commitIndex = 2
    disconnect n3
    call c1 put x 2
    await value x=2 on n1
    snapshot n1; connect n3
    await value x=2 on n3 within 300
    always n3.lastApplied = 3
    wait 2000`,
  ],
  [
    'a pause stops the work on an entry, and a crash loses it',
    'election 3000..4000',
    `apply n2, n3 500
    start n1 a
    await followers.commitIndex = 2
    +400 pause n2; crash n3
    +1000 resume n2; restart n3
    +90 expect n2.lastApplied = 1
    +20 expect n2.lastApplied = 2
    +800 expect n3.lastApplied = 1
    await n3.lastApplied = 2 within 200`,
  ],
  [
    'etcd’s leader takes no change before it has applied the last',
    'profile etcd  spares 2',
    `apply n1 500
    add n4
    await n1.commitIndex = 2
    add n5
    expect n1.lastIndex = 2
    expect n1.voters = n1, n2, n3
    await n1.lastApplied = 2
    add n5
    expect n1.lastIndex = 3`,
  ],
  [
    'neither a transfer nor its timer makes etcd’s follower campaign before it has applied a change',
    'profile etcd',
    `apply n2 5000
    remove n3
    await n2.commitIndex = 2
    crash n3; transfer n2
    +100 crash n1
    +4500 expect n2.role = follower
    expect n2.currentTerm = 1
    await n2.role = candidate within 2500`,
  ],
])('%s', (_, options, script) => {
  expect(scenarioFailures(ledByN1(options, script))).toEqual([]);
});

function eventsOf(text: string): Event[] {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const events: Event[] = [];
  runHeadless(parsed.scenario, { until: null, onEvents: (more) => events.push(...more) });
  return events;
}

it.each([1, 2, 3])('the speed of applying changes none of the paper’s messages, seed %i', (seed) => {
  const messages = (delay: string) =>
    eventsOf(
      `seed ${seed}  loss 10%  apply ${delay}\nrepeat 5 { +400 start leader a; +70 restart leader }\nend`,
    ).flatMap((event) => (event.type === 'MessageSent' ? [[event.at, event.envelope.to, event.envelope.message]] : []));
  expect(messages('0..300')).toEqual(messages('0'));
});

it.each([1, 2, 3])('entries take their time one after another, and say how long they waited, seed %i', (seed) => {
  const events = eventsOf(
    `seed ${seed}  clients 3  apply 20..40\nworkload clients gap 1..9\nnemesis restart, pause\nwait 2000\nend`,
  );
  const applied = events.filter((event) => event.type === 'EntryApplied');
  expect(applied.length).toBeGreaterThan(30);
  const lastAt = new Map<string, number>();
  for (const event of applied) {
    const { node, at, step, entry } = event;
    const commit = events.findLast(
      (e) => e.type === 'CommitAdvanced' && e.node === node && e.step < step && e.from < entry.index,
    ) as Event;
    expect(at - Math.max(commit.at, lastAt.get(node) ?? 0)).toBeGreaterThanOrEqual(20);
    expect(event.cause).toEqual({ step: commit.step, n: commit.n });
    expect(toPlainText(describeEvent(event))).toContain(`waited ${at - commit.at} ms for the state machine`);
    lastAt.set(node, at);
  }
});

/** Slow tests on a reliable network. Other tests of their suites put a similar load on an unreliable one. */
const REPEATED = /^(3[AB]|KV4[BC]|4B|5[AC])\/.*(concurrent(-[13])?|many-clients|persist-partition|-reliable.*)$/;

const QUICK_LAB = 'KV4B/one-partition';

for (const lab of LABS.filter(({ id }, i) => id === QUICK_LAB || i % byBreadth({ sample: 3, full: 1 }) === 0)) {
  if (lab.suite.startsWith('Raft') || REPEATED.test(lab.id) || builtInScenario(lab.text).setup.servers === 0) continue;
  it(`the lab test ${lab.id} passes with slow applying`, longUnless(lab.id === QUICK_LAB), async () => {
    const scenario = labScenario(lab, 1);
    const setup = { ...scenario.setup, apply: [1, 3] } as const;
    const { failures, violations } = runTrial({ ...scenario, setup }, { until: null, data: await loadJobBook(setup) });
    expect([...failures, ...violations]).toEqual([]);
  });
}

it.each([
  ['the leader, although a follower is further behind', 'n1', '1 committed entry waits for the state machine of n1.'],
  [
    'the follower that is furthest behind, if the leader keeps up',
    'n2',
    '2 committed entries wait for the state machine of n3.',
  ],
])('the caption names %s', (_, slow, text) => {
  const script = `apply n3 5000; start n1 a\n+200 apply ${slow} 5000; start n1 b\n+200 expect ${slow}.lastApplied = 2\nexpect n3.lastApplied = 1`;
  const parsed = parse(`raft 1\n${ledByN1('', script)}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { ok, world } = runTrial(parsed.scenario, { until: null });
  expect([ok, applyLagText(world)]).toEqual([true, text]);
});
