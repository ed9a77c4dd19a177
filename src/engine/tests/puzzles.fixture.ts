// For tests: plays the built-in puzzles.

import { builtInScenario } from '../../content/builtInScenario.ts';
import { PUZZLES_CHAPTER } from '../../content/lessons/puzzles.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { offeredMove, offeredMoves } from '../../model/scenario/puzzleMoves.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { StopReplay } from '../../model/scenario/stopReplay.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { parseCommand } from '../../scenario/parse.ts';
import { rand } from '../base/rand.ts';
import { checkedPerform, checkedStep } from '../check/checkedStep.ts';
import { replayToStop } from '../trials/replayToStop.ts';
import { createWorld } from '../world/create.ts';
import type { Transition } from '../world/draft.ts';

export const textOf = (bug: string): string =>
  PUZZLES_CHAPTER.lessons.find(({ id }) => id === `puzzle-${bug}`)?.text ?? '';
export const puzzleOf = (bug: string): Scenario => builtInScenario(textOf(bug));

export function startOf(scenario: Scenario): World {
  let world = createWorld(scenario);
  while (!isGoalOpen(world.director)) world = checkedStep(world).world;
  return world;
}

export const solutionOf = ({ script }: Scenario): Command[] =>
  script.flatMap(({ action }) => (action.do === 'goal' ? actionCommands(action) : []));

export const movesOf = ({ setup }: Pick<Scenario, 'setup'>, lines: string): Command[] =>
  lines.split(';').map((line) => {
    const read = parseCommand(line.trim(), setup);
    if (!read.ok) throw new Error(`Not a command: ${line}`);
    return read.command;
  });

export function withMoves(scenario: Scenario, moves: readonly Command[], gap = 1): Scenario {
  const { now } = startOf(scenario);
  return { ...scenario, userCommands: moves.map((command, i) => ({ tick: now + gap * (i + 1), after: 0, command })) };
}

export const grade = (scenario: Scenario): StopReplay => replayToStop(scenario, 2, undefined, () => true);
export const move = (world: World, command: Command): Transition => checkedPerform(world, command, world.now + 1, 0);

export const after = (start: World, moves: readonly Command[]): World =>
  moves.reduce((world, one) => move(world, one).world, start);
export const played = (puzzle: Scenario, lines: string): World => after(startOf(puzzle), movesOf(puzzle, lines));

export const isWon = ({ director }: World): boolean => !isGoalOpen(director);

/** The number of the move after which the goal was said to be out of reach. */
export const lostAt = ({ director: { stop } }: World): number | null =>
  stop?.progress?.lost ? stop.progress.lost.step - stop.step : null;

/**
 * Mostly delivers, and mixes in the moves of `guide`. Some seeds prefer the newest messages, which finishes more elections and
 * commits. It plays on when the goal is said to be out of reach, and `lastGood` is the last world before that.
 */
export function randomPlay(
  start: World,
  guide: readonly Command[],
  seed: number,
): { moves: Command[]; world: World; lastGood: World } {
  const moves: Command[] = [];
  let [world, lastGood] = [start, start];
  for (let i = 0, followed = 0; i < 40 && !isWon(world); i++) {
    const draw = (n: number, range: number): number => rand(seed, 'choose', i, n) % range;
    const guided = draw(0, 4) < seed % 4 ? guide[followed++] : undefined;
    const offered = offeredMoves(world);
    const deliveries = offered.filter(({ type }) => type === 'deliver').slice(seed % 3 === 0 ? -2 : 0);
    const pool = deliveries.length > 0 && draw(1, 4) < (seed % 3 === 0 ? 3 : 2) ? deliveries : offered;
    const command = (guided && offeredMove(world, guided)) ?? pool[draw(2, pool.length)];
    if (!command) break;
    moves.push(command);
    const isGood = lastGood === world;
    world = move(world, command).world;
    if (isGood && lostAt(world) === null) lastGood = world;
  }
  return { moves, world, lastGood };
}

export const send = (a: string, b: string, kind = 'message'): string => `deliver next ${kind} ${a} > ${b}`;
export const vote = (a: string, b: string): string => `${send(a, b, 'RequestVote')}; ${send(b, a, 'RequestVoteReply')}`;
export const copy = (a: string, b: string, kind = 'AppendEntries'): string =>
  `${send(a, b, kind)}; ${send(b, a, 'AppendEntriesReply')}`;

/** For each puzzle: a second solution, its harm, and what correct Raft decides in both solutions. */
export const CASES = [
  {
    bug: 'no-dedup',
    other: `duplicate next message c1 > n1; ${send('c1', 'n1')}; ${copy('n1', 'n3')}; ${send('n1', 'c1')}; ${send('c1', 'n1')}; ${copy('n1', 'n3')}`,
    harm: 'n1 has x = aa',
    decision: /^n1 skips entry 2/,
  },
  {
    bug: 'vote-not-durable',
    other: `timeout n1; ${send('n1', 'n2')}; timeout n2; timeout n1; ${send('n1', 'n3')}; ${vote('n1', 'n3')}; ${send('n3', 'n1')}; restart n3; ${vote('n2', 'n3')}`,
    harm: 'n1 and n2 lead term 2',
    decision: /^n3 doesn’t vote for n2 .* already voted for n1/,
  },
  {
    bug: 'no-log-check',
    other: `timeout n3; ${vote('n3', 'n1')}; ${send('n3', 'n1')}; ${send('n3', 'n2', 'AppendEntries')}`,
    harm: 'now no log has it',
    decision: /doesn’t vote for n3 .* is older/,
  },
  {
    bug: 'stale-votes',
    other: `timeout n2; ${send('n2', 'n1')}; timeout n1; ${vote('n1', 'n3')}; timeout n2; ${send('n1', 'n2')}`,
    harm: 'n1 and n2 lead term 2',
    decision: /ignores a reply .* earlier election/,
  },
  {
    bug: 'local-read',
    other: `call c2 get x via n1; ${send('c2', 'n1')}; ${send('n1', 'c2')}; timeout n3; ${vote('n3', 'n2')}; call c1 put x 2 via n3; ${send('c1', 'n3')}; ${copy('n3', 'n2')}; ${send('n3', 'c1')}; call c2 get x via n1; ${send('c2', 'n1')}; ${send('n1', 'c2')}`,
    harm: 'c2 read x = 1',
    decision: /^n1 adds get x to its log.* c2 gets no answer yet\.$/,
  },
  {
    bug: 'sessions-not-saved',
    other: `snapshot n1; restart n1; timeout n1; ${vote('n1', 'n2')}; ${send('c1', 'n1')}; ${copy('n1', 'n2')}`,
    harm: 'n1 has x = aa',
    decision: /skips entry 2/,
  },
  {
    bug: 'truncate-always',
    other: `${copy('n1', 'n2')}; ${send('n1', 'n2')}; timeout n3; ${vote('n3', 'n2')}; ${copy('n3', 'n2')}; ${send('n1', 'c1')}`,
    harm: 'n3 has committed another entry',
    decision: /^n2 deletes nothing/,
  },
  {
    bug: 'commit-old-term',
    other: `${copy('n1', 'n2')}; timeout n3; ${vote('n3', 'n1')}; ${copy('n3', 'n2', 'heartbeat')}; ${copy('n3', 'n2')}`,
    harm: 'n3 has committed another entry',
    decision: /^n1 can’t commit entry 1 yet/,
  },
];
