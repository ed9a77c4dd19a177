// For the tests of the checks: small exact traces, and what is found in them.
import { findingDetail } from '../../../wording/findings.ts';
import { runsOf } from '../../import/examine.fixture.ts';
import { linesOf, smallRun, type TraceObject, type TraceWriter } from '../../import/trace.fixture.ts';

/** Where the log of `smallRun` ends. */
export const X = { index: 1, term: 1 };

/** The lines of a trace as the recorder writes them. A state line is made by the line of code `line`, or by line 1. */
function exactLines({ lines }: TraceWriter): TraceObject[] {
  const places = Array.from({ length: 99 }, (_, i) => ({ e: 'place', id: i + 1, file: 'raft/raft.go', line: i + 1 }));
  const placed = (line: TraceObject) =>
    line.e === 'state'
      ? { ...line, at: Object.fromEntries(Object.keys(line.is as object).map((field) => [field, line.line ?? 1])) }
      : line;
  return [...lines.slice(0, 1), ...places, ...lines.slice(1).map(placed)];
}

export const infoOf = (trace: TraceWriter, isExact = true) =>
  runsOf(linesOf(isExact ? exactLines(trace) : trace.lines))[0] as ReturnType<typeof runsOf>[number];

/** As `rule voted-twice`. Each finding is also put into words. */
export function codesOf(trace: TraceWriter, isExact = true): string[] {
  return infoOf(trace, isExact).findings.map((finding) => {
    const detail = findingDetail(finding);
    if (/undefined|null|NaN/.test(detail)) throw new Error(detail);
    return `${finding.kind} ${finding.facts.code}`;
  });
}

export const logOf = (...entries: (number | string)[]) => ({ log: { '@': entries.join() } });

/** A server stands for election. Nobody has heard a leader for a while. */
export function stand(trace: TraceWriter, n: number, term: number): TraceWriter {
  return trace.wait(2000).state(n, { currentTerm: term, votedFor: n, state: 'Candidate' }).save(n);
}

export function askVote(trace: TraceWriter, from: number, to: number, Term: number, log = X): number {
  return trace.call(from, to, 'RequestVote', {
    Term,
    CandidateId: from,
    LastLogIndex: log.index,
    LastLogTerm: log.term,
  });
}

/** After `smallRun`, the leader n0 appends entries of term 1 from index 2 on. The entry at index i has the number i + 1. */
export function withEntries(count: number): TraceWriter {
  const trace = smallRun();
  for (let index = 2; index <= count + 1; index++) {
    trace.state(0, logOf(`1-${trace.entry(1, `c${index}`)}`)).save(0);
    trace.add({ e: 'start', n: 0, index, term: 1, command: `c${index}` });
  }
  return trace;
}

/** n0 sends a follower the entries after index 1 up to `last`, and the follower stores them. */
export function replicate(trace: TraceWriter, to: number, last: number): TraceWriter {
  const id = trace.append(0, to, { term: 1, prev: 1, prevTerm: 1, log: `3-${last + 1}`, commit: 1 });
  return trace
    .state(to, logOf(`1-${last + 1}`))
    .save(to)
    .reply(id, { Term: 1, Success: true });
}

/** The leader's nextIndex and matchIndex are recorded, and agree with every request. */
export function withProgress(trace: TraceWriter): TraceWriter {
  const next = [1, 1, 1];
  const lines = trace.lines.splice(0).flatMap((line): TraceObject[] => {
    if (line.e !== 'call' || line.m !== 'AppendEntries') return [line];
    next[line.to as number] = Number((line.args as TraceObject).PrevLogIndex) + 1;
    return [{ t: line.t, e: 'state', n: line.from, is: { nextIndex: [...next], matchIndex: [0, 0, 0] } }, line];
  });
  trace.lines.push(...lines);
  return trace;
}
