// What is wrong with a scenario's text, in sentences for its writer.
import { printable } from '../../files/printable.ts';
import type { MissingProcess, Mistake } from '../../language/errors.ts';
import type { FreeText, LessonText, StatementBlock } from '../../language/wanted.ts';
import { CONTROLLER_GROUP, FIRST_GROUP } from '../../model/shard.ts';
import { eitherOf, listed, sentences } from '../richText.ts';
import { didYouMean, shortened } from './lists.ts';
import { badNumberText } from './numbers.ts';
import { examplesFor, unexpectedText } from './unexpected.ts';

/** One line. What it quotes of the writer's text is harmless in a terminal. */
export function errorText(mistake: Mistake): string {
  const text = TEXTS[mistake.code] as (mistake: Mistake) => string;
  return printable(text(mistake));
}

/** What can be written at the place of a mistake. Null: its message says enough. */
export function errorHint(mistake: Mistake): string | null {
  const examples = examplesOf(mistake);
  return examples && `You can write: ${examples}`;
}

function examplesOf(mistake: Mistake): string | null {
  switch (mistake.code) {
    case 'unexpected':
      return mistake.meant.length > 0 ? null : examplesFor(mistake.wanted, mistake.words);
    case 'unknown-process':
      return examplesFor('selector');
    case 'no-servers':
      return 'nodes 1';
    case 'bad-time':
    case 'time-with-point':
      return '@900 (at 900 ms) or +200 (200 ms after the line before)';
    case 'always-of-history':
      return `expect ${mistake.word}`;
    case 'unknown-name':
      return `let ${mistake.name} = leader`;
    case 'no-because':
      return 'because A majority is enough.';
    case 'no-reach':
      return 'reach leader n3';
    case 'no-solve':
      return 'solve crash leader';
    default:
      return null;
  }
}

const TEXTS: { readonly [C in Mistake['code']]: (mistake: Mistake & { readonly code: C }) => string } = {
  unexpected: unexpectedText,

  // ---- the text as a whole
  'no-header': ({ found }) =>
    found === null
      ? 'A scenario starts with the line "raft 1".'
      : `A scenario starts with the line "raft 1", but this one starts with "${shortened(found)}".`,
  'late-header': () => '"raft 1" can only be the first line.',
  'newer-format': ({ found }) =>
    `This scenario uses format ${found}, which is newer than this page. Reload the page, or use format 1.`,
  'unknown-format': ({ found }) => `There is no format "${shortened(found)}". The first line is "raft 1".`,
  'second-scenario': ({ firstLine }) =>
    `A second scenario begins here, after the one at line ${firstLine}. Keep only one of them in the text.`,
  'stray-character': ({ found }) => `"${found}" has no meaning here.`,
  'bad-escape': ({ found }) => `${found} isn’t an escape. Use \\" \\\\ \\n or \\u{hex}.`,
  'open-quote': () => 'This quote is never closed. Add a " before the end of the line.',
  'open-code': () => 'This code has no end. Write a line with only "}" below it, and indent the code by two spaces.',
  'long-scenario': ({ most, count }) => `A scenario can have at most ${most} characters. This one has ${count}.`,
  'many-lines': ({ most, count }) => `A scenario can have at most ${most} lines. This one has ${count}.`,
  'long-code': ({ most, count }) => `The code of a rule can have at most ${most} characters. This one has ${count}.`,
  'long-job-text': ({ most, count }) => `At most ${most} characters fit here. These are ${count}.`,
  'long-text': ({ text, most, count }) => longText(text, most, count),

  // ---- the setup
  'no-servers': () => 'Without a job there must be at least one server.',
  'many-servers': ({ most, count }) => `All groups together can have at most ${most} servers. These have ${count}.`,
  'order-without-commas': () => 'List the servers with commas, such as n3, n1. No two have the same priority.',
  'set-twice': ({ word }) => `"${word}" is already set above. Set it only once.`,
  'set-twice-on-line': ({ word }) => `"${word}" is already set on this line. Set it only once.`,
  'word-of-job': ({ word }) =>
    `"${word}" belongs to a job. Write it on the job’s line, as in "job wordcount splits 8".`,
  'late-setup': ({ word }) => `"${word}" belongs to the setup. Move it above the first line of the script.`,
  'late-link-setup': ({ word }) =>
    `"${word}" belongs to the setup. Move it above the first line of the script. To change it during the run, write "link all ${word} ...".`,

  // ---- the script
  'stray-brace': () => 'There is no block for this "}" to close.',
  'open-block': () => 'This block is never closed. Add a "}" where it ends.',
  'empty-block': ({ block }) => EMPTY_BLOCKS[block],
  'deep-blocks': ({ most }) => `Blocks can be nested at most ${most} deep.`,
  'many-rounds': ({ most, count }) =>
    `Together with the blocks around it, this block would run ${count} times. The limit is ${most}.`,
  'no-choices': () => 'This block is empty. Write choices such as 20% { crash leader } in it.',
  'fractional-chance': () => 'The chance of a choice must be a whole percentage.',
  'much-chance': ({ percent }) => `The chances add up to ${percent}% here. They can be at most 100% together.`,
  'bare-condition': () => 'This is a condition. Write "await", "expect" or "always" before it.',
  'always-of-history': () => 'This looks at the whole history, so checking it once at the end is enough.',
  'bad-time': ({ found }) => `"${shortened(found)}" isn’t a time.`,
  'time-with-point': ({ found }) =>
    `"${shortened(found)}" isn’t a time in a script. Only lines after "by hand" can have a time with a point.`,
  'time-goes-back': ({ found }) =>
    `The lines after "by hand" must be in order of time, but ${found} is earlier than the line above it.`,
  'bad-name': ({ found }) => `"${shortened(found)}" isn’t a name. Names look like $old.`,
  'unknown-name': ({ name, meant }) => sentences(`No line above this one defines $${name}.`, didYouMean(meant)),
  'no-client': ({ word }) => `Only a client can ask for "${word}". Write "call c1 ${word} ...".`,
  'no-shards': ({ word }) => `"${word}" needs a sharded store. Add the setup line "shards 10" to get one.`,
  'recover-with-shards': () =>
    'A group of a sharded store can’t be recovered by force. To let a client finish a change of the shards, write "call c1 recover".',
  'recover-without-shards': () =>
    '"recover" needs a sharded store. Add the setup line "shards 10" to get one. To recover a cluster by force, name its survivors: "recover n1".',
  'no-shares': () => 'At least one of get, put, append, cas and vput needs a share above 0.',
  'listed-twice': ({ word }) => `"${word}" is in this list twice.`,
  'bug-without-on': ({ word }) => `To switch a bug on during the run, write "bug on ${word}".`,

  // ---- numbers and sums
  'bad-number': ({ use, wanted, found }) => badNumberText(use, wanted, shortened(found)),
  'large-time': ({ most }) => `Times can be at most ${most} ms.`,
  'large-number': ({ most }) => `Numbers here can be at most ${most}.`,
  'reversed-range': ({ from, to }) => `A range starts with the smaller number. Write ${to}..${from}.`,
  'range-without-dots': ({ from, to }) => `To write a range, put two dots between its numbers: ${from}..${to}.`,
  'long-sum': ({ most }) => `A sum can have at most ${most} parts.`,
  'zero-times': () => 'The number before "times" must be above 0.',
  'sum-without-spaces': ({ found }) => `Put spaces around + and - in "${shortened(found)}".`,
  'word-in-sum': ({ field }) => `${field} is a word, so it can’t be part of a sum.`,
  'servers-in-sum': ({ field }) => `"${field}" names servers, so it isn’t an amount.`,
  'word-ordered': ({ field }) => `${field} is a word. Compare it with = or !=.`,
  'servers-ordered': ({ field }) => `"${field}" names servers. Compare it with = or !=.`,
  'bad-comparison': ({ found, words }) => `"${found}" isn’t a comparison. Use ${eitherOf(words)}.`,

  // ---- processes and groups
  'any-twice': () => 'Write "any" only once.',
  'bad-draw': ({ most }) => `The number after "any" must be from 1 to ${most}.`,
  singular: ({ word, plural }) => `Which ${word}? Write "any ${word}" for one, or "${plural}" for all.`,
  'unknown-process': ({ found, meant }) =>
    sentences(`There is no server or client called "${shortened(found)}".`, didYouMean(meant)),
  'unknown-server': ({ found, servers }) =>
    `There is no server called "${shortened(found)}". This run has ${listed(servers)}.`,
  'missing-process': (missing) => sentences(missingText(missing), remedyText(missing)),
  'no-groups': ({ group }) => `There is no group ${group}. To get groups, write "shards 10" in the setup.`,
  'unknown-group': ({ group, groups }) => sentences(`There is no group ${group}.`, groupsText(groups)),

  // ---- lessons
  'lone-about': () => 'After "about" comes the text that it belongs to: a stop, question or goal.',
  'about-twice': () => 'A text has only one "about".',
  'stop-of-server': ({ found }) =>
    `A stop halts the lesson and shows a text. To stop a server, write "crash ${found}" or "pause ${found}".`,
  'empty-text': ({ text }) => EMPTY_TEXTS[text],
  'many-words': ({ most, count }) =>
    `This text has ${count} words. Use at most ${most}, so that it can be read at a glance.`,
  'open-question': ({ word }) => `The question above is still open. Write "reveal" before this ${word}.`,
  'no-question': () => 'There is no question above this "reveal".',
  'no-reveal': () => 'This question is never answered. Write "reveal" below it, where students get the answer.',
  'no-choice-above': ({ word }) => `Write the "choice" above this "${word}".`,
  'choice-count': ({ least, most, count }) => `A question needs ${least} to ${most} choices. This one has ${count}.`,
  'no-because': ({ found }) => `Say why "${found}" is right or wrong.`,
  'no-right-choice': () =>
    'No choice is right. Write "correct" on a line below the right one. Or let the run decide, with "if" and a condition.',
  'correct-twice': () => 'Only one choice of a question can be "correct".',
  'correct-and-if': () => 'This question has both "correct" and "if". Mark the right choice, or let the run decide.',
  'no-reach': () => 'Say what has to be true when the goal is reached.',
  'no-solve': () => 'A goal needs a solution, so that it can be tested.',
  'long-solve': ({ most }) => `A solution can wait at most ${most} ms.`,
};

const EMPTY_BLOCKS: Readonly<Record<StatementBlock, string>> = {
  'if-block': 'This block is empty. Write the lines to run between "{" and "}".',
  'repeat-block': 'This block is empty. Write the lines to repeat between "{" and "}".',
  'choice-block': 'This block is empty. Write the lines to choose between "{" and "}".',
};

const EMPTY_TEXTS: Readonly<Record<LessonText, string>> = {
  'stop-text': 'This text is empty. Write the text of the stop.',
  'question-text': 'This text is empty. Write a question.',
  'choice-text': 'This text is empty. Write an answer.',
  'because-text': 'This text is empty. Write why this answer is right or wrong.',
  'goal-text': 'This text is empty. Write what the reader has to do.',
  'hint-text': 'This text is empty. Write a hint.',
};

function longText(text: FreeText, most: number, count: number): string {
  switch (text) {
    case 'title':
      return `A title can have at most ${most} characters. This one has ${count}.`;
    case 'caption':
      return `A caption can have at most ${most} characters. This one has ${count}.`;
    case 'key':
      return `A key can have at most ${most} characters. This one has ${count}.`;
    case 'value':
    case 'new-value':
    case 'old-value':
    case 'value-or-none':
      return `A value can have at most ${most} characters. This one has ${count}.`;
    default:
      return `A text can have at most ${most} characters. This one has ${count}.`;
  }
}

function missingText({ id, kind, letter, count }: MissingProcess): string {
  const [first, last] = [`${letter}1`, `${letter}${count}`];
  const byCount = {
    server: [
      `There is no server ${id}.`,
      `There is no server ${id}, only ${first}.`,
      `There is no server ${id}, only ${first} to ${last}.`,
    ],
    client: [
      `There is no client ${id}.`,
      `There is no client ${id}, only ${first}.`,
      `There is no client ${id}, only ${first} to ${last}.`,
    ],
    worker: [
      `There is no worker ${id}.`,
      `There is no worker ${id}, only ${first}.`,
      `There is no worker ${id}, only ${first} to ${last}.`,
    ],
    coordinator: [`There is no coordinator ${id}.`, `There is no coordinator ${id}, only ${first}.`],
    store: [`There is no store ${id}.`, `There is no store ${id}, only ${first}.`],
  }[kind];
  return byCount[Math.min(count, byCount.length - 1)] as string;
}

function remedyText({ kind, remedy }: MissingProcess): string | null {
  if (remedy === null) return null;
  if ('most' in remedy) return `There can be at most ${remedy.most}.`;
  return kind === 'coordinator' || kind === 'store'
    ? `To get one, write "${remedy.setupLine}" in the setup.`
    : `To get it, write "${remedy.setupLine}" in the setup.`;
}

function groupsText(groups: number): string {
  if (groups === 0) return `There is ${CONTROLLER_GROUP} (the shard controller).`;
  if (groups === 1) return `There is ${CONTROLLER_GROUP} (the shard controller) and ${FIRST_GROUP}.`;
  return `There is ${CONTROLLER_GROUP} (the shard controller) and ${FIRST_GROUP} to ${FIRST_GROUP + groups - 1}.`;
}
