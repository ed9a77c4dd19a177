// A reader who leaves a puzzle's intended path is told how to go on, and gets the explanation of their own win.

import { readFileSync } from 'node:fs';
import { assert, describe, expect, it } from 'vitest';
import { byBreadth, bySuite, longUnless } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { LINKED_TEXTS } from '../../links/linkedTexts.ts';
import type { Event } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Harm } from '../../model/scenario/harm.ts';
import type { CorrectReplay, PuzzleReview } from '../../model/scenario/puzzleReview.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../model/world.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { withSolution } from '../../scenario/solveLines.ts';
import { progressText } from '../../wording/puzzle/progressText.ts';
import { briefMessageText, contrastTexts, decisionText, harmText, moveText } from '../../wording/puzzle/puzzleTexts.ts';
import { entryAt } from '../raft/log.ts';
import { advanceRun, type RunPosition } from '../timeline/advance.ts';
import { CHECKED_STEPPER } from '../timeline/source.ts';
import { reviewPuzzle } from '../trials/reviewPuzzle.ts';
import { findsWin } from './puzzleSearch.fixture.ts';
import {
  after,
  CASES,
  copy,
  grade,
  isWon,
  lostAt,
  move,
  movesOf,
  played,
  puzzleOf,
  randomPlay,
  send,
  solutionOf,
  startOf,
  textOf,
  vote,
  withMoves,
} from './puzzles.fixture.ts';

const reviewOf = (puzzle: Scenario, lines: string): PuzzleReview | null =>
  reviewPuzzle(withMoves(puzzle, movesOf(puzzle, lines)), 2);

/** The number is the move that loses the puzzle. Without one, it can still be won. */
const DETOURS = [
  ['warm-up', 'deliver', null, 'A client can send a request'],
  ['warm-up', 'drop', null, 'A server can time out'],
  ['no-log-check', 'deliver', 10, 'n3 has caught up'],
  ['no-log-check', 'drop', null, 'A server can time out'],
  ['no-dedup', 'deliver', 6, 'c1 has its answer'],
  ['no-dedup', 'drop', null, 'c1 can time out'],
  ['vote-not-durable', 'deliver', null, 'A server can time out'],
  ['vote-not-durable', 'drop', null, 'A server can time out'],
  ['stale-votes', 'deliver', null, 'A server can time out'],
  ['stale-votes', 'drop', null, 'A server can time out'],
  ['local-read', 'deliver', null, 'A client can send a request'],
  ['local-read', 'drop', null, 'A client can send a request'],
  ['sessions-not-saved', 'deliver', null, 'Make a server forget'],
  ['sessions-not-saved', 'drop', null, 'The copy of the request is gone'],
  ['truncate-always', 'deliver', 7, 'no old heartbeat is left'],
  ['truncate-always', 'drop', null, 'A leader can send heartbeats'],
  ['commit-old-term', 'deliver', 2, 'No log has b'],
  ['commit-old-term', 'drop', null, 'A leader can send heartbeats'],
] as const;

/** `lastGood` is the last world in which the goal isn't said to be out of reach. */
function onlyPress(puzzle: Scenario, type: 'deliver' | 'drop'): { world: World; lastGood: World } {
  let world = startOf(puzzle);
  if (world.bus.length === 0) world = played(puzzle, 'timeout n2');
  let lastGood = world;
  while (world.bus[0]) {
    world = move(world, { type, message: messageId(world.bus[0]) }).world;
    if (lostAt(world) === null) lastGood = world;
  }
  return { world, lastGood };
}

for (const [bug, type, lost, text] of DETOURS) {
  it(`${bug} says how to go on to a reader who only presses ${type}`, () => {
    const { world } = onlyPress(puzzleOf(bug), type);
    expect([lostAt(world), progressText(world)]).toEqual([lost, expect.stringContaining(text)]);
  });

  it(`${bug} can be won after only ${type}, until it says otherwise`, longUnless(bug === 'no-dedup'), () => {
    expect(findsWin(bug, onlyPress(puzzleOf(bug), type).lastGood)).toBe(true);
  });
}

describe('when every server skips the copy', () => {
  const puzzle = puzzleOf('sessions-not-saved');
  const committed = `${send('c1', 'n1')}; ${copy('n1', 'n2')}; ${copy('n1', 'n3')}; ${send('n1', 'c1')}`;
  const beforeLast = `${committed}; heartbeat n1; ${send('n1', 'n2')}`;

  it('the advice before the last skip wins', () => {
    expect(progressText(played(puzzle, beforeLast))).toContain('Make a server forget');
    expect(isWon(played(puzzle, `${beforeLast}; snapshot n3; restart n3; ${send('n1', 'n3')}`))).toBe(true);
  });

  it('the advice after it wins with a new request', () => {
    const skipped = `${beforeLast}; ${send('n1', 'n3')}; ${send('n2', 'n1')}`;
    expect(progressText(played(puzzle, skipped))).toContain('let c1 send a new request');
    expect(findsWin('sessions-not-saved', played(puzzle, skipped))).toBe(true);
  });
});

it('advises a restart and a snapshot only where they are allowed', () => {
  const dropped = 'drop next message n1 > n2; drop next message n1 > n3';
  const advice = (bug: string, first: string): string => progressText(played(puzzleOf(bug), `${first}; ${dropped}`));
  expect(advice('sessions-not-saved', send('c1', 'n1'))).toContain('can take a snapshot, or restart.');
  expect(advice('vote-not-durable', 'timeout n1')).toContain('can restart.');
  expect(advice('warm-up', 'timeout n1')).toMatch(/start an election\.$/);
});

it('skips the hints that are done, and lets a refused client ask the new leader', () => {
  const puzzle = puzzleOf('warm-up');
  const dropped = `timeout n2; ${vote('n2', 'n3')}; call c1 put x 1 via n2; drop next message c1 > n2`;
  expect(played(puzzle, dropped).director.stop?.progress?.doneHints).toEqual([0, 1]);
  const ask = (server: string): string => `timeout c1; ${send('c1', server)}`;
  const refused = `timeout n3; ${vote('n3', 'n2')}; ${copy('n3', 'n2', 'heartbeat')}; ${ask('n2')}; ${send('n2', 'c1')}`;
  expect(isWon(played(puzzle, `${dropped}; ${refused}; ${ask('n3')}; ${copy('n3', 'n2')}; ${send('n3', 'c1')}`))).toBe(
    true,
  );
});

it('lists a read’s answer with its value', () => {
  const { bus } = played(puzzleOf('local-read'), `call c2 get x via n1; ${send('c2', 'n1')}`);
  expect(bus.map(({ message }) => briefMessageText(message))).toEqual(['Answer: ok, returned 1']);
});

it('points at the lost write after a win', () => {
  const puzzle = puzzleOf('no-log-check');
  expect(after(startOf(puzzle), solutionOf(puzzle)).director.stop?.progress?.about).toMatchObject({ index: 2 });
});

describe('a near miss', () => {
  const released = (bug: string): Scenario =>
    builtInScenario(LINKED_TEXTS[`puzzle-${bug}`]?.findLast(({ text }) => !text.includes('    if '))?.text ?? '');
  const gradeOf = (puzzle: Scenario, lines: string): string => grade(withMoves(puzzle, movesOf(puzzle, lines))).kind;
  const inTurn = `timeout n1; timeout n2; ${vote('n1', 'n3')}; restart n1; ${vote('n2', 'n1')}`;
  const confirmed = `${copy('n1', 'n2')}; ${send('n1', 'c1')}; heartbeat n1`;
  const newHeartbeat = `deliver n1>n2@${played(puzzleOf('truncate-always'), confirmed).now}`;
  const uncommitted = `${confirmed}; ${newHeartbeat}; ${send('n1', 'n2')}; timeout n2; ${vote('n2', 'n3')}`;

  it.each([
    ['vote-not-durable', inTurn, 'Both must lead at the same time', 'missed'],
    ['truncate-always', uncommitted, 'Now get that entry accepted', 'reached'],
  ])('gets a sentence in %s, and keeps its grade with the released text', (bug, lines, text, earlier) => {
    expect(progressText(played(puzzleOf(bug), lines))).toContain(text);
    expect([gradeOf(puzzleOf(bug), lines), gradeOf(released(bug), lines)]).toEqual(['missed', earlier]);
  });

  it('claims no commit where a released text counts it as a win', () => {
    expect(reviewOf(released('truncate-always'), uncommitted)?.harms.map(harmText).join()).toContain(
      'n2 leads with another entry',
    );
  });

  it('gets no new move in a released text', () => {
    expect(gradeOf(released('no-dedup'), 'timeout c1')).toBe('not-allowed');
  });
});

const NEW_LEADER_READS = `call c1 put x 2 via n1; ${send('c1', 'n1')}; ${copy('n1', 'n2')}; ${send('n1', 'c1')}; timeout n2; ${vote('n2', 'n3')}; call c2 get x via n2; ${send('c2', 'n2')}; ${send('n2', 'c2')}`;

it('tells a new leader’s stale read from a replaced one’s, and passes over a harmless read', () => {
  const replayOf = (lines = ''): unknown => reviewOf(puzzleOf('local-read'), lines)?.replay;
  expect(replayOf(NEW_LEADER_READS)).toMatchObject({
    correctFrom: 0,
    staleRead: { kind: 'commit-unknown', node: 'n2', index: 2 },
  });
  expect(replayOf(CASES.find(({ bug }) => bug === 'local-read')?.other)).toMatchObject({
    decisive: 12,
    staleRead: { kind: 'replaced', node: 'n1' },
  });
});

it('blames the early commit, although the bug would repeat it at a later reply', () => {
  const committed = `drop next message n1 > n3; ${copy('n1', 'n2')}`;
  const reelected = `timeout n2; ${send('n2', 'n1')}; timeout n1; ${vote('n1', 'n2')}; ${copy('n1', 'n2', 'heartbeat')}`;
  const elected = `${send('n1', 'n3', 'RequestVote')}; timeout n3; ${vote('n3', 'n2')}`;
  const lines = `${committed}; ${reelected}; ${elected}; ${copy('n3', 'n2', 'heartbeat')}; ${copy('n3', 'n2')}`;
  expect(reviewOf(puzzleOf('commit-old-term'), lines)?.replay?.decisive).toBe(2);
});

it('blames the commit in the step that adds the entry, in the example of the guide', () => {
  const guide = readFileSync('docs/teach/write-a-puzzle.md', 'utf8');
  const puzzle = builtInScenario(/```raft\n([^`]+)```/.exec(guide)?.[1] ?? '');
  const { replay } = reviewPuzzle(withMoves(puzzle, solutionOf(puzzle)), 1) ?? {};
  expect(replay).toMatchObject({ decisive: 1, correctFrom: 0 });
  expect(replay?.moves.flatMap(({ correct }) => correct ?? []).map(({ type }) => type)).not.toContain(
    'InvariantViolated',
  );
});

/** `before` is the correct run just before the deciding move, and `events` are that move's. */
function checkDecision(
  bug: string,
  harm: Harm,
  { staleRead }: CorrectReplay,
  before: World,
  events: readonly Event[],
): void {
  const [envelope] = events.flatMap((event) => (event.type === 'MessageDelivered' ? event.envelope : []));
  const [server, sender] = [envelope?.to, envelope?.from].map((node) =>
    serversOf(before).find(({ id }) => id === node),
  );
  assert(envelope && server);
  const { message, from } = envelope;
  const { raft, machine } = server;
  const decides = (decision: object): void => expect(events).toContainEqual(expect.objectContaining(decision));
  if (harm.kind === 'two-leaders') {
    expect(raft.currentTerm).toBe(harm.term);
    expect(harm.leaders).toContain(bug === 'stale-votes' ? server.id : from);
    if (bug === 'stale-votes') assert(message.type === 'RequestVoteReply' && message.electionTerm < harm.term);
    else expect([null, from]).not.toContain(raft.votedFor);
    decides(bug === 'stale-votes' ? { type: 'ReplyIgnored' } : { type: 'VoteRefused', reason: 'already-voted' });
  } else if (harm.kind === 'double-append') {
    expect([server.id, machine.kind]).toEqual([harm.node, 'kv']);
    decides({ type: 'EntryApplied', repeated: true });
  } else if (harm.kind === 'stale-read') {
    expect(message).toMatchObject({ op: { clientId: harm.clerk, requestId: harm.requestId } });
    expect(machine).toMatchObject({ data: { x: harm.value } });
    assert(staleRead?.node === server.id && raft.commitIndex < staleRead.index);
    if (staleRead.kind === 'replaced')
      expect(serversOf(before).filter((one) => one.raft.currentTerm > raft.currentTerm)).toHaveLength(2);
    else expect(entryAt(raft.log, staleRead.index)?.term).toBeLessThan(raft.currentTerm);
  } else {
    const { index, term } = harm.entry;
    expect(entryAt(raft.log, index)?.term).toBe(term);
    if (bug === 'commit-old-term') decides({ type: 'CommitWithheld', index, entryTerm: term });
    else if (bug === 'truncate-always')
      assert(message.type === 'AppendEntries' && message.prevLogIndex + message.entries.length < index);
    else {
      decides({ type: 'VoteRefused', reason: 'log-behind' });
      expect(sender && entryAt(sender.raft.log, index)?.term).not.toBe(term);
    }
  }
}

describe.each(CASES)('generated wins of $bug', ({ bug, other }) => {
  const puzzle = puzzleOf(bug);
  const guides = [
    solutionOf(puzzle),
    movesOf(puzzle, other),
    ...(bug === 'local-read' ? [movesOf(puzzle, NEW_LEADER_READS)] : []),
  ];

  function checkWin(moves: readonly Command[]): void {
    const { harms = [], replay, solution = [] } = reviewPuzzle(withMoves(puzzle, moves), 2) ?? {};
    const decisive = replay?.moves[replay.decisive];
    assert(harms[0] && replay && decisive?.correct);
    // The page shows the replay's scenario, so the state comes from there.
    let place: RunPosition = { world: startOf(replay.scenario), done: 0 };
    while (place.world.step < decisive.step - 1)
      place = advanceRun(place, replay.scenario.userCommands, CHECKED_STEPPER);
    checkDecision(
      bug,
      harms[0],
      replay,
      place.world,
      advanceRun(place, replay.scenario.userCommands, CHECKED_STEPPER).events,
    );
    const { own, correct } = contrastTexts(decisive.own, decisive.correct);
    expect([own, '']).not.toContain(correct);
    for (const one of replay.moves) expect(moveText(one.own) + decisionText(one.own)).not.toMatch(/^$|undefined/);
    const written = builtInScenario(withSolution(textOf(bug), place.world.director.stop?.line ?? 0, solution));
    expect(solutionOf(written)).toHaveLength(moves.length);
    expect(isWon(after(startOf(written), solutionOf(written)))).toBe(true);
  }

  for (const [[count = 0], suite] of bySuite([1, byBreadth({ sample: 10, full: 50 })], (n) => n === 1)) {
    it(`are explained by their own decision, and were never out of reach: the first ${count}`, suite, () => {
      const start = startOf(puzzle);
      const wins = new Set<string>();
      for (let seed = 1; wins.size < count && seed < 20_000; seed++) {
        const { moves, world, lastGood } = randomPlay(start, guides[(seed >> 2) % guides.length] ?? [], seed);
        if (!isWon(world)) continue;
        const lines = moves.map(printCommand).join('; ');
        expect(lastGood === world, lines).toBe(true);
        if (!wins.has(lines)) expect(() => checkWin(moves), lines).not.toThrow();
        wins.add(lines);
      }
      expect(wins.size).toBe(count);
    });
  }
});
