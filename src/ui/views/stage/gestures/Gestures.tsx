// Gestures on the stage: a drag between two processes cuts or restores a link, and a line or lasso makes a partition.

import { t, verbatim } from '../../../../translations/translate.ts';
import { closedPath, direction, offsetPoint, openPath, round } from '../../../figures/geometry.ts';
import { Button } from '../../../widgets/Button.tsx';
import { rich } from '../../../widgets/Rich.tsx';
import { processCentre, serverPlace } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import type { NetworkState } from '../network/sides.ts';
import { dragProposal, type Gesture, isLine } from './gestureCommands.ts';
import './gestures.css';

interface Props {
  readonly gesture: Gesture;
  readonly layout: StageLayout;
  readonly wiring: NetworkState;
}

/** Draws the line of a drag or a lasso in progress. */
export function GestureLines({ gesture, layout, wiring }: Props) {
  if (gesture.kind === 'lasso' || gesture.kind === 'ask') {
    const { points } = gesture;
    return isLine(points) ? (
      <path className="lasso open" d={openPath(points)} />
    ) : (
      <path className="lasso" d={closedPath(points)} />
    );
  }
  if (gesture.kind !== 'link') return null;
  const start = processCentre(layout, gesture.from);
  if (!start) return null;
  const target = gesture.to ? serverPlace(layout, gesture.to) : undefined;
  const end = target ? target.centre : gesture.at;
  const towards = direction(start, end);
  const tip = target ? offsetPoint(end, towards, -target.radius - 6) : end;
  const proposal = gesture.to ? dragProposal(wiring, gesture.from, gesture.to) : null;
  const beside = offsetPoint({ x: (start.x + tip.x) / 2, y: (start.y + tip.y) / 2 }, towards, 0, 18);
  const mending = proposal?.command.type === 'mend';
  return (
    <g className={`drag${proposal ? ' ready' : ''}${mending ? ' mending' : ''}`}>
      <path
        className="drag-line"
        d={openPath([offsetPoint(start, towards, (serverPlace(layout, gesture.from)?.radius ?? 20) + 6), tip])}
      />
      <circle className="drag-tip" cx={round(tip.x)} cy={round(tip.y)} r={3.5} />
      {proposal && (
        <text className="drag-label" x={round(beside.x)} y={round(beside.y + 4)} textAnchor="middle">
          {proposal.label}
        </text>
      )}
    </g>
  );
}

interface QuestionProps {
  readonly gesture: Gesture;
  readonly layout: StageLayout;
  readonly unit: number;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
}

/** Asks the user to confirm the partition that a stroke has drawn. */
export function PartitionQuestion({ gesture, layout, unit, onConfirm, onCancel }: QuestionProps) {
  if (gesture.kind !== 'ask') return null;
  // A client outside the loop is on no side, and reaches both.
  const hosts = [...layout.servers, ...layout.cards.filter(({ kind }) => kind !== 'clerk')];
  const rest = hosts.map(({ id }) => id).filter((id) => !gesture.side.includes(id));
  const left = Math.max(8, Math.min(gesture.at.x + 12, layout.size.width - 330));
  // The question can have several lines, so it grows towards the middle of the stage.
  const { y } = gesture.at;
  const { height } = layout.size;
  const edge = y < height / 2 ? { top: Math.max(8, y + 12) * unit } : { bottom: Math.max(8, height - y + 12) * unit };
  const sides = (
    <>
      <b>{gesture.side.join(' ')}</b> <span className="faint">|</span> <b>{rest.join(' ')}</b>
    </>
  );
  return (
    <div
      className="question"
      role="dialog"
      aria-label={t`Partition the cluster`}
      style={{ left: left * unit, ...edge }}
    >
      <span>{rich`Partition ${sides} [as question]`}</span>
      <Button className="solid small" onClick={onConfirm}>
        {t`Split the network`} <kbd>{verbatim`Enter`}</kbd>
      </Button>
      <Button className="bare small" onClick={onCancel}>
        {t`Cancel`} <kbd>{verbatim`Esc`}</kbd>
      </Button>
    </div>
  );
}
