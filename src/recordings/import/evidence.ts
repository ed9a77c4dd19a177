// Holds a server's own fields against what it sends. A message says of its sender's term, vote, commit index and log what the right
// field must say, too, so that a wrong one is found out, whatever it is called.
import { argsOf, type Chosen, ENTRY, methodKinds, SERVER, type Tally } from './fields.ts';
import { candidates } from './names.ts';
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

/**
 * How the places in a log are numbered. entry: each entry has its index in `field`. base: the first one's is that of `field` (null: 0)
 * plus `plus`.
 */
export type Numbering =
  | { readonly by: 'entry'; readonly field: string }
  | { readonly by: 'base'; readonly field: string | null; readonly plus: 0 | 1 };

/** What the messages say. */
export interface Weighed {
  /** By meaning and field: `currentTerm=term`. */
  readonly tallies: ReadonlyMap<string, Tally>;
  /** The roles by field and value, `state=2`: how often the server acted as a leader, and as a candidate. */
  readonly roles: ReadonlyMap<string, { leader: number; candidate: number }>;
  /** null: logs can't be read. */
  readonly numbering: Numbering | null;
  /** The log of a server that starts has an entry in it that stands for the place before the first. */
  readonly hasDummy: boolean;
}

/** The place of an entry in a list, from 0, counted from its end, where new ones are; or -1. */
export function placeIn(runs: readonly EntryRun[], entry: number): number {
  let after = 0;
  let found = -1;
  for (const [first, last] of runs) {
    if (entry >= first && entry <= last) found = after + entry - first;
    after += last - first + 1;
  }
  return found;
}

function lengthOf(runs: readonly EntryRun[]): number {
  return runs.reduce((sum, [first, last]) => sum + last - first + 1, 0);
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
  const numberings = numberingsOf(shapes);
  const kinds = methodKinds(shapes);
  const servers = new Map<number, Fields>();
  let hasDummy = null as boolean | null;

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
    if (kind !== 'AppendEntries') return;
    const commit = intAt(args, chosen.leaderCommit);
    if (commit !== undefined) {
      for (const field of commits) tally(`commitIndex=${field}`, intAt(own, field) === commit);
    }
    const prev = intAt(args, chosen.prevLogIndex);
    if (prev === undefined) return;
    for (const field of nexts) {
      const next = intsAt(own, field)?.get(meOf(to));
      if (next !== undefined) tally(`nextIndex=${field}`, next === prev + 1);
    }
    const [sent] = entriesAt(args, chosen.entries) ?? [];
    if (!sent) return;
    for (const field of logs) {
      const log = entriesAt(own, field);
      const place = log ? placeIn(log, sent[0]) : -1;
      tally(`log=${field}`, place >= 0);
      if (place < 0) continue;
      for (const { numbering, counts } of numberings) {
        const index =
          numbering.by === 'entry' ? intAt(entries[sent[0]], numbering.field) : firstIn(own, numbering) + place;
        if (index === prev + 1) counts.agreed++;
        else counts.differed++;
      }
    }
  }

  for (const [i, line] of lines.entries()) {
    if (i % 4096 === 4095) yield i / lines.length;
    if (line.e === 'boot') servers.set(line.n, Object.create(null) as Fields);
    if (line.e === 'state') {
      const own = servers.get(line.n) ?? (Object.create(null) as Fields);
      servers.set(line.n, Object.assign(own, line.is));
      // The first look at a new server: its log is empty, so whatever is in it stands for "nothing yet".
      const first = hasDummy === null ? entriesAt(own, logs[0]) : undefined;
      if (first) hasDummy = lengthOf(first) > 0;
    }
    if (line.e === 'call') hear(line, kinds.get(line.m));
  }
  const hasSnapshots = lines.some(({ e }) => e === 'snapshot' || e === 'restore');
  return {
    tallies,
    roles,
    numbering: bestNumbering(numberings, hasDummy === true, hasSnapshots),
    hasDummy: hasDummy === true,
  };
}

interface Guess {
  readonly numbering: Numbering;
  readonly counts: Tally;
}

function numberingsOf(shapes: Shapes): Guess[] {
  const entry = candidates('entry', 'index', shapes.get(ENTRY) ?? new Map());
  const bases = [null, ...candidates('server', 'snapshotIndex', shapes.get(SERVER) ?? new Map())];
  const all: Numbering[] = [
    ...entry.map((field) => ({ by: 'entry' as const, field })),
    ...bases.flatMap((field) => ([0, 1] as const).map((plus) => ({ by: 'base' as const, field, plus }))),
  ];
  return all.map((numbering) => ({ numbering, counts: { agreed: 0, differed: 0 } }));
}

/** The index of the first place of a log. */
export function firstIn(server: Fields, { field, plus }: Numbering & { by: 'base' }): number {
  return (field === null ? 0 : (intAt(server, field) ?? 0)) + plus;
}

/** The numbering that nearly always fits. Of several that do the first: where no log was ever cut, many do. */
function bestNumbering(guesses: readonly Guess[], hasDummy: boolean, hasSnapshots: boolean): Numbering | null {
  const share = ({ counts }: Guess) => counts.agreed / (counts.agreed + counts.differed);
  const tried = guesses.filter(({ counts }) => counts.agreed > 0);
  const best = tried.reduce<Guess | null>((a, b) => (a === null || share(b) > share(a) + 0.01 ? b : a), null);
  if (best) return share(best) >= 0.9 ? best.numbering : null;
  const isUntried = guesses.every(({ counts }) => counts.agreed + counts.differed === 0);
  // After a snapshot, an entry's place in the log no longer tells its index.
  return isUntried && !hasSnapshots ? { by: 'base', field: null, plus: hasDummy ? 0 : 1 } : null;
}
