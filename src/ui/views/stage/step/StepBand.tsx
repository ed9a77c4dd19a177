// Draws a grey band along the path of the step's message. It has no arrowhead, because a reply that leaves along the
// same path would seem to travel the wrong way.
import type { ReactNode } from 'react';
import { openPath, pointOnCubic } from '../../../figures/geometry.ts';
import { curveBetweenServers } from '../layout/curves.ts';
import { outlineRadius } from '../layout/footprint.ts';
import { serverPlace } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { routesOf } from '../layout/routes.ts';
import { LINK_GAP } from '../network/Wires.tsx';
import type { MarkedPath } from './stepMarks.ts';

/** A curve is drawn as this many straight pieces, so that it can end anywhere. */
const PIECES = 24;

export function StepBand({ layout, path }: { readonly layout: StageLayout; readonly path: MarkedPath }): ReactNode {
  const route = routesOf(layout)(path);
  if (!route) return null;
  const sender = serverPlace(layout, path.from);
  const receiver = serverPlace(layout, path.to);
  const curve = sender && receiver ? curveBetweenServers(layout, sender, receiver, 0, LINK_GAP) : route.curve;
  const end = path.endsEarly ? route.cutAt : 1;
  const points = Array.from({ length: PIECES + 1 }, (_, i) => pointOnCubic(curve, (end * i) / PIECES));
  return (
    <g className="step-band" data-band={`${path.from}>${path.to}`}>
      <path className="pointer" d={openPath(points)} />
      {/* On a dense stage, the neighbours can hide the band. */}
      {layout.dense && sender && (
        <circle className="pointer" cx={sender.centre.x} cy={sender.centre.y} r={outlineRadius(sender.radius) + 3} />
      )}
    </g>
  );
}
