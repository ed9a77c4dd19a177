// What people try to say and the language can't. The nearest line means something else, so it's a hint, not a correction.
import { SCRIPT_MESSAGE_KINDS } from '../../model/scenario/command.ts';
import { t, verbatim } from '../../translations/translate.ts';

const SERVER = String.raw`(n\d+(?:, *n\d+)*|c\d+|leader|followers|servers|\$\w+)`;
const MESSAGES = new RegExp(
  String.raw`^(all +|every +|next +)?(\w+)(?: +(?:from +)?${SERVER} *(?:to|-?>) *${SERVER})?`,
  'i',
);

/**
 * Returns the whole refusal of a line that waits for a message, or drops all of a kind, and else null. The parser has stopped
 * between `read` and `rest`. Its own words would be about servers or conditions.
 */
export function missingMessagePhrase(read: string, rest: string): string | null {
  const [, amount = '', word = '', from = 'n2', to = 'n1'] = MESSAGES.exec(rest) ?? [];
  // `answer` also begins a condition.
  const isPlural = SCRIPT_MESSAGE_KINDS.some((kind) => `${kind}s`.toLowerCase() === word.toLowerCase());
  const singular = (isPlural ? word.slice(0, -1) : word).toLowerCase();
  const kind = SCRIPT_MESSAGE_KINDS.find((one) => one !== 'answer' && one.toLowerCase() === singular);
  if (!kind) return null;
  const link = `${from} > ${to}`;
  if (/\bawait +$/i.test(read)) {
    const [mend, deliver] = [verbatim`mend ${link}`, verbatim`deliver next ${kind} ${link}`];
    return t`Only a breakpoint can wait for a message, but a script can make it arrive. Write “${mend}” if its link is cut, and then “${deliver}”.`;
  }
  const areMany = isPlural || /^(all|every)/i.test(amount) || /^(followers|servers)$|,/.test(to);
  const verb = /\b(delay|deliver|duplicate) +$/i.exec(read)?.[1]?.toLowerCase();
  if (verb && areMany) {
    const one = verbatim`${verb} next ${kind} ${link}${verb === 'delay' ? ' 100' : ''}`;
    const setting = verb === 'duplicate' ? 'duplicate 100%' : verb === 'delay' ? 'latency 100' : 'latency 1';
    const all = verbatim`link ${link} ${setting}`;
    return t`“${verb}” acts on only one message, as in “${one}”. To change all messages of a link, write a line such as “${all}”.`;
  }
  if (!/\bdrop +$/i.test(read) || !areMany) return null;
  const [drop, cut, loss] = [
    verbatim`drop next ${kind} ${link}`,
    verbatim`cut ${link}`,
    verbatim`link ${link} loss 50%`,
  ];
  return t`A script can’t drop all messages of one kind. “${drop}” drops one. “${cut}” drops the messages of every kind, and “${loss}” a share of them.`;
}

/** Returns the whole refusal of a statement whose first word is ours, but means something else. Otherwise null. */
export function misusedWordText(statement: string): string | null {
  const [, word = '', number = ''] = /^(join|leave) +(?:(?:node|server) ?[ns]?|[ns])(\d+)/i.exec(statement) ?? [];
  if (word) {
    const line = verbatim`${/^j/i.test(word) ? 'add' : 'remove'} n${number}`;
    return t`“${word}” is for the groups of a sharded store. For a server of a cluster, write “${line}”.`;
  }
  if (!/^retry(?! +\d)\b/i.test(statement)) return null;
  return t`A client retries by itself, so no line is needed for that. To wait for its answer, write “await answered”.`;
}

/** Returns what to write in place of a refused line, or null. */
export function missingPhraseHint(line: string): string | null {
  const code = line.replace(/"[^"]*"|(#|\bnote ).*/g, '…');
  if (/^\s*log [ns]\d/i.test(code)) {
    const example = verbatim`logs 1 1 2 | 1 1 | 1`;
    return t`To start from given logs, write the terms of all servers in one line of the setup: ${example}`;
  }
  const asked =
    /\b(?:get|read|put|write|set|append|cas) .* (?:on|at|from) (?:the )?(n\d+|s\d+|(?:node|server) ?\d+|(?:old |new )?leader|\$\w+)\s*…?$/.exec(
      code,
    )?.[1];
  if (asked) {
    const server = asked.replace(/^[a-z ]+(?=\d)/, 'n');
    const first = verbatim`to ${server}`;
    const only = verbatim`via ${server}`;
    return t`End a request with “${first}” to ask that server first and follow its redirect, or with “${only}” to ask only that server.`;
  }
  if (!/^\s*([@+]\S+ +)?(await|expect|always|if|committed)\b/i.test(code)) return null;
  if (/ or |\|\|/.test(code)) return t`A condition in a script can’t have “or”. Only a breakpoint can.`;
  if (/\.log *!?=+ *[$\w]+\.log\b/.test(code))
    return t`To compare the whole logs of all running servers, use the condition “logs agree”.`;
  const [, answer] = /\banswer *(!?=.+)/.exec(code) ?? [];
  if (answer) {
    const example = verbatim`answer c1 ${answer.trim()}`;
    return t`Name the client, as in “${example}”.`;
  }
  const [, check, owner = 'leader', key = '', value] =
    /^\s*(await|expect|always) +(?:(n\d+|leader)(?:\.| has ))?(\w+) *=+ *(\w+(?: on .+)?)\s*…?$/.exec(code) ?? [];
  if (check && value) {
    const line = verbatim`${check} value ${key}=${value.includes(' on ') ? value : `${value} on ${owner}`}`;
    return t`If “${key}” is a key of the store, write “${line}”.`;
  }
  const [, pair, server] = /\bcommitted (\w+ ?= ?\w+) on (n\d+|leader)\b/.exec(code) ?? [];
  if (pair && server) {
    const example = verbatim`value ${pair} on ${server}`;
    return t`“committed” takes a number of servers. To check the store of one server, use this condition: ${example}`;
  }
  const [, written] = /\bcommitted (\w+ ?= ?\w+) on (?:a )?(?:majority|all|servers)\b/.exec(code) ?? [];
  if (written) {
    const example = verbatim`value ${written} on majority`;
    return t`“committed” takes a number of servers. To count the stores of the current voters, use this condition: ${example}`;
  }
  if (/\b(n\d+|leader) (rejects|refuses|accepts|sends|receives|votes|grants|truncates|steps)\b/.test(code)) {
    const example = verbatim`leader.nextIndex for n1 < 5`;
    return t`Only a breakpoint can wait for an event. In a script, name the state that it leads to, such as: ${example}`;
  }
  return null;
}
