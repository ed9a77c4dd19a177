// Says in a few words what the engine's next event is, for the timeline's "next" line.

import type { Event, EventOf } from '../../../model/event.ts';
import type { Command } from '../../../model/scenario/command.ts';
import { withTargets } from '../../../model/scenario/commandTargets.ts';
import { countText } from '../../../translations/formats.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { commandEventText, withCaveat } from '../../../wording/scenario/commandText.ts';
import { toPlainText } from '../../../wording/text/richText.ts';
import { splitOutsideValues } from '../../../wording/text/valueSentences.ts';
import { widthInLetters } from '../../theme/textWidth.ts';
import {
  MAX_NEXT_EVENT_LETTERS,
  messageArrivesText,
  messageDuplicatedText,
  messageLostText,
  messageMissedText,
  messageWaitsText,
  type NextEventText,
} from './nextMessage.ts';

/** The texts used when a command's full description is too long. */
const SHORT_COMMAND_TEXTS: { readonly [T in Command['type']]?: Untranslated } = {
  call: later`a client sends a request`,
  start: later`a command is proposed`,
  workload: later`the load from clients changes`,
  nemesis: later`random faults start`,
  crash: later`several servers crash`,
  restart: later`several servers restart`,
  timeout: later`several servers time out`,
  disconnect: later`several servers are cut off`,
  connect: later`several servers are reconnected`,
  transfer: later`a request to change the leader`,
  add: later`a request to add servers`,
  remove: later`a request to remove servers`,
  replace: later`a request to replace servers`,
  switch: later`an option changes`,
  change: later`an option changes`,
  backup: later`a disk is backed up`,
  restore: later`a disk is restored`,
  disk: later`a disk changes`,
  apply: later`a change in applying`,
  clock: later`a clock changes its speed`,
  cut: later`links are cut`,
  mend: later`links are restored`,
  link: later`links change`,
  partition: later`the network is split`,
  network: later`the network changes`,
  bug: later`a bug is switched on or off`,
  rule: later`a rule changes`,
};

/** Returns the description of an event without a full stop, and a `short` one that fits a narrow line. */
export function nextText(event: Event): { readonly text: string; readonly short: string } {
  const words = wordsFor(event);
  const { text, brief } = typeof words === 'string' ? { text: words, brief: words } : words;
  return { text, short: widthInLetters(text) > MAX_NEXT_EVENT_LETTERS ? brief : text };
}

function wordsFor(event: Event): NextEventText {
  switch (event.type) {
    case 'CommandPerformed': {
      const { command, nodes, caveat } = event;
      const named = 'nodes' in command && nodes.length > 0 ? withTargets(command, nodes) : command;
      const text = withCaveat(commandEventText(named), caveat);
      const brief = SHORT_COMMAND_TEXTS[command.type];
      return brief ? { text, brief: t(brief) } : text;
    }
    case 'MessageDelivered':
      return messageArrivesText(event.envelope);
    case 'MessageLost':
      return event.reason === 'down' ? messageMissedText(event.envelope) : messageLostText(event.envelope);
    case 'MessageHeld':
      return messageWaitsText(event.envelope);
    case 'MessageDuplicated':
      return messageDuplicatedText(event.envelope);
    case 'TimerFired':
      return timerText(event);
    case 'WriteDone':
      return t`${event.node} finishes a disk write`;
    case 'EntryApplied':
      return t`${event.node} applies entry ${event.entry.index}`;
    case 'OperationCalled':
      return t`${event.operation.clerk} sends a request`;
    case 'TaskEnded':
      return t`${event.node} finishes its task`;
    case 'TaskTimedOut':
      return t`${event.node} stops waiting for a worker`;
    case 'FileWritten':
    case 'FileRenamed':
      return t`${event.node} finishes a request`;
    default: {
      const [sentence = ''] = splitOutsideValues(toPlainText(describeEvent(event)), event);
      return { text: sentence.trim().replace(/[.。]$/, ''), brief: t`step ${countText(event.step)}` };
    }
  }
}

function timerText({ node, timer }: EventOf<'TimerFired'>): string {
  switch (timer) {
    case 'election':
      return t`${node} times out`;
    case 'quorum':
      return t`${node} checks its leadership`;
    case 'heartbeat':
      return t`${node}’s heartbeat is due`;
    case 'mover':
      return t`${node} looks for shards to move`;
    case 'retry':
      return t`${node} stops waiting`;
    case 'load':
      return t`${node} sends a request`;
    case 'ask':
      return t`${node} asks for a task`;
  }
}

/** Formats the time until an event: `now`, `in 4 ms`, `in 1.2 s`. */
export function countdownText(ms: number): string {
  if (ms <= 0) return t`now [as how soon]`;
  return ms < 1000 ? t`in ${Math.ceil(ms)} ms` : t`in ${(ms / 1000).toFixed(1)} s`;
}
