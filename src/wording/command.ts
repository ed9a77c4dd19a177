// A command as a short instruction, for menus, undo buttons and the timeline: `Crash n3`, `Cut n1 off from n2`.

import type { Command, DiskHealth, Load, MessageCommand, Selection, Selector } from '../model/command.ts';
import { range } from './amounts.ts';
import { groupName } from './groupWords.ts';
import { clip, opText, wordText } from './op.ts';
import { listed, plural, wayOf } from './richText.ts';
import { OPTION_TEXTS, optionName } from './setupOptions.ts';

/** A command as an instruction without a full stop. line.ts prints it too, so these words are part of that stable format. */
export function commandSentence(command: Command): string {
  switch (command.type) {
    case 'call': {
      const [call, clerk] = [clip(opText(command.call)), one(command.clerk)];
      return command.via ? `Send ${call} from ${clerk} to ${one(command.via)} only` : `Send ${call} from ${clerk}`;
    }
    case 'start':
      return `Propose ${clip(wordText(command.value))} to ${all(command.nodes)}`;
    case 'workload':
      return command.load
        ? `Start load from ${all(command.clerks)}: ${loadText(command.load)}`
        : `Stop the load from ${all(command.clerks)}`;
    case 'nemesis': {
      const { nemesis } = command;
      if (!nemesis) return 'Stop random faults';
      const { every, kinds, until } = nemesis;
      return until === null
        ? `Start random faults every ${range(every)}: ${listed(kinds)}`
        : `Start random faults every ${range(every)}: ${listed(kinds)}, until ${until} ms`;
    }
    case 'crash':
      return `Crash ${all(command.nodes)}`;
    case 'restart':
      return `Restart ${all(command.nodes)}`;
    case 'pause':
      return `Pause ${all(command.nodes)}`;
    case 'resume':
      return `Resume ${all(command.nodes)}`;
    case 'timeout':
      return `Make ${all(command.nodes)} time out`;
    case 'heartbeat':
      return `Make ${all(command.nodes)} send heartbeats`;
    case 'sync':
      return `Finish the disk write of ${all(command.nodes)}`;
    case 'transfer':
      return `Make ${one(command.to)} the leader`;
    case 'add':
      return addText(command);
    case 'remove':
      return `Remove ${all(command.nodes)} from the cluster`;
    case 'promote':
      return `Give ${all(command.nodes)} a vote`;
    case 'demote':
      return `Take the vote from ${all(command.nodes)}`;
    case 'recover':
      return `Recover the cluster by force from ${all(command.nodes)}`;
    case 'replace':
      return `Replace ${all(command.nodes)} with ${all(command.by)}`;
    case 'switch':
      if (typeof command.on !== 'boolean') return `Let ${inOrder(command.on)} lead if possible`;
      return command.on ? `Switch ${optionName(command.option)} on` : `Switch ${optionName(command.option)} off`;
    case 'change':
      return `Change ${optionName(command.option)} to ${changedValue(command)}`;
    case 'snapshot':
      return `Take a snapshot on ${all(command.nodes)}`;
    case 'wipe':
      return `Wipe the disk of ${all(command.nodes)}`;
    case 'backup':
      return `Back up the disk of ${all(command.nodes)}`;
    case 'restore':
      return `Restore the disk of ${all(command.nodes)} from its backup`;
    case 'disk':
      if ('health' in command) return DISK_TEXTS[command.health](all(command.nodes));
      return `Make disk writes on ${all(command.nodes)} take ${range(command.delay)}`;
    case 'clock':
      return command.rate === 1000
        ? `Run the clock of ${all(command.nodes)} at normal speed`
        : `Run the clock of ${all(command.nodes)} at ${percent(command.rate)} speed`;
    case 'cut':
      return command.both
        ? `Cut ${all(command.from)} off from ${all(command.to)}`
        : `Cut the link from ${all(command.from)} to ${all(command.to)}`;
    case 'mend':
      return command.both
        ? `Reconnect ${all(command.from)} with ${all(command.to)}`
        : `Restore the link from ${all(command.from)} to ${all(command.to)}`;
    case 'link':
      return linkText(command);
    case 'partition':
      if (isOneFromRest(command.sides)) return `Cut ${all(command.sides[0] ?? [])} off from the other servers`;
      return command.sides.length === 2
        ? `Split ${all(command.sides[0] ?? [])} from ${all(command.sides[1] ?? [])}`
        : `Split the network into ${command.sides.map(all).join(' | ')}`;
    case 'disconnect':
      return `Disconnect ${all(command.nodes)}`;
    case 'connect':
      return `Reconnect ${all(command.nodes)}`;
    case 'network':
      return networkText(command);
    case 'heal':
      return 'Repair the network';
    case 'drop':
      return `Drop ${messageMeant(command)}`;
    case 'duplicate':
      return `Duplicate ${messageMeant(command)}`;
    case 'deliver':
      return `Deliver ${messageMeant(command)} at once`;
    case 'delay':
      return `Delay ${messageMeant(command)} by ${command.by} ms`;
    case 'bug': {
      const where = command.nodes ? all(command.nodes) : 'every server';
      return command.on
        ? `Switch on the bug ${command.bug} on ${where}`
        : `Switch off the bug ${command.bug} on ${where}`;
    }
    case 'rule':
      return command.code === null
        ? `Use the paper’s rule for ${command.rule} again`
        : `Use your own code for ${command.rule}`;
  }
}

/** The processes that `commandSentence` calls by their ids. */
export function namedIds(command: Command): readonly string[] {
  if (command.type === 'switch') return typeof command.on === 'boolean' ? [] : command.on;
  const fields = 'message' in command ? command.message : command;
  const selectors: readonly (Partial<Selector> | null)[] = Object.values(fields).flat(2);
  return selectors.flatMap((selector) => (selector?.kind === 'id' && selector.id ? [selector.id] : []));
}

/** Whether a partition cuts one server off from all others, as `leader | rest` does. */
export function isOneFromRest([side, rest, ...more]: readonly Selection[]): boolean {
  const [only, ...others] = side ?? [];
  const isOne = only?.kind === 'id' || only?.kind === 'leader' || (only?.kind === 'any' && only.count === 1);
  return isOne && others.length === 0 && rest?.[0]?.kind === 'rest' && more.length === 0;
}

const DISK_TEXTS: { readonly [H in DiskHealth]: (servers: string) => string } = {
  failing: (servers) => `Let the next disk write on ${servers} fail`,
  lying: (servers) => `Let the disk of ${servers} report writes that it hasn’t made`,
  reliable: (servers) => `Make the disk of ${servers} reliable`,
};

/** `message n1→n3`, `the next heartbeat from n1 to n3`. */
export function messageMeant({ message }: MessageCommand): string {
  if (typeof message === 'string') return `message ${wayOf(message)}`;
  return `the next ${message.next} from ${all(message.from)} to ${all(message.to)}`;
}

function addText({ as, nodes }: Extract<Command, { type: 'add' }>): string {
  if (as === 'voter') return `Add ${all(nodes)} to the cluster`;
  const part =
    as === 'learner' ? plural(nodes.length, 'a learner', 'learners') : plural(nodes.length, 'a witness', 'witnesses');
  return `Add ${all(nodes)} to the cluster as ${part}`;
}

/** `n3, then n1`. */
export function inOrder(ids: readonly string[]): string {
  return ids.join(', then ');
}

/** The new value of an option with its unit: `8 batches`. */
export function changedValue({ option, value }: Extract<Command, { type: 'change' }>): string {
  const { unit } = OPTION_TEXTS[option];
  return unit ? `${value} ${unit}` : `${value}`;
}

/** What one and several processes of a kind are called. */
type Nouns = readonly [one: string, several: string];

const KINDS = {
  leaders: ['leader', 'leaders'],
  followers: ['follower', 'followers'],
  servers: ['server', 'servers'],
  voters: ['voter', 'voters'],
  learners: ['learner', 'learners'],
  witnesses: ['witness', 'witnesses'],
  workers: ['worker', 'workers'],
  clerks: ['client', 'clients'],
  all: ['process', 'processes'],
  up: ['running server', 'running servers'],
  down: ['crashed server', 'crashed servers'],
  connected: ['connected server', 'connected servers'],
  disconnected: ['disconnected server', 'disconnected servers'],
} as const satisfies Partial<Record<Selector['kind'], Nouns>>;

/** How a random choice is worded. An instruction says `any follower`, and what happens happens to `a follower`. */
type Choice = 'open' | 'made';

/** A selector in words: `n3`, `the leader`, `any 2 followers`. */
export function one(selector: Selector, choice: Choice = 'open'): string {
  switch (selector.kind) {
    case 'id':
      return selector.id;
    case 'name':
      return selector.name;
    case 'leader':
      return 'the leader';
    case 'coordinator':
      return 'the coordinator';
    case 'store':
      return 'the store';
    case 'majority':
      return 'a majority';
    case 'minority':
      return 'a minority';
    case 'rest':
      return 'the rest';
    case 'of':
      return selector.of.kind === 'servers' ? groupName(selector.group) : narrowed(one(selector.of, choice), selector);
    case 'with':
    case 'without':
      return narrowed(one(selector.of, choice), selector);
    case 'any': {
      const n = selector.count;
      const [single, several] = nounsOf(selector.of);
      return choice === 'open'
        ? plural(n, `any ${single}`, `any ${n} ${several}`)
        : plural(n, `a ${single}`, `${n} ${several}`);
    }
    default:
      return `all ${KINDS[selector.kind][1]}`;
  }
}

/** `followers of group 101`, `followers without entry 4`. */
function narrowed(who: string, by: Extract<Selector, { kind: 'of' | 'with' | 'without' }>): string {
  if (by.kind === 'of') return `${who} of ${groupName(by.group)}`;
  return by.kind === 'with' ? `${who} with entry ${by.index}` : `${who} without entry ${by.index}`;
}

const isKind = (kind: Selector['kind']): kind is keyof typeof KINDS => kind in KINDS;

/** What the processes of a selector are called: `follower of group 101`, `servers of a minority`. */
function nounsOf(selector: Selector): Nouns {
  if (isKind(selector.kind)) return KINDS[selector.kind];
  if (selector.kind === 'of' || selector.kind === 'with' || selector.kind === 'without') {
    const [single, several] = nounsOf(selector.of);
    return [narrowed(single, selector), narrowed(several, selector)];
  }
  return [`server of ${one(selector)}`, `servers of ${one(selector)}`];
}

/** The number that a verb has to agree with. `all servers` counts as 2, `a majority` and `group 101` as 1. */
export function numberOf(selection: Selection): number {
  const [only] = selection;
  if (!only || selection.length > 1) return Math.max(1, selection.length);
  if (only.kind === 'any') return only.count;
  if (only.kind === 'of' && only.of.kind === 'servers') return 1;
  if ('of' in only) return numberOf([only.of]);
  return isKind(only.kind) ? 2 : 1;
}

/** A selection in words. */
export function all(selection: Selection): string {
  return selection.length === 0 ? 'no server' : listed(selection.map((selector) => one(selector)));
}

/** The same for something that happens: `a follower and 2 clients`. */
export function chosen(selection: Selection): string {
  return selection.length === 0 ? 'no server' : listed(selection.map((selector) => one(selector, 'made')));
}

/** Thousandths as a percentage: `12.5%`. */
export function percent(thousandths: number): string {
  const rest = thousandths % 10;
  return `${(thousandths - rest) / 10}${rest === 0 ? '' : `.${rest}`}%`;
}

export function loadText(load: Load): string {
  const kinds = (['get', 'put', 'append', 'cas', 'vput'] as const).filter((kind) => (load.mix[kind] ?? 0) > 0);
  const keys = load.keys === 'own' ? 'own keys' : plural(load.keys, '1 key', `${load.keys} keys`);
  return load.until === null
    ? `${listed(kinds)} on ${keys}, every ${range(load.gap)}`
    : `${listed(kinds)} on ${keys}, every ${range(load.gap)}, until ${load.until} ms`;
}

function networkText(command: Extract<Command, { type: 'network' }>): string {
  const now = networkNow(command);
  return now.length === 0 ? 'Leave the network unchanged' : `Change the network: ${now.join(', ')}`;
}

/** What a command makes of the labs' network. */
export function networkNow({ unreliable, reordering, longDelays }: Extract<Command, { type: 'network' }>): string[] {
  const now: string[] = [];
  if (unreliable !== null) now.push(unreliable ? 'unreliable' : 'reliable');
  if (reordering !== null) now.push(reordering ? 'replies out of order' : 'replies in order');
  if (longDelays !== null) now.push(longDelays ? 'failed calls reported late' : 'failed calls reported quickly');
  return now;
}

function linkText(command: Extract<Command, { type: 'link' }>): string {
  const [which, now] = linkNow(command);
  return now.length === 0 ? `Leave ${which} unchanged` : `Set ${which} to ${listed(now)}`;
}

/** Which links a command changes, and what it makes of them. */
export function linkNow(command: Extract<Command, { type: 'link' }>): readonly [string, readonly string[]] {
  const { from, to, both, loss, duplicate, latency } = command;
  const isAll = (side: Selection) => side.length === 1 && side[0]?.kind === 'all';
  const which =
    isAll(from) && isAll(to)
      ? 'every link'
      : both
        ? isAll(from) || isAll(to)
          ? `every link of ${all(isAll(from) ? to : from)}`
          : from.length + to.length === 2
            ? `the link ${all(from)}–${all(to)}`
            : `the link between ${all(from)} and ${all(to)}`
        : `the link from ${all(from)} to ${all(to)}`;
  const now: string[] = [];
  if (loss !== null) now.push(`${percent(loss)} loss`);
  if (duplicate !== null) now.push(`${percent(duplicate)} duplicates`);
  if (latency !== null) now.push(`${range(latency)} latency`);
  return [which, now];
}
