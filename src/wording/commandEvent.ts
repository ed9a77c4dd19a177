// A command as something that happens, for the timeline and for what comes next: `n1 is paused`, `the network is repaired`.

import type { Command, DiskHealth, Selection } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import { withNodes } from '../model/meant.ts';
import { range } from './amounts.ts';
import {
  all,
  changedValue,
  chosen,
  inOrder,
  isOneFromRest,
  linkNow,
  loadText,
  messageMeant,
  networkNow,
  numberOf,
  one,
  percent,
} from './command.ts';
import { clip, opText, wordText } from './op.ts';
import { listed, plural } from './richText.ts';
import { optionName } from './setupOptions.ts';

/**
 * A clause with a small letter and without a full stop. A command that the leader may refuse is worded as a request.
 * `meant`: the one process that the command affected, to be named in place of `the leader`; null: use the command's own words.
 */
export function commandEvent(command: Command, meant: NodeId | null = null): string {
  if (meant !== null) return commandEvent(withNodes(command, [meant]));
  const subject = subjectOf(command);
  const [who, n] = [chosen(subject), numberOf(subject)];
  switch (command.type) {
    case 'call':
      return `${one(command.clerk)} sends ${clip(opText(command.call))}`;
    case 'start':
      return `${clip(wordText(command.value))} is proposed to ${all(command.nodes)}`;
    case 'workload':
      return command.load
        ? `load from ${all(command.clerks)} starts: ${loadText(command.load)}`
        : `the load from ${all(command.clerks)} stops`;
    case 'nemesis':
      return command.nemesis ? `random faults start: ${listed(command.nemesis.kinds)}` : 'random faults stop';
    case 'crash':
      return plural(n, `${who} crashes`, `${who} crash`);
    case 'restart':
      return plural(n, `${who} restarts`, `${who} restart`);
    case 'pause':
      return plural(n, `${who} is paused`, `${who} are paused`);
    case 'resume':
      return plural(n, `${who} resumes`, `${who} resume`);
    case 'timeout':
      return plural(n, `${who} is made to time out`, `${who} are made to time out`);
    case 'heartbeat':
      return plural(n, `${who} sends heartbeats`, `${who} send heartbeats`);
    case 'sync':
      return plural(n, `${who} finishes a disk write`, `${who} finish a disk write`);
    case 'transfer':
      return `a request to make ${chosen([command.to])} the leader`;
    case 'add':
      return `a request to add ${all(command.nodes)}`;
    case 'remove':
      return `a request to remove ${all(command.nodes)}`;
    case 'promote':
      return `a request to give ${all(command.nodes)} a vote`;
    case 'demote':
      return `a request to take the vote from ${all(command.nodes)}`;
    case 'recover':
      return `a recovery by force from ${all(command.nodes)}`;
    case 'replace':
      return `a request to replace ${all(command.nodes)} with ${all(command.by)}`;
    case 'switch':
      if (typeof command.on !== 'boolean') return `preferred leaders: ${inOrder(command.on)}`;
      return command.on
        ? `${optionName(command.option)} is switched on`
        : `${optionName(command.option)} is switched off`;
    case 'change':
      return `${optionName(command.option)} is now ${changedValue(command)}`;
    case 'snapshot':
      return plural(n, `${who} takes a snapshot`, `${who} take a snapshot`);
    case 'wipe':
      return `the disk of ${all(command.nodes)} is wiped`;
    case 'backup':
      return `the disk of ${all(command.nodes)} is backed up`;
    case 'restore':
      return `the disk of ${all(command.nodes)} is restored from its backup`;
    case 'disk':
      if ('health' in command) return DISKS[command.health](all(command.nodes));
      return `disk writes on ${all(command.nodes)} now take ${range(command.delay)}`;
    case 'clock':
      return command.rate === 1000
        ? `the clock of ${all(command.nodes)} now runs at normal speed`
        : `the clock of ${all(command.nodes)} now runs at ${percent(command.rate)} speed`;
    case 'cut':
      return command.both
        ? plural(n, `${who} is cut off from ${all(command.to)}`, `${who} are cut off from ${all(command.to)}`)
        : `the link from ${all(command.from)} to ${all(command.to)} is cut`;
    case 'mend':
      return command.both
        ? plural(n, `${who} is reconnected with ${all(command.to)}`, `${who} are reconnected with ${all(command.to)}`)
        : `the link from ${all(command.from)} to ${all(command.to)} is restored`;
    case 'link': {
      const [which, now] = linkNow(command);
      return now.length === 0 ? `${which} stays as it is` : `${which} gets ${listed(now)}`;
    }
    case 'partition': {
      const { sides } = command;
      const [, second = []] = sides;
      if (isOneFromRest(sides))
        return plural(n, `${who} is cut off from the other servers`, `${who} are cut off from the other servers`);
      return sides.length === 2
        ? plural(n, `${who} is split from ${all(second)}`, `${who} are split from ${all(second)}`)
        : `the network is split into ${sides.map(all).join(' | ')}`;
    }
    case 'disconnect':
      return plural(n, `${who} is disconnected`, `${who} are disconnected`);
    case 'connect':
      return plural(n, `${who} is reconnected`, `${who} are reconnected`);
    case 'network':
      return `the network changes: ${networkNow(command).join(', ') || 'nothing'}`;
    case 'heal':
      return 'the network is repaired';
    case 'drop':
      return `${messageMeant(command)} is lost`;
    case 'duplicate':
      return `${messageMeant(command)} is duplicated`;
    case 'deliver':
      return `${messageMeant(command)} arrives at once`;
    case 'delay':
      return `${messageMeant(command)} is delayed by ${command.by} ms`;
    case 'bug': {
      const { bug, on, nodes } = command;
      if (!nodes) return on ? `the bug ${bug} is switched on` : `the bug ${bug} is switched off`;
      return on ? `the bug ${bug} is switched on on ${all(nodes)}` : `the bug ${bug} is switched off on ${all(nodes)}`;
    }
    case 'rule':
      return command.code === null
        ? `the paper’s rule for ${command.rule} is back`
        : `your own code decides ${command.rule}`;
  }
}

/** The processes that a command happens to. */
function subjectOf(command: Command): Selection {
  if (command.type === 'partition') return command.sides[0] ?? [];
  if ('from' in command) return command.from;
  return ('nodes' in command && command.nodes) || [];
}

const DISKS: { readonly [H in DiskHealth]: (servers: string) => string } = {
  failing: (servers) => `the next disk write on ${servers} will fail`,
  lying: (servers) => `the disk of ${servers} now reports writes that it hasn’t made`,
  reliable: (servers) => `the disk of ${servers} is reliable now`,
};
