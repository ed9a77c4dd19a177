// Chooses the story's rows for which the stage has room.

export interface MeasuredRow {
  readonly height: number;
  /** `chosen`: the reader has gone to its moment. `future`: a request's step that is still to come. */
  readonly rank: 'chosen' | 'major' | 'minor' | 'future';
}

/** The height in px that the rows may fill. Minor rows also leave room for the texts below the story. */
export interface Room {
  readonly major: number;
  readonly minor: number;
}

/** Returns the rows that stay, which are at least one. Future steps give way first, then minor rows, then older ones. */
export function fittingRows<Row extends MeasuredRow>(rows: readonly Row[], room: Room): Row[] {
  const ranked = (wanted: Row['rank']): Row[] => rows.filter(({ rank }) => rank === wanted);
  const kept: Row[] = [];
  let height = 0;
  function keepWhileFitting(candidates: readonly Row[], limit: number): void {
    for (const row of candidates) {
      if (kept.includes(row)) continue;
      if (kept.length > 0 && height + row.height > limit) return;
      kept.push(row);
      height += row.height;
    }
  }
  keepWhileFitting([...ranked('chosen'), ...ranked('major').reverse()], room.major);
  // The newest row doesn't give way to the texts below it, even if it's a minor one.
  keepWhileFitting(rows.filter(({ rank }) => rank !== 'future').slice(-1), room.major);
  keepWhileFitting([...ranked('minor').reverse(), ...ranked('future')], room.minor);
  return rows.filter((row) => kept.includes(row));
}
