// Places the labels of outlined sets: a lesson's own, or "old" and "new" in joint consensus. Lengths are in stage units.
import type { NodeId } from '../../../../model/base/ids.ts';
import type { Configuration } from '../../../../model/raft/members.ts';
import { t } from '../../../../translations/translate.ts';
import { type Box, boxesOverlap, lerpPoint, type Point, translateBox } from '../../../figures/geometry.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { serverFigureBox, serverTextBoxes } from '../layout/footprint.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';

export interface JointLabel {
  readonly text: string;
  readonly size: number;
  readonly box: Box;
  /** The style of its outline. */
  readonly look: 'first' | 'second';
}

interface Outline {
  readonly side: readonly NodeId[];
  readonly look: string;
  readonly label?: string | undefined;
}

/** How far a label may move from between two servers towards the ring's centre, best first. A negative share is outwards. */
const INWARD_SHARES = [0, 0.15, 0.3, 0.45, 0.6, -0.15, -0.3, -0.45, -0.6];

const isSameSet = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** Labels the outlines that have a label, or else are the old and the new voters. A label without a free place is left out. */
export function jointLabels(
  layout: StageLayout,
  { voters, outgoing }: Configuration,
  outlines: readonly Outline[],
  taken: readonly Box[],
): readonly JointLabel[] {
  const [ring, first] = [layout.rings[0], layout.servers[0]];
  if (!ring || !first) return [];
  const obstacles = layout.servers.flatMap((place) =>
    [serverFigureBox(place), ...serverTextBoxes(place)].map((box) => translateBox(box, place.centre)),
  );
  const jointLabel = (side: readonly NodeId[]): string | null => {
    if (!outgoing) return null;
    if (isSameSet(side, outgoing)) return t`old [as list of voters]`;
    return isSameSet(side, voters) ? t`new [as list of voters]` : null;
  };
  const labels: JointLabel[] = [];
  for (const { side: own, look, label } of outlines) {
    const text = label || jointLabel(own);
    if (!text || (look !== 'first' && look !== 'second')) continue;
    const other = outlines.flatMap(({ side }) => (side === own ? [] : side));
    const size = first.fontSize + (label ? 0 : 2);
    const [width, height] = [textWidth(text, size, { weight: 650 }) + size, size * 1.5];
    const blocked = [...obstacles, ...taken, ...labels.map(({ box }) => box)];
    const box = anchorsOf(layout, own, other)
      .flatMap((anchor) => INWARD_SHARES.map((share) => lerpPoint(anchor, ring.centre, share)))
      .map(({ x, y }) => ({ x: x - width / 2, y: y - height / 2, width, height }))
      .filter(({ x, y }) => x >= 0 && y >= 0 && x + width <= layout.size.width && y + height <= layout.size.height)
      .find((one) => !blocked.some((part) => boxesOverlap(one, part)));
    if (box) labels.push({ text, size, box, look });
  }
  return labels;
}

/** Returns the points between neighbours of a list, and then its servers. Those that the other list lacks come first. */
function anchorsOf({ servers }: StageLayout, own: readonly NodeId[], other: readonly NodeId[]): readonly Point[] {
  const neighbours = servers.map((one, i) => [one, servers[(i + 1) % servers.length] ?? one] as const);
  const shared = (pair: (typeof neighbours)[number]): number => pair.filter(({ id }) => other.includes(id)).length;
  return [...neighbours, ...servers.map((one) => [one, one] as const)]
    .filter((pair) => pair.every(({ id }) => own.includes(id)))
    .sort((a, b) => shared(a) - shared(b))
    .map(([a, b]) => lerpPoint(a.centre, b.centre, 0.5));
}
