// The bugs: each is switched on for everybody or for one server.
import { Fragment } from 'react';
import { CARRIER_BUGS, SHARD_BUGS } from '../../../model/bugGroups.ts';
import { BUG_IDS, type BugId } from '../../../model/setup.ts';
import { BUG_TEXTS } from '../../../wording/bugs.ts';
import type { Sighting } from '../../../wording/sightings.ts';
import { showBug } from '../../app/showBug.ts';
import { openDialog } from '../../store/view.ts';
import { bugPlace, type SettingsDraft, withBug } from './draft.ts';
import { useForm } from './Fields.tsx';

/** Bugs in moving shards are offered only where shards can move in that way. */
function isOffered(bug: BugId, { shards, handover, bugs }: SettingsDraft): boolean {
  if (bugPlace(bugs, bug) !== '') return true;
  const isOf = (some: readonly BugId[]) => some.includes(bug);
  if (isOf(CARRIER_BUGS)) return shards.trim() !== '0' && handover === 'clerk';
  return !isOf(SHARD_BUGS) || shards.trim() !== '0';
}

/** `servers`: the ids of those that can have a bug of their own. */
export function BugRows({ servers }: { readonly servers: readonly string[] }) {
  const { draft } = useForm();
  return (
    <ul className="rules">
      {BUG_IDS.filter((bug) => isOffered(bug, draft)).map((bug) => (
        <BugRow key={bug} bug={bug} servers={servers} />
      ))}
    </ul>
  );
}

function show(bug: BugId): void {
  openDialog(null);
  void showBug(bug);
}

/** The sources open in a new tab, so that the settings that aren't applied yet stay. */
function FoundIn({ seen }: { readonly seen: readonly Sighting[] }) {
  if (seen.length === 0) return null;
  return (
    <>
      {' Found in '}
      {seen.map(({ where, source }, i) => (
        <Fragment key={source}>
          {i > 0 && (i === seen.length - 1 ? ' and ' : ', ')}
          <a className="text-button" href={source} target="_blank" rel="noreferrer">
            {where}
          </a>
        </Fragment>
      ))}
      .
    </>
  );
}

function BugRow({ bug, servers }: { readonly bug: BugId; readonly servers: readonly string[] }) {
  const { draft, set } = useForm();
  const { title, what, seen } = BUG_TEXTS[bug];
  const place = bugPlace(draft.bugs, bug);
  return (
    <li className={place === '' ? 'rule-row' : 'rule-row replaced'}>
      <div>
        <p className="rule-title">
          {title} <code className="faint">{bug}</code>
        </p>
        <p className="setting-hint">
          {what}
          <FoundIn seen={seen} />{' '}
          <button type="button" className="text-button" aria-label={`Show me: ${title}`} onClick={() => show(bug)}>
            Show me
          </button>
        </p>
      </div>
      <select
        className="field"
        aria-label={title}
        value={place}
        onChange={(change) => set({ bugs: withBug(draft.bugs, bug, change.target.value) })}
      >
        <option value="">off</option>
        <option value="*">on every server</option>
        {servers.map((id) => (
          <option key={id} value={id}>
            on {id}
          </option>
        ))}
      </select>
    </li>
  );
}
