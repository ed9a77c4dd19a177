// Draws the shapes of a decision, for the logs and the legend.
import { useId } from 'react';
import { termColor } from '../theme/termColor.ts';
import { lengthOf, lettersWidth, type Shape } from './shapes.ts';
import './decision.css';

/** The contents of an SVG. Every shape has absolute coordinates, because a changing transform would rebuild the page's layers. */
export function DecisionFigure({ shapes }: { readonly shapes: readonly Shape[] }) {
  const hatch = useId();
  return (
    <g className="decision">
      <pattern id={hatch} width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M1 0v7" />
      </pattern>
      {shapes.map((shape, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: shapes have no identity and no state
        <ShapeElement key={i} shape={shape} hatch={hatch} />
      ))}
    </g>
  );
}

function ShapeElement({ shape, hatch }: { readonly shape: Shape; readonly hatch: string }) {
  const style = shape.term === undefined ? undefined : { '--c': termColor(shape.term) };
  const look = { className: `as-${shape.look}`, style };
  if (shape.kind === 'line') return <path {...look} d={shape.path} />;
  // `textLength` keeps a text in its place if the reader's own style sheet widens the spacing.
  if (shape.kind === 'text')
    return (
      <text {...look} x={shape.x} y={shape.y} fontSize={shape.size} textLength={lettersWidth(shape, shape.size)}>
        {shape.text}
      </text>
    );
  const { x, y, radius } = shape;
  const fill = shape.look === 'snapshot' ? `url(#${hatch})` : undefined;
  const [width, height] = [Math.max(0, lengthOf(x)), Math.max(0, lengthOf(y))];
  return <rect {...look} x={x.from} y={y.from} width={width} height={height} rx={radius} fill={fill} />;
}
