// The inspector panel for a shard: its move, who waits for it, and each group's copy.
import type { ReactNode } from 'react';
import type { GroupId, NodeId, ShardId } from '../../../../model/base/ids.ts';
import { handoverOf } from '../../../../model/kv/handover.ts';
import { kvBytes } from '../../../../model/kv/kv.ts';
import { NO_OWNER } from '../../../../model/kv/shard.ts';
import { newestShardConfig } from '../../../../model/kv/worldShardConfigs.ts';
import { groupIds } from '../../../../model/scenario/processes.ts';
import { clerksOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { violationText } from '../../../../wording/breaches/violation.ts';
import { UNAVAILABLE_SHARD_TEXTS } from '../../../../wording/shards/groupNames.ts';
import { RECORDED_SHARD_PHASE_TEXTS } from '../../../../wording/shards/recordedShards.ts';
import { serverWithCopy, shardViolations } from '../../../../wording/shards/shardCopies.ts';
import { faultTexts, shardFaults } from '../../../../wording/shards/shardFaults.ts';
import {
  groupOutageReason,
  neededShard,
  type StoredShard,
  storedShardsOf,
} from '../../../../wording/shards/shardSummary.ts';
import { exactSizeText } from '../../../../wording/text/amounts.ts';
import { andList, secondsText, sentences } from '../../../../wording/text/richText.ts';
import { revealTab, setSelection } from '../../../store/view.ts';
import { PanelHeader, PanelSection } from '../Facts.tsx';
import { KeyList, Sessions } from '../KeyList.tsx';
import { ControllerRequests } from './ControllerRequests.tsx';
import { MoveSteps } from './MoveSteps.tsx';
import './shardDetails.css';

export default function ShardDetails({ world, shard }: { readonly world: World; readonly shard: ShardId }): ReactNode {
  const { shards } = newestShardConfig(world);
  const owner = shards[shard];
  if (owner === undefined) return <PanelHeader name={t`Shard ${shard}`} phrase={t`It isn’t part of this run.`} />;
  const alarm = shardViolations(world).get(shard);
  const faults = shardFaults(world).filter((fault) => fault.shard === shard);
  // A copy's table of clients says itself what it lacks.
  const faultText = sentences(...faultTexts(faults.filter(({ kind }) => kind !== 'forgetful')));
  const move = handoverOf(world, shard);
  const waiting = clerksOf(world).flatMap((clerk) => (neededShard(world, clerk) === shard ? clerk.id : []));
  return (
    <>
      <PanelHeader name={t`Shard ${shard}`} phrase={owner === NO_OWNER ? t`no owner` : t`owned by group ${owner}`} />
      {alarm && <p className="secondary shard-alarm">{t`At ${secondsText(alarm.at)} s: ${violationText(alarm)}`}</p>}
      {faultText && <p className="secondary shard-alarm">{faultText}</p>}
      {move && move.from !== NO_OWNER && <MoveSteps world={world} move={move} />}
      <ControllerRequests world={world} target={{ kind: 'shard', shard }} />
      {groupIds(world.processes).map((gid) => {
        const copy = storedShardsOf(world, gid).find((one) => one.shard === shard);
        const { forgotten = [] } = faults.find((fault) => fault.gid === gid) ?? {};
        return copy && <Copy key={gid} world={world} gid={gid} copy={copy} forgotten={forgotten} />;
      })}
      {move?.from === NO_OWNER && <MoveSteps world={world} move={move} />}
      {waiting.length > 0 && (
        <p className="secondary">{t`Clients with an open request for this shard: ${andList(waiting)}.`}</p>
      )}
    </>
  );
}

interface CopyProps {
  readonly world: World;
  readonly gid: GroupId;
  readonly copy: StoredShard;
}

function showKey(node: NodeId, key: string): void {
  setSelection({ kind: 'store', node, key });
  revealTab('logs');
}

function Copy({ world, gid, copy, forgotten }: CopyProps & { readonly forgotten: readonly NodeId[] }): ReactNode {
  const { services } = world.ghost;
  const { kv, phase } = copy;
  const keys = Object.keys(kv.data);
  // The move's steps say that a group waits.
  if (!services && phase === 'arriving' && keys.length === 0) return null;
  const node = serverWithCopy(world, gid, copy);
  const held = copyText({ world, gid, copy });
  // A recording shortens long values, so it has no size.
  const size = !services && exactSizeText(kvBytes(kv));
  return (
    <div className="shard-copy">
      <PanelSection title={t`Keys and values in group ${gid}`}>
        {services?.dataField !== null && (
          <KeyList
            keys={keys}
            data={kv.data}
            machine={kv}
            noteOf={(key) =>
              node !== null && (
                <button
                  type="button"
                  className="text-button"
                  title={t`Store of ${node}`}
                  onClick={() => showKey(node, key)}
                >
                  {t`at ${node} [as server]`}
                </button>
              )
            }
          />
        )}
        <p className="secondary">{sentences(t`${held}.`, size && t`Its size is ${size}.`)}</p>
      </PanelSection>
      <Sessions machine={kv} />
      {forgotten.length > 0 &&
        (Object.keys(kv.sessions).length === 0 ? (
          <PanelSection title={t`Last write of each client`}>
            <p className="secondary shard-alarm">{t`This table is missing, so a retry by ${andList(forgotten)} would run twice.`}</p>
          </PanelSection>
        ) : (
          <p className="secondary shard-alarm">{t`It lacks the last write of ${andList(forgotten)}, so a retry would run twice.`}</p>
        ))}
    </div>
  );
}

function copyText({ world, gid, copy: { shard, phase, isServed } }: CopyProps): string {
  const { services } = world.ghost;
  if (services) {
    const held = RECORDED_SHARD_PHASE_TEXTS[phase === 'deleting' ? 'leaving' : phase].describe(gid);
    const status = services.furthest[gid]?.statuses[shard];
    return status === undefined ? held : t`${held} (${status})`;
  }
  if (phase === 'arriving') return t`Group ${gid} waits for it`;
  const outage = groupOutageReason(world, gid);
  if (outage) return UNAVAILABLE_SHARD_TEXTS[outage](gid);
  if (phase !== 'serving') return t`Group ${gid} keeps it frozen`;
  return isServed ? t`Group ${gid} serves it` : t`Group ${gid} has it, but refuses it`;
}
