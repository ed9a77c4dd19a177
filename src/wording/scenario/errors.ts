// Error messages of the scenario parser.

import { printable } from '../../files/printable.ts';
import { CONTROLLER_GROUP, FIRST_SHARD_GROUP } from '../../model/kv/shard.ts';
import { SETUP_OPTIONS } from '../../model/scenario/setup.ts';
import type { MissingProcess, SyntaxProblem } from '../../scenario/errors.ts';
import type { FreeTextKind, LessonTextKind, StatementBlockKind } from '../../scenario/expected.ts';
import { printDrawing } from '../../scenario/printDrawing.ts';
import { later, t, type Untranslated, verbatim } from '../../translations/translate.ts';
import { drawingSyntaxText } from '../drawing/drawingError.ts';
import { impossibleText } from '../drawing/impossible.ts';
import { truncate } from '../text/op.ts';
import { andList, orList, sentences } from '../text/richText.ts';
import { aimedCommandText, twoSelectorsText } from './ambiguityText.ts';
import { badNumberText } from './numbers.ts';
import { didYouMean } from './quoting.ts';
import { syntaxExamplesFor, unexpectedTokenText } from './unexpected.ts';

/** Returns one line. Control characters in quoted user text are made safe for a terminal. */
export function syntaxErrorText(problem: SyntaxProblem): string {
  const text = TEXTS[problem.code] as (problem: SyntaxProblem) => string;
  return printable(text(problem));
}

/** Suggests what the user can write at the error's position. Null if the error message is enough. */
export function syntaxErrorHint(problem: SyntaxProblem): string | null {
  const examples = examplesOf(problem);
  return examples && t`You can write: ${examples}`;
}

function examplesOf(problem: SyntaxProblem): string | null {
  switch (problem.code) {
    case 'unexpected':
      return problem.meant.length > 0 && problem.wanted !== 'field'
        ? null
        : syntaxExamplesFor(problem.wanted, problem.words);
    case 'unknown-process':
      return syntaxExamplesFor('selector');
    case 'impossible-logs': {
      const term = problem.impossible.possibleInTerm;
      return term === null ? null : `logs ${printDrawing({ ...problem.drawing, term })}`;
    }
    case 'in-row':
      return examplesOf(problem.problem);
    case 'no-servers':
      return 'nodes 1';
    case 'bad-time':
    case 'time-with-point':
      return t`@900 (at 900 ms) or +200 (200 ms after the line before)`;
    case 'always-of-history':
      return `expect ${problem.word}`;
    case 'unknown-name':
      return `let ${problem.name} = leader`;
    case 'no-because':
      return t`because A majority is enough.`;
    case 'no-reach':
      return 'reach leader n3';
    case 'no-solve':
      return verbatim`solve crash leader`;
    default:
      return null;
  }
}

const SHORT_ESCAPES = '\\" \\\\ \\n';
const CODE_ESCAPE = '\\u{hex}';

const TEXTS: { readonly [C in SyntaxProblem['code']]: (problem: SyntaxProblem & { readonly code: C }) => string } = {
  unexpected: unexpectedTokenText,

  // ---- errors in the text as a whole
  'no-header': ({ found }) =>
    found === null
      ? t`A scenario starts with the line "raft 1".`
      : t`A scenario starts with the line "raft 1", but this one starts with "${truncate(found)}".`,
  'late-header': () => t`"raft 1" can only be the first line.`,
  'newer-format': ({ found }) =>
    sentences(
      Number(found) > 2 &&
        Number(found) <= SETUP_OPTIONS.servers.bounds[1] &&
        t`For ${found} servers, write "raft 1", and "nodes ${found}" below it.`,
      t`This version of Raft Playground can’t read format ${found}. Write "raft 1", or use a newer version.`,
    ),
  'unknown-format': ({ found }) => t`There is no format "${truncate(found)}". The first line is "raft 1".`,
  'second-scenario': ({ firstLine }) =>
    t`A second scenario begins here, after the one at line ${firstLine}. Keep only one of them in the text.`,
  'stray-character': ({ found }) => t`"${found}" has no meaning here.`,
  'chinese-mark': ({ found, meant }) =>
    meant === null
      ? t`The Chinese mark ${found} has no meaning in a command. Leave it out, and separate words with spaces.`
      : t`The Chinese mark ${found} has no meaning in a command. Write ${meant} instead.`,
  'no-space': ({ word }) => t`Put a space after "${word}".`,
  'bad-escape': ({ found }) => t`${found} isn’t an escape. Use ${SHORT_ESCAPES} or ${CODE_ESCAPE}.`,
  'open-quote': () => t`This quote is never closed. Add a " before the end of the line.`,
  'open-code': () => t`This code has no end. Write a line with only "}" below it, and indent the code by two spaces.`,
  'long-scenario': ({ most: max, count }) => t`A scenario can have at most ${max} characters. This one has ${count}.`,
  'many-lines': ({ most: max, count }) => t`A scenario can have at most ${max} lines. This one has ${count}.`,
  'long-code': ({ most: max, count }) =>
    t`The code of a rule can have at most ${max} characters. This one has ${count}.`,
  'long-job-text': ({ most: max, count }) => t`At most ${max} characters fit here. This text has ${count}.`,
  'long-text': ({ text, most: max, count }) => longText(text, max, count),

  // ---- errors in the setup
  'no-servers': () => t`Without a job there must be at least one server.`,
  'many-servers': ({ most: max, count }) =>
    t`All groups together can have at most ${max} servers. These have ${count}.`,
  'order-without-commas': () => t`List the servers with commas, such as n3, n1. No two have the same priority.`,
  'bad-logs': ({ problem }) => drawingSyntaxText(problem),
  'impossible-logs': ({ drawing, impossible }) => impossibleText(drawing, impossible),
  'logs-and-nodes': ({ logs, nodes }) =>
    t`The setup has "nodes ${nodes}", but the number of logs is ${logs}. Write one log for each server, or remove "nodes".`,
  'logs-with-option': ({ word }) =>
    t`The history that leads to these logs can’t run with "${word}". Remove it from the setup. The script can switch on bugs and many options later.`,
  'many-rows': ({ most: max }) => t`"vary" can have at most ${max} rows. Remove some, or make two measurements.`,
  'row-twice': ({ row }) => t`"${truncate(row)}" is already a row. Write each row only once.`,
  'not-varied': ({ word }) => t`"${word}" is the same for all rows, so it can’t be a part of "vary".`,
  'in-row': ({ row, problem }) =>
    sentences(t`This doesn’t work in the row "${truncate(row)}".`, syntaxErrorText(problem)),
  'set-twice': ({ word }) => t`"${word}" is already set above. Set it only once.`,
  'set-twice-on-line': ({ word }) => t`"${word}" is already set on this line. Set it only once.`,
  'word-of-job': ({ word }) =>
    t`"${word}" belongs to a job. Write it on the job’s line, as in "job wordcount splits 8".`,
  'late-setup': ({ word }) => t`"${word}" belongs to the setup. Move it above the first line of the script.`,
  'late-link-setup': ({ word }) =>
    t`"${word}" belongs to the setup. Move it above the first line of the script. To change it during the run, write "link all ${word} ...".`,

  // ---- errors in the script
  'stray-brace': () => t`There is no block for this "}" to close.`,
  'open-block': () => t`This block is never closed. Add a "}" where it ends.`,
  'empty-block': ({ block }) => t(EMPTY_BLOCKS[block]),
  'deep-blocks': ({ most: max }) => t`Blocks can be nested at most ${max} deep.`,
  'many-rounds': ({ most: max, count }) =>
    t`Together with the blocks around it, this block would run ${count} times. The limit is ${max}.`,
  'no-choices': () => t`This block is empty. Write choices such as 20% { crash leader } in it.`,
  'fractional-chance': () => t`The chance of a choice must be a whole percentage.`,
  'much-chance': ({ percent }) => t`The chances add up to ${percent}% here. They can be at most 100% together.`,
  'bare-condition': () => t`This is a condition. Write "await", "expect" or "always" before it.`,
  'always-of-history': () => t`This looks at the whole history, so checking it once at the end is enough.`,
  'bad-time': ({ found }) => t`"${truncate(found)}" isn’t a time.`,
  'time-with-point': ({ found }) =>
    t`"${truncate(found)}" needs a unit in a script: 1.5s is 1500 ms, and 400ms.2 is at 400 ms, after two other steps.`,
  'time-goes-back': ({ found }) =>
    t`The lines after "by hand" must be in order of time, but ${found} is earlier than the line above it.`,
  'bad-name': ({ found }) => t`"${truncate(found)}" isn’t a name. Names look like $old.`,
  'unknown-name': ({ name, meant }) => sentences(t`No line above this one defines $${name}.`, didYouMean(meant)),
  'answered-server': ({ clients }) =>
    sentences(
      t`Only a client waits for an answer.`,
      clients > 1 && t`Name one of c1 to c${clients}, or write "answered" alone for all of them.`,
      clients === 1 && t`Write "answered c1".`,
    ),
  'no-call': ({ word }) => t`A client’s request starts with "call". Write "call ${word} ...".`,
  'no-client': ({ word }) => t`Only a client can ask for "${word}". Write "call c1 ${word} ...".`,
  'no-shards': ({ word }) => t`"${word}" needs a sharded store. Add the setup line "shards 10" to get one.`,
  'recover-with-shards': () =>
    t`A group of a sharded store can’t be recovered by force. To let a client finish a change of the shards, write "call c1 recover".`,
  'recover-without-shards': () =>
    t`"recover" needs a sharded store. Add the setup line "shards 10" to get one. To recover a cluster by force, name its survivors: "recover n1".`,
  'no-shares': () => t`At least one of get, put, append, cas, vput and delete needs a share above 0.`,
  'listed-twice': ({ word }) => t`"${word}" is in this list twice.`,
  'bug-without-on': ({ word }) => t`To switch a bug on during the run, write "bug on ${word}".`,

  // ---- errors in numbers and sums
  'bad-number': ({ use, wanted, found }) => badNumberText(use, wanted, truncate(found)),
  'large-time': ({ most: max }) => t`Times can be at most ${max} ms.`,
  'large-number': ({ most: max }) => t`Numbers here can be at most ${max}.`,
  'reversed-range': ({ from, to }) => t`A range starts with the smaller number. Write ${to}..${from}.`,
  'range-without-dots': ({ from, to }) => t`To write a range, put two dots between its numbers: ${from}..${to}.`,
  'long-sum': ({ most: max }) => t`A sum can have at most ${max} parts.`,
  'zero-times': () => t`The number before "times" must be above 0.`,
  'sum-without-spaces': ({ found }) => t`Put spaces around + and - in "${truncate(found)}".`,
  'no-statement': ({ found }) => t`The script has nothing to run on line ${found}. The Scenario view shows its lines.`,
  'random-breakpoint': ({ found }) =>
    t`Here "${found}" would pick other servers at every step. Name a server, or count them: "count of down >= 2".`,
  'long-condition': ({ most }) => t`A condition can have at most ${most} characters.`,
  'word-in-sum': ({ field }) => t`${field} is a word, so it can’t be part of a sum.`,
  'servers-in-sum': ({ field }) => t`"${field}" names servers, so it isn’t an amount.`,
  'word-ordered': ({ field }) => t`${field} is a word. Compare it with = or !=.`,
  'servers-ordered': ({ field }) => t`"${field}" names servers. Compare it with = or !=.`,
  'bad-comparison': ({ found, words }) => t`"${found}" isn’t a comparison. Use ${orList(words)}.`,

  // ---- errors in names of processes and groups
  'any-twice': () => t`Write "any" only once.`,
  'bad-draw': ({ most: max }) => t`The number after "any" must be from 1 to ${max}.`,
  'two-selectors': ({ first, second }) => twoSelectorsText(first, second),
  'role-first': () => t`Name the server first, and then its role.`,
  'start-of-servers': () =>
    t`"start" proposes a value to a server. To start crashed servers again, write "restart down".`,
  'two-sides': ({ id, cut }) =>
    sentences(
      t`${id} can be on only one side.`,
      cut ? t`To let it reach both sides, write "${cut}".` : t`Remove it from the others.`,
    ),
  'random-check': ({ found, instead }) =>
    t`A check never chooses at random, and here it can’t count "${found}". Name the servers, as in "${instead}".`,
  singular: ({ word, plural, aim }) =>
    aim
      ? sentences(t`Which ${word}?`, aimedCommandText(aim))
      : t`Which ${word}? Write "any ${word}" for one, or "${plural}" for all.`,
  'unknown-process': ({ found, meant }) =>
    sentences(t`There is no server or client called "${truncate(found)}".`, didYouMean(meant)),
  'unknown-server': ({ found, servers }) =>
    t`There is no server called "${truncate(found)}". This run has ${andList(servers)}.`,
  'missing-process': (missing) => sentences(missingText(missing), remedyText(missing)),
  'no-groups': ({ group }) => t`There is no group ${group}. To get groups, write "shards 10" in the setup.`,
  'unknown-group': ({ group, groups }) => sentences(t`There is no group ${group}.`, groupsText(groups)),

  // ---- errors in lessons
  'lone-about': () => t`After "about" comes the text that it belongs to: a stop, question or goal.`,
  'lone-show': () =>
    t`"show" says what the stops below it draw, but none follows. Move it above a stop, question or goal.`,
  'timed-show': () => t`"show" takes no time. Put the time before the stop, question or goal.`,
  'about-twice': () => t`A text has only one "about".`,
  'stop-of-server': ({ found }) =>
    t`A stop halts the lesson and shows a text. To stop a server, write "crash ${found}" or "pause ${found}".`,
  'stop-of-command': ({ found }) =>
    t`A stop halts the lesson and shows a text. To end the ${found}, write "${found} off".`,
  'stop-of-fault': () =>
    t`A stop halts the lesson and shows a text. To end cuts and partitions, write "heal". To end a loss, write "link all loss 0%".`,
  'empty-text': ({ text }) => t(EMPTY_TEXTS[text]),
  'many-words': ({ most: max, count }) =>
    t`This text has ${count} words. Use at most ${max}, so that it can be read at a glance.`,
  'open-question': ({ word }) => t`The question above is still open. Write "reveal" before this ${word}.`,
  'no-question': () => t`There is no question above this "reveal".`,
  'no-reveal': () => t`This question is never answered. Write "reveal" below it, where students get the answer.`,
  'no-choice-above': ({ word }) => t`Write the "choice" above this "${word}".`,
  'choice-count': ({ least: min, most: max, count }) =>
    t`A question needs ${min} to ${max} choices. This one has ${count}.`,
  'no-because': ({ found }) => t`Say why "${found}" is right or wrong.`,
  'no-right-choice': () =>
    t`No choice is right. Write "correct" on a line below the right one. Or let the run decide, with "if" and a condition.`,
  'correct-twice': () => t`Only one choice of a question can be "correct".`,
  'correct-and-if': () => t`This question has both "correct" and "if". Mark the right choice, or let the run decide.`,
  'no-reach': () => t`Say what has to be true when the goal is reached.`,
  'no-solve': () => t`A goal needs a solution, so that it can be tested.`,
  'no-allow': () =>
    t`Only a puzzle has "because", "lost", "remark" and "until". Add an "allow" line, or write a "stop" after the goal.`,
  'puzzle-button': () => t`A puzzle can’t have a button. Delete the "button" line, or the "allow" lines.`,
  'no-remark-above': () => t`Write a "lost" or "remark" line above this condition.`,
  'no-hint-above': () => t`Write the "hint" above this "until".`,
  'no-if': ({ found }) => t`Say when "${found}" is shown: write "if" and a condition on the line below it.`,
  'puzzle-selector': () => t`In a puzzle’s moves, write names such as n1 or c1.`,
  'puzzle-step': () =>
    t`In a puzzle, a "solve" line is one move on one server, without a delay. A request needs "via".`,
  'puzzle-not-allowed': () => t`The solution can only use "deliver", "drop" and the moves of the "allow" lines.`,
  'long-solve': ({ most: max }) => t`A solution can wait at most ${max} ms.`,
};

const EMPTY_BLOCKS: Readonly<Record<StatementBlockKind, Untranslated>> = {
  'if-block': later`This block is empty. Write the lines to run between "{" and "}".`,
  'repeat-block': later`This block is empty. Write the lines to repeat between "{" and "}".`,
  'choice-block': later`This block is empty. Write the lines to choose between "{" and "}".`,
};

const EMPTY_TEXTS: Readonly<Record<LessonTextKind, Untranslated>> = {
  'stop-text': later`This text is empty. Write the text of the stop.`,
  'question-text': later`This text is empty. Write a question.`,
  'choice-text': later`This text is empty. Write an answer.`,
  'because-text': later`This text is empty. Write why this answer is right or wrong.`,
  'goal-text': later`This text is empty. Write what the reader has to do.`,
  'button-text': later`This text is empty. Write the button’s label.`,
  'hint-text': later`This text is empty. Write a hint.`,
};

function longText(text: FreeTextKind, max: number, count: number): string {
  switch (text) {
    case 'title':
      return t`A title can have at most ${max} characters. This one has ${count}.`;
    case 'caption':
      return t`A caption can have at most ${max} characters. This one has ${count}.`;
    case 'key':
      return t`A key can have at most ${max} characters. This one has ${count}.`;
    case 'value':
    case 'new-value':
    case 'old-value':
    case 'value-or-none':
      return t`A value can have at most ${max} characters. This one has ${count}.`;
    default:
      return t`A text can have at most ${max} characters. This one has ${count}.`;
  }
}

function missingText({ id, kind, letter, count }: MissingProcess): string {
  const [first, last] = [`${letter}1`, `${letter}${count}`];
  const byCount = {
    server: [
      t`There is no server ${id}.`,
      t`There is no server ${id}, only ${first}.`,
      t`There is no server ${id}, only ${first} to ${last}.`,
    ],
    client: [
      t`There is no client ${id}.`,
      t`There is no client ${id}, only ${first}.`,
      t`There is no client ${id}, only ${first} to ${last}.`,
    ],
    worker: [
      t`There is no worker ${id}.`,
      t`There is no worker ${id}, only ${first}.`,
      t`There is no worker ${id}, only ${first} to ${last}.`,
    ],
    coordinator: [t`There is no coordinator ${id}.`, t`There is no coordinator ${id}, only ${first}.`],
    store: [t`There is no store ${id}.`, t`There is no store ${id}, only ${first}.`],
  }[kind];
  return byCount[Math.min(count, byCount.length - 1)] as string;
}

function remedyText({ kind, remedy }: MissingProcess): string | null {
  if (remedy === null) return null;
  if ('most' in remedy) return t`There can be at most ${remedy.most}.`;
  return kind === 'coordinator' || kind === 'store'
    ? t`To get one, write "${remedy.setupLine}" in the setup.`
    : t`To get it, write "${remedy.setupLine}" in the setup.`;
}

function groupsText(groups: number): string {
  if (groups === 0) return t`There is ${CONTROLLER_GROUP} (the shard controller).`;
  if (groups === 1) return t`There is ${CONTROLLER_GROUP} (the shard controller) and ${FIRST_SHARD_GROUP}.`;
  return t`There is ${CONTROLLER_GROUP} (the shard controller) and ${FIRST_SHARD_GROUP} to ${FIRST_SHARD_GROUP + groups - 1}.`;
}
