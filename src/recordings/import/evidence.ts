// Holds a server's own fields against what it sends. A message says of its sender's term, vote, commit index and log what the right
// field must say, too, so that a wrong one is found out, whatever it is called.
import { argsOf, type Chosen, methodKinds, SERVER, type Tally } from './fields.ts';
import { bringsSnapshot } from './messageFields.ts';
import { candidates } from './names.ts';
import { createNumberingEvidence, NO_SHIFT, type Numbering, type Shift } from './numbering.ts';
import type { MessageKind } from './recording.ts';
import type { TraceLine } from './traceLine.ts';
import {
  boolAt,
  type EntryRun,
  entriesAt,
  type Fields,
  intAt,
  intsAt,
  type Shape,
  type Shapes,
  valueAt,
} from './values.ts';

/** What the messages say. */
export interface Weighed {
  /** By meaning and field: `currentTerm=term`. */
  readonly tallies: ReadonlyMap<string, Tally>;
  /** The roles by field and value, `state=2`: how often the server acted as a leader, and as a candidate. */
  readonly roles: ReadonlyMap<string, { leader: number; candidate: number }>;
  /** null: logs can't be read. */
  readonly numbering: Numbering | null;
  readonly shift: Shift;
}

/** Looks at all lines. Pauses every few thousand. */
export function* weigh(
  lines: readonly TraceLine[],
  entries: readonly unknown[],
  shapes: Shapes,
  chosenIn: (name: string) => Chosen,
  meOf: (n: number) => number,
): Generator<number, Weighed> {
  const tallies = new Map<string, Tally>();
  const roles = new Map<string, { leader: number; candidate: number }>();
  const shape: Shape = shapes.get(SERVER) ?? new Map();
  const fieldsFor = (meaning: string) => candidates('server', meaning, shape);
  const [terms, votes, commits, logs, nexts, states] = [
    'currentTerm',
    'votedFor',
    'commitIndex',
    'log',
    'nextIndex',
    'role',
  ].map(fieldsFor) as [string[], string[], string[], string[], string[], string[]];
  const numbering = createNumberingEvidence(entries, shapes);
  const snapshotFields = fieldsFor('snapshotIndex');
  const kinds = methodKinds(shapes);
  const servers = new Map<number, Fields>();
  /** The last look at each server that had a log. */
  const looks = new Map<number, { fields: Fields; log: readonly EntryRun[] }>();
  /** What is -1 at first, so that it counts from 0. `service`: the service is given an index 0. */
  const fromZero = { log: false, snapshot: false, service: false };
  let lowestCommit = Number.POSITIVE_INFINITY;
  let firstCommit: number | undefined;
  let lowestPrev = Number.POSITIVE_INFINITY;

  const tally = (what: string, agrees: boolean) => {
    const counts = tallies.get(what) ?? { agreed: 0, differed: 0 };
    if (agrees) counts.agreed++;
    else counts.differed++;
    tallies.set(what, counts);
  };

  function hear({ from, to, m, args }: TraceLine & { e: 'call' }, kind: MessageKind | undefined): void {
    const own = servers.get(from);
    const chosen = chosenIn(argsOf(m));
    const term = intAt(args, chosen.term);
    if (!own || term === undefined || kind === undefined || kind === 'Other' || kind === 'PreVote') return;
    if (kind === 'RequestVote' && boolAt(args, chosen.preVote)) return;
    for (const field of terms) tally(`currentTerm=${field}`, intAt(own, field) === term);
    const role = kind === 'RequestVote' ? 'candidate' : 'leader';
    for (const field of states) {
      const key = `${field}=${String(valueAt(own, field))}`;
      const counts = roles.get(key) ?? { leader: 0, candidate: 0 };
      counts[role]++;
      roles.set(key, counts);
    }
    if (kind === 'RequestVote') for (const field of votes) tally(`votedFor=${field}`, intAt(own, field) === meOf(from));
    const included = intAt(args, chosen.lastIncludedIndex);
    if (included !== undefined && included > 0) numbering.snapshot(included);
    if (kind !== 'AppendEntries' || bringsSnapshot(args, chosen)) return;
    const commit = intAt(args, chosen.leaderCommit);
    if (commit !== undefined) {
      for (const field of commits) tally(`commitIndex=${field}`, intAt(own, field) === commit);
    }
    const prev = intAt(args, chosen.prevLogIndex);
    if (prev === undefined) return;
    lowestPrev = Math.min(lowestPrev, prev);
    for (const field of nexts) {
      const next = intsAt(own, field)?.get(meOf(to));
      if (next !== undefined) tally(`nextIndex=${field}`, next === prev + 1);
    }
    const [sent] = entriesAt(args, chosen.entries) ?? [];
    if (!sent) return;
    if (prev === -1) fromZero.log = true;
    for (const field of logs) {
      const log = entriesAt(own, field);
      const isThere = log?.some(([first, last]) => sent[0] >= first && sent[0] <= last) === true;
      tally(`log=${field}`, isThere);
      if (log && isThere) numbering.sends(own, log, sent[0], prev + 1);
    }
  }

  function see({ n, is }: TraceLine & { e: 'state' }): void {
    const own = Object.assign(servers.get(n) ?? (Object.create(null) as Fields), is);
    servers.set(n, own);
    lowestCommit = Math.min(lowestCommit, intAt(is, commits[0]) ?? lowestCommit);
    if (!looks.has(n)) firstCommit ??= intAt(is, commits[0]);
    if (intAt(is, snapshotFields[0]) === -1) fromZero.snapshot = true;
    const log = entriesAt(own, logs[0]);
    const before = looks.get(n) ?? null;
    if (!log || (log === before?.log && snapshotFields.every((field) => valueAt(is, field) === undefined))) return;
    numbering.see(own, log, before);
    looks.set(n, { fields: { ...own }, log });
  }

  for (const [i, line] of lines.entries()) {
    if (i % 4096 === 4095) yield i / lines.length;
    if (line.e === 'boot') {
      servers.set(line.n, Object.create(null) as Fields);
      looks.delete(line.n);
    }
    if (line.e === 'state') see(line);
    if (line.e === 'call') hear(line, kinds.get(line.m));
    if (line.e === 'snapshot' || line.e === 'restore') numbering.snapshot(line.index ?? -2);
    if (line.e === 'start' && line.index === 0) fromZero.service = true;
  }
  // The labs' services count from 1 whatever the log does. Then everything is shown as they count.
  const isShifted = fromZero.log && !fromZero.service && !numbering.startsWithPlaceholder();
  const isAhead = firstCommit === 1 && lowestCommit === 1 && lowestPrev === 0;
  const shift: Shift = { log: 1, commit: lowestCommit === -1 ? 1 : 0, snapshot: fromZero.snapshot ? 1 : 0 };
  return {
    tallies,
    roles,
    numbering: numbering.best(),
    shift: isShifted ? shift : { ...NO_SHIFT, commit: isAhead ? -1 : 0 },
  };
}
