// Parser error messages of the form "Expected …, but found …", and examples of valid input.

import { KV_OP_TYPES } from '../../model/kv/kv.ts';
import { CHECKED_INVARIANTS } from '../../model/raft/invariants.ts';
import type { LookalikeCharacter, UnexpectedToken } from '../../scenario/errors.ts';
import type { ExpectedName, ExpectedSyntax } from '../../scenario/expected.ts';
import { printPercent } from '../../scenario/printValues.ts';
import { normalizeCharacters } from '../../scenario/spelling.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { truncate } from '../text/op.ts';
import { orList, sentences } from '../text/richText.ts';
import { didYouMean, quoted } from './quoting.ts';

/** Two messages: one for a wrong word, and one for a line that ends too early. */
type Sentences = readonly [wrong: string, missing: string];

const NAMED: Readonly<Record<ExpectedName, (found: string, words: string) => Sentences>> = {
  version: (found) => [
    t`Expected the version of the format: raft 1, but found "${found}".`,
    t`Next comes the version of the format: raft 1.`,
  ],
  title: (found) => [t`Expected a title, but found "${found}".`, t`Next comes a title.`],
  caption: (found) => [t`Expected a caption, but found "${found}".`, t`Next comes a caption.`],
  key: (found) => [t`Expected a key, but found "${found}".`, t`Next comes a key.`],
  value: (found) => [t`Expected a value, but found "${found}".`, t`Next comes a value.`],
  'new-value': (found) => [t`Expected the new value, but found "${found}".`, t`Next comes the new value.`],
  'old-value': (found) => [
    t`Expected the value that must be there now, or none, but found "${found}".`,
    t`Next comes the value that must be there now, or none.`,
  ],
  'value-or-none': (found) => [t`Expected a value, or none, but found "${found}".`, t`Next comes a value, or none.`],
  'answer-or-none': (found) => [
    t`Expected the answer, or none, but found "${found}".`,
    t`Next comes the answer, or none.`,
  ],
  committed: (found) => [
    t`Expected a key and its value (x=1), or an opaque value, but found "${found}".`,
    t`Next comes a key and its value (x=1), or an opaque value.`,
  ],
  'stop-text': (found) => [
    t`Expected the text of the stop, but found "${found}".`,
    t`Next comes the text of the stop.`,
  ],
  'question-text': (found) => [t`Expected a question, but found "${found}".`, t`Next comes a question.`],
  'choice-text': (found) => [t`Expected an answer, but found "${found}".`, t`Next comes an answer.`],
  'because-text': (found) => [
    t`Expected why this answer is right or wrong, but found "${found}".`,
    t`Next comes why this answer is right or wrong.`,
  ],
  'goal-text': (found) => [
    t`Expected what the reader has to do, but found "${found}".`,
    t`Next comes what the reader has to do.`,
  ],
  'button-text': (found) => [t`Expected a button’s label, but found "${found}".`, t`Next comes a button’s label.`],
  'hint-text': (found) => [t`Expected a hint, but found "${found}".`, t`Next comes a hint.`],
  'if-block': (found) => [
    t`Expected "{" and the lines to run, but found "${found}".`,
    t`Next comes "{" and the lines to run.`,
  ],
  'repeat-block': (found) => [
    t`Expected "{" and the lines to repeat, but found "${found}".`,
    t`Next comes "{" and the lines to repeat.`,
  ],
  'choice-block': (found) => [
    t`Expected "{" and the lines to choose, but found "${found}".`,
    t`Next comes "{" and the lines to choose.`,
  ],
  'question-block': (found) => [
    t`Expected "{" and the lines with the choices, but found "${found}".`,
    t`Next comes "{" and the lines with the choices.`,
  ],
  'goal-block': (found) => [
    t`Expected "{" and the lines with what has to be reached, but found "${found}".`,
    t`Next comes "{" and the lines with what has to be reached.`,
  ],
  'one-of': (found, words) => [t`Expected ${words}, but found "${found}".`, t`Next comes ${words}.`],
  'off-or-one-of': (found, words) => [
    t`Expected "off" or one of ${words}, but found "${found}".`,
    t`Next comes "off" or one of ${words}.`,
  ],
  'disk-state': (found, words) => [
    t`Expected the time of a disk write, ${words}, but found "${found}".`,
    t`Next comes the time of a disk write, ${words}.`,
  ],
  comparison: (found, words) => [
    t`Expected a comparison: ${words}, but found "${found}".`,
    t`Next comes a comparison: ${words}.`,
  ],
  role: (found, words) => [t`Expected a role: ${words}, but found "${found}".`, t`Next comes a role: ${words}.`],
  'end-of-line': (found) => [
    t`Expected the end of the line, but found "${found}".`,
    t`Next comes the end of the line.`,
  ],
  'end-of-text': (found) => [t`Expected nothing more, but found "${found}".`, t`Next comes nothing more.`],
  'setup-word': (found) => [t`Expected a setup word, but found "${found}".`, t`Next comes a setup word.`],
  'setup-or-command': (found) => [
    t`Expected a setup word or a command, but found "${found}".`,
    t`Next comes a setup word or a command.`,
  ],
  command: (found) => [t`Expected a command, but found "${found}".`, t`Next comes a command.`],
  'user-command': (found) => [
    t`Expected a command, "expect" or "note" (only these can follow "by hand"), but found "${found}".`,
    t`Next comes a command, "expect" or "note" (only these can follow "by hand").`,
  ],
  'user-command-time': (found) => [
    t`Expected a time such as @400 or @400.2, but found "${found}".`,
    t`Next comes a time such as @400 or @400.2.`,
  ],
  'timed-action': (found) => [
    t`Expected what happens at that time, but found "${found}".`,
    t`Next comes what happens at that time.`,
  ],
  'new-name': (found) => [
    t`Expected a name (a lowercase letter, then letters and digits), but found "${found}".`,
    t`Next comes a name (a lowercase letter, then letters and digits).`,
  ],
  choices: (found) => [
    t`Expected "{" and the choices, such as 20% { crash leader }, but found "${found}".`,
    t`Next comes "{" and the choices, such as 20% { crash leader }.`,
  ],
  request: (found) => [
    t`Expected a request (${orList(KV_OP_TYPES)}, and with shards join, leave, move, recover or query), but found "${found}".`,
    t`Next comes a request (${orList(KV_OP_TYPES)}, and with shards join, leave, move, recover or query).`,
  ],
  direction: (found) => [
    t`Expected ">" (one direction) or "<>" (both), but found "${found}".`,
    t`Next comes ">" (one direction) or "<>" (both).`,
  ],
  'bug-switch': (found) => [
    t`Expected "on" or "off", then the name of the bug, but found "${found}".`,
    t`Next comes "on" or "off", then the name of the bug.`,
  ],
  bug: (found) => [t`Expected the name of a bug, but found "${found}".`, t`Next comes the name of a bug.`],
  rule: (found) => [t`Expected the name of a rule, but found "${found}".`, t`Next comes the name of a rule.`],
  'code-or-paper': (found) => [
    t`Expected "{" and the code on the next lines, or "paper" for the paper’s rule, but found "${found}".`,
    t`Next comes "{" and the code on the next lines, or "paper" for the paper’s rule.`,
  ],
  code: (found) => [
    t`Expected the code on the lines below the "{", but found "${found}".`,
    t`Next comes the code on the lines below the "{".`,
  ],
  amount: (found) => [t`Expected an amount, but found "${found}".`, t`Next comes an amount.`],
  field: (found) => [t`Expected a field of a server, but found "${found}".`, t`Next comes a field of a server.`],
  condition: (found) => [t`Expected a condition, but found "${found}".`, t`Next comes a condition.`],
  invariant: (found) => [
    t`Expected the id of a guarantee, but found "${found}".`,
    t`Next comes the id of a guarantee.`,
  ],
  'server-or-none': (found) => [t`Expected a server, or none, but found "${found}".`, t`Next comes a server, or none.`],
  selector: (found) => [
    t`Expected a server, a client or a group of them, but found "${found}".`,
    t`Next comes a server, a client or a group of them.`,
  ],
  server: (found) => [t`Expected a server such as n3, but found "${found}".`, t`Next comes a server such as n3.`],
  priorities: (found) => [
    t`Expected "on", "off" or servers such as n3, n1, but found "${found}".`,
    t`Next comes "on", "off" or servers such as n3, n1.`,
  ],
  'server-name': (found) => [
    t`Expected the name of a server, such as n1 or x, but found "${found}".`,
    t`Next comes the name of a server, such as n1 or x.`,
  ],
  group: (found) => [t`Expected the number of a group, but found "${found}".`, t`Next comes the number of a group.`],
  job: (found) => [t`Expected the name of a job, but found "${found}".`, t`Next comes the name of a job.`],
  'job-pattern': (found) => [
    t`Expected the text to look for, but found "${found}".`,
    t`Next comes the text to look for.`,
  ],
  'job-code': (found) => [
    t`Expected the code with map and reduce, in quotes, but found "${found}".`,
    t`Next comes the code with map and reduce, in quotes.`,
  ],
  'job-text': (found) => [
    t`Expected the text of the input, but found "${found}".`,
    t`Next comes the text of the input.`,
  ],
  'job-input': (found) => [
    t`Expected the name of a text, "text" or "numbers", but found "${found}".`,
    t`Next comes the name of a text, "text" or "numbers".`,
  ],
  message: (found) => [
    t`Expected a message such as "next AppendEntries n1 > n3", or n1>n3@1000 (sender, receiver, time of sending), but found "${found}".`,
    t`Next comes a message such as "next AppendEntries n1 > n3", or n1>n3@1000 (sender, receiver, time of sending).`,
  ],
  receiver: (found) => [
    t`Expected ">" and the receiver, as in n1>n3@1000, but found "${found}".`,
    t`Next comes ">" and the receiver, as in n1>n3@1000.`,
  ],
  'receiver-and-time': (found) => [
    t`Expected the receiver and the time of sending, as in n1>n3@1000, but found "${found}". Without a time, write "next message n1 > n3".`,
    t`Next comes the receiver and the time of sending, as in n1>n3@1000. Without a time, write "next message n1 > n3".`,
  ],
  'message-kind': (found) => [
    t`Expected the kind of message, but found "${found}".`,
    t`Next comes the kind of message.`,
  ],
  'next-receiver': (found) => [
    t`Expected ">" and the receiver, as in next AppendEntries n1 > n3, but found "${found}".`,
    t`Next comes ">" and the receiver, as in next AppendEntries n1 > n3.`,
  ],
  focus: (found) => [t`Expected what the text is about, but found "${found}".`, t`Next comes what the text is about.`],
};

function sentencesFor(expected: ExpectedSyntax, found: string, words: readonly string[]): Sentences {
  if (typeof expected === 'string') return NAMED[expected](found, orList(words));
  if (expected.kind === 'keywords') return NAMED['one-of'](found, orList(expected.keywords.map(quoted)));
  const { low, high } = expected;
  switch (expected.kind) {
    case 'whole':
      return [
        t`Expected a whole number from ${low} to ${high}, but found "${found}".`,
        t`Next comes a whole number from ${low} to ${high}.`,
      ];
    case 'percent': {
      const [from, to] = [printPercent(low), printPercent(high)];
      return [
        t`Expected a percentage from ${from} to ${to}, with at most one decimal, but found "${found}".`,
        t`Next comes a percentage from ${from} to ${to}, with at most one decimal.`,
      ];
    }
    case 'range':
      return low === 0
        ? [
            t`Expected a time in ms such as 20 or 10..30, but found "${found}".`,
            t`Next comes a time in ms such as 20 or 10..30.`,
          ]
        : [
            t`Expected a time in ms such as 20 or 10..30, at least ${low}, but found "${found}".`,
            t`Next comes a time in ms such as 20 or 10..30, at least ${low}.`,
          ];
  }
}

export function unexpectedTokenText({ wanted: expected, found, words, meant, cause }: UnexpectedToken): string {
  const [wrong, missing] = sentencesFor(expected, truncate(found ?? ''), words);
  const why = cause && lookalikeText(cause);
  return found === null
    ? sentences(t`This line isn’t finished.`, missing, why)
    : sentences(wrong, didYouMean(meant), why);
}

function lookalikeText(cause: LookalikeCharacter): string {
  if (cause.kind === 'fence') return t`This closing Markdown fence has no opening fence on the line above "raft 1".`;
  const { character } = cause;
  const word = truncate(cause.word);
  return cause.kind === 'mark'
    ? t`The ${character} in ${word} was read as a part of that word. Write ${normalizeCharacters(character)} instead.`
    : t`The ${character} in ${word} was read as a part of that word. Put a text between two " quotes.`;
}

/** Nobody reads a longer list in an error. The editor's completion and the reference have all words. */
const MAX_LISTED_WORDS = 16;

const someOf = (words: readonly string[]): string =>
  words.length <= MAX_LISTED_WORDS ? orList(words) : `${words.slice(0, MAX_LISTED_WORDS / 2).join(', ')}, …`;

/** Returns examples of the expected syntax. Null if the error message already has them. */
export function syntaxExamplesFor(expected: ExpectedSyntax, words: readonly string[] = []): string | null {
  switch (expected) {
    case 'command':
    case 'user-command':
      return verbatim`call c1 put x 1, crash leader, restart n2, heal, …`;
    case 'setup-or-command':
      return verbatim`nodes 3, await leader, call c1 put x 1, crash leader, wait 200, …`;
    case 'setup-word':
    case 'bug':
    case 'rule':
    case 'job':
    case 'field':
    case 'message-kind':
      return someOf(words);
    case 'invariant':
      return someOf(CHECKED_INVARIANTS);
    case 'selector':
      return verbatim`n3, c1, leader, followers, any follower, servers, down, …`;
    case 'amount':
      return t`a number, a field such as n3.commitIndex, a name such as $old, or ${someOf(words)}`;
    case 'condition':
      return verbatim`leader, answered, value x=1 on n2, n3.commitIndex >= 5, no violation, …`;
    case 'focus':
      return 'leader, n1 | n2, n3, entry 3 of n1, log of n1, link n1 <> n2, messages of n1, messages to n1';
    default:
      return null;
  }
}
