// Draws the logs of random runs of the engine. The answers must fit what the run did, before and afterwards.

import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { type Drawing, drawingProblem } from '../../model/drawing/drawing.ts';
import { serversOf } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { printDrawing } from '../../scenario/printDrawing.ts';
import { checkedStep } from '../check/checkedStep.ts';
import { createWorld } from '../world/create.ts';
import { answerDrawing } from './answer.ts';
import { expectDrawnState, expectReplays, replay, termsOfLogs } from './drawing.fixture.ts';

/** Leaders change often and rarely reach a majority, so logs conflict. */
const chaos = (seed: number) => `raft 1
nodes ${[5, 3, 7, 4][seed % 4]}  seed ${seed}  noop off  batch 1  election 60..120  heartbeat 20  latency 2..10
repeat 9 {
  await leader
  partition leader, minority | rest
  choose { 50% { partition leader | rest } }
  choose { 40% { start leader a* }; 30% { start leader a*; start leader b* } }
  wait 0..40
  restart leaders
  heal
}
end`;

function statesOf(seed: number) {
  const parsed = parse(chaos(seed));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const states = new Map<string, { drawing: Drawing; committed: number[] }>();
  let committed: number[] = [];
  for (let world = createWorld(parsed.scenario); !world.director.ended; world = checkedStep(world).world) {
    const [servers, logs] = [serversOf(world), termsOfLogs(world)];
    for (const [i, { raft }] of servers.entries())
      if (raft.commitIndex > committed.length) committed = logs[i]!.slice(0, raft.commitIndex);
    const term = Math.max(1, ...servers.map(({ raft }) => raft.currentTerm));
    const drawing = { servers: logs.map((log) => ({ name: null, log, isDown: false })), term };
    const key = `${logs.join('|')} ${committed.length}`;
    if (!states.has(key) && drawingProblem(drawing) === null) states.set(key, { drawing, committed });
  }
  return [...states.values()];
}

const hasConflict = ({ servers }: Drawing) =>
  servers.some((a) => servers.some((b) => a.log!.some((term, i) => term !== (b.log![i] ?? term))));

for (let seed = 0; seed < 12; seed++) {
  it(`The states of random run ${seed} are possible, and replay exactly`, longUnless(seed === 1), () => {
    const states = statesOf(seed);
    for (const { drawing, committed } of states) {
      const { impossible, entries } = answerDrawing(drawing);
      expect(impossible, printDrawing(drawing)).toBeNull();
      const wrong = entries.filter(
        (e) => committed[e.index - 1] === e.term && (e.fate !== 'safe' || !e.mayBeCommitted),
      );
      expect(wrong, printDrawing(drawing)).toEqual([]);
    }
    const conflicts = states.map(({ drawing }) => drawing).filter(hasConflict);
    if (seed === 1) expect(conflicts.length).toBeGreaterThan(3);
    for (const drawing of conflicts)
      expectDrawnState(replay(drawing, drawing.term!, { kind: 'history' }), drawing, drawing.term!);
    const [first] = conflicts;
    if (first) expectReplays(first, answerDrawing(first));
  });
}
