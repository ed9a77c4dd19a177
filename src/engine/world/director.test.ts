// The script as part of the world: order, time, waiting, repetition, expectation, and who is meant.

import { describe, expect, it } from 'vitest';
import type { Event } from '../../model/event.ts';
import type { World } from '../../model/world.ts';
import { serversOf } from '../../model/world.ts';
import { parseErrorsOf } from '../../scenario/errors.fixture.ts';
import { parse } from '../../scenario/parse.ts';
import { commandRefusalLine, scriptProblemLine } from '../../wording/problemLine.ts';
import { worldFingerprint } from '../base/worldFingerprint.fixture.ts';
import { createWorld } from './create.ts';
import { drawsAfter } from './draws.ts';
import { resolvePartitionSides } from './selectors.ts';
import { nextStepAt, step } from './step.ts';

function play(text: string, until = 20_000): { world: World; events: Event[] } {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  let world = createWorld(parsed.scenario);
  const events: Event[] = [];
  while (nextStepAt(world) <= until && !(world.director.ended || world.director.frames.length === 0)) {
    const done = step(world);
    world = done.world;
    events.push(...done.events);
  }
  return { world, events };
}

const performed = (events: readonly Event[]) =>
  events.flatMap((e) => (e.type === 'CommandPerformed' ? [`@${e.at} ${e.command.type} ${e.nodes.join(' ')}`] : []));

describe('a position within a millisecond', () => {
  /** Both requests for votes arrive at 10 ms, first at n2. */
  const votesBefore = (time: string) => {
    const { world } = play(`raft 1\nnodes 3  latency 10\ntimeout n1\n${time} crash servers`);
    return [world.now, ...serversOf(world).map(({ raft }) => raft.votedFor)];
  };

  it('lets that many steps go first, or all that there are', () => {
    expect(['@10', '@10ms.0', '@10ms.1', '@10ms.2', '@10ms.9'].map(votesBefore)).toEqual([
      [10, 'n1', null, null],
      [10, 'n1', null, null],
      [10, 'n1', 'n1', null],
      [10, 'n1', 'n1', 'n1'],
      [10, 'n1', 'n1', 'n1'],
    ]);
  });

  it('needs its unit, because `@1.5` usually means seconds', () => {
    expect(parse('raft 1\n@1.5 heal')).toMatchObject({ errors: [{ code: 'time-with-point' }] });
  });
});

describe('servers by what is in their logs', () => {
  it('are those that have an entry, those that have not, and any of these', () => {
    const { world, events } = play(
      [
        'raft 1',
        'noop off',
        'timeout n1',
        'await leader n1',
        'cut n1 <> n4, n5',
        'start n1 a',
        'await committed a on 3',
        'let i = n1.lastIndex',
        'crash servers without entry $i',
        'expect count of servers with entry 1 = 3',
        'expect count of up with entry 2 = 0',
        'disk any follower with entry $i 5',
        'let holders = servers with entry $i',
        'snapshot $holders',
        'expect count of servers with entry 1 = 3',
      ].join('\n'),
    );
    expect(world.director.failures).toEqual([]);
    expect(performed(events).at(-3)).toMatch(/crash n4 n5$/);
    expect(performed(events).at(-2)).toMatch(/disk n[23]$/);
    expect(performed(events).at(-1)).toMatch(/snapshot n1 n2 n3$/);
  });

  it('are reported in the words of the language, and need a number', () => {
    const wrong = parse('raft 1\ncrash any follower with entry x');
    expect(wrong).toMatchObject({ ok: false, errors: [{ line: 2 }] });
    const sent = parse('raft 1\nstart leader with');
    expect(sent).toMatchObject({ ok: true, scenario: { script: [{ action: { command: { value: 'with' } } }] } });
  });
});

describe('the script', () => {
  it('runs its lines in order, at once, at an instant, or so long after the line before', () => {
    const { events } = play('raft 1\n\ncrash n1\n@900 crash n2\n+200 restart n1\nrestart n2\n@100 crash n3');
    expect(performed(events)).toEqual([
      '@0 crash n1',
      '@900 crash n2',
      '@1100 restart n1',
      '@1100 restart n2',
      '@1100 crash n3',
    ]);
  });

  it('waits from the end of a wait', () => {
    const { events } = play('raft 1\nwait 300\n+100 crash n1\nwait 50\ncrash n2');
    expect(performed(events)).toEqual(['@400 crash n1', '@450 crash n2']);
  });

  it('repeats a block, blocks inside blocks too', () => {
    const { events } = play(
      'raft 1\nrepeat 2 {\n  +10 crash n1\n  repeat 2 { +1 restart n1; crash n1 }\n}\n+5 crash n2',
    );
    expect(performed(events).map((p) => p.split(' ').slice(0, 2).join(' '))).toEqual([
      '@10 crash',
      '@11 restart',
      '@11 crash',
      '@12 restart',
      '@12 crash',
      '@23 restart',
      '@23 crash',
      '@24 restart',
      '@24 crash',
      '@29 crash',
    ]);
  });

  it('goes on the moment that what it awaits comes true', () => {
    const { events } = play('raft 1\nawait leader\ncrash leader\nawait leader\nend');
    const elected = events.filter((e) => e.type === 'BecameLeader');
    const ended = events.filter((e) => e.type === 'AwaitEnded');
    expect(ended.map((e) => e.at)).toEqual(elected.map((e) => e.at));
    expect(events.at(-1)?.type).toBe('ScenarioEnded');
  });

  it('gives up an await, says so with what is the case instead, and goes on', () => {
    const { world, events } = play('raft 1\ncrash servers\nawait leader within 700\ncrash c1');
    expect(world.director.failures).toMatchObject([
      {
        line: 3,
        at: 700,
        problem: { code: 'await', condition: 'leader', within: 700, mismatch: { code: 'no-leader' } },
      },
    ]);
    expect(performed(events).at(-1)).toBe('@700 crash c1');
  });

  it('reports an expectation that does not hold and keeps the run', () => {
    const { world } = play('raft 1\nawait leader\nexpect no leader\nexpect leader\nexpect n1.currentTerm > 5');
    expect(world.director.failures.map((f) => f.line)).toEqual([3, 5]);
    expect(world.director.failures.map(({ problem }) => scriptProblemLine(problem))[1]).toBe(
      'expected “n1.currentTerm > 5”, but n1.currentTerm is 1',
    );
  });

  it('shows notes until the next one', () => {
    const { world } = play('raft 1\nnote First.\nnote "Second, with \\"quotes\\"."');
    expect(world.director.caption).toBe('Second, with "quotes".');
  });

  it.each([
    ['expect no leader', ['Before.', 'After.']],
    ['expect leader', ['Before.']],
    ['await leader', ['Before.', 'After.']],
    ['await leader within 1', ['Before.']],
  ])('shows notes only until a line fails: %s', (line, shown) => {
    const { events } = play(`raft 1\nnote Before.\n${line}\nnote After.`);
    expect(events.flatMap((event) => (event.type === 'NoteShown' ? [event.text] : []))).toEqual(shown);
  });

  it('judges what is committed, held and answered', () => {
    const { world } = play(
      'raft 1\nawait leader\ncall c1 put x 1\nawait answered\nexpect committed x=1 on 1\nawait committed x=1 on 5\nexpect value x=1 on leader\n' +
        'expect value y=none on servers\nexpect answer c1 = ok\ncall c1 get x\nawait answered c1\nexpect answer c1 = 1\nexpect no violation',
    );
    expect(world.director.failures).toEqual([]);
  });

  it('counts a conditional write as committed only if it wrote', () => {
    const { world } = play(
      'raft 1\nawait leader\ncall c1 put x 1\ncall c1 cas x 9 2\nawait answered\nwait 200\nexpect committed x=2 on 1\n' +
        'expect committed x=1 on 5\ncall c1 cas x 1 2\nawait answered\nexpect committed x=2 on 1',
    );
    expect(world.director.failures.map(({ line }) => line)).toEqual([7]);
  });

  it('never stops for a command that makes no sense', () => {
    const { events, world } = play('raft 1\nrestart leader\nstart n1 x\ndrop n1>n2@5\ncrash n1\ncrash n1\nwipe n2');
    expect(
      events
        .filter((e) => e.type === 'CommandIgnored')
        .map((e) => (e.type === 'CommandIgnored' ? commandRefusalLine(e.refusal) : '')),
    ).toEqual([
      'there’s no leader now',
      'n1 is not the leader',
      'the message n1>n2@5 is no longer in flight',
      'n1 has already crashed',
      'n2 has to crash before its disk can be wiped',
    ]);
    expect(world.director.frames).toEqual([]);
  });

  it('draws from the seed: the same every time, and otherwise with another seed', () => {
    const victims = (seed: number) =>
      performed(play(`raft 1\nseed ${seed}\nrepeat 6 { +50 crash any server; restart down }`).events).join();
    expect(victims(1)).toBe(victims(1));
    expect(victims(1)).not.toBe(victims(2));
  });

  it('is part of the world: a run continued from its middle ends in the same world', () => {
    const text =
      'raft 1\nseed 3\nawait leader\nrepeat 3 { crash leader; await leader; restart down; call c1 append x y; await answered }\nend';
    const whole = play(text);
    const parsed = parse(text);
    if (!parsed.ok) throw new Error('the text is right');
    let world = createWorld(parsed.scenario);
    for (let i = 0; i < Math.floor(whole.world.step / 2); i++) world = step(world).world;
    world = JSON.parse(JSON.stringify(world)) as World; // a value, not an object with a life
    while (!world.director.ended) world = step(world).world;
    expect(worldFingerprint(world)).toBe(worldFingerprint(whole.world));
  });
});

describe('the sides of a partition', () => {
  it('settle what is named first, then what is drawn, and rest takes what is left', () => {
    const { world } = play('raft 1\nseed 5\nawait leader');
    const scene = {
      nodes: world.nodes,
      setup: { ...world.setup, seed: 5 },
      draws: drawsAfter({ ...world, after: 0 }, 0),
      isTakingOut: false,
      unplugged: [],
      names: {},
      oldLeaders: [],
    };
    const leader = serversOf(world).find((s) => s.raft.role.kind === 'leader')?.id as string;
    const [a, b] = resolvePartitionSides(scene, [
      [{ kind: 'rest' }],
      [{ kind: 'any', count: 1, of: { kind: 'followers' } }, { kind: 'leader' }],
    ]);
    expect(b).toHaveLength(2);
    expect(b).toContain(leader);
    expect(a).toHaveLength(3);
    expect(new Set([...(a ?? []), ...(b ?? [])]).size).toBe(5);
  });
});

describe('what must always hold', () => {
  const FAILS =
    'raft 1\n\nawait leader\nalways count of up >= 4\ncrash n1\ncrash n2\nrestart n1, n2\ncrash n1, n2\nwait 50';

  it('is checked after every step, and reported once, at the step that broke it', () => {
    const { world, events } = play(FAILS);
    const [second] = events.filter((e) => e.type === 'CommandPerformed' && e.nodes.includes('n2'));
    expect(world.director.failures).toMatchObject([
      {
        line: 4,
        problem: { code: 'always', condition: 'count of up >= 4', mismatch: { left: 3, op: '>=', right: 4 } },
        step: second?.step,
        at: second?.at,
      },
    ]);
    expect(events.filter((e) => e.type === 'ExpectationFailed')).toHaveLength(1);
  });

  it('must hold at once, and may stand in a block', () => {
    const { world } = play('raft 1\n\nrepeat 3 { always n1.currentTerm >= 1; wait 100 }');
    expect(world.director.failures.map(({ line, at }) => [line, at])).toEqual([[3, 0]]);
    const again = play('raft 1\n\nrepeat 3 { always n1.currentTerm >= 0; wait 100 }').world;
    expect(again.director.failures).toEqual([]);
    expect(again.director.standing).toHaveLength(1);
  });

  it('is every condition, however many stand on one line', () => {
    const broken = (text: string) => play(`raft 1\n\n${text}\nawait leader\nwait 50`).world.director.failures;
    const [low, high] = ['always n1.currentTerm < 1', 'always count of all > 99'];
    for (const text of [
      `always count of up = 5; ${low}; ${high}`,
      `repeat 2 { ${low}; ${high} }`,
      `choose { 100% { ${low}; if count of up = 5 { ${high} } } }`,
      `expect no violation; expect n1.currentTerm = 9; ${low}`,
    ]) {
      expect({ text, failures: broken(text).length }).toEqual({ text, failures: 2 });
    }
  });

  it('gives the same world however the text is laid out', () => {
    const print = (text: string) => worldFingerprint(play(text).world);
    const plain = print(
      'raft 1\nalways n1.currentTerm < 1; always count of up = 5\nawait leader\nexpect n1.role = down',
    );
    const spaced = `raft 1  # mine\n\n# two rules\nalways n1.currentTerm < 1\n\nalways count of up = 5
await leader; expect n1.role = down`;
    expect(print(spaced)).toBe(plain);
  });

  it('is not the history of clients, which is judged once', () => {
    expect(parseErrorsOf('raft 1\n\nalways linearizable')[0]?.message).toMatch(/^This looks at the whole history/);
  });
});
