import { expect, it } from 'vitest';
import { heldLogOf, type LogReading, NO_SHIFT } from './numbering.ts';

const READING: LogReading = {
  entries: Array.from({ length: 10 }, (_, Index) => ({ Index, Term: 1 })),
  numbering: { by: 'entry', field: 'Index', start: 1, plus: [0, 0], hasPlaceholder: [false, true] },
  shift: NO_SHIFT,
  server: { log: 'log', snapshotIndex: 'cutAt', snapshotTerm: null },
  entry: { term: 'Term' },
};

it.each(['4-7', '5-7'])(
  'a log %s begins after its snapshot, whether or not it keeps that one’s last entry',
  (range) => {
    expect(heldLogOf({ log: { '@': range }, cutAt: 4 }, 4, READING)).toMatchObject({ base: 4, runs: [[5, 7]] });
  },
);
