// Gives every command its sentence in the past tense: `You crashed the leader n1.`

import { isKvRead, isKvWrite } from '../../model/kv/opTraits.ts';
import type { Envelope } from '../../model/network/message.ts';
import { isHeartbeat, isRequest } from '../../model/network/messageTraits.ts';
import type { Command, CommandType, MessageCommand } from '../../model/scenario/command.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import type { Action } from '../../model/story.ts';
import { t } from '../../translations/translate.ts';
import {
  compactPercentText,
  linkChangeTexts,
  networkChangeTexts,
  newOptionValueText,
  priorityOrderText,
  targetMessageText,
} from '../scenario/commandText.ts';
import { optionName } from '../scenario/optionNames.ts';
import { linkEndText, selectionText, selectorText } from '../scenario/selectorText.ts';
import { msRangeText } from '../text/amounts.ts';
import { messageTypeName } from '../text/message.ts';
import { opTextInQuotes, truncatedOpText } from '../text/op.ts';
import { andList, count, joinWithCommas, sentences } from '../text/richText.ts';
import { linkFactSentence, splitSentence } from './linkSentences.ts';
import { subjectOf } from './subject.ts';

/** What the sentences need to know beyond the actions. */
export interface ActionContext {
  /** Whether an action by hand came with a link. */
  readonly isFromSender?: (action: Action) => boolean;
  /** Whether a request that its client had to queue has been sent since. */
  readonly hasLeftQueue?: (action: Action) => boolean;
  /** The texts of all bugs are large, so the caller loads them if a run has one. */
  readonly bugTitle?: (bug: BugId) => string;
}

export interface ActionSentence {
  readonly text: string;
  readonly actions: readonly [Action, ...Action[]];
}

/** One sentence tells several of these commands in a row. Their events list just the processes that they acted on. */
const JOINED: readonly CommandType[] = [
  'call',
  'start',
  'crash',
  'restart',
  'pause',
  'resume',
  'timeout',
  'snapshot',
  'disconnect',
  'connect',
];

export function actionSentences(actions: readonly Action[], context: ActionContext = {}): ActionSentence[] {
  const { isFromSender, hasLeftQueue, bugTitle = String } = context;
  const actorOf = (action: Action): string => {
    if (action.by === 'hand')
      return isFromSender?.(action.order ?? action) ? t`The sender [as actor]` : t`You [as actor]`;
    return action.by === 'script' ? t`The scenario [as actor]` : t`A random fault [as actor]`;
  };
  const isQueued = (action: Action): boolean => action.isQueued && !hasLeftQueue?.(action);
  // Each request to the shard controller has its own sentence.
  const likenessOf = (one: Action): string =>
    one.command.type === 'call'
      ? `${isQueued(one)} ${'key' in one.command.call || one.ref.step}`
      : `${one.command.type} ${one.by === 'hand' ? actorOf(one) : one.by}`;
  const all: [Action, ...Action[]][] = [];
  let lastLikeness = '';
  for (const action of actions) {
    const [last, likeness] = [all.at(-1), likenessOf(action)];
    const isJoined = JOINED.includes(action.command.type) && !action.linkFacts && !last?.[0].linkFacts;
    if (last && isJoined && likeness === lastLikeness) last.push(action);
    else all.push([action]);
    lastLikeness = likeness;
  }
  return all.map((series) => {
    const [first] = series;
    const own = sentenceOf(series, actorOf(first), isQueued(first), bugTitle);
    return { actions: series, text: addLinkFacts(own, first, actorOf(first)) };
  });
}

/** Adds the facts about the links to a command's `own` sentence. The real sides replace it if it only lists others. */
function addLinkFacts(own: string, { command, linkFacts = [] }: Action, actor: string): string {
  const [first, ...others] = linkFacts;
  if (first?.kind === 'split' && command.type === 'partition')
    return sentences(splitSentence(first, actor), ...others.map(linkFactSentence));
  return sentences(own, ...linkFacts.map(linkFactSentence));
}

/** A leader may refuse a change of members or of leadership, so these are only asked for. */
function sentenceOf(
  series: ActionSentence['actions'],
  actor: string,
  isQueued: boolean,
  bugTitle: (bug: BugId) => string,
): string {
  const [{ command, nodes, isOnLeader, op, envelope }, second] = series;
  const who =
    JOINED.includes(command.type) || command.type === 'partition'
      ? subjectOf(series.flatMap((one) => (command.type === 'call' ? one.nodes.slice(0, 1) : one.nodes))).who
      : selectionText(('nodes' in command && command.nodes) || []);
  const target = isOnLeader && !second ? t`the leader ${who} [as target]` : who;
  switch (command.type) {
    case 'call': {
      const requests = second || !op ? requestsText(series) : t`“${truncatedOpText(op)}” [as request]`;
      const server = !second && (command.via ?? command.first);
      if (isQueued) return t`${who} queued ${requests}.`;
      return server ? t`${who} sent ${requests} to ${selectorText(server)}.` : t`${who} sent ${requests}.`;
    }
    case 'give-up':
      return t`${who} stopped waiting.`;
    case 'start': {
      if (second || !op)
        return t`${actor} proposed ${count(series.flatMap((one) => one.nodes).length, 'entry', 'entries')} to ${who}.`;
      const truncatedOp = opTextInQuotes(op);
      return t`${actor} proposed “${truncatedOp}” to ${who}.`;
    }
    case 'workload': {
      const clients = subjectOf(nodes).who;
      return command.load
        ? t`${clients} began to send random requests.`
        : t`${clients} stopped sending random requests.`;
    }
    case 'nemesis':
      return command.nemesis ? t`${actor} started random faults.` : t`${actor} stopped the random faults.`;
    case 'crash':
      return t`${actor} crashed ${target}.`;
    case 'restart':
      return t`${actor} restarted ${target}.`;
    case 'pause':
      return t`${actor} paused ${target}.`;
    case 'resume':
      return t`${actor} resumed ${target}.`;
    case 'timeout':
      return t`${actor} made ${who} time out.`;
    case 'heartbeat':
      return t`${actor} made ${who} send heartbeats.`;
    case 'sync':
      return t`${actor} finished the disk write of ${who}.`;
    case 'snapshot':
      return t`${actor} made ${who} take a snapshot.`;
    case 'transfer':
      return t`${actor} asked to make ${selectorText(command.to)} the leader.`;
    case 'add':
      if (command.as === 'voter') return t`${actor} asked to add ${who}.`;
      return command.as === 'learner'
        ? t`${actor} asked to add ${who} without a vote.`
        : t`${actor} asked to add ${who} as a witness.`;
    case 'remove':
      return t`${actor} asked to remove ${who}.`;
    case 'promote':
      return t`${actor} asked to give ${who} a vote.`;
    case 'demote':
      return t`${actor} asked to take the vote from ${who}.`;
    case 'replace':
      return t`${actor} asked to replace ${who} with ${selectionText(command.by)}.`;
    case 'recover':
      return t`${actor} recovered the cluster by force from ${who}.`;
    case 'switch': {
      if (typeof command.on !== 'boolean') return t`${actor} preferred ${priorityOrderText(command.on)} as leader.`;
      const option = optionName(command.option);
      return command.on ? t`${actor} switched ${option} on.` : t`${actor} switched ${option} off.`;
    }
    case 'change':
      return t`${actor} changed ${optionName(command.option)} to ${newOptionValueText(command)}.`;
    case 'wipe':
      return t`${actor} wiped the disk of ${who}.`;
    case 'backup':
      return t`${actor} backed up the disk of ${who}.`;
    case 'restore':
      return t`${actor} restored the disk of ${who} from its backup.`;
    case 'disk':
      if ('delay' in command) return t`${actor} made disk writes on ${who} take ${msRangeText(command.delay)}.`;
      if (command.health === 'failing') return t`${actor} set the next disk write on ${who} to fail.`;
      return command.health === 'lying'
        ? t`${actor} let the disk of ${who} report writes that it hasn’t made.`
        : t`${actor} made the disk of ${who} reliable.`;
    case 'apply':
      return command.delay === 'now'
        ? t`${actor} made ${who} finish applying an entry.`
        : t`${actor} made applying an entry on ${who} take ${msRangeText(command.delay)}.`;
    case 'clock':
      return t`${actor} set the clock of ${who} to ${compactPercentText(command.rate)} speed.`;
    case 'cut':
    case 'mend':
      return cutSentence(command, actor);
    case 'link': {
      const [links, changes] = linkChangeTexts(command);
      return changes.length > 0
        ? t`${actor} set ${links} to ${andList(changes)}.`
        : t`${actor} left ${links} unchanged.`;
    }
    case 'disconnect':
      return t`${actor} disconnected ${target}.`;
    case 'connect':
      return t`${actor} reconnected ${target}.`;
    case 'network': {
      const changes = joinWithCommas(...networkChangeTexts(command));
      return changes ? t`${actor} changed the network: ${changes}.` : t`${actor} left the network unchanged.`;
    }
    case 'partition': {
      const sides = command.sides.map(selectionText).join(' | ');
      return nodes.length > 0
        ? t`${actor} cut ${target} off from the other servers.`
        : t`${actor} split the network into ${sides}.`;
    }
    case 'heal':
      return t`${actor} repaired the network.`;
    case 'drop':
    case 'duplicate':
    case 'deliver':
    case 'delay':
      return envelope ? messageSentence(command, envelope, actor) : nextMessageSentence(command, actor);
    case 'bug': {
      const title = bugTitle(command.bug);
      if (!command.nodes)
        return command.on ? t`${actor} added the bug “${title}”.` : t`${actor} removed the bug “${title}”.`;
      return command.on
        ? t`${actor} gave ${who} the bug “${title}”.`
        : t`${actor} removed the bug “${title}” from ${who}.`;
    }
    case 'rule':
      return command.code === null
        ? t`${actor} restored the paper’s rule for ${command.rule}.`
        : t`${actor} replaced the rule ${command.rule} with code.`;
  }
}

/** A write that was sent may never be committed, so no sentence says "wrote". */
function requestsText(series: readonly Action[]): string {
  if (series.every(({ op }) => op && isKvWrite(op))) return count(series.length, 'write');
  return series.every(({ op }) => op && isKvRead(op)) ? count(series.length, 'read') : count(series.length, 'request');
}

function cutSentence(command: Command & { readonly type: 'cut' | 'mend' }, actor: string): string {
  const from = linkEndText(command.from);
  const to = linkEndText(command.to);
  if (command.type === 'cut')
    return command.both ? t`${actor} cut ${from} off from ${to}.` : t`${actor} cut the link from ${from} to ${to}.`;
  return command.both
    ? t`${actor} reconnected ${from} with ${to}.`
    : t`${actor} restored the link from ${from} to ${to}.`;
}

/** Returns `n1’s heartbeat to n2`. */
export function sentMessageText({ from, to, message }: Envelope): string {
  if (message.type === 'ClerkReply' && message.result !== null) return t`${from}’s answer to ${to}`;
  const kind = isHeartbeat(message) && isRequest(message) ? t`heartbeat` : messageTypeName(message);
  return t`${from}’s ${kind} to ${to}`;
}

function messageSentence(command: MessageCommand, envelope: Envelope, actor: string): string {
  const message = sentMessageText(envelope);
  if (command.type === 'delay') return t`${actor} delayed ${message} by ${command.by} ms.`;
  if (command.type === 'drop') return t`${actor} dropped ${message}.`;
  return command.type === 'duplicate' ? t`${actor} duplicated ${message}.` : t`${actor} let ${message} arrive at once.`;
}

function nextMessageSentence(command: MessageCommand, actor: string): string {
  const message = targetMessageText(command);
  if (command.type === 'delay') return t`${actor} chose to delay ${message}.`;
  if (command.type === 'drop') return t`${actor} chose to drop ${message}.`;
  return command.type === 'duplicate'
    ? t`${actor} chose to duplicate ${message}.`
    : t`${actor} chose to hurry ${message}.`;
}
