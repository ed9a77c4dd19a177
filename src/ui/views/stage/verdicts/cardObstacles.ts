// What a card or a note on the stage must not cover.
import type { NodeId } from '../../../../model/base/ids.ts';
import { type Box, translateBox } from '../../../figures/geometry.ts';
import { serverLabelBox } from '../layout/footprint.ts';
import { labelSpace, layoutServerLabel } from '../layout/labelSpace.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { labelObstacles } from '../messages/messageLabels.ts';

/** The role and remark of each server that has a remark. They make its label much wider. */
export type LongLabels = Readonly<Record<NodeId, readonly string[]>>;

/** The button that enlarges the panel is in this corner. */
const CORNER = 44;
/** A label above or below a server can be wider than its box, by about this many font sizes on each side. */
const LABEL_OVERHANG_EM = 2;

export function cardObstacles(layout: StageLayout, longLabels: LongLabels): Box[] {
  const wideLabels = layout.servers.flatMap((place) => {
    const label = place.label === 'above' || place.label === 'below' ? serverLabelBox(place) : null;
    if (!label) return [];
    const texts = longLabels[place.id];
    const { middle, width } = texts
      ? layoutServerLabel(labelSpace(layout, place), place.id, texts, place.fontSize)
      : { middle: 0, width: label.width + 2 * LABEL_OVERHANG_EM * place.fontSize };
    return [translateBox({ ...label, x: middle - width / 2, width }, place.centre)];
  });
  const corner = { x: layout.size.width - CORNER, y: 0, width: CORNER, height: CORNER };
  return [
    ...labelObstacles(layout),
    ...wideLabels,
    ...(layout.size.isAlone ? [] : [corner]),
    ...(layout.band ? [layout.band.box] : []),
  ];
}
