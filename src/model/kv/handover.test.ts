import { expect, it } from 'vitest';
import { runTrial } from '../../engine/trials/trial.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { serversInGroup } from '../raft/group.ts';
import { handoverOf } from './handover.ts';

it.each(['groups', 'clerk'])('a step is done when a server has applied it, not when it is committed: %s', (mover) => {
  const scenario = read(`raft 1\nnodes 3  shards 2  groups 2  clerks 1  apply 40  handover ${mover}
    await leader; call c1 join 100, 101; await answered; await settled; call c1 move 0 to 101; wait 2500; end`);
  const [waited, done] = [new Set(), new Set()];
  runTrial(scenario, {
    until: null,
    onEvents(_, world) {
      for (const { kind, group, index, moment } of handoverOf(world, 0)?.steps ?? []) {
        if (!group || index === null) continue;
        const servers = serversInGroup(world, group);
        const isApplied = servers.some(({ raft }) => raft.lastApplied >= index);
        expect(moment !== null, `${kind} at step ${world.step}`).toBe(isApplied);
        if (isApplied) done.add(kind);
        else if (servers.some(({ raft }) => raft.commitIndex >= index)) waited.add(kind);
      }
    },
  });
  for (const kinds of [waited, done]) expect(kinds).toEqual(new Set(['freeze', 'install', 'delete']));
});
