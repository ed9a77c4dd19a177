// Writes the scenario that shows one answer about a drawing, with captions in the reader's language.

import { candidacyOf } from '../engine/drawing/candidacy.ts';
import { commitFinder } from '../engine/drawing/fate.ts';
import { runTrial } from '../engine/trials/trial.ts';
import type { Tick } from '../model/base/ids.ts';
import type { DrawingReplay, ReplayGoal } from '../model/drawing/answers.ts';
import {
  type Drawing,
  type DrawnLog,
  lastEntryTerm,
  lastTermOf,
  logsOf,
  prefixesOf,
  startsWith,
} from '../model/drawing/drawing.ts';
import { type History, logsAfter, type TermPlan } from '../model/drawing/history.ts';
import type { Condition, Scenario, ScriptAction } from '../model/scenario/scenario.ts';
import { DEFAULT_SETUP, type Setup } from '../model/scenario/setup.ts';
import { eventualWinners, planTakeover } from '../planner/future.ts';
import { reach } from '../planner/reach.ts';
import {
  downServers,
  finishHistory,
  HISTORY_OPTIONS,
  isolateServers,
  onServers,
  type Pace,
  perform,
  playTerms,
  serverAt,
  startFromDrawing,
  type TermLines,
  wait,
  waitFor,
} from '../scenario/playHistory.ts';
import { print } from '../scenario/print.ts';
import {
  candidateCaption,
  commitCaption,
  drawnLogsCaption,
  electionCaption,
  electionResultCaption,
  namesCaption,
  overwrittenCaption,
  replayTitle,
  replicationCaption,
} from '../wording/drawing/replayCaptions.ts';

/** The time that a caption stays if nothing happens meanwhile. */
const READING_MS: Tick = 100;

const PACE: Pace = { latency: 10, forcesHeartbeats: false };
const REPLAY_SETUP: Setup = { ...DEFAULT_SETUP, ...HISTORY_OPTIONS, latency: [PACE.latency, PACE.latency] };

/** After these lines the cluster runs on by itself. A server's timer gets the new timeout when it is next reset. */
const RELEASE: readonly ScriptAction[] = [
  perform({ type: 'change', option: 'election', value: DEFAULT_SETUP.election }),
  perform({ type: 'change', option: 'batch', value: DEFAULT_SETUP.batch }),
];

/** The lines that reach the drawn logs, and those that go on from there. */
interface Parts {
  readonly past: readonly ScriptAction[];
  readonly future: readonly ScriptAction[];
}

/** Returns null if the goal can't happen, or depends on an unknown log. The drawing must have no `drawingProblem`. */
export function replayDrawing(drawing: Drawing, goal: ReplayGoal): DrawingReplay | null {
  const { history } = reach(drawing);
  const parts = history && partsFor(drawing, history, goal);
  if (!parts) return null;
  const scenarioOf = (actions: readonly ScriptAction[]): Scenario => ({
    version: 1,
    title: replayTitle(goal),
    setup: { ...REPLAY_SETUP, servers: drawing.servers.length },
    script: [...actions, { do: 'end' } as const].map((action) => ({ line: 0, when: null, action })),
    userCommands: [],
  });
  return {
    text: print(scenarioOf([...parts.past, ...parts.future, expect({ kind: 'no violation' })])),
    // The last step of this run is its `end` line.
    drawnAtStep: runTrial(scenarioOf(parts.past), { until: null }).world.step - 1,
  };
}

function partsFor(drawing: Drawing, history: History, goal: ReplayGoal): Parts | null {
  if (goal.kind === 'history') return { past: playPast(drawing, history, RELEASE), future: [] };
  if (goal.kind === 'election') {
    const future = playElection(drawing, goal.server);
    return future && { past: playPast(drawing, history, []), future };
  }
  const drawn = logsOf(drawing);
  const entry = prefixesOf(drawn).find((log) => log.length === goal.index && lastEntryTerm(log) === goal.term);
  if (!entry) return null;
  if (goal.kind === 'committed') {
    const commit = commitFinder(drawn, lastTermOf(drawing))(entry);
    const afterTerm = (plan: TermPlan) =>
      commit && plan.term === lastEntryTerm(commit.log) ? showCommit(plan, entry) : [];
    return commit && { past: playPast(drawing, commit.history, RELEASE, afterTerm), future: [] };
  }
  const future = playFate(drawing, logsAfter(history, drawn.length), entry, goal.kind === 'commit');
  return future && { past: playPast(drawing, history, []), future };
}

function playPast(
  drawing: Drawing,
  history: History,
  options: readonly ScriptAction[],
  afterTerm: (plan: TermPlan) => ScriptAction[] = () => [],
): ScriptAction[] {
  const names = namesCaption(drawing);
  return [
    ...isolateServers(drawing),
    ...(names === null ? [] : [note(names), wait(READING_MS)]),
    ...playTerms(history, 0, PACE).flatMap((lines) => [...withCaptions(lines), ...afterTerm(lines.plan)]),
    ...finishHistory(history, drawing, PACE),
    ...options,
    ...startFromDrawing(drawing),
    note(drawnLogsCaption(drawing)),
  ];
}

function playElection(drawing: Drawing, server: number): ScriptAction[] | null {
  const candidacy = candidacyOf(drawing, server);
  const { result } = candidacy;
  if (result !== 'wins' && result !== 'loses') return null;
  const node = serverAt(server);
  return [
    wait(READING_MS),
    ...onServers('timeout', [server]),
    note(candidateCaption(drawing, server)),
    ...(result === 'wins'
      ? [waitFor({ kind: 'leader', nodes: [node] })]
      : [wait(READING_MS), expect({ kind: 'field', node, field: 'role', op: '=', value: 'candidate' })]),
    note(electionResultCaption(drawing, server, candidacy)),
    ...RELEASE,
    // Without a leader, no heartbeat resets the long timers.
    ...(result === 'wins' ? [] : [wait(READING_MS), perform({ type: 'restart', nodes: [{ kind: 'up' }] })]),
  ];
}

/** Lets a server win that has the entry (`keeps`) or lacks it, and copy its log to all. */
function playFate(drawing: Drawing, logs: readonly DrawnLog[], entry: DrawnLog, keeps: boolean): ScriptAction[] | null {
  const leader = eventualWinners(logs).find((server) => startsWith(logs[server] as DrawnLog, entry) === keeps);
  if (leader === undefined) return null;
  const future = planTakeover(logs, lastTermOf(drawing), leader);
  return [
    wait(READING_MS),
    ...onServers('restart', downServers(drawing)),
    ...isolateServers(drawing),
    ...playTerms(future, lastTermOf(drawing), PACE).flatMap(withCaptions),
    perform({ type: 'heal' }),
    ...RELEASE,
    ...(keeps ? showCommit(future.at(-1) as TermPlan, entry) : [note(overwrittenCaption(entry)), wait(READING_MS)]),
  ];
}

function showCommit({ leader }: TermPlan, entry: DrawnLog): ScriptAction[] {
  return [
    waitFor({ kind: 'field', node: serverAt(leader), field: 'commitIndex', op: '>=', value: entry.length }),
    note(commitCaption(leader, entry)),
    wait(READING_MS),
  ];
}

function withCaptions({ plan, election, replication }: TermLines): ScriptAction[] {
  return [
    note(electionCaption(plan)),
    ...election,
    wait(READING_MS),
    note(replicationCaption(plan)),
    ...replication,
    wait(READING_MS),
  ];
}

const note = (text: string): ScriptAction => ({ do: 'note', text });
const expect = (condition: Condition): ScriptAction => ({ do: 'expect', condition });
