// Says what became of the message that a line hit, and how to get a situation that was missed. For the page and the CLI alike.
import type { Miss } from '../../model/measure/measurement.ts';
import type { Envelope, LossReason } from '../../model/network/message.ts';
import { scriptMessageKind } from '../../model/network/messageTraits.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { ArrivalAdvice, MessageHit } from '../../model/scenario/messageHit.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { t } from '../../translations/translate.ts';
import { reactionSentence } from '../events/arrival.ts';
import { describeEvent } from '../events/sentence.ts';
import { secondsText, sentences, toPlainText } from '../text/richText.ts';

/** Empty for a `drop` that made a difference, because its hit says it all. */
export function fateText(hit: MessageHit): string {
  const { verb, fate, envelope } = hit;
  if (verb === 'drop') return barrierText(hit);
  const resend = verb === 'delay' && fate.resend && resendText(envelope, secondsText(fate.resend.at));
  return sentences(resend, endText(hit));
}

function barrierText({ envelope: { to, deliverAt }, fate: { barrier } }: MessageHit): string {
  if (!barrier) return '';
  const time = secondsText(deliverAt);
  if (barrier === 'loss') return t`It would be lost anyway: at ${time} s, the link loses every message.`;
  return barrier === 'cut'
    ? t`It would be lost anyway: at ${time} s, the link is cut.`
    : t`It would be lost anyway: at ${time} s, ${to} isn’t running.`;
}

function resendText({ message }: Envelope, time: string): string {
  const kind = scriptMessageKind(message);
  return kind === 'message'
    ? t`A resend arrives first, at ${time} s.`
    : t`Another ${kind} arrives first, at ${time} s.`;
}

function endText({ verb, envelope, fate: { arrived, lost, held } }: MessageHit): string {
  const { to } = envelope;
  const subject = verb === 'duplicate' ? t`The copy` : t`The message`;
  if (lost) return lossText(subject, lost.reason, to, secondsText(lost.at));
  if (!arrived)
    return held
      ? t`${subject} is never read, because ${to} is paused.`
      : t`${subject} doesn’t arrive before the run ends.`;
  const time = secondsText(arrived.at);
  const reaction = arrived.reaction && toPlainText(reactionSentence(envelope, arrived.reaction, describeEvent));
  return sentences(t`${subject} arrives at ${time} s.`, reaction);
}

function lossText(subject: string, reason: LossReason, to: string, time: string): string {
  if (reason === 'cut') return t`${subject} never arrives: at ${time} s, the link is cut.`;
  if (reason === 'down') return t`${subject} never arrives: at ${time} s, ${to} isn’t running.`;
  if (reason === 'dropped') return t`${subject} never arrives: at ${time} s, another command drops it.`;
  return t`${subject} never arrives: at ${time} s, the network loses it.`;
}

/** Says how to get the situation that a line has missed. Empty if no way is known to work. */
export function missAdviceText(miss: Miss, { at, fate }: MessageHit, arrival: ArrivalAdvice | undefined): string {
  if (arrival) return t`To let it arrive, add ${commandsText(arrival.commands)} above line ${arrival.above}.`;
  if (miss !== 'after-checks' && miss !== 'overtaken') return '';
  const time = secondsText(fate.arrived?.at ?? at);
  return t`That comes after the last check. Add a check that runs after ${time} s.`;
}

function commandsText(commands: readonly Command[]): string {
  return commands
    .map((command) => printCommand(command))
    .map((command) => t`“${command}”`)
    .reduce((first, second) => t`${first} and then ${second}`);
}

/** A part of a verdict. */
export function missText(miss: Miss, line: number): string {
  if (miss === 'never-arrived') return t`the message of line ${line} never arrived`;
  if (miss === 'overtaken') return t`a resend overtook the message of line ${line}`;
  if (miss === 'lost-anyway') return t`the message of line ${line} would have been lost anyway`;
  return t`the fault of line ${line} came after the last check`;
}

export function neededRepairText(needed: readonly Command[]): string {
  const commands = commandsText(needed);
  return t`This repairs nothing. The fault that remains needs ${commands}.`;
}
