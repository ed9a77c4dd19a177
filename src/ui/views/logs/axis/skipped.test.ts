import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { randomShardScenario } from '../../../../cli/randomRuns/shardScenario.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import type { Event } from '../../../../model/event.ts';
import { serversOf } from '../../../../model/world.ts';
import { parse } from '../../../../scenario/parse.ts';
import { openLink } from '../../../app/permalink.ts';
import { read, testSession } from '../../../session/page.fixture.ts';
import { selectKeepsSessions } from '../../../store/keepsSessions.ts';
import { selectReplacedEntries } from '../../../store/replacedEntries.ts';
import { selectSkippedEntries } from '../../../store/skippedEntries.ts';
import { logCells } from '../cells.ts';
import { serverRow } from '../serverRow.ts';
import { indexesIn } from './columns.ts';
import { ineffectiveEntries } from './ineffective.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

const RETRIES = `raft 1
nodes 3  clerks 2  retry 100
timeout n1
await leader n1
cut n1 > c1
call c1 append x a via n1
call c2 put y 1 via n1
wait 60
SNAPSHOT
wait 300
heal
await answered
call c1 get x
call c1 append x a
await answered
wait 200
end`;

it.each(['wait 1', 'snapshot n1'])('marks the entries that the engine skipped, after "%s"', (line) => {
  const read = parse(RETRIES.replace('SNAPSHOT', line));
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  const all: Event[] = [];
  const { world } = runTrial(read.scenario, { until: null, onEvents: (events) => void all.push(...events) });
  for (const server of serversOf(world)) {
    const repeated = all.flatMap((event) =>
      event.type === 'EntryApplied' && event.node === server.id && event.repeated ? event.entry.index : [],
    );
    expect(repeated.length).toBeGreaterThan(0);
    expect(ineffectiveEntries([server], world.ghost).flat()).toEqual(repeated);
    const struckOut = (keepsSessions: boolean) =>
      serverRow(server, {
        world,
        stores: null,
        indexes: indexesIn({ first: 1, last: 99 }),
        keepsSessions,
      }).entries.filter(({ state }) => state === 'skipped');
    expect(struckOut(true).map(({ index }) => index)).toEqual(repeated);
    expect(struckOut(false)).toEqual([]);
  }
});

/** Compares a server's marks with its own events, whenever it applies an entry. Returns the operations that were marked. */
function checkShardedRun(text: string) {
  const wasSkipped = new Map<string, boolean>();
  const marked = new Set<string>();
  runTrial(read(text), {
    until: null,
    onEvents(events, world) {
      const applied = events.filter((event) => event.type === 'EntryApplied');
      for (const { node, entry, repeated } of applied) wasSkipped.set(`${node} ${entry.index}`, repeated);
      const server = serversOf(world).find(({ id }) => id === applied[0]?.node);
      if (!server) return;
      const { log, lastApplied } = server.raft;
      const indexes = indexesIn({ first: log.base + 1, last: log.base + log.entries.size });
      for (const { index, state, entry } of serverRow(server, { world, stores: null, indexes, keepsSessions: true })
        .entries) {
        const expected = index <= lastApplied && wasSkipped.get(`${server.id} ${index}`);
        if (expected === undefined) continue; // an installed snapshot took the entry's place
        if ((state === 'skipped') !== expected) expect.fail(`${server.id}: entry ${index} is ${state} in\n${text}`);
        if (expected) marked.add(entry.op.type);
      }
    },
  });
  return [...marked];
}

it('marks a retry whose first attempt ran in another group', () => {
  const text = `raft 1; nodes 3; shards 4; groups 2; clerks 2; call c2 join 100; await answered; await settled
    call c1 get x; await answered; cut servers > c1; call c1 append x a; wait 50
    call c2 join 101; call c2 leave 100; await shard 0 at 101; heal; await answered; end`;
  expect(checkShardedRun(text)).toContain('append');
});

it.each(['groups', 'clerk'] as const)(
  'marks what the engine skipped in random sharded runs (handover %s)',
  LONG,
  (handover) => {
    const marked = [1, 2, 3, 4, 5, 6].flatMap((seed) => checkShardedRun(randomShardScenario(seed, [], handover)));
    expect(marked).toContain('append');
  },
);

it.each([
  ['wait 1', true],
  ['bug vote-twice', true],
  ['bug no-dedup', false],
  ['shards 4; bug sessions-stay', false],
  ['repeat 1 { bug on no-dedup; wait 9; bug off no-dedup }', false],
])('trusts the sessions of a run with "%s": %s', async (line, isTrusted) => {
  const { session, state } = testSession();
  expect(await openLink(session, `#v=1&t=${encodeURIComponent(`raft 1\n${line}`)}`)).toBeNull();
  expect(selectKeepsSessions(state())).toBe(isTrusted);
});

async function stateAtEnd(script: string) {
  const { session, state } = testSession();
  const scenario = read(`raft 1; nodes 3; ${script}`);
  await session.load(scenario);
  await session.seek({ step: runTrial(scenario, { until: null }).world.step });
  return state();
}

it('trusts the sessions again only if their bug was removed before a request ran twice', async () => {
  const start = 'bug no-dedup; timeout n1; await leader';
  const retry = 'drop next answer servers > c1; call c1 append x a; await answered';
  expect(selectKeepsSessions(await stateAtEnd(`${start}; bug off no-dedup; ${retry}`))).toBe(true);
  expect(selectKeepsSessions(await stateAtEnd(`${start}; ${retry}; bug off no-dedup`))).toBe(false);
});

it('does not tick an entry that has replaced an applied one', async () => {
  const state = await stateAtEnd(`bug no-log-check; timeout n1; await leader; wait 100; crash n3
    call c1 put x 1; await value x=1 on n1; restart n3; timeout n3; wait 200`);
  const replaced = selectReplacedEntries(state);
  const states = (state.world ? serversOf(state.world) : []).map((one) =>
    logCells(one, [1, 2], undefined, replaced[one.id]).map((cell) => cell.state),
  );
  expect([states[0], states[2]]).toEqual([
    ['applied', 'stored'],
    ['applied', 'applied'],
  ]);
});

it('marks a repeat as skipped on the servers that a bug in the sessions has spared', async () => {
  const state = await stateAtEnd(`noop off; bug sessions-not-saved; timeout n1; await leader; cut n1 > c1
    call c1 append x a via n1; await applied 1 on 3; heal; snapshot n2; wait 20; restart n2; await applied 2 on 3`);
  const world = state.world!;
  const source = { world, stores: null, indexes: [2], keepsSessions: false, skipped: selectSkippedEntries(state) };
  const states = serversOf(world).map((server) => serverRow(server, source).entries[0]?.state);
  expect(states).toEqual(['skipped', 'applied', 'skipped']);
});
