// A shard in its group's panel: filled if it's served, grey if it's frozen or refused, and dashed if it's arriving.
import { Snowflake } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import type { GroupId } from '../../../../model/base/ids.ts';
import { isEqual } from '../../../../model/base/isEqual.ts';
import { t } from '../../../../translations/translate.ts';
import { round } from '../../../figures/geometry.ts';
import { textWidth, truncateToWidth } from '../../../theme/textWidth.ts';
import { isRefused, NAME_SIZE, shardAriaLabel } from './groupPanelContent.ts';
import { fitsShardNumber, keyLines, LINE_HEIGHT, type PlacedShard } from './layoutShelf.ts';

interface Props extends PlacedShard {
  readonly group: GroupId;
  readonly written: readonly string[];
  readonly isSelected: boolean;
  readonly tabIndex: 0 | -1;
}

/** `useGestures` handles its clicks, keys and drags. */
export const ShardBox = memo(function ShardBox(props: Props): ReactNode {
  const { content, group, isSquare, isSelected, tabIndex } = props;
  const [width, height] = [round(props.width), round(props.height)];
  const rx = Math.min(5, width / 4);
  const ring = { x: -2, y: -2, width: width + 4, height: height + 4, rx: rx + 2 };
  return (
    // biome-ignore lint/a11y/useSemanticElements: there are no buttons in a picture
    <g
      className={`shard-box ${isRefused(content) ? 'refused' : content.phase}${content.isBroken ? ' broken' : ''}`}
      transform={`translate(${round(props.x)} ${round(props.y)})`}
      role="button"
      tabIndex={tabIndex}
      aria-label={shardAriaLabel(group, content)}
      aria-pressed={isSelected}
      data-shard={content.shard}
    >
      <rect className="shard-body" width={width} height={height} rx={rx} />
      {isSelected && <rect className="selected-ring" {...ring} />}
      <rect className="focus-ring" {...ring} />
      {!isSquare && <BoxTexts {...props} />}
      {isSquare && fitsShardNumber(width) && (
        <text
          className="shard-name"
          x={width / 2}
          y={height / 2}
          textAnchor="middle"
          fontSize={Math.min(NAME_SIZE, round(width * 0.7))}
        >
          {content.shard}
        </text>
      )}
    </g>
  );
}, isEqual);

const PAD = 5;
const ICON_SIZE = 12;
const nameWidth = (name: string): number => textWidth(name, NAME_SIZE, { weight: 650 }) + PAD;

/** A low box has one line, with the shard's number and a key. */
function BoxTexts({
  content: { shard, phase, isServed, state, data, appended },
  written,
  width,
  height,
}: Props): ReactNode {
  const linesBelow = Math.floor((height - 2) / LINE_HEIGHT) - 1;
  const top = round((height - linesBelow * LINE_HEIGHT) / 2);
  const inner = width - 2 * PAD;
  const isInline = linesBelow === 0 && Object.keys(data).length > 0;
  const isNamed = !isInline && nameWidth(t`shard ${shard}`) + textWidth(state, NAME_SIZE) <= inner;
  const name = isNamed ? t`shard ${shard}` : `${shard}`;
  const hasIcon = isInline && !isServed && (phase === 'leaving' || phase === 'deleting');
  const beside = inner - nameWidth(name) - (hasIcon ? ICON_SIZE : 0);
  const lines = keyLines(data, written, Math.max(1, linesBelow), isInline ? beside : inner, appended);
  return (
    <>
      <text className="shard-name" x={PAD} y={top}>
        {name}
      </text>
      {hasIcon && <Snowflake x={width - ICON_SIZE - 3} y={top - ICON_SIZE / 2} size={ICON_SIZE} aria-hidden />}
      {state && !isInline && (
        <text x={round(width - PAD)} y={top} textAnchor="end">
          {truncateToWidth(state, beside, NAME_SIZE)}
        </text>
      )}
      {lines.map((line, i) => (
        <text
          // biome-ignore lint/suspicious/noArrayIndexKey: shortened lines can be equal
          key={i}
          className="shard-data"
          x={round(PAD + (isInline ? nameWidth(name) : 0))}
          y={isInline ? top : top + (i + 1) * LINE_HEIGHT}
        >
          {line}
        </text>
      ))}
    </>
  );
}
