// How often a client has sent a request, while it waits for the answer and afterwards.
import { at } from './list.ts';
import { clerksOf, type World } from './world.ts';

/** `offset`: in world.operations. Null: not known, as in a recording or after the client has crashed. */
export function triesOf(world: Pick<World, 'operations' | 'nodes' | 'ghost'>, offset: number): number | null {
  const waiting = clerksOf(world).find(({ pending }) => pending?.operation === offset);
  if (waiting?.pending) return waiting.pending.attempts;
  const isAnswered = typeof at(world.operations, offset)?.returnedAt === 'number';
  return (isAnswered && at(world.ghost.clients.tries, offset)) || null;
}
