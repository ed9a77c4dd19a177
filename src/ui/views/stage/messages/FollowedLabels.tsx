// Draws the labels of the request that playback follows. They have a background, because they pass over other texts.
import { type ReactNode, useMemo } from 'react';
import type { ClientOp } from '../../../../model/kv/kv.ts';
import { messageId } from '../../../../model/network/message.ts';
import { messageAppearance } from '../../../figures/messageAppearance.ts';
import { selectShownTime, selectWorld } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { messageScale } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { placeMessage, routesOf } from '../layout/routes.ts';
import { requestLabelBox, requestLabels } from './requestLabels.ts';

export function FollowedLabels({ op, layout }: { readonly op: ClientOp; readonly layout: StageLayout }): ReactNode {
  const world = usePage(selectWorld);
  const shownAt = usePage(selectShownTime);
  const routeOf = useMemo(() => routesOf(layout), [layout]);
  const labels = useMemo(() => (world ? [...requestLabels(world, op)] : []), [world, op]);
  return labels.map(([envelope, text]) => {
    const route = routeOf(envelope);
    if (!route) return null;
    const { message } = envelope;
    const placed = placeMessage(route, envelope, shownAt, false);
    const radius = messageAppearance(message).radius * messageScale(layout);
    const box = requestLabelBox(text, placed, radius, message.type === 'AppendEntriesReply', layout.size);
    return (
      <g key={messageId(envelope)} className="request-label" transform={`translate(${box.x} ${box.y})`}>
        <rect width={box.width} height={box.height} rx={box.height / 2} />
        <text x={box.width / 2} y={box.height / 2}>
          {text}
        </text>
      </g>
    );
  });
}
