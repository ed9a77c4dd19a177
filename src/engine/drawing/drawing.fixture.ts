// Reads drawings for tests, and checks every answer about one against its replay in the engine.

import { expect } from 'vitest';
import { replayDrawing } from '../../export/drawingScenario.ts';
import { toArray } from '../../model/base/list.ts';
import type { DrawingAnswers, ReplayGoal } from '../../model/drawing/answers.ts';
import type { Drawing } from '../../model/drawing/drawing.ts';
import { serversOf, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { printDrawing } from '../../scenario/printDrawing.ts';
import { readDrawing } from '../../scenario/readDrawing.ts';
import { runTrial } from '../trials/trial.ts';

export function drawingOf(text: string): Drawing {
  const read = readDrawing(text);
  if (!read.ok) throw new Error(`${text}: ${JSON.stringify(read.error)}`);
  return read.drawing;
}

export const termsOfLogs = (world: World): number[][] =>
  serversOf(world).map(({ raft }) => toArray(raft.log.entries).map(({ term }) => term));

/** Checks that the world has exactly the drawn logs, the drawn term, and no leader. */
export function expectDrawnState(world: World, drawing: Drawing, term: number): void {
  const actual = termsOfLogs(world);
  const servers = serversOf(world).map(({ health, raft }, i) => [actual[i], health, raft.currentTerm, raft.role.kind]);
  const drawn = drawing.servers.map(({ log, isDown }, i) => [
    log ?? actual[i],
    isDown ? 'down' : 'up',
    term,
    'follower',
  ]);
  expect(servers, printDrawing(drawing)).toEqual(drawn);
}

/** Runs the printed replay. It must pass through the drawn logs and break no rule. Returns its last world. */
export function replay(drawing: Drawing, term: number, goal: ReplayGoal): World {
  const name = `${printDrawing(drawing)} ${JSON.stringify(goal)}`;
  const found = replayDrawing(drawing, goal);
  const parsed = parse(found?.text ?? '');
  if (!found || !parsed.ok) throw new Error(`No replay for ${name}: ${JSON.stringify(parsed)}`);
  expectDrawnState(runTrial(parsed.scenario, { until: { step: found.drawnAtStep } }).world, drawing, term);
  const ignored: unknown[] = [];
  const { world, failures, violations } = runTrial(parsed.scenario, {
    until: null,
    onEvents: (events) => ignored.push(...events.filter(({ type }) => type === 'CommandIgnored')),
  });
  expect([failures, violations, ignored, world.director.ended], name).toEqual([[], [], [], true]);
  return world;
}

/** Replays every "can" in the answers, and checks that every "can't" has no replay. */
export function expectReplays(drawing: Drawing, { term, impossible, candidacies, entries }: DrawingAnswers): void {
  const name = printDrawing(drawing);
  const expectNone = (goal: ReplayGoal) => expect(replayDrawing(drawing, goal), name).toBeNull();
  if (impossible) return expectNone({ kind: 'history' });
  expectDrawnState(replay(drawing, term, { kind: 'history' }), drawing, term);
  for (const [server, { result }] of candidacies.entries()) {
    const goal = { kind: 'election', server } as const;
    if (result === 'down' || result === 'unknown') expectNone(goal);
    else {
      const { raft } = serversOf(replay(drawing, term, goal))[server] ?? {};
      expect([raft?.role.kind === 'leader', raft?.currentTerm], name).toEqual([result === 'wins', term + 1]);
    }
  }
  for (const { index, fate, mayBeCommitted, ...entry } of entries) {
    const goal = (kind: 'lose' | 'commit' | 'committed') => ({ kind, index, term: entry.term });
    const copies = (world: World) => termsOfLogs(world).filter((log) => log[index - 1] === entry.term).length;
    if (fate === 'safe') expectNone(goal('lose'));
    else if (fate !== 'unknown') expect(copies(replay(drawing, term, goal('lose'))), name).toBe(0);
    if (fate === 'lost') expectNone(goal('commit'));
    else if (fate !== 'unknown') expect(copies(replay(drawing, term, goal('commit'))), name).toBe(candidacies.length);
    // This replay fails unless a leader's commitIndex reaches the entry.
    if (mayBeCommitted) replay(drawing, term, goal('committed'));
    else expectNone(goal('committed'));
  }
}
