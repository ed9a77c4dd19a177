// A long session in Play: a user who keeps writing, crashing, splitting and healing.
import type { Cursor } from '../src/model/scenario/scenario.ts';
import { parse } from '../src/scenario/parse.ts';
import type { EngineReply, FrameReply } from '../src/wire/protocol.ts';
import { createRunHandler } from '../src/worker/run.ts';

export const ACTIONS = 1000;
/** In virtual ms. That's enough for most elections. */
const GAP = 400;

/** The servers take turns as the victim. Every eighth action leaves the cluster whole. */
function actionAt(index: number): string {
  const victim = `n${1 + (Math.floor(index / 8) % 5)}`;
  const others = [`crash ${victim}`, `restart ${victim}`, `partition ${victim} | rest`, 'heal'];
  return index % 2 === 0 ? `call c1 put x ${index}` : (others[(index >> 1) % others.length] as string);
}

export interface RunByHand {
  readonly text: string;
  /** The moment at which the next action would be due. */
  readonly end: { readonly step: number; readonly now: number };
  /** Asks the worker's handler, and copies the reply as `postMessage` does. */
  readonly seek: (cursor: Cursor) => FrameReply;
}

function frameOf(reply: EngineReply): FrameReply {
  if (reply.type !== 'frame' || !reply.reached) throw new Error('the run has stopped short');
  return reply;
}

/** Runs a cluster of five servers through this many actions by hand. */
export function runByHand(actions: number): RunByHand {
  const lines = Array.from({ length: actions }, (_, i) => `@${GAP * (i + 1)} ${actionAt(i)}`);
  const text = ['raft 1', 'nodes 5  clerks 1', 'by hand', ...lines].join('\n');
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { handle } = createRunHandler();
  frameOf(handle({ type: 'load', scenario: parsed.scenario, cursor: { step: 0 } }));
  const seek = (cursor: Cursor): FrameReply =>
    frameOf(structuredClone(handle({ type: 'seek', cursor, budgetMs: Number.POSITIVE_INFINITY })));
  const { step, tick } = seek({ tick: GAP * (actions + 1) });
  return { text, end: { step, now: tick }, seek };
}
