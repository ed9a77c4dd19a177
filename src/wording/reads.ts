// Reads that don't go through the log, in sentences: what each waits for, and why the answer is new enough.
import type { EventOf } from '../model/event.ts';
import { t } from '../translations/translate.ts';
import { wordText } from './op.ts';
import { paragraph, plural, type Sentence, secondsText, write } from './richText.ts';
import { readWaitText } from './waiting.ts';
import { decision, WHY } from './why.ts';

export type ReadEvent = EventOf<'ReadHeld' | 'LeadConfirmed' | 'ReadAnswered'>;

export function readSentence(event: ReadEvent): Sentence {
  const node = { node: event.node };
  const { rule } = event;
  switch (event.type) {
    case 'ReadHeld': {
      const { clerk, waitsFor } = event;
      const text = paragraph(
        write`${node} **waits** before it answers ${{ node: clerk }}’s read.`,
        readWaitText(waitsFor, event),
      );
      return decision(text, rule, WHY[rule]);
    }
    case 'LeadConfirmed': {
      const { by, round, startedAt, leaseFrom } = event;
      const time = secondsText(startedAt);
      const text = paragraph(
        plural(
          by.length,
          write`As far as ${node} knows, it **still led** at ${time} s: 1 server, itself included, has answered round ${round} of its heartbeats.`,
          write`As far as ${node} knows, it **still led** at ${time} s: ${by.length} servers, itself included, have answered round ${round} of its heartbeats.`,
        ),
        leaseFrom !== null && t`Its lease counts from ${secondsText(leaseFrom)} s.`,
      );
      return decision(text, rule, WHY.confirmLead);
    }
    case 'ReadAnswered': {
      const { clerk, key, result, lastApplied, leaseUntil } = event;
      const answer = result?.ok
        ? write`${node} **answers** ${{ node: clerk }}’s read from its own data: ${wordText(key)} is ${wordText(result.value ?? '')}.`
        : write`${node} **answers** ${{ node: clerk }}’s read from its own data: there is no ${wordText(key)}.`;
      const applied =
        lastApplied === 0 ? t`It has applied no entries yet.` : t`It has applied all entries up to ${lastApplied}.`;
      const grounds =
        leaseUntil === null
          ? applied
          : t`Its lease runs until ${secondsText(leaseUntil)} s, so it doesn’t ask the others first.`;
      return decision(paragraph(answer, grounds), rule, WHY[rule]);
    }
  }
}
