// Judges the corrections that split or repair the network.

import type { Command, SelectorList } from '../../model/scenario/command.ts';
import { hasRest, isOneProcess } from '../../model/scenario/commandTargets.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { printCommand } from '../printCommand.ts';
import { setupCounts } from '../reader.ts';
import type { Judgement, Proposal } from './proposal.ts';

const REST: SelectorList = [{ kind: 'rest' }];

const printPartition = (...sides: SelectorList[]): string => printCommand({ type: 'partition', sides });

const printCut = (from: SelectorList, to: SelectorList): string => printCommand({ type: 'cut', from, to, both: true });

export function judgeSides(command: Command, { typed, setup }: Proposal): Judgement {
  const isTyped = (pattern: RegExp): boolean => typed.some(({ text }) => pattern.test(text));
  switch (command.type) {
    case 'partition':
      // The user has drawn these borders.
      return isTyped(/[|[({]/) ? null : judgePartition(command.sides, isTyped(/ and /), setup);
    case 'disconnect': {
      const { nodes } = command;
      if (!isTyped(/^isolate /i) || isOneProcess(nodes) || hasEveryServer(nodes, setup)) return null;
      return { code: 'alone-or-together', alone: printCommand(command), together: printPartition(nodes, REST) };
    }
    case 'mend': {
      const { from, to } = command;
      // `heal n1, n2` names servers, and no link.
      if (!isTyped(/^heal [^<>-]*$/i)) return null;
      const nodes = hasRest(to) ? from : [...from, ...to];
      const mend = printCommand({ ...command, from: nodes, to: REST });
      return { code: 'which-repair', mend, connect: printCommand({ type: 'connect', nodes }) };
    }
    default:
      return null;
  }
}

function judgePartition(sides: readonly SelectorList[], hasAnd: boolean, setup: Setup): Judgement {
  const [first = [], second, third] = sides;
  if (third) return null;
  const isComplete = hasEveryServer(sides.flat(), setup);
  if (second) {
    const partition = printPartition(first, second);
    return isComplete ? null : { code: 'partition-or-cut', partition, cut: printCut(first, second) };
  }
  // A single side with all servers doesn't say where the border is, so the message gives an example.
  const half: SelectorList = first.length > 1 ? first.slice(0, first.length / 2) : [{ kind: 'minority' }];
  if (isComplete) return { code: 'partition-or-cut', partition: printPartition(half, REST), cut: null };
  if (!hasAnd || first.length !== 2) return null;
  return { code: 'partition-or-cut', partition: printPartition(first, REST), cut: printCut(half, first.slice(1)) };
}

/** Whether the selectors are meant for every server and worker. */
function hasEveryServer(selectors: SelectorList, setup: Setup): boolean {
  const has = (word: string): boolean => selectors.some(({ kind }) => kind === word);
  if (has('rest') || has('servers') || has('all')) return true;
  if ((has('leader') && has('followers')) || (has('majority') && has('minority'))) return true;
  const { servers, controllers, workers } = setupCounts(setup);
  const ids = new Set(selectors.filter((selector) => selector.kind === 'id').map(({ id }) => id));
  return (
    controllers + workers === 0 && Array.from({ length: servers }, (_, i) => `n${i + 1}`).every((id) => ids.has(id))
  );
}
