// The sentence for the arrival of a delayed or duplicated message, with what its receiver made of it.
import type { Event, Reaction } from '../../model/event.ts';
import type { Envelope } from '../../model/network/message.ts';
import { messageText } from '../text/message.ts';
import { type EventSentence, factSentence, paragraph, type TextSpan, write } from '../text/richText.ts';
import { messageMention } from './io.ts';

/** `describe` gives the sentence of the receiver's decision. */
export function arrivalSentence(
  envelope: Envelope,
  reaction: Reaction,
  describe: (event: Event) => EventSentence,
): EventSentence {
  const { copy, delayedBy = 0 } = envelope;
  const arrival =
    copy > 0
      ? write`Delivered **a copy** of ${messageMention(envelope)}.`
      : write`Delivered ${messageMention(envelope)}, **${delayedBy} ms late**.`;
  const made = reactionSentence(envelope, reaction, describe);
  return { ...made, text: paragraph(arrival, made.text) };
}

export function reactionSentence(
  envelope: Envelope,
  reaction: Reaction,
  describe: (event: Event) => EventSentence,
): EventSentence {
  return reaction.kind === 'decision' ? describe(reaction.event) : factSentence(reactionText(envelope, reaction));
}

function reactionText(envelope: Envelope, reaction: Exclude<Reaction, { kind: 'decision' }>): readonly TextSpan[] {
  const node = { node: envelope.to };
  const sender = { node: envelope.from };
  switch (reaction.kind) {
    case 'match': {
      const { was, is } = reaction;
      return was === is
        ? write`${node}’s matchIndex for ${sender} **stays at ${is}**.`
        : write`${node}’s matchIndex for ${sender} **goes from ${was} to ${is}**.`;
    }
    case 'counted':
      return write`${node} has counted the reply of ${sender} before, and **doesn’t count it again**.`;
    case 'sent': {
      const to = { node: reaction.envelope.to };
      const { detail } = messageText(reaction.envelope.message);
      return write`${node} sends ${to} ${detail}.`;
    }
    case 'none':
      return write`${node} sends nothing in return.`;
  }
}
