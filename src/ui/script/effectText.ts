// Says what came of a line in the run: the message that it hit with its fate, and the guarantee that broke meanwhile.

import { t } from '../../translations/translate.ts';
import type { LineBreach, LineResult } from '../../wire/lines.ts';
import { invariantName } from '../../wording/rules/invariants.ts';
import { fateText, missAdviceText } from '../../wording/scenario/fateText.ts';
import { messageText } from '../../wording/text/message.ts';
import { secondsText, sentences } from '../../wording/text/richText.ts';

/** `visits` are those of the whole run. */
export function hitsText({ hits, miss, arrivalAdvice }: LineResult): string {
  if (!hits) return '';
  const { total, tries, inVain, first } = hits;
  const { from, to, message } = first.envelope;
  const [time, { detail }, times] = [secondsText(first.at), messageText(message), tries - inVain];
  return sentences(
    t`It hits ${from}→${to} at ${time} s: ${detail}.`,
    total > 1 && t`That is the first of ${total} messages.`,
    total === 1 && times > 1 && t`It hits this same message ${times} times.`,
    inVain > 0 && t`In ${inVain} of ${tries} tries, it finds no message.`,
    fateText(first),
    miss && missAdviceText(miss, first, arrivalAdvice),
  );
}

export function breachText({ invariant, at, isAfter }: LineBreach): string {
  const [guarantee, time] = [invariantName(invariant), secondsText(at)];
  return isAfter
    ? t`Broken after this line, at ${time} s: ${guarantee}.`
    : t`Broken during this line, at ${time} s: ${guarantee}.`;
}
