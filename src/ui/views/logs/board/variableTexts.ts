// The values of one variable of Figure 2, for the column beside the logs.
import { stateOnDisk } from '../../../../model/raft/onDisk.ts';
import type { ShownColumn, ShownVariable } from '../../../../model/scenario/shownPart.ts';
import type { ServerNode } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { PAIR_GAP } from '../../../figures/valueTexts.ts';
import { leaderIndexesFor } from '../cells.ts';

export const columnHeading = (column: ShownColumn): string =>
  column === 'disk' ? t`on disk [as column]` : column === 'requests' ? t`ran [as last request]` : column;

/**
 * Returns a text for each server, which is empty if there is no value. nextIndex and matchIndex are the newest leader's.
 * With `isStacked`, a text may have two lines.
 */
export function variableTexts(
  servers: readonly ServerNode[],
  variable: ShownVariable,
  isStacked = false,
): readonly string[] {
  return servers.map(({ id, health, raft, disk }) => {
    if (variable === 'disk') {
      const { currentTerm, votedFor } = stateOnDisk(disk);
      const vote = votedFor ? t`voted ${votedFor} [as vote on a disk]` : t`no vote [as vote on a disk]`;
      return [t`term ${currentTerm}`, vote].join(isStacked ? '\n' : ' '.repeat(PAIR_GAP));
    }
    if (variable !== 'nextIndex' && variable !== 'matchIndex')
      return health === 'down' ? '' : `${raft[variable] ?? '–'}`;
    const [indexes] = leaderIndexesFor(id, servers);
    const leadsLater = raft.role.kind === 'leader' && raft.currentTerm > (indexes?.term ?? 0);
    return indexes && !leadsLater ? `${indexes[variable]}` : '';
  });
}
