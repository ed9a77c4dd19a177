// The logs of a sharded store: one row for each group, which opens to its servers and their stores.

import { ChevronRight } from 'lucide-react';
import { memo, type ReactNode, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { LogIndex } from '../../../../model/base/ids.ts';
import { slice } from '../../../../model/base/list.ts';
import { type Handover, handoverOf } from '../../../../model/kv/handover.ts';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import { representativeOf } from '../../../../model/raft/group.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { activeShardMoves } from '../../../../wording/shards/shardSummary.ts';
import { scrollIntoSight } from '../../../browser/scrollIntoSight.ts';
import { selectProblemNodes } from '../../../store/problem.ts';
import { selectSelection } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { Legend, legendLooks } from '../Legend.tsx';
import type { LogGroup } from '../logGroups.ts';
import { haveSameTable } from './drawnWorld.ts';
import { LogTable, selectIsMarked } from './LogTable.tsx';
import '../../../figures/stepNumber.css';
import './groupLogs.css';

interface Props {
  readonly world: World;
  readonly groups: readonly LogGroup[];
  /** The available width in px. */
  readonly room: number;
}

/** A laptop has room for this many rows. With more, the groups of a move come first. */
const ROWS_IN_SIGHT = 4;

export default function GroupLogs({ world, groups, room }: Props): ReactNode {
  const shard = usePage(({ selection }) => (selection?.kind === 'shard' ? selection.shard : null));
  const move = useMemo(() => (shard === null ? null : handoverOf(world, shard)), [world, shard]);
  const moves = groups.length <= ROWS_IN_SIGHT ? [] : move ? [move] : activeShardMoves(world).slice(0, 1);
  const rank = ({ group }: LogGroup): number =>
    group === CONTROLLER_GROUP ? 0 : moves.some(({ from, to }) => group === from || group === to) ? 1 : 2;
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (shard !== null) list.current?.parentElement?.scrollTo(0, 0);
  }, [shard]);
  return (
    <div className="group-logs" ref={list} style={{ '--groups': Math.min(groups.length, ROWS_IN_SIGHT) }}>
      {groups
        .toSorted((a, b) => rank(a) - rank(b))
        .map((one) => (
          <GroupRow key={one.group} {...one} world={world} room={room} move={move} />
        ))}
    </div>
  );
}

interface RowProps extends LogGroup, Omit<Props, 'groups'> {
  readonly move: Handover | null;
}

/** A step changes one group, so the rows of the others needn't be laid out again. */
const isSameRow = (a: RowProps, b: RowProps): boolean =>
  a.name === b.name && a.room === b.room && a.move === b.move && haveSameTable(a.world, b.world, a.group);

const GroupRow = memo(function GroupRow({ world, group, name, servers, room, move }: RowProps): ReactNode {
  const selection = usePage(selectSelection);
  const problemNodes = usePage(selectProblemNodes);
  const isMarked = usePage(selectIsMarked);
  const shown = representativeOf(world, group);
  const owner = selection?.kind === 'node' ? selection.id : selection && 'node' in selection ? selection.node : null;
  const isInRow = owner === shown?.id && selection?.kind !== 'store' && selection?.kind !== 'node';
  const needsServers = servers.some(({ id }) => (id === owner && !isInRow) || problemNodes?.includes(id));
  // The user's choice holds until a selection needs the servers.
  const [choice, setChoice] = useState<boolean | null>(null);
  const isOpen = choice ?? needsServers;
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (needsServers) setChoice((old) => old || null);
  }, [needsServers]);
  useLayoutEffect(() => {
    if (isOpen) scrollIntoSight(section.current);
  }, [isOpen]);
  const numbered = move?.steps.flatMap(({ group: own, index }, i) =>
    own === group && index !== null ? { index, number: i + 1 } : [],
  );
  return (
    <section className="log-group" aria-label={name ?? undefined} ref={section}>
      <button
        type="button"
        aria-expanded={isOpen}
        title={t`Show or hide all its servers and their stores`}
        onClick={() => setChoice(!isOpen)}
      >
        <ChevronRight aria-hidden />
        {group === CONTROLLER_GROUP ? t`controller` : t`group ${group}`}
      </button>
      <LogTable
        {...{ world, group, name, room }}
        servers={isOpen || !shown ? servers : [shown]}
        hasStores={isOpen}
        numbered={numbered ?? []}
        notable={shown && group === CONTROLLER_GROUP ? lastChanges(shown) : []}
      />
      {isOpen && <Legend looks={legendLooks(servers, ['skipped', 'failed'])} led={isMarked} />}
    </section>
  );
}, isSameRow);

const SEARCHED_ENTRIES = 500;
const SHOWN_CHANGES = 3;

/** Most of the controller's entries are queries. Returns the indexes of its last changes, newest first. */
function lastChanges({ raft: { log } }: ServerNode): readonly LogIndex[] {
  const { size } = log.entries;
  return slice(log.entries, Math.max(0, size - SEARCHED_ENTRIES), size)
    .filter(({ op }) => op.type === 'join' || op.type === 'leave' || op.type === 'move')
    .slice(-SHOWN_CHANGES)
    .map(({ index }) => index)
    .reverse();
}
