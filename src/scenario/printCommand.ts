// Prints single commands. print.ts prints whole scenarios, and also depends on the parser of the setup.

import type { MessageId } from '../model/base/ids.ts';
import { KV_OP_TYPES } from '../model/kv/kv.ts';
import { KV_OP_TRAITS } from '../model/kv/opTraits.ts';
import type {
  ClientCall,
  Command,
  ControllerCall,
  Nemesis,
  NextMessage,
  SelectorList,
  Workload,
} from '../model/scenario/command.ts';
import { SETUP_OPTIONS } from '../model/scenario/setup.ts';
import { DEFAULT_NEMESIS, DEFAULT_WORKLOAD } from './bounds.ts';
import { readsLikeRestart } from './nouns.ts';
import {
  joinWords,
  printPercent,
  printPriorities,
  printRange,
  printSelection,
  printSelector,
  quoteOrNone,
} from './printValues.ts';
import { quoteIfNeeded } from './quote.ts';

/** Prints a command without its time: `crash any follower`. */
export function printCommand(command: Command): string {
  switch (command.type) {
    case 'call': {
      const via = command.via ? ` via ${printSelector(command.via)}` : '';
      const first = command.first ? ` to ${printSelector(command.first)}` : '';
      return `call ${printSelector(command.clerk)} ${printCall(command.call)}${via || first}`;
    }
    case 'start': {
      const { nodes, value } = command;
      return `start ${printSelection(nodes)} ${readsLikeRestart(nodes, value) ? `"${value}"` : quoteIfNeeded(value)}`;
    }
    case 'workload':
      return joinWords(
        'workload',
        isClerks(command.clerks) ? '' : printSelection(command.clerks),
        printLoad(command.load),
      );
    case 'nemesis':
      return joinWords('nemesis', printNemesis(command.nemesis));
    case 'give-up':
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'timeout':
    case 'heartbeat':
    case 'sync':
    case 'snapshot':
    case 'wipe':
    case 'backup':
    case 'restore':
      return `${command.type} ${printSelection(command.nodes)}`;
    case 'transfer':
      return `transfer ${printSelector(command.to)}`;
    case 'add':
      return `add ${printSelection(command.nodes)}${command.as === 'voter' ? '' : ` as ${command.as}`}`;
    case 'remove':
      return `remove ${printSelection(command.nodes)}${command.thenStop ? ' then stop' : ''}`;
    case 'promote':
    case 'demote':
    case 'recover':
      return `${command.type} ${printSelection(command.nodes)}`;
    case 'replace':
      return `replace ${printSelection(command.nodes)} by ${printSelection(command.by)}`;
    case 'switch':
      return `switch ${SETUP_OPTIONS[command.option].keyword} ${printPriorities(command.on)}`;
    case 'change':
      return `change ${SETUP_OPTIONS[command.option].keyword} ${command.option === 'election' ? printRange(command.value) : command.value}`;
    case 'apply':
      return `apply ${printSelection(command.nodes)} ${command.delay === 'now' ? 'now' : printRange(command.delay)}`;
    case 'disk':
      return `disk ${printSelection(command.nodes)} ${'health' in command ? command.health : printRange(command.delay)}`;
    case 'clock':
      return `clock ${printSelection(command.nodes)} ${printPercent(command.rate)}`;
    case 'cut':
    case 'mend':
      return `${command.type} ${printDirections(command)}`;
    case 'link':
      return joinWords('link', isAll(command) ? 'all' : printDirections(command), printLinkSettings(command));
    case 'partition':
      return `partition ${command.sides.map(printSelection).join(' | ')}`;
    case 'heal':
      return 'heal';
    case 'disconnect':
    case 'connect':
      return `${command.type} ${printSelection(command.nodes)}`;
    case 'network':
      return joinWords(
        'network',
        command.unreliable === null ? '' : command.unreliable ? 'unreliable' : 'reliable',
        command.reordering === null ? '' : command.reordering ? 'reordering' : 'ordered',
        command.longDelays === null ? '' : command.longDelays ? 'long-delays' : 'short-delays',
      );
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return `${command.type} ${printMessage(command.message)}`;
    case 'delay':
      return `delay ${printMessage(command.message)} ${command.by}`;
    case 'bug':
      return joinWords(
        `bug ${command.on ? 'on' : 'off'} ${command.bug}`,
        command.nodes ? `on ${printSelection(command.nodes)}` : '',
      );
    case 'rule': {
      if (command.code === null) return `rule ${command.rule} paper`;
      const lines = command.code === '' ? [] : command.code.split('\n');
      return [`rule ${command.rule} {`, ...lines.map((line) => (line === '' ? '' : `  ${line}`)), '}'].join('\n');
    }
  }
}

/** Prints a client's request: `put x 1`, `cas x none 2`, `vput x 1 0`, `join 100`. */
function printCall(call: ClientCall): string {
  if (!('key' in call)) return printControlCall(call);
  const { hasValue, condition } = KV_OP_TRAITS[call.type];
  const { version = 0 } = call;
  return joinWords(
    call.type,
    quoteIfNeeded(call.key),
    condition === 'value' ? quoteOrNone(call.expected) : '',
    hasValue ? quoteIfNeeded(call.value) : '',
    call.isLiteral ? 'literal' : '',
    condition === 'version' ? `${typeof version === 'number' ? '' : '$'}${version}` : '',
  );
}

/** Prints a call to the shard controller: `join 100, 101`, `move 3 to 100`, `query`. */
function printControlCall(call: ControllerCall): string {
  switch (call.type) {
    case 'join': {
      const parts = call.groups.map(({ gid, servers }) => (servers ? `${gid} = ${servers.join(' ')}` : `${gid}`));
      return `join ${parts.join(', ')}`;
    }
    case 'leave':
      return `leave ${call.gids.join(', ')}`;
    case 'move':
      return `move ${call.shard} to ${call.gid}`;
    case 'recover':
      return 'recover';
    case 'query':
      return call.num < 0 ? 'query' : `query ${call.num}`;
  }
}

function printLoad(load: Workload | null): string {
  if (load === null) return 'off';
  return joinWords(
    load.words ? 'words' : '',
    load.keys === DEFAULT_WORKLOAD.keys ? '' : `keys ${load.keys}`,
    printRange(load.gap) === printRange(DEFAULT_WORKLOAD.gap) ? '' : `gap ${printRange(load.gap)}`,
    ...KV_OP_TYPES.map((kind) =>
      load.mix[kind] === DEFAULT_WORKLOAD.mix[kind] ? '' : `${kind} ${load.mix[kind] ?? 0}`,
    ),
    load.until === null ? '' : `until ${load.until}`,
  );
}

function printNemesis(nemesis: Nemesis | null): string {
  if (nemesis === null) return 'off';
  const kinds = nemesis.kinds.join(', ');
  return joinWords(
    kinds === DEFAULT_NEMESIS.kinds.join(', ') ? '' : kinds,
    printRange(nemesis.every) === printRange(DEFAULT_NEMESIS.every) ? '' : `every ${printRange(nemesis.every)}`,
    nemesis.until === null ? '' : `until ${nemesis.until}`,
  );
}

type Directions = { readonly from: SelectorList; readonly to: SelectorList; readonly both: boolean };

function printDirections({ from, to, both }: Directions): string {
  return `${printSelection(from)} ${both ? '<>' : '>'} ${printSelection(to)}`;
}

function printLinkSettings({ loss, duplicate, latency }: Extract<Command, { type: 'link' }>): string {
  return joinWords(
    loss === null ? '' : `loss ${printPercent(loss)}`,
    duplicate === null ? '' : `duplicate ${printPercent(duplicate)}`,
    latency === null ? '' : `latency ${printRange(latency)}`,
  );
}

/** Whether the command applies to every link, which is printed as `link all`. */
function isAll({ from, to, both }: Directions): boolean {
  return !both && printSelection(from) === 'all' && printSelection(to) === 'all';
}

function isClerks(selection: SelectorList): boolean {
  return selection.length === 1 && selection[0]?.kind === 'clerks';
}

/** Prints a message id or a `next ...` pattern. */
function printMessage(message: MessageId | NextMessage): string {
  if (typeof message === 'string') return message;
  return `next ${message.next} ${printSelection(message.from)} > ${printSelection(message.to)}`;
}
