// Every preset runs to its end with everything that it expects, on its own seed and on others.

import { describe, expect, it } from 'vitest';
import { runHeadless } from '../cli/headless.ts';
import { booksFor } from '../content/books/books.ts';
import { PRESETS } from '../content/presets/presets.ts';
import { parse } from '../language/parse.ts';
import type { Command } from '../model/command.ts';
import type { Event, EventOf, EventType } from '../model/event.ts';
import { DEFAULT_JOB } from '../model/mapreduce.ts';
import type { Scenario } from '../model/scenario.ts';
import { scriptProblemLine } from '../wording/problemLine.ts';
import { violationText } from '../wording/violation.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

const BOOKS = await booksFor({ job: DEFAULT_JOB });

function scenarioOf(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

function withSeed(scenario: Scenario, seed: number): Scenario {
  return { ...scenario, setup: { ...scenario.setup, seed } };
}

/** What failed, for the reader of a failing test. */
function faults(scenario: Scenario): string[] {
  const { world, failures, violations, ok } = runHeadless(scenario, { until: null, data: BOOKS });
  const broken = ok ? [] : violations.map((one) => `${one.invariant} at ${one.at}: ${violationText(one)}`);
  return [
    ...failures.map(({ line, problem }) => `line ${line}: ${scriptProblemLine(problem)}`),
    ...broken,
    ...(world.director.ended ? [] : ['it never came to its end']),
  ];
}

describe('every preset does what it says', () => {
  it.each(PRESETS)('$id', ({ text }) => {
    expect(faults(scenarioOf(text))).toEqual([]);
  });

  it.each(PRESETS)('$id on other seeds', ({ text }) => {
    const scenario = scenarioOf(text);
    expect(SEEDS.map((seed) => faults(withSeed(scenario, seed)))).toEqual(SEEDS.map(() => []));
  });

  it('and those with a bug need it: none of them passes without', () => {
    const healed = (text: string) => ({ ...scenarioOf(text), setup: { ...scenarioOf(text).setup, bugs: [] } });
    const broken = PRESETS.filter(({ text }) => scenarioOf(text).setup.bugs.length > 0);
    expect(broken.length).toBeGreaterThan(0);
    for (const { id, text } of broken) expect({ id, faults: faults(healed(text)) }).not.toEqual({ id, faults: [] });
  });

  it('a stale read is found in the history', () => {
    const [staleRead] = PRESETS.filter(({ id }) => id === 'stale-read');
    expect(runHeadless(scenarioOf(staleRead?.text ?? ''), { until: null, data: BOOKS }).history.verdict).toBe(
      'illegal',
    );
  });
});

/** What the caption that stands says when a process stops or starts: its reader sees that, and wonders. */
const TOLD: Partial<Record<EventType, RegExp>> = {
  NodeCrashed: /crash|power fail|stops|restart|\bdown\b|switched off/,
  NodeRestarted: /restart|installs|(?:is|are|comes?) back|are up again/,
  NodePaused: /pause/,
  NodeResumed: /resume|come back/,
};

/** Commands that only begin something, which then happens while the caption stands. */
const BEGINNINGS: readonly Command['type'][] = ['call', 'timeout', 'workload', 'nemesis'];

describe('captions of a preset', () => {
  it.each(PRESETS)('$id: tell of every process that stops or starts while they stand', ({ text }) => {
    const notes: EventOf<'NoteShown'>[] = [];
    const changes: Event[] = [];
    const onEvents = (events: readonly Event[]) => {
      for (const event of events) if (event.type === 'NoteShown') notes.push(event);
      changes.push(...events.filter(({ type }) => TOLD[type]));
    };
    runHeadless(scenarioOf(text), { until: null, data: BOOKS, onEvents });
    // The caption of an instant is the last one that is shown at it: the script does a few things, then says what it has done.
    const untold = changes.flatMap(({ type, at }) => {
      const caption = notes.findLast((note) => note.at <= at)?.text ?? '';
      return TOLD[type]?.test(caption) ? [] : [{ at, type, caption }];
    });
    expect(untold).toEqual([]);
  });

  it.each(PRESETS)('$id: come after what they tell of, because playback stops at a caption', ({ text }) => {
    let note: EventOf<'NoteShown'> | undefined;
    const late: unknown[] = [];
    const onEvents = (events: readonly Event[]) => {
      for (const event of events) {
        if (event.type === 'NoteShown') note = event;
        // The first caption is there from the beginning. Later ones stand below the lines that crash, restart or change something.
        if (event.type !== 'CommandPerformed' || event.line < 0 || event.at === 0 || event.at !== note?.at) continue;
        if (!BEGINNINGS.includes(event.command.type)) late.push({ line: event.line, caption: note.text });
      }
    };
    runHeadless(scenarioOf(text), { until: null, data: BOOKS, onEvents });
    expect(late).toEqual([]);
  });

  it('call a task missing only until its result is there', () => {
    let called = 0;
    for (const { id, text } of PRESETS.filter((preset) => /^note .*task.* missing/m.test(preset.text))) {
      let caption = { text: '', at: 0 };
      const late: unknown[] = [];
      const onEvents = (events: readonly Event[]) => {
        for (const event of events) {
          if (event.type === 'NoteShown') {
            if (late.length > 0 && event.at === caption.at) late.pop(); // the next caption is there at the same instant
            caption = { text: event.text, at: Number.POSITIVE_INFINITY };
          } else if (event.type === 'ResultAccepted' && event.left === 0 && / missing/.test(caption.text)) {
            caption = { ...caption, at: event.at };
            late.push({ id, ...caption });
          }
        }
      };
      runHeadless(scenarioOf(text), { until: null, data: BOOKS, onEvents });
      expect(late).toEqual([]);
      called++;
    }
    expect(called).toBeGreaterThan(0);
  });

  it.each(PRESETS)('$id: stay long enough to be read, the first from the beginning', ({ text }) => {
    const shownAt: number[] = [];
    const { world } = runHeadless(scenarioOf(text), {
      until: null,
      data: BOOKS,
      onEvents: (events) => shownAt.push(...events.filter(({ type }) => type === 'NoteShown').map(({ at }) => at)),
    });
    const stays = [...shownAt.slice(1), world.now].map((at, i) => at - (shownAt[i] as number));
    expect(shownAt[0]).toBe(0);
    for (const ms of stays) expect(ms).toBeGreaterThanOrEqual(100);
  });
});
