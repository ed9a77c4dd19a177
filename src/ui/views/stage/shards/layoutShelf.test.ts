// The shards' boxes and their moves, compared with the servers' own state in random runs.
import { expect, it } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { randomShardScenario } from '../../../../cli/randomRuns/shardScenario.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { handoverOf } from '../../../../model/kv/handover.ts';
import { groupMachine, serversInGroup } from '../../../../model/raft/group.ts';
import type { World } from '../../../../model/world.ts';
import { tellHandover } from '../../../../wording/shards/handoverText.ts';
import { serverWithCopy } from '../../../../wording/shards/shardCopies.ts';
import { storedShardsOf } from '../../../../wording/shards/shardSummary.ts';
import { keyOrValueText } from '../../../../wording/text/op.ts';
import { read } from '../../../session/page.fixture.ts';
import { groupPanelContent } from './groupPanelContent.ts';
import { fitsShardNumber, keyLines, layoutShelf, ownerLines } from './layoutShelf.ts';

const SHELF = { x: 0, y: 0, width: 140, height: 115 };

/** Returns the number of keys that it has compared. */
function checkBoxes(world: World, gid: number): number {
  const content = groupPanelContent(world, gid);
  const copies = storedShardsOf(world, gid);
  const selected = world.step % world.setup.shards;
  const servers = serversInGroup(world, gid).filter(({ health }) => health !== 'down');
  const ahead = servers.filter(({ raft }) => raft.lastApplied === world.ghost.store.furthest[gid]?.index);
  const boxes = layoutShelf(SHELF, content, selected);
  let compared = 0;
  for (const [
    i,
    {
      content: { shard, data },
      isSquare,
      x,
      y,
      width,
      height,
    },
  ] of boxes.entries()) {
    expect(Math.max(x + width - SHELF.width, y + height - SHELF.height)).toBeLessThan(0.01);
    if (shard === selected) expect(isSquare).toBe(false);
    const named = servers.filter(({ id }) => copies[i] && id === serverWithCopy(world, gid, copies[i]));
    if (ahead.length > 0) expect(named).toHaveLength(1);
    for (const { machine } of [...named, ...ahead]) {
      const real = Object.entries((machine.kind === 'shardKv' && machine.shards[shard]?.kv.data) || {});
      expect(keyLines(data, content.written, 99, Infinity)).toEqual(
        real.map(([key, value]) => `${key} = ${keyOrValueText(value)}`),
      );
      compared += real.length;
    }
  }
  return compared;
}

/** Returns the step that the move waits at. */
function checkMove(world: World, shard: number): string | undefined {
  const move = handoverOf(world, shard);
  if (!move) return undefined;
  const steps = tellHandover(world, move);
  const where = `step ${world.step}, shard ${shard}`;
  expect(steps.map(({ state }) => state[0]).join(''), where).toMatch(/^d+(wl*)?$/);
  const moments = steps.flatMap(({ moment }) => moment ?? []);
  expect(moments, where).toEqual(moments.toSorted((a, b) => a - b));
  const [old, next] = [move.from, move.to].map((gid) => {
    const machine = groupMachine(world, gid ?? 0);
    return machine?.kind === 'shardKv' ? machine.shards[shard]?.phase : undefined;
  });
  const { kind, reason } = steps.find(({ state }) => state === 'waiting') ?? {};
  expect(reason, where).not.toBe('');
  expect(next === 'serving', where).toBe(kind !== 'freeze' && kind !== 'install');
  if (move.from !== 0)
    expect(old, where).toBe(
      kind === 'freeze' ? 'serving' : kind === 'install' || kind === 'delete' ? 'leaving' : undefined,
    );
  return kind;
}

/** Checks the boxes and the moves at every `stride`th step of a run. */
function checkRun(text: string, stride: number): void {
  const waits = new Set<string | undefined>();
  let compared = 0;
  runTrial(read(text), {
    until: null,
    onEvents(_, world): void {
      if (world.step % stride !== 0) return;
      for (const gid of [100, 101, 102]) compared += checkBoxes(world, gid);
      for (let shard = 0; shard < world.setup.shards; shard++) waits.add(checkMove(world, shard));
    },
  });
  expect(compared).toBeGreaterThan(100);
  expect([...waits]).toEqual(expect.arrayContaining(['freeze', 'install', 'delete']));
}

const MOVE = 'call c2 move 0 to 101';

it.each(['groups', 'clerk'])('draws the keys of the named server, and tells a move by %s as it is', (handover) => {
  checkRun(
    `raft 1\nnodes 3  shards 4  groups 3  clerks 2  handover ${handover}
    await leader; call c2 join 100, 101; await answered; await settled
    call c1 put pet cat; call c1 put city Oslo; await answered; ${MOVE}; wait 700; end`,
    19,
  );
});

it.each([1, 2, 3, 4, 5, 6])('draws the keys and tells each move in a random run, seed %i', LONG, (seed) => {
  checkRun(randomShardScenario(seed, [], seed % 2 ? 'groups' : 'clerk'), 97);
});

const CLIENT_CRASHES = `let n = leader of 100.commitIndex; ${MOVE}; await leader of 100.commitIndex > $n; crash c2`;

it.each([
  ['', `crash group 101; ${MOVE}`, 'ddwl', 'Group 101 has no running server.'],
  ['', `crash group 100; ${MOVE}`, 'dwll', 'Group 100 has no running server.'],
  ['', `crash group 101; ${MOVE}; call c2 move 0 to 100`, 'ddwl', 'Group 101 has no running server.'],
  ['', `crash group 101; call c2 move 1 to 101; ${MOVE}`, 'dwll', 'configuration 2 first. Group 101 has no running'],
  ['', `cut group 101 > group 100; ${MOVE}`, 'dddw', 'to confirm. The link between the leaders'],
  ['bug delete-on-send', `cut group 100 > group 101; ${MOVE}`, 'ddwd', 'deleted everywhere'],
  ['handover clerk', CLIENT_CRASHES, 'ddwll', 'send “recover”'],
  ['handover clerk\nbug no-announcement', CLIENT_CRASHES, 'sdwll', 'No client is working'],
  ['handover clerk\nbug keep-moved', MOVE, 'dddsd', 'still has its copy'],
])('says where a move is stuck, and why: %s %s', (setup, script, states, reason) => {
  const { world } = runTrial(
    read(`raft 1\nnodes 3  shards 4  groups 2  clerks 2\n${setup}
    await leader; call c2 join 100, 101; await answered; await settled; ${script}; wait 2500; end`),
    { until: null },
  );
  const move = handoverOf(world, 0);
  const steps = move ? tellHandover(world, move) : [];
  expect(steps.map(({ state }) => state[0]).join('')).toBe(states);
  expect(steps.map((step) => step.reason).join(' ')).toContain(reason);
});

it.each(['leaving', 'arriving'] as const)(
  'gives a box to the selected shard, then to one that is %s, then by writes',
  (moving) => {
    const shards = [0, 1, 2, 3, 4].map((shard) => ({
      shard,
      phase: shard === 3 ? moving : ('serving' as const),
      state: '',
      isServed: shard !== 3,
      isBroken: false,
      appended: [],
      data: { [`k${shard}`]: '1' },
    }));
    const boxed = (height: number) =>
      layoutShelf({ ...SHELF, height }, { shards, written: ['k1', 'k0'] }, 4)
        .filter(({ isSquare }) => !isSquare)
        .map(({ content }) => content.shard);
    expect([55, 80, 110].map(boxed)).toEqual([[4], [3, 4], [1, 3, 4]]);
  },
);

it('keeps the numbers of all shards on a low shelf while one is selected', () => {
  const shards = [1, 3].map(
    (shard) =>
      ({ shard, phase: 'serving', state: '', isServed: true, isBroken: false, appended: [], data: {} }) as const,
  );
  const placed = (selected: number | null) =>
    layoutShelf({ ...SHELF, width: 75, height: 35 }, { shards, written: [] }, selected);
  expect(placed(1).map(({ width }) => fitsShardNumber(width))).toEqual([true, true]);
  expect(placed(null).map(({ isSquare }) => isSquare)).toEqual([false, true]);
});

it('keeps the key written last, and counts those without room', () => {
  const data = { a: '1', b: '2', c: '3' };
  expect(keyLines(data, ['z', 'c'], 1, 100)).toEqual(['c = 3 (+2)']);
  expect(keyLines(data, ['z', 'c'], 2, 100)).toEqual(['a=1  b=2', 'c=3']);
});

it('keeps a long value’s beginning, or its end after an append', () => {
  const data = { x: 'abcdefghijklmnopqrstuvwxyz' };
  expect(keyLines(data, [], 1, 80)[0]).toMatch(/^x=abc.*…$/);
  expect(keyLines(data, [], 1, 80, ['x'])[0]).toMatch(/^x=….*xyz$/);
});

it('lists many shards by their owners', () => {
  expect(ownerLines([100, 100, 100, 101, 101, 100, 101, 101], SHELF)).toEqual(['0–2, 5 → 100', '3–4, 6–7 → 101']);
});
