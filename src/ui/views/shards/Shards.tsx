// The Shards tab: which group has which shard, which shards are moving, and the history of configurations.

import { type ReactNode, useState } from 'react';
import type { GroupId, NodeId, ShardId } from '../../../model/base/ids.ts';
import { NO_OWNER } from '../../../model/kv/shard.ts';
import type { ShardConfig } from '../../../model/kv/shardConfig.ts';
import { shardConfigsOf } from '../../../model/kv/worldShardConfigs.ts';
import { groupMachine } from '../../../model/raft/group.ts';
import type { ControllerCall } from '../../../model/scenario/command.ts';
import { clerksOf, type World } from '../../../model/world.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { violationText } from '../../../wording/breaches/violation.ts';
import { UNAVAILABLE_SHARD_TEXTS } from '../../../wording/shards/groupNames.ts';
import { RECORDED_SHARD_PHASE_TEXTS } from '../../../wording/shards/recordedShards.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { andList, count, joinWithCommas, secondsText } from '../../../wording/text/richText.ts';
import { adminClientId, shardControllerCommand } from '../../actions/groupActions.ts';
import { announce } from '../../announcer/announce.ts';
import { session } from '../../session/pageSession.ts';
import { selectWorld } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich, richWith } from '../../widgets/Rich.tsx';
import { ConfigHistory } from './ConfigHistory.tsx';
import { ShardKeys } from './ShardKeys.tsx';
import { ShardTable } from './ShardTable.tsx';
import { type GroupRow, groupRows, type ShardCell, shardViolations } from './tableData.ts';
import './shards.css';

export default function Shards() {
  const world = useThrottled('tab', selectWorld);
  return world && <Store world={world} />;
}

function Store({ world }: { readonly world: World }) {
  const [chosen, setChosen] = useState<ShardId | null>(null);
  const [picked, setPicked] = useState<NodeId | null>(null);
  const configs = shardConfigsOf(world);
  const rows = groupRows(world);
  const newest = configs.at(-1);
  const alarms = shardViolations(world);
  if (!newest) return null;
  const isUp = clerksOf(world).some(({ id, health }) => id === picked && health === 'up');
  const isRecorded = world.ghost.services !== undefined;
  const clerk = isRecorded ? null : isUp ? picked : adminClientId(world);
  return (
    <div className={isRecorded ? 'shards recorded' : 'shards'}>
      <div className="shards-main">
        {isRecorded ? null : <Controls world={world} rows={rows} clerk={clerk} onClerk={setPicked} />}
        <ShardTable
          world={world}
          config={newest}
          rows={rows}
          clerk={clerk}
          chosen={chosen}
          alarms={alarms}
          onChoose={setChosen}
        />
        {[...alarms.values()].map((alarm) => (
          <p key={alarm.key} className="shards-alarm">
            {t`At ${secondsText(alarm.at)} s: ${violationText(alarm)}`}
          </p>
        ))}
        <div className="shards-below">
          {chosen === null ? (
            <>
              <p className="faint">
                {isRecorded
                  ? t`Click a shard to see its details.`
                  : t`Click a shard to see its details, or drag it to another group.`}
              </p>
              <ShardLegend meanings={isRecorded ? RECORDED_LEGEND : LEGEND} />
            </>
          ) : (
            <ChosenShard rows={rows} config={newest} chosen={chosen} world={world} />
          )}
        </div>
      </div>
      <ConfigHistory world={world} rows={rows} />
    </div>
  );
}

/** Explains the table's fill patterns. Hidden from screen readers, because each cell has its own text. */
function ShardLegend({ meanings }: { readonly meanings: readonly (readonly [string, Untranslated])[] }) {
  return (
    <p className="shards-legend" aria-hidden="true">
      {meanings.map(([phase, meaning]) => (
        <span key={phase}>
          <i className={`shard-cell ${phase}`}>
            <i className="shard-fill" />
          </i>
          {t(meaning)}
        </span>
      ))}
    </p>
  );
}

const LEGEND = [
  ['serving', later`served [as state of a shard]`],
  ['leaving', later`frozen, on its way`],
  ['arriving', later`awaited [as state of a shard]`],
  ['deleting', later`to be deleted`],
] as const;

const RECORDED_LEGEND = Object.entries(RECORDED_SHARD_PHASE_TEXTS).map(([phase, { short }]) => [phase, short] as const);

interface ChosenShardProps {
  readonly world: World;
  readonly rows: readonly GroupRow[];
  readonly config: ShardConfig;
  readonly chosen: ShardId;
}

const PHASES: Readonly<Record<ShardCell['phase'], (gid: GroupId) => string>> = {
  serving: (gid) => t`Group ${gid} serves it`,
  arriving: (gid) => t`Group ${gid} waits for it`,
  leaving: (gid) => t`Group ${gid} keeps it frozen until it hears that the new owner has it`,
  deleting: (gid) => t`Group ${gid} will delete it`,
};

const MUTED = { muted: (words: ReactNode) => <span className="muted">{words}</span> };

/** Playback changes the text all the time, so it's announced only when the shard is chosen. */
const announceOnce = (line: HTMLElement | null): void => announce(line?.textContent ?? '');

/** Describes the selected shard below the table: its owner, the groups that hold its data, and its sessions. */
function ChosenShard({ world, rows, config, chosen }: ChosenShardProps) {
  const owner = config.shards[chosen] ?? NO_OWNER;
  const { services } = world.ghost;
  const having = rows.flatMap(({ gid, idle, cells }) => {
    const cell = cells[chosen]?.cell;
    return cell ? [{ gid, idle, cell }] : [];
  });
  return (
    <p className="shards-chosen" ref={announceOnce} key={chosen}>
      {owner === NO_OWNER
        ? rich`<b>Shard ${chosen}</b> has no owner.`
        : rich`<b>Shard ${chosen}</b> belongs to group ${owner} in configuration ${config.num}.`}
      {having.map(({ gid, idle, cell }) => {
        const held = services
          ? recordedText(gid, cell)
          : idle !== null && cell.phase === 'serving'
            ? UNAVAILABLE_SHARD_TEXTS[idle](gid)
            : PHASES[cell.phase](gid);
        const isUnknown = services ? services.dataField === null : cell.phase === 'arriving';
        return (
          <span key={gid}>
            {' '}
            {isUnknown ? t`${held}.` : richWith(MUTED)`${held}<muted>: ${contentOf(cell, world, gid, chosen)}.</muted>`}
          </span>
        );
      })}
    </p>
  );
}

function recordedText(gid: GroupId, { phase, status }: ShardCell): string {
  const { describe } = RECORDED_SHARD_PHASE_TEXTS[phase === 'deleting' ? 'leaving' : phase];
  const held = describe(gid);
  return status === undefined ? held : t`${held} (${status})`;
}

/** Describes a shard's keys and sessions. A recording shortens long values, so its size isn't shown. */
function contentOf(cell: ShardCell, world: World, gid: GroupId, shard: ShardId): ReactNode {
  const kv = kvOf(world, gid, shard);
  const keys = Object.keys(kv?.data ?? {}).sort();
  const clerks = Object.keys(kv?.sessions ?? {}).sort();
  const amount = joinWithCommas(count(cell.keys, 'key'), !world.ghost.services && exactSizeText(cell.bytes));
  const names = <ShardKeys world={world} gid={gid} keys={keys} />;
  const data = keys.length > 0 ? rich`${amount} (${names})` : amount;
  return clerks.length > 0 ? rich`${data}, sessions of ${andList(clerks)}` : data;
}

function kvOf(world: World, gid: number, shard: ShardId) {
  const machine = groupMachine(world, gid);
  return machine?.kind === 'shardKv' ? machine.shards[shard]?.kv : undefined;
}

interface ControlsProps {
  readonly world: World;
  readonly rows: readonly GroupRow[];
  /** The clerk that sends the requests; null if no clerk is up. */
  readonly clerk: NodeId | null;
  readonly onClerk: (clerk: NodeId) => void;
}

/** A toolbar to choose a clerk and send requests to the shard controller. */
function Controls({ world, rows, clerk, onClerk }: ControlsProps) {
  if (clerk === null)
    return <p className="shards-bar">{t`No client is running that could ask the shard controller.`}</p>;
  const call = (asked: ControllerCall) => () => void session.perform(shardControllerCommand(clerk, asked));
  const out = rows.filter(({ isIn }) => !isIn).map(({ gid }) => ({ gid, servers: null }));
  return (
    <div className="shards-bar" role="toolbar" aria-label={t`Shard controller`}>
      <label>
        {t`Ask [as label of the client that asks]`}{' '}
        <select
          className="field"
          title={t`The client that sends the request`}
          value={clerk}
          onChange={(event) => onClerk(event.target.value)}
        >
          {clerksOf(world).map(({ id, health }) => (
            <option key={id} value={id} translate="no" disabled={health !== 'up'}>
              {id}
            </option>
          ))}
        </select>
      </label>
      {out.length > 1 && <Button className="small" onClick={call({ type: 'join', groups: out })}>{t`Add all`}</Button>}
      <Button
        className="small"
        title={t`Asks for the latest configuration. You see the answer in the view Clients`}
        onClick={call({ type: 'query', num: -1 })}
      >{t`Query`}</Button>
      {world.setup.handover === 'clerk' && (
        <Button
          className="small"
          title={t`Ends the change that another client has begun, if there is one`}
          onClick={call({ type: 'recover' })}
        >{t`Recover [as a change of shards]`}</Button>
      )}
    </div>
  );
}
