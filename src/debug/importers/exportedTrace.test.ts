// The traces that the playground exports can be opened again.
import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { exportRun } from '../../export/exportRun.ts';
import { parse } from '../../scenario/parse.ts';
import type { ExportFormat } from '../../wire/protocol.ts';
import { judgeRecordingFile } from '../findings/judgeRecordingFile.ts';
import { examineFileAsJson } from './examine.fixture.ts';
import { openRecordingFile } from './openRecording.ts';

const CRASH = `raft 1
title A leader crashes; another one is elected
nodes 3  seed 3
await leader
call c1 put "a;b" "<1> #2"
await committed "a;b"="<1> #2" on 2
cut leader > any follower
crash leader
await leader
heal
restart any down
call c1 put x 2
wait 1000
`;

function exported(text: string, format: ExportFormat, until = 100_000): string {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors[0]));
  return exportRun({ scenario: parsed.scenario, format, until });
}

function read(trace: string) {
  const opening = openRecordingFile('run.ndjson');
  opening.push(new TextEncoder().encode(trace));
  const work = judgeRecordingFile(opening);
  let next = work.next();
  while (!next.done) next = work.next();
  return next.value;
}

describe('a trace', () => {
  it('can be opened again, and no rule is broken in it', () => {
    const { recording, info } = read(exported(CRASH, 'trace', 600));
    expect(info).toMatchObject({ title: 'A leader crashes; another one is elected', skipped: 0, findings: [] });
    expect(info.servers).toHaveLength(3);
    expect(recording.steps.length).toBeGreaterThan(300);
  });
});

describe('a run that is exported as a trace and opened again', () => {
  const scenarioOf = (text: string) => {
    const parsed = parse(text);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors[0]));
    return parsed.scenario;
  };
  const again = (text: string) => {
    const scenario = scenarioOf(text);
    const { world, userCommands, violations } = runTrial(scenario, { until: null });
    const trace = exportRun({ scenario: { ...scenario, userCommands }, format: 'trace', until: world.step });
    return { trace, infos: examineFileAsJson(trace), broken: violations.map(({ invariant }) => invariant) };
  };
  const preset = (id: string) => PRESETS.find((one) => one.id === id)?.text ?? '';
  // The page offers no trace of a MapReduce job.
  const presets = PRESETS.filter(({ text }) => scenarioOf(text).setup.job === null);

  for (const [cases, suite] of bySuite(presets, (_, i) => i % 25 === 0))
    it.each(cases)('$id has the same verdict', suite, ({ text }) => {
      const { infos, broken } = again(text);
      const findings = infos.flatMap((info) => info.findings);
      const harmless = ['other-calls', 'implied-logs'];
      expect(infos.flatMap(({ remarks }) => remarks).filter(({ code }) => !harmless.includes(code))).toEqual([]);
      if (broken.length === 0) {
        expect(findings).toEqual([]);
        expect(infos.map(({ outcome }) => outcome)).toEqual(infos.map(() => 'ok'));
      } else expect(infos.map(({ outcome }) => outcome)).toContain('fail');
      // The checks of a recording find these without the simulator's verdict.
      for (const id of ['I1', 'I2', 'I6'] as const) {
        expect([id, findings.some(({ invariant }) => invariant === id)]).toEqual([id, broken.includes(id)]);
      }
    });

  it('is accused if its members are others than those who voted', () => {
    const { trace, infos } = again(preset('joint-consensus'));
    expect(infos[0]?.checked).toEqual(expect.arrayContaining(['election-majority', 'commit-majority']));
    const [info] = examineFileAsJson(trace.replaceAll('"voters":[0,1,2]', '"voters":[0,1,3,4]'));
    expect(info?.firstWrong?.detail).toBe(
      'n0 leads term 1 with 2 of 4 votes. It needs 3 (§5.2). Count each voter once, and start a new count for each election.',
    );
  });

  it('from a release that wrote no members says that majorities weren’t checked', () => {
    const { trace } = again(preset('joint-consensus'));
    const [info] = examineFileAsJson(trace.replace(',"by":"simulator"', '').replace(/.*"e":"members".*\n/g, ''));
    expect(info?.findings).toEqual([]);
    expect(info?.unchecked).toContainEqual({ rule: 'election-majority', code: 'no-members' });
  });
});
