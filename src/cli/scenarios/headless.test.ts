// Scenarios without a page: when a run is over, what makes it fail, and what is told of it.
import { describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { decodeLink, scenarioOfLink } from '../../links/link.ts';
import { toArray } from '../../model/base/list.ts';
import { TRIAL_TAIL_MS } from '../../scenario/bounds.ts';
import { parse } from '../../scenario/parse.ts';
import { randomFaultScenario } from '../randomRuns/faultScenario.ts';
import { UsageError } from '../shell/program.ts';
import { runHeadless } from './headless.ts';
import { readScenarioArguments } from './scenarioArguments.ts';
import {
  firstFailureLines,
  nonLinearizableLines,
  passedFailedLine,
  scenarioResultJson,
  scenarioSummaryLine,
} from './scenarioReport.ts';

function scenarioOf(text: string) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

const run = (text: string) => runHeadless(scenarioOf(text), { until: null });

describe('a run is over', () => {
  it('at the end line', () => {
    expect(run('raft 1\nnodes 3\n\n@400 end\n').world.now).toBe(400);
  });

  it('a second after the last line', () => {
    const { world } = run('raft 1\nnodes 3\n\n@400 heal\n');
    expect(world.now).toBeGreaterThan(400 + TRIAL_TAIL_MS - 100);
    expect(world.now).toBeLessThanOrEqual(400 + TRIAL_TAIL_MS);
  });

  it('a second after the last hand command', () => {
    const { world } = run('raft 1\nnodes 3\n\nheal\n\nby hand\n@2000 crash n1\n');
    expect(world.nodes[0]?.health).toBe('down');
    expect(world.now).toBeGreaterThan(2000 + TRIAL_TAIL_MS - 100);
  });

  it('at the step or instant asked for', () => {
    const scenario = scenarioOf('raft 1\nnodes 3\n\n@400 end\n');
    expect(runHeadless(scenario, { until: { step: 7 } }).world.step).toBe(7);
    const { world } = runHeadless(scenario, { until: { tick: 5000 } });
    expect(world.now).toBeGreaterThan(4900);
    expect(world.now).toBeLessThanOrEqual(5000);
  });

  it('when nothing is pending', () => {
    const scenario = scenarioOf('raft 1\nnodes 1\n\ncrash n1\n');
    expect(runHeadless(scenario, { until: { tick: 5000 } }).world.step).toBe(1);
  });
});

const BROKEN = 'raft 1\nnodes 3\n\n@1000 expect n1.currentTerm = 99\n';

describe('a run fails', () => {
  it('by an expectation, and says where, with a link to the very world', () => {
    const outcome = run(BROKEN);
    expect(outcome.ok).toBe(false);
    const [line, event, link] = firstFailureLines(outcome);
    expect(line).toBe('  line 4: @1000 expect n1.currentTerm = 99');
    expect(event).toContain('@1000 line4 FAILED');
    const decoded = decodeLink(link?.replace('  link: ', '') ?? '');
    if (!decoded.ok) throw new Error(JSON.stringify(decoded.error));
    const opened = scenarioOfLink(decoded.link);
    if (!opened.ok || !decoded.link.cursor) throw new Error('the link leads nowhere');
    const { world } = runHeadless(opened.scenario, { until: { step: decoded.link.cursor.step } });
    expect(stateFingerprint(world)).toBe(decoded.link.fingerprint);
    expect(world.director.failures).toHaveLength(1);
  });

  it('and names the line as it was written, in a text that the link carries with its comments', () => {
    const own =
      'raft 1\n# my bug\nnodes 3\n\n\nawait leader; always n1.currentTerm < 1  # really?\nexpect n1.currentTerm = 9\n';
    const [line, , link] = firstFailureLines(run(own));
    expect(line).toBe('  line 6: await leader; always n1.currentTerm < 1  # really?');
    const decoded = decodeLink(link?.replace('  link: ', '') ?? '');
    if (!decoded.ok) throw new Error(JSON.stringify(decoded.error));
    expect(decoded.link.text).toBe(own);
    const { world } = runHeadless(scenarioOf(decoded.link.text), { until: { step: decoded.link.cursor?.step ?? 0 } });
    expect(stateFingerprint(world)).toBe(decoded.link.fingerprint);
  });

  it('by an expectation after commands by hand, too: they belong to what is tested', () => {
    const outcome = run(`${BROKEN}\nby hand\n@10 crash n3\n`);
    expect(outcome.ok).toBe(false);
    const [line, event] = firstFailureLines(outcome);
    expect(line).toBe('  line 4: @1000 expect n1.currentTerm = 99');
    expect(event).toContain('@1000 line4 unmet, changed by hand: expected');
    expect(outcome.world.director.handStep).not.toBeNull();
  });

  const twoVotes = 'raft 1\nnodes 3  latency 10\nbug vote-twice\n\ntimeout n1\ntimeout n2\n';

  it('by a broken invariant', () => {
    const outcome = run(`${twoVotes}wait 100\nend\n`);
    expect(outcome.ok).toBe(false);
    expect(outcome.fault?.type).toBe('InvariantViolated');
    expect(firstFailureLines(outcome)[0]).toContain('VIOLATED');
  });

  it('by no invariant that the script expects to be broken, and by every other', () => {
    expect(run(`${twoVotes}await violation\nend\n`).ok).toBe(true);
    expect(run(`${twoVotes}repeat 1 { wait 100; expect violation }\nend\n`).ok).toBe(true);
    const names = new Set(run(`${twoVotes}wait 100\nend\n`).violations.map((v) => v.invariant));
    for (const name of names)
      expect(run(`${twoVotes}wait 100\nexpect violation ${name}\nend\n`).ok).toBe(names.size === 1);
  });
});

describe('what is told', () => {
  it('of a run as one object has the agreed fields', () => {
    const report = scenarioResultJson(
      'x.raft',
      run('raft 1\nnodes 3\n\nawait leader\ncall c1 put x 1\nawait answered\nend\n'),
    );
    expect(Object.keys(report)).toEqual([
      'scenario',
      'seed',
      'engine',
      'now',
      'steps',
      'fingerprint',
      'ok',
      'failures',
      'violations',
      'linesWithoutEffect',
      'servers',
      'operations',
      'linearizable',
      'counters',
    ]);
    expect(report).toMatchObject({
      scenario: 'x.raft',
      ok: true,
      failures: [],
      violations: [],
      fingerprint: expect.stringMatching(/^[0-9a-f]{16}$/),
      operations: [{ clerk: 'c1', result: { ok: true, value: null } }],
      linearizable: true,
    });
    const { servers } = report as { servers: Record<string, object> };
    expect(Object.keys(servers)).toEqual(['n1', 'n2', 'n3']);
    const leader = Object.values(servers).find((server) => 'role' in server && server.role === 'leader');
    expect(leader).toMatchObject({
      group: 1,
      health: 'up',
      commitIndex: 2,
      lastApplied: 2,
      logLength: 2,
      log: [
        { index: 1, term: 1, op: { type: 'noop' } },
        { index: 2, term: 1, op: { type: 'put', key: 'x', value: '1' } },
      ],
      snapshot: null,
      machine: { kind: 'kv', data: { x: '1' } },
    });
  });

  it('of a crashed server and a broken rule is in the object, too', () => {
    const text = 'raft 1\nnodes 3  latency 10\nbug vote-twice\ntimeout n1\ntimeout n2\nwait 100\ncrash n3\nend\n';
    const report = scenarioResultJson('x', run(text)) as { violations: object[] };
    expect(report).toMatchObject({
      ok: false,
      now: 100,
      servers: { n1: { health: 'up' }, n3: { health: 'down' } },
    });
    expect(Object.keys(report.violations[0] ?? {})).toEqual(['invariant', 'step', 'at', 'detail']);
  });

  it('of an append gives the earlier value that its answer has', () => {
    const lost = 'await leader\ndrop next answer servers > c1\ncall c1 append x a\nawait answered';
    const outcome = run(`raft 1\nnodes 3 latency 5\nbug no-dedup\n${lost}\n`);
    expect(nonLinearizableLines(outcome)[1]).toBe('    @230 c1 append x a = ok, and x was a before @570');
  });

  it('of answers that contradict each other names them, and a request without an answer', () => {
    const outcome = run('raft 1\nnodes 3\nawait leader\ncall c1 put x 1\nawait answered\nend\n');
    const piece = toArray(outcome.world.operations).flatMap((one) => [one, { ...one, returnedAt: null, result: null }]);
    const illegal = {
      ...outcome,
      history: { verdict: 'illegal', key: 'x', piece, longest: [], wrong: piece[0] },
    } as typeof outcome;
    expect(nonLinearizableLines(outcome)).toEqual([]);
    expect(nonLinearizableLines(illegal).join('\n')).toMatch(
      /^ {2}not linearizable, key x:\n.* c1 .* @\d+\n.* = no answer$/,
    );
    expect(scenarioResultJson('x', illegal)).toMatchObject({ linearizable: false });
  });

  it('in one line says whether it held', () => {
    expect(scenarioSummaryLine('mine', run(BROKEN))).toMatch(
      /^FAILED mine {2}seed 1 {2}\d+ ms .* fingerprint [0-9a-f]{16}$/,
    );
    expect(passedFailedLine(2, 1, 0)).toBe('2 passed, 1 failed');
  });
});

describe('the words of the command', () => {
  it('are read', () => {
    expect(readScenarioArguments(['a.raft', 'storm', '--seeds', '3..5', '--json'])).toEqual({
      isRange: true,
      row: null,
      jobs: null,
      shard: { index: 0, count: 1 },
      report: null,
      names: ['a.raft', 'storm'],
      runCode: false,
      seeds: [3, 4, 5],
      json: true,
      transcript: false,
      until: null,
      texts: [],
    });
    expect(readScenarioArguments(['a', '--text', 'notes=a=b.txt']).texts).toEqual([{ name: 'notes', file: 'a=b.txt' }]);
    expect(readScenarioArguments(['a', '--seed', '0', '--until', '@250']).until).toEqual({ tick: 250 });
    expect(readScenarioArguments(['a', '--seed', '4294967295']).seeds).toEqual([4_294_967_295]);
    expect(readScenarioArguments(['a', '--until', '250'])).toMatchObject({ seeds: [], until: { step: 250 } });
  });

  it.each([
    [[]],
    [['a', '--seed', '-1']],
    [['a', '--seed', '4294967296']],
    [['a', '--seeds', '5']],
    [['a', '--seeds', '5..4']],
    [['a', '--seed', '1', '--seeds', '1..2']],
    [['a', '--until', '@x']],
    [['a', '--text', 'notes.txt']],
    [['a', '--wibble']],
    [['a', '--json', '--transcript']],
  ])('%j are refused in words', (words) => {
    expect(() => readScenarioArguments(words)).toThrow(UsageError);
  });
});

describe('fault runs', () => {
  for (let seed = 1; seed <= 8; seed++)
    it(`hold on seed ${seed}, and can be read back from their text`, longUnless(seed === 1), () => {
      const outcome = run(randomFaultScenario(seed));
      expect({ seed, faults: firstFailureLines(outcome), linearizable: outcome.history.verdict }).toEqual({
        seed,
        faults: [],
        linearizable: 'linearizable',
      });
    });

  it('find a rule that is broken', LONG, () => {
    expect([1, 2, 3, 4, 5].some((seed) => !run(randomFaultScenario(seed, ['vote-twice'])).ok)).toBe(true);
  });
});

it('every preset can be run by its id', LONG, () => {
  for (const { text } of PRESETS) expect(run(text).world.director.ended).toBe(true);
});
