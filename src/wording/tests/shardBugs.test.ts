// With each shard bug and with none: what is said of a shard is what its group does with a request, and ticks mean success.
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { SHARD_SCRIPTS } from '../../content/bugs/shards.ts';
import { applyOp } from '../../engine/machine/machine.ts';
import { rulesOfServer } from '../../engine/raft/rulesOf.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { slice, toArray } from '../../model/base/list.ts';
import type { MachineState, Op } from '../../model/kv/kv.ts';
import { newestShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { leaderOf } from '../../model/raft/group.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { CLERK_HANDOVER_BUGS, SHARD_BUGS } from '../../model/scenario/bugGroups.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { appliedState } from '../../ui/store/appliedState.ts';
import { groupAriaLabel, groupPanelContent } from '../../ui/views/stage/shards/groupPanelContent.ts';
import { violationText } from '../breaches/violation.ts';
import { absenceOf } from '../shards/absence.ts';
import { shardCaption } from '../shards/shardCaption.ts';
import { shardViolations } from '../shards/shardCopies.ts';
import { shardFaults } from '../shards/shardFaults.ts';
import { groupOutageReason, usableShards } from '../shards/shardSummary.ts';

const GROUPS = [100, 101, 102];
const SHARDS = [0, 1, 2, 3];

/** Shards keep moving under load. Links between the parties fail, because most bugs need a lost answer or a stuck move. */
function randomRun(seed: number, bug: string, handover: string): string {
  const changes = ['c3', 'c4'].flatMap((clerk) => [
    ...GROUPS.map((gid, i) => `call ${clerk} move ${(seed + i) % 4} to ${gid}`),
    `call ${clerk} join 101`,
    `call ${clerk} leave 101`,
  ]);
  const faults = GROUPS.flatMap((gid, i) => [
    `cut group ${gid} > ${handover === 'clerk' ? 'c3' : `group ${GROUPS[(i + 1) % 3]}`}`,
    `crash ${i === 0 ? 'group' : 'any server of'} ${gid}`,
  ]);
  const anyOf = (lines: string[]) =>
    `choose {\n${lines.map((line) => `${Math.floor(100 / lines.length)}% { ${line} }`).join('\n')}\n}`;
  return `raft 1
nodes ${seed % 2 ? 1 : 3}  controllers 1  groups 3  shards 4  clerks 4  seed ${seed}  handover ${handover}  retry 60  latency 2..10  loss 4%
${seed % 3 ? '' : 'snapshot 600'}
${bug && `bug ${bug}${seed % 4 ? '' : ' on n1, n5, n6'}`}
await leader; call c3 join 100, 102; await answered
workload c1, c2 keys 8 gap 5..40 get 1 put 1 append 2 cas 1
repeat 5 {
${anyOf(faults)}
${anyOf(changes)}
wait 10..80
${anyOf(changes)}
wait 200..400; heal; restart down; wait 100..300
}
end`;
}

/** Lets the leader apply what is committed, and then a read of the shard. */
function wouldServe(world: World, gid: number, shard: number): boolean {
  const leader = leaderOf(world, gid) as ServerNode;
  const rules = rulesOfServer(leader, world.setup.profile);
  const { committed } = world.ghost.groups[gid] ?? {};
  const due = committed ? slice(committed, leader.raft.lastApplied, world.ghost.store.furthest[gid]?.index ?? 0) : [];
  const machine = due.reduce((state, { entry }) => applyOp(state, entry.op, rules).state, leader.machine);
  const get = { type: 'get', key: `k${shard}`, value: '', expected: null, clientId: 'c9', requestId: 1 } as const;
  return applyOp(machine, get, rules).result?.refusal === undefined;
}

/** Reads a list such as `0, 2 to 4 and 7`. */
const shardsIn = (list: string) =>
  list.split(/, | and /).flatMap((range) => {
    const [first = 0, last = first] = range.split(' to ').map(Number);
    return SHARDS.filter((shard) => first <= shard && shard <= last);
  });

/** Compares the caption and the groups' panels with what the groups do. Returns the claims that it has found. */
function checkShards(world: World, where: string): string[] {
  const works = (gid: number, shard: number) =>
    GROUPS.includes(gid) && groupOutageReason(world, gid) === null && wouldServe(world, gid, shard);
  const owners = newestShardConfig(world).shards;
  const working = SHARDS.filter((shard) => works(owners[shard] ?? 0, shard));
  expect([...usableShards(world)], where).toEqual(working);
  for (const gid of GROUPS.filter((one) => groupOutageReason(world, one) === null)) {
    const panel = groupPanelContent(world, gid);
    const served = panel.shards.flatMap(({ shard }) => (works(gid, shard) ? shard : []));
    expect(/serves ([\d, ]*\d)/.exec(groupAriaLabel(panel))?.[1] ?? '', where).toBe(served.join(', '));
  }
  const { title, detail } = shardCaption(world);
  const text = `${title} ${detail}`;
  const found: string[] = [];
  function claim(name: string, pattern: string, holds: (shard: number, gid: number) => boolean) {
    const source = pattern
      .replace('LIST', '[Ss]hards? (?<list>\\d(?:(?:, | and | to )\\d)*)')
      .replace('GID', '(?<gid>\\d+)');
    for (const { groups: { list = '0 to 3', gid = 0 } = {} } of text.matchAll(new RegExp(source, 'g'))) {
      found.push(name);
      expect(
        shardsIn(list).filter((shard) => shard < world.setup.shards && !holds(shard, +gid)),
        `${where}, ${name}: ${text}`,
      ).toEqual([]);
    }
  }
  const isNamed = (shard: number) =>
    [...text.matchAll(/hards? (\d(?:(?:, | and | to )\d\b)*)/g)].some(([, list = '']) =>
      shardsIn(list).includes(shard),
    );
  claim('works', 'LIST still works?', (shard) => working.includes(shard));
  claim('all work', 'All shards still work|can still use the shards', (shard) => working.includes(shard));
  claim('others work', 'other shards still work', (shard) => working.includes(shard) || isNamed(shard));
  claim('active', '^Configuration \\d+ is active', (shard) => working.includes(shard));
  claim('unusable', 'LIST can’t be read or written', (shard) => !working.includes(shard));
  claim('none', 'can’t use any shard', (shard) => !working.includes(shard));
  claim('moving', '^LIST (?:is|are) .* (?:It’s|They’re) unavailable', (shard) => !working.includes(shard));
  claim('frozen', 'has frozen LIST,.* unavailable', (shard) => !working.includes(shard));
  claim('refuses', 'Group GID refuses LIST', (shard, gid) => !works(gid, shard));
  claim('serves', 'Group GID (?:still )?serves LIST', (shard, gid) => works(gid, shard));
  return found;
}

/** Judges by the states before and after, not by what the state machine reports. A read has only its answer. */
function tookEffect(before: MachineState, op: Op, { state, result }: ReturnType<typeof applyOp>): boolean {
  if (op.type === 'noop') return true;
  if (op.type === 'get') return result?.refusal === undefined;
  if (state.kind !== 'shardKv' || !result?.ok) return false;
  if (op.type === 'deleteShard') return state !== before && state.shards[op.shard] === undefined;
  return state !== before;
}

/** Returns what has occurred, such as `refuses` or `append failed`. */
function checkRun(text: string, isCorrect: boolean, stepsPerLook = 23): string[] {
  const seen = new Set<string>();
  const scenario = read(text);
  const earlier = new Map<string, MachineState>();
  const effects = new Map<string, boolean>();
  const ticks = (server: ServerNode, world: World, from: number) => {
    for (const entry of toArray(server.raft.log.entries)) {
      if (entry.index < from || entry.index > server.raft.lastApplied) continue;
      const effect = effects.get(`${server.id} ${entry.index}`);
      if (effect === undefined) continue;
      const state = appliedState(server, entry, world.ghost, isCorrect);
      seen.add(`${entry.op.type} ${state}`);
      if ((state === 'applied') !== effect)
        expect.fail(`step ${world.step}: entry ${entry.index} of ${server.id} is ${state}\n${text}`);
    }
  };
  runTrial(scenario, {
    until: null,
    onEvents(events, world) {
      for (const server of serversOf(world).filter(({ group }) => group !== 0)) {
        const applied = events.flatMap((event) =>
          event.type === 'EntryApplied' && event.node === server.id ? event.entry : [],
        );
        let state = earlier.get(server.id) ?? server.machine;
        for (const { index, op } of applied) {
          const after = applyOp(state, op, rulesOfServer(server, world.setup.profile));
          effects.set(`${server.id} ${index}`, tookEffect(state, op, after));
          state = after.state;
        }
        earlier.set(server.id, server.machine);
        if (applied[0] || world.step % 200 === 0) ticks(server, world, applied[0]?.index ?? 0);
      }
      if (world.step % stepsPerLook !== 0) return;
      if (world.ghost.violations.length + shardFaults(world).length > 0) seen.add('harm');
      for (const claim of checkShards(world, `step ${world.step} of\n${text}\n`)) seen.add(claim);
      if (isCorrect) expect([shardFaults(world), world.ghost.store.deviations]).toEqual([[], {}]);
    },
  });
  return [...seen];
}

const checkSeeds = (bug: string, handover: string, seeds: number[]) =>
  seeds.flatMap((seed) => checkRun(randomRun(seed, bug, handover), bug === ''));

/** These bugs need a coincidence that few random runs have. Their own scenarios arrange it. */
const RARE = ['stale-shard', 'confirm-early', 'frozen-once'];

/** Without these, a bug's runs would prove little. */
const MUST_OCCUR: Record<string, string[]> = {
  'stand-still': ['refuses', 'get failed'],
  'serve-anything': ['serves', 'append failed'],
  'owner-on-arrival': ['serves'],
  'served-empty': ['serves'],
  'publish-first': ['refuses'],
  'keep-moved': ['deleteShard failed'],
};

describe('in random runs, shards are said to work exactly when they do, and only entries with an effect are ticked', () => {
  it('with stand-still', () => {
    expect(checkSeeds('stand-still', 'groups', [1])).toEqual(expect.arrayContaining(['refuses', 'get failed']));
  });

  it.each([
    ...['', ...SHARD_BUGS].map((bug) => [bug, 'groups'] as const),
    ...['', ...CLERK_HANDOVER_BUGS, 'stand-still', 'owner-on-arrival'].map((bug) => [bug, 'clerk'] as const),
  ])('with the bug "%s" and handover %s', LONG, (bug, handover) => {
    const seen = checkSeeds(bug, handover, [3, 4, 5]);
    if (!RARE.includes(bug)) expect(seen.includes('harm')).toBe(bug !== '');
    expect(seen).toEqual(expect.arrayContaining(['append applied', ...(MUST_OCCUR[bug] ?? [])]));
  });
});

it.each(Object.entries(SHARD_SCRIPTS))('holds at every step of the scenario of %s', LONG, (bug, script) => {
  expect(checkRun(`raft 1\nbug ${bug}\n${script}\nend`, false, 1)).toContain('harm');
});

it('tells each bug in terms of a shard', () => {
  const lines = Object.entries(SHARD_SCRIPTS).map(([bug, script]) => {
    const { world } = runTrial(read(`raft 1\nbug ${bug}\n${script}\nend`), { until: null });
    const [alarm] = sortBySeverity(world.ghost.violations);
    if (alarm) expect([...shardViolations(world).values()], bug).toContain(alarm);
    const { title, detail } = shardCaption(world);
    return `${bug}\n  ${alarm ? violationText(alarm) : '(no alarm)'}\n  ${title} ${detail}`;
  });
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "deal-anew
      Configuration 1 dealt out all shards anew, and gave shard 1 to group 101 instead of group 100.
      Configuration 1 is new. Groups 100 and 101 haven’t switched to it yet. Group 100 is assigned shards 0 and 2. Group 101 is assigned shards 1 and 3.
    serve-anything
      Group 101 executed request 3 from c1 again, as entry 5. Group 100 had confirmed it without having shard 1, and had stored nothing.
      Configuration 2 is active. Group 100 owns shard 0. Group 101 owns shard 1.
    stand-still
      Group 100 refused put k0 1 (term 1), although it owned shard 0 and had its data. So the shard lacks this write.
      Shard 1 is due to move to group 101. Group 100 refuses shard 0 until its other shards have moved. The link between the leaders n1 and n2 is cut. Configuration 2 takes shard 1 from group 100. It’s unavailable until the new owner has installed it. Shard 0 can’t be read or written.
    owner-on-arrival
      Group 100 ran put k1 1 (term 1) on its frozen copy of shard 1. The new owner may never get this write.
      Shard 1 is due to move to group 101. Group 100 still serves shard 1, although it has frozen the data. The link between the leaders n1 and n2 is cut. Configuration 2 takes shard 1 from group 100. All other shards still work.
    skip-configs
      Group 101 went straight from configuration 0 to 2. So it doesn’t take over the data of shard 1.
      Configuration 2 is active. Group 100 owns shard 0. Group 101 owns shard 1.
    sessions-stay
      Shard 1 arrived at group 101 without the last request of c1, so a retry would run twice.
      Configuration 2 is active. Group 101 has shard 1 without the last request of c1, so a retry would run twice. Group 100 owns shard 0. Group 101 owns shard 1.
    stale-shard
      Group 101 installed a copy of shard 1 from configuration 2 that it wasn’t waiting for. So the shard lacks the newest writes to k1.
      Shard 1 has arrived. Group 101 has no data in shard 1, despite writes by c2. The old copy on group 100 can now be deleted. The link between the leaders n1 and n2 is cut.
    confirm-early
      Group 101 was waiting for shard 1 (configuration 2), but group 100 no longer had it.
      Group 101 has a leader that can’t exchange messages with a majority. Shard 1 can’t be read or written. Shard 0 still works.
    delete-on-send
      Group 101 was waiting for shard 1 (configuration 2), but group 100 no longer had it.
      Shard 1 is due to move to group 101. Configuration 2 takes shard 1 from group 100. Shard 1 has been deleted everywhere, so it will never arrive. All other shards still work.
    no-announcement
      Groups 101 and 102 served shard 1 at the same time.
      Configuration 2 is active. Group 102 serves shard 1 without being the owner. Group 100 owns shard 0. Group 101 owns shard 1.
    publish-first
      (no alarm)
      The groups don’t follow configuration 2. Group 101 refuses shard 1: it’s the owner, but lacks the data. Group 100 serves shard 1 without being the owner. Group 100 owns shard 0. Group 101 owns shard 1.
    no-fence
      Group 101 installed a copy of shard 1 from configuration 2 that it wasn’t waiting for. So the shard lacks the newest writes to k1.
      Configuration 2 is active. Group 101 has no data in shard 1, despite writes by c2. Group 100 owns shard 0. Group 101 owns shard 1.
    keep-moved
      Group 100 was told to delete shard 1, but kept its copy.
      Configuration 2 is active. Group 100 keeps shard 1 frozen, although no client is moving the data. Group 100 owns shard 0. Group 101 owns shard 1.
    served-empty
      Group 101 ran put k1 1 (term 1) on shard 1 before its data had arrived. That data lacks this write, and replaces it.
      Shard 1 is due to move to group 101. Group 101 serves shard 1 without having the data. The link between the leaders n1 and n2 is cut. Configuration 2 takes shard 1 from group 100. All other shards still work.
    installed-twice
      Group 101 installed a copy of shard 1 from configuration 2 that it wasn’t waiting for. So the shard lacks the newest writes to k1.
      Configuration 2 is active. Group 101 has no data in shard 1, despite writes by c2. Group 100 owns shard 0. Group 101 owns shard 1.
    frozen-once
      (no alarm)
      Configuration 2 is active. Group 101 has no data in shard 1, despite writes by c2. Group 100 owns shard 0. Group 101 owns shard 1."
  `);
});

it.each(['groups', 'clerk'])('tells a group that has left from one that never joined, with handover %s', (handover) => {
  const { world } = runTrial(
    read(`raft 1\nnodes 1  controllers 1  groups 3  shards 1  handover ${handover}
    await leader; call c1 join 100, 101; call c1 leave 101; await answered; end`),
    { until: null },
  );
  expect(GROUPS.map((gid) => absenceOf(world, gid))).toEqual([null, 'left', 'new']);
});
