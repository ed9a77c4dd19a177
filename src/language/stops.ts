// The places at which a lesson halts: `stop`, `question` and `goal`, with the `about` line that may stand before them.

import type { Choice, Condition, Focus, Solving, StopAction } from '../model/scenario.ts';
import { readWhole, wholeNumber } from './amounts.ts';
import { BOUNDS } from './bounds.ts';
import { readCommand } from './commands.ts';
import { readCondition } from './conditions.ts';
import { printCommand } from './printCommand.ts';
import { printCondition } from './printCondition.ts';
import { printSelection } from './printValues.ts';
import { quoteLine } from './quote.ts';
import {
  accept,
  acceptMark,
  expectMark,
  expectWord,
  isNext,
  keywords,
  peek,
  problemAt,
  type Reader,
  take,
  takeLine,
  unexpected,
} from './reader.ts';
import { isSelectorStart, knownName, readSelection } from './selectors.ts';
import { valueAt } from './tokens.ts';
import type { LessonBlock, LessonText } from './wanted.ts';

/** Reads a block whose lines begin with these words; each word has what reads the rest of its line. */
export type ReadLines = (block: LessonBlock, lines: Readonly<Record<string, () => void>>) => void;

/** Reads what an `about` line names: `leader`, `n1, n2, n3 | n3, n4, n5`, `entry 3 of n1`, `log of n1`, `link n1 <> n2`, `messages to n3`. */
export function readFocus(reader: Reader): Focus {
  if (accept(reader, 'entry')) {
    const index = readIndex(reader);
    expectWord(reader, 'of');
    return { kind: 'entry', index, nodes: readSelection(reader) };
  }
  if (accept(reader, 'log')) {
    expectWord(reader, 'of');
    return { kind: 'log', nodes: readSelection(reader) };
  }
  if (accept(reader, 'link')) {
    const from = readSelection(reader);
    expectMark(reader, '<>');
    return { kind: 'link', from, to: readSelection(reader) };
  }
  if (isNext(reader, 'messages')) return readMessages(reader);
  if (!isSelectorStart(peek(reader))) {
    throw unexpected(reader, 'focus', ['entry', 'log', 'link', 'messages']);
  }
  const sets = [readSelection(reader)];
  while (acceptMark(reader, '|')) sets.push(readSelection(reader));
  return { kind: 'nodes', sets };
}

function readIndex(reader: Reader): number | string {
  const token = peek(reader);
  if (token.kind !== 'word' || !token.text.startsWith('$')) return readWhole(reader, 'entry-index', BOUNDS.index);
  const name = knownName(reader, token);
  take(reader);
  return name;
}

function readMessages(reader: Reader): Focus {
  take(reader);
  const from = accept(reader, 'of') ? readSelection(reader) : null;
  const to = accept(reader, 'to') ? readSelection(reader) : null;
  if (from === null && to === null) throw unexpected(reader, keywords(['of', 'to']), ['of', 'to']);
  return { kind: 'messages', from, to };
}

/** A focus as it stands after `about`. */
export function printFocus(focus: Focus): string {
  switch (focus.kind) {
    case 'nodes':
      return focus.sets.map(printSelection).join(' | ');
    case 'entry': {
      const index = typeof focus.index === 'number' ? focus.index : `$${focus.index}`;
      return `entry ${index} of ${printSelection(focus.nodes)}`;
    }
    case 'log':
      return `log of ${printSelection(focus.nodes)}`;
    case 'link':
      return `link ${printSelection(focus.from)} <> ${printSelection(focus.to)}`;
    case 'messages': {
      const from = focus.from ? ` of ${printSelection(focus.from)}` : '';
      return `messages${from}${focus.to ? ` to ${printSelection(focus.to)}` : ''}`;
    }
  }
}

/** Reads the text of a stop. `stop n3` was meant otherwise. */
export function readStop(reader: Reader, about: Focus | null): StopAction {
  const token = peek(reader);
  const text = readText(reader, 'stop-text');
  if (token.kind === 'word' && isSelection(text)) {
    throw problemAt(reader, token, { code: 'stop-of-server', found: text });
  }
  return { do: 'stop', about, text };
}

/** Reads a question with its choices. */
export function readQuestion(reader: Reader, about: Focus | null, readLines: ReadLines): StopAction {
  const start = peek(reader);
  const text = readText(reader, 'question-text', '{');
  const choices: { text: string; condition: Condition | null; isCorrect?: true; because: string }[] = [];
  const latest = (word: string) => {
    const choice = choices.at(-1);
    if (!choice) throw problemAt(reader, peek(reader), { code: 'no-choice-above', word });
    return choice;
  };
  readLines('question-block', {
    choice: () => {
      choices.push({ text: readText(reader, 'choice-text'), condition: null, because: '' });
    },
    correct: () => {
      latest('correct').isCorrect = true;
    },
    if: () => {
      latest('if').condition = readCondition(reader);
    },
    because: () => {
      latest('because').because = readText(reader, 'because-text');
    },
  });
  const [least, most] = BOUNDS.choices;
  if (choices.length < least || choices.length > most)
    throw problemAt(reader, start, { code: 'choice-count', least, most, count: choices.length });
  const unexplained = choices.find(({ because }) => because === '');
  if (unexplained) throw problemAt(reader, start, { code: 'no-because', found: unexplained.text });
  const marked = choices.filter(({ isCorrect }) => isCorrect).length;
  const hasConditions = choices.some(({ condition }) => condition !== null);
  if (marked === 0 && !hasConditions) throw problemAt(reader, start, { code: 'no-right-choice' });
  if (marked > 1) throw problemAt(reader, start, { code: 'correct-twice' });
  if (marked > 0 && hasConditions) throw problemAt(reader, start, { code: 'correct-and-if' });
  return { do: 'question', about, text, choices };
}

/** Reads a goal with the conditions to reach, hints and a solution. */
export function readGoal(reader: Reader, about: Focus | null, readLines: ReadLines): StopAction {
  const start = peek(reader);
  const text = readText(reader, 'goal-text', '{');
  const reach: Condition[] = [];
  const hints: string[] = [];
  const solution: Solving[] = [];
  readLines('goal-block', {
    reach: () => {
      reach.push(readCondition(reader));
    },
    hint: () => {
      hints.push(readText(reader, 'hint-text'));
    },
    solve: () => {
      solution.push({ after: readDelay(reader), command: readCommand(reader) });
    },
  });
  if (reach.length === 0) throw problemAt(reader, start, { code: 'no-reach' });
  if (solution.length === 0) throw problemAt(reader, start, { code: 'no-solve' });
  return { do: 'goal', about, text, reach, hints, solution };
}

/** Reads `+200` if it comes next; 0 otherwise. */
function readDelay(reader: Reader): number {
  const token = peek(reader);
  const ticks = token.kind === 'word' && token.text.startsWith('+') ? wholeNumber(token.text.slice(1)) : null;
  if (ticks === null) return 0;
  if (ticks > BOUNDS.solve) throw problemAt(reader, token, { code: 'long-solve', most: BOUNDS.solve });
  take(reader);
  return ticks;
}

/** Reads a text that a lesson shows. `stops`: characters that end it, besides the end of the line. */
function readText(reader: Reader, what: LessonText, stops = ''): string {
  const token = peek(reader);
  const text = takeLine(reader, what, stops);
  const words = text.trim() === '' ? 0 : text.trim().split(/\s+/).length;
  if (words === 0) throw problemAt(reader, token, { code: 'empty-text', text: what });
  if (words > BOUNDS.words) {
    throw problemAt(reader, token, { code: 'many-words', most: BOUNDS.words, count: words });
  }
  return text;
}

/** Whether a text could be meant for a selection: `n3`, `any follower`. */
function isSelection(text: string): boolean {
  return text
    .split(/[\s,]+/)
    .every((word) => wholeNumber(word) !== null || isSelectorStart(valueAt(word, 0, () => false)));
}

/** The lines of a stop, without its `about`. */
export function printStop(action: StopAction): string[] {
  switch (action.do) {
    case 'stop':
      return [`stop ${isSelection(action.text) ? quoteLine(action.text, action.text) : quoteLine(action.text)}`];
    case 'question':
      return [`question ${quoteLine(action.text, '{')} {`, ...action.choices.flatMap(printChoice), '}'];
    case 'goal':
      return [
        `goal ${quoteLine(action.text, '{')} {`,
        ...action.reach.map((condition) => `  reach ${printCondition(condition)}`),
        ...action.hints.map((hint) => `  hint ${quoteLine(hint)}`),
        ...action.solution.flatMap(({ after, command }) =>
          `solve ${after === 0 ? '' : `+${after} `}${printCommand(command)}`.split('\n').map((line) => `  ${line}`),
        ),
        '}',
      ];
  }
}

function printChoice({ text, condition, isCorrect, because }: Choice): string[] {
  return [
    `  choice ${quoteLine(text)}`,
    ...(isCorrect ? ['    correct'] : []),
    ...(condition ? [`    if ${printCondition(condition)}`] : []),
    `    because ${quoteLine(because)}`,
  ];
}
