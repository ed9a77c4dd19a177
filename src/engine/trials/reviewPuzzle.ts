// Replays the winning moves of a puzzle on correct Raft, and finds the decision that prevents the win.

import type { NodeId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Envelope } from '../../model/network/message.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen, openPuzzle } from '../../model/scenario/director.ts';
import type { Harm } from '../../model/scenario/harm.ts';
import { envelopeOfMove, offeredMove, withoutMessageId } from '../../model/scenario/puzzleMoves.ts';
import type { CorrectReplay, PuzzleReview, ReplayedMove } from '../../model/scenario/puzzleReview.ts';
import type { Scenario, Statement, UserCommand } from '../../model/scenario/scenario.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import { userRulesIn } from '../../model/scenario/walkScript.ts';
import { serversOf, type World } from '../../model/world.ts';
import { checkedPerform } from '../check/checkedStep.ts';
import { advanceRun, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER, MARKING_STEPPER, simulatedSource } from '../timeline/source.ts';
import type { Transition } from '../world/draft.ts';
import { isAboutHarm, staleReadCause } from '../world/harmCauses.ts';
import { goalHarms } from '../world/harms.ts';

/** A move of the reader's run. `gist` is that of its message. */
interface OwnMove {
  readonly move: UserCommand;
  readonly before: World;
  readonly gist: string;
  readonly events: readonly Event[];
}

/** The moves are the scenario's user commands, and `stop` counts from 1. Returns null unless they win a puzzle at that stop. */
export function reviewPuzzle(scenario: Scenario, stop: number, data?: JobData): PuzzleReview | null {
  const start = runToPuzzle(scenario, stop, data);
  if (!start) return null;
  const own: OwnMove[] = [];
  let { world } = start;
  for (const given of scenario.userCommands.slice(start.done)) {
    const command = offeredMove(world, given.command);
    if (!command) continue;
    const next = MARKING_STEPPER.perform(world, command, given.tick, USER_LINE);
    own.push({
      move: { ...given, command },
      before: world,
      gist: gistOf(envelopeOfMove(world, command)),
      events: next.events,
    });
    world = next.world;
  }
  if (!world.director.stop?.isReached) return null;
  const harms = goalHarms(world);
  const solution = own.map(({ before, move }) => withoutMessageId(before, move.command));
  const replayed = forReplay(scenario);
  const replayStart = runToPuzzle(replayed, stop, data);
  return { harms, solution, replay: replayStart && replayCorrectly(replayed, replayStart, own, harms) };
}

function forReplay({ source: _, ...scenario }: Scenario): Scenario {
  const script = scenario.script.map((statement): Statement => {
    const { action } = statement;
    if (action.do !== 'goal' || !action.puzzle) return statement;
    return { ...statement, action: { ...action, puzzle: { ...action.puzzle, isReplay: true } } };
  });
  return { ...scenario, script };
}

/** Returns the commands that restore Raft's rules. */
function repairsOf(scenario: Scenario, world: World): Command[] {
  const bugs = new Set(serversOf(world).flatMap((server) => server.bugs));
  return [
    ...[...bugs].map((bug): Command => ({ type: 'bug', bug, nodes: null, on: false })),
    ...userRulesIn(scenario).map((command): Command => ({ ...command, code: null })),
  ];
}

function runToPuzzle(scenario: Scenario, stop: number, data: JobData | undefined): RunPosition | null {
  const { userCommands } = scenario;
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0 };
  while (place.done < userCommands.length) {
    const { director } = place.world;
    if (director.stop?.number === stop) return openPuzzle(director) && place;
    place = advanceRun(place, userCommands, CHECKED_STEPPER);
  }
  return null;
}

/** A refusal has the same id as the vote that it replaces, but it isn't the message that the reader has chosen. */
function gistOf(envelope: Envelope | undefined): string {
  if (!envelope) return '';
  const { message } = envelope;
  return JSON.stringify([
    message.type,
    'term' in message && message.term,
    'voteGranted' in message && message.voteGranted,
    'success' in message && message.success,
    'result' in message && message.result,
  ]);
}

/** Makes the same move in another world. Returns null if it's impossible there. */
function repeatMove(world: World, { move: { command, tick }, gist }: OwnMove): Transition | null {
  const isPossible = offeredMove(world, command) !== null && gistOf(envelopeOfMove(world, command)) === gist;
  return isPossible ? checkedPerform(world, command, tick, USER_LINE) : null;
}

function withCorrectRules(world: World): World {
  const nodes = world.nodes.map((node) => {
    if (node.kind !== 'server') return node;
    const { ownRules: _, ...server } = node;
    return { ...server, bugs: [] };
  });
  return { ...world, nodes };
}

function withRulesOf(world: World, { nodes }: World): World {
  const withRules = world.nodes.map((node, i) => {
    const twin = nodes[i];
    if (node.kind !== 'server' || twin?.kind !== 'server') return node;
    return { ...node, bugs: twin.bugs, ...(twin.ownRules && { ownRules: twin.ownRules }) };
  });
  return { ...world, nodes: withRules };
}

/** Whether the reader's last moves still win if those that `isCorrected` picks follow Raft's rules. */
function stillWins(
  moves: readonly OwnMove[],
  isCorrected: (move: OwnMove, before: World) => boolean = () => true,
): boolean {
  let world = moves[0]?.before;
  if (!world) return true;
  for (const move of moves) {
    const withBug: World = withRulesOf(world, move.before);
    const ruled: World = isCorrected(move, withBug) ? withCorrectRules(world) : withBug;
    world = repeatMove(ruled, move)?.world ?? ruled;
  }
  return !isGoalOpen(world.director);
}

const isWrong = ({ events }: OwnMove): boolean => events.some(({ wrong }) => wrong);

/**
 * Goes backwards from the harm, to the last move at which Raft's rules would still have prevented it. Decisions about the harm
 * itself are tried first, because correcting another one may spoil the later moves by mere chance.
 */
function preventingMove(own: readonly OwnMove[], harms: readonly Harm[]): number {
  const isRelated = (events: readonly Event[], before: World): boolean =>
    harms.some((harm) => events.some((event) => isAboutHarm(harm, event, before)));
  const related = own.filter(({ events, before }) => isRelated(events, before));
  // Once a decision is corrected, the bug may make it in a later move, such as a commit at the next reply.
  const isCorrected = (one: OwnMove, before: World): boolean =>
    related.includes(one) ||
    isRelated(MARKING_STEPPER.perform(before, one.move.command, one.move.tick, USER_LINE).events, before);
  const prevents = (from: number): boolean => !stillWins(own.slice(from));
  const last = own.findLastIndex(
    (move, i) => related.includes(move) && prevents(i) && !stillWins(own.slice(i), isCorrected),
  );
  return last >= 0 ? last : own.findLastIndex((_, i) => prevents(i));
}

/** Wrong decisions before the preventing one stay, so that correct Raft decides in the state that the reader has built. */
function replayCorrectly(
  scenario: Scenario,
  start: RunPosition,
  own: readonly OwnMove[],
  harms: readonly Harm[],
): CorrectReplay | null {
  if (stillWins(own)) return null;
  const preventing = preventingMove(own, harms);
  const correctFrom = own.slice(0, preventing).findLastIndex(isWrong) + 1;
  const userCommands = scenario.userCommands.slice(0, start.done);
  const moves: ReplayedMove[] = [];
  let { world } = start;
  let firstStep = world.step;
  for (const [i, move] of own.entries()) {
    for (const command of i === correctFrom ? repairsOf(scenario, world) : []) {
      userCommands.push({ tick: world.now, after: world.after, command });
      world = checkedPerform(world, command, world.now, USER_LINE).world;
    }
    if (i === 0) firstStep = world.step;
    const next = repeatMove(world, move);
    if (next) userCommands.push(move.move);
    world = next?.world ?? world;
    moves.push({ own: move.events, correct: next?.events ?? null, step: world.step });
  }
  const { before, move } = own[preventing] as OwnMove;
  const envelope = harms.some(({ kind }) => kind === 'stale-read') && envelopeOfMove(before, move.command);
  return {
    start: firstStep,
    moves,
    decisive: firstVisible(moves, preventing, harms),
    correctFrom,
    staleRead: envelope ? staleReadCause(before, envelope) : null,
    scenario: { ...scenario, userCommands },
  };
}

/** What a server has remembered in a restart only shows in its next different decision, or in that of a server with its snapshot. */
function firstVisible(moves: readonly ReplayedMove[], from: number, harms: readonly Harm[]): number {
  const [node] = [...harms, ...(moves[from]?.own ?? [])].flatMap((one) => ('node' in one && one.node) || []);
  const visible = moves.findIndex(
    ({ own, correct }, i) => i >= from && correct !== null && decisionsOf(node, own) !== decisionsOf(node, correct),
  );
  return Math.max(from, visible);
}

function decisionsOf(node: NodeId | undefined, events: readonly Event[]): string {
  return events
    .filter((event) => 'node' in event && event.node === node && !event.type.startsWith('Write'))
    .map((event) => (event.type === 'EntryApplied' && event.repeated ? 'skipped' : event.type))
    .join();
}
