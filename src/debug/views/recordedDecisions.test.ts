// The decisions that the page draws on the logs of a recording.
import { describe, expect, it } from 'vitest';
import { createTimeline, seek } from '../../engine/timeline/timeline.ts';
import type { Event } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import { serversOf, type World } from '../../model/world.ts';
import { type DecisionFocus, decisionAt } from '../../ui/figures/decision.ts';
import { decisionShapes } from '../../ui/figures/decisionShapes.ts';
import { decisionLines } from '../../ui/figures/decisionTexts.ts';
import { type Exchange, exchangesOf } from '../../ui/figures/exchange.ts';
import { around } from '../../ui/figures/shapes.ts';
import { evenGrid } from '../../ui/views/logs/evenGrid.fixture.ts';
import { openRecordingText, type RawTraceLine, smallCorrectTrace, toNdjson } from '../importers/traceSteps.fixture.ts';
import { recordedRun } from '../replay/recordedRun.ts';

interface Moment {
  readonly world: World;
  readonly events: readonly Event[];
}

describe('the logs of a recording', () => {
  function recordedMoments(lines: readonly RawTraceLine[]): Moment[] {
    const timeline = createTimeline(recordedRun(openRecordingText(toNdjson(lines))));
    return Array.from({ length: 80 }, (_, step) => {
      seek(timeline, { step: step + 1 });
      return { world: timeline.place.world, events: [...timeline.window.events] };
    });
  }
  const recorded = ({ world, events }: Moment, focus?: Partial<DecisionFocus>) =>
    decisionAt(world, events, { servers: serversOf(world), nodes: [], message: null, isRecording: true, ...focus });
  const { lines } = smallCorrectTrace();
  const withoutLogs = lines.map((line) =>
    line.e === 'state' ? { ...line, is: { ...(line.is as object), log: undefined } } : line,
  );

  it.each([
    ['recorded', lines],
    ['implied', withoutLogs],
  ])('show the answers, and no count of copies, if they are %s', (_, trace) => {
    const moments = recordedMoments(trace);
    expect(moments.at(-1)?.events.some((one) => one.type === 'CommitAdvanced' && one.holders.length > 0)).toBe(true);
    const said = moments.flatMap((moment) => decisionLines(recorded(moment)));
    expect(said).toEqual(expect.arrayContaining(['n1, Vote', 'n1, Accepted']));
    expect(said.join('\n')).not.toMatch(/copies|Committed/);
  });

  it('don’t compare an old request with an entry that came later', () => {
    const trace = smallCorrectTrace().elect(2, 2, [1], { index: 1, term: 1 });
    const y = trace.entry(2, 'y');
    trace.state(2, { log: { '@': `1,${y}` } });
    const id = trace.append(2, 1, { term: 2, log: `${y}` });
    trace.state(1, { log: { '@': `1,${y}` } }).reply(id, { Term: 2, Success: true });
    const moments = recordedMoments(trace.lines);
    const heartbeat = exchangesOf(moments.at(-1)?.events ?? []).find(
      ({ card, request }) => card.kind === 'append' && card.prev.index === 1 && request.to === 'n1',
    ) as Exchange;
    const terms = moments.map((moment) => recorded(moment, { message: messageId(heartbeat.request) }).ownTerm);
    expect(moments.at(-1)?.events.map(({ type }) => type)).toContain('EntriesTruncated');
    expect(terms).toContain(1);
    expect(terms).not.toContain(2);
  });

  it('keep every entry clear while they are the evidence for a problem', () => {
    const covers = (isEvidence: boolean) =>
      recordedMoments(lines).some((moment) => {
        const grid = { ...evenGrid(serversOf(moment.world), 90, 120, { from: 0, to: 900 }), isEvidence };
        return decisionShapes(recorded(moment), grid, moment.world.now).some((shape) => {
          if (shape.kind === 'line') return true;
          const [x, y] = shape.kind === 'box' ? [shape.x, shape.y] : [around(shape.x, 1), around(shape.y, 1)];
          return Object.values(grid.rows).some(
            (row) => row.lastIndex > 0 && y.from < row.to && y.to > row.from && x.from < grid.column(row.lastIndex).to,
          );
        });
      });
    expect([covers(false), covers(true)]).toEqual([true, false]);
  });
});
