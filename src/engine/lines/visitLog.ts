// Collects the visits of a script's lines, and sums them up for each line.
import type { Statement } from '../../model/scenario/scenario.ts';
import {
  type LineOutcome,
  type LineResult,
  type LineResults,
  type LineVisit,
  MAX_VISITS,
  type Rounds,
} from '../../wire/lines.ts';

/** A line is represented by its first visit of the highest rank. */
const RANK: Readonly<Record<LineOutcome['kind'], number>> = {
  skipped: 0,
  silenced: 0,
  done: 1,
  passed: 2,
  ignored: 3,
  spoiled: 4,
  failed: 5,
};

const isMoreTelling = (visit: LineVisit, known: LineVisit): boolean =>
  RANK[visit.outcome.kind] > RANK[known.outcome.kind];

const detailsOf = ({ outcome }: LineVisit): string =>
  `${'nodes' in outcome && outcome.nodes} ${'value' in outcome && outcome.value}`;

/** The rounds of one statement, with its most telling visit. */
interface Tally extends Rounds {
  readonly visit: LineVisit;
}

/** `all` is the number of rounds, including this visit's. */
function withVisit(tally: Tally | undefined, visit: LineVisit, all: number): Tally {
  if (!tally || isMoreTelling(visit, tally.visit)) return { visit, all, alike: 1, isVaried: false };
  if (visit.outcome.kind !== tally.visit.outcome.kind) return { ...tally, all };
  return {
    ...tally,
    all,
    alike: tally.alike + 1,
    isVaried: tally.isVaried || detailsOf(visit) !== detailsOf(tally.visit),
  };
}

interface VisitLog {
  /** A line can have several statements, so the rounds of a loop are counted by `statement`. */
  add(visit: LineVisit, statement?: Statement): void;
  /** Gives a visit that was `done` a more telling outcome. */
  revise(visit: LineVisit, outcome: LineOutcome, statement?: Statement): void;
  results(): Omit<LineResults, 'captions'>;
}

/** Visits of other lines than these are left out, such as the commands that solve a goal. */
export function createVisitLog(lineNumbers: readonly number[]): VisitLog {
  const sorted = lineNumbers.toSorted((a, b) => a - b);
  const lines = new Map<number, LineResult>(sorted.map((line) => [line, { line, count: 0, visit: null }]));
  const listed: { readonly visit: LineVisit; readonly statement: Statement | undefined; readonly nth: number }[] = [];
  const revised = new Map<LineVisit, LineVisit>();
  const tallies = new Map<Statement | undefined, Tally>();
  let visitCount = 0;

  /** `more`: how many executions the visit adds to the line and its statement. Returns the statement's rounds so far. */
  function sumUp(known: LineResult, visit: LineVisit, more: number, statement?: Statement): number {
    const isHigher = known.visit === null || isMoreTelling(visit, known.visit);
    lines.set(visit.line, { ...known, count: known.count + more, visit: isHigher ? visit : known.visit });
    const all = (tallies.get(statement)?.all ?? 0) + more;
    if (statement) tallies.set(statement, withVisit(tallies.get(statement), visit, all));
    return all;
  }

  return {
    add(visit, statement) {
      const { line, outcome } = visit;
      const known = lines.get(line);
      if (!known) return;
      const isNewRound = known.count === 0 || !('problem' in outcome) || outcome.problem.code !== 'always';
      const nth = sumUp(known, visit, Number(isNewRound), statement);
      if (++visitCount <= MAX_VISITS) listed.push({ visit, statement, nth });
    },
    revise(old, outcome, statement) {
      const [known, visit] = [lines.get(old.line), { ...old, outcome }];
      revised.set(old, visit);
      if (known) sumUp(known, visit, 0, statement);
    },
    results() {
      for (const { visit, ...rounds } of tallies.values()) {
        const known = lines.get(visit.line);
        if (known?.visit === visit && rounds.all > 1) lines.set(visit.line, { ...known, rounds });
      }
      const visits = listed.map(({ visit: first, statement, nth }): LineVisit => {
        const [visit, all] = [revised.get(first) ?? first, tallies.get(statement)?.all ?? 1];
        if (all === 1) return visit;
        const [known, numbered] = [lines.get(visit.line), { ...visit, round: { nth, all } }];
        if (known?.visit === visit) lines.set(visit.line, { ...known, visit: numbered });
        return numbered;
      });
      return { lines: [...lines.values()], visits, visitCount };
    },
  };
}
