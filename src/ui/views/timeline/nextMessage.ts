// Short texts that say what will happen to a message, for the timeline's "next" line.
import type { Envelope, Message } from '../../../model/network/message.ts';
import { t } from '../../../translations/translate.ts';
import { messageText } from '../../../wording/text/message.ts';
import { taskLabel } from '../../figures/names.ts';
import { widthInLetters } from '../../theme/textWidth.ts';

/** The number of Latin letters that fit in the "next" line. */
export const MAX_NEXT_EVENT_LETTERS = 28;

/** The description of an event. `brief` leaves out the message's sender, and is used when space is short. */
export type NextEventText = string | { readonly text: string; readonly brief: string };

export function messageArrivesText({ from, to, message, copy, delayedBy }: Envelope): NextEventText {
  const [what, isPlural] = messageNoun(message);
  if (copy > 0) return { text: t`a copy of ${from}’s ${what} reaches ${to}`, brief: t`a copy reaches ${to}` };
  if (delayedBy !== undefined) {
    const text = isPlural ? t`${from}’s ${what} reach ${to} late` : t`${from}’s ${what} reaches ${to} late`;
    return { text, brief: t`a late message reaches ${to}` };
  }
  return isPlural
    ? { text: t`${from}’s ${what} reach ${to}`, brief: t`${what} reach ${to} [as message]` }
    : { text: t`${from}’s ${what} reaches ${to}`, brief: t`${what} reaches ${to} [as message]` };
}

export function messageLostText({ from, to, message }: Envelope): NextEventText {
  const [what, isPlural] = messageNoun(message);
  return isPlural
    ? { text: t`${from}’s ${what} to ${to} are lost`, brief: t`${what} to ${to} are lost` }
    : { text: t`${from}’s ${what} to ${to} is lost`, brief: t`${what} to ${to} is lost` };
}

export function messageDuplicatedText({ from, to, message }: Envelope): NextEventText {
  const [what, isPlural] = messageNoun(message);
  return isPlural
    ? { text: t`${from}’s ${what} to ${to} are duplicated`, brief: t`${what} to ${to} are duplicated` }
    : { text: t`${from}’s ${what} to ${to} is duplicated`, brief: t`${what} to ${to} is duplicated` };
}

/** Describes a message whose receiver is paused. */
export function messageWaitsText({ from, to, message }: Envelope): NextEventText {
  const [what, isPlural] = messageNoun(message);
  return isPlural
    ? { text: t`${from}’s ${what} wait for ${to}`, brief: t`${what} wait for ${to} [as message]` }
    : { text: t`${from}’s ${what} waits for ${to}`, brief: t`${what} waits for ${to} [as message]` };
}

/** Describes a message whose receiver is down. */
export function messageMissedText({ from, to, message }: Envelope): NextEventText {
  const [what, isPlural] = messageNoun(message);
  const text = isPlural ? t`${from}’s ${what} are lost: ${to} is down` : t`${from}’s ${what} is lost: ${to} is down`;
  return { text, brief: t`a message to ${to} is lost` };
}

/** Returns a noun for a message's content, and whether the noun is plural. */
function messageNoun(message: Message): readonly [string, boolean] {
  switch (message.type) {
    case 'RequestVote':
      return [t`vote request`, false];
    case 'PreVote':
      return [t`pre-vote`, false];
    case 'TimeoutNow':
      return ['TimeoutNow', false];
    case 'ReadIndex':
      return [t`read request`, false];
    case 'RequestVoteReply':
      return [message.voteGranted ? t`vote [as message]` : t`refusal [as message]`, false];
    case 'AppendEntries': {
      const count = message.entries.length;
      return [count === 0 ? t`heartbeat` : count === 1 ? t`entry` : t`${count} entries`, count > 1];
    }
    case 'Heartbeat':
      return [t`heartbeat`, false];
    case 'InstallSnapshot':
      return [t`snapshot`, false];
    case 'ClerkRequest': {
      const { short } = messageText(message);
      return [widthInLetters(short) > MAX_NEXT_EVENT_LETTERS / 2 ? t`request` : short, false];
    }
    case 'TaskRequest':
    case 'RegisterWorker':
      return [t`task request`, false];
    case 'AssignTask':
      return [taskLabel(message.assignment.task), false];
    case 'TaskDone':
      return [t`result`, false];
    case 'ReadFiles':
    case 'WriteFiles':
    case 'RenameFiles':
      return [t`request`, false];
    case 'ForeignMessage':
      return [message.isReply ? t`reply` : t`request`, false];
    case 'InstallShard':
      return [t`shard`, false];
    default:
      return [t`reply`, false];
  }
}
