// Replays a scenario, and lists the commands of its script, its user and its random faults at their exact places.
import type { Tick } from '../../model/base/ids.ts';
import { at as itemAt, toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { compareTimes } from '../../model/scenario/byHand.ts';
import type { Command } from '../../model/scenario/command.ts';
import { beginsWithLogs, isInHistory } from '../../model/scenario/director.ts';
import { type FlatLine, type FlatRun, type RunMark, scenarioOfRun } from '../../model/scenario/flatRun.ts';
import type { Moment } from '../../model/scenario/moment.ts';
import type { Annotation, ExactTime, Scenario } from '../../model/scenario/scenario.ts';
import type { Node, World } from '../../model/world.ts';
import { stateFingerprint } from '../base/stateFingerprint.ts';
import { lastIndex } from '../raft/log.ts';
import { advanceRun, isAnnotationDue, nextStepTick, type RunPosition, sortUserCommands } from '../timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../timeline/source.ts';
import { settledCommand } from '../world/settledCommand.ts';
import { isScriptsTurn, nextStepAt, step } from '../world/step.ts';

/** A run ends this long after the last change, so that nobody watches minutes of heartbeats. */
const QUIET_END_MS = 300;

/** The answer may be that nothing happens, which takes a few election timeouts to see. */
const LEAST_WATCHED_MS = 1000;

/** A request that waits at the moment shown gets this long past the run's end. It's enough for an election and a retry. */
const LATE_ANSWER_MS = 2000;

/**
 * Returns the run up to the time `played`, without a quiet end, or up to an answer that comes soon after. Returns null if its
 * commands alone give another run, as the moves of a puzzle do, which need a frozen cluster.
 */
export function flattenRun(scenario: Scenario, shown: Moment, played: Tick, data?: JobData): FlatRun | null {
  const until = Math.max(played, lastAnswerAt(scenario, shown, played + LATE_ANSWER_MS, data));
  return flattenRunUntil(scenario, shown, until, data);
}

/** Like `flattenRun`, but it waits for no answer after `until`. */
export function flattenRunUntil(scenario: Scenario, shown: Moment, until: Tick, data?: JobData): FlatRun | null {
  const attempts = beginsWithLogs(scenario.script) ? [true, false] : [false];
  for (const keepsLogsLine of attempts) {
    const found = listLines(scenario, { shown, until, keepsLogsLine }, data);
    const bare = found && scenarioOfRun(found.run, '', () => []);
    if (bare && isSameCluster(found.world, worldAt(bare, until, data))) return found.run;
  }
  return null;
}

/** The time of the last answer, up to `limit`, to the requests that wait at the moment shown. It's 0 if none comes. */
function lastAnswerAt(scenario: Scenario, shown: Moment, limit: Tick, data: JobData | undefined): Tick {
  const userCommands = sortUserCommands(scenario.userCommands);
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0 };
  function advanceWhile(goesOn: (world: World) => boolean): void {
    while (goesOn(place.world) && nextStepTick(place, userCommands, CHECKED_STEPPER) <= limit)
      place = advanceRun(place, userCommands, CHECKED_STEPPER);
  }
  advanceWhile(({ step }) => step < shown.step);
  const waiting = toArray(place.world.operations).flatMap(({ returnedAt }, i) => (returnedAt === null ? i : []));
  const answerTimes = ({ operations }: World): Tick[] =>
    waiting.flatMap((i) => itemAt(operations, i)?.returnedAt ?? []);
  advanceWhile((world) => answerTimes(world).length < waiting.length);
  return Math.max(0, ...answerTimes(place.world));
}

interface Listing {
  readonly shown: Moment;
  readonly until: Tick;
  readonly keepsLogsLine: boolean;
}

/** Returns null if a line would fall within the history of a `logs` line that is kept. `world` is that at `until`. */
function listLines(
  scenario: Scenario,
  { shown, until, keepsLogsLine }: Listing,
  data: JobData | undefined,
): { readonly run: FlatRun; readonly world: World } | null {
  const userCommands = sortUserCommands(scenario.userCommands);
  const annotations = [...(scenario.annotations ?? [])];
  const lines: FlatLine[] = [];
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0 };
  /** The time of the latest step that stays one, and the number of such steps at that time. */
  let own: ExactTime = { tick: 0, after: 0 };
  let changedAt = 0;
  let hasEntries = false;
  const timeAt = (tick: Tick): ExactTime => (tick === own.tick ? own : { tick, after: 0 });
  function mark(tick: Tick, what: RunMark): void {
    if (tick <= until && (what.kind !== 'note' || what.text.trim() !== '')) lines.push({ ...timeAt(tick), ...what });
  }

  for (;;) {
    const { world } = place;
    while (annotations[0] && isAnnotationDue(annotations[0], place, userCommands, CHECKED_STEPPER)) {
      const { tick, action } = annotations.shift() as Annotation;
      if (action.do === 'note') mark(tick, { kind: 'note', text: action.text });
    }
    if (world.step === shown.step) mark(shown.tick, { kind: 'shown' });
    const at = nextStepTick(place, userCommands, CHECKED_STEPPER);
    const isKept = keepsLogsLine && isInHistory(world.director, world.script);
    if (isKept && lines.length > 0) return null;
    if (at > until) break;
    const next = advanceRun(place, userCommands, CHECKED_STEPPER);
    const isRandomFault = next.world.nemesis !== world.nemesis;
    if (next.done > place.done || isRandomFault || (!isKept && isScriptsTurn(world, at))) {
      for (const command of commandsIn(next.events)) {
        // In a script, `restart leader` gets a remark while another server is down. A key's move shouldn't.
        const settled = settledCommand(
          command,
          world,
          at,
          ({ kind }) => command.type === 'restart' && kind === 'leader',
        );
        lines.push({ ...timeAt(at), kind: 'command', command: settled });
      }
      for (const event of next.events) if (event.type === 'NoteShown') mark(at, { kind: 'note', text: event.text });
    } else own = { tick: at, after: timeAt(at).after + 1 };
    if (hasChanged(world, next.world)) changedAt = at;
    hasEntries ||= next.events.some(({ type }) => type === 'EntryProposed');
    place = next;
  }

  lines.sort(compareTimes);
  const busyUntil = Math.max(changedAt, lines.at(-1)?.tick ?? 0) + QUIET_END_MS;
  // A line without a position comes first in its millisecond, so this one follows all steps up to the time before.
  const end = Math.min(until, Math.max(busyUntil, shown.tick + LEAST_WATCHED_MS)) + 1;
  const run: FlatRun = {
    setup: scenario.setup,
    opening: keepsLogsLine ? scenario.script.slice(0, 1) : [],
    lines: [...lines, { tick: end, after: 0, kind: 'end' }],
    hasViolation: place.world.ghost.violations.some(({ at }) => at < end),
    hasEntries,
  };
  return { run, world: place.world };
}

/** An ignored command changes nothing, and a nemesis is replaced by its faults. An `agree` line proposes its value without a command. */
function commandsIn(events: readonly Event[]): Command[] {
  const performed = events.flatMap((event) => (event.type === 'CommandPerformed' ? event.command : []));
  if (performed.length > 0) return performed.filter(({ type }) => type !== 'nemesis');
  return events.flatMap((event): Command | [] =>
    event.type === 'EntryProposed' && event.entry.op.type === 'value'
      ? { type: 'start', nodes: [{ kind: 'id', id: event.node }], value: event.entry.op.value }
      : [],
  );
}

/** Whether a step did more than a heartbeat does. A job has no heartbeats. */
function hasChanged(before: World, after: World): boolean {
  return (
    after.setup.job !== null ||
    after.operations !== before.operations ||
    after.nodes.some((node, i) => node !== before.nodes[i] && outline(node) !== outline(before.nodes[i]))
  );
}

function outline(node: Node | undefined): string {
  if (node?.kind !== 'server') return '';
  const { role, currentTerm, votedFor, log, commitIndex, lastApplied } = node.raft;
  return [node.health, role.kind, currentTerm, votedFor, log.base, lastIndex(log), commitIndex, lastApplied].join();
}

function worldAt(scenario: Scenario, until: Tick, data: JobData | undefined): World {
  let world = simulatedSource(scenario, CHECKED_STEPPER, data).start;
  while (nextStepAt(world) <= until) world = step(world).world;
  return world;
}

/** The time of the last step may differ, because it may be that of a line that does nothing. */
const isSameCluster = (a: World, b: World): boolean =>
  stateFingerprint({ ...a, now: 0 }) === stateFingerprint({ ...b, now: 0 });
