// A run that was recorded elsewhere goes through the same timeline as a simulated one.
import { describe, expect, it } from 'vitest';
import { jumpToNextMilestone, jumpToPreviousMilestone } from '../../engine/timeline/jump.ts';
import { findMessageEnd } from '../../engine/timeline/messageEnd.ts';
import { createTimeline, seek } from '../../engine/timeline/timeline.ts';
import { runToBreakpoint } from '../../engine/timeline/until.ts';
import { performUserCommand } from '../../engine/timeline/userCommands.ts';
import { explain } from '../../engine/timeline/why.ts';
import type { NodeId } from '../../model/base/ids.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { openRecordingText, smallCorrectTrace, TestTraceBuilder } from '../importers/traceSteps.fixture.ts';
import { recordedRun } from './recordedRun.ts';

const timelineOf = (trace: TestTraceBuilder) => createTimeline(recordedRun(trace.open()));
const raftOf = (world: World, id: NodeId) => (serversOf(world).find((node) => node.id === id) as ServerNode).raft;

describe('a recorded run', () => {
  it('can be moved to any instant and any step, and is the same every time', () => {
    const timeline = timelineOf(smallCorrectTrace());
    seek(timeline, { tick: 100_000 });
    const last = timeline.place.world;
    expect(raftOf(last, 'n0')).toMatchObject({ currentTerm: 1, votedFor: 'n0', commitIndex: 1, lastApplied: 1 });
    expect(last.ghost.groups[1]?.committed.root).toMatchObject([{ commitTerm: 1, entry: { index: 1 } }]);
    expect(raftOf(last, 'n2').log.entries.root).toMatchObject([{ index: 1, term: 1, op: { value: 'x' } }]);
    seek(timeline, { step: 1 });
    expect(raftOf(timeline.place.world, 'n0')).toMatchObject({ currentTerm: 0, log: { entries: { size: 0 } } });
    seek(timeline, { step: last.step });
    expect(timeline.place.world).toEqual(last);
  });

  it('has its messages on the bus from when they were sent until they arrived', () => {
    const timeline = timelineOf(smallCorrectTrace());
    while (timeline.place.world.bus.length === 0) seek(timeline, { step: timeline.place.world.step + 1 });
    const [envelope] = timeline.place.world.bus;
    expect(envelope).toMatchObject({ from: 'n0', to: 'n1', message: { type: 'RequestVote', lastLogIndex: 0 } });
    seek(timeline, { tick: envelope?.deliverAt ?? 0 });
    expect(timeline.place.world.bus).not.toContain(envelope);
  });

  it('leads to a message’s arrival beyond any horizon, and claims none that wasn’t recorded', () => {
    const args = { Term: 1, CandidateId: 0, LastLogIndex: 0, LastLogTerm: 0 };
    const trace = smallCorrectTrace().add({ e: 'call', id: 999, from: 0, to: 1, m: 'RequestVote', args });
    const whole = timelineOf(trace);
    seek(whole, { tick: 100_000 });
    const { events } = whole.window;
    const timeline = timelineOf(trace);
    const kinds = new Set();
    for (const sent of events) {
      if (sent.type !== 'MessageSent') continue;
      const arrival = events.find((event) => event.type === 'MessageDelivered' && event.envelope === sent.envelope);
      seek(timeline, { step: sent.step });
      const end = findMessageEnd(timeline, sent.envelope, 0);
      expect(end).toEqual(arrival ? { kind: 'step', step: arrival.step } : { kind: 'untold' });
      kinds.add(end.kind);
    }
    expect(kinds).toEqual(new Set(['step', 'untold']));
  });

  it('can be jumped through, both ways', () => {
    const timeline = timelineOf(smallCorrectTrace().elect(1, 2, [2], { index: 1, term: 1 }));
    const leaders = [];
    while (jumpToNextMilestone(timeline, ['leader'], 10_000)) leaders.push(timeline.window.events.at(-1));
    expect(leaders).toMatchObject([
      { type: 'BecameLeader', node: 'n0', term: 1, votes: ['n0', 'n1'] },
      { type: 'BecameLeader', node: 'n1', term: 2, votes: ['n1', 'n2'] },
    ]);
    expect(jumpToPreviousMilestone(timeline, ['commit'])).toBe(true);
    expect(timeline.window.events.at(-1)).toMatchObject({ type: 'CommitAdvanced', holders: ['n0', 'n1'], to: 1 });
  });

  it('can be searched for a condition', () => {
    const timeline = timelineOf(smallCorrectTrace());
    const condition = { kind: 'committed', key: null, value: 'x', servers: 3 } as const;
    expect(runToBreakpoint(timeline, [{ kind: 'condition', condition }], 10_000, () => true)).toBe(0);
  });

  it('tells why something happened', () => {
    const timeline = timelineOf(smallCorrectTrace());
    jumpToNextMilestone(timeline, ['commit'], 10_000);
    const { step, events } = { step: timeline.place.world.step, events: timeline.window.events };
    const commit = events.findLast((event) => event.type === 'CommitAdvanced');
    const chain = explain(timeline, { step, n: commit?.n ?? -1 })
      ?.causes.map(({ event }) => event.type)
      .reverse();
    expect(chain).toEqual([
      'CommitAdvanced',
      'MessageDelivered',
      'MessageSent',
      'AppendAccepted',
      'MessageDelivered',
      'MessageSent',
      'EntryProposed',
    ]);
  });

  const eventsOf = (trace: TestTraceBuilder) => {
    const timeline = timelineOf(trace);
    seek(timeline, { tick: 100_000 });
    return timeline.window.events;
  };

  it('gives no commit or proposal of other entries as the reason', () => {
    const trace = smallCorrectTrace();
    const y = trace.entry(1, 'y');
    trace.state(0, { log: { '@': `1-${y}` } }).append(0, 1, { term: 1, prev: 1, prevTerm: 1, log: `${y}` });
    const events = eventsOf(trace.add({ e: 'apply', n: 0, index: 2, command: 'y' }));
    const causeOfLast = (type: string) => {
      const { cause } = events.findLast((event) => event.type === type) ?? {};
      return events.find(({ step, n }) => step === cause?.step && n === cause.n)?.type;
    };
    expect([causeOfLast('EntryApplied'), causeOfLast('MessageSent')]).toEqual([undefined, 'BecameLeader']);
  });

  it('numbers entries as the log does, also if the service doesn’t count the program’s own entries', () => {
    const trace = new TestTraceBuilder().elect(0, 1, [1]);
    trace.entry(1, null);
    const x = trace.entry(1, 'x');
    trace.add({ e: 'start', n: 0, index: 1, term: 1, command: 'x' }).state(0, { log: { '@': `1-${x}` } });
    const events = eventsOf(trace.add({ e: 'apply', n: 0, index: 1, command: 'x' }));
    expect(events.flatMap((event) => ('entry' in event ? [[event.type, event.entry.index]] : []))).toEqual([
      ['EntryProposed', 2],
      ['EntryApplied', 2],
    ]);
  });

  it('of etcd counts votes, and doesn’t take whoever refuses last for the leader', () => {
    let ts = 0;
    const line = (name: string, role: string, term: number, answer?: { from: string; reject: boolean }) => {
      const msg = answer && { type: 'MsgVoteResp', to: '1', term, ...answer };
      const event = { name, nid: '1', role: `State${role}`, state: { term, vote: '1', commit: 0 }, log: 0, msg };
      return JSON.stringify({ ts: ++ts, tag: 'trace', event });
    };
    const text = [
      line('BecomeCandidate', 'Candidate', 1),
      ...['2', '3'].map((from) => line('ReceiveRequestVoteResponse', 'Candidate', 1, { from, reject: true })),
      line('BecomeFollower', 'Follower', 1),
      line('BecomeCandidate', 'Candidate', 2),
      line('ReceiveRequestVoteResponse', 'Candidate', 2, { from: '3', reject: false }),
      line('BecomeLeader', 'Leader', 2),
      line('BecomeFollower', 'Follower', 2),
    ].join('\n');
    const timeline = createTimeline(recordedRun(openRecordingText(text)));
    seek(timeline, { tick: 100_000 });
    expect(timeline.window.events.filter(({ type }) => /^Became(Leader|Follower)/.test(type))).toMatchObject([
      { reason: 'refused' },
      { votes: ['n1', 'n3'] },
      { reason: 'untold' },
    ]);
  });

  it('shows no leader of a term that it has only just learned of, and is about to follow', () => {
    const trace = smallCorrectTrace()
      .state(0, { currentTerm: 2, votedFor: -1 })
      .save(0)
      .state(0, { state: 'Follower' });
    expect(eventsOf(trace).filter(({ type }) => type === 'BecameLeader')).toMatchObject([{ term: 1 }]);
  });

  it('doesn’t credit a leader with a commit index that a restarted server has read from its disk', () => {
    const events = eventsOf(
      smallCorrectTrace()
        .boot(1, 2)
        .state(1, { currentTerm: 1, log: { '@': '1-2' }, commitIndex: 1 }),
    );
    expect(events.at(-1)?.type).toBe('NodeRestarted');
  });

  it('refuses commands, and says what to do instead', () => {
    const timeline = timelineOf(smallCorrectTrace());
    seek(timeline, { step: 8 });
    expect(performUserCommand(timeline, { type: 'heal' }, 500)).toEqual({ code: 'is-recording' });
    expect(timeline.branches).toHaveLength(1);
  });
});
