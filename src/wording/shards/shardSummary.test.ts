import { describe, expect, it } from 'vitest';
import { checkedStep } from '../../engine/check/checkedStep.ts';
import { createWorld } from '../../engine/world/create.ts';
import { performCommand } from '../../engine/world/perform.ts';
import { announcedConfig, shardConfigsOf } from '../../model/kv/worldShardConfigs.ts';
import type { Reconfiguration, World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { worldCaption } from '../captions/caption.ts';
import {
  activeShardMoves,
  clerksApplyingConfig,
  groupOutageReason,
  haveAllGroupsLeft,
  isShardServed,
  storedShardsOf,
} from './shardSummary.ts';

/** A store of two groups, of which the second joins when the first owns everything; `more` follows. */
function storeUntil(holds: (world: World) => boolean, more = '', setup = 'groups 2  clerks 1', before = ''): World {
  return runUntil(
    holds,
    `call c1 join 100
await answered
await settled
call c1 put k2 a
await answered
${before}call c1 join 101
${more}`,
    setup,
  );
}

/** A store of two groups, whose servers have leaders when the script begins. */
function runUntil(holds: (world: World) => boolean, script: string, setup = 'groups 2  clerks 1'): World {
  const read = parse(`raft 1
shards 4  nodes 3  seed 5  ${setup}
await leader
${script}`);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  let world = createWorld(read.scenario);
  for (let i = 0; i < 20_000; i++) {
    if (holds(world)) return world;
    world = checkedStep(world).world;
  }
  throw new Error('it never came to that');
}

const phases = (world: World, gid: number) => storedShardsOf(world, gid).map(({ shard, phase }) => `${shard} ${phase}`);
/** Group 100 dies as soon as it has come to the configuration that takes its shards away. */
const DYING = 'await n1.config >= 2\ncrash group 100\n';
const isDead = (world: World) => world.nodes.filter(({ health }) => health === 'down').length === 3;
const isMoving = (world: World) => phases(world, 100).includes('2 leaving');

describe('what a group has', () => {
  it('are its shards with their phases, from the first configuration to the last deletion', () => {
    const before = storeUntil((world) => phases(world, 100).length === 4);
    expect(phases(before, 100)).toEqual(['0 serving', '1 serving', '2 serving', '3 serving']);
    expect(storedShardsOf(before, 101)).toEqual([]);
    const during = storeUntil((world) => isMoving(world) && phases(world, 101).includes('2 arriving'));
    expect(phases(during, 100)).toEqual(['0 serving', '1 serving', '2 leaving', '3 leaving']);
    expect(phases(during, 101)).toEqual(['2 arriving', '3 arriving']);
    expect(Object.keys(storedShardsOf(during, 100)[2]?.kv.data ?? {})).toEqual(['k2']);
  });

  it('is told from what waits in the log to be deleted', () => {
    const world = storeUntil((at) => phases(at, 100).includes('2 deleting'));
    expect(phases(world, 101)).toContain('2 serving');
  });

  it('is remembered when all its servers have crashed', () => {
    const world = storeUntil(isDead, DYING);
    expect(world.nodes.filter(({ health }) => health === 'down').map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
    expect(phases(world, 100)).toEqual(['0 serving', '1 serving', '2 leaving', '3 leaving']);
  });
});

describe('the shards that change hands', () => {
  it('are told with both ends, until the old copy is gone', () => {
    expect(activeShardMoves(storeUntil(isMoving))).toMatchObject([
      { shard: 2, from: 100, to: 101, arrived: false },
      { shard: 3, from: 100, to: 101, arrived: false },
    ]);
    const arrived = storeUntil((world) => activeShardMoves(world).some((move) => move.arrived));
    expect(activeShardMoves(arrived).find((move) => move.arrived)).toMatchObject({ from: 100, to: 101 });
    const over = storeUntil((world) => phases(world, 101).length === 2 && phases(world, 100).length === 2);
    expect(activeShardMoves(over)).toEqual([]);
  });

  it('have arrived, even if their new owner has given them away again', () => {
    const script = `call c1 join 100, 101, 102
await answered
await settled
call c1 move 0 to 101
await shard 0 at 101
crash group 100
call c1 move 0 to 102
`;
    const isOver = (world: World) => phases(world, 102).includes('0 serving') && phases(world, 101).length === 1;
    const over = runUntil(isOver, script, 'groups 3  clerks 1');
    expect(phases(over, 100)).toContain('0 leaving');
    expect(activeShardMoves(over)).toMatchObject([{ num: 2, shard: 0, from: 100, to: 101, arrived: true }]);
  });
});

describe('the caption of a sharded store', () => {
  const captionLine = (world: World) => {
    const { title, detail } = worldCaption(world, world.now);
    return `${title} ${detail}`;
  };

  it('says that nobody owns anything, and leaves the joining to the scenario', () => {
    expect(captionLine(storeUntil(() => true))).toBe('No group owns a shard yet. 2 groups can join.');
  });

  it('names all shards on their way, and where from', () => {
    expect(captionLine(storeUntil(isMoving))).toBe(
      'Shards 2 and 3 are moving to group 101. Configuration 2 takes shards 2 and 3 from group 100. They’re unavailable until the new owner has installed them. All other shards still work.',
    );
  });

  it('says which group can’t go on because of a group that is down', () => {
    const script = `call c1 join 100 101
await answered
await settled
crash group 101
call c1 move 0 to 101
await answered
await n1.config >= 2
call c1 move 2 to 100
await answered
wait 200
`;
    const stuck = runUntil((world) => shardConfigsOf(world).length === 4 && world.director.ended, `${script}end`);
    expect(captionLine(stuck)).toBe(
      'Group 101 has no majority: none of the 3 servers is running. Shards 0, 2 and 3 can’t be read or written. Shard 1 still works. Group 100 can’t switch to configuration 3 until group 101 has shard 0.',
    );
  });

  it('says who still serves a shard that it has lost without knowing', () => {
    const deaf = storeUntil(
      (world) => activeShardMoves(world).some(({ isServed }) => isServed),
      '',
      undefined,
      'cut s1, s2, s3 > group 100\n',
    );
    expect(captionLine(deaf)).toBe(
      'Shards 2 and 3 are due to move to group 101. The link between the leaders s3 and n3 is cut. Configuration 2 takes shards 2 and 3 from group 100. Group 100 hasn’t switched to the new configuration yet and still serves the shards. All other shards still work.',
    );
  });

  it('says which group doesn’t hear of a new configuration, and that the others do', () => {
    const script =
      'call c1 join 100\nawait answered\nawait settled\ncut servers of 0 > group 101\ncall c1 join 101, 102\n';
    const isNew = (world: World) => shardConfigsOf(world).length === 3;
    expect(captionLine(runUntil(isNew, script, 'groups 3  clerks 1'))).toMatch(
      /^Configuration 2 is new\. Groups 100, 101 and 102 haven’t switched to it yet\. The link between the leaders s\d and n\d is cut\./,
    );
  });

  it('counts the members that a group has now, not those that it had', () => {
    const script = `call c1 join 100, 101
await answered
await settled
remove n5
wait 200
crash n5
wait 1000
remove n6
wait 200
crash n6
wait 1000
end`;
    const small = runUntil((world) => world.director.ended, script);
    expect(captionLine(small)).toBe(
      'Configuration 1 is active. Group 100 owns shards 0 and 1. Group 101 owns shards 2 and 3.',
    );
    expect(groupOutageReason(small, 101)).toBeNull();
  });

  it('says that a later move has to wait for an earlier one that is cut off', () => {
    const script = `call c1 join 100, 101, 102
await answered
await settled
cut group 100 > group 101
call c1 move 0 to 101
await answered
await n1.config = 2
call c1 move 2 to 100
await answered
await n4.config = 2
wait 500
end`;
    const world = runUntil((one) => one.director.ended, script, 'groups 3  clerks 1');
    expect(captionLine(world)).toContain('The link between the leaders n');
  });

  it('says what is lost with a group that still has shards which the newest configuration gives to others', () => {
    const script = `call c1 join 100, 101, 102
await answered
await settled
crash group 100
call c1 leave 100
await answered
await n4.config = 2
call c1 leave 101
await answered
crash group 101
restart group 100
await leader of 100.commitIndex >= 1
restart group 101
wait 1
end`;
    const late = runUntil((world) => world.director.ended, script, 'groups 3  clerks 1');
    expect(captionLine(late)).toMatch(/^Group 101 has no leader\. .*Shards? .*can’t be read or written\./);
  });

  it('names the configuration of each move', () => {
    const script = `call c1 join 100 101 102
await answered
await settled
crash group 102
call c1 move 0 to 102
await answered
await n1.config >= 2
call c1 move 2 to 102
await answered
await n4.config >= 3
restart down
await leader
end`;
    const late = runUntil((world) => world.director.ended, script, 'groups 3  clerks 1');
    expect(captionLine(late)).toBe(
      'Shards 0 and 2 are moving to group 102. Configuration 2 takes shard 0 from group 100. Configuration 3 takes shard 2 from group 101. They’re unavailable until the new owner has installed them. All other shards still work.',
    );
  });

  it('says when the old copies of shards can only be deleted later', () => {
    const script =
      'call c1 join 100, 101\nawait answered\nawait settled\ncall c1 leave 100\nawait shard 0 at 101\ncrash group 100\n';
    const arrived = runUntil((world) => isDead(world) && activeShardMoves(world).every((move) => move.arrived), script);
    expect(captionLine(arrived)).toMatch(
      /The old cop.* on group 100 can only be deleted when group 100 works again\.$/,
    );
  });

  it('says that all data went with the last group, which explains answers that contradict each other later', () => {
    const script = 'call c1 join 100\nawait answered\nawait settled\ncall c1 leave 100\nawait answered\n';
    const empty = runUntil((world) => haveAllGroupsLeft(world) && !captionLine(world).includes('switched'), script);
    expect(captionLine(empty)).toContain('All data was lost when the last group left.');
    const again = runUntil((world) => shardConfigsOf(world).length > 3, `${script}call c1 join 101\n`);
    expect([haveAllGroupsLeft(again), haveAllGroupsLeft(storeUntil(isMoving))]).toEqual([true, false]);
  });

  it('says who owns what when all is done', () => {
    const over = storeUntil((world) => phases(world, 101).length === 2 && phases(world, 100).length === 2);
    expect(captionLine(over)).toBe(
      'Configuration 2 is active. Group 100 owns shards 0 and 1. Group 101 owns shards 2 and 3.',
    );
  });

  it('says what is lost with a group that dies while its shards are leaving', () => {
    expect(captionLine(storeUntil(isDead, DYING))).toBe(
      'Group 100 has no majority: none of the 3 servers is running. Group 101 still lacks shards 2 and 3. At the moment, clients can’t use any shard.',
    );
  });

  it('says what still works when a group dies, by what the groups serve and not by the newest configuration', () => {
    const crash = (world: World, group: number) => {
      const nodes = [{ kind: 'of', group, of: { kind: 'servers' } }] as const;
      return captionLine(performCommand(world, { type: 'crash', nodes }, world.now, 0).world).replace(
        /^.*running\. /,
        '',
      );
    };
    const isNew = (num: number) => (world: World) => shardConfigsOf(world).at(-1)?.num === num;
    const both = 'call c1 join 100 101';
    expect(crash(runUntil(isNew(1), both), 101)).toBe('At the moment, clients can’t use any shard.');
    const served = runUntil((world) => phases(world, 100).length === 2 && phases(world, 101).length === 2, both);
    expect(crash(served, 101)).toBe('Shards 2 and 3 can’t be read or written. The other shards still work.');
    expect(crash(storeUntil(isNew(2)), 101)).toBe(
      'Shards 0 and 1 still work. Shards 2 and 3 are still with their old group. Clients that haven’t heard of configuration 2 can still use them.',
    );
    expect(crash(storeUntil(isNew(2)), 0)).toContain(
      'can still use shards 0 and 1. Shards 2 and 3 are still with their old group.',
    );
  });

  it('names every shard that some group serves while the controller is down, at each step of two changes', () => {
    const nodes = [{ kind: 'of', group: 0, of: { kind: 'servers' } }] as const;
    let world = storeUntil((now) => shardConfigsOf(now).at(-1)?.num === 2, 'await answered\ncall c1 leave 100');
    const seen = new Set<string>();
    for (let step = 0; phases(world, 100).length > 0; step++) {
      expect(step).toBeLessThan(2000);
      const down = performCommand(world, { type: 'crash', nodes }, world.now, 0).world;
      const text = captionLine(down);
      const served = [0, 1, 2, 3].filter((shard) => isShardServed(down, shard));
      const named = [...text.matchAll(/(?:can still use shards?|Shards?) (\d(?:(?:, | and | to )\d)*)/g)]
        .flatMap(([, list = '']) => list.split(/, | and /))
        .flatMap((range) => [0, 1, 2, 3].filter((n) => n >= Number(range[0]) && n <= Number(range.at(-1))));
      expect(text.includes('use the shards') ? [0, 1, 2, 3] : named.sort(), text).toEqual(served);
      expect(text.includes('can’t use any shard'), text).toBe(served.length === 0);
      seen.add(text);
      world = checkedStep(world).world;
    }
    expect(seen.size).toBeGreaterThan(2);
  });
});

describe('a store whose shards a clerk carries', () => {
  const BY_CLERK = 'groups 2  controllers 1  handover clerk  clerks 2';
  const at = (stage: Reconfiguration['stage']) =>
    storeUntil(
      ({ nodes }) =>
        nodes.some(
          (node) =>
            node.kind === 'clerk' &&
            node.pending?.reconfiguration?.next?.num === 2 &&
            node.pending.reconfiguration.stage === stage,
        ),
      '',
      BY_CLERK,
    );

  const captionOf = (world: World) => worldCaption(world, world.now);

  it('tells who goes over to what, and what is done with the shard', () => {
    expect(captionOf(at('freezes'))).toEqual({
      title: 'c1 is changing to configuration 2.',
      detail:
        'Group 100 has to freeze shard 2 and return its data. After that, the shard is unavailable until group 101 has it.',
    });
    expect(captionOf(at('installs')).detail).toMatch(
      /^Group 100 has frozen shard 2, and the client now sends it to group 101/,
    );
    expect(activeShardMoves(at('installs'))).toMatchObject([{ shard: 2, from: 100, to: 101, arrived: false }]);
    expect(captionOf(at('deletes')).detail).toMatch(/^Group 101 has shard 2\./);
    expect(activeShardMoves(at('deletes'))).toMatchObject([{ shard: 2, from: 100, to: 101, arrived: true }]);
    expect(captionOf(at('publishes')).detail).toMatch(/^All shards have moved/);
  });

  it('says that a client is about to announce a change', () => {
    const isAsking = ({ nodes }: World) => nodes.some((node) => node.kind === 'clerk' && node.pending !== null);
    expect(captionOf(runUntil(isAsking, 'call c1 join 100\n', BY_CLERK)).detail).toBe(
      'c1 is about to announce a new configuration.',
    );
  });

  it('says that an earlier attempt has got as far', () => {
    const carrying = ({ nodes }: World) =>
      nodes.find((node) => node.kind === 'clerk' && node.pending?.reconfiguration?.stage === 'installs');
    const again = runUntil(
      (world) => world.director.names.again !== undefined && carrying(world) !== undefined,
      'call c1 join 100\nawait shard 0 at 100\ncrash c1\nwait 100\nlet again = c2\ncall c2 recover\n',
      BY_CLERK,
    );
    expect(captionOf(again).detail).toBe('Group 100 already has shard 0. The client makes sure of that.');
  });

  it('says who takes a change up, even before it has read about it', () => {
    const isReading = ({ nodes }: World) =>
      nodes.some((node) => node.kind === 'clerk' && node.pending?.reconfiguration?.stage === 'reads');
    const takingUp = runUntil(
      (world) => world.director.names.again !== undefined && isReading(world),
      'call c1 join 100\nawait shard 0 at 100\ncrash c1\nwait 100\nlet again = c2\ncall c2 recover\n',
      BY_CLERK,
    );
    expect(captionOf(takingUp).title).toBe('c2 is changing to configuration 1.');
  });

  it('says which shards can’t be used when a group dies whose shard has been copied', () => {
    const copied = (world: World) => phases(world, 101).includes('2 serving');
    const dead = storeUntil(
      (world) => copied(world) && isDead(world),
      'await shard 2 at 101\ncrash group 100\n',
      BY_CLERK,
    );
    expect(captionOf(dead).detail).toBe('At the moment, clients can’t use any shard.');
  });

  it('remembers the change while the only server of the shard controller restarts', () => {
    const isAnnounced = (world: World) => announcedConfig(world)?.num === 1;
    const before = runUntil(isAnnounced, 'call c1 join 100\n', BY_CLERK);
    const restart = { type: 'restart', nodes: [{ kind: 'id', id: 's1' }] } as const;
    const after = performCommand(before, restart, before.now, 0).world;
    expect([isAnnounced(after), captionOf(after).title]).toEqual([true, 'c1 is changing to configuration 1.']);
  });

  it('says so when the clerk has died half-way and nobody has taken over', () => {
    const frozen = (world: World) => phases(world, 100).includes('2 leaving');
    const down = (world: World) => world.nodes.some(({ health }) => health === 'down');
    const dead = storeUntil(
      (world) => frozen(world) && down(world),
      'await leader of 100.commitIndex > $i\ncrash c1\n',
      BY_CLERK,
      'let i = leader of 100.commitIndex\n',
    );
    expect(captionOf(dead)).toEqual({
      title: 'Nobody is finishing the change to configuration 2.',
      detail:
        'The change has been announced, but no client is working on it. Until it’s finished, clients can’t use shard 2. To finish it, send “recover” or another configuration change from c2.',
    });
    expect(clerksApplyingConfig(dead, { num: 2 })).toEqual([]);
  });
});
