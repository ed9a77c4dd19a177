// Follows the pointer while a shard is dragged, and says what dropping it there would do.
import type { ReactNode } from 'react';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { moveShardOffer } from '../../../actions/groupActions.ts';
import { rich } from '../../../widgets/Rich.tsx';
import type { Gesture } from '../gestures/gestureCommands.ts';

interface Props {
  readonly gesture: Extract<Gesture, { kind: 'shard' }>;
  readonly world: World;
  /** CSS px per stage unit. */
  readonly unit: number;
  /** The drawing's width in CSS px. */
  readonly width: number;
}

export default function DraggedShard({ gesture: { shard, at, to: over }, world, unit, width }: Props): ReactNode {
  if (world.ghost.services) return null; // A recording can't be changed.
  const hint =
    over === null
      ? t`drop it on a group`
      : (moveShardOffer(world, shard, over).unavailable ?? t`move to group ${over}`);
  const left = at.x * unit;
  return (
    <div className="shard-dragged" style={{ left, top: at.y * unit, translate: `${(-100 * left) / width}% -130%` }}>
      {rich`<b>Shard ${shard}:</b> ${hint}`}
    </div>
  );
}
