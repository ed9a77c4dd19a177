// Parses the sides of a partition. A process can be on only one, so a line that names it twice is told which cut to write.

import type { Command, Selector, SelectorList } from '../model/scenario/command.ts';
import { findIdOnTwoSides, listIds } from '../model/scenario/commandTargets.ts';
import { printCommand } from './printCommand.ts';
import { printSelector } from './printValues.ts';
import { acceptSymbol, peek, type Reader, refusePhrase } from './reader.ts';
import { readSelection } from './selectors.ts';

export function readPartition(reader: Reader): Command {
  const first = peek(reader);
  const sides = [readSelection(reader)];
  while (acceptSymbol(reader, '|')) sides.push(readSelection(reader));
  const id = findIdOnTwoSides(sides);
  if (id !== null) refusePhrase(reader, first, { code: 'two-sides', id, cut: printCuts(sides, reader.counts.servers) });
  return { type: 'partition', sides };
}

/** Returns the commands that cut the links between processes without a common side, or null if there are none. */
function printCuts(written: readonly SelectorList[], servers: number): string | null {
  const sides = withIdsForRest(written, servers);
  const selectors = new Map(sides.flat().map((selector) => [printSelector(selector), selector]));
  const wordsBySide = sides.map((side) => new Set(side.map(printSelector)));
  const words = [...selectors.keys()];
  const listSelectors = (some: readonly string[]): Selector[] => some.flatMap((word) => selectors.get(word) ?? []);
  /** The processes that are cut off from the same later ones share a command. */
  const sendersByPeers = new Map<string, string[]>();
  for (const [i, word] of words.entries()) {
    const own = wordsBySide.filter((side) => side.has(word));
    const peers = words.slice(i + 1).filter((other) => !own.some((side) => side.has(other)));
    if (peers.length > 0) sendersByPeers.set(peers.join(), [...(sendersByPeers.get(peers.join()) ?? []), word]);
  }
  const cuts = [...sendersByPeers].map(([peers, senders]) =>
    printCommand({ type: 'cut', from: listSelectors(senders), to: listSelectors(peers.split(',')), both: true }),
  );
  return cuts.length > 0 ? cuts.join('; ') : null;
}

/** In a `cut`, `rest` would include the server that both sides share. */
function withIdsForRest(sides: readonly SelectorList[], servers: number): SelectorList[] {
  const named = sides.flatMap(listIds);
  const others = Array.from({ length: servers }, (_, i) => `n${i + 1}`).filter((id) => !named.includes(id));
  const rest = others.map((id): Selector => ({ kind: 'id', id }));
  return sides.map((side) => side.flatMap((selector) => (selector.kind === 'rest' ? rest : [selector])));
}
