// Figure 2 in our words, held against the runs that come with the page.

import { describe, expect, it } from 'vitest';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import type { Event } from '../../model/event.ts';
import { parse } from '../../scenario/parse.ts';
import { t } from '../../translations/translate.ts';
import { FIGURE2_SECTIONS, type Figure2LineId, figure2LineOfEvent } from '../../wording/rules/figure2.ts';
import { createRunHandler } from '../../worker/run.ts';
import { createEngineWithTools } from '../../worker/tools.ts';
import { runTrial } from '../trials/trial.ts';

const LINES = FIGURE2_SECTIONS.flatMap(({ lines }) => lines);

/** A candidate that comes too late is rare: random faults bring one about. */
const RUNS = [...LESSONS, ...PRESETS.filter(({ id }) => id === 'storm')];

describe('Figure 2 in our words', () => {
  it('has lines that each apply somewhere, and no event belongs to two', () => {
    const applied = new Set<Figure2LineId>();
    const shared = new Set<string>();
    const look = (event: Event) => {
      const line = figure2LineOfEvent(event);
      if (line) applied.add(line.id);
      if (LINES.filter(({ applies }) => applies(event)).length > 1) shared.add(event.type);
    };
    for (const { text } of RUNS) {
      const parsed = parse(text);
      if (parsed.ok) runTrial(parsed.scenario, { until: null, onEvents: (events) => events.forEach(look) });
    }
    expect(LINES.map(({ id }) => id).filter((id) => !applied.has(id))).toEqual([]);
    expect([...shared]).toEqual([]);
  });

  it('leads to the next moment at which a line applies', () => {
    const run = createEngineWithTools(createRunHandler());
    const read = parse('raft 1\nseed 3\n');
    if (read.ok) run.handle({ type: 'load', scenario: read.scenario, cursor: { step: 0 } });
    const jump = (line: Figure2LineId) => run.handle({ type: 'jumpToLine', line, horizon: 2000 });
    for (const line of ['time-out', 'vote', 'win', 'heartbeat'] as const) {
      const reply = jump(line);
      const last = reply.type === 'frame' ? reply.events.filter(({ step }) => step === reply.step) : [];
      expect(last.map((event) => figure2LineOfEvent(event)?.id)).toContain(line);
    }
    expect(jump('go-back')).toEqual({
      type: 'failed',
      problem: { code: 'line-does-not-apply', horizon: 2000 },
    });
    expect(jump('heartbeat').type).toBe('frame');
  });

  it('says each line in one or two short sentences, under an id of its own', () => {
    expect(new Set(LINES.map(({ id }) => id)).size).toBe(LINES.length);
    for (const { text } of LINES) {
      expect(text).toMatch(/^[A-Z][^.]*\.( [A-Z][^.]*\.)?$/);
      expect(t(text).split(' ').length).toBeLessThanOrEqual(25);
    }
  });
});
