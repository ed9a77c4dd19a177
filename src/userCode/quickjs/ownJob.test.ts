import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { MISSING_REDUCE_RESULT } from '../../engine/mapreduce/task.ts';
import { jobOutputFiles } from '../../engine/process/store.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { evaluateCondition } from '../../engine/world/conditions.ts';
import { parseRecords } from '../../model/jobs/jobRecords.ts';
import { DEFAULT_JOB, type JobSetup } from '../../model/jobs/mapreduce.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { defaultSetupFor } from '../../model/scenario/setup.ts';
import { storeOf } from '../../model/world.ts';
import { jobCodeProblemText } from '../../wording/problems/codeFault.ts';
import { loadInterpreter } from './interpreter.ts';
import { JOB_MEMORY_MB, runOwnJob } from './ownJob.ts';
import type { SandboxReply } from './protocol.ts';

const quickjs = await loadInterpreter(JOB_MEMORY_MB);

const COUNT = `function map(document, text) {
  for (const word of text.match(/[a-z]+/g) ?? []) emit(word, 1);
}
function reduce(key, values) {
  return values.length;
}`;

function run(
  code: string,
  text = 'a b\nb c\n',
  job: Partial<JobSetup> = {},
  maxInterruptChecks?: number,
): SandboxReply {
  const own: JobSetup = { ...DEFAULT_JOB, name: 'custom', code, input: { kind: 'text', text }, splits: 2, ...job };
  return runOwnJob(quickjs, { job: own, texts: {} }, maxInterruptChecks);
}

/** What a job's code says of something, by emitting it. */
function says(expression: string): string {
  const reply = run(
    `function map() { emit('it', ${expression}); } function reduce(key, values) { return values[0]; }`,
    'x\n',
  );
  return reply.ok ? (reply.results.reduces.it?.output ?? '') : jobCodeProblemText(reply.error);
}

describe('a job of the user', () => {
  it('yields what its maps emit and its reduces return', () => {
    const reply = run(COUNT);
    expect(reply).toMatchObject({
      ok: true,
      results: {
        maps: [
          [
            { key: 'a', value: '1' },
            { key: 'b', value: '1' },
          ],
          [
            { key: 'b', value: '1' },
            { key: 'c', value: '1' },
          ],
        ],
        reduces: {
          a: { values: ['1'], output: '1' },
          b: { values: ['1', '1'], output: '2' },
          c: { values: ['1'], output: '1' },
        },
      },
    });
  });

  it('yields the same a second time', () => expect(run(COUNT)).toEqual(run(COUNT)));

  it('is told the names of the documents', () => {
    const code =
      'function map(name, text) { emit(name, text.length); } function reduce(key, values) { return values; }';
    const reply = run(code, '\fOne\nabc\n\fTwo\nabcdef\n', { splits: 1 });
    expect(reply).toMatchObject({ ok: true, results: { reduces: { One: { output: '4' }, Two: { output: '7' } } } });
  });

  it('can use any text as a key', () => {
    const reply = run(`${COUNT}; map = () => { emit('__proto__', 1); emit('a\\tb\\n', 2); }`, 'x\n');
    expect(reply.ok && Object.keys(reply.results.reduces)).toEqual(['__proto__', 'a\tb\n']);
  });

  it('begins each map with a world of its own', () => {
    const code = `let seen = 0; function map() { emit('seen', ++seen); } function reduce(key, values) { return values.join(' '); }`;
    expect(run(code)).toMatchObject({ ok: true, results: { reduces: { seen: { output: '1 1' } } } });
  });
});

describe('what a job of the user yields', () => {
  const text = 'to be or\nnot to be\nthat is to\nthe question to\n';
  const job: JobSetup = { ...DEFAULT_JOB, name: 'custom', code: COUNT, input: { kind: 'text', text }, splits: 3 };
  const scenario: Scenario = {
    version: 1,
    title: '',
    setup: { ...defaultSetupFor(job), bugs: [] },
    script: [],
    userCommands: [],
  };
  const results = (code: string) => {
    const reply = run(code, text, { splits: 3 });
    return reply.ok ? reply.results : null;
  };

  it('is what the workers of the engine put out, though they never run it', () => {
    const { world } = runTrial(scenario, { until: { tick: 20_000 }, data: { texts: {}, results: results(COUNT) } });
    expect(world.tally.doneAt).not.toBeNull();
    expect(evaluateCondition(world, { kind: 'output matches' })).toEqual({ holds: true });
    const output = jobOutputFiles(storeOf(world)?.files ?? {}).flatMap((file) => parseRecords(file.text));
    expect(output.find(({ key }) => key === 'be')?.value).toBe('2');
    expect(output).toHaveLength(8);
  });

  it('is good for this code alone', () => {
    const other = results(COUNT.replace('length', 'length + 1'));
    const { world } = runTrial(scenario, { until: { tick: 20_000 }, data: { texts: {}, results: other } });
    expect(world.job?.missing).toEqual({ code: 'code-not-run' });
  });

  it('shows where a reduce was given other values than the maps emit', () => {
    const bugs = [{ bug: 'early-reduce', node: '*' }] as const;
    const slow: JobSetup = { ...job, workers: 2, reduces: 1, mapSleep: { chance: 1000, time: [500, 3000] } };
    const broken: Scenario = { ...scenario, setup: { ...defaultSetupFor(slow), bugs } };
    const { world } = runTrial(broken, { until: { tick: 20_000 }, data: { texts: {}, results: results(COUNT) } });
    expect(evaluateCondition(world, { kind: 'output matches' }).holds).toBe(false);
    expect(jobOutputFiles(storeOf(world)?.files ?? {}).some((file) => file.text.includes(MISSING_REDUCE_RESULT))).toBe(
      true,
    );
  });
});

describe('the sandbox', () => {
  it.each([
    'typeof fetch',
    'typeof XMLHttpRequest',
    'typeof WebSocket',
    'typeof document',
    'typeof window',
    'typeof self',
    'typeof process',
    'typeof require',
    'typeof localStorage',
    'typeof indexedDB',
    'typeof postMessage',
    'typeof setTimeout',
    'typeof Date',
    'typeof performance',
    'typeof Promise',
    'typeof Math.random',
    'typeof std',
    'typeof os',
    'typeof WebAssembly',
  ])('has no %s', (expression) => {
    // In a map `document` is the name of what it reads, for the writer has called it so; here nobody has.
    expect(says(expression)).toBe('undefined');
  });

  it('has no modules to import', () => {
    expect(run(`import fs from 'fs';\n${COUNT}`)).toMatchObject({ ok: false, error: { part: 'code' } });
  });

  it('ends what does not end by itself, at the same place every time', () => {
    const endless = `function map() {\n  for (;;) emit;\n}\nfunction reduce() {}`;
    const reply = run(endless, 'x\n', {}, 200);
    expect(reply).toMatchObject({ ok: false, error: { fault: { code: 'too-slow' }, line: null } });
    expect(run(endless, 'x\n', {}, 200)).toEqual(reply);
  });

  const GREEDY: [string, string][] = [
    ['memory', 'function map() { const all = []; for (;;) all.push({}); } function reduce() {}'],
    [
      'memory in pieces',
      'function map() { Array.from({ length: 25 }, () => new ArrayBuffer(4e6)); } function reduce() {}',
    ],
    ['stack', 'function map() { map(); } function reduce() {}'],
  ];
  for (const [cases, suite] of bySuite(GREEDY, ([what]) => what !== 'memory'))
    it.each(cases)('ends what takes too much %s', suite, (_, code) => {
      expect(run(code, 'x\n')).toMatchObject({
        ok: false,
        error: { fault: { said: expect.stringMatching(/out of memory|stack overflow/) } },
      });
      expect(run(`${COUNT} new ArrayBuffer(8e7);`, 'x\n').ok).toBe(true);
    });

  it.each([
    ['function map( {', /^The code could not be run: SyntaxError/, 1],
    ['function reduce() {}', /no function map/, null],
    ['function map() {}', /no function reduce/, null],
    ['function map() {}\nfunction reduce() {}\nnonsense();', /^The code could/, 3],
    ['function map() {\n\n  nonsense();\n}\nfunction reduce() {}', /^The map could/, 3],
    [
      "function map() { emit('a', 1); }\nfunction reduce() {\n  throw new Error('no');\n}",
      /^The reduce could not be run: no\.$/,
      3,
    ],
    ["function map() { throw 'text'; }\nfunction reduce() {}", /^The map could not be run: text\.$/, null],
  ] as const)('says what is wrong with %j, and where', (code, message, line) => {
    const reply = run(code, 'x\n');
    expect(reply).toMatchObject({ ok: false, error: { line } });
    if (!reply.ok) expect(jobCodeProblemText(reply.error)).toMatch(message);
  });

  it('says when there is no input', () => {
    const reply = run(COUNT, '', { input: { kind: 'named', name: 'notes', digest: null } });
    expect(reply).toMatchObject({ ok: false, error: { code: 'no-input' } });
  });
});

it.each(['const', 'let', 'var'])('finds functions that %s declares, whatever else the code names', (keyword) => {
  const code = `${keyword} emitted = 0, runMap = 0, isThere = 0;
    ${keyword} map = (document, text) => emit('k', 2), reduce = (key, values) => values[0] * 3;`;
  expect(run(code)).toMatchObject({ ok: true, results: { reduces: { k: { output: '6' } } } });
});
