// Draws a leader's count of the copies of an entry, and whether it commits the entry.
import type { Tally } from './decision.ts';
import { commitTermWords, countWords, namedOutcomeWord, outcomeWord } from './decisionTexts.ts';
import { atRowEnd, hasWords, labelLeft } from './rowLabels.ts';
import { badge, box, grown, type LogGrid, middle, type Shape, type Word, wordsAt, wordsWidth } from './shapes.ts';

/** The least distance between a line of words and the sides. */
const SIDE_MARGIN = 4;

export function tallyShapes(tally: Tally, grid: LogGrid): Shape[] {
  if (grid.lane > 0) return tally.holders.length === 0 ? [] : columnShapes(tally, grid);
  const [count, outcome] = [countWords(tally).slice(0, 1), namedOutcomeWord(tally)];
  const terms = tally.outcome?.entryTerm !== tally.outcome?.leaderTerm ? commitTermWords(tally) : [];
  if (grid.footer === undefined) {
    const shapes = atRowEnd(tally.leader, outcome, terms.length > 0 ? terms : count, grid);
    // A sign alone would seem to speak of the last entry.
    return hasWords(shapes) ? shapes : [];
  }
  if (!outcome) return [];
  const choices = [[...count, outcome, ...(grid.hasTerms ? terms : [])], [...count, outcome], [outcome]];
  return lineShapes(choices, tally, grid.footer, grid);
}

/** Numbers the copies that the leader knows of, and puts the sum below their column. */
function columnShapes(tally: Tally, grid: LogGrid): Shape[] {
  const { font, rows } = grid;
  const [count, outcome] = [countWords(tally), outcomeWord(tally)];
  const column = grid.column(tally.index);
  const holders = Object.entries(rows).filter(([id]) => tally.holders.includes(id));
  const numbers = holders.flatMap(([, row], i) =>
    badge({ text: `${i + 1}`, look: 'count' }, column.to - 2, row.to - 2, font),
  );
  const verdict = [...(grid.hasTerms ? commitTermWords(tally) : []), ...(outcome ? [outcome] : [])];
  const band = { from: Math.min(...holders.map(([, row]) => row.from)) - 6, to: grid.y.to - font * 3.5 };
  return [
    box('beam', grown(column, 5), band, undefined, 10),
    ...numbers,
    ...lineShapes([count, count.slice(0, 1)], tally, grid.y.to - font * 2.6, grid),
    ...lineShapes([verdict], tally, grid.y.to - font * 0.9, grid),
  ];
}

/** Sets the first choice of words that fits beside the last row's marks, or else the last one, below the entry's column. */
function lineShapes(choices: readonly (readonly Word[])[], { index }: Tally, y: number, grid: LogGrid): Shape[] {
  const { font, x, marksEnd = x.from } = grid;
  const fitting = choices.find((words) => marksEnd + wordsWidth(words, font) + SIDE_MARGIN <= x.to);
  const words = fitting ?? choices.at(-1) ?? [];
  const left = labelLeft(middle(grid.column(index)), wordsWidth(words, font), grid);
  return wordsAt(words, fitting ? Math.max(marksEnd, left) : left, y, font);
}
