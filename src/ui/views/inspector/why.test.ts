import { beforeAll, describe, expect, it } from 'vitest';
import type { Event, EventBody } from '../../../model/event.ts';
import { eventProcess } from '../../../model/eventTraits.ts';
import type { Message } from '../../../model/network/message.ts';
import { eventsOfStep } from '../../../model/stepEvents.ts';
import { SAMPLE_EVENTS, wordSampleFinding } from '../../../wording/events/sampleEvents.fixture.ts';
import { whyQuestion } from '../../../wording/events/whyQuestion.ts';
import { MESSAGE_FIXTURES } from '../../../wording/text/sampleMessages.fixture.ts';
import { entry, envelope, HEARTBEAT, vote, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { eventToExplain } from './why.ts';

beforeAll(wordSampleFinding);

const at = (step: number, n: number, happening: EventBody): Event => ({
  ...happening,
  at: step * 10,
  step,
  n,
  cause: null,
});
const match = (to: number): EventBody => ({
  type: 'MatchAdvanced',
  node: 'n1',
  rule: 'advanceMatch',
  follower: 'n2',
  from: to - 1,
  to,
});
const commit = (to: number): EventBody => ({
  type: 'CommitAdvanced',
  node: 'n1',
  rule: 'advanceCommit',
  from: to - 1,
  to,
  term: 1,
  currentTerm: 1,
  holders: [],
  needed: 2,
  voters: 3,
});
const applied = (index: number): EventBody => ({
  type: 'EntryApplied',
  node: 'n1',
  entry: entry(index, 1),
  result: null,
  repeated: false,
});
const accepted = (count: number): EventBody => ({
  type: 'AppendAccepted',
  node: 'n2',
  rule: 'acceptAppend',
  leader: 'n1',
  prevLogIndex: 1,
  prevLogTerm: 1,
  count,
  added: count,
  matchIndex: 1 + count,
});
const toHeartbeat: Message = {
  type: 'AppendEntriesReply',
  term: 1,
  success: true,
  prevLogIndex: 1,
  matchIndex: 1,
  conflictIndex: 0,
  conflictTerm: 0,
  refusals: 0,
};
const reply = envelope('n2', 'n1', 20, { ...toHeartbeat, matchIndex: 2 });
const world = worldOf();
const about = (events: readonly Event[], selection: Parameters<typeof eventToExplain>[1]) => {
  const found = eventToExplain(events, selection, world);
  return found && `${found.type} ${found.step}`;
};

describe('what "why?" is asked about', () => {
  const events = [
    at(1, 0, accepted(1)),
    at(2, 0, match(2)),
    at(2, 1, commit(2)),
    at(2, 2, applied(2)),
    at(3, 0, accepted(0)),
  ];
  it('is the weightiest decision of the latest step that says something about a server', () => {
    expect(about(events, { kind: 'node', id: 'n1' })).toBe('CommitAdvanced 2');
  });
  it('is a mere consequence only where no decision is known', () => {
    expect(about([...events, at(4, 0, applied(3))], { kind: 'node', id: 'n1' })).toBe('CommitAdvanced 2');
    expect(about([at(2, 2, applied(2)), at(4, 0, applied(3))], { kind: 'node', id: 'n1' })).toBe('EntryApplied 4');
  });
  it('is no heartbeat', () => expect(about(events, { kind: 'node', id: 'n2' })).toBe('AppendAccepted 1'));
  it('is nothing where nothing is known', () => expect(about(events, { kind: 'node', id: 'n3' })).toBeNull());
  it('is of an entry the event that touched its index', () => {
    expect(about(events, { kind: 'entry', node: 'n1', index: 2 })).toBe('CommitAdvanced 2');
    expect(about(events, { kind: 'entry', node: 'n1', index: 3 })).toBeNull();
    expect(about(events, { kind: 'entry', node: 'n2', index: 2 })).toBe('AppendAccepted 1');
  });
  it('is of a message its loss', () => {
    const sent = at(5, 0, { type: 'MessageSent', envelope: reply });
    const lost = at(6, 0, { type: 'MessageLost', envelope: reply, reason: 'cut' });
    expect(about([sent, lost], { kind: 'message', id: 'n2>n1@20' })).toBe('MessageLost 6');
    expect(about([sent, lost], { kind: 'link', from: 'n2', to: 'n1' })).toBe('MessageLost 6');
    expect(about([sent, lost], { kind: 'link', from: 'n1', to: 'n2' })).toBe('MessageLost 6');
    expect(about([sent, lost], { kind: 'link', from: 'n1', to: 'n3' })).toBeNull();
  });
  it.each([
    [{ type: 'MessageDelayed', envelope: reply, by: 50 }, 'Why was this message delayed?'],
    [{ type: 'MessageHeld', envelope: reply }, 'Why was this message held?'],
    [{ type: 'MessageDelivered', envelope: reply }, 'Why did n1 get this message?'],
  ] as const)('is of a message its sending, whatever happened on its way: %#', (body, question) => {
    const [sent, later] = [at(5, 0, { type: 'MessageSent', envelope: reply }), at(6, 0, body)];
    expect(about([sent, later], { kind: 'message', id: 'n2>n1@20' })).toBe('MessageSent 5');
    expect(whyQuestion(later)).toBe(question);
  });
  it('is of a copy its duplication', () => {
    const copy = at(6, 0, { type: 'MessageDuplicated', envelope: { ...reply, copy: 1 } });
    expect(about([copy], { kind: 'message', id: 'n2>n1@20*1' })).toBe('MessageDuplicated 6');
    expect(whyQuestion(copy)).toBe('Why was this message duplicated?');
  });
  it('is put as a question', () => {
    expect(whyQuestion(at(2, 1, commit(6)))).toBe('Why did n1 commit entry 6?');
    expect(whyQuestion(at(1, 0, accepted(0)))).toBe('Why was this heartbeat accepted?');
  });
  it('calls a message what its title calls it', () => {
    const sent = (message: Message) => whyQuestion(at(5, 0, { type: 'MessageSent', envelope: { ...reply, message } }));
    expect(sent(HEARTBEAT)).toBe('Why was this heartbeat sent?');
    expect(sent(vote(2))).toBe('Why was this message sent?');
    const replies = MESSAGE_FIXTURES.filter(({ type }) => type.endsWith('Reply'));
    expect([...new Set([...replies, toHeartbeat].map(sent))]).toEqual(['Why was this reply sent?']);
  });
  it('names what it asks about, because a lost message is also told of where a link is selected', () => {
    const lost = at(6, 0, { type: 'MessageLost', envelope: reply, reason: 'cut' });
    expect(whyQuestion(lost)).toBe('Why was the AppendEntriesReply from n2 to n1 lost at 0.060 s?');
  });
  it('is put so that it stays true when the server runs again, or another leads: only a broken rule stays broken', () => {
    const present = SAMPLE_EVENTS.filter((event) => /^Why (is|isn’t|are) /.test(whyQuestion(event)));
    expect([...new Set(present.map(({ type }) => type))]).toEqual(['InvariantViolated']);
  });
});

describe('the events of a step', () => {
  const events = [at(1, 0, match(1)), at(2, 0, match(2)), at(2, 1, commit(2)), at(4, 0, match(3))];
  it('are found in the middle, at the end, and not where there is none', () => {
    expect(eventsOfStep(events, 2)).toEqual([events[1], events[2]]);
    expect(eventsOfStep(events, 4)).toEqual([events[3]]);
    expect(eventsOfStep(events, 3)).toEqual([]);
  });
  it('happened at a place', () => {
    expect(eventProcess(at(5, 0, { type: 'MessageSent', envelope: reply }))).toBe('n2');
    expect(eventProcess(at(5, 0, { type: 'MessageDelivered', envelope: reply }))).toBe('n1');
    expect(eventProcess(at(5, 0, { type: 'NoteShown', text: '', line: 1 }))).toBeNull();
  });
});
