// A failed check and a line without effect name their cause, in the editor and in the CLI.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { runSeed } from '../../cli/scenarios/runSeeds.ts';
import { warningLines } from '../../cli/scenarios/scenarioReport.ts';
import { NO_JOB_DATA } from '../../model/jobs/mapreduce.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';
import { checked, LED, noteOf } from './checked.fixture.ts';
import { verdictOf } from './marks.ts';

const WRITTEN = `${LED} / call c1 put x 1 / await answered`;
const READING = `${WRITTEN} / crash followers / call c1 get x`;
const SHARDS = 'raft 1 / shards 2 groups 2 nodes 1 controllers 1';
const NO_SERVERS = 'was given to group 1, which has no servers. Use a group that has some: 100, 101';

/** Returns what the editor and the CLI say about the failure of the last line. */
function messagesOf(lines: string) {
  const check = checked(lines);
  return [noteOf(check, lines.split(' / ').length), scriptProblemLine(check.run.trial.failures.at(-1)!.problem)];
}

it.each([
  [
    `${READING} / await answer c1 = 1`,
    'still waiting for the answer to “get x”. Its last answer, ok, was to an earlier',
  ],
  [`${READING} / give-up c1 / expect answer c1 = 1`, 'c1 got no answer to “get x”'],
  [`${LED} / call c1 get x / expect answer c1 = none`, 'c1 is still waiting for the answer to “get x”'],
  [`${WRITTEN} / expect answer c1 = 1`, 'answer was ok'],
  [
    `${READING} / expect not answer c1 = ok`,
    'still waiting for the answer to “get x”. Its last answer, ok, was to an earlier',
  ],
  [`${READING} / give-up c1 / expect not answer c1 = ok`, 'c1 got no answer to “get x”'],
  [`${WRITTEN} / expect not answer c1 = ok`, '“answer c1 = ok” is true'],
  [`${WRITTEN} / expect n1.lastApplied <= n1.snapshotIndex`, 'Snapshots are off'],
  [`${WRITTEN} / expect n1.lastApplied = n1.snapshotIndex`, 'Snapshots are off'],
  [`${WRITTEN} / expect not n1.lastApplied > n1.snapshotIndex`, 'Snapshots are off'],
  [`${SHARDS} / call c1 join 1 / call c1 put b 1 / call c1 put a 2 / await committed a=2 on 1`, NO_SERVERS],
  [`${SHARDS} / call c1 join 1 / call c1 append a x / await value a=x on n1`, NO_SERVERS],
  [`${WRITTEN} / expect leader.snapshotIndex > 0`, 'Snapshots are off'],
  [`${WRITTEN} / expect n1.lastIndex - n1.snapshotIndex < 2`, 'Snapshots are off'],
  [`${WRITTEN} / await snapshots >= 1`, 'Snapshots are off'],
  [`${WRITTEN} / by hand / @900 expect not n1.snapshotIndex = 0`, 'Snapshots are off'],
  [`${SHARDS} / call c1 join 1 / call c1 put a 1 / await answered`, NO_SERVERS],
  [`${SHARDS} / call c1 join 1 / call c1 join 100 / call c1 leave 1 / call c1 get a / await answered`, NO_SERVERS],
  [`${SHARDS} / call c1 join 100 / call c1 join 1 / await answered / await settled`, NO_SERVERS],
])('%s fails with “%s”', (lines, words) => {
  for (const message of messagesOf(lines)) expect(message).toContain(words);
});

it.each([
  `${WRITTEN} / snapshot n1 / expect n2.snapshotIndex > 0`,
  'raft 1 / snapshot-every 50 / await leader / expect leader.snapshotIndex > 0',
  `${WRITTEN} / expect n1.lastIndex - n1.snapshotIndex > 50`,
  'raft 1 / expect leader.snapshotIndex = 0',
  `${SHARDS} / call c1 join 1 / await answered / call c1 get a / expect value a=2 on n1`,
  'raft 1 / nodes 3 snapshot 5000 / await leader / expect leader.snapshotIndex > 0',
  'raft 1 / nodes 3 / timeout n1 / await leader / expect n2.lastApplied > n2.snapshotIndex',
  `${WRITTEN} / expect n1.snapshotIndex + 9 = n1.lastApplied`,
  `${WRITTEN} / expect not n1.snapshotIndex >= n2.snapshotIndex`,
  'raft 1 / nodes 3 / await applied 1 on 3 / crash n2, n3 / recover n1 / expect n1.snapshotIndex = 0',
  'raft 1 / shards 10 groups 2 / call c1 join 100 / call c1 put k9 1 / call c1 join 102 / await answered / expect value k9=2 on n1',
  `${SHARDS} / call c1 join 100 / call c1 move 0 to 1 / await answered / crash n1 / call c1 get a / await answered`,
  `${SHARDS} / call c1 join 1 / call c1 leave 1 / call c1 join 100 / call c1 put a 1 / await answered / expect value a=2 on n1`,
])('%s doesn’t blame the setup', (lines) => {
  for (const message of messagesOf(lines)) expect(message).not.toMatch(/are off|no servers/);
});

it.each([
  ['seed 1', 'await leader'],
  ['noop off', 'await leader'],
  ['seed 1', 'await applied 1 on 3; add n5'],
  ['seed 1', 'await applied 1 on 3; add n5, n6'],
  ['profile etcd', 'await applied 1 on 3; add n5'],
])('with %s, the advice lets “add” work after “%s”', (option, start) => {
  const script = (last: string) => checked(`raft 1 / nodes 3 spares 3 ${option} / ${start} / ${last}`);
  const advice = /Put “(.*)” before/.exec(noteOf(script('add n4'), 4)!)![1];
  expect(verdictOf(script(`${advice}; add n4; await n4.role = voter`)).tone).toBe('passed');
});

it('the advice for a follower that can’t time out yet waits for that follower', () => {
  const start = 'timeout n1 / await applied 1 on 3 / apply n2 500 / add n4 / await n2.commitIndex = 2';
  const script = (last: string) => checked(`raft 1 / nodes 3 spares 1 profile etcd / ${start} / ${last}`);
  const advice = /Put “(.*)” before/.exec(noteOf(script('timeout n2'), 8)!)![1];
  expect(verdictOf(script(`${advice}; timeout n2`)).tone).toBe('passed');
});

it('below “by hand”, the advice is a later time, if that can help', () => {
  const script = (option: string, time: number) =>
    checked(`raft 1 / nodes 3 spares 2 ${option} / await leader / by hand / @900 add n4 / @${time} add n5`);
  const note = noteOf(script('', 900), 6);
  expect(note).toMatch(/members\. Give this command a later time\.$/);
  expect(warningLines(runHeadless(script('', 900).scenario, { until: null }), false)).toEqual([
    `  warning: line 6: ${note}`,
  ]);
  expect(verdictOf(script('', 1500)).tone).toBe('passed');
  expect(noteOf(script('noop off', 1500), 6)).toMatch(/from its own term\.$/);
});

it('the CLI gives the editor’s reason for every line without effect', () => {
  const check = checked(`${LED} / resume n2 / restart down / drop next PreVote n1 > n2 / by hand / @900 wipe n3`);
  expect(warningLines(runHeadless(check.scenario, { until: null }), false)).toEqual(
    [5, 6, 7, 9].map((line) => `  warning: line ${line}: ${noteOf(check, line)}`),
  );
});

/** Returns the editor's note on the first failed line, and what the CLI prints between that failure and its link. */
function reasonsOf(lines: string) {
  const check = checked(lines);
  const plan = { name: '', preset: null, link: null, row: null, data: NO_JOB_DATA, until: null, codeNotRun: [] };
  const output = runSeed({ ...plan, scenario: check.scenario, output: 'text', findsReason: true }, null);
  const start = output.lines.findIndex((line) => line.startsWith(`  line ${output.failedLine}: `));
  const reason = output.lines
    .slice(start + 2, -1)
    .join('')
    .trim()
    .replace(/\s/g, ' ');
  return output.failedLine ? { note: noteOf(check, output.failedLine), reason } : null;
}

it.each([
  [`${READING} / await answered`, 'The leader n1 can’t exchange messages with a majority.'],
  [`${WRITTEN} / disconnect c1 / call c1 get x / await answered`, 'c1'],
  [
    `${LED} / pause n2 / call c1 put x 1 / await answered / expect value x=1 on n2`,
    'It can’t catch up while it’s paused.',
  ],
  [`${LED} / call c1 put x 1 / expect answered`, 'With “await”, this line passes.'],
  [`${LED} / by hand / @500 call c1 put x 1 / @501 expect answered`, 'Try a later time.'],
])('the CLI gives the editor’s reason for %s', (lines, expected) => {
  const { note, reason } = reasonsOf(lines)!;
  expect(reason).toContain(expected);
  expect(note?.slice(-reason.length)).toBe(reason);
});

it('says that waiting doesn’t help only if it has tried that', () => {
  const start = `${LED} / crash leader / call c1 put x 1`;
  expect(reasonsOf(`${start} / await answered within 50`)?.reason).toBe('There is no leader.');
  expect(reasonsOf(`${start} / await answered`)).toBeNull();
  expect(reasonsOf(`${start} / crash n2 / expect answered`)?.reason).toBe('Waiting doesn’t help. There is no leader.');
});

it('the CLI has a reason whenever the editor has one, and it’s the same', async () => {
  const faults = fc.subarray([
    'crash followers',
    'disconnect c1',
    'pause n2',
    'partition n1, c1 | rest',
    'crash leader',
  ]);
  const checks = fc.constantFrom('await answered within 1s', 'expect answered', 'expect value x=2 on n2');
  let explained = 0;
  const isSame = fc.property(fc.nat(99), faults, checks, (seed, lines, last) => {
    const text = [WRITTEN.replace('nodes 3', `nodes 3 seed ${seed}`), ...lines, 'call c1 put x 2', last].join(' / ');
    const found = reasonsOf(text);
    if (!found) return;
    const { advice, visit } = checked(text).run.lines.at(-1)!;
    expect(found.reason !== '').toBe(advice !== undefined || 'lag' in visit!.outcome);
    expect(found.note?.endsWith(found.reason)).toBe(true);
    if (found.reason) explained++;
  });
  await fc.assert(isSame, { seed: 1, numRuns: 20 });
  expect(explained).toBeGreaterThan(10);
});
