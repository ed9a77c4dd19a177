// Parses and prints the statements that pause a lesson (`stop`, `question`, `goal`) and their optional `about` and `show` lines.

import type { AllowedMove } from '../model/scenario/puzzle.ts';
import type {
  Condition,
  HintEnd,
  LessonFocus,
  PuzzleRemark,
  QuestionChoice,
  SolutionStep,
  StopAction,
} from '../model/scenario/scenario.ts';
import { SHOWN_PARTS, type ShownPart } from '../model/scenario/shownPart.ts';
import { checkPuzzleStep, printAllowedMove, readAllowedMove } from './allowedMoves.ts';
import { SYNTAX_LIMITS } from './bounds.ts';
import { readCommand } from './commands.ts';
import { readCheck } from './conditions.ts';
import type { LessonBlockKind, LessonTextKind } from './expected.ts';
import { printCommand } from './printCommand.ts';
import { printCondition } from './printCondition.ts';
import { printSelection } from './printValues.ts';
import { quoteIfNeeded, quoteLine } from './quote.ts';
import {
  acceptSymbol,
  acceptWord,
  errorAt,
  expectedKeywords,
  expectSymbol,
  expectWord,
  isAtEnd,
  isNext,
  peek,
  type Reader,
  readOneOf,
  readString,
  recordPart,
  recordPhrase,
  refusePhrase,
  takeCaption,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { parseTime, peekTime } from './readValues.ts';
import { isSelectorStart, readIntegerOrVariable, readSelection } from './selectors.ts';
import { findStopMistake } from './stopMistake.ts';
import type { Token } from './tokens.ts';

/** Reads the block of a question or goal. `lines` maps each keyword to the function that reads the rest of its line. */
export type BlockReader = (block: LessonBlockKind, lines: Readonly<Record<string, (keyword: Token) => void>>) => void;

/** Reads the argument of `about`, such as `leader`, `n1, n2 as old | n3`, `entry 3 of n1`, `log of n1` or `link n1 <> n2`. */
export function readFocus(reader: Reader): LessonFocus {
  if (acceptWord(reader, 'entry')) {
    const index = readIntegerOrVariable(reader, 'entry-index', SYNTAX_LIMITS.index);
    expectWord(reader, 'of');
    return { kind: 'entry', index, nodes: readSelection(reader) };
  }
  if (acceptWord(reader, 'log')) {
    expectWord(reader, 'of');
    return { kind: 'log', nodes: readSelection(reader) };
  }
  if (acceptWord(reader, 'link')) {
    const from = readSelection(reader);
    expectSymbol(reader, '<>');
    return { kind: 'link', from, to: readSelection(reader) };
  }
  if (isNext(reader, 'messages')) return readMessages(reader);
  if (!isSelectorStart(peek(reader))) {
    throw unexpectedToken(reader, 'focus', ['entry', 'log', 'link', 'messages']);
  }
  const read = () => ({
    set: readSelection(reader),
    label: acceptWord(reader, 'as') ? readString(reader, 'caption') : '',
  });
  const all = [read()];
  while (acceptSymbol(reader, '|')) all.push(read());
  const labels = all.map(({ label }) => label);
  return { kind: 'nodes', sets: all.map(({ set }) => set), ...(labels.some(Boolean) && { labels }) };
}

function readMessages(reader: Reader): LessonFocus {
  takeToken(reader);
  const from = acceptWord(reader, 'of') ? readSelection(reader) : null;
  const to = acceptWord(reader, 'to') ? readSelection(reader) : null;
  if (from === null && to === null) throw unexpectedToken(reader, expectedKeywords(['of', 'to']), ['of', 'to']);
  return { kind: 'messages', from, to };
}

/** Prints the argument of `about`. */
export function printFocus(focus: LessonFocus): string {
  switch (focus.kind) {
    case 'nodes':
      return focus.sets
        .map((set, i) => {
          const label = focus.labels?.[i];
          return label ? `${printSelection(set)} as ${quoteIfNeeded(label)}` : printSelection(set);
        })
        .join(' | ');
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

/** Reads the argument of `show`, such as `servers, logs and terms`. */
export function readShownParts(reader: Reader): readonly ShownPart[] {
  const parts = new Set<ShownPart>();
  do {
    parts.add(readOneOf(reader, SHOWN_PARTS));
    acceptSymbol(reader, ',');
    acceptWord(reader, 'and');
  } while (!isAtEnd(reader));
  return [...parts];
}

/** Reads the text of a `stop`. Rejects `stop n3`, because the user probably wants to crash or pause the server. */
export function readStop(reader: Reader, about: LessonFocus | null): StopAction {
  const token = peek(reader);
  const text = readText(reader, 'stop-text');
  const mistake = token.kind === 'word' ? findStopMistake(text) : null;
  if (mistake) {
    recordPhrase(reader, token, { kind: 'unquoted', text });
    refusePhrase(reader, token, mistake);
  }
  return { do: 'stop', about, text };
}

/** Reads a question with its choices. */
export function readQuestion(reader: Reader, about: LessonFocus | null, readLines: BlockReader): StopAction {
  const start = peek(reader);
  const text = readText(reader, 'question-text', '{');
  const choices: { text: string; condition: Condition | null; isCorrect?: true; because: string }[] = [];
  const latest = (word: string) => {
    const choice = choices.at(-1);
    if (!choice) throw errorAt(reader, peek(reader), { code: 'no-choice-above', word });
    return choice;
  };
  const options: { hidesVerdicts?: true } = {};
  readLines('question-block', {
    choice: (keyword) => {
      choices.push({ text: readText(reader, 'choice-text'), condition: null, because: '' });
      recordPart(reader, 'choice', keyword);
    },
    correct: () => {
      latest('correct').isCorrect = true;
    },
    if: () => {
      latest('if').condition = readCheck(reader);
    },
    because: () => {
      latest('because').because = readText(reader, 'because-text', '', SYNTAX_LIMITS.reasonWords);
    },
    hide: () => {
      expectWord(reader, 'verdicts');
      options.hidesVerdicts = true;
    },
  });
  const [least, most] = SYNTAX_LIMITS.choices;
  if (choices.length < least || choices.length > most)
    throw errorAt(reader, start, { code: 'choice-count', least, most, count: choices.length });
  const marked = choices.filter(({ isCorrect }) => isCorrect).length;
  // If the run decides, any choice may turn out to be the right one.
  const unexplained = marked === 0 && choices.find(({ because }) => because === '');
  if (unexplained) throw errorAt(reader, start, { code: 'no-because', found: unexplained.text });
  const hasConditions = choices.some(({ condition }) => condition !== null);
  if (marked === 0 && !hasConditions) throw errorAt(reader, start, { code: 'no-right-choice' });
  if (marked > 1) throw errorAt(reader, start, { code: 'correct-twice' });
  if (marked > 0 && hasConditions) throw errorAt(reader, start, { code: 'correct-and-if' });
  return { do: 'question', about, text, choices, ...options };
}

type RemarkDraft = Omit<PuzzleRemark, 'conditions' | 'unless'> & { conditions: Condition[]; unless?: Condition[] };

/** Reads a goal with the conditions to reach, hints and a solution. `allow` lines make it a puzzle. */
export function readGoal(reader: Reader, about: LessonFocus | null, readLines: BlockReader): StopAction {
  const start = peek(reader);
  const text = readText(reader, 'goal-text', '{');
  const reach: Condition[] = [];
  const hints: string[] = [];
  const options: { button?: string } = {};
  const steps = new Map<Token, SolutionStep>();
  const puzzle: { allowed: AllowedMove[]; because: string | null } = { allowed: [], because: null };
  const remarks: RemarkDraft[] = [];
  const hintEnds: HintEnd[] = [];
  const readRemark = (kind: PuzzleRemark['kind']): void => {
    remarks.push({ kind, text: readText(reader, 'hint-text'), conditions: [] });
  };
  const remarkAbove = (keyword: Token): RemarkDraft => {
    const remark = remarks.at(-1);
    if (!remark) throw errorAt(reader, keyword, { code: 'no-remark-above' });
    return remark;
  };
  readLines('goal-block', {
    reach: () => {
      reach.push(readCheck(reader));
    },
    hint: () => {
      hints.push(readText(reader, 'hint-text'));
    },
    solve: (keyword) => {
      steps.set(peek(reader), { after: readDelay(reader), command: readCommand(reader) });
      recordPart(reader, 'solve', keyword);
    },
    button: () => {
      options.button = readText(reader, 'button-text');
    },
    allow: () => {
      puzzle.allowed.push(readAllowedMove(reader));
    },
    because: () => {
      puzzle.because = readText(reader, 'because-text');
    },
    lost: () => readRemark('lost'),
    remark: () => readRemark('remark'),
    if: (keyword) => {
      remarkAbove(keyword).conditions.push(readCheck(reader));
    },
    unless: (keyword) => {
      const remark = remarkAbove(keyword);
      remark.unless = [...(remark.unless ?? []), readCheck(reader)];
    },
    until: (keyword) => {
      if (hints.length === 0) throw errorAt(reader, keyword, { code: 'no-hint-above' });
      hintEnds.push({ hint: hints.length - 1, condition: readCheck(reader) });
    },
  });
  recordPart(reader, 'goal', start);
  const solution = [...steps.values()];
  if (reach.length === 0) throw errorAt(reader, start, { code: 'no-reach' });
  // A puzzle runs without a solution, so that its author can play it first.
  if (solution.length === 0 && puzzle.allowed.length === 0) throw errorAt(reader, start, { code: 'no-solve' });
  const goal = { do: 'goal', about, text, reach, hints, solution, ...options } as const;
  const hasPuzzleLines = puzzle.because !== null || remarks.length > 0 || hintEnds.length > 0;
  // After an error, an `allow` line may exist but have failed to parse.
  if (reader.errors.length > 0 || (puzzle.allowed.length === 0 && !hasPuzzleLines)) return goal;
  if (puzzle.allowed.length === 0) throw errorAt(reader, start, { code: 'no-allow' });
  if (options.button !== undefined) throw errorAt(reader, start, { code: 'puzzle-button' });
  for (const [token, step] of steps) checkPuzzleStep(reader, token, step, puzzle.allowed);
  const bare = remarks.find(({ conditions }) => conditions.length === 0);
  if (bare) throw errorAt(reader, start, { code: 'no-if', found: bare.text });
  return { ...goal, puzzle: { ...puzzle, remarks, hintEnds } };
}

/** Reads `+200` if it comes next; 0 otherwise. */
function readDelay(reader: Reader): number {
  const token = peekTime(reader);
  const ticks = token.kind === 'word' && token.text.startsWith('+') ? parseTime(token.text.slice(1)) : null;
  if (ticks === null) return 0;
  if (ticks > SYNTAX_LIMITS.solve) throw errorAt(reader, token, { code: 'long-solve', most: SYNTAX_LIMITS.solve });
  takeToken(reader);
  return ticks;
}

/** Reads a lesson's text. It ends at the end of the line or at one of the characters in `stops`. */
function readText(reader: Reader, what: LessonTextKind, stops = '', most: number = SYNTAX_LIMITS.words): string {
  const token = peek(reader);
  const text = takeCaption(reader, what, stops);
  const words = text.trim() === '' ? 0 : text.trim().split(/\s+/).length;
  if (words === 0) throw errorAt(reader, token, { code: 'empty-text', text: what });
  if (words > most) throw errorAt(reader, token, { code: 'many-words', most, count: words });
  return text;
}

/** Prints a stop, question or goal, without its `about` and `show` lines. */
export function printStop(action: StopAction): string[] {
  switch (action.do) {
    case 'stop':
      return [`stop ${findStopMistake(action.text) ? quoteLine(action.text, action.text) : quoteLine(action.text)}`];
    case 'question':
      return [
        `question ${quoteLine(action.text, '{')} {`,
        ...(action.hidesVerdicts ? ['  hide verdicts'] : []),
        ...action.choices.flatMap(printChoice),
        '}',
      ];
    case 'goal':
      return [
        `goal ${quoteLine(action.text, '{')} {`,
        ...(action.puzzle?.allowed ?? []).map((move) => `  allow ${printAllowedMove(move)}`),
        ...action.reach.map((condition) => `  reach ${printCondition(condition)}`),
        ...action.hints.flatMap((text, i) =>
          printHint(
            text,
            action.puzzle?.hintEnds.filter(({ hint }) => hint === i),
          ),
        ),
        ...(action.puzzle?.remarks ?? []).flatMap(printRemark),
        ...(action.button ? [`  button ${quoteLine(action.button)}`] : []),
        ...action.solution.flatMap(({ after, command }) =>
          `solve ${after === 0 ? '' : `+${after} `}${printCommand(command)}`.split('\n').map((line) => `  ${line}`),
        ),
        ...(action.puzzle?.because ? [`  because ${quoteLine(action.puzzle.because)}`] : []),
        '}',
      ];
  }
}

function printHint(text: string, ends: readonly HintEnd[] = []): string[] {
  return [`  hint ${quoteLine(text)}`, ...ends.map(({ condition }) => `    until ${printCondition(condition)}`)];
}

function printRemark({ kind, text, conditions, unless = [] }: PuzzleRemark): string[] {
  return [
    `  ${kind} ${quoteLine(text)}`,
    ...conditions.map((condition) => `    if ${printCondition(condition)}`),
    ...unless.map((condition) => `    unless ${printCondition(condition)}`),
  ];
}

function printChoice({ text, condition, isCorrect, because }: QuestionChoice): string[] {
  return [
    `  choice ${quoteLine(text)}`,
    ...(isCorrect ? ['    correct'] : []),
    ...(condition ? [`    if ${printCondition(condition)}`] : []),
    ...(because ? [`    because ${quoteLine(because)}`] : []),
  ];
}
