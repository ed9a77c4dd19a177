// What stands in for the links among many servers: the line that they stand on, and in its middle the key whose value they show.
import type { GroupId } from '../../../model/ids.ts';
import { clip, wordText } from '../../../wording/op.ts';
import { round } from '../../figures/geometry.ts';
import { orbitPath } from './layoutGroups.ts';
import type { StageLayout } from './places.ts';

interface Props {
  readonly layout: StageLayout;
  readonly keys: ReadonlyMap<GroupId, string | null>;
}

/** The width of a letter, and the radius of a server that has room for a short key itself. */
const LETTER = 6.4;
const ROOMY = 24;

export function Orbits({ layout: { rings, columns }, keys }: Props) {
  const group = rings[0]?.group ?? 0;
  const orbits = columns.length > 0 ? columns.flatMap((it) => (it.sides.length > 1 ? [] : [{ ...it, group }])) : rings;
  return orbits.map((ring) => {
    const { ids, centre, rx, ry, radius } = ring;
    const key = keys.get(ring.group) ?? null;
    const name = key === null || radius >= ROOMY || ids.length < 3 ? null : clip(wordText(key), 16);
    const notes = name === null ? [] : [`Each server shows its ${name}`, `key ${name}`];
    const note = notes.find((text) => text.length * LETTER < 2 * (rx - radius) && ry > radius + 10);
    return (
      <g key={ids[0]}>
        {ids.length > 1 && <path className="orbit" d={orbitPath(ring)} />}
        {note && (
          <text className="key-note" x={round(centre.x)} y={round(centre.y + 4)}>
            {note}
          </text>
        )}
      </g>
    );
  });
}
