// The texts beside a picture's marks: an event's sentence, a wrong decision with its correction, and the broken guarantee.
import type { Event } from '../../../model/event.ts';
import { t } from '../../../translations/translate.ts';
import { violationText } from '../../../wording/breaches/violation.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../wording/events/wrongDecision.ts';
import { invariantName } from '../../../wording/rules/invariants.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { spanText } from '../../../wording/text/richText.ts';
import type { Mark } from './picture.ts';

export function EventText({ event }: { readonly event: Event }) {
  return describeEvent(event).text.map((span, i) =>
    typeof span === 'object' && 'strong' in span ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: spans have no id
      <b key={i}>{span.strong}</b>
    ) : (
      noBreakBeforeUnits(spanText(span))
    ),
  );
}

export function WrongDecisionNote({ event }: { readonly event: Event }) {
  return (
    <p className="why-wrong">
      <strong>{t`Wrong decision`}</strong> {noBreakBeforeUnits(correctDecisionText(event) ?? '')}
    </p>
  );
}

/** Says only what went wrong at a mark, if anything did. */
export function KeyEventNotes({ mark, isBelow }: { readonly mark: Mark; readonly isBelow: boolean }) {
  const notes = mark.described.flatMap((event) => {
    if (event.wrong) return <WrongDecisionNote key={event.n} event={event} />;
    if (event.type === 'InvariantViolated')
      return (
        <p key={event.n} className="why-broken">
          <strong>{t`Broken guarantee: ${invariantName(event.violation.invariant)}`}</strong>{' '}
          {noBreakBeforeUnits(violationText(event.violation))}
        </p>
      );
    if (event.type !== 'ExpectationFailed') return [];
    return (
      <p key={event.n}>
        <EventText event={event} />
      </p>
    );
  });
  return notes.length > 0 && <div className={isBelow ? 'why-notes why-below' : 'why-notes'}>{notes}</div>;
}
