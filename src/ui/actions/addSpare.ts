// Gives a running cluster one more spare server. A world's processes are fixed, so the run is replayed as if the server had been
// there from the start. The spare is hidden until it's added, so the past stays the same.
import { messageId } from '../../model/network/message.ts';
import { serversOf, type World } from '../../model/world.ts';
import { reparse } from '../../scenario/sourceText.ts';
import type { Session } from '../session/session.ts';

/** Returns what must be the same in both runs. It leaves out references to events, whose numbers can differ. */
function outcomeOf(world: World): string {
  return JSON.stringify([
    world.now,
    serversOf(world).map(({ health, raft, machine }) => [health, raft, machine]),
    world.bus.map(messageId),
    world.operations,
    world.director.failures.length,
  ]);
}

/** Returns false, and changes nothing, if the spare would change what has happened: a script could count `all` processes, for example. */
export async function addSpare(session: Session, press?: number): Promise<boolean> {
  const { scenario } = session.store.getState();
  const { spares, hiddenSpares } = scenario.setup;
  const setup = { ...scenario.setup, spares: spares + 1, hiddenSpares: Math.min(hiddenSpares, spares) + 1 };
  const read = reparse({ ...scenario, setup });
  const isSame = (a: World, b: World) => outcomeOf(a) === outcomeOf(b);
  return read.ok && session.replayAs(read.scenario, isSame, press);
}
