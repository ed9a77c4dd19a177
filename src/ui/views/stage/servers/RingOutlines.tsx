// With many servers, draws their ring instead of all links. A note in the middle names the key whose values they show.

import type { GroupId } from '../../../../model/base/ids.ts';
import { t } from '../../../../translations/translate.ts';
import { keyOrValueText, truncate } from '../../../../wording/text/op.ts';
import { round } from '../../../figures/geometry.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { ringOutlinePath } from '../shards/layoutGroups.ts';

interface Props {
  readonly layout: StageLayout;
  readonly keys: ReadonlyMap<GroupId, string | null>;
}

/** The note's font size (wires.css), and a factor on its width that leaves a margin. */
const NOTE = { size: 12, room: 1.1 };
/** A server with at least this radius shows the key itself, so no note is needed. */
const MIN_RADIUS_FOR_KEY = 24;

export function RingOutlines({ layout: { rings, columns }, keys }: Props) {
  const group = rings[0]?.group ?? 0;
  const outlines =
    columns.length > 0 ? columns.flatMap((it) => (it.sides.length > 1 ? [] : [{ ...it, group }])) : rings;
  return outlines.map((ring) => {
    const { ids, centre, rx, ry, radius } = ring;
    const key = keys.get(ring.group) ?? null;
    const name =
      key === null || radius >= MIN_RADIUS_FOR_KEY || ids.length < 3 ? null : truncate(keyOrValueText(key), 16);
    const notes = name === null ? [] : [t`Each server shows its ${name}`, t`key ${name}`];
    const note = notes.find((text) => textWidth(text, NOTE.size) * NOTE.room < 2 * (rx - radius) && ry > radius + 10);
    return (
      <g key={ids[0]}>
        {ids.length > 1 && <path className="ring-outline" d={ringOutlinePath(ring)} />}
        {note && (
          <text className="key-note" x={round(centre.x)} y={round(centre.y + 4)}>
            {note}
          </text>
        )}
      </g>
    );
  });
}
