import { describe, expect, it } from 'vitest';
import type { Event, EventBody } from '../../../model/event.ts';
import type { Op } from '../../../model/kv/kv.ts';
import type { AppendEntriesReply } from '../../../model/raft/raft.ts';
import { DEFAULT_SETUP } from '../../../model/scenario/setup.ts';
import { violationOf } from '../../../model/violation.fixture.ts';
import { indexCatalogues } from '../../../translations/catalogue.ts';
import { withTranslation } from '../../../translations/translate.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { toPlainText } from '../../../wording/text/richText.ts';
import { entry, envelope } from '../../tests/sampleWorld.fixture.ts';
import {
  EMPTY_EVENT_LIST,
  type EventList,
  earlierPageStart,
  newestFirst,
  newestPageStart,
  ROWS_PER_PAGE,
  rowAfterKeyPress,
  updateEventList,
} from './eventList.ts';
import { availableTopics, DEFAULT_TOPICS, EVENT_TOPICS, eventRowStyle, isListed, topicOf } from './topics.ts';

let n = 0;
const event = (happening: EventBody): Event => ({ ...happening, at: 10, step: ++n, n: 0, cause: null });

const beat = {
  type: 'AppendEntries',
  term: 1,
  leaderId: 'n1',
  prevLogIndex: 3,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 3,
  refusals: 0,
} as const;
const reply: AppendEntriesReply = {
  type: 'AppendEntriesReply',
  term: 1,
  success: true,
  prevLogIndex: 3,
  matchIndex: 3,
  conflictIndex: 0,
  conflictTerm: 0,
  refusals: 0,
};
const sent = (message: Parameters<typeof envelope>[3]) =>
  event({ type: 'MessageSent', envelope: envelope('n1', 'n2', 5, message) });
// A crash that loses entries always has its own row.
const crash = () => event({ type: 'NodeCrashed', node: 'n1', lostEntries: 1 });
const write = () => event({ type: 'WriteDone', node: 'n1', lastIndex: 1, term: 1 });

describe('topics of events', () => {
  it('tell heartbeats and their answers from AppendEntries that carry something', () => {
    expect(topicOf(sent(beat))).toBe('heartbeats');
    expect(topicOf(sent(reply))).toBe('heartbeats');
    expect(topicOf(sent({ ...beat, entries: [entry(4, 1)] }))).toBe('messages');
    expect(topicOf(sent({ ...reply, matchIndex: 4 }))).toBe('messages');
    expect(topicOf(sent({ ...reply, success: false, matchIndex: 0 }))).toBe('messages');
  });
  it('never hide a wrong decision, and never fold it into another row', () => {
    const refusal = event({ type: 'RequestRefused', node: 'n1', clerk: 'c1', requestId: 1, leaderId: null });
    const wrong = { ...refusal, step: ++n, wrong: { node: 'n1', kind: 'extra' } } as const;
    expect([isListed(refusal, []), isListed(wrong, []), eventRowStyle(wrong)]).toEqual([false, true, 'wrong']);
    const { rows } = updateEventList(EMPTY_EVENT_LIST, [refusal, wrong, refusal], DEFAULT_TOPICS);
    expect(rows.map(({ events }) => events.length)).toEqual([2, 1]);
  });
  it('are those that the world has to do with', () => {
    const ids = (shards: number) => availableTopics({ ...DEFAULT_SETUP, shards }).map(({ id }) => id);
    expect(ids(0)).not.toContain('shards');
    expect(ids(10)).toContain('shards');
    expect(ids(10)).not.toContain('tasks');
  });
  it('tell the hand-over of shards from what else a log carries', () => {
    const result = { ok: true, value: null };
    const applied = (op: Op) =>
      event({ type: 'EntryApplied', node: 'n1', entry: entry(4, 1, op), result, repeated: false });
    expect(topicOf(applied({ type: 'deleteShard', num: 2, shard: 3 }))).toBe('shards');
    expect(topicOf(applied({ type: 'noop' }))).toBe('replication');
  });
  it('leave out what each single server does, until the reader asks for it', () => {
    const applied = { ...crash(), type: 'EntryApplied', entry: entry(1, 1) } as Event;
    expect(isListed(applied, DEFAULT_TOPICS)).toBe(false);
    expect(isListed(applied, [...DEFAULT_TOPICS, 'details'])).toBe(true);
    expect(isListed(applied, ['details'])).toBe(false);
  });
  it('list a heartbeat that somebody dropped by hand, but not one that a cut link lost', () => {
    const lost = (reason: 'cut' | 'dropped') =>
      event({ type: 'MessageLost', envelope: envelope('n1', 'n2', 5, beat), reason });
    expect(isListed(lost('dropped'), DEFAULT_TOPICS)).toBe(true);
    expect(isListed(lost('cut'), DEFAULT_TOPICS)).toBe(false);
  });
  it('list broken invariants and captions whatever is chosen', () => {
    const broken = event({
      type: 'InvariantViolated',
      violation: violationOf({ invariant: 'I1' }),
    });
    expect(isListed(broken, [])).toBe(true);
    expect(eventRowStyle(broken)).toBe('alarm');
    expect(isListed(event({ type: 'NoteShown', text: 'a', line: 1 }), [])).toBe(true);
    expect(eventRowStyle(crash())).toBe('plain');
    expect(eventRowStyle(event({ type: 'ExpectationFailed', line: 3, problem: { code: 'let' } }))).toBe('failed');
  });
  it('do not list a command beside the event it leads to', () => {
    const performed = (type: 'crash' | 'wipe') =>
      event({ type: 'CommandPerformed', command: { type, nodes: [] }, nodes: [], line: 0 });
    const all = EVENT_TOPICS.map((topic) => topic.id);
    expect(isListed(performed('crash'), all)).toBe(false);
    expect(isListed(performed('wipe'), all)).toBe(true);
  });
});

describe('the listing', () => {
  const eventsOf = ({ rows }: EventList) => rows.flatMap(({ events }) => events);
  it('grows by looking at the new events alone, and equals the filtered whole', () => {
    const first = [crash(), write(), crash()];
    const a = updateEventList(EMPTY_EVENT_LIST, first, DEFAULT_TOPICS);
    const more = [...first, write(), crash()];
    const b = updateEventList(a, more, DEFAULT_TOPICS);
    expect(eventsOf(b)).toEqual(more.filter((e) => isListed(e, DEFAULT_TOPICS)));
    expect(eventsOf(b)).toHaveLength(3);
  });
  it('keeps its rows when nothing new is listed', () => {
    const first = [crash()];
    const a = updateEventList(EMPTY_EVENT_LIST, first, DEFAULT_TOPICS);
    expect(updateEventList(a, [...first, write()], DEFAULT_TOPICS).rows).toBe(a.rows);
    expect(updateEventList(a, first, DEFAULT_TOPICS)).toBe(a);
  });
  it('begins anew for other topics, for another branch and after a seek back', () => {
    const first = [crash(), write(), crash()];
    const a = updateEventList(EMPTY_EVENT_LIST, first, DEFAULT_TOPICS);
    expect(eventsOf(updateEventList(a, first, ['machinery']))).toEqual([first[1]]);
    expect(eventsOf(updateEventList(a, first.slice(0, 1), DEFAULT_TOPICS))).toEqual([first[0]]);
    const other = [crash(), crash(), crash(), crash()];
    expect(eventsOf(updateEventList(a, other, DEFAULT_TOPICS))).toEqual(other);
  });
  it('folds the messages that are lost after each fault into one line, so that other events stay in sight', () => {
    const entries = { ...beat, entries: [entry(4, 1)] };
    const lost = (to: string, reason: 'down' | 'dropped' = 'down') =>
      event({ type: 'MessageLost', envelope: envelope('n1', to, 5, entries), reason });
    const first = [crash(), lost('n2'), lost('n3')];
    const more = [...first, ...Array.from({ length: 40 }, (_, i) => lost(i % 2 ? 'n2' : 'n3')), crash(), lost('n2')];
    const grown = updateEventList(updateEventList(EMPTY_EVENT_LIST, first, DEFAULT_TOPICS), more, DEFAULT_TOPICS);
    expect(grown.rows.map(({ events }) => [events[0].type, events.length - 1])).toEqual([
      ['NodeCrashed', 0],
      ['MessageLost', 41],
      ['NodeCrashed', 0],
      ['MessageLost', 0],
    ]);
    expect(grown.rows[1]?.events).toEqual(more.slice(1, -2));
    expect(grown).toEqual(updateEventList(EMPTY_EVENT_LIST, more, DEFAULT_TOPICS));
    const byHand = [lost('n2', 'dropped'), lost('n2', 'dropped')];
    expect(updateEventList(EMPTY_EVENT_LIST, byHand, DEFAULT_TOPICS).rows).toHaveLength(2);
    const eachSent = updateEventList(EMPTY_EVENT_LIST, [lost('n2'), lost('n2')], ['faults', 'messages']);
    expect(eachSent.rows).toHaveLength(2);
  });
  it('leaves out a caption that says what is already listed for its instant', () => {
    const note = (text: string) => event({ type: 'NoteShown', text, line: 1 });
    const down = crash();
    const telling = toPlainText(describeEvent(down));
    const events = [down, note(telling), note('Now the others elect a leader.')];
    expect(eventsOf(updateEventList(EMPTY_EVENT_LIST, events, DEFAULT_TOPICS))).toEqual([down, events[2]]);
    const later = { ...note(telling), at: 20 };
    expect(eventsOf(updateEventList(EMPTY_EVENT_LIST, [down, later], DEFAULT_TOPICS))).toEqual([down, later]);
  });
  it('leaves such a caption out whether it is in English or in the reader’s language', () => {
    const down = crash();
    const events = [down, event({ type: 'NoteShown', text: toPlainText(describeEvent(down)), line: 1 })];
    const texts = indexCatalogues([{ events: { '{node} **crashes**.': '{node} **崩溃了**。' } }]);
    withTranslation({ language: 'zh-Hans', texts, scenarios: new Map() }, () => {
      events.push(event({ type: 'NoteShown', text: 'n1 崩溃了。', line: 2 }));
      expect(eventsOf(updateEventList(EMPTY_EVENT_LIST, events, DEFAULT_TOPICS))).toEqual([down]);
    });
  });
  it('says that it was the script that crashed a server, once the user has given a command', () => {
    const command = (line: number) =>
      event({ type: 'CommandPerformed', command: { type: 'crash', nodes: [] }, nodes: ['n1'], line });
    const events = [command(3), crash(), command(0), crash(), command(5), crash()];
    const [, first, , byHand, script, second] = events;
    expect(eventsOf(updateEventList(EMPTY_EVENT_LIST, events, DEFAULT_TOPICS))).toEqual([
      first,
      byHand,
      script,
      second,
    ]);
    const begun = updateEventList(EMPTY_EVENT_LIST, events.slice(0, 4), DEFAULT_TOPICS);
    expect(eventsOf(updateEventList(begun, events, DEFAULT_TOPICS))).toEqual([first, byHand, script, second]);
  });
  it('puts the newest rows into the page, and earlier ones as they are asked for', () => {
    const { rows } = updateEventList(EMPTY_EVENT_LIST, Array.from({ length: ROWS_PER_PAGE + 5 }, write), ['machinery']);
    const oldest = newestPageStart(rows.length, 480);
    expect(newestFirst(rows, oldest)).toHaveLength(20);
    expect(newestFirst(rows, oldest)[0]).toBe(rows[ROWS_PER_PAGE + 4]);
    expect(newestFirst(rows, earlierPageStart(oldest))).toHaveLength(ROWS_PER_PAGE + 5);
    expect(newestPageStart(3, 480)).toBe(0);
  });
});

describe('keys in the list of events', () => {
  it('go from row to row, by tens, and to either end', () => {
    const to = (here: number, ...keys: readonly string[]) => keys.map((key) => rowAfterKeyPress(key, here, 30));
    expect(to(-1, 'ArrowDown', 'ArrowUp')).toEqual([0, 0]);
    expect(to(4, 'ArrowDown', 'ArrowUp', 'PageDown', 'PageUp', 'Home', 'End')).toEqual([5, 3, 14, 0, 0, 29]);
    expect(to(29, 'ArrowDown', 'PageDown')).toEqual([29, 29]);
    expect(to(4, 'ArrowLeft', 'Enter', 'x')).toEqual([null, null, null]);
  });
});
