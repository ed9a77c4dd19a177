// What people try to say and the language can't. The nearest line means something else, so it's a hint, not a correction.
import { t, verbatim } from '../../translations/translate.ts';

/** Returns what to write in place of a refused line, or null. */
export function missingPhraseHint(line: string): string | null {
  const code = line.replace(/"[^"]*"|(#|\bnote ).*/g, '…');
  if (/^\s*log [ns]\d/i.test(code)) {
    const example = verbatim`logs 1 1 2 | 1 1 | 1`;
    return t`To start from given logs, write the terms of all servers in one line of the setup: ${example}`;
  }
  if (!/^\s*([@+]\S+ +)?(await|expect|always|if|committed)\b/i.test(code)) return null;
  if (/ or |\|\|/.test(code)) return t`A condition in a script can’t have “or”. Only a breakpoint can.`;
  const [, one, other] = /([$\w]+)\.log *!?=+ *([$\w]+)\.log\b/.exec(code) ?? [];
  if (one && other) {
    const example = verbatim`${one}.commitIndex = ${other}.commitIndex`;
    return t`A script can’t compare whole logs, but it can compare lastIndex or commitIndex: ${example}`;
  }
  const [, pair, server] = /\bcommitted (\w+ ?= ?\w+) on (n\d+|leader)\b/.exec(code) ?? [];
  if (pair && server) {
    const example = verbatim`value ${pair} on ${server}`;
    return t`“committed” takes a number of servers. To check the store of one server, use this condition: ${example}`;
  }
  if (/\b(n\d+|leader) (rejects|refuses|accepts|sends|receives|votes|grants|truncates|steps)\b/.test(code)) {
    const example = verbatim`leader.nextIndex for n1 < 5`;
    return t`Only a breakpoint can wait for an event. In a script, name the state that it leads to, such as: ${example}`;
  }
  return null;
}
