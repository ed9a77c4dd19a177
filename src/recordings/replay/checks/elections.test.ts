// Votes, terms and restarts in small traces. recorder/bugs.test.ts has the bugs that a running Raft shows at once.
import { describe, expect, it } from 'vitest';
import { smallRun, type TraceWriter } from '../../import/trace.fixture.ts';
import { askVote, codesOf, infoOf, logOf, stand, X } from './scenes.fixture.ts';

/** n1 stands in these terms, and n2 refuses although their logs are equal. */
function refusals(terms: readonly number[], trace = smallRun()): TraceWriter {
  for (const term of terms) {
    const id = askVote(stand(trace, 1, term), 1, 2, term);
    trace
      .state(2, { currentTerm: term, votedFor: -1, state: 'Follower' })
      .save(2)
      .reply(id, { Term: term, VoteGranted: false });
  }
  return trace;
}

describe('a refused vote', () => {
  it('is a hint at first, and a broken rule when elections keep failing', () => {
    expect(codesOf(refusals([2]))).toEqual(['hint vote-refused']);
    expect(codesOf(refusals([2, 3, 4]))).toEqual(['rule vote-refused']);
  });

  it('has to happen several times if states may be told late', () => {
    expect(codesOf(refusals([2]), false)).toEqual([]);
    expect(codesOf(refusals([2, 3, 4]), false)).toEqual(['rule vote-refused']);
  });

  it('is found by the voter’s own requests if logs can’t be read', () => {
    const trace = stand(smallRun(), 2, 2);
    trace.reply(askVote(trace, 2, 0, 2), { Term: 2, VoteGranted: false }, false);
    refusals([3, 4, 5], trace);
    for (const line of trace.lines) if (line.e === 'entry') Object.assign(line, { is: null });
    expect(codesOf(trace)).toContain('rule vote-refused');
  });

  it('is right just after a leader’s message', () => {
    const trace = smallRun().state(1, { currentTerm: 2, votedFor: 1, state: 'Candidate' }).save(1);
    trace.reply(askVote(trace, 1, 2, 2), { Term: 1, VoteGranted: false });
    expect(codesOf(trace)).toEqual([]);
  });

  it('is right if a handler that runs at the same time has given the vote away', () => {
    const trace = stand(stand(smallRun(), 0, 2), 1, 2);
    const [first, second] = [askVote(trace, 0, 2, 2), askVote(trace, 1, 2, 2)];
    trace.state(2, { currentTerm: 2, votedFor: 0 }).save(2);
    trace.reply(second, { Term: 2, VoteGranted: false }).reply(first, { Term: 2, VoteGranted: true });
    expect(codesOf(trace)).toEqual([]);
  });

  it('is no finding in a PreVote', () => {
    const trace = smallRun().wait(2000);
    const args = { Term: 2, CandidateId: 1, LastLogIndex: 1, LastLogTerm: 1 };
    for (const VoteGranted of [false, true]) trace.reply(trace.call(1, 2, 'PreVote', args), { Term: 1, VoteGranted });
    expect(codesOf(trace)).toEqual([]);
  });
});

describe('a candidate’s description of its log', () => {
  it('may give the length in place of the last index', () => {
    expect(codesOf(smallRun().elect(1, 2, [2], { index: 2, term: 1 }))).toEqual([]);
  });

  it('needs a last term, even if logs can’t be read', () => {
    const trace = smallRun();
    for (const term of [2, 3, 4]) askVote(stand(trace, 1, term), 1, 2, term, { index: 1, term: 0 });
    for (const line of trace.lines) if (line.e === 'entry') Object.assign(line, { is: null });
    expect(codesOf(trace)[0]).toBe('rule candidate-without-last-term');
  });
});

describe('a leader’s request after it has stepped down', () => {
  it('is told apart by the role, and not by a field that names the leader', () => {
    const trace = smallRun().state(0, { currentTerm: 2, votedFor: -1, state: 'Follower' }).save(0);
    trace.append(0, 1, { term: 2, prev: 1, prevTerm: 1, commit: 1 });
    for (const line of trace.lines)
      if (line.e === 'state') Object.assign(line, { is: { leader: 0, ...(line.is as object) } });
    expect(codesOf(trace)).toEqual(['rule acts-without-leading']);
  });
});

describe('a second vote', () => {
  it('for the same candidate is right, even when the voter has got its entries since', () => {
    const trace = smallRun().elect(1, 2, [2], X);
    const y = trace.entry(2, 'y');
    trace.state(1, logOf('1-2', y)).save(1);
    const id = trace.append(1, 2, { term: 2, prev: 1, prevTerm: 1, log: `${y}`, commit: 1 });
    trace.state(2, logOf('1-2', y)).save(2).reply(id, { Term: 2, Success: true });
    expect(codesOf(trace.vote(1, 2, 2, X))).toEqual([]);
  });

  it('points to the line that cleared the first', () => {
    const trace = stand(smallRun().elect(1, 2, [2], X), 0, 2);
    trace.add({ e: 'state', n: 2, is: { votedFor: -1 }, line: 42 }).vote(0, 2, 2, X);
    expect(codesOf(trace)).toEqual(['hint vote-cleared', 'rule voted-twice']);
    expect(infoOf(trace).firstWrong?.code).toMatchObject([{ field: 'votedFor', place: { line: 42 } }]);
  });

  it('is a hint if it goes to the leader of the term', () => {
    const trace = stand(smallRun(), 0, 2);
    askVote(trace, 0, 1, 2);
    const id = trace.elect(1, 2, [2], X).append(1, 0, { term: 2, prev: 1, prevTerm: 1, commit: 1 });
    trace.state(0, { votedFor: 1, state: 'Follower' }).reply(id, { Term: 2, Success: true });
    trace.reply(askVote(trace, 1, 0, 2), { Term: 2, VoteGranted: true });
    expect(codesOf(trace)).toEqual(['hint late-vote-for-leader']);
  });

  it('is a hint if a candidate has given up its own', () => {
    const trace = stand(smallRun(), 2, 2);
    askVote(trace, 2, 0, 2);
    trace.state(2, { votedFor: -1, state: 'Follower' }).elect(1, 2, [2], X);
    expect(codesOf(trace)).toEqual(['hint voted-twice']);
  });

  it('is found in replies that name the server that has got the vote', () => {
    const trace = stand(smallRun().elect(1, 2, [2], X), 0, 2).vote(0, 2, 2, X);
    for (const line of trace.lines) {
      const asker = trace.lines.find(({ e, id }) => e === 'call' && id === line.id);
      if (line.e === 'reply' && asker?.m === 'RequestVote') Object.assign(line, { is: { VotedTo: asker.from } });
    }
    expect(codesOf(trace)).toEqual(['rule voted-twice']);
  });
});

describe('a term', () => {
  const heartbeat = (trace: TraceWriter, from: number, to: number, term: number) =>
    trace.append(from, to, { term, prev: 1, prevTerm: 1, commit: 1 });
  const inTerm2 = () => smallRun().elect(1, 2, [2], X);

  it('that is higher has to be taken with an accepted request', () => {
    const trace = inTerm2();
    trace.reply(heartbeat(trace, 1, 0, 2), { Term: 1, Success: true });
    expect(codesOf(trace)).toEqual(['rule higher-term-ignored']);
    expect(codesOf(trace.state(0, { currentTerm: 2, state: 'Follower' }))).toEqual([]);
  });

  it.each([
    [{ Term: 2, Success: false }, []],
    [{ Term: 1, Success: true }, ['rule old-request-accepted']],
    [{ Term: 0, Success: false }, ['hint term-not-told']],
  ])('that is older is answered with %j', (reply, codes) => {
    const trace = inTerm2();
    expect(codesOf(trace.reply(heartbeat(trace, 0, 2, 1), reply))).toEqual(codes);
  });

  it.each([
    [2, []],
    [5, ['hint leader-ignores-term']],
    [15, ['rule leader-ignores-term']],
  ])('in %i replies is ignored by a leader', (count, codes) => {
    const trace = inTerm2();
    for (let i = 0; i < count; i++) trace.reply(heartbeat(trace, 0, 2, 1), { Term: 2, Success: false }).wait(100);
    expect(codesOf(trace)).toEqual(codes);
  });

  it('has a leader that a candidate doesn’t follow', () => {
    const trace = stand(inTerm2(), 0, 2);
    trace.reply(heartbeat(trace, 1, 0, 2), { Term: 2, Success: true });
    expect(codesOf(trace)).toEqual([]);
    expect(codesOf(trace.state(0, { currentTerm: 3 }))).toEqual(['hint candidate-stays']);
  });

  it('may be saved before the leader changes its role', () => {
    const trace = stand(smallRun(), 1, 2);
    const id = askVote(trace, 1, 0, 2);
    trace.state(0, { currentTerm: 2, votedFor: 1 }).save(0).state(0, { state: 'Follower' });
    expect(codesOf(trace.reply(id, { Term: 2, VoteGranted: true }))).toEqual([]);
  });
});

describe('a restart', () => {
  function restarted(trace: TraceWriter, is: object): TraceWriter {
    trace.add({ e: 'crash', n: 1 }).add({ e: 'boot', n: 1, life: 2, of: 3 });
    trace.state(1, { currentTerm: 1, votedFor: 0, ...logOf('1-2'), commitIndex: 0, state: 'Follower', ...is });
    trace.append(0, 1, { term: 1, commit: 1 });
    return trace;
  }

  it.each([
    [{}, undefined],
    [{ currentTerm: 0 }, { code: 'term', saved: 1, now: 0 }],
    [{ votedFor: -1 }, { code: 'vote', term: 1, saved: 'n0', now: null }],
    [logOf(1), { code: 'log', saved: 1, now: 0 }],
  ])('with %j has lost %j', (is, lost) => {
    const found = infoOf(restarted(smallRun().wait(500), is)).findings.map(({ facts }) => facts);
    expect(found).toEqual(lost ? [{ code: 'not-restored', node: 'n1', lost }] : []);
  });

  it('may lose what was being saved at the crash', () => expect(codesOf(restarted(smallRun(), logOf(1)))).toEqual([]));
});
