// A lesson that is made from a run passes its own check, and repeats that run exactly.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { randomFaultScenario } from '../../cli/randomRuns/faultScenario.ts';
import { randomShardScenario } from '../../cli/randomRuns/shardScenario.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { byHandLines, scriptText } from '../../engine/tests/randomScript.fixture.ts';
import { flattenRun } from '../../engine/trials/flattenRun.ts';
import { startGoalReview } from '../../engine/trials/reviewGoals.ts';
import { runTrial, trialReply } from '../../engine/trials/trial.ts';
import { runWatchedTrial } from '../../engine/trials/watchedTrial.ts';
import { toArray } from '../../model/base/list.ts';
import { stopsOf } from '../../model/scenario/director.ts';
import type { FlatRun } from '../../model/scenario/flatRun.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { areVerdictsHidden, isHiddenByTest, markedViolations } from '../figures/hiddenVerdicts.ts';
import { selectLessonGroup } from '../store/groupInFocus.ts';
import { pageStore, type Selection } from '../store/store.ts';
import { lessonRunProblems } from '../views/write/problems.ts';
import { lessonOfNotes, questionLesson } from './lessonOfRun.ts';
import { splitIntoStops, wordsIn } from './lessonWords.ts';
import { runFocus } from './runFocus.ts';

function parsed(text: string): Scenario {
  const result = parse(text);
  if (!result.ok) throw new Error(`${JSON.stringify(result.errors)}\n${text}`);
  return result.scenario;
}

const worldAt = (scenario: Scenario, until: Cursor): World => runTrial(scenario, { until }).world;

/** All that the processes hold, with their timers, disks and messages. The numbers of steps differ, so references to them go. */
const cluster = ({ nodes, bus, links }: World): unknown =>
  JSON.parse(
    JSON.stringify({ nodes, bus, links }, (key, value) =>
      /^(cause|step)$|[a-z](Cause|Step)$/.test(key) ? null : value,
    ),
  );

const QUESTION = { text: 'Who leads {next}? # one', choices: ['n1', '"none"', 'n3'], right: 1, reason: '' };
const NO_FOCUS = { about: null, showsLogs: true };

/** `share` places the question among the run's steps, and `later` between that step and the next. Both are from 0 to 1. */
function checkQuestion(scenario: Scenario, until: number, share: number, later = 0): string {
  const step = Math.floor(share * worldAt(scenario, { tick: until }).step);
  const { world, nextAt } = runTrial(scenario, { until: { step } });
  const tick = world.now + Math.floor(later * (Math.min(nextAt, until) - world.now));
  const run = flattenRun(scenario, { step, tick }, until);
  expect(run, scenario.source).not.toBeNull();
  const text = questionLesson(run as FlatRun, NO_FOCUS, QUESTION);
  const lesson = parsed(text);
  const trial = runWatchedTrial(lesson, { until: null });
  expect([trial.ok, lessonRunProblems(text, lesson.script, trialReply(trial))], text).toEqual([true, []]);
  expect([...trial.vacuousChecks, ...startGoalReview(lesson)()!], text).toEqual([]);
  expect(stopsOf(lesson.script)).toMatchObject([{ do: 'question', show: expect.arrayContaining(['story']) }]);
  const asked = worldAt(lesson, { step: trial.stops.at(-1)?.step ?? 0 });
  expect([asked.director.stop?.action.text, asked.now], text).toEqual([QUESTION.text, tick]);
  expect(cluster(asked), text).toEqual(cluster(world));
  expect(trial.world.director.stop?.right).toBe(QUESTION.right);
  expect(cluster(trial.world), text).toEqual(cluster(worldAt(scenario, { tick: trial.world.now - 1 })));
  return text;
}

/** Gives commands as the page does: after any step, which is often in the middle of a millisecond. */
function runByHand(setup: string, seed: number): Scenario {
  let scenario = parsed(`raft 1\n${setup}  seed ${seed}`);
  let step = 0;
  for (let round = 0; round < 8; round++) {
    const draw = seededRandomInt(`${setup} ${seed}`, round);
    step += draw('is soon', 3) === 0 ? draw('steps', 3) : draw('steps', 90);
    const world = worldAt(scenario, { step });
    const given = { tick: world.now, after: world.after, command: randomCommand(world, draw) };
    scenario = { ...scenario, userCommands: [...scenario.userCommands, given] };
    step += 1;
  }
  return scenario;
}

// With one latency, many steps share a millisecond.
const SETUPS = [
  'nodes 5  clerks 2  snapshot 100',
  'nodes 3  latency 10  disk 0..5',
  'profile labs',
  'shards 4  groups 2  nodes 3',
];

function checkRunsByHand(seeds: readonly number[]): void {
  const texts = SETUPS.flatMap((setup) =>
    seeds.map((seed) => {
      const scenario = runByHand(setup, seed);
      const draw = seededRandomInt(setup, seed);
      const until = (scenario.userCommands.at(-1)?.tick ?? 0) + 500;
      return checkQuestion(scenario, until, draw('share', 101) / 100, draw('later', 2) * 0.7);
    }),
  );
  expect(texts.join()).toMatch(/^@\d+ms\.\d+ /m);
}

async function checkScripts(numRuns: number): Promise<void> {
  const share = fc.integer({ min: 0, max: 100 }).map((n) => n / 100);
  await fc.assert(
    fc.property(scriptText, byHandLines, share, share, (script, lines, at, later) => {
      checkQuestion(parsed([script, 'by hand', ...lines].join('\n')), 3200, at, later);
    }),
    { seed: 97, numRuns },
  );
}

describe('a question about a run', () => {
  it('has the author’s cluster at the question and at the end, on random runs by hand', () => checkRunsByHand([1]));
  it('has it on random scripts with commands by hand', () => checkScripts(4));
  it('has it on many more', LONG, async () => {
    checkRunsByHand(Array.from({ length: 20 }, (_, i) => i + 2));
    await checkScripts(100);
  });

  it('has it under random faults and workloads', LONG, () => {
    for (const seed of [1, 2, 3]) checkQuestion(parsed(randomFaultScenario(seed)), 3000, seed / 4);
    checkQuestion(parsed(randomShardScenario(1)), 2000, 0.5);
  });

  it('has it in every built-in scenario', LONG, () => {
    const scenarios = PRESETS.map(({ text }) => parsed(text)).filter(({ setup }) => !setup.job);
    for (const [i, scenario] of scenarios.entries()) checkQuestion(scenario, 2500, (i % 10) / 10);
  });

  it('counts its own lines when it places a command between two deliveries of one millisecond', () => {
    // The four requests for votes arrive at 10 ms, in the order of the servers. Only n3 crashes before it gets its own.
    const scenario = parsed('raft 1\nlatency 10\nby hand\n@0 timeout n1\n@10.1 crash n3\n@10.4 crash n4');
    const { nodes } = worldAt(scenario, { tick: 10 });
    expect(serversOf({ nodes }).map(({ raft }) => raft.votedFor)).toEqual(['n1', 'n1', null, 'n1', 'n1']);
    for (let tenth = 0; tenth <= 10; tenth++) checkQuestion(scenario, 10, tenth / 10);
  });

  it('names what random selectors, variables, stars and `agree` stood for', () => {
    const script = `await leader; let old = any follower; agree v* on 2; start leader w*; cut $old > any follower
      drop next message any server > any server; call any client put x a* via majority; partition minority | rest`;
    const text = checkQuestion(parsed(`raft 1\nnodes 5  clerks 2\n${script}`), 1500, 0.2);
    expect(text).not.toMatch(/\b(any|majority|minority|agree|await)\b|[$*]/);
  });

  it('keeps a `logs` line, unless the question is asked within its history', () => {
    const scenario = parsed('raft 1\nlogs 1 1 2 | 1 1 | 1\nwait 100\ncrash n1');
    expect(checkQuestion(scenario, 6000, 0.99)).toContain('\nlogs 1 1 2');
    expect(checkQuestion(scenario, 6000, 0.01)).not.toContain('\nlogs');
  });

  it('passes its check although a bug breaks a guarantee', () => {
    const script = 'timeout n1, n2\nawait violation';
    const text = checkQuestion(parsed(`raft 1\nnodes 3  latency 10\nbug vote-twice\n${script}`), 500, 0);
    expect(text).toContain('\nexpect violation\n');
  });

  it('marks a broken guarantee only with the answer', () => {
    const scenario = parsed('raft 1\nnodes 3  latency 10\nbug vote-twice\ntimeout n1, n2');
    const marked: boolean[] = [];
    runTrial(parsed(checkQuestion(scenario, 100, 1)), {
      until: null,
      onEvents: (events, world) => {
        if (events.some(({ type }) => type === 'StopReached' || type === 'AnswerShown'))
          marked.push(world.ghost.violations.length === 0 || markedViolations(world, events).length > 0);
      },
    });
    expect(marked).toEqual([false, true]);
  });

  it('has neither the run’s title nor its notes, and doesn’t play a quiet end', () => {
    const scenario = parsed('raft 1\ntitle n2 wins\nnote n2 will win.\nby hand\n@900 crash leader\n@950 note n2 wins.');
    const text = checkQuestion(scenario, 20_000, 0.04);
    expect(text).not.toMatch(/win/);
    expect(Number(/^@(\d+) reveal/m.exec(text)?.[1])).toBeLessThan(3000);
  });

  it('hides verdicts and the old leader before its answer, and no longer', () => {
    const scenario = parsed('raft 1\nby hand\n@900 partition leader | rest');
    const hidden: string[] = [];
    runTrial(parsed(checkQuestion(scenario, 2000, 0.9)), {
      until: null,
      onEvents: (events, world) => {
        const shown = events.find(({ type }) => type === 'StopReached' || type === 'AnswerShown');
        if (shown)
          hidden.push(
            `${shown.type} ${areVerdictsHidden(world, events)} ${isHiddenByTest('old leader', world, events)}`,
          );
      },
    });
    expect(hidden).toEqual(['StopReached true true', 'AnswerShown false false']);
  });

  it('goes on to the answer of a request that waits at the question, if that comes soon', () => {
    const endOf = (heal: number, seed: number) => {
      const lines = `@0 timeout n1\n@100 partition c1 | rest\n@101 call c1 put x 1\n@${heal} heal`;
      const text = checkQuestion(parsed(`raft 1\nnodes 3  seed ${seed}\nby hand\n${lines}`), 200, 1);
      const { now, operations } = runTrial(parsed(text), { until: null }).world;
      return { now, answeredAt: toArray(operations)[0]?.returnedAt };
    };
    for (const seed of [1, 2, 3]) {
      const { now, answeredAt } = endOf(500, seed);
      expect(now).toBeGreaterThan(500);
      expect(answeredAt).toBe(now - 1);
      expect(endOf(5000, seed)).toEqual({ now: 201, answeredAt: null });
    }
  });

  it('has its reason once, also one of two sentences', () => {
    const run = flattenRun(parsed('raft 1'), { step: 0, tick: 0 }, 10) as FlatRun;
    const reason = `${'one '.repeat(24)}ends. ${'two '.repeat(24)}ends.`;
    const text = questionLesson(run, NO_FOCUS, { ...QUESTION, reason });
    expect(stopsOf(parsed(text).script)).toMatchObject([{ choices: ['', reason, ''].map((because) => ({ because })) }]);
    expect(lessonRunProblems(text, parsed(text).script, trialReply(runTrial(parsed(text), { until: null })))).toEqual(
      [],
    );
    expect(parse(text.replace('two', 'two more')).ok).toBe(false);
  });

  it('shows the selected group up to the answer, and no logs of another group', () => {
    const script = 'call c1 join 100; await answered; await settled; call c1 join 101; await answered; await settled';
    const scenario = parsed(`raft 1\nnodes 3  shards 2  groups 2\n${script}\nend`);
    const { world } = runTrial(scenario, { until: null });
    const run = flattenRun(scenario, { step: world.step - 1, tick: world.now }, world.now + 100) as FlatRun;
    function picture(selection: Selection | null) {
      const lesson = parsed(questionLesson(run, runFocus(world, selection), QUESTION));
      const end = runTrial(lesson, { until: null }).world;
      const about = end.director.stop?.about;
      const named = serversOf(end).filter(({ id }) => about?.kind === 'nodes' && about.sets.flat().includes(id));
      const hasLogs = stopsOf(lesson.script)[0]?.show?.includes('logs');
      const logs = hasLogs ? selectLessonGroup({ ...pageStore.getState(), world: end }) : null;
      return { logs, groups: [...new Set(named.map(({ group }) => group))] };
    }
    expect(picture(null)).toEqual({ logs: null, groups: [] });
    // One of the two shards moves to the new group, and the other stays.
    const shards = [0, 1].map((shard) => picture({ kind: 'shard', shard }));
    for (const groups of [[100], [100, 101]]) expect(shards).toContainEqual({ logs: null, groups });
    for (const { id, group } of serversOf(world).filter((_, i) => i % 3 === 0)) {
      expect(picture({ kind: 'group', group })).toEqual({ logs: group, groups: [group] });
      expect(runFocus(world, { kind: 'node', id })).toEqual(runFocus(world, { kind: 'group', group }));
    }
  });

  it('is refused for a puzzle’s run, whose cluster stood still', () => {
    const goal = 'goal Wait. {\nallow timeout\nreach leader\nsolve timeout n1\n}';
    expect(
      flattenRun(parsed(`raft 1\nnodes 3\n${goal}\nby hand\n@1 timeout n1`), { step: 1, tick: 0 }, 1000),
    ).toBeNull();
  });
});

describe('a lesson from a run', () => {
  const stopsIn = (text: string): string[] => {
    const scenario = parsed(text);
    const lesson = lessonOfNotes(flattenRun(scenario, { step: 0, tick: 0 }, 2000) as FlatRun, 'Mine');
    const trial = runTrial(parsed(lesson), { until: null });
    expect(lessonRunProblems(lesson, parsed(lesson).script, trialReply(trial))).toEqual([]);
    expect(cluster(trial.world)).toEqual(cluster(worldAt(scenario, { tick: trial.world.now - 1 })));
    return stopsOf(parsed(lesson).script).map(({ text }, i) => `${trial.stops[i]?.at} ${text}`);
  };

  it('stops at each note of the script and of the user, and splits a long one', () => {
    const [first, second] = [`${'one '.repeat(19)}ends.`, `${'two '.repeat(9)}ends.`];
    const lines = `@600 crash any server\n@700 note ${first} ${second}\n@800 note n3`;
    expect(stopsIn(`raft 1\n@400 note Look.\nby hand\n${lines}`)).toEqual([
      '400 Look.',
      `700 ${first}`,
      `700 ${second}`,
      '800 n3',
    ]);
  });

  it('takes no note from any preset', LONG, () => {
    for (const { id, text } of PRESETS.filter(({ text }) => !parsed(text).setup.job))
      expect(
        stopsIn(text).filter((stop) => !/^\d+ Say what/.test(stop)),
        id,
      ).toEqual([]);
  });

  it('has a stop to fill in at the moment shown, and after the last command', () => {
    expect(stopsIn('raft 1\nby hand\n@600 crash n1')).toEqual([
      expect.stringMatching(/^0 Say/),
      expect.stringMatching(/^\d{3,} Say/),
    ]);
  });
});

it('splits any text into stops that fit, and loses nothing of it', async () => {
  const part = fc.constantFrom('word ', 'end. ', 'so, ', '– ', '领导者', '日志。', '，', '😀', 'n1\n', '3.5 ', '  ');
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 150, size: 'max' }), (parts) => {
      const stops = splitIntoStops(parts.join(''));
      expect(stops.filter((stop) => wordsIn(stop) > 25 || stop.split(/\s+/).length > 25)).toEqual([]);
      expect(stops.join('').replace(/\s/g, '')).toBe(parts.join('').replace(/\s/g, ''));
    }),
    { seed: 97, numRuns: 60 },
  );
});
