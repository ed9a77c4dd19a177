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

function withRound(tally: Tally | undefined, visit: LineVisit): Tally {
  const all = (tally?.all ?? 0) + 1;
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
  results(): LineResults;
}

/** Visits of other lines than these are left out, such as the commands that solve a goal. */
export function createVisitLog(lineNumbers: readonly number[]): VisitLog {
  const sorted = lineNumbers.toSorted((a, b) => a - b);
  const lines = new Map<number, LineResult>(sorted.map((line) => [line, { line, count: 0, visit: null }]));
  const visits: LineVisit[] = [];
  const tallies = new Map<Statement, Tally>();
  let visitCount = 0;
  return {
    add(visit, statement) {
      const { line, outcome } = visit;
      const known = lines.get(line);
      if (!known) return;
      const isHigher = known.visit === null || isMoreTelling(visit, known.visit);
      const isNewRound = known.count === 0 || !('problem' in outcome) || outcome.problem.code !== 'always';
      lines.set(line, { line, count: known.count + Number(isNewRound), visit: isHigher ? visit : known.visit });
      if (statement) tallies.set(statement, withRound(tallies.get(statement), visit));
      if (++visitCount <= MAX_VISITS) visits.push(visit);
    },
    results() {
      for (const { visit, ...rounds } of tallies.values()) {
        const known = lines.get(visit.line);
        if (known?.visit === visit && rounds.all > 1) lines.set(visit.line, { ...known, rounds });
      }
      return { lines: [...lines.values()], visits, visitCount };
    },
  };
}
