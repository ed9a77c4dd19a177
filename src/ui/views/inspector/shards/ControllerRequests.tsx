// The requests to the shard controller that a shard's or a group's menu has, as buttons, with a choice of the client.
import { type ReactNode, useState } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { clerksOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { selectorForId } from '../../../actions/action.ts';
import { adminClientId } from '../../../actions/groupActions.ts';
import { contextMenuFor, type MenuTarget } from '../../../actions/targets.ts';
import { session } from '../../../app/pageSession.ts';
import { Button } from '../../../widgets/Button.tsx';

export function ControllerRequests({
  world,
  target,
}: {
  readonly world: World;
  readonly target: MenuTarget;
}): ReactNode {
  const [picked, setPicked] = useState<NodeId | null>(null);
  if (world.ghost.services) return null; // A recording can't be changed.
  const running = clerksOf(world).filter(({ health }) => health === 'up');
  const clerk = running.find(({ id }) => id === picked)?.id ?? adminClientId(world);
  if (clerk === null)
    return <p className="secondary">{t`No client is running that could ask the shard controller.`}</p>;
  const requests = contextMenuFor(world, target)
    .flatMap(({ actions }) => actions)
    .flatMap(({ label, command, unavailable }) =>
      command.type === 'call' && unavailable === null
        ? { label, command: { ...command, clerk: selectorForId(clerk) } }
        : [],
    );
  if (requests.length === 0) return null;
  return (
    <div className="controller-requests">
      <select
        className="field"
        aria-label={t`The client that sends the request`}
        title={t`The client that sends the request`}
        value={clerk}
        onChange={(event) => setPicked(event.target.value)}
      >
        {running.map(({ id }) => (
          <option key={id} value={id} translate="no">
            {id}
          </option>
        ))}
      </select>
      {requests.map(({ label, command }) => (
        <Button key={label} className="small" onClick={() => void session.perform(command)}>
          {label}
        </Button>
      ))}
    </div>
  );
}
