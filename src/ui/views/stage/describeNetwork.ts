// The stage's network in sentences: the sides of a partition, the faulty links, and the messages in flight.
import type { NodeId } from '../../../model/base/ids.ts';
import { haveLink, isCutBothWays, partitionSides } from '../../../model/network/sides.ts';
import { currentPuzzle } from '../../../model/scenario/director.ts';
import { isLostAtCut, linkRule, type Node, serversOf } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { andList, sentences, withFullStop } from '../../../wording/text/richText.ts';
import { areVerdictsHidden } from '../../figures/hiddenVerdicts.ts';
import { messageLabel } from '../../figures/messageAppearance.ts';
import type { PictureSource } from '../../figures/pictureSource.ts';
import { shownProcesses } from './describeProcesses.ts';
import type { PartitionSide } from './layout/layoutTypes.ts';
import { columnHeading, sideMajorityText } from './network/sideHeading.ts';

export function describeNetwork(source: PictureSource): readonly string[] {
  const { world } = source;
  const nodes = shownProcesses(source);
  const sides = partitionSides(
    world,
    serversOf({ nodes }).map(({ id }) => id),
  );
  const sideOf = new Map(sides.flatMap((side) => side.map((id) => [id, side] as const)));
  const isAcross = (a: NodeId, b: NodeId): boolean => sideOf.has(a) && sideOf.has(b) && sideOf.get(a) !== sideOf.get(b);
  const links = nodes.map((node, i) => {
    const { id } = node;
    const linked = (others: readonly Node[]): readonly NodeId[] =>
      others.filter((other) => haveLink(node, other) && !isAcross(id, other.id)).map((other) => other.id);
    const both = linked(nodes.slice(0, i)).filter((to) => isCutBothWays(world, id, to));
    const oneWay = linked(nodes).filter((to) => linkRule(world, id, to).cut && !linkRule(world, to, id).cut);
    const lossy = linked(nodes).filter(
      (to) => !linkRule(world, id, to).cut && linkRule(world, id, to).loss > world.link.loss,
    );
    return sentences(
      both.length > 0 && t`${id} is cut off from ${andList(both)}, in both directions.`,
      oneWay.length > 0 && t`The way from ${id} to ${andList(oneWay)} is cut, but the way back is open.`,
      lossy.length > 0 && t`The way from ${id} to ${andList(lossy)} loses messages.`,
    );
  });
  return [
    ...(sides.length > 1 ? describeSides(sides, source) : []),
    ...links.filter((text) => text !== ''),
    ...(world.link.loss > 0 ? [t`The network loses messages at random.`] : []),
  ];
}

function describeSides(sides: readonly PartitionSide[], { world, events, scene }: PictureSource): readonly string[] {
  const [group, ...otherGroups] = new Set(serversOf(world).map((server) => server.group));
  const texts = sides.map((side, i) => {
    const number = i + 1;
    const members = t`Side ${number} has ${andList(side)}.`;
    // Only a single ring has headings above its sides.
    if (group === undefined || otherGroups.length > 0 || scene?.shown === 'logs') return members;
    const {
      counts: [count = ''],
      verdict,
    } = columnHeading(world, group, [side], areVerdictsHidden(world, events));
    const majority = verdict && sideMajorityText(verdict);
    const heading = majority ? t`${count}: ${majority}` : count;
    return sentences(members, t`That is ${heading}.`);
  });
  return [t`The network is split into ${sides.length} sides, which can’t reach each other.`, ...texts];
}

const MAX_MESSAGES = 12;

/** During playback, a message would have arrived before it's read out. */
export function describeMessages(source: PictureSource): readonly string[] {
  const { world, scene, isPlaying } = source;
  if (isPlaying || scene?.hides.includes('messages')) return [];
  const ids = new Set(shownProcesses(source).map(({ id }) => id));
  const drawn = world.bus.filter(({ from, to }) => ids.has(from) && ids.has(to));
  const texts = drawn.slice(0, MAX_MESSAGES).map((envelope) => {
    const { from, to } = envelope;
    // Speech synthesizers may have no sound for these signs.
    const label = messageLabel(envelope).replace(/✓$/, t`(yes)`).replace(/✗$/, t`(no)`);
    return sentences(
      withFullStop(t`Message from ${from} to ${to}: ${label}`),
      !currentPuzzle(world.director) && isLostAtCut(world, envelope) && t`Its link is cut.`,
    );
  });
  const rest = drawn.length - texts.length;
  return rest > 0 ? [...texts, t`Further messages in flight: ${rest}.`] : texts;
}
