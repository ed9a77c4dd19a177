// Says what came of a line in the run: the message that it hit with its fate, and the guarantee that broke meanwhile.
import type { MessageHit } from '../../model/scenario/messageHit.ts';
import { t } from '../../translations/translate.ts';
import type { LineBreach, LineResult, LineVisit } from '../../wire/lines.ts';
import { invariantName } from '../../wording/rules/invariants.ts';
import { fateText, wayOutText } from '../../wording/scenario/fateText.ts';
import { messageText } from '../../wording/text/message.ts';
import { secondsText, sentences } from '../../wording/text/richText.ts';

/** `visits` are those of the whole run. */
export function hitsText({ hits, miss }: LineResult, visits: readonly LineVisit[]): string {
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
    miss && wayOutText(miss, first, lineOfLoss(first, visits)),
  );
}

/** Returns the line during which the message was lost, if it was in flight before, and the line runs only once. */
function lineOfLoss({ step, fate: { lost } }: MessageHit, visits: readonly LineVisit[]): number | undefined {
  const index = lost ? visits.findIndex((visit) => visit.step >= lost.step) : -1;
  const [previous, during] = [visits[index - 1], visits[index]];
  return previous && during && previous.step >= step && previous.line < during.line && !during.round
    ? during.line
    : undefined;
}

export function breachText({ invariant, at, isAfter }: LineBreach): string {
  const [guarantee, time] = [invariantName(invariant), secondsText(at)];
  return isAfter
    ? t`Broken after this line, at ${time} s: ${guarantee}.`
    : t`Broken during this line, at ${time} s: ${guarantee}.`;
}
