// Lists the bugs that are switched on, and lets the user add a bug to one server or all servers.

import { Fragment, useCallback, useEffect, useRef, useState } from 'react';
import { JOB_BUG_IDS } from '../../../model/jobs/mapreduce.ts';
import { serverIds } from '../../../model/scenario/processes.ts';
import type { BugId, Setup } from '../../../model/scenario/setup.ts';
import { listSeparators } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import type { RealBugReport } from '../../../wording/bugs/bugReports.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { session } from '../../app/pageSession.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { SearchList } from '../../widgets/searchList/SearchList.tsx';
import { offeredBugs } from './offeredBugs.ts';
import './bugs.css';

type SwitchedBug = Setup['bugs'][number];

export function ActiveBugs(props: { readonly bugs: Setup['bugs']; readonly onRemove: (bug: SwitchedBug) => void }) {
  const { bugs, onRemove } = props;
  if (bugs.length === 0) return null;
  return (
    <ul className="active-bugs" aria-label={t`Bugs that are switched on`}>
      {bugs.map((switched) => {
        const { bug, node } = switched;
        const title = t(BUG_TEXTS[bug].title);
        const name = node === '*' ? title : t`${title}, on ${node}`;
        return (
          <li key={`${bug} ${node}`}>
            {name}
            <Button
              className="small"
              aria-label={t`Remove: ${name}`}
              onClick={() => onRemove(switched)}
            >{t`Remove`}</Button>
          </li>
        );
      })}
    </ul>
  );
}

export function BugPicker({ setup, onAdd }: { readonly setup: Setup; readonly onAdd: (bug: SwitchedBug) => void }) {
  const [open, setOpen] = useState<BugId | null>(null);
  const { servers, shards, handover, job } = setup;
  const items = useCallback(() => offeredBugs({ servers, shards, handover, job }), [servers, shards, handover, job]);
  return (
    <SearchList
      label={t`Search bugs`}
      kind="bug"
      items={items}
      nothing={t`No bug for this kind of run matches your search.`}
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
    scrollIntoSight(box.current);
  }, []);
  const isOfJob = JOB_BUG_IDS.some((id) => id === bug);
  const show = () => {
    openDialog(null);
    void session.showBug(bug);
  };
  return (
    <div className="bug-details" ref={box}>
      <p>
        {seen.length === 0
          ? rich`<b>Correct:</b> ${t(right)}`
          : rich`<b>Correct:</b> ${t(right)} The bug was found in ${<Sources seen={seen} />}.`}
      </p>
      <div className="bug-buttons">
        <Button className="solid" onClick={() => onAdd({ bug, node })}>{t`Add this bug`}</Button>
        {!isOfJob && (
          <select
            className="field"
            aria-label={t`Where [as on which server]`}
            value={node}
            onChange={(change) => setNode(change.target.value)}
          >
            <option value="*">{t`on every server`}</option>
            {serverIds(setup).map((id) => (
              <option key={id} value={id}>
                {t`on ${id} [as where a bug is]`}
              </option>
            ))}
          </select>
        )}
        <Button title={t`Opens the shortest scenario in which it does harm`} onClick={show}>{t`Show me`}</Button>
        <code>{bug}</code>
      </div>
    </div>
  );
}

/** The source links open in a new tab, so that unapplied settings aren't lost. */
function Sources({ seen }: { readonly seen: readonly RealBugReport[] }) {
  const names = seen.map(({ where }) => t(where));
  const between = listSeparators(names, 'and');
  return seen.map(({ source }, i) => (
    <Fragment key={source}>
      {between[i]}
      <a className="text-button" href={source} target="_blank" rel="noreferrer">
        {names[i]}
      </a>
    </Fragment>
  ));
}
