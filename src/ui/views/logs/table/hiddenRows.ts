// Decides which rows stay in sight in a table that scrolls, and finds those that are hidden. Lengths are in rows.
import type { NodeId } from '../../../../model/base/ids.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { scriptCaption } from '../../../../wording/captions/scriptCaption.ts';
import { stageCaption } from '../../../../wording/captions/stageCaption.ts';
import { clamp } from '../../../figures/geometry.ts';

/** A scenario's own caption is only words, so it names none. */
export function captionServers(world: World): readonly NodeId[] {
  if (scriptCaption(world) !== null) return [];
  return stageCaption({ world, milestones: [], at: world.now, isPaused: false }).servers ?? [];
}

/** Returns the rows of the first `wanted` servers, from the top. They leave at least half of the room for scrolling. */
export function pinnedRows(
  servers: readonly Pick<ServerNode, 'id'>[],
  wanted: readonly NodeId[],
  fitting: number,
): readonly number[] {
  return [...new Set(wanted)]
    .map((id) => servers.findIndex((server) => server.id === id))
    .filter((row) => row >= 0)
    .slice(0, Math.max(1, Math.floor(fitting / 2)))
    .sort((a, b) => a - b);
}

/** Returns the rows whose middle is beyond an edge, or below a pinned row. Pinned rows pile up at the edges (LogRow.tsx). */
export function hiddenRows(
  rows: number,
  pinned: readonly number[],
  scrolled: number,
  fitting: number,
): readonly number[] {
  const tops = pinned.map((row, i) => clamp(row - scrolled, i, fitting - (pinned.length - i)));
  const isHidden = (middle: number): boolean =>
    middle < 0 || middle >= fitting || tops.some((top) => top <= middle && middle < top + 1);
  return Array.from({ length: rows }, (_, row) => row).filter(
    (row) => !pinned.includes(row) && isHidden(row - scrolled + 0.5),
  );
}
