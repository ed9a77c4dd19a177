// Recognises a `stop` that is meant to stop a server or a workload, and not to show a text.

import type { SyntaxProblem } from './errors.ts';
import { parseTime } from './readValues.ts';
import { isSelectorStart } from './selectors.ts';
import { valueTokenAt } from './tokens.ts';

/** The words that people write for a server, besides our selectors. A lesson's text usually begins with a capital. */
const NOUN =
  /^((node|replica|peer|machine|candidate)s?|primary|master|every(one|body|thing)|cluster|(node|server|client|[SN])\d+)$/;

/** The words that can stand around them. */
const FILLER =
  /^(the|an?|one|two|three|four|five|both|half|each|every|and|of|for|seconds?|random|(an)?other|current|remaining|more|old|new|again|now)$/;

const isSelector = (word: string): boolean =>
  !FILLER.test(word) && (/^\d+$/.test(word) || isSelectorStart(valueTokenAt(word, 0, () => false)));

/** Returns the error for the text of a `stop` that only names processes, such as `the leader`. Otherwise returns null. */
export function findStopMistake(text: string): SyntaxProblem | null {
  const command = /^(?:the )?(workload|nemesis)$/.exec(text)?.[1];
  if (command) return { code: 'stop-of-command', found: command };
  if (/^(the )?(partition(ing)?|cuts?|loss|dropping|delay(s|ing)?|faults?)( messages)?$/.test(text))
    return { code: 'stop-of-fault' };
  const words = text.split(/[\s,]+/);
  if (words.every(isSelector)) return { code: 'stop-of-server', found: text };
  const isServer = (word: string): boolean => isSelector(word) || NOUN.test(word);
  const others = words.filter((word) => !isServer(word));
  const isSelection =
    others.length < words.length && others.every((word) => FILLER.test(word) || parseTime(word) !== null);
  if (!isSelection) return null;
  // The typed words don't parse after `crash`, so the message gives an example with their noun.
  const noun = words.findLast((word) => /^[a-z]+$/.test(word) && isSelector(word) && word !== 'any') ?? 'n1';
  return {
    code: 'stop-of-server',
    found: /^(follower|server|voter|learner|client|worker)$/.test(noun) ? `any ${noun}` : noun,
  };
}
