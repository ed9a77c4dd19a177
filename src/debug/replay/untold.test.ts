// A recording that lacks a field: nothing is made up in its place, and a correct Raft isn't accused of anything.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../../../scripts/suites.ts';
import type { Event } from '../../model/event.ts';
import { hasCuts } from '../../model/world.ts';
import { worldCaption } from '../../wording/captions/caption.ts';
import { judgeRecording } from '../findings/judgeRecording.ts';
import { runGeneratorToEnd } from '../importers/importer.ts';
import type { Recording } from '../importers/recording.ts';
import {
  openRecordingBytes,
  openRecordingText,
  smallCorrectTrace,
  TestTraceBuilder,
  toNdjson,
} from '../importers/traceSteps.fixture.ts';
import { type FieldCorrections, missingState } from '../recording/recording.ts';
import { recordedRun } from './recordedRun.ts';

function transitionsOf(recording: Recording) {
  const run = recordedRun(recording);
  let world = run.start;
  return recording.steps.map(() => {
    const next = run.step(world);
    world = next.world;
    return next;
  });
}

const eventsOf = (recording: Recording) => transitionsOf(recording).flatMap(({ events }) => events);

const leadersIn = (recording: Recording) =>
  eventsOf(recording).flatMap((event) => (event.type === 'BecameLeader' ? [`${event.node}@${event.term}`] : []));

function brokenRules(recording: Recording): string[] {
  const { findings } = runGeneratorToEnd(judgeRecording(recording));
  return findings.filter(({ kind }) => kind === 'rule').map(({ facts }) => facts.code);
}

const SAMPLES = ['ok-agreement', 'ok-restart', 'ok-snapshot', 'ok-unreliable'];

describe.each(SAMPLES)('%s', (name) => {
  const bytes = readFileSync(new URL(`../importers/testdata/${name}.ndjson.gz`, import.meta.url));
  const open = (corrections: FieldCorrections = {}) => openRecordingBytes(bytes, corrections);
  const suite = longUnless(name === 'ok-agreement');

  it('breaks no rule, whichever field is missing', LONG, () => {
    // What the user has chosen is trusted without evidence.
    const confirmed = Object.fromEntries(open().fields.map(({ key, field }) => [key, field]));
    const accused = open().fields.flatMap(({ key }, i) => {
      // The samples take turns, so a field is missing both beside guessed fields and beside confirmed ones.
      const others = (i + SAMPLES.indexOf(name)) % 2 === 0 ? {} : confirmed;
      return brokenRules(open({ ...others, [key]: null })).map((rule) => `${key}: ${rule}`);
    });
    expect(accused).toEqual([]);
  });

  it('says which part of the state is missing', suite, () => {
    const keys = ['none', 'server.currentTerm', 'server.votedFor', 'server.log', 'entry.term'];
    const missing = keys.map((key) => missingState(open({ [key]: null }).untold).join());
    expect(missing).toEqual(['', 'terms', 'votes', 'logs', 'logs']);
  });

  it('has the same leaders in the same terms without currentTerm', suite, () => {
    expect(leadersIn(open({ 'server.currentTerm': null }))).toEqual(leadersIn(open()));
  });

  it('never says that a candidate can’t win an election that it wins', suite, () => {
    const recording = open();
    const hopeless = transitionsOf(recording).flatMap(({ world }) => {
      const [, ids = '', term] =
        /^(.*) can’t win the election in term (\d+)/.exec(worldCaption(world, world.now).title) ?? [];
      return hasCuts(world) ? [] : (ids.match(/n\d/g) ?? []).map((id) => `${id}@${term}`);
    });
    expect(leadersIn(recording).filter((leader) => hopeless.includes(leader))).toEqual([]);
  });

  it('explains no decision by a log that it doesn’t have', suite, () => {
    const isAboutLog = (event: Event) =>
      'ownLog' in event || 'ownTerm' in event || ('lastLog' in event && event.lastLog);
    expect(eventsOf(open()).some(isAboutLog)).toBe(true);
    expect(eventsOf(open({ 'server.log': null })).filter(isAboutLog)).toEqual([]);
  });
});

it('knows who leads which term from messages alone', () => {
  const trace = smallCorrectTrace();
  // A request for a vote that leaves after the election starts no new one.
  trace.add({ e: 'call', id: 99, from: 0, to: 2, m: 'RequestVote', args: { Term: 1 } }).append(0, 1, { term: 1 });
  const recording = openRecordingText(toNdjson(trace.lines.filter(({ e }) => e !== 'state')));
  expect(leadersIn(recording)).toEqual(['n0@1']);
  expect(missingState(recording.untold)).toEqual(['terms', 'votes', 'logs']);
});

it('blames the reply that confirmed an entry, if a server without a readable log has lost the entry in a restart', () => {
  const trace = new TestTraceBuilder(3).elect(0, 1, [1]);
  for (const line of [1, 2]) trace.lines.push({ e: 'place', id: line, file: 'raft/raft.go', line });
  const id = trace.append(0, 1, { term: 1, log: `${trace.entry(1, 'x')}` });
  trace.add({ e: 'reply', id, is: { Term: 1, Success: true }, at: { return: 1 } }).add({ e: 'back', id, ok: true });
  trace.add({ e: 'apply', n: 0, index: 1, command: 'x', at: 2 }).wait(10).add({ e: 'crash', n: 1 }).boot(1, 2);
  trace.add({ e: 'apply', n: 1, index: 1, command: 'y', at: 2 });
  const { findings } = runGeneratorToEnd(judgeRecording(trace.open({ 'server.log': null })));
  expect(findings.find(({ facts }) => facts.code === 'two-commands-applied')?.code).toMatchObject([
    { node: 'n1', did: 'replied', place: { line: 1 } },
  ]);
});

it('names the servers whose links the test has changed, not those that stay disconnected', () => {
  const trace = new TestTraceBuilder(4);
  for (const [i, away] of [[0], [0, 1], [0]].entries()) {
    for (const from of [0, 1, 2, 3])
      for (const to of [0, 1, 2, 3])
        trace.add({ t: 100_000 * (i + 1), e: 'link', from, to, up: !away.includes(from) && !away.includes(to) });
  }
  const done = eventsOf(trace.open()).flatMap((e) =>
    e.type === 'CommandPerformed' ? `${e.command.type} ${e.nodes}` : [],
  );
  expect(done).toEqual(['disconnect n0', 'disconnect n1', 'connect n1']);
});
