// Sends what was typed into the request line.

import type { NodeId } from '../../../../model/base/ids.ts';
import { clerksOf } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { loseAnswerCommand } from '../../../actions/clientActions.ts';
import { inspectSelection } from '../../../actions/inspect.ts';
import { parseEntry } from '../../../actions/typedEntry.ts';
import { expandShortForm, parseRequest } from '../../../actions/typedRequest.ts';
import { session } from '../../../app/pageSession.ts';
import { selectSelectedNode } from '../../../store/selectors.ts';
import { pageStore } from '../../../store/store.ts';

/** Returns why the request can't be sent, or '' if it has been. */
export function sendRequest(typed: string, chosen: NodeId, losesAnswer: boolean): string {
  const { world, scenario } = pageStore.getState();
  const command = parseRequest(expandShortForm(typed), chosen, scenario.setup);
  if (typeof command === 'string') return command;
  const sender = command.clerk;
  const clerk = world && clerksOf(world).find(({ id }) => sender.kind === 'id' && id === sender.id);
  if (!clerk) return t`Name one client, such as c1.`;
  const { id, health, pending } = clerk;
  if (health === 'down') return t`${id} has crashed. Restart it, or choose another client.`;
  // The answer to the earlier request would be lost instead.
  if (losesAnswer && pending) return t`To lose this answer, wait until ${id} is idle, or choose another client.`;
  if (losesAnswer) void session.performAll([loseAnswerCommand(id), command]).then(() => inspectRequestOf(id));
  else void session.perform(command);
  return '';
}

/** For a cluster without clients. Returns why the entry can't be added, or '' if it has been. */
export function sendEntry(typed: string): string {
  const state = pageStore.getState();
  if (!state.world) return t`The engine is still starting.`;
  const command = parseEntry(typed, state.world, selectSelectedNode(state));
  if (typeof command === 'string') return command;
  void session.perform(command);
  return '';
}

/** Opens the request's panel, which tells what becomes of the retry. */
function inspectRequestOf(clerk: NodeId): void {
  const { world } = pageStore.getState();
  const pending = world && clerksOf(world).find(({ id }) => id === clerk)?.pending;
  if (pending) inspectSelection({ kind: 'operation', offset: pending.operation });
}
