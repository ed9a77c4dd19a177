// Why a group gets nowhere. recorder/explain.test.ts has more cases, from a real Raft.
import { describe, expect, it } from 'vitest';
import { smallRun, type TraceObject, TraceWriter } from '../import/trace.fixture.ts';
import { explained, NO_AGREEMENT, NO_LEADER, repeat, told } from './failed.fixture.ts';

const cut = (trace: TraceWriter, n: number) => {
  for (const other of [0, 1, 2].filter((one) => one !== n))
    trace.add({ e: 'link', from: n, to: other, up: false }).add({ e: 'link', from: other, to: n, up: false });
  return trace;
};

const stand = (trace: TraceWriter, n: number, term: number) =>
  trace.state(n, { currentTerm: term, votedFor: n, state: 'Candidate' }).save(n);

const ballot = (n: number, term: number, last = 0) => ({
  Term: term,
  CandidateId: n,
  LastLogIndex: last,
  LastLogTerm: last,
});

let lost = 1_000_000;
const lose = (trace: TraceWriter, from: number, to: number, m: string, args: TraceObject) =>
  trace.add({ e: 'call', id: lost++, from, to, m, args });

/** For three seconds, the leader n0 of term 1 sends heartbeats that are accepted. */
function beat(trace: TraceWriter, followers = [1, 2], args: { prev?: number; commit?: number; term?: number } = {}) {
  const { prev = 1, commit = 1, term = 1 } = args;
  repeat(30, () => {
    for (const to of followers)
      trace.reply(trace.append(0, to, { term, prev, prevTerm: Math.min(prev, 1), commit }), {
        Term: term,
        Success: true,
      });
    trace.wait(100);
  });
  return trace;
}

/** After the small run, n0 takes a second command, which the followers in `stored` get. */
function second(...stored: number[]) {
  const trace = smallRun();
  const y = trace.entry(1, 'y');
  trace.state(0, { log: { '@': `1-${y}` } }).save(0);
  trace.add({ e: 'start', n: 0, index: 2, term: 1, command: 'y' });
  for (const to of stored) {
    const id = trace.append(0, to, { term: 1, prev: 1, prevTerm: 1, log: `${y}`, commit: 1 });
    trace.state(to, { log: { '@': `1-${y}` } }).save(to);
    trace.reply(id, { Term: 1, Success: true });
  }
  return { trace, y };
}

describe('without a leader, the explanation names', () => {
  it('timers that never run out, and doesn’t open at the beginning', () => {
    const trace = cut(smallRun(), 0).wait(3000).add({ e: 'note', text: 'still here' });
    const explanation = explained(trace, NO_LEADER);
    expect(told(explanation)).toMatch(/^cause: Nobody starts an election\. n1 and n2 .* for 3\.00 s/);
    expect(explanation.step).toBeGreaterThan(30);
  });

  it('votes that are split again and again', () => {
    const trace = cut(new TraceWriter(), 2);
    repeat(6, (i) => {
      stand(stand(trace.wait(300), 0, i + 1), 1, i + 1);
      for (const n of [0, 1])
        trace.reply(trace.call(n, 1 - n, 'RequestVote', ballot(n, i + 1)), { Term: i + 1, VoteGranted: false });
    });
    const explanation = explained(trace, NO_LEADER);
    expect(told(explanation)).toMatch(/^cause: The votes are split.* In 6 of 6 terms.* after 312 ms/);
    expect(explanation.signs[0]?.facts).toMatchObject({ code: 'elections-fail', outcomes: [['voted', 12]] });
  });

  it('votes that are refused for no reason, where they are refused', () => {
    const trace = cut(smallRun(), 0);
    repeat(6, (i) => {
      const id = stand(trace.wait(300), 1, i + 2).call(1, 2, 'RequestVote', ballot(1, i + 2, 1));
      trace
        .state(2, { currentTerm: i + 2 })
        .save(2)
        .reply(id, { Term: i + 2, VoteGranted: false });
    });
    expect(explained(trace, NO_LEADER).cause).toMatchObject({ facts: { node: 'n2', candidate: 'n1' } });
  });

  it('candidates that don’t wait for their votes', () => {
    const trace = cut(new TraceWriter(), 2);
    repeat(20, (i) => {
      const id = stand(trace, 0, i + 1).call(0, 1, 'RequestVote', ballot(0, i + 1));
      trace.state(1, { currentTerm: i + 1, votedFor: 0 }).save(1);
      trace.add({ e: 'reply', id, is: { Term: i + 1, VoteGranted: true } });
      if (i > 0) trace.add({ e: 'back', id: id - 1, ok: true });
      trace.wait(60);
    });
    expect(told(explained(trace, NO_LEADER))).toMatch(/^cause: Candidates give up.* after 6\d ms/);
  });

  it('no cause if the network loses the requests', () => {
    const trace = new TraceWriter();
    repeat(6, (i) => {
      stand(trace.wait(300), 0, i + 1);
      for (const to of [1, 2]) lose(trace, 0, to, 'RequestVote', ballot(0, i + 1));
    });
    expect(told(explained(trace, NO_LEADER))).toMatch(
      /^sign: Elections without a winner.* 6 elections.* 12 not answered/,
    );
  });

  it('nothing if the test lets no majority talk', () => {
    const trace = cut(cut(smallRun(), 0), 1).wait(3000).add({ e: 'note', text: 'still here' });
    expect(explained(trace, NO_LEADER)).toMatchObject({ cause: null, signs: [], ruledOut: [] });
  });

  it('a leader that denies it', () => {
    const trace = beat(smallRun().add({ e: 'says', n: 0, term: 1, leader: false }));
    expect(told(explained(trace, NO_LEADER))).toMatch(/^cause: The leader doesn’t say that it leads\. n0/);
  });
});

describe('when the term changes, the explanation names', () => {
  const CHANGED = 'term changed too often';
  const last = { index: 1, term: 1 };

  it('a follower that has just heard the leader', () => {
    const trace = beat(smallRun());
    trace.reply(trace.append(0, 1, { term: 1, prev: 1, prevTerm: 1, commit: 1 }), { Term: 1, Success: true });
    expect(told(explained(trace.wait(20).elect(1, 2, [2, 0], last), CHANGED))).toMatch(
      /^cause: A follower stands.* only 2\d ms/,
    );
  });

  it('a leader that has been silent', () => {
    const trace = beat(smallRun()).wait(400).elect(1, 2, [2, 0], last);
    expect(told(explained(trace, CHANGED))).toMatch(
      /^cause: Heartbeats are too rare.* n0 sent n1 nothing for 5\d\d ms/,
    );
  });

  it('no cause if the heartbeats were lost', () => {
    const trace = beat(smallRun());
    repeat(4, () => lose(trace, 0, 1, 'AppendEntries', { Term: 1, PrevLogIndex: 1, PrevLogTerm: 1 }).wait(100));
    expect(told(explained(trace.elect(1, 2, [2, 0], last), CHANGED))).toMatch(/^sign: No leader stays.* lost 4 of/);
  });

  it('a leader that steps down by itself, or doesn’t announce itself', () => {
    expect(told(explained(smallRun().state(0, { state: 'Follower' }), CHANGED))).toMatch(/^cause: A leader steps down/);
    const quiet = new TraceWriter().elect(0, 1, [1]).wait(100).add({ e: 'says', n: 2, term: 0, leader: false });
    expect(told(explained(quiet, 'servers disagree on term'))).toMatch(/^cause: A new leader doesn’t announce itself/);
  });
});

describe('with a leader, the explanation names', () => {
  it('a follower that it has forgotten', () => {
    const { trace } = second(1);
    trace.state(0, { commitIndex: 2 });
    expect(told(explained(beat(trace, [1], { prev: 2 }), NO_AGREEMENT))).toMatch(
      /^cause: The leader has stopped sending.* n0 sent n2 nothing/,
    );
  });

  it('refusals of the same request, between heartbeats that always fit', () => {
    const { trace } = second(1);
    repeat(20, () => {
      for (const to of [1, 2]) trace.reply(trace.wait(50).append(0, to, { term: 1 }), { Term: 1, Success: true });
      trace.reply(trace.append(0, 2, { term: 1, prev: 2, prevTerm: 1 }), { Term: 1, Success: false });
    });
    expect(told(explained(trace, NO_AGREEMENT))).toMatch(
      /^cause: The leader asks for the same place.* n2 refused 20 requests/,
    );
    // If prevLogIndex can't be read, nothing says that it's the same.
    for (const { args } of trace.lines) Object.assign(args ?? {}, { PrevLogIndex: undefined });
    expect(told(explained(trace, NO_AGREEMENT))).not.toMatch(/same place/);
  });

  it('an entry that is never sent', () => {
    expect(told(explained(beat(second().trace), NO_AGREEMENT))).toMatch(
      /^cause: The leader doesn’t send an entry\. n1 lacks n0’s entry 2/,
    );
  });

  it('a follower that doesn’t keep what it accepts', () => {
    const { trace, y } = second();
    repeat(15, () => {
      for (const to of [1, 2])
        trace.reply(trace.wait(50).append(0, to, { term: 1, prev: 1, prevTerm: 1, log: `${y}`, commit: 1 }), {
          Term: 1,
          Success: true,
        });
    });
    expect(explained(trace, NO_AGREEMENT).cause).toMatchObject({
      facts: { code: expect.stringMatching(/not-kept|without-storing/) },
    });
  });

  it('only the follower, if the requests to it are lost', () => {
    const { trace } = second();
    repeat(15, () => {
      for (const to of [1, 2])
        lose(trace.wait(50), 0, to, 'AppendEntries', { Term: 1, PrevLogIndex: 1, PrevLogTerm: 1 });
    });
    expect(told(explained(trace, NO_AGREEMENT))).toMatch(/^sign: A follower doesn’t catch up.* no reply to 15/);
  });

  it('an entry that a majority has, and what is ruled out', () => {
    const explanation = explained(beat(second(1, 2).trace, [1, 2], { prev: 2 }), NO_AGREEMENT);
    expect(told(explanation)).toMatch(/^cause: A majority has an entry.* n0, n1 and n2 have entry 2.* stays at 1/);
    expect(explanation.ruledOut).toEqual(['election', 'replication', 'apply']);
  });

  it('old entries that wait for one of the leader’s term', () => {
    const trace = second(1, 2).trace.elect(0, 2, [1, 2], { index: 2, term: 1 });
    expect(told(explained(beat(trace, [1, 2], { prev: 2, term: 2 }), 'Put did not complete'))).toMatch(
      /^cause: The leader has no entry of its own term.* entry 2 .* term 2/,
    );
  });

  it('an entry that isn’t applied, also if the test has cleaned up since', () => {
    const { trace } = second(1, 2);
    for (const n of [0, 1, 2]) trace.state(n, { commitIndex: 2 });
    for (const n of [0, 1]) trace.add({ e: 'apply', n, index: 2, command: 'y' });
    cut(beat(trace, [1, 2], { prev: 2, commit: 2 }), 2).add({ e: 'crash', n: 2 });
    expect(told(explained(trace, NO_AGREEMENT))).toMatch(
      /^cause: Committed entries aren’t applied\. n2 .* after index 1/,
    );
  });

  it('nothing if all is well, and then opens at the failure', () => {
    const trace = beat(smallRun());
    const ruledOut = ['election', 'replication', 'commit', 'apply'];
    expect(explained(trace, NO_AGREEMENT)).toMatchObject({
      cause: null,
      signs: [],
      ruledOut,
      step: trace.open().steps.length,
    });
  });
});
