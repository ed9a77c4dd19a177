// Tells the commands that can unseat a leader from those that repair, or only make a request.
import type { Command } from './command.ts';
import type { Setup } from './setup.ts';

/** What a command disturbs: the servers that it selects, their links, or both. */
export type CommandHit = 'servers' | 'links' | 'both';

/** The speed of a clock without a fault, in thousandths. */
export const NORMAL_CLOCK_RATE = 1000;

/** Returns null for a command that disturbs nothing, such as one that gives a disk its usual speed. */
export function findCommandHit(command: Command, setup: Setup): CommandHit | null {
  switch (command.type) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'recover':
    case 'transfer':
    case 'remove':
    case 'replace':
    case 'demote':
      return 'servers';
    case 'clock':
      return command.rate === NORMAL_CLOCK_RATE ? null : 'servers';
    case 'disk':
    case 'apply': {
      if ('health' in command) return command.health === 'reliable' ? null : 'servers';
      return command.delay !== 'now' && command.delay[1] > setup[command.type][1] ? 'servers' : null;
    }
    case 'disconnect':
      return 'both';
    case 'cut':
    case 'partition':
    case 'link':
      return 'links';
    default:
      return null;
  }
}
