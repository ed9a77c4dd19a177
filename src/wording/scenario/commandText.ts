// Words a command: as an instruction for menus and transcripts (`Crash n3`), and as an event for the timeline (`n3 crashes`).

import type { NodeId } from '../../model/base/ids.ts';
import { KV_OP_TYPES } from '../../model/kv/kv.ts';
import type { PartitionCaveat } from '../../model/network/linkFacts.ts';
import type {
  Command,
  DiskHealth,
  FaultKind,
  MessageCommand,
  Selector,
  SelectorList,
  Workload,
} from '../../model/scenario/command.ts';
import { isOneProcess, withTargets } from '../../model/scenario/commandTargets.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { subjectOf as namesOf } from '../story/subject.ts';
import { msRangeText } from '../text/amounts.ts';
import { keyOrValueText, opText, truncate } from '../text/op.ts';
import { andList, joinWithCommas, messageDirectionText, plural } from '../text/richText.ts';
import { OPTION_NAMES, optionName } from './optionNames.ts';
import { grammaticalNumber, linkEndText, pickedSelectionText, selectionText, selectorText } from './selectorText.ts';

/** The instruction has no full stop. Transcripts (line.ts) print it too, so its wording must stay stable. */
export const commandText = (command: Command): string => wordsOf(command)[0];

/**
 * Returns a lower-case clause without a full stop. A command that the leader may refuse is worded as a request. If `target` is
 * not null, the clause names that process instead of a selector such as `the leader`.
 */
export const commandEventText = (command: Command, target: NodeId | null = null): string =>
  wordsOf(target === null ? command : withTargets(command, [target]))[1];

/** Adds to the words of a partition what they don't say: who isn't on the side named, or that nothing is cut. */
export function withCaveat(words: string, caveat: PartitionCaveat | undefined): string {
  if (!caveat) return words;
  if (caveat.kind === 'no-cut') return t`${words}, which cuts nothing`;
  const { who, size } = namesOf(caveat.nodes);
  if (caveat.kind === 'two-sides') return t`${words}, which puts ${who} on only one side`;
  return plural(size, t`${words}, which leaves ${who} alone`, t`${words}, which leaves ${who} together`);
}

type Words = readonly [instruction: string, event: string];

function wordsOf(command: Command): Words {
  const subject = subjectOf(command);
  const [nodes, who, n] = [selectionText(subject), pickedSelectionText(subject), grammaticalNumber(subject)];
  switch (command.type) {
    case 'call': {
      const [call, clerk] = [truncate(opText(command.call)), selectorText(command.clerk)];
      const via = command.via && t`Send ${call} from ${clerk} to ${selectorText(command.via)} only`;
      const first = command.first && t`Send ${call} from ${clerk} to ${selectorText(command.first)} first`;
      return [via || first || t`Send ${call} from ${clerk}`, t`${clerk} sends ${call}`];
    }
    case 'give-up':
      return [t`Give up the request of ${nodes}`, t`the request of ${nodes} is given up`];
    case 'start': {
      const value = truncate(keyOrValueText(command.value));
      return [t`Propose ${value} to ${nodes}`, t`the value ${value} is proposed to ${nodes}`];
    }
    case 'workload': {
      const [clerks, load] = [selectionText(command.clerks), command.load && workloadText(command.load)];
      if (!load) return [t`Stop the load from ${clerks}`, t`the load from ${clerks} stops`];
      return [t`Start load from ${clerks}: ${load}`, t`load from ${clerks} starts: ${load}`];
    }
    case 'nemesis':
      if (!command.nemesis) return [t`Stop random faults`, t`random faults stop`];
      return [nemesisText(command.nemesis), t`random faults start: ${faultKindsText(command.nemesis.kinds)}`];
    case 'crash':
      return [t`Crash ${nodes}`, plural(n, t`${who} crashes [as event]`, t`${who} crash [as event]`)];
    case 'restart':
      return [t`Restart ${nodes}`, plural(n, t`${who} restarts [as event]`, t`${who} restart [as event]`)];
    case 'pause':
      return [t`Pause ${nodes}`, plural(n, t`${who} is paused [as event]`, t`${who} are paused`)];
    case 'resume':
      return [t`Resume ${nodes}`, plural(n, t`${who} resumes`, t`${who} resume`)];
    case 'timeout':
      return [t`Make ${nodes} time out`, plural(n, t`${who} is made to time out`, t`${who} are made to time out`)];
    case 'heartbeat':
      return [t`Make ${nodes} send heartbeats`, plural(n, t`${who} sends heartbeats`, t`${who} send heartbeats`)];
    case 'sync':
      return [
        t`Finish the disk write of ${nodes}`,
        plural(n, t`${who} finishes a disk write`, t`${who} finish a disk write`),
      ];
    case 'transfer':
      return [
        t`Make ${selectorText(command.to)} the leader`,
        t`a request to make ${pickedSelectionText([command.to])} the leader`,
      ];
    case 'add':
      return [addText(command), t`a request to add ${nodes}`];
    case 'remove':
      if (command.thenStop) return [t`Remove and then stop ${nodes}`, t`a request to remove and then stop ${nodes}`];
      return [t`Remove ${nodes} from the cluster`, t`a request to remove ${nodes}`];
    case 'promote':
      return [t`Give ${nodes} a vote`, t`a request to give ${nodes} a vote`];
    case 'demote':
      return [t`Take the vote from ${nodes}`, t`a request to take the vote from ${nodes}`];
    case 'recover':
      return [t`Recover the cluster by force from ${nodes}`, t`a recovery by force from ${nodes}`];
    case 'replace': {
      const others = selectionText(command.by);
      return [t`Replace ${nodes} with ${others}`, t`a request to replace ${nodes} with ${others}`];
    }
    case 'switch': {
      if (typeof command.on !== 'boolean') {
        const order = priorityOrderText(command.on);
        return [t`Let ${order} lead if possible`, t`preferred leaders: ${order}`];
      }
      const option = optionName(command.option);
      if (command.on) return [t`Switch ${option} on`, t`${option} is switched on`];
      return [t`Switch ${option} off`, t`${option} is switched off`];
    }
    case 'change': {
      const [option, value] = [optionName(command.option), newOptionValueText(command)];
      return [t`Change ${option} to ${value}`, t`${option} is now ${value}`];
    }
    case 'snapshot':
      return [t`Take a snapshot on ${nodes}`, plural(n, t`${who} takes a snapshot`, t`${who} take a snapshot`)];
    case 'wipe':
      return [t`Wipe the disk of ${nodes}`, t`the disk of ${nodes} is wiped`];
    case 'backup':
      return [t`Back up the disk of ${nodes}`, t`the disk of ${nodes} is backed up`];
    case 'restore':
      return [t`Restore the disk of ${nodes} from its backup`, t`the disk of ${nodes} is restored from its backup`];
    case 'apply': {
      if (command.delay === 'now')
        return [t`Finish applying an entry on ${nodes}`, t`applying an entry on ${nodes} finishes`];
      const delay = msRangeText(command.delay);
      return [t`Make applying an entry on ${nodes} take ${delay}`, t`applying an entry on ${nodes} now takes ${delay}`];
    }
    case 'disk': {
      if ('health' in command) return DISK_WORDS[command.health](nodes);
      const delay = msRangeText(command.delay);
      return [t`Make disk writes on ${nodes} take ${delay}`, t`disk writes on ${nodes} now take ${delay}`];
    }
    case 'clock': {
      const percent = compactPercentText(command.rate);
      return command.rate === 1000
        ? [t`Run the clock of ${nodes} at normal speed`, t`the clock of ${nodes} now runs at normal speed`]
        : [t`Run the clock of ${nodes} at ${percent} speed`, t`the clock of ${nodes} now runs at ${percent} speed`];
    }
    case 'cut': {
      const from = linkEndText(command.from);
      const to = linkEndText(command.to);
      if (!command.both) return [t`Cut the link from ${from} to ${to}`, t`the link from ${from} to ${to} is cut`];
      const event = plural(n, t`${who} is cut off from ${to}`, t`${who} are cut off from ${to}`);
      return [t`Cut ${from} off from ${to}`, event];
    }
    case 'mend': {
      const to = linkEndText(command.to);
      const reconnected = plural(n, t`${who} is reconnected with ${to}`, t`${who} are reconnected with ${to}`);
      return command.both
        ? [t`Reconnect ${nodes} with ${to}`, reconnected]
        : [t`Restore the link from ${nodes} to ${to}`, t`the link from ${nodes} to ${to} is restored`];
    }
    case 'link': {
      const [which, changes] = linkChangeTexts(command);
      if (changes.length === 0) return [t`Leave ${which} unchanged`, t`${which} stays as it is`];
      return [t`Set ${which} to ${andList(changes)}`, t`${which} gets ${andList(changes)} [as link]`];
    }
    case 'partition': {
      const [sides, other] = [command.sides.map(selectionText).join(' | '), selectionText(command.sides[1] ?? [])];
      const isolated = plural(
        n,
        t`${who} is cut off from the other servers`,
        t`${who} are cut off from the other servers`,
      );
      if (isolatesOneServer(command.sides)) return [t`Cut ${nodes} off from the other servers`, isolated];
      if (command.sides.length === 1)
        return [t`Put ${nodes} on one side`, plural(n, t`${who} is put on one side`, t`${who} are put on one side`)];
      const split = plural(n, t`${who} is split from ${other}`, t`${who} are split from ${other}`);
      return command.sides.length === 2
        ? [t`Split ${nodes} from ${other}`, split]
        : [t`Split the network into ${sides}`, t`the network is split into ${sides}`];
    }
    case 'disconnect':
      return [t`Disconnect ${nodes}`, plural(n, t`${who} is disconnected`, t`${who} are disconnected`)];
    case 'connect':
      return [t`Reconnect ${nodes}`, plural(n, t`${who} is reconnected`, t`${who} are reconnected`)];
    case 'network': {
      const changes = joinWithCommas(...networkChangeTexts(command));
      const instruction = changes ? t`Change the network: ${changes}` : t`Leave the network unchanged`;
      return [instruction, t`the network changes: ${changes || t`nothing [as change]`}`];
    }
    case 'heal':
      return [t`Repair the network`, t`the network is repaired`];
    case 'drop':
      return [t`Drop ${targetMessageText(command)}`, t`${targetMessageText(command)} is lost`];
    case 'duplicate':
      return [t`Duplicate ${targetMessageText(command)}`, t`${targetMessageText(command)} is duplicated`];
    case 'deliver':
      return [t`Deliver ${targetMessageText(command)} at once`, t`${targetMessageText(command)} arrives at once`];
    case 'delay': {
      const message = targetMessageText(command);
      return [t`Delay ${message} by ${command.by} ms`, t`${message} is delayed by ${command.by} ms`];
    }
    case 'bug': {
      const { bug, on } = command;
      const where = command.nodes ? nodes : t`every server`;
      const instruction = on ? t`Switch on the bug ${bug} on ${where}` : t`Switch off the bug ${bug} on ${where}`;
      if (!command.nodes)
        return [instruction, on ? t`the bug ${bug} is switched on` : t`the bug ${bug} is switched off`];
      return [
        instruction,
        on ? t`the bug ${bug} is switched on for ${nodes}` : t`the bug ${bug} is switched off for ${nodes}`,
      ];
    }
    case 'rule':
      return command.code === null
        ? [t`Use the paper’s rule for ${command.rule} again`, t`the paper’s rule for ${command.rule} is back`]
        : [t`Use your own code for ${command.rule}`, t`your own code decides ${command.rule}`];
  }
}

/** Returns the processes that the command acts on. */
function subjectOf(command: Command): SelectorList {
  if (command.type === 'partition') return command.sides[0] ?? [];
  if ('from' in command) return command.from;
  return ('nodes' in command && command.nodes) || [];
}

function nemesisText({ every, kinds, until }: NonNullable<Extract<Command, { type: 'nemesis' }>['nemesis']>): string {
  return until === null
    ? t`Start random faults every ${msRangeText(every)}: ${faultKindsText(kinds)}`
    : t`Start random faults every ${msRangeText(every)}: ${faultKindsText(kinds)}, until ${until} ms`;
}

/** Returns the process ids that appear in the command's `commandText`. */
export function idsNamedInCommand(command: Command): readonly string[] {
  if (command.type === 'switch') return typeof command.on === 'boolean' ? [] : command.on;
  const fields = 'message' in command ? command.message : command;
  const selectors: readonly (Partial<Selector> | null)[] = Object.values(fields).flat(2);
  return selectors.flatMap((selector) => (selector?.kind === 'id' && selector.id ? [selector.id] : []));
}

/** Whether a partition cuts one server off from all others, as `leader | rest` does. */
function isolatesOneServer([side, rest, ...more]: readonly SelectorList[]): boolean {
  const [only, ...others] = side ?? [];
  const isOne = only?.kind === 'id' || only?.kind === 'leader' || (only?.kind === 'any' && only.count === 1);
  return isOne && others.length === 0 && rest?.[0]?.kind === 'rest' && more.length === 0;
}

const DISK_WORDS: { readonly [H in DiskHealth]: (servers: string) => Words } = {
  failing: (servers) => [t`Let the next disk write on ${servers} fail`, t`the next disk write on ${servers} will fail`],
  lying: (servers) => [
    t`Let the disk of ${servers} report writes that it hasn’t made`,
    t`the disk of ${servers} now reports writes that it hasn’t made`,
  ],
  reliable: (servers) => [t`Make the disk of ${servers} reliable`, t`the disk of ${servers} is reliable now`],
};

const FAULTS: Readonly<Record<FaultKind, Untranslated>> = {
  crash: later`crash [as fault]`,
  restart: later`restart [as fault]`,
  partition: later`partition [as fault]`,
  heal: later`heal [as fault]`,
  pause: later`pause [as fault]`,
  cut: later`cut [as fault]`,
  'slow-disk': later`slow-disk [as fault]`,
  'failing-disk': later`failing-disk [as fault]`,
  members: later`members [as fault]`,
};

/** Lists kinds of faults: `crash, restart and partition`. */
function faultKindsText(kinds: readonly FaultKind[]): string {
  return andList(kinds.map((kind) => t(FAULTS[kind])));
}

/** Names the message that a command acts on: `message n1→n3`, `the next heartbeat from n1 to n3`. */
export function targetMessageText({ message }: MessageCommand): string {
  if (typeof message === 'string') return t`message ${messageDirectionText(message)}`;
  const { next, from, to } = message;
  if (next === 'answer') return t`the next answer from ${selectionText(from)} to ${selectionText(to)}`;
  const kind = next === 'heartbeat' ? t`heartbeat` : next === 'message' ? t`message` : next;
  return t`the next ${kind} from ${selectionText(from)} to ${selectionText(to)}`;
}

function addText({ as, nodes }: Extract<Command, { type: 'add' }>): string {
  if (as === 'voter') return t`Add ${selectionText(nodes)} to the cluster`;
  const part =
    as === 'learner'
      ? plural(nodes.length, t`a learner`, t`learners`)
      : plural(nodes.length, t`a witness`, t`witnesses`);
  return t`Add ${selectionText(nodes)} to the cluster as ${part}`;
}

/** Lists servers by priority: `n3, then n1`. */
export function priorityOrderText(ids: readonly string[]): string {
  return ids.length === 0 ? '' : ids.reduce((before, id) => t`${before}, then ${id}`);
}

/** Formats the new value of an option with its unit: `8 batches`. */
export function newOptionValueText({ option, value }: Extract<Command, { type: 'change' }>): string {
  if (option === 'election') return msRangeText(value);
  const { unit } = OPTION_NAMES[option];
  return unit ? `${value} ${t(unit)}` : `${value}`;
}

/** Formats thousandths as a percentage without a space: 125 gives `12.5%`. */
export function compactPercentText(thousandths: number): string {
  const rest = thousandths % 10;
  return `${(thousandths - rest) / 10}${rest === 0 ? '' : `.${rest}`}%`;
}

export function workloadText(load: Workload): string {
  const kinds = KV_OP_TYPES.filter((kind) => (load.mix[kind] ?? 0) > 0);
  const keys = load.keys === 'own' ? t`own keys` : plural(load.keys, t`1 key`, t`${load.keys} keys`);
  return load.until === null
    ? t`${andList(kinds)} on ${keys}, every ${msRangeText(load.gap)}`
    : t`${andList(kinds)} on ${keys}, every ${msRangeText(load.gap)}, until ${load.until} ms`;
}

/** Returns a phrase for each setting that a `network` command changes. */
export function networkChangeTexts({
  unreliable,
  reordering,
  longDelays,
}: Extract<Command, { type: 'network' }>): string[] {
  const changes: string[] = [];
  if (unreliable !== null) changes.push(unreliable ? t`unreliable` : t`reliable`);
  if (reordering !== null) changes.push(reordering ? t`replies out of order` : t`replies in order`);
  if (longDelays !== null) changes.push(longDelays ? t`failed calls reported late` : t`failed calls reported quickly`);
  return changes;
}

/** Returns a phrase for the links that the command affects, and a phrase for each changed setting. */
export function linkChangeTexts(command: Extract<Command, { type: 'link' }>): readonly [string, readonly string[]] {
  const { from, to, both, loss, duplicate, latency } = command;
  const isAll = (side: SelectorList) => side.length === 1 && side[0]?.kind === 'all';
  const fromText = linkEndText(from);
  const toText = linkEndText(to);
  const which =
    isAll(from) && isAll(to)
      ? t`every link`
      : both
        ? isAll(from) || isAll(to)
          ? t`every link of ${selectionText(isAll(from) ? to : from)}`
          : from.length + to.length === 2 && isOneProcess(from)
            ? t`the link ${fromText}–${toText}`
            : t`the link between ${fromText} and ${toText}`
        : t`the link from ${fromText} to ${toText}`;
  const changes: string[] = [];
  if (loss !== null) changes.push(t`${compactPercentText(loss)} loss`);
  if (duplicate !== null) changes.push(t`${compactPercentText(duplicate)} duplicates`);
  if (latency !== null) changes.push(t`${msRangeText(latency)} latency`);
  return [which, changes];
}
