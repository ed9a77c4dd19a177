// The keys and values of a store or a snapshot, and its table against duplicates.
import { type ReactNode, useState } from 'react';
import type { MachineState } from '../../../model/kv/kv.ts';
import type { ClientSession } from '../../../model/kv/kvState.ts';
import { keyVersions, type StoreData, valueOfKey } from '../../../model/kv/stores.ts';
import { t } from '../../../translations/translate.ts';
import { keyOrValueText, storedValueText, truncate } from '../../../wording/text/op.ts';
import { count, joinWithCommas } from '../../../wording/text/richText.ts';
import { PanelSection } from './Facts.tsx';
import './keyList.css';

/** A longer list gets a field to search it. */
const SHORT_LIST = 12;
const PAGE_SIZE = 50;

export function valueText(data: StoreData, key: string): string {
  const value = valueOfKey(data, key);
  return value === null ? t`no such key` : storedValueText(value);
}

interface Props {
  readonly keys: readonly string[];
  readonly data: StoreData;
  /** The state that `data` is from. Its keys with a version are listed too, because a deleted key keeps its version. */
  readonly machine: MachineState;
  /** Returns what follows a key's value. */
  readonly noteOf: (key: string) => ReactNode;
}

export function KeyList({ keys: given, data, machine, noteOf }: Props): ReactNode {
  const versions = keyVersions(machine);
  const keys = [...new Set([...given, ...Object.keys(versions)])];
  const [query, setQuery] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const isLong = keys.length > SHORT_LIST;
  const sought = isLong ? query.trim().toLowerCase() : '';
  const found = keys.filter((key) => key.toLowerCase().includes(sought));
  const hasMore = found.length > limit;
  return (
    <>
      {isLong && (
        <input
          type="search"
          className="field"
          aria-label={t`Find a key`}
          placeholder={t`Search ${count(keys.length, 'key')}`}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      )}
      {found.length === 0 ? (
        <p className="secondary">{isLong ? t`No key contains this text.` : t`It has no keys.`}</p>
      ) : (
        <dl className="key-list">
          {found.slice(0, limit).map((key) => (
            <div key={key}>
              <dt translate="no">{keyOrValueText(key)}</dt>
              <dd>
                {valueOfKey(data, key) === null ? (
                  <span>{t`no such key`}</span>
                ) : (
                  <code translate="no">{valueText(data, key)}</code>
                )}
                {Object.hasOwn(versions, key) && (
                  <span className="key-version">{t`version ${versions[key] ?? 0} [as version of a key]`}</span>
                )}
                {noteOf(key)}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {found.length > PAGE_SIZE && (
        <button type="button" className="text-button" onClick={() => setLimit(hasMore ? 4 * limit : PAGE_SIZE)}>
          {hasMore ? t`Show more keys` : t`Show fewer keys`}
        </button>
      )}
    </>
  );
}

/** Returns each session with its client. A sharded store has a table for each shard, which moves with it. */
export function sessionsOf(machine: MachineState): readonly (readonly [string, ClientSession])[] {
  if (machine.kind === 'coordinator') return [];
  if (machine.kind !== 'shardKv') return Object.entries(machine.sessions);
  return Object.entries(machine.shards)
    .filter(([, { phase }]) => phase !== 'arriving')
    .flatMap(([id, { kv }]) =>
      sessionsOf(kv).map(([client, session]) => [joinWithCommas(client, t`shard ${id}`), session] as const),
    );
}

/** The answer to an append or a cas has the value that the key had before. */
function answerText({ result: { ok, value, wasMissing } }: ClientSession): string {
  const outcome = ok ? t`answer: ok` : t`answer: failed`;
  return joinWithCommas(
    outcome,
    wasMissing === true && t`no such key`,
    value !== null && t`found ${truncate(keyOrValueText(value))}`,
  );
}

export function Sessions({ machine }: { readonly machine: MachineState }): ReactNode {
  const sessions = sessionsOf(machine);
  if (sessions.length === 0) return null;
  return (
    <PanelSection title={t`Last write of each client`}>
      <dl className="key-list">
        {sessions.map(([client, session]) => (
          <div key={client}>
            <dt>{client}</dt>
            <dd>
              <code>{t`request ${session.requestId}`}</code>
              <span>{answerText(session)}</span>
            </dd>
          </div>
        ))}
      </dl>
      <p className="secondary">{t`This table is there so that a retry doesn’t run twice.`}</p>
      {Object.keys(keyVersions(machine)).length > 0 && (
        <p className="secondary">{t`It leaves out every vput, whose version does the same job.`}</p>
      )}
    </PanelSection>
  );
}
