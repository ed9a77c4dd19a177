// Judges the corrections that split the network, so that none leaves servers alone that were meant to stay together.

import type { Command, SelectorList } from '../../model/scenario/command.ts';
import { hasInnerLinks, hasRest, isOneProcess, standsForRest } from '../../model/scenario/commandTargets.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { printCommand } from '../printCommand.ts';
import { setupCounts } from '../reader.ts';
import { hasOpenCuts } from './earlierServer.ts';
import type { Judgement, Proposal } from './proposal.ts';

const printWithRest = (...sides: SelectorList[]): string =>
  printCommand({ type: 'partition', sides: [...sides, [{ kind: 'rest' }]] });

export function judgeSides(command: Command, { typed, above, setup }: Proposal): Judgement {
  switch (command.type) {
    case 'partition':
      return judgePartition(command.sides, setup);
    case 'disconnect': {
      const isIsolate = typed.some(({ text }) => /^isolate /i.test(text));
      if (!isIsolate || isOneProcess(command.nodes)) return null;
      return { code: 'alone-or-together', alone: printCommand(command), together: printWithRest(command.nodes) };
    }
    case 'cut':
    case 'link':
      if (!hasInnerLinks(command)) return null;
      // A partition would end the earlier cuts.
      if (command.type === 'link' || !command.both || hasOpenCuts(above)) return { code: 'inner-links' };
      return printWithRest(hasRest(command.from) ? command.to : command.from);
    default:
      return null;
  }
}

function judgePartition(sides: readonly SelectorList[], setup: Setup): Judgement {
  const [first = [], second, third] = sides;
  const isComplete = hasEveryServer(sides.flat(), setup);
  if (isComplete && second) return null;
  if (second ? !third && standsForRest(second) : isOneProcess(first)) return printWithRest(first);
  if (second && !third && standsForRest(first) && isOneProcess(second)) return printWithRest(second);
  const [from, to, other] = sides.flat();
  const isLink = from && to && !other && isOneProcess([from]) && isOneProcess([to]);
  const cut = isLink ? printCommand({ type: 'cut', from: [from], to: [to], both: true }) : null;
  // A single side with all servers doesn't say where the border is, so the message gives an example.
  const example: SelectorList = first.length > 1 ? first.slice(0, first.length / 2) : [{ kind: 'minority' }];
  return { code: 'no-side', partition: isComplete ? printWithRest(example) : printWithRest(...sides), cut };
}

/** Whether the selectors have every server and worker, in any run. */
function hasEveryServer(selectors: SelectorList, setup: Setup): boolean {
  if (selectors.some(({ kind }) => kind === 'rest' || kind === 'servers' || kind === 'all')) return true;
  const { servers, controllers, workers } = setupCounts(setup);
  const ids = new Set(selectors.filter((selector) => selector.kind === 'id').map(({ id }) => id));
  return (
    controllers + workers === 0 && Array.from({ length: servers }, (_, i) => `n${i + 1}`).every((id) => ids.has(id))
  );
}
