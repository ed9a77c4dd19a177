// Tells who reaches whom after a command, from the real links. The sentences fit a phone's caption with any cluster.

import type { NodeId } from '../../model/base/ids.ts';
import type { LinkFact, LinkSet, SplitFact } from '../../model/network/linkFacts.ts';
import { t } from '../../translations/translate.ts';
import { plural } from '../text/richText.ts';
import { subjectOf } from './subject.ts';

/** A sentence has at most this many lists of names, and each of them has at most `MAX_NAMES` items. */
const MAX_LISTS = 3;
const MAX_NAMES = 4;

const listText = (nodes: readonly NodeId[]): string => subjectOf(nodes, MAX_NAMES).who;

/** Returns the sentence that follows a command's own. */
export function linkFactSentence(fact: LinkFact): string {
  if (fact.kind === 'split') return splitSentence(fact, t`That [as actor]`);
  if (fact.kind === 'reconnected') return reconnectedSentence(fact.links);
  const who = listText(fact.nodes);
  const n = fact.nodes.length;
  switch (fact.kind) {
    case 'stranded':
      return t`${who} could reach no server.`;
    case 'stillCutOff': {
      const peers = listText(fact.peers);
      return plural(n, t`${who} was still cut off from ${peers}.`, t`${who} were still cut off from ${peers}.`);
    }
    case 'stillDisconnected':
      return plural(n, t`${who} was still disconnected.`, t`${who} were still disconnected.`);
    case 'stillLossy':
      return n === 2
        ? t`A link between ${who} still lost every message.`
        : t`Links between ${who} still lost every message.`;
  }
}

export function splitSentence({ sides, areServers }: SplitFact, actor: string): string {
  const [smallest = []] = sides.toSorted((a, b) => a.length - b.length);
  const together = sides.filter((side) => side.length > 1);
  const lone = sides.filter((side) => side.length === 1).flat();
  const alone = listText(lone);
  if (sides.length < 2) return t`${actor} put all servers on one side.`;
  if (areServers && sides.length === 2) return t`${actor} cut ${listText(smallest)} off from the other servers.`;
  if (together.length === 0)
    return areServers ? t`${actor} cut every server off from all others.` : t`${actor} left ${alone} each alone.`;
  if (together.length === 1 && lone.length > 1) {
    const side = listText(together.flat());
    return t`${actor} split the network, leaving ${side} together, and ${alone} each alone.`;
  }
  if (together.length === 1) return t`${actor} cut ${alone} off from ${listText(together.flat())}.`;
  const isLong = together.length + Math.min(1, lone.length) > MAX_LISTS;
  const parts = isLong ? t`${sides.length} sides` : together.map(listText).join(' | ');
  if (lone.length === 0) return t`${actor} split the network into ${parts}.`;
  return plural(
    lone.length,
    t`${actor} split the network into ${parts}, leaving ${alone} alone.`,
    t`${actor} split the network into ${parts}, leaving ${alone} each alone.`,
  );
}

function reconnectedSentence(links: readonly LinkSet[]): string {
  const [first, second, third] = links;
  if (!first || third) {
    const ends = listText(links.flatMap(({ nodes, peers }) => [...nodes, ...peers]));
    return t`That restored links between ${ends}.`;
  }
  const nodes = listText(first.nodes);
  const peers = listText(first.peers);
  if (!second) return t`That reconnected ${nodes} with ${peers}.`;
  const otherNodes = listText(second.nodes);
  const otherPeers = listText(second.peers);
  return t`That reconnected ${nodes} with ${peers}, and ${otherNodes} with ${otherPeers}.`;
}
