// A recording that lacks a field: nothing is made up in its place, and a correct Raft isn't accused of anything.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Event } from '../../model/event.ts';
import { type Corrections, missingState } from '../../model/recording.ts';
import type { Recording } from '../../trace/recording.ts';
import { linesOf, openBytes, openText, smallRun } from '../../trace/trace.fixture.ts';
import { judge } from './judge.ts';
import { recordedRun } from './recordedRun.ts';

function eventsOf(recording: Recording): Event[] {
  const run = recordedRun(recording);
  let world = run.start;
  return recording.steps.flatMap(() => {
    const next = run.step(world);
    world = next.world;
    return next.events;
  });
}

const leadersIn = (recording: Recording) =>
  eventsOf(recording).flatMap((event) => (event.type === 'BecameLeader' ? [`${event.node}@${event.term}`] : []));

function brokenRules(recording: Recording): string[] {
  const work = judge(recording);
  let next = work.next();
  while (!next.done) next = work.next();
  return next.value.filter(({ kind }) => kind === 'rule').map(({ title }) => title);
}

describe.each(['ok-agreement', 'ok-restart', 'ok-snapshot', 'ok-unreliable'])('%s', (name) => {
  const bytes = readFileSync(new URL(`../../trace/testdata/${name}.ndjson.gz`, import.meta.url));
  const open = (corrections: Corrections = {}) => openBytes(bytes, corrections);

  it('breaks no rule, whichever field is missing', () => {
    const accused = open().fields.flatMap(({ key }) =>
      brokenRules(open({ [key]: null })).map((rule) => `${key}: ${rule}`),
    );
    expect(accused).toEqual([]);
  });

  it('says which part of the state is missing', () => {
    const keys = ['none', 'server.currentTerm', 'server.votedFor', 'server.log', 'entry.term'];
    const missing = keys.map((key) => missingState(open({ [key]: null }).untold).join());
    expect(missing).toEqual(['', 'terms', 'votes', 'logs', 'logs']);
  });

  it('has the same leaders in the same terms without currentTerm', () => {
    expect(leadersIn(open({ 'server.currentTerm': null }))).toEqual(leadersIn(open()));
  });

  it('explains no decision by a log that it doesn’t have', () => {
    const isAboutLog = (event: Event) =>
      'ownLog' in event || 'ownTerm' in event || ('lastLog' in event && event.lastLog);
    expect(eventsOf(open()).some(isAboutLog)).toBe(true);
    expect(eventsOf(open({ 'server.log': null })).filter(isAboutLog)).toEqual([]);
  });
});

it('knows who leads which term from messages alone', () => {
  const recording = openText(linesOf(smallRun().lines.filter(({ e }) => e !== 'state')));
  expect(leadersIn(recording)).toEqual(['n0@1']);
  expect(missingState(recording.untold)).toEqual(['terms', 'votes', 'logs']);
});
