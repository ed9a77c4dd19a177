// Which message a command is for: one by its coordinates, `n1>n3@1000`, or the next of a kind, `next AppendEntries leader > n3`.
import { MESSAGE_KINDS, type NextMessage } from '../model/command.ts';
import type { MessageId } from '../model/ids.ts';
import { messageId } from '../model/message.ts';
import { accept, expectMark, oneOf, peek, type Reader, take, unexpected } from './reader.ts';
import { knownId, readSelection } from './selectors.ts';

/** Reads either. Of coordinates it checks that both ends exist. */
export function readMessage(reader: Reader): MessageId | NextMessage {
  if (accept(reader, 'next')) return readNext(reader);
  const fromToken = peek(reader);
  if (fromToken.kind !== 'word') throw unexpected(reader, 'message');
  const from = knownId(reader, fromToken, take(reader).text);
  expectMark(reader, '>', 'receiver');
  const token = peek(reader);
  const match = token.kind === 'word' ? /^([^@]+)@(\d{1,10})(?:\.(\d{1,6}))?(?:\*(\d{1,6}))?$/.exec(token.text) : null;
  if (!match) throw unexpected(reader, 'receiver-and-time');
  const to = knownId(reader, token, match[1] as string);
  take(reader);
  return messageId({ from, to, sentAt: Number(match[2]), n: Number(match[3] ?? 1), copy: Number(match[4] ?? 0) });
}

function readNext(reader: Reader): NextMessage {
  const next = oneOf(reader, MESSAGE_KINDS, 'message-kind');
  const from = readSelection(reader);
  expectMark(reader, '>', 'next-receiver');
  return { next, from, to: readSelection(reader) };
}
