// Draws corner marks around the processes that a lesson or a step highlights, and a background behind the hovered one.
import { memo } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { type Box, expandBox, round, translateBox } from '../../../figures/geometry.ts';
import { isHovered } from '../../../store/hover.ts';
import { usePage } from '../../../store/store.ts';
import { serverFigureBox } from '../layout/footprint.ts';
import { cardPlace, serverPlace } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';

function boxOf(layout: StageLayout, id: NodeId): Box | null {
  const [server, card] = [serverPlace(layout, id), cardPlace(layout, id)];
  return server ? translateBox(serverFigureBox(server), server.centre) : card ? expandBox(card, 4) : null;
}

/** `pointed` is the ids of the highlighted processes, separated by spaces. */
export const ProcessHighlights = memo(function ProcessHighlights({
  layout,
  pointed,
}: {
  layout: StageLayout;
  pointed: string;
}) {
  const named = [...new Set(pointed.split(' '))];
  // If all servers of a group are highlighted, the group's panel gets one highlight.
  const panels = layout.rings.filter(({ ids, panel }) => panel && ids.every((id) => named.includes(id)));
  const everybody = [...layout.servers, ...layout.cards].map(({ id }) => id);
  // The selector returns a string, so that the component renders only when the hovered processes change.
  const hovered = usePage(({ hover }) =>
    hover ? everybody.filter((id) => isHovered(hover, { kind: 'node', id })).join(' ') : '',
  );
  return (
    <g className="pointers">
      {hovered.split(' ').map((id) => {
        const box = boxOf(layout, id);
        return box && <rect key={id} className="hovered" data-hovered={id} {...expandBox(box, 1)} rx={10} />;
      })}
      {panels.map(({ group, ids, panel }) =>
        panel ? <path key={group} className="pointer" data-pointed={ids.join(' ')} d={cornersPath(panel.box)} /> : null,
      )}
      {named.map((id) => {
        const box = panels.some(({ ids }) => ids.includes(id)) ? null : boxOf(layout, id);
        return box && <path key={id} className="pointer" data-pointed={id} d={cornersPath(box)} />;
      })}
    </g>
  );
});

function cornersPath({ x, y, width, height }: Box): string {
  const arm = round(Math.min(width, height) * 0.08);
  const bend = round(Math.min(9, height * 0.14));
  const corner = (cx: number, cy: number, dx: number, dy: number) =>
    `M${round(cx)} ${round(cy + dy * (arm + bend))}v${-dy * arm}q0 ${-dy * bend} ${dx * bend} ${-dy * bend}h${dx * arm}`;
  return (
    corner(x, y, 1, 1) +
    corner(x + width, y, -1, 1) +
    corner(x, y + height, 1, -1) +
    corner(x + width, y + height, -1, -1)
  );
}
