// The sentences at the top of a step's card. The values, the rule and "Why?" have the rest.
import type { Event, EventType } from '../../../../model/event.ts';
import { describeEvent } from '../../../../wording/events/sentence.ts';
import { sentences, toPlainText } from '../../../../wording/text/richText.ts';
import { splitOutsideValues } from '../../../../wording/text/valueSentences.ts';
import { mainEventOfStep, toldEventsOfStep } from '../../../widgets/figure2/stepFacts.ts';

/** These events have their reason in a later sentence, and no rule of Figure 2 gives it. */
const TOLD_IN_FULL: readonly EventType[] = [
  'CommandIgnored',
  'RuleFailed',
  'ExpectationFailed',
  'MessageLost',
  'MessageHeld',
  'CandidateIgnored',
  'ReadHeld',
];

function eventText(event: Event): string {
  const text = toPlainText(describeEvent(event));
  const isInFull = TOLD_IN_FULL.includes(event.type) || (event.type === 'PreVoteAnswered' && event.refusal !== null);
  return isInFull ? text : (splitOutsideValues(text, event)[0] ?? '').trimEnd();
}

export interface StepHeadline {
  /** It ends with the sentence of the main event, which "Why?" explains. */
  readonly beforeWhy: string;
  readonly afterWhy: string;
}

export function stepHeadline(events: readonly Event[]): StepHeadline {
  const main = mainEventOfStep(events);
  const told = toldEventsOfStep(events);
  const texts = told.map(eventText);
  const end = main ? told.indexOf(main) + 1 : 0;
  return { beforeWhy: sentences(...texts.slice(0, end)), afterWhy: sentences(...texts.slice(end)) };
}
