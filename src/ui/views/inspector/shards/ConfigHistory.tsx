// Lists the configurations of a sharded store, newest first.
import type { ReactNode } from 'react';
import type { GroupId, NodeId } from '../../../../model/base/ids.ts';
import { NO_OWNER } from '../../../../model/kv/shard.ts';
import { groupMachine } from '../../../../model/raft/group.ts';
import { groupIds } from '../../../../model/scenario/processes.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { groupsText, shardsText } from '../../../../wording/shards/groupNames.ts';
import { andList, joinWithCommas, plural } from '../../../../wording/text/richText.ts';
import { PanelSection } from '../Facts.tsx';
import { configDiffs, shardConfigHistory } from './configDiffs.ts';

export function ConfigHistory({ world }: { readonly world: World }): ReactNode {
  const { configs, announced } = shardConfigHistory(world);
  return (
    <PanelSection title={t`Configurations`}>
      <ol className="config-history">
        {configDiffs(announced ? [...configs, announced.config] : configs).map(({ config, joined, left, moved }) => (
          <li key={config.num}>
            <b>{t`Configuration ${config.num}:`}</b>{' '}
            {joinWithCommas(
              joined.length > 0 && t`${groupsText(joined)} joined [as groups]`,
              left.length > 0 && t`${groupsText(left)} left [as groups]`,
              config.num === 0 && t`no shard has an owner`,
              joined.length + left.length === 0 && moved.length > 0 && t`moved manually`,
              config === announced?.config && announcedText(announced.by),
              usersText(world, config.num),
            )}
            {moved.map(({ from, to, shards }) => (
              <p key={`${from} ${to}`} className="muted">
                {t`${shardsText(shards)}: ${`${ownerText(from)} → ${ownerText(to)}`}`}
              </p>
            ))}
          </li>
        ))}
      </ol>
    </PanelSection>
  );
}

function usersText(world: World, num: number): string | false {
  const gids = groupIds(world.processes).filter((gid) => {
    const machine = groupMachine(world, gid);
    return machine?.kind === 'shardKv' && !machine.nums && machine.config.num === num;
  });
  return gids.length > 0 && t`in use in ${groupsText(gids)}`;
}

function announcedText(carriers: readonly NodeId[]): string {
  if (carriers.length === 0) return t`announced, and no client is working on it`;
  const who = andList(carriers);
  return plural(carriers.length, t`announced, ${who} is working on it`, t`announced, ${who} are working on it`);
}

const ownerText = (gid: GroupId): string => (gid === NO_OWNER ? t`nobody [as owner of a shard]` : String(gid));
