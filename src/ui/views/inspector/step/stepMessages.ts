// The messages on a step's card: one line for each kind, with the fields as the inspector words them.

import type { NodeId } from '../../../../model/base/ids.ts';
import type { Envelope } from '../../../../model/network/message.ts';
import type { AppendEntries } from '../../../../model/raft/raft.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { messageTypeName } from '../../../../wording/text/message.ts';
import { type Fact, fact } from '../Facts.tsx';
import { findRefusedOp, messageFacts } from '../MessagePanel.tsx';
import type { LastStep } from '../useLastStep.ts';

/** Messages of one kind from one sender. */
export interface MessageGroup {
  readonly name: string;
  readonly from: NodeId;
  readonly envelopes: readonly Envelope[];
  /** Empty if there are several messages. */
  readonly fields: readonly Fact[];
}

type MessageEventType = 'MessageDelivered' | 'MessageHeld' | 'MessageSent' | 'MessageLost';

/** Groups the messages of all events of one type, in the order of their first appearance. */
export function groupMessages(
  { events, world }: LastStep,
  type: MessageEventType,
  isRecording: boolean,
): MessageGroup[] {
  const groups = new Map<string, MessageGroup>();
  for (const event of events) {
    if (event.type !== type) continue;
    const { envelope } = event;
    const { from, message } = envelope;
    const name = messageTypeName(message);
    const key = `${from} ${name}`;
    const earlier = groups.get(key)?.envelopes ?? [];
    const fields = earlier.length === 0 ? shownFields(envelope, world, isRecording) : [];
    groups.set(key, { name, from, envelopes: [...earlier, envelope], fields });
  }
  return [...groups.values()];
}

function shownFields(envelope: Envelope, world: World, isRecording: boolean): Fact[] {
  const { message } = envelope;
  // A replay works these fields of a reply out from its request.
  const omitted = [...redundantFields(envelope), ...(isRecording ? ['matchIndex', 'electionTerm'] : [])];
  return messageFacts(message, findRefusedOp(world, envelope))
    .filter(({ label }) => !omitted.includes(label))
    .map((field) => (message.type === 'AppendEntries' && field.label === 'entries' ? entriesField(message) : field));
}

/** Returns the fields that only name the sender, echo the request, or are unused. The message's details have them. */
function redundantFields({ message, from }: Envelope): readonly string[] {
  switch (message.type) {
    case 'AppendEntriesReply':
      if (message.conflictIndex === 0) return ['prevLogIndex', 'conflictIndex', 'conflictTerm'];
      return message.conflictTerm === 0 ? ['prevLogIndex', 'conflictTerm'] : ['prevLogIndex'];
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return message.electionTerm === message.term ? ['electionTerm'] : [];
    case 'ForeignMessage':
      return [];
    default:
      return 'leaderId' in message && message.leaderId === from ? ['leaderId'] : ['candidateId', 'clientId'];
  }
}

/** Names the entries by their indexes, because the card doesn't list them. */
function entriesField({ prevLogIndex, entries }: AppendEntries): Fact {
  const first = prevLogIndex + 1;
  const last = prevLogIndex + entries.length;
  if (entries.length === 0) return fact('entries', t`none [as value]`);
  return fact('entries', first === last ? `[${first}]` : `[${first}–${last}]`, t`The indexes of the entries`);
}
