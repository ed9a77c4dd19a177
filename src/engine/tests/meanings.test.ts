// A scenario's line means what it says: its selectors, the checks that count, and the phrases about leaders and logs.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { toArray } from '../../model/base/list.ts';
import { partitionSides } from '../../model/network/sides.ts';
import { linkRule, serversOf, type World } from '../../model/world.ts';
import { completionsAfter, parseCommand, parseCondition } from '../../scenario/parse.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';
import { vacuityText } from '../../wording/scenario/vacuityText.ts';
import { runTrial } from '../trials/trial.ts';
import { runWatchedTrial } from '../trials/watchedTrial.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { drawsAfter } from '../world/draws.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { performCommand } from '../world/perform.ts';
import { resolveSelector, resolveWrittenSides } from '../world/selectors.ts';

/** ` / ` separates lines. With the default setup, n2 leads. */
const scenarioOf = (lines: string, setup = '') =>
  builtInScenario(`raft 1\n${setup}\nawait leader\n${lines.replaceAll(' / ', '\n')}\nend`);
const run = (lines: string, setup = '') => runTrial(scenarioOf(lines, setup), { until: null });
const serverIds = (world: World) => serversOf(world).map(({ id }) => id);
const groupsOf = (world: World) => partitionSides(world, serverIds(world));
const select = (world: World, kind: 'old leader' | 'new leader') => resolveSelector(selectorScopeOf(world), { kind });

const WRITTEN = 'call c1 put x 1 / await answered / wait 500';

it.each([
  ['partition leader', '', 'n1 n3 n4 n5 | n2'],
  ['partition n1, n2', '', 'n1 n2 | n3 n4 n5'],
  ['partition n1 | n2', '', 'n1 | n2 | n3 n4 n5'],
  ['crash n5 / partition leader | followers', '', 'n1 n3 n4 n5 | n2'],
  ['crash n5 / partition up', '', 'n1 n2 n3 n4 | n5'],
  ['crash n5 / partition n1 | n2, n3, n4 | c1', '', 'n1 | n2 n3 n4 n5'],
  ['partition n1 | n2, n3', 'nodes 3  spares 1', 'n1 | n2 n3 n4'],
  ['partition servers', 'nodes 3  spares 1  hidden-spares 1', 'n1 n2 n3 n4'],
  ['cut n1, n2 <> rest', '', 'n1 n2 | n3 n4 n5'],
  ['cut rest <> n1, n2', '', 'n1 n2 | n3 n4 n5'],
  ['cut n1, n2 <> servers / mend n1, n2 <> rest / cut n1, n2 <> n3, n4, n5', '', 'n1 | n2 | n3 n4 n5'],
])('%s (%s) leaves the groups %s', (lines, setup, groups) => {
  expect(
    groupsOf(run(lines, setup).world)
      .map((side) => side.join(' '))
      .join(' | '),
  ).toBe(groups);
});

it('a link to the rest leaves the links among the named servers as they are', () => {
  const { world } = run('link n1, n2, n3 <> rest latency 80');
  expect([linkRule(world, 'n1', 'n2').latency, linkRule(world, 'n4', 'n1').latency]).toEqual([
    [10, 30],
    [80, 80],
  ]);
});

it.each([
  'partition leader, minority | rest',
  'partition minority, leader',
  'partition majority | leader, minority',
  'partition leader, any follower | majority',
  'cut leader, minority <> majority',
])('%s leaves the leader with one other server, in any seed', (line) => {
  for (let seed = 1; seed <= 12; seed++) {
    const { world } = run(`let l = leader / ${line}`, `seed ${seed}`);
    const sizes = groupsOf(world).map((side) => [side.includes(String(world.director.names.l)), side.length]);
    expect(sizes.toSorted()).toEqual([
      [false, 3],
      [true, 2],
    ]);
  }
});

it.each([
  ['crash all', 'n1 n2 n3 n4 n5'],
  ['crash all, c1', 'n1 n2 n3 n4 n5 c1'],
  ['crash all followers', 'n1 n3 n4 n5'],
  ['crash servers n1, n2', 'n1 n2'],
  ['crash servers, n1', 'n1 n2 n3 n4 n5'],
  ['crash follower n3', 'n3'],
  ['crash leader server', 'n2'],
  ['crash all leader servers', 'n2'],
  ['crash n1 n3 servers', 'n1 n3'],
  ['crash n1 n2', 'n1 n2'],
  ['crash leader c1', 'n2 c1'],
  ['crash followers c1', 'n1 n3 n4 n5 c1'],
  ['crash n1, n3 / crash n2 / restart any 2 down servers / restart down servers / crash n4', 'n4'],
])('after %s, these are down: %s', (lines, down) => {
  expect(
    run(lines)
      .world.nodes.filter(({ health }) => health === 'down')
      .map(({ id }) => id)
      .join(' '),
  ).toBe(down);
});

it.each([
  'call c1 put x 1 / crash all / wait 500 / restart all / await answered / expect answer c1 = ok',
  'disconnect all / wait 1s / connect disconnected / call c1 put x 1 / await answered',
  `${WRITTEN} / expect value x=1 on all`,
  'crash n1 / expect count of up servers = 4',
  'expect not leader servers n1, n3',
  'call c1 put x 1 / expect not answered all / expect open of all = 1 / expect messages of all = messages',
  'cut n1 <> all / call c1 get x via n1 / wait 1s / expect not answered',
  'expect count of up >= count of majority',
])('%s passes', (lines) => expect(run(lines).failures).toEqual([]));

it('every selected client sends', () => {
  const { world } = run('call clients put x 1 / call any 2 clients get x / await answered', 'clients 3');
  const types = toArray(world.operations).map(({ clerk, op }) => `${op.type} ${op.type === 'put' ? clerk : ''}`);
  expect(types.toSorted()).toEqual(['get ', 'get ', 'put c1', 'put c2', 'put c3']);
});

function judge(world: World, text: string) {
  const read = parseCondition(text, world.setup);
  if (!read.ok) throw new Error(text);
  return evaluateCondition(world, read.condition);
}

describe('with x on three of five servers', () => {
  const { world } = run(`disconnect n4, n5 / ${WRITTEN} / call c2 get x via n5`, 'clients 2  spares 1');

  it.each([
    ['value x=1 on majority', true],
    ['value x=none on majority', false],
    ['value x=1 on 3', true],
    ['value x=1 on any 4 servers', false],
    ['value x=none on any 3 servers', false],
    ['value x=1 on any server', true],
    ['value x=1 on leader, any 2 servers', true],
    ['value x=1 on leader, any 3 servers', false],
    ['value x=1 on n5, majority', false],
    ['any follower.term > 1', true],
    ['any 3 followers.term > 1', false],
    ['majority.commitIndex >= leader.lastIndex', true],
    ['leader.matchIndex for any 2 followers = 2', true],
    ['any follower.leader = leader', true],
    ['answered any client', true],
    ['answered any 2 clients', false],
    ['answer any client = ok', true],
    ['count of any 2 servers = 2', true],
  ])('%s is %s', (text, holds) => expect(judge(world, text).holds).toBe(holds));

  it('a failure names the servers that count', () => {
    expect(judge(world, 'value x=1 on 4')).toMatchObject({ mismatch: { nodes: ['n1', 'n2', 'n3'], wanted: 4 } });
  });

  it.each(['leader majority', 'leader != any follower', 'value x=1 on minority', 'count of n1, any 2 servers = 2'])(
    '%s is refused',
    (text) => expect(parseCondition(text, world.setup)).toMatchObject({ error: { code: 'random-check' } }),
  );
});

const selector = fc.constantFrom(
  ...'n1|n4|leader|old leader|new leader|followers|up|down|voters|all|rest|majority|minority'.split('|'),
  ...'any follower|any 2 servers|any 3 up|any majority|all followers|servers n2|c1'.split('|'),
);
const selection = fc.array(selector, { minLength: 1, maxLength: 3 }).map((list) => list.join(', '));
const worlds = [1, 2, 3, 4, 5, 6].map(
  (seed) =>
    run(`workload keys 1 / nemesis every 100..200 / wait ${seed * 250}`, `seed ${seed}  spares ${seed % 2}`).world,
);

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 3000 })) {
  it(`the result of a check doesn't depend on the seed's draws (${runs.numRuns} checks)`, suite, async () => {
    let counted = 0;
    const check = fc.oneof(
      selection.map((list) => `value k0=none on ${list}`),
      selection.map((list) => `not leader ${list}`),
      selection.map((list) => `count of ${list} > 2`),
      selector.map((who) => `${who}.commitIndex >= 3`),
      fc.tuple(selector, selector).map(([left, right]) => `${left}.term = ${right}.term`),
    );
    const isFixed = fc.property(fc.constantFrom(...worlds), check, fc.nat(), (world, text, seed) => {
      if (!parseCondition(text, world.setup).ok) return;
      counted += Number(/any|majority/.test(text));
      expect(judge({ ...world, setup: { ...world.setup, seed } }, text)).toEqual(judge(world, text));
    });
    await fc.assert(isFixed, runs);
    expect(counted).toBeGreaterThan(runs.numRuns / 20);
  });

  it(`a partition's groups are its sides and at most one more (${runs.numRuns} partitions)`, suite, async () => {
    const sides = fc.array(selection, { minLength: 1, maxLength: 3 });
    const isAsWritten = fc.property(fc.constantFrom(...worlds), sides, (world, lists) => {
      const read = parseCommand(`partition ${lists.join(' | ')}`, world.setup);
      if (!read.ok || read.command.type !== 'partition') return;
      const written = resolveWrittenSides(selectorScopeOf(world, drawsAfter(world, world.now)), read.command.sides);
      const placed = written.flat();
      const groups = groupsOf(performCommand(world, read.command, world.now, 0).world);
      const named = groups.map((group) => group.filter((id) => placed.includes(id)).join());
      const expected = written.map((side) =>
        side
          .filter((id) => id !== 'c1')
          .toSorted()
          .join(),
      );
      expect(named.filter(Boolean).toSorted()).toEqual(expected.filter(Boolean).toSorted());
      expect(groups.filter((group) => group.some((id) => !placed.includes(id))).length).toBeLessThan(2);
    });
    await fc.assert(isAsWritten, runs);
  });
}

describe('the old leader', () => {
  it.each([
    'crash leader',
    'crash n2',
    'restart servers',
    'pause leader',
    'disconnect leader',
    'disconnect followers',
    'partition leader',
    'cut leader > n1, n3, n4',
    'link leader <> rest loss 100%',
    'clock leader 10%',
    'disk leader 500',
    'wait 200 / transfer n3',
    'wait 200 / remove leader',
    'crash leader / wait 1s / crash any follower',
  ])('is n2 after %s', (lines) => expect(select(run(lines).world, 'old leader')).toEqual(['n2']));

  it.each([
    'crash any follower',
    'partition leader, any 2 followers',
    'cut leader <> n3',
    'wait 200 / remove n3',
    'disk leader reliable / clock leader 100% / apply leader 0',
  ])('is nobody after %s', (lines) => expect(select(run(lines).world, 'old leader')).toEqual([]));

  it('is nobody after the history of a logs line', () => {
    expect(select(run('wait 1', 'logs 1 2 | 1 3 | 1').world, 'old leader')).toEqual([]);
  });

  it('is one for each group of a sharded store', () => {
    const lines = 'let a = leader of 100 / crash $a / crash leader of 101 / await new leader of 100 / await new leader';
    const check = 'restart old leader of 100 / expect $a.role = follower / expect old leader.role = down';
    expect(run(`${lines} / ${check}`, 'shards 4  groups 2  nodes 3').failures).toEqual([]);
  });
});

describe('the new leader', () => {
  it('isn’t a deposed one that still believes it leads', () => {
    const { world } = run('partition leader / await new leader / crash new leader');
    expect([judge(world, 'leader n2').holds, judge(world, 'new leader').holds]).toEqual([true, false]);
  });

  it.each([
    ['await new leader', 'no-old-leader'],
    ['await leader / expect leader != old leader', 'no-old-leader'],
    ['await leader / wait 1s / expect not new leader', undefined],
    ['await leader / wait 100 / timeout n3 / await new leader / timeout n4 / await new leader', 'earlier-election'],
    [
      'await leader / crash leader / await new leader / wait 1s / timeout any follower / await new leader',
      'earlier-election',
    ],
    ['await leader / crash leader / wait 1s / restart old leader / expect new leader', undefined],
    ['await leader / crash leader / await new leader / crash leader / await new leader', undefined],
    ['await leader / crash leader / wait 1s / link all loss 0% / expect new leader', undefined],
    ['await leader / crash leader / wait 1s / link all loss 1% / expect new leader', 'true-before-fault'],
    ['await leader / crash leader / wait 1s / restart any follower / expect new leader', 'true-before-fault'],
    [
      'prevote on / await leader / crash leader / await leader / disconnect any follower / wait 3s / heal / await new leader',
      'true-before-fault',
    ],
    ['nodes 3 / await leader / link all latency 500 / wait 5s / expect not new leader', 'no-leader'],
    ['nodes 3  check-quorum on / await leader / crash followers / wait 2s / expect not new leader', 'no-leader'],
    ['await leader / wait 100 / timeout n3 / await new leader / expect old leader.role = follower', undefined],
  ])('%s passes, with the warning %s', (lines, code) => {
    const scenario = builtInScenario(`raft 1\n${lines.replaceAll(' / ', '\n')}\nend`);
    const { ok, vacuousChecks } = runWatchedTrial(scenario, { until: null });
    expect([ok, vacuousChecks[0]?.vacuity.code]).toEqual([true, code]);
  });

  it.each([
    ['await new leader', 'There is no old leader yet'],
    ['await leader / timeout n3 / await new leader / timeout n4 / await new leader', 'elected before line 5'],
  ])('warns after %s: “%s”', (lines, text) => {
    const scenario = builtInScenario(`raft 1\n${lines.replaceAll(' / ', '\n')}\nend`);
    expect(runWatchedTrial(scenario, { until: null }).vacuousChecks.map(vacuityText).join()).toContain(text);
  });

  it('is judged against each group’s first leader, although the groups elect at different times', () => {
    const lines =
      'pause group 101\nawait count of leader of 100 = 1\nresume group 101\nawait leader\nexpect not new leader\nend';
    expect(runTrial(builtInScenario(`raft 1\nshards 6  groups 2  nodes 3\n${lines}`), { until: null }).ok).toBe(true);
  });

  const HAND_BACK = 'crash leader / await new leader';
  it.each([
    ['restart leader / await new leader', 'nodes 3', true],
    ['crash all / wait 1s / restart all / await new leader', 'nodes 3', true],
    ['disconnect any follower / wait 3s / heal / wait 1s / expect not new leader', 'nodes 3  prevote on', true],
    ['wait 1s / expect new leader', '', false],
    [
      'let a = leader / wait 100 / timeout any follower / await new leader / expect old leader.term > 1 / expect count of $a, old leader = 1',
      '',
      true,
    ],
    [`${HAND_BACK} / transfer old leader / await leader = old leader within 1s`, '', false],
    [
      `${HAND_BACK} / restart old leader / wait 1s / transfer old leader / expect not new leader / await new leader / expect leader = old leader`,
      '',
      true,
    ],
    // The first leader still believes that it leads when the second one is hit.
    ['disconnect leader / await new leader / disk leader 1 / expect not new leader', '', true],
    ['crash leader of 100 / expect new leader of 101', 'shards 6  groups 2  nodes 3', false],
    [
      'crash leader of 100, any follower of 100 / timeout any follower of 101 / wait 1s / expect not new leader',
      'shards 6  groups 2  nodes 3',
      true,
    ],
    [
      'wait 100 / timeout any follower of 101 / await new leader / expect not new leader of 100',
      'shards 6  groups 2  nodes 3',
      true,
    ],
  ])('%s (%s) passes with every seed: %s', (lines, setup, ok) => {
    for (let seed = 1; seed <= 8; seed++) expect(run(lines, `${setup}  seed ${seed}`).ok, `seed ${seed}`).toBe(ok);
  });

  const fault = fc.constantFrom(
    'crash leader',
    'pause leader',
    'disconnect leader',
    'partition leader',
    'transfer any follower',
  );
  const later = fc.constantFrom('wait 10', 'wait 600', 'restart down', 'resume servers', 'heal', 'crash any follower');
  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 200 }))
    it(`leads a later term than the one that the fault has hit (${runs.numRuns} scripts)`, suite, async () => {
      let found = 0;
      const isLater = fc.property(fc.nat(999), fault, fc.array(later, { maxLength: 3 }), (seed, first, lines) => {
        const script = ['let old = leader / let hit = leader.term', first, ...lines, 'await new leader within 1s'].join(
          ' / ',
        );
        const { world, ok } = run(script, `seed ${seed}`);
        expect(select(world, 'old leader')).toEqual(world.director.names.old);
        expect(judge(world, 'leader.term > $hit').holds).toBe(ok);
        expect(select(world, 'new leader').length).toBe(Number(ok));
        found += Number(ok);
      });
      await fc.assert(isLater, runs);
      expect(found).toBeGreaterThan(runs.numRuns / 3);
    });
});

describe('logs agree', () => {
  it.each([
    [`${WRITTEN} / snapshot n1`, 'spares 1'],
    [`crash n5 / ${WRITTEN}`, ''],
    [`pause n5 / ${WRITTEN}`, ''],
    [WRITTEN, 'nodes 1  spares 1'],
    ['call c1 join 100 / await answered / await settled / crash group 101 / wait 500', 'shards 6  groups 2  nodes 3'],
    ['wait 500 / disconnect s3 / wait 1s', 'shards 6  groups 2  nodes 3'],
    [`disconnect n5 / ${WRITTEN} / snapshot connected / heal / await logs agree`, ''],
    ['call c1 join 100 / await answered / await logs agree', 'shards 4  groups 2  nodes 3'],
  ])('after %s (%s)', (lines, setup) => expect(judge(run(lines, setup).world, 'logs agree').holds).toBe(true));

  it.each([
    [`wait 100 / disconnect n5 / ${WRITTEN}`, { node: 'n1', other: 'n5', index: 2, term: 1, otherTerm: null }],
    [`disconnect n5 / ${WRITTEN} / snapshot connected`, { node: 'n5', other: 'n1', index: 1, term: null }],
    [
      'wait 100 / partition leader / start leader a / await new leader / wait 100',
      { other: 'n2', index: 2, otherTerm: 1 },
    ],
  ])('isn’t true after %s', (lines, mismatch) =>
    expect(judge(run(lines).world, 'logs agree')).toMatchObject({ mismatch }),
  );

  it('needs every group that has joined', () => {
    const { world } = run('call c1 join 100 / await answered / crash group 100', 'shards 6  groups 2  nodes 3');
    expect(judge(world, 'logs agree')).toMatchObject({ mismatch: { members: ['n1', 'n2', 'n3'] } });
  });

  it.each(['crash followers', 'pause followers', 'crash all'])('has nothing to compare after %s', (line) =>
    expect(judge(run(line).world, 'logs agree')).toMatchObject({ mismatch: { code: 'too-few-logs' } }),
  );

  it.each([
    ['crash followers', false],
    ['crash all', false],
    [WRITTEN, false],
    [`disconnect n5 / ${WRITTEN}`, true],
  ])('after %s, its opposite is %s', (lines, holds) =>
    expect(judge(run(lines).world, 'not logs agree').holds).toBe(holds),
  );

  it('gets the warning while the leader’s first entry spreads, too', () => {
    const { vacuousChecks } = runWatchedTrial(scenarioOf('call c1 put x 1 / await logs agree', 'nodes 3'), {
      until: null,
    });
    expect(vacuousChecks[0]?.vacuity.code).toBe('in-no-log');
  });

  it.each([
    ['call c1 put x 1', '', 'in-no-log'],
    ['call c1 get x', '', 'in-no-log'],
    ['call c1 get x', 'read-index on', undefined],
    ['call c1 put x 1 / await answered', '', undefined],
    ['call c1 put x 1 / wait 2', '', 'in-no-log'],
    ['disconnect c1 / call c1 put x 1 / wait 100', '', undefined],
  ])('after %s (%s) gets the warning %s', (lines, setup, code) => {
    const { vacuousChecks } = runWatchedTrial(scenarioOf(`wait 500 / ${lines} / await logs agree`, setup), {
      until: null,
    });
    expect(vacuousChecks[0]?.vacuity.code).toBe(code);
  });
});

it('completes the phrases', () => {
  expect(completionsAfter('raft 1\ncrash ')).toEqual(expect.arrayContaining(['old leader', 'new leader']));
  expect(completionsAfter('raft 1\nawait ')).toEqual(expect.arrayContaining(['new', 'logs']));
  expect(completionsAfter('raft 1\nawait new ')).toEqual(['leader']);
  expect(completionsAfter('raft 1\nawait logs ')).toEqual(['agree']);
});

it('names a fixed election timeout that prevents a leader', () => {
  expect(run('wait 1', 'election 300').failures[0]?.problem).toMatchObject({ mistake: { code: 'fixed-timeout' } });
});

it('says “but” once about a check that counts too few', () => {
  const [failure] = run(`${WRITTEN} / crash followers / expect value x=1 on majority`).world.director.failures;
  expect(scriptProblemLine(failure!.problem)).toMatch(/majority”, but it’s true only for n2, and 3 are needed$/);
});

it('needs three of four servers for a majority', () => {
  const holds = (down: string) =>
    judge(run(`${WRITTEN} / crash ${down}`, 'nodes 4').world, 'majority.role != down').holds;
  expect([holds('n1'), holds('n1, n3')]).toEqual([true, false]);
});

it.each([
  ['answered n1', false],
  ['answered c1, leader', false],
  ['answered any follower', false],
  ['answered c1', true],
  ['answered all', true],
  ['answered any client', true],
])('%s is a condition: %s', (text, ok) => {
  expect(parseCondition(text, run('').world.setup)).toMatchObject(ok ? { ok } : { error: { code: 'answered-server' } });
});

it('remarks on `restart majority` whenever it leaves a server down', () => {
  const remarked = Array.from({ length: 12 }, (_, seed) => {
    const { world, remarks } = runWatchedTrial(scenarioOf('crash majority / restart majority', `seed ${seed}`), {
      until: null,
    });
    const down = serversOf(world)
      .filter(({ health }) => health === 'down')
      .map(({ id }) => id);
    const remark = { code: 'missed-repair', nodes: down, instead: 'restart down' };
    expect(remarks).toMatchObject(down.length > 0 ? [{ remark }] : []);
    return down.length > 0;
  });
  expect(remarked).toContain(true);
});

/** Returns the servers that a remark names as missed, and those that are down, for each of several seeds. */
const missedRepairs = (lines: string) =>
  Array.from({ length: 8 }, (_, seed) => {
    const { world, remarks } = runWatchedTrial(scenarioOf(lines, `seed ${seed}`), { until: null });
    const down = serversOf(world).filter(({ health }) => health === 'down');
    return { named: remarks.flatMap(({ remark }) => ('nodes' in remark ? remark.nodes : [])), down };
  });

it.each(['crash n1 / pause leader / restart leader', 'crash n1, n2, n3, n4 / restart minority'])(
  'makes no remark on a repair that has met a fault: %s',
  (lines) => expect(missedRepairs(lines).flatMap(({ named }) => named)).toEqual([]),
);

it('remarks on a majority beside another selector', () => {
  const runs = missedRepairs('crash n1, n2, n3 / restart majority, c1');
  for (const { named, down } of runs) expect(named).toEqual(down.map(({ id }) => id));
  expect(runs.some(({ named }) => named.length > 0)).toBe(true);
});
