// Every preset runs to its end with everything that it expects, on its own seed and on others.

import { describe, expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../scripts/suites.ts';
import { type HeadlessResult, runHeadless } from '../../cli/scenarios/headless.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import type { Event, EventOf, EventType } from '../../model/event.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { parse } from '../../scenario/parse.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';

const SEEDS = byBreadth({ sample: [2], full: [2, 3, 4] });

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

function scenarioOf(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

function withSeed(scenario: Scenario, seed: number): Scenario {
  return { ...scenario, setup: { ...scenario.setup, seed } };
}

const runs = new Map<string, { outcome: HeadlessResult; events: Event[] }>();

/** The run of a preset on its own seed. All tests share it. */
function runOf(text: string) {
  if (!runs.has(text)) {
    const events: Event[] = [];
    const onEvents = (more: readonly Event[]) => events.push(...more);
    runs.set(text, { outcome: runHeadless(scenarioOf(text), { until: null, data: BOOKS, onEvents }), events });
  }
  return runs.get(text)!;
}

const faults = (scenario: Scenario) => faultsOf(runHeadless(scenario, { until: null, data: BOOKS }));

/** What failed, for the reader of a failing test. */
function faultsOf({ world, failures, violations, ok }: HeadlessResult): string[] {
  const broken = ok ? [] : violations.map((one) => `${one.invariant} at ${one.at}: ${violationText(one)}`);
  return [
    ...failures.map(({ line, problem }) => `line ${line}: ${scriptProblemLine(problem)}`),
    ...broken,
    ...(world.director.ended ? [] : ['it never finished']),
  ];
}

describe('every preset does what it says', () => {
  it.each(PRESETS)('$id', ({ text }) => {
    expect(faultsOf(runOf(text).outcome)).toEqual([]);
  });

  it.each(PRESETS)('$id on other seeds', LONG, ({ text }) => {
    const scenario = scenarioOf(text);
    expect(SEEDS.map((seed) => faults(withSeed(scenario, seed)))).toEqual(SEEDS.map(() => []));
  });

  it('and those with a bug need it: none of them passes without', LONG, () => {
    const healed = (text: string) => ({ ...scenarioOf(text), setup: { ...scenarioOf(text).setup, bugs: [] } });
    const broken = PRESETS.filter(({ text }) => scenarioOf(text).setup.bugs.length > 0);
    expect(broken.length).toBeGreaterThan(0);
    for (const { id, text } of broken) expect({ id, faults: faults(healed(text)) }).not.toEqual({ id, faults: [] });
  });

  it('a stale read is found in the history', () => {
    const [staleRead] = PRESETS.filter(({ id }) => id === 'stale-read');
    expect(runOf(staleRead?.text ?? '').outcome.history.verdict).toBe('illegal');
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
    const { events } = runOf(text);
    const notes = events.filter((event) => event.type === 'NoteShown');
    const changes = events.filter(({ type }) => TOLD[type]);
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
    for (const event of runOf(text).events) {
      if (event.type === 'NoteShown') note = event;
      // The first caption is there from the beginning. Later ones stand below the lines that crash, restart or change something.
      if (event.type !== 'CommandPerformed' || event.line < 0 || event.at === 0 || event.at !== note?.at) continue;
      if (!BEGINNINGS.includes(event.command.type)) late.push({ line: event.line, caption: note.text });
    }
    expect(late).toEqual([]);
  });

  it('call a task missing only until its result is there', () => {
    let called = 0;
    for (const { id, text } of PRESETS.filter((preset) => /^note .*task.* missing/m.test(preset.text))) {
      let caption = { text: '', at: 0 };
      const late: unknown[] = [];
      for (const event of runOf(text).events) {
        if (event.type === 'NoteShown') {
          if (late.length > 0 && event.at === caption.at) late.pop(); // the next caption is there at the same instant
          caption = { text: event.text, at: Number.POSITIVE_INFINITY };
        } else if (event.type === 'ResultAccepted' && event.left === 0 && / missing/.test(caption.text)) {
          caption = { ...caption, at: event.at };
          late.push({ id, ...caption });
        }
      }
      expect(late).toEqual([]);
      called++;
    }
    expect(called).toBeGreaterThan(0);
  });

  it.each(PRESETS)('$id: stay long enough to be read, the first from the beginning', ({ text }) => {
    const { outcome, events } = runOf(text);
    const shownAt = events.filter(({ type }) => type === 'NoteShown').map(({ at }) => at);
    const stays = [...shownAt.slice(1), outcome.world.now].map((at, i) => at - (shownAt[i] as number));
    expect(shownAt[0]).toBe(0);
    for (const ms of stays) expect(ms).toBeGreaterThanOrEqual(100);
  });
});

it.each([
  ['candidate-hears-leader', 'start an election in the same term'],
  ['split-vote', 'their votes in term 1'],
  ['two-leaders', 'Each has voted for itself'],
])('%s with PreVote says “%s” only after the pre-votes', (id, words) => {
  const scenario = scenarioOf(PRESETS.find((preset) => preset.id === id)?.text ?? '');
  const events: Event[] = [];
  const setup = { ...scenario.setup, prevote: true };
  runHeadless({ ...scenario, setup }, { until: null, onEvents: (more) => events.push(...more) });
  const said = events.find((event) => event.type === 'NoteShown' && event.text.includes(words));
  const stood = events.filter(({ type }) => type === 'BecameCandidate').slice(0, 2);
  expect(stood.map(({ at }) => at)).toEqual([said?.at, said?.at]);
});

it.each([
  ['high-term', { prevote: true }, 'each raises its term'],
  ['deaf-server', { prevote: true }, 'an election in a new term'],
  ['large-snapshot', { prevote: true }, 'has to step down'],
  ['candidate-hears-leader', { prevote: true }, 'a candidate in term 2'],
  ['as-in-etcd', { prevote: false }, 'No term has changed'],
  ['leader-in-minority', { checkQuorum: true }, 'n1 steps down'],
  ['split-brain', { checkQuorum: true }, 'makes n1 a follower'],
])('%s with %o ends its captions before “%s”, which would be false', (id, change, words) => {
  const scenario = scenarioOf(PRESETS.find((preset) => preset.id === id)?.text ?? '');
  const says = (setup: Scenario['setup']) => {
    const events: Event[] = [];
    runHeadless({ ...scenario, setup }, { until: null, onEvents: (more) => events.push(...more) });
    return events.some((event) => event.type === 'NoteShown' && event.text.includes(words));
  };
  expect([says(scenario.setup), says({ ...scenario.setup, ...change })]).toEqual([true, false]);
});
