// `record --keep-going`, `--recheck` and `--report`, with `merge`. A mock recorder follows its options, so Go isn't needed.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { call, enterFolder } from '../../../cli/command.fixture.ts';
import * as progress from '../../../cli/shell/progress.ts';
import { examineFile } from '../../importers/examine.fixture.ts';
import { smallCorrectTrace, toNdjson } from '../../importers/traceSteps.fixture.ts';
import { outcomeOf } from '../../recording/outcome.ts';
import type { Finding, RecordingInfo } from '../../recording/recording.ts';
import * as probed from './probedRun.ts';
import * as recorder from './recorderProcess.ts';
import * as shortReport from './shortReport.ts';
import * as judges from './traceCheckers.ts';

const good = examineFile(toNdjson(smallCorrectTrace().verdict(true).lines))[0] as RecordingInfo;

/** Returns what goes wrong in a run: `CODE:LINE` for a broken rule, `CODE:LINE:hint`, `fail` or `crash` for a failed test, `blame` if the first rule caused the failure, `unexplained` if none did, `part`, `unread-KEY` for a field that can't be read, `no-RULE` for a rule that can't be checked, or `Ctrl+C`. */
type Lab = (test: string, seed: number) => string | false;

function judged(events: readonly string[]): RecordingInfo {
  const findings = events
    .filter((event) => event.includes(':'))
    .map((event, step) => {
      const [code, line, kind = 'rule'] = event.split(':');
      return {
        kind,
        facts: { code },
        step,
        code: [{ place: { file: 'raft.go', line } }],
      } as unknown as Finding;
    });
  const cause = { kind: 'cause', facts: { code: 'crashed', how: 'panic', message: 'panic: boom' }, code: [] };
  const blamed = events.includes('crash') ? cause : events.includes('blame') && findings[0];
  const explanation =
    blamed || events.includes('unexplained')
      ? ({ cause: blamed || null, signs: [] } as unknown as RecordingInfo['explanation'])
      : null;
  const named = (prefix: string) =>
    events.flatMap((event) => (event.startsWith(prefix) ? event.slice(prefix.length) : []));
  const [key] = named('unread-');
  const obstacle = key ? ({ code: 'no-logs', rules: 1, field: { key } } as RecordingInfo['obstacle']) : null;
  const unchecked = named('no-').map((rule) => ({ rule, code: 'no-logs' })) as RecordingInfo['unchecked'];
  const info = { ...good, findings, explanation, obstacle, unchecked, isCut: events.includes('part') };
  return { ...info, outcome: outcomeOf(info) };
}

async function record(options: string, lab: Lab, canStorm = false) {
  const ran: string[] = [];
  let events: string[] = [];
  const probes = vi.spyOn(probed, 'addCodePaths').mockClear().mockResolvedValue(null);
  vi.spyOn(shortReport, 'shortReportText').mockReturnValue({ above: [], below: [] });
  const reports = vi.spyOn(shortReport, 'shortReportLines').mockClear();
  reports.mockImplementation((file, { findings }, _, hasListing) => [
    `FAIL ${file} ${findings.map(({ facts }) => facts.code)}${hasListing ? ' listing' : ''}`,
  ]);
  vi.spyOn(judges, 'createTraceCheckerPool').mockReturnValue({
    check: async () => judged(events),
    readPaths: async () => '',
    close: async () => {},
  });
  vi.spyOn(recorder, 'runRecorder').mockImplementation(async ({ started, take, scratch, options, interrupted }) => {
    const all = (name: string) =>
      options.flatMap((one) => (one.startsWith(`-${name}=`) ? one.split('=').slice(1) : []));
    const tests = (options.includes('-storm') ? ['Storm'] : ['A', 'B']).filter((test) =>
      new RegExp(all('run')[0] ?? '').test(test),
    );
    const [first, from] = [all('judged-first-seed').map(Number), Number(all('seed').at(-1))];
    started(tests, canStorm);
    for (let i = 0; i < Number(all('fast')[0]) && tests.length > 0; i++)
      for (const test of tests) {
        const [seed, trace] = [first[i] ?? from + i - first.length, join(scratch, 'trace')];
        events = (lab(test, seed) || '').split(' ');
        if (events.includes('Ctrl+C')) (process.listeners('SIGINT').at(-1) as () => void)();
        if (interrupted.aborted) return false;
        writeFileSync(trace, '');
        ran.push(`${test}${seed}`);
        const verdict = events.includes('fail') || events.includes('crash') ? 'fail' : 'pass';
        if (!(await take({ test, seed, verdict, message: `lost ${seed}`, said: [], trace }))) return true;
      }
    return true;
  });
  vi.stubEnv('RAFT_PLAYGROUND_COMMAND', 'rp');
  const { calls } = reports.mock;
  const called = await call('record', options);
  return { ...called, ran, otherRows: calls.map((one) => one[4]), probes: probes.mock.calls.length };
}

const edit = (text: string) => writeFileSync('lab/raft.go', text);
const MEMORY = join('lab', 'raft-traces', 'problems.json');

const voteBug: Lab = (test, seed) =>
  test === 'A' && seed % 15 === 7 && 'vote-not-saved:10 voted-twice:12 two-leaders:30';
const logBug: Lab = (test, seed) =>
  test === 'B' && seed % 2 === 0 && 'deleted-without-conflict:20 confirmed-entry-cut:20';
const bothBugs: Lab = (test, seed) => voteBug(test, seed) || logBug(test, seed);
const noBug: Lab = () => false;

beforeEach(() => void enterFolder({ 'lab/raft.go': 'first', 'lab/raft_test.go': '', '=other/raft.go': '' }));

it('counts the hints of earlier runs and the advice to go on towards the length of the first problem', async () => {
  const { otherRows } = await record(
    'lab --run A',
    (_, seed) => ['vote-cleared:5:hint', '', 'next-rose:1'][seed - 1] ?? '',
  );
  expect(otherRows).toEqual([0, 2]);
});

describe('--keep-going', () => {
  it('counts each test, and lists, keeps and probes each problem once', async () => {
    const { status, stdout, probes } = await record('lab --keep-going --fast 60', bothBugs);
    expect([status, probes]).toEqual([1, 2]);
    expect(stdout.replaceAll('\\', '/').replaceAll("'", '')).toContain(`
test        runs   test failed   rate   rule broken    rate
A             60             0     0%             4    6.7%
B             60             0     0%            30   50.0%
all tests    120             0     0%            34   28.3%

1. Entries deleted without a conflict (deleted-without-conflict), raft.go:20
   It came in 30 of 60 runs of B.
   rp open lab/raft-traces/B-seed-2.ndjson

2. Vote not saved (vote-not-saved), raft.go:10
   It came in 4 of 60 runs of A.
   rp open lab/raft-traces/A-seed-7.ndjson

Also broken in these runs: confirmed-entry-cut, two-leaders, voted-twice.
`);
    expect(stdout).toMatch(/Is it fixed\?.*: rp record lab --recheck\n$/);
    expect(readdirSync('lab/raft-traces').sort()).toEqual([
      '.gitignore',
      'A-seed-7.ndjson',
      'B-seed-2.ndjson',
      'problems.json',
    ]);
  });

  it('finds a problem behind another one in the same run, and reports only the new one', async () => {
    const { stdout } = await record(
      'lab --keep-going --fast 3',
      (_, seed) => `vote-not-saved:1 ${seed > 1 ? 'next-rose:2' : ''}`,
    );
    expect(stdout.match(/(?<=^FAIL \S+ ).*/gm)).toEqual(['vote-not-saved listing', 'next-rose']);
    expect(stdout).toMatch(/\n1\. Vote not saved.*\n2\. .*\(next-rose\)/s);
  });

  it('takes failures that differ only in numbers for one problem, and so rules that one line breaks', async () => {
    const lab: Lab = (test, seed) => (test === 'A' ? 'fail' : seed === 1 ? 'next-rose:2' : 'append-refused:2');
    const { stdout } = await record('lab --keep-going --fast 3', lab);
    expect(stdout.match(/^\d\. .*/gm)).toEqual([
      '1. The test failed, cause unknown: lost 1',
      expect.stringContaining('append-refused'),
    ]);
  });

  it('reports a failure that a known broken rule doesn’t explain', async () => {
    const { stdout } = await record(
      'lab --keep-going --run A --fast 2',
      (_, seed) => `vote-not-saved:1 ${seed > 1 ? 'fail unexplained' : ''}`,
    );
    expect(stdout).toMatch(/FAIL \S+A-seed-2.*\n2\. The test failed, cause unknown/s);
  });

  it('sorts the problems by how often each came, and guesses no link between them', async () => {
    const { stdout } = await record(
      'lab --keep-going --fast 3',
      (test) => `${test === 'A' ? 'next-rose:1' : ''} two-leaders:2`,
    );
    expect(stdout).toMatch(
      /\n1\. .*\(two-leaders\), raft.go:2\n.*6 of 6 runs of A, B\.\n.*\n\n2\. .*\(next-rose\), raft.go:1\n.*3 of 3 runs of A\.\n/,
    );
  });

  it.each([
    ['tail-dropped:1 append-refused:2', 0, ['append-refused']],
    ['tail-dropped:1 two-leaders:2', 1, ['two-leaders']],
    ['tail-dropped:1 crash', 1, ['panic']],
    ['tail-dropped:1 fail blame', undefined, ['failed: lost N']],
    ['vote-not-saved:1 next-rose:2', 0, []],
  ])('reports the order of the problems in a run with %s', async (events, followed, later) => {
    await record('lab --run A --fast 1 --report a', () => events);
    const [first, second] = JSON.parse(readFileSync('a', 'utf8')).tally.problems;
    const preceded = later.map((id) => ({ id, runs: 1 }));
    expect([first.preceded, second?.followed]).toEqual([preceded, followed]);
  });

  it('counts failed tests and broken rules apart, also in the CSV', async () => {
    const events = ['fail', 'fail next-rose:1', 'next-rose:1', 'next-rose:1', ''];
    const { stdout } = await record('lab --run A --fast 5 --report a', (_, seed) => events[seed - 1] ?? '');
    expect(stdout).toMatch(/\nA +5 +2 +40\.0% +3 +60\.0%\n/);
    expect((await call('merge', '--csv a')).stdout).toMatch(/\nlab,5,2,3,3,0,.*,5,2,3\r/);
  });

  it('lists hints below the table, and says that they needn’t be fixed', async () => {
    const { status, stdout } = await record(
      'lab --keep-going --fast 3',
      (test, seed) => test === 'A' && seed > 1 && 'vote-cleared:5:hint',
    );
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /\nHints: .*don’t have to fix them.*\n- .*\(vote-cleared\), raft.go:5\n +It came in 2 of 3 runs of A\.\n +rp open .*A-seed-2/,
    );
  });

  it('prints the table so far at Ctrl+C', async () => {
    const { status, stdout } = await record('lab --keep-going', (test, seed) =>
      seed === 9 ? 'Ctrl+C' : voteBug(test, seed),
    );
    expect([status, stdout]).toEqual([1, expect.stringMatching(/\nA +8 +0 +0% +1 +12\.5%\n.*--recheck/s)]);
  });

  it('ignores a rule, but no failed test', async () => {
    const ignoring = 'lab --fast 2 --ignore next-rose,two-leaders';
    expect(await record(ignoring, () => 'next-rose:1')).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('Ignored: next-rose, two-leaders.'),
    });
    expect((await record(ignoring, () => 'next-rose:1 fail')).status).toBe(1);
    expect(await record('lab --ignore votes', noBug)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^There is no rule “votes”\. --keep-going prints .*\n$/),
    });
  });
});

describe('--recheck', () => {
  it('says “still there” after a wrong fix that passes the old seeds, and “gone” after the right one', async () => {
    await record('lab --keep-going --fast 60', bothBugs);
    edit('wrong fix');
    const wrong = await record(
      'lab --recheck',
      (test, seed) => logBug(test, seed) || (seed === 65 && 'vote-not-saved:11'),
    );
    expect([wrong.status, wrong.ran.join(' ')]).toEqual([1, 'B2 A7 A22 A37 A52 A61 A62 A63 A64 A65']);
    expect(wrong.stdout).toContain(
      'Still there: Vote not saved\n  It came in 4 of 60 runs, and now in 1 of 9.\n  rp open',
    );
    edit('right fix');
    const right = await record('lab --recheck', logBug);
    expect([right.status, right.ran.at(-1)]).toEqual([1, 'A192']);
    expect(right.stdout).toContain('Gone: Vote not saved\n  It came in 4 of 60 runs, and now in none of 127.\n');
    expect(right.stdout).toContain('Still there: Entries deleted');
    edit('both fixed');
    const last = await record('lab --recheck', noBug);
    expect([last.status, last.stdout.match(/^Gone.*/gm)?.length]).toEqual([0, 1]);
    expect(await record('lab --recheck', noBug)).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/^No problem is remembered/),
    });
  });

  it('goes on where Ctrl+C has stopped it, unless the code has changed', async () => {
    await record('lab', voteBug);
    const stoppedAt = (last: number) => record('lab --recheck', (_, seed) => seed > last && 'Ctrl+C');
    edit('second');
    expect(await stoppedAt(17)).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(
        /Can’t tell yet.*\n.* 1 of 7 runs, and now in none of 10\. It takes 693 runs\.\n\nTo go on from here, run this again without an edit: rp/,
      ),
    });
    expect((await stoppedAt(22)).stdout).toContain('in none of 15.');
    edit('third');
    expect((await stoppedAt(25)).stdout).toContain('in none of 3.');
  });

  it.each([
    [
      'fail',
      1,
      /Can’t tell yet.*1 of 7 runs\. Not counted: 20 other runs.* hide it in A.*New problem: The test failed/s,
    ],
    ['part', 2, /Can’t tell yet.*1 of 7 runs\. Not counted: 20 other runs/s],
    ['term-went-back:1 vote-not-saved:1', 1, /Still there: Vote not saved/],
  ])('doesn’t say “gone” if each run has: %s', async (events, status, text) => {
    await record('lab', voteBug);
    edit('second');
    expect(await record('lab --recheck', () => events)).toMatchObject({ status, stdout: expect.stringMatching(text) });
  });

  it('gives each answer once, with the number of runs that it has announced', LONG, async () => {
    await record('lab --keep-going --fast 9', (test) => `vote-not-saved:1 ${test === 'A' ? '' : 'next-rose:2'}`);
    edit('second');
    const untried = await record('lab --recheck', () => 'Ctrl+C');
    expect(untried.stdout).toContain(
      '18 of 18 runs, and hasn’t been tried with fresh seeds yet. It takes 100 runs, 50 of each test.',
    );
    const { stdout } = await record('lab --recheck', noBug);
    expect(stdout.match(/none of \d+/g)).toEqual(['none of 100', 'none of 100']);
  });

  it('shows no runs without a problem once that has come', async () => {
    await record('lab', logBug);
    const shown = vi.spyOn(progress, 'showProgress').mockClear();
    await record('lab --recheck', logBug);
    expect(shown.mock.calls.map(([text]) => text).join('')).toBe('');
  });

  it('looks in full for a rare failure that came after a broken rule', LONG, async () => {
    await record('lab --keep-going --run A --fast 10', (_, seed) => `vote-not-saved:1 ${seed === 6 ? 'crash' : ''}`);
    edit('second');
    const { status, stdout } = await record('lab --recheck', noBug);
    expect([status, stdout]).toEqual([0, expect.stringMatching(/Gone: panic: boom\n.*none of 490\./)]);
  });

  it.each([
    ['unread-log no-append', 0],
    ['unread-log', 0],
    ['unread-vote no-append', 2],
    ['unread-log no-append no-vote-saved', 2],
    ['unread-log no-append part', 2],
  ])('needs only the checks with which the problem came: runs with %s give status %i', LONG, async (events, status) => {
    await record('lab --run A', () => 'vote-not-saved:1 unread-log no-append');
    edit('second');
    expect((await record('lab --recheck', () => events)).status).toBe(status);
  });

  describe('ends with one seed of the tests that passed before', LONG, () => {
    beforeEach(async () => {
      await record('lab --run B --fast 3 --keep-going', noBug);
      await record('lab --run A', () => 'vote-not-saved:1');
      edit('second');
    });

    it.each([
      ['', 0, /Gone: Vote not saved/],
      ['fail', 1, /Gone: Vote not saved.*New problem: The test failed/s],
      ['vote-not-saved:1', 1, /Still there: Vote not saved/],
    ])('and “%s” in one gives status %i', async (events, status, text) => {
      const called = await record('lab --recheck', (test) => test === 'B' && events);
      expect([called.status, called.ran.slice(-2), called.stdout]).toEqual([
        status,
        ['A103', 'B104'],
        expect.stringMatching(text),
      ]);
    });

    it('and goes on with them after Ctrl+C', async () => {
      const stopped = await record('lab --recheck', (test) => test === 'B' && 'Ctrl+C');
      expect([stopped.status, stopped.stdout]).toEqual([2, expect.stringMatching(/Not all tests.*To go on/s)]);
      expect(await record('lab --recheck', noBug)).toMatchObject({ status: 0, ran: ['A1', 'B104'] });
    });

    it('but not of one that has failed since', async () => {
      await record('lab --run B', () => 'next-rose:1');
      edit('third');
      expect((await record('lab --recheck --ignore next-rose', noBug)).ran.join()).not.toContain('B');
    });
  });

  it('is shorter after the search that is advised for a problem that came once', LONG, async () => {
    const { stdout } = await record('lab', voteBug);
    expect(stdout).toContain("For a shorter recheck, first run: rp record lab --keep-going -run '^A$' -fast 70\n");
    const needed = () => JSON.parse(readFileSync(MEMORY, 'utf8')).problems[0].cleanPerTest;
    const before = needed();
    await record('lab --keep-going -run ^A$ -fast 70', voteBug);
    expect([before, needed() < 200]).toEqual([693, true]);
  });

  it('leaves an ignored problem as it was', async () => {
    await record('lab --run A --keep-going --fast 9', () => 'vote-not-saved:1 next-rose:2');
    const stored = () => JSON.parse(readFileSync(MEMORY, 'utf8')).problems;
    const before = stored().filter(({ id }: { id: string }) => id === 'next-rose');
    edit('second');
    expect((await record('lab --recheck --ignore next-rose', () => 'next-rose:2')).status).toBe(0);
    expect([before.length, stored()]).toEqual([1, before]);
  });

  it('tries again after runs that couldn’t be checked', LONG, async () => {
    await record('lab --keep-going --fast 60', voteBug);
    edit('second');
    expect((await record('lab --recheck', () => 'part')).stdout).toContain('A-seed-7.ndjson');
    expect((await record('lab --recheck', noBug)).status).toBe(0);
  });

  it('names a test that no longer exists, and goes on to the next problem', async () => {
    await record('lab --keep-going --fast 9', bothBugs);
    writeFileSync(MEMORY, readFileSync(MEMORY, 'utf8').replaceAll('"B"', '"Old"'));
    const { stdout } = await record('lab --recheck', bothBugs);
    expect(stdout).toMatch(/Can’t tell yet: Entries.*can’t be found: Old\..*Still there: Vote not saved/s);
  });

  it('doesn’t say “gone” without an edit', async () => {
    await record('lab', logBug);
    expect(await record('lab --recheck', noBug)).toMatchObject({
      status: 2,
      stdout: expect.stringContaining('hasn’t changed'),
    });
  });

  it('stops if the code changes between two problems', LONG, async () => {
    await record('lab --keep-going --fast 9', bothBugs);
    const called = await record('lab --recheck', (test, seed) => edit('second') ?? logBug(test, seed));
    expect(called).toMatchObject({ status: 2, stderr: expect.stringContaining('has changed meanwhile') });
  });

  it('keeps a damaged file, and doesn’t touch that of a newer release', async () => {
    await record('lab', logBug);
    for (const [text, copy] of [
      ['{"version":1,"probl', '.damaged'],
      ['{"version":1,"problems":[{}]}', '.damaged-2'],
    ] as const) {
      writeFileSync(MEMORY, text);
      expect(await record('lab', logBug)).toMatchObject({ status: 1, stderr: expect.stringContaining('is damaged') });
      expect(readFileSync(MEMORY + copy, 'utf8')).toBe(text);
    }
    writeFileSync(MEMORY, '{"version":2}');
    expect(await record('lab', logBug)).toMatchObject({ status: 2, ran: [], stderr: expect.stringContaining('newer') });
    expect(readFileSync(MEMORY, 'utf8')).toBe('{"version":2}');
  });

  it('reads the first version of its file', async () => {
    await record('lab --fast 1', noBug);
    const problem = `{"id":"next-rose","isRule":true,"title":"T","options":["-short"],"code":"a","times":2,"runs":3,"tests":["B"],"seeds":[2],"cleanPerTest":100,"since":null}`;
    writeFileSync(MEMORY, `{"version":1,"nextSeed":4,"problems":[${problem}]}`);
    expect((await record('lab --recheck', noBug)).stdout).toContain(
      'Gone: T\n  It came in 2 of 3 runs, and now in none of 100.',
    );
  });
});

describe('the storm', () => {
  const stormBug: Lab = (test, seed) => test === 'Storm' && seed === 2 && 'tail-kept:1';

  it('comes last, and changes neither the exit status nor the remembered problems', async () => {
    const { status, stdout, ran } = await record('lab --fast 3', stormBug, true);
    expect([status, ran.slice(-3)]).toEqual([0, ['B3', 'Storm1', 'Storm2']]);
    expect(stdout).toMatch(/No test failed.*Beyond your course’s tests.*tail-kept.*storm found.*lab --storm\n$/s);
    expect(JSON.parse(readFileSync(MEMORY, 'utf8')).problems).toEqual([]);
  });

  it.each([
    ['', true, 2, /This runs only the storm/],
    ['', false, 0, null],
    ['--run A', true, 0, /harder test finds/],
    ['--skip A', true, 0, /harder test finds/],
    ['--storm', true, 2, null],
    ['--storm=false', true, 0, null],
    ['--json', true, 0, null],
    ['--report a', true, 0, null],
    ['--shard 1/2', true, 0, null],
  ])('with “%s” in a lab where it can run: %s', async (options, canStorm, runs, advice) => {
    const called = await record(`lab --fast 2 ${options}`, noBug, canStorm);
    expect([called.status, called.ran.filter((run) => run.startsWith('Storm')).length]).toEqual([0, runs]);
    if (advice) expect(called.stdout).toMatch(advice);
    else expect(called.stdout + called.stderr).not.toContain('--storm');
  });

  it.each([
    ['fail', 1],
    ['Ctrl+C', 2],
  ])('doesn’t follow a search with %s', async (events, status) => {
    const called = await record('lab --fast 2', (test, seed) => test === 'B' && seed === 2 && events, true);
    expect([called.status, called.stdout.includes('storm')]).toEqual([status, false]);
  });

  it('counts with --storm', async () => {
    expect((await record('lab --storm', stormBug, true)).status).toBe(1);
  });
});

describe('merge', () => {
  const shard = (part: string, file: string, lab = bothBugs, words = 'lab --fast 45') =>
    record(`${words} --shard ${part} --report ${file}`, lab);

  it('makes the same table from two shards as one run of all their seeds', async () => {
    const [whole, first, second] = [await shard('1/1', 'all'), await shard('1/2', 'a'), await shard('2/2', 'b')];
    expect([...first.ran, ...second.ran]).toEqual(whole.ran);
    vi.stubEnv('RAFT_PLAYGROUND_COMMAND', 'rp');
    const merged = await call('merge', 'b a');
    expect([merged.status, merged.stdout]).toEqual([1, expect.stringMatching(/^lab\ntest .*\nA +45 +0 +0% +3 /)]);
    expect(whole.stdout).toContain(merged.stdout.slice('lab'.length));
  });

  it('writes a row for each folder, and names the parts that are missing or unfinished', LONG, async () => {
    await shard('1/1', 'a', noBug, './lab/ --fast 2');
    await shard('2/3', 'b', (test, seed) => (seed > 5 ? 'Ctrl+C' : logBug(test, seed)), '=other --fast 9');
    expect((await call('merge', 'a')).status).toBe(0);
    const { status, stdout } = await call('merge', '--csv a b');
    expect([status, stdout.split('\r\n')]).toEqual([
      1,
      [
        '\uFEFFfolder,runs,test failed,rule broken,test passed,unchecked,gaps,problems,A runs,A test failed,A rule broken,B runs,B test failed,B rule broken',
        `'=other,4,0,1,4,0,"Missing: part 1, 3 of 3. Didn’t start or finish: part 2 of 3",deleted-without-conflict,2,0,0,2,0,1`,
        'lab,4,0,0,4,0,,,2,0,0,2,0,0',
        '',
      ],
    ]);
  });

  it.each([
    ['1/2', 'lab --fast 2', 'first', 'both are part 1'],
    ['2/3', 'lab --fast 3', 'first', 'one ran “record -fast=2 -seed=1”, and the other “record -fast=3 -seed=1”'],
    ['1/1', 'lab --fast 2', 'first', 'one is of 2 parts, and the other of 1'],
    ['2/2', 'lab --fast 2', 'second', 'they are of different code'],
  ])('refuses part 1/2 with part %s of “%s” and the %s code', LONG, async (part, words, code, why) => {
    await shard('1/2', 'a', noBug, 'lab --fast 2');
    edit(code);
    await shard(part, 'b', noBug, words);
    expect(await call('merge', 'a b')).toMatchObject({ status: 2, stderr: `lab: a and b can’t be merged: ${why}.\n` });
  });

  it.each([
    ['{"tool":"record","version":1}', /^b is damaged/],
    ['{"tool":"run","version":2}', /^b is from a newer/],
    ['{"tool":"labs","part":"1/1","passed":1,"failed":0,"faults":[]}', /^b isn’t a report of "record"/],
  ])('refuses to add %s', LONG, async (text, message) => {
    await shard('1/1', 'a', noBug, 'lab --fast 1');
    writeFileSync('b', text);
    expect(await call('merge', 'a b')).toMatchObject({ status: 2, stderr: expect.stringMatching(message) });
  });
});
