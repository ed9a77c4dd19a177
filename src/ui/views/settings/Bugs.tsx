// The bugs that are switched on, and the picker that adds one: for every server, or for one.
import { Fragment, useEffect, useRef, useState } from 'react';
import { JOB_BUG_IDS } from '../../../model/mapreduce.ts';
import { serverIds } from '../../../model/processes.ts';
import type { BugId, Setup } from '../../../model/setup.ts';
import { BUG_TEXTS } from '../../../wording/bugs.ts';
import type { Sighting } from '../../../wording/sightings.ts';
import { session } from '../../session/pageSession.ts';
import { openDialog } from '../../store/view.ts';
import { SearchList } from '../../widgets/searchList/SearchList.tsx';
import { offeredBugs } from './offeredBugs.ts';
import './bugs.css';

type SwitchedBug = Setup['bugs'][number];

export function ActiveBugs(props: { readonly bugs: Setup['bugs']; readonly onRemove: (bug: SwitchedBug) => void }) {
  const { bugs, onRemove } = props;
  if (bugs.length === 0) return null;
  return (
    <ul className="active-bugs" aria-label="Bugs that are switched on">
      {bugs.map((switched) => {
        const { bug, node } = switched;
        const name = `${BUG_TEXTS[bug].title}${node === '*' ? '' : `, on ${node}`}`;
        return (
          <li key={`${bug} ${node}`}>
            {name}
            <button
              type="button"
              className="button small"
              aria-label={`Remove: ${name}`}
              onClick={() => onRemove(switched)}
            >
              Remove
            </button>
          </li>
        );
      })}
    </ul>
  );
}

export function BugPicker({ setup, onAdd }: { readonly setup: Setup; readonly onAdd: (bug: SwitchedBug) => void }) {
  const [open, setOpen] = useState<BugId | null>(null);
  return (
    <SearchList
      label="Search bugs"
      items={offeredBugs(setup)}
      nothing="No bug for this kind of run matches your search."
      onPick={(bug) => setOpen(bug === open ? null : bug)}
      unfolded={{ id: open, content: open && <BugDetails bug={open} setup={setup} onAdd={onAdd} /> }}
    />
  );
}

function BugDetails(props: { readonly bug: BugId; readonly setup: Setup; readonly onAdd: (bug: SwitchedBug) => void }) {
  const { bug, setup, onAdd } = props;
  const { right, seen } = BUG_TEXTS[bug];
  const [node, setNode] = useState('*');
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const isOfJob = JOB_BUG_IDS.some((id) => id === bug);
  const show = () => {
    openDialog(null);
    void session.showBug(bug);
  };
  return (
    <div className="bug-details" ref={box}>
      <p>
        <b>Correct:</b> {right}
        <FoundIn seen={seen} />
      </p>
      <div className="bug-buttons">
        <button type="button" className="button solid" onClick={() => onAdd({ bug, node })}>
          Add this bug
        </button>
        {!isOfJob && (
          <select className="field" aria-label="Where" value={node} onChange={(change) => setNode(change.target.value)}>
            <option value="*">on every server</option>
            {serverIds(setup).map((id) => (
              <option key={id} value={id}>
                on {id}
              </option>
            ))}
          </select>
        )}
        <button
          type="button"
          className="button"
          title="Opens the shortest scenario in which it does harm"
          onClick={show}
        >
          Show me
        </button>
        <code>{bug}</code>
      </div>
    </div>
  );
}

/** The sources open in a new tab, so that the settings that aren't applied yet stay. */
function FoundIn({ seen }: { readonly seen: readonly Sighting[] }) {
  if (seen.length === 0) return null;
  return (
    <>
      {' The bug was found in '}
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
