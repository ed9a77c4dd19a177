import { describe, expect, it } from 'vitest';
import { round } from '../../../figures/geometry.ts';
import { clerk, put, server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { layoutStage, serverPlace } from '../layout/layoutStage.ts';
import { timerCanvasShapes } from './timers.ts';

const layout = layoutStage([{ group: 1, ids: ['n1', 'n2', 'n3'] }], ['c1'], { width: 900, height: 400 });
const electionTimer = { armedAt: 1000, firesAt: 1200, cause: null };
const setup = { ...worldOf().setup, election: [150, 400] as const };

/** The paths of all timers of some processes at an instant. */
const pathsAt = (shownAt: number, ...nodes: Parameters<typeof worldOf>[0] & object) =>
  timerCanvasShapes(worldOf(nodes, { setup }), layout, shownAt).map(({ path }) => path);

describe('the timers on a canvas', () => {
  it('are arcs from the lower left, as long as what is left of the longest timeout', () => {
    const radius = round(serverPlace(layout, 'n1')?.radius ?? 0);
    const n1 = server('n1', {}, { electionTimer });
    // Half of the arc ends at 12 o'clock.
    const [end, top] = [round(radius * Math.SQRT1_2), -radius];
    expect(pathsAt(1000, n1)).toEqual([`M${-end} ${end}A${radius} ${radius} 0 0 1 0 ${top}`]);
    expect(pathsAt(1200, n1)).toEqual([`M${-end} ${end}A${radius} ${radius} 0 0 1 ${-end} ${end}`]);
  });

  it('are those of servers that wait for a leader, not of crashed ones, nor below the votes of a candidate', () => {
    const candidate = { role: { kind: 'candidate', votes: {}, needed: 2 } } as const;
    expect(pathsAt(1000, server('n1', {}, { electionTimer, health: 'down' }))).toEqual([]);
    expect(pathsAt(1000, server('n1', candidate, { electionTimer }))).toEqual([]);
    expect(pathsAt(1000, server('n1'))).toEqual([]);
  });

  it('show how long a client still waits for its answer', () => {
    const retryTimer = { armedAt: 1000, firesAt: 1100, cause: null };
    const pending = { op: put('x', '1'), server: 'n1', attempts: 1, backingOff: false } as never;
    const width = (layout.cards[0]?.width ?? 0) - 16;
    const height = layout.cards[0]?.height;
    expect(pathsAt(1050, clerk('c1', { retryTimer, pending }))).toEqual([`M8 ${height}h${width / 2}`]);
    expect(pathsAt(1050, clerk('c1', { retryTimer, pending, health: 'paused' }))).toEqual([]);
  });
});
