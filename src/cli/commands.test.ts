// The smaller commands, from their words to their output and exit status.
import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { call, enterFolder } from './command.fixture.ts';
import * as page from './page/showPage.ts';
import * as threads from './shell/threadPool.ts';

const report = (part: string, failed = 0) => JSON.stringify({ tool: 'soak', part, passed: 3, failed, faults: [] });

const LESSON = `raft 1; nodes 3; timeout n1; await leader
question Who leads? { choice n2; choice n1; correct }; reveal
goal Stop all elections. { reach no leader; solve crash n1, n2 }`;

const FILES = {
  'good.raft': 'raft 1\nnodes 1 seed 7\n@20 end',
  'bad.raft': 'raft 1\nnodes 1\nexpect leader\nend',
  'rule.raft': 'raft 1\nnodes 1\nrule grantVote {\n  return false;\n}\nend',
  'typo.raft': 'raft 1\ncrsh n1',
  'show.raft': 'raft 1\nshow disk, votedFor\nstop So.\nend',
  'lesson.raft': LESSON,
  'given.raft': `${LESSON}\n# raft-playground: for students`,
  'labrpc.raft': 'raft 1\nnetwork labrpc',
  '1.json': report('1/2'),
  '2.json': report('2/2'),
  '2-bad.json': report('2/2', 1),
};

it.each<[string, number, RegExp]>([
  ['scenario good.raft', 0, /^ok {5}good\.raft {2}seed 7 {2}20 ms .*\n$/],
  ['scenario good.raft --seeds 1..2', 0, /seed 1 .*\n.*seed 2 .*\n2 passed, 0 failed\n$/],
  ['scenario good.raft --until @5', 0, /^ok {5}good\.raft {2}seed 7 {2}[0-5] ms/m],
  [
    'scenario good.raft bad.raft --json',
    1,
    /^\{"scenario":"good\.raft".*\n\{.*"ok":false,"failures":\[\{.*"line":3.*\}\n$/,
  ],
  ['scenario bad.raft rule.raft', 1, /^FAILED .*\n {2}line 3: expect leader\n.*\n0 passed, 1 failed, 1 unchecked\n$/s],
  ['scenario rule.raft --json', 2, /"ok":false.*"codeNotRun":\["rule grantVote"\]/],
  ['scenario figure-8 2B/backup --until 1', 0, /^ok +figure-8 .* 1 steps.*\nok +2B\/backup/],
  ['scenario figure8', 2, /no such file\. It isn't a preset.*figure-8/],
  ['scenario #v=1&t=raft+1%0Await+70%0Aend', 0, /^ok .* 70 ms/],
  ['scenario show.raft', 0, /^ok .*\nshow\.raft:3: warning: .* not for “disk”/],
  ['scenario #v=1&e=9&r=qbTA&p=after-a-crash&stop=4', 0, /^ok .*\nThis link’s step is gone/],
  ['scenario lesson.raft', 0, /^ok .*\n {2}question in line 2: .*“n1”\.\n {2}warning: line 3: “crash n1” alone .*\n$/],
  ['scenario given.raft', 0, /^ok .*\n$/],
  [`scenario #v=1&t=${encodeURIComponent(LESSON)}`, 0, /^ok .*\n$/],
  ['scenario typo.raft', 2, /^typo\.raft:2:1: /],
  ['merge 1.json 2.json', 0, /^6 passed, 0 failed\n$/],
  ['merge 1.json 2-bad.json', 1, /^6 passed, 1 failed\n$/],
  ['merge 2.json', 1, /^Missing: part 1 of 2\n/],
  ['merge good.raft', 2, /^good\.raft can’t be read/],
  ['merge', 2, /^Name the report files/],
  ['explore --servers 1 --elections 1', 0, /No guarantee can be broken/],
  ['explore --states 5', 3, /too many states/],
  ['explore --servers 2 --values 0 --bug half-quorum', 1, /link: #.*states generated/s],
  ['explore --servers 0', 2, /^--servers/],
  ['explore --servers 6', 2, /^--servers/],
  ['explore --crashes 1000', 2, /^--crashes/],
  ['soak --bug nothing', 2, /^There is no bug nothing/],
  ['search good.raft --runs 1', 0, /nothing went wrong/],
  ['search good.raft --seconds 0', 0, /nothing went wrong/],
  ['search good.raft --mixed', 2, /takes no FILE/],
  ['search labrpc.raft', 2, /needs a single cluster/],
  ['search --until nonsense', 2, /^--until needs a condition/],
  ['labs --jobs 0', 2, /^--jobs/],
  ['labs --only nothing', 2, /^No lab has "nothing"/],
  ['labs --seeds 1..2 --shard 3/3', 2, /fewer seeds than parts/],
  ['bugs nothing', 2, /^There is no bug nothing/],
  ['serve', 0, /^$/],
  ['serve good.raft', 2, /^To show a file/],
  ['open', 2, /^Name a file/],
  ['open good.raft bad.raft', 2, /Open a scenario or a link by itself/],
  ['open typo.raft', 2, /^typo\.raft:2:1: /],
  ['open nothing', 2, /no such file/],
  ['open good.raft --port 65536', 2, /^--port/],
])('%s returns %i', async (line, status, text) => {
  enterFolder(FILES);
  // A command that wrongly accepts its words must not start a server or a browser.
  vi.spyOn(page, 'serveAndOpenPage').mockResolvedValue();
  const [tool = '', ...words] = line.split(' ');
  const called = await call(tool, words);
  expect([called.status, called.stdout + called.stderr]).toEqual([status, expect.stringMatching(text)]);
});

it('search stops some thousand runs after it has found one', LONG, async () => {
  enterFolder(FILES);
  const { status, stdout, stderr } = await call('search', 'good.raft --until leader --runs 6000');
  expect([status, stdout + stderr]).toEqual([1, expect.stringMatching(/^5\d\d\d runs/m)]);
});

it.each([
  ['good.raft', { link: expect.stringContaining('v=1') }, 5173, true],
  ['#v=1&p=terms --port 65535', { link: expect.stringContaining('p=terms') }, 65_535, true],
])('open %s shows it', async (words, ...expected) => {
  enterFolder(FILES);
  const shown: unknown[] = [];
  vi.spyOn(page, 'serveAndOpenPage').mockImplementation(async (...given) => void shown.push(...given));
  expect([(await call('open', words)).status, shown]).toMatchObject([0, expected]);
});

it('bugs lists the tests that find a bug, in their order', LONG, async () => {
  // As the package, it writes no files.
  enterFolder();
  vi.stubEnv('RAFT_PLAYGROUND_COMMAND', 'raft-playground');
  vi.spyOn(threads, 'runTasksInThreads').mockImplementation(async (tasks, _jobs, take) => {
    for (const task of tasks.toReversed() as { test: string }[])
      take({ ...task, seeds: Number(task.test === 'random' || task.test === '2B/backup') });
  });
  expect((await call('bugs', 'vote-twice')).stdout).toMatch(
    /^vote-twice: 2 of \d+ tests find it\n {2}2B\/backup\n {2}random\n$/,
  );
});

describe('a part of shared work', () => {
  const written = () => JSON.parse(readFileSync('r.json', 'utf8'));

  it('of soak has every n-th run', async () => {
    enterFolder();
    const { status, stdout } = await call('soak', '--runs 4 --shard 2/3 --report r.json');
    expect([status, stdout]).toEqual([0, expect.stringMatching(/ in 1 runs; 0 histories.*\n1 passed, 0 failed\n$/)]);
    expect(written()).toEqual({ tool: 'soak', part: '2/3', passed: 1, failed: 0, faults: [] });
  });

  it('of soak has the run that failed', async () => {
    enterFolder();
    const { status, stdout } = await call('soak', '--runs 1 --seed 2 --bug half-quorum --report r.json');
    expect([status, stdout]).toEqual([
      1,
      expect.stringMatching(/^FAILED run 2 .*bug half-quorum.*\n0 passed, 1 failed\n$/s),
    ]);
    expect(written()).toMatchObject({ passed: 0, failed: 1, faults: [{ name: 'run 2' }] });
  });

  it('of search has the run that it found', async () => {
    enterFolder(FILES);
    expect((await call('search', 'good.raft --until leader --runs 1 --report r.json')).status).toBe(1);
    expect(written()).toMatchObject({ tool: 'search', part: '1/1', faults: [{ steps: expect.any(Number) }] });
  });

  it.each([
    [0, 0, []],
    [4, 1, [{ name: '2B/backup  seed 4', text: 'FAILED  2B/backup  seed 4\nwhy' }]],
  ])('of labs has every n-th seed, of which %i fails', async (bad, status, faults) => {
    enterFolder();
    const asked: unknown[] = [];
    vi.spyOn(threads, 'runTasksInThreads').mockImplementation(async (tasks, jobs, take) => {
      asked.push(jobs, ...tasks);
      for (const { lab, seeds } of tasks.toReversed() as { lab: string; seeds: number[] }[]) {
        const runs = seeds.map((seed) => ({
          lab,
          seed,
          ok: seed !== bad,
          steps: 1,
          rpcs: 1,
          commits: 1,
          now: 1,
          fault: ['why'],
        }));
        take({ lab, runs, wallMs: 1 });
      }
    });
    const called = await call('labs', '--only 2b/BACKUP --seeds 1..12 --shard 2/2 --jobs 3 --report r.json');
    expect(asked).toEqual([3, { lab: '2B/backup', seeds: [2, 4, 6, 8, 10] }, { lab: '2B/backup', seeds: [12] }]);
    expect([called.status, called.stdout]).toEqual([status, expect.stringContaining(` ${6 - status}/6 `)]);
    expect(written()).toEqual({ tool: 'labs', part: '2/2', passed: 6 - status, failed: status, faults });
  });
});
