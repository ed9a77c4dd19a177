// On every preset, a picture holds exactly the engine's causes, and the causes of a commit or an election hold a majority.

import { describe, expect, it } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../../../scripts/suites.ts';
import { loadJobBook } from '../../../content/books/books.ts';
import { PRESETS } from '../../../content/presets/presets.ts';
import { simulatedSource } from '../../../engine/timeline/source.ts';
import { createTimeline, stepCursor } from '../../../engine/timeline/timeline.ts';
import { explain } from '../../../engine/timeline/why.ts';
import type { Event } from '../../../model/event.ts';
import { DEFAULT_JOB } from '../../../model/jobs/mapreduce.ts';
import { parse } from '../../../scenario/parse.ts';
import type { Explanation } from '../../../wire/why.ts';
import { decisionAmong, markLabel } from '../../figures/eventLabel.ts';
import { layoutPicture } from './layoutPicture.ts';
import { checkMajority, checkPicture, membersOf } from './picture.fixture.ts';
import { pictureOf } from './picture.ts';

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

function runOf(text: string, steps: number) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const timeline = createTimeline(simulatedSource(parsed.scenario, undefined, BOOKS));
  const events: Event[] = [];
  for (let i = 0; i < steps && !timeline.place.world.director.ended; i++) events.push(...stepCursor(timeline));
  return { timeline, events };
}

/** Checks the last event of each kind in the first `steps` steps. */
function checkPreset(text: string, steps: number, isWanted: (event: Event) => boolean) {
  const { timeline, events } = runOf(text, steps);
  const kinds = new Map<string, Event>();
  for (const event of events.filter(isWanted)) kinds.set(`${event.type} ${membersOf(event).length > 0}`, event);
  expect(kinds.size).toBeGreaterThan(0);
  const hasBug = /\bbug\b|\brule\b/.test(text);
  for (const event of kinds.values()) {
    const explanation = explain(timeline, event) as Explanation;
    checkPicture(explanation);
    // Key events include some that caused nothing, such as the first of two votes.
    if (!explanation.keyEvents) checkMajority(explanation);
    if ('needed' in event && membersOf(event).length > 0 && !hasBug)
      expect(membersOf(event).length).toBeGreaterThanOrEqual(event.needed);
  }
}

describe.each(PRESETS.map(({ id, text }, i) => [id, text, i] as const))('the preset %s', (_, text, i) => {
  it('has right pictures of a commit and an election', longUnless(i % 16 === 0), () =>
    checkPreset(text, 250, (event) => membersOf(event).length > 0 || event.type === 'MessageDelivered'),
  );
  if (i % byBreadth({ sample: 3, full: 1 }) !== 0) return;
  it('has right pictures of every kind of event', LONG, () => checkPreset(text, 2000, () => true));
});

it('a refused vote is drawn with the vote that came first', () => {
  const { timeline, events } = runOf('raft 1\nnodes 3  seed 1\ntimeout n1, n2\nwait 100\nend\n', 50);
  const refusal = events.find((event) => event.type === 'VoteRefused' && event.node === 'n3') as Event;
  const { marks } = pictureOf(explain(timeline, refusal) as Explanation);
  expect(marks.filter(({ lane }) => lane === 'n3').map(({ main }) => main.type)).toEqual([
    'VoteGranted',
    'VoteRefused',
  ]);
});

it.each([
  ['crash leader', 'NodeCrashed'],
  ['partition leader | rest', 'MessageLost'],
])('an election after "%s" is drawn with what kept the heartbeats away', (command, type) => {
  const { timeline, events } = runOf(
    `raft 1\nnodes 3  seed 1\nawait leader\nwait 240\n${command}\nwait 400\nend\n`,
    300,
  );
  const candidate = events.find((event) => event.type === 'BecameCandidate' && event.term === 2) as Event;
  expect(pictureOf(explain(timeline, candidate) as Explanation).marks.map(({ main }) => main.type)).toContain(type);
});

it('a commit is drawn from the client’s call to the third copy, with the comparison at each mark', () => {
  const { timeline, events } = runOf(
    'raft 1\nnodes 5  clerks 1  seed 1\nawait leader\nwait 200\ncall c1 put x 1 via leader\nawait answered\nend\n',
    500,
  );
  const commit = events.findLast((event) => event.type === 'CommitAdvanced' && event.holders.length > 0) as Event;
  const { marks } = pictureOf(explain(timeline, commit) as Explanation);
  const decision = decisionAmong(marks.flatMap((mark) => mark.events));
  const labels = marks.map(({ main }) => markLabel(main, decision));
  expect(labels.map((label) => label?.verb).sort()).toEqual([
    'adds entry 2',
    'asks',
    'commits entry 2',
    'counts copies',
    'stores entry 2',
    'stores entry 2',
  ]);
  expect(labels[2]?.evidence).toMatchObject({ words: [{ text: 'logs match at 1' }] });
  expect(labels.slice(-2).map((label) => label?.evidence)).toEqual([
    { kind: 'tally', have: 2, of: 5 },
    { kind: 'tally', have: 3, of: 5 },
  ]);
});

it.each([4, 5])('an election counts votes out of all %d servers, as a commit counts copies', (of) => {
  const { timeline, events } = runOf(`raft 1\nnodes ${of}\ntimeout n1\nawait leader\nend\n`, 500);
  const won = events.find((event) => event.type === 'BecameLeader') as Event;
  const { marks } = pictureOf(explain(timeline, won) as Explanation);
  const labels = marks.map(({ main, voters }) => markLabel(main, null, voters));
  expect(labels.filter((label) => label?.evidence?.kind === 'tally')).toEqual([
    { verb: 'counts votes', evidence: { kind: 'tally', have: 2, of } },
    { verb: 'leads term 1', evidence: { kind: 'tally', have: 3, of } },
  ]);
});

it.each([326, 662])('in a picture %d px wide, a line ties each label to its own mark', (width) => {
  const { timeline, events } = runOf(
    'raft 1\ntimeout n1\nwait 200\ncrash n3, n4\ncall c1 put x 1 via n1\nawait answered\nend\n',
    500,
  );
  const commit = events.findLast((event) => event.type === 'CommitAdvanced' && event.holders.length > 0) as Event;
  const picture = pictureOf(explain(timeline, commit) as Explanation);
  const [label, name] = [
    { width: 112, height: 36 },
    { width: 50, height: 20 },
  ];
  const rows = picture.marks.map((_, i) => ({ y: 24 + 60 * i, label, name }));
  const { marks, labels, stems } = layoutPicture(picture, { width, rem: 16, rows });
  expect(stems.map(([start]) => start)).toEqual(marks);
  for (const [i, { x }] of labels.entries()) expect(Math.abs((stems[i]?.[1]?.x ?? 0) - x)).toBeCloseTo(57);
  // With enough room, the last lane's label stands in the margin, and on no other lane.
  const last = picture.marks.findIndex(({ lane }) => lane === 'n5');
  if (width > 600) expect(labels[last]?.x).toBeGreaterThan(marks[last]?.x ?? width);
});
