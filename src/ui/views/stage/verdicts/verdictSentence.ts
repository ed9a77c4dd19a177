// Tells a verdict in whole sentences, for the list of those that have no room on the ring. A card's few words need its place
// beside the server. These sentences are those of the step's card.
import type { NodeId } from '../../../../model/base/ids.ts';
import type { Event } from '../../../../model/event.ts';
import { t } from '../../../../translations/translate.ts';
import { describeEvent } from '../../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../../wording/events/wrongDecision.ts';
import { sentences, toPlainText } from '../../../../wording/text/richText.ts';
import { isWrongEvent } from '../../../figures/decisionTexts.ts';
import type { RingVerdict, WaitingEntry } from './ringVerdicts.ts';

/** `hasTerms` is false until a lesson has introduced terms. */
export function verdictSentence({ node, answer, source }: RingVerdict, hasTerms: boolean): string {
  if (source.type === 'EntryWaits') return waitingSentence(node, source);
  const text = (!hasTerms && sentenceWithoutTerms(source)) || toPlainText(describeEvent(source));
  if (answer.look !== 'wrong') return text;
  // A message, or an event that is only the nearest one to the mistake, doesn't say what is wrong.
  const isTelling = isWrongEvent(source) && !('envelope' in source);
  return sentences(t`${node} makes a wrong decision.`, isTelling ? text : correctDecisionText(source));
}

function waitingSentence(node: NodeId, { index, confirmed, voters }: WaitingEntry): string {
  return voters === null
    ? t`${node} can’t commit entry ${index} until majorities of both the old and the new voters have confirmed it.`
    : t`${node} can’t commit entry ${index}: it’s confirmed by ${confirmed} of ${voters}, which is no majority.`;
}

function sentenceWithoutTerms(event: Event): string | null {
  switch (event.type) {
    case 'BecameLeader':
      return t`${event.node} is elected.`;
    case 'BecameFollower':
      return event.was === 'leader' ? t`${event.node} steps down.` : null;
    case 'VoteGranted':
      return t`${event.node} votes for ${event.candidate}.`;
    case 'VoteRefused':
      return t`${event.node} doesn’t vote for ${event.candidate}.`;
    default:
      return null;
  }
}
