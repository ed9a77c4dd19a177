// Every lesson does what it says, whatever the seed: the run shows the answers, solutions reach their goals, and it ends.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { CHAPTERS, LESSONS, QUIZ_CHAPTERS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import type { Event } from '../../model/event.ts';
import { machineData } from '../../model/kv/kv.ts';
import { countStops } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import { serversOf } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { print } from '../../scenario/print.ts';
import { FIRST_LESSON } from '../../ui/app/firstScenario.ts';
import { speedOnLoad } from '../../ui/session/speed.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';
import { runTrial } from '../trials/trial.ts';
import { lessonPausesOf, sendersWithOverlappingMessages } from './lessonPauses.fixture.ts';

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

function read(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

/** What failed, and how many events of some types there were. */
function run(scenario: Scenario, seed = scenario.setup.seed) {
  const seeded = { ...scenario, setup: { ...scenario.setup, seed } };
  const lessonEvents: Event[] = [];
  const onEvents = (events: readonly Event[]) => {
    for (const event of events)
      if (/^(StopReached|AnswerShown|GoalReached)$/.test(event.type)) lessonEvents.push(event);
  };
  const { ok, failures, violations, world } = runTrial(seeded, { until: null, onEvents });
  const faults = [
    ...failures.map(({ line, problem }) => `line ${line}: ${scriptProblemLine(problem)}`),
    ...(ok ? [] : violations.map((one) => `${one.invariant}: ${violationText(one)}`)),
    ...(world.director.ended ? [] : ['it never finished']),
  ];
  return { faults, lessonEvents };
}

/** The texts of the stops and answers whose picture points at nothing, or has messages piled up on their sender. */
function unclearHalts(scenario: Scenario): string[] {
  return lessonPausesOf(scenario)
    .filter(({ world }) => !world.director.stop?.about || sendersWithOverlappingMessages(world).length > 0)
    .map(({ text }) => text);
}

describe('the path', () => {
  it('names each chapter and each lesson once, and no lesson like a preset', () => {
    const ids = [...CHAPTERS, ...LESSONS, ...PRESETS].map(({ id }) => id);
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
    for (const id of ids) expect(id).toMatch(/^[a-z][a-z0-9-]*$/);
  });

  it('begins with five servers that have x = 1 and a leader to crash, however long the reader waits', () => {
    const scenario = read(LESSONS[0]?.text ?? '');
    const [first] = lessonPausesOf(scenario);
    expect(first?.text).toContain('Click the leader to crash it.');
    expect(first?.world.now).toBe(FIRST_LESSON.tick);
    const crash = { type: 'crash', nodes: [{ kind: 'leader' }] } as const;
    for (const wait of [...SEEDS.map((i) => i * 7), 9000]) {
      const tick = (first?.world.now ?? 0) + wait;
      const halts = lessonPausesOf({ ...scenario, userCommands: [{ tick, after: 0, command: crash }] });
      const data = halts.slice(0, 2).map(({ world }) => serversOf(world).map(({ machine }) => machineData(machine).x));
      expect(data.map((values) => values.filter((x) => x === '1').length)).toEqual([5, 4]);
      expect(halts.at(-1)?.world.director.stop?.number).toBe(countStops(scenario.script));
      expect(halts.at(-1)?.world.director.failures).toEqual([]);
    }
  });

  for (const [seeds, suite] of bySuite(
    Array.from({ length: 300 }, (_, i) => i + 1),
    (_, i) => i < 5,
  ))
    it(`begins with a lesson that is true whenever the reader acts, in ${seeds.length} tries`, suite, async () => {
      const { scenario } = FIRST_LESSON;
      const delay = fc.oneof(fc.nat(200), fc.nat(2000));
      const tries = await fc.sample(fc.array(delay, { minLength: 24, maxLength: 24 }), {
        seed: seeds.length,
        numRuns: seeds.length,
      });
      for (const delays of tries) {
        let goals = 0;
        const script = scenario.script.map((statement) => {
          const { action } = statement;
          if (action.do !== 'goal') return statement;
          const solution = action.solution.map((step) => ({ ...step, after: delays[goals++] ?? 0 }));
          return { ...statement, action: { ...action, solution } };
        });
        const { faults, lessonEvents } = run({ ...scenario, script });
        const answers = lessonEvents.flatMap((event) => (event.type === 'AnswerShown' ? event.text : []));
        expect({ delays, faults, answers }).toEqual({ delays, faults: [], answers: ['Yes', 'No'] });
      }
    });

  it('has no hint that needs a keyboard or a mouse', () => {
    const lines = [...LESSONS, ...PRESETS].flatMap(({ text }) => text.split('\n'));
    expect(lines.filter((line) => /Shift|Ctrl|\b[Pp]ress\b|right.click|double.click|hover/.test(line))).toEqual([]);
  });
});

describe('each lesson', () => {
  it.each(LESSONS)('$id is written as the printer writes it, and asks for something', ({ title, text }) => {
    const scenario = read(text);
    expect(print(scenario)).toBe(text);
    expect(scenario.title).toBe(title);
    expect(scenario.script.some(({ action }) => action.do === 'question' || action.do === 'goal')).toBe(true);
  });

  it.each(LESSONS)('$id never lets its reader wait for the next text for more than ten seconds', ({ text }) => {
    const scenario = read(text);
    const times = [0, ...run(scenario).lessonEvents.map(({ at }) => at)];
    const waits = times.slice(1).map((at, i) => at - (times[i] ?? 0));
    const speed = speedOnLoad(1 / 20, DEFAULT_SETUP, scenario.setup);
    expect(Math.max(...waits) / speed).toBeLessThan(10_000);
  });

  for (const [cases, suite] of bySuite(LESSONS, (_, i) => i % 6 === 0))
    it.each(cases)('$id waits for a reader who takes minutes to reach a goal', suite, ({ id, text }) => {
      const scenario = read(text);
      const script = scenario.script.map((statement) => {
        const { action } = statement;
        if (action.do !== 'goal') return statement;
        const [first, ...rest] = action.solution;
        return { ...statement, action: { ...action, solution: first ? [{ ...first, after: 9000 }, ...rest] : [] } };
      });
      const { faults, lessonEvents } = run({ ...scenario, script });
      expect(faults).toEqual([]);
      // No goal is reached without the reader, but for an election: a server runs out of time by itself sooner or later.
      const early = lessonEvents.filter(
        ({ type, at }, i) => type === 'GoalReached' && at < (lessonEvents[i - 1]?.at ?? 0) + 9000,
      );
      expect(early).toHaveLength(id === 'split-votes' ? 1 : 0);
    });

  it.each(LESSONS)('$id points at something at each stop, and has no messages piled up there', ({ text }) => {
    expect(unclearHalts(read(text))).toEqual([]);
  });

  for (const [seeds, suite] of bySuite(SEEDS, (_, i) => i === 0))
    it.each(LESSONS)(`$id is right on ${seeds.length} seeds`, suite, ({ text }) => {
      const scenario = read(text);
      const count = (type: string) => scenario.script.filter(({ action }) => action.do === type).length;
      for (const seed of seeds) {
        const { faults, lessonEvents } = run(scenario, seed);
        expect({ seed, faults }).toEqual({ seed, faults: [] });
        expect(lessonEvents.filter(({ type }) => type === 'AnswerShown')).toHaveLength(count('question'));
        expect(lessonEvents.filter(({ type }) => type === 'GoalReached')).toHaveLength(count('goal'));
      }
    });
});

describe('the questions at the end of a chapter', () => {
  for (const [cases, suite] of bySuite(QUIZ_CHAPTERS, (_, i) => i === 0))
    it.each(cases)('$id: each run has another answer, and always exactly one', suite, ({ id }) => {
      const answers: Record<string, Set<string>> = {};
      for (const seed of SEEDS) {
        const scenario = read(chapterQuiz(id, seed));
        const { faults, lessonEvents } = run(scenario);
        expect({ seed, faults }).toEqual({ seed, faults: [] });
        expect({ seed, unclear: unclearHalts(scenario) }).toEqual({ seed, unclear: [] });
        const shown = lessonEvents.flatMap((event) => (event.type === 'AnswerShown' ? event.text : []));
        expect(shown).toHaveLength(scenario.script.filter(({ action }) => action.do === 'question').length);
        shown.forEach((answer, i) => {
          answers[i] = (answers[i] ?? new Set()).add(answer);
        });
      }
      for (const given of Object.values(answers)) expect(given.size).toBeGreaterThan(1);
    });
});
