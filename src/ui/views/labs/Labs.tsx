// Lists the tests of MIT's labs as scenarios. The user can watch a test or run it on many seeds in the background.
import { useMemo, useState } from 'react';
import type { Lab } from '../../../content/labs/lab.ts';
import { LABS } from '../../../content/labs/labs.ts';
import { labEntry } from '../../../faq/labEntry.ts';
import { BUG_IDS, type BugId } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { count } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { session } from '../../app/pageSession.ts';
import { groupLabsBySuite, passFailCountText, seedRateText, sumLabResults } from '../../sideRuns/labResults.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { createListFilter } from '../../widgets/searchList/listFilter.ts';
import {
  MAX_LAB_SEED_COUNT,
  runLabTests,
  setLabBug,
  setLabQuery,
  setLabSeedCount,
  stopLabTests,
  useLabs,
} from './labQueue.ts';
import { SuiteRows } from './SuiteRows.tsx';
import './labs.css';

/** Shows the lab tests by suite, with their results. */
export default function Labs() {
  const query = useLabs((state) => state.query);
  const [filter] = useState(() => createLabFilter(LABS));
  const found = useMemo(() => filter(query), [filter, query]);
  return (
    <section className="labs" aria-label={t`Labs`}>
      <Head found={found} />
      <div className="labs-scroll">
        <table className="lab-table">
          <caption className="unseen">{t`Tests of the MIT labs`}</caption>
          <thead className="unseen">
            <tr>
              <th scope="col">{t`Test [as of a lab]`}</th>
              <th scope="col">{t`What it does and which mistakes it finds`}</th>
              <th scope="col">{t`Runs [as column]`}</th>
              <th scope="col">{t`Actions`}</th>
            </tr>
          </thead>
          {groupLabsBySuite(found).map(({ suite, labs }) => (
            <SuiteRows key={suite} suite={suite} labs={labs} isFiltered={found !== LABS} />
          ))}
        </table>
        {found.length === 0 ? <p className="empty">{t`No test matches your search.`}</p> : null}
      </div>
    </section>
  );
}

function Head({ found }: { readonly found: readonly Lab[] }) {
  const isRunning = useLabs((state) => state.queue.length > 0);
  useAnnouncement(useLabs((state) => state.announcement));
  const bug = useLabs((state) => state.bug);
  const runLabel = found === LABS ? t`Run all ${LABS.length} tests` : t`Run ${count(found.length, 'test')} [as tests]`;
  return (
    <header className="labs-head">
      <Button
        className="solid"
        aria-disabled={!isRunning && found.length === 0}
        onClick={() => (isRunning ? stopLabTests(LABS) : runLabTests(found))}
      >
        {isRunning ? t`Stop [as verb]` : runLabel}
      </Button>
      <SeedCountField />
      <label className="labs-field labs-rules">
        {t`Bug`}
        <select
          className="field"
          value={bug ?? ''}
          title={bug === null ? undefined : t(BUG_TEXTS[bug].what)}
          onChange={(e) => setLabBug(e.target.value === '' ? null : (e.target.value as BugId))}
        >
          <option value="">{t`none [as value]`}</option>
          {BUG_IDS.map((id) => (
            <option key={id} value={id}>
              {t(BUG_TEXTS[id].title)}
            </option>
          ))}
        </select>
      </label>
      {bug === null ? null : <Button className="small" onClick={() => void session.showBug(bug)}>{t`Show me`}</Button>}
      <SearchField />
      <Totals />
    </header>
  );
}

/** The field for the number of seeds. Keeps the typed text, which may not be a number yet. */
function SeedCountField() {
  const seeds = useLabs((state) => state.seeds);
  const [typed, setTyped] = useState<string | null>(null);
  const take = (text: string) => {
    setTyped(text);
    if (/^\d+$/.test(text.trim())) setLabSeedCount(Number(text));
  };
  const last = (
    <input
      className="field number"
      inputMode="numeric"
      aria-label={t`Last seed, at most ${MAX_LAB_SEED_COUNT}`}
      value={typed ?? String(seeds)}
      onChange={(e) => take(e.target.value)}
      onBlur={() => setTyped(null)}
    />
  );
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the field is in the sentence
    <label className="labs-field">{rich`on seeds 1 to ${last}`}</label>
  );
}

function SearchField() {
  const query = useLabs((state) => state.query);
  return (
    <input
      type="search"
      className="field labs-find"
      aria-label={t`Search tests`}
      placeholder={t`Search tests`}
      value={query}
      onChange={(e) => setLabQuery(e.target.value)}
    />
  );
}

/** Shows the totals of all runs. The height is fixed at two lines, so that nothing below moves. */
function Totals() {
  const results = useLabs((state) => state.results);
  const now = useLabs((state) => state.queue[0]?.name);
  const bug = useLabs((state) => state.bug);
  const sum = sumLabResults(Object.values(results));
  if (sum.wanted === 0) {
    return (
      <p className="labs-total">
        {bug === null ? t`This page’s own Raft should pass every test.` : t`With this bug, some tests should fail.`}
      </p>
    );
  }
  return (
    <div className="labs-total number">
      <p>{passFailCountText(sum)}</p>
      <p className="faint">{now === undefined ? seedRateText(sum) : t`running ${now} [as test]`}</p>
      {now === undefined ? null : (
        <progress aria-label={t`All runs`} max={sum.wanted} value={sum.passed + sum.failed} />
      )}
    </div>
  );
}

/** Returns a function that lists the lab tests that match every typed word, best first. */
export const createLabFilter = (labs: readonly Lab[]): ((typed: string) => readonly Lab[]) =>
  createListFilter('lab', labs, () => labs.map(labEntry));
