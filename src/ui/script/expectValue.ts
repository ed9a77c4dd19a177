// "Expect this": writes a check of a server's value into the script, at the moment shown.
import type { NodeId } from '../../model/base/ids.ts';
import { leadersOf } from '../../model/raft/group.ts';
import type { Condition } from '../../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../../model/scenario/setup.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { session } from '../app/pageSession.ts';
import { selectIsSourceHidden } from '../lessons/hiddenSource.ts';
import { commandIgnoredNotice, notify } from '../session/notices.ts';
import { selectArea, selectIsPresenting, selectSelectedNode } from '../store/selectors.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { revealTab, setSelection } from '../store/view.ts';
import { valueExpectation } from './expectations.ts';

export const selectCanExpect = (state: PageState): boolean =>
  selectArea(state) === 'play' &&
  state.recording === null &&
  !selectIsPresenting(state) &&
  !selectIsSourceHidden(state);

/** The selected server. Without one, a leader is the likeliest to have the newest values. */
export function selectServerToCheck(state: PageState): ServerNode | null {
  const selected = selectSelectedNode(state);
  if (selected?.kind === 'server') return selected;
  const servers = state.world ? [...leadersOf(state.world), ...serversOf(state.world)] : [];
  return (
    servers.find(({ health, machine }) => health !== 'down' && machine.kind !== 'shardController') ?? servers[0] ?? null
  );
}

export const aboutExpecting = (): string => t`Adds a line to the script that checks this value at this moment.`;

/** A panel lags behind a run that plays, so the value is read once the run stands still. */
export async function expectValue(
  id: NodeId,
  conditionOf: (server: ServerNode, world: World) => Condition | null,
): Promise<void> {
  session.pause();
  await session.settled();
  const { world } = pageStore.getState();
  const server = world && nodeOf(world, id);
  const condition = world && server?.kind === 'server' && conditionOf(server, world);
  if (!condition) {
    const most = SCENARIO_LIMITS.word;
    return notify(
      pageStore,
      commandIgnoredNotice(t`A check needs a running server, and a value of at most ${most} characters.`),
    );
  }
  setSelection(null);
  revealTab('scenario');
  await session.annotate({ do: 'expect', condition });
}

export const expectKey = (id: NodeId, key: string): Promise<void> =>
  expectValue(id, (server) => valueExpectation(server, key));
