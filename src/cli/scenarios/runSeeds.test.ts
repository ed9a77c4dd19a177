import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { call, enterFolder, jsonIn } from '../command.fixture.ts';

const FILES = {
  'a.raft': 'raft 1\nvary nodes 3 | none\nawait leader\nmeasure took = now\nend\n',
  'b.raft': 'raft 1\nvary latency 1 | loss 100%\ntimeout n1\nawait leader within 99\nmeasure took = now\nend\n',
};

it('prints the first failure of a row, and a line for each row', async () => {
  enterFolder(FILES);
  const { stdout, status } = await call('scenario', 'b.raft --seeds 4..6 --jobs 1');
  expect(status).toBe(1);
  expect(stdout).toMatch(/^FAILED b.raft {2}loss 100% {2}seed 4 .*\n {2}took has no value\n {2}line \d: await leader/);
  expect(stdout).toContain(`b.raft
took in ms  runs    median      95 %   slowest
latency 1      3         2         2         2  seed 4
loss 100%      3  no value  no value  no value  seed 4, 3 without a value

All times are simulated.
Whole messages are lost here. Over TCP, a lost packet becomes a delay.
b.raft  loss 100%
  3 seeds fail at line 4. See seed 4.
3 passed, 3 failed
`);
});

it('ends with what failed, and with the lines without effect', async () => {
  enterFolder({ 'c.raft': 'raft 1\nrestart down\nawait leader within 1\nexpect leader\nend\n' });
  const { stdout, status } = await call('scenario', 'c.raft --seeds 2..3');
  expect([status, ...stdout.split('\n').slice(-6, -1)]).toEqual([
    1,
    'c.raft',
    '  2 seeds fail at line 3. See seed 2.',
    '  2 seeds fail at line 4. See seed 2.',
    '  In 2 seeds, line 2 had no effect. See seed 2.',
    '0 passed, 2 failed',
  ]);
});

it('gives the reason of a failed check once for each line, and never in JSON', async () => {
  const wait = 'call c1 put x 1; await answered within 500';
  enterFolder({
    'd.raft': `raft 1\nawait leader\nchoose {\n50% { crash followers; ${wait} }\n50% { crash servers; ${wait} }\n}\nend\n`,
  });
  const reasonsFor = async (flags: string) => {
    const { stdout } = await call('scenario', `d.raft ${flags}`.trim());
    return stdout
      .split(/^FAILED/m)
      .slice(1)
      .map((run) => [/line (\d):/.exec(run)?.[1], /with a majority|There is no leader/.test(run)]);
  };
  const runs = await reasonsFor('--seeds 1..8');
  expect(new Set(runs.map(([line]) => line))).toEqual(new Set(['4', '5']));
  expect(runs).toEqual(runs.map(([line], i) => [line, runs.findIndex(([other]) => other === line) === i]));
  expect(await reasonsFor('')).toEqual([runs[0]]);
  expect((await call('scenario', 'd.raft --json')).stdout).not.toMatch(/with a majority|There is no leader/);
});

it('gives the same values in the table, in JSON, and for a run alone', async () => {
  enterFolder(FILES);
  const runs = jsonIn(await call('scenario', 'a.raft --seeds 1..5 --json --jobs 1')).filter(
    ({ row }) => row === 'none',
  );
  const values = runs.map(({ measures }) => (measures as { took: number }).took);
  const [slowest, seed] = [Math.max(...values), values.indexOf(Math.max(...values)) + 1];
  expect(values).toHaveLength(5);
  expect((await call('scenario', 'a.raft --seeds 1..5 --jobs 1')).stdout).toContain(`${slowest}  seed ${seed}\n\n`);
  expect((await call('scenario', `a.raft --row 2 --seed ${seed}`)).stdout).toContain(`  took = ${slowest} ms\n`);
  expect(jsonIn(await call('scenario', 'a.raft --json'))).toMatchObject([{ row: 'nodes 3', ok: true }]);
});

it('gives a failed run no value, and the line number of the file', async () => {
  enterFolder({ 'c.raft': 'raft 1\nawait leader within 1\nmeasure took = now\n' });
  const runs = jsonIn(await call('scenario', 'c.raft --seed 2 --json'));
  expect(runs).toMatchObject([{ seed: 2, row: '', ok: false, measures: { took: null }, failures: [{ line: 2 }] }]);
  for (const seeds of ['--seed 2', '--seeds 2..3 --jobs 1'])
    expect((await call('scenario', `c.raft ${seeds}`)).stdout).toContain('line 2: await leader within 1');
});

it.each([2, 3])('%i merged shards give the table of one run', LONG, async (parts) => {
  enterFolder(FILES);
  const command = 'a.raft --seeds 1..7 --jobs 1';
  const files = Array.from({ length: parts }, (_, i) => `${i + 1}.json`);
  for (const [i, file] of files.entries())
    await call('scenario', `${command} --shard ${i + 1}/${parts} --report ${file}`);
  expect(await call('merge', files.toReversed())).toEqual(await call('scenario', command));
  await call('scenario', `a.raft --seeds 2..8 --jobs 1 --shard 1/${parts} --report 1.json`);
  expect(await call('merge', files)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('different scenarios'),
  });
});

it.each([
  ['--seeds 1..10001', 'at most 10000 seeds'],
  ['--row 3', 'has 2 rows'],
  ['--seeds 1..2 --shard 1/3', 'as many seeds as parts'],
])('refuses %s', async (options, message) => {
  enterFolder(FILES);
  expect(await call('scenario', `a.raft ${options}`)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(message),
  });
});

it('threads give the same runs', { ...LONG, timeout: 60_000 }, async () => {
  const words = 'measure-reads --seeds 1..30 --json --jobs';
  const inThreads = execFileSync(process.execPath, [
    'scripts/run.mjs',
    'src/cli/scenario.ts',
    ...`${words} 3`.split(' '),
  ]);
  const sorted = (text: string) => text.split('\n').sort();
  expect(sorted(String(inThreads))).toEqual(sorted((await call('scenario', `${words} 1`)).stdout));
});

it('warns of a message that never arrived, and merge sums up the seeds as one machine does', async () => {
  enterFolder({ 'd.raft': 'raft 1\ndelay next RequestVote n1 > n2 50\ntimeout n1\ncut n1 > n2\nawait leader\n' });
  const { stdout, status } = await call('scenario', 'd.raft --seeds 1..4');
  expect(status).toBe(0);
  expect(stdout).toContain('warning: line 2: The message never arrives');
  expect((await call('scenario', 'd.raft --seed 2')).stdout).toContain('add “mend n1 > n2” above line 5');
  const summary = 'd.raft\n  In 4 seeds, the message of line 2 never arrived. See seed 1.\n4 passed, 0 failed\n';
  expect(stdout).toContain(summary);
  for (const part of [1, 2]) await call('scenario', `d.raft --seeds 1..4 --shard ${part}/2 --report ${part}.json`);
  expect((await call('merge', '2.json 1.json')).stdout).toBe(summary);
});
