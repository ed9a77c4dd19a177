// The bug search: a form for what to search, the progress, and a card for each failure found.

import { useEffect, useRef, useState } from 'react';
import { JOB_BUG_IDS } from '../../../model/jobs/mapreduce.ts';
import { CLERK_HANDOVER_BUGS, MEMBERSHIP_BUGS, SHARD_BUGS } from '../../../model/scenario/bugGroups.ts';
import { runningSetup } from '../../../model/scenario/runningSetup.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { BUG_IDS, type BugId, DEFAULT_SETUP, type Setup } from '../../../model/scenario/setup.ts';
import { userRulesIn } from '../../../model/scenario/walkScript.ts';
import { parseCondition, type ScenarioError } from '../../../scenario/parse.ts';
import { countText } from '../../../translations/formats.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import type { FoundRun } from '../../../wire/protocol.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { searchCoverageText } from '../../../wording/search/coverage.ts';
import { foundRunDetail, foundRunTitle } from '../../../wording/search/foundRun.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { playScenarioText } from '../../app/playScenarioText.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import {
  linkToFoundRun,
  type BugSearchState as Search,
  serversNeededText,
  startBugSearch,
  stopBugSearch,
  useBugSearch,
} from '../../sideRuns/bugSearch.ts';
import { PAGE_AREAS } from '../../store/areas.ts';
import { selectRunArea, selectScenario, selectStep, selectWorld, withUserCommands } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import { ConditionExamples, ConditionField, selectErrorRange } from '../../widgets/condition/ConditionField.tsx';
import { conditionExamplesFor } from '../../widgets/condition/examples.ts';
import './search.css';

/** The search form's values. `start` says from which state the runs begin. */
interface SearchOptions {
  readonly start: 'plain' | 'setup' | 'moment';
  readonly bug: BugId | '';
  readonly hasCondition: boolean;
  readonly text: string;
}

/** Kept outside the component, so that the form is unchanged when the user returns from watching a run. */
let lastOptions: SearchOptions = {
  start: 'setup',
  bug: '',
  hasCondition: false,
  text: verbatim`count of leaders >= 2`,
};

const selectAll = (search: Search) => search;

export default function BugSearch() {
  const search = useBugSearch(selectAll);
  const scenario = usePage(selectScenario);
  const step = usePage(selectStep);
  const [{ start: chosen, bug, hasCondition, text }, setChoice] = useState(lastOptions);
  const choose = (change: Partial<SearchOptions>) => {
    lastOptions = { ...lastOptions, ...change };
    setChoice(lastOptions);
  };
  const [error, setError] = useState<ScenarioError | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const results = useRef<HTMLUListElement>(null);
  const hasFound = search.found.length > 0;
  useEffect(() => {
    if (hasFound) scrollIntoSight(results.current?.firstElementChild);
  }, [hasFound]);
  const world = usePage(selectWorld);
  const setup = world ? runningSetup(world) : scenario.setup;
  const area = usePage(selectRunArea);
  const label = PAGE_AREAS.find(({ id }) => id === area)?.label;
  const place = label ? t(label) : '';
  const isSearchable = area !== 'debug' && setup.job === null && setup.shards === 0 && setup.network === 'plain';
  const hasOwnRules = userRulesIn(withUserCommands(pageStore.getState())).length > 0;
  // Only the Play page offers the shown moment, because a lesson can't step through a run.
  const hasMoment = isSearchable && area === 'play';
  const start = !isSearchable ? 'plain' : chosen === 'moment' && !hasMoment ? 'setup' : chosen;
  const isPlain = start === 'plain';
  const isMoment = start === 'moment';
  const base = isPlain ? DEFAULT_SETUP : setup;
  const searched: Setup =
    bug === '' || isMoment
      ? base
      : { ...base, bugs: [...base.bugs.filter((one) => one.bug !== bug), { bug, node: '*' }] };
  const begin = (condition: string | null) => {
    const read = condition === null ? null : parseCondition(condition.trim(), searched);
    if (read?.ok === false) {
      setError(read.error);
      selectErrorRange(field.current, read.error);
      return;
    }
    const from: Scenario = isPlain
      ? { version: 1, title: '', setup: searched, script: [], userCommands: [] }
      : withUserCommands(pageStore.getState());
    void startBugSearch(
      isMoment ? from : { ...from, setup: searched },
      isMoment ? step : null,
      read?.condition ?? null,
    );
  };
  const type = (typed: string) => {
    choose({ text: typed });
    setError(null);
  };
  return (
    <section className="bug-search" aria-label={t`Search for bugs`}>
      <p className="bug-search-about">{t`The computer tries thousands of runs. In each one, messages, timeouts and crashes come in a different order. If something goes wrong, you get the shortest run that shows it.`}</p>
      <form
        className="bug-search-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (search.isRunning) stopBugSearch();
          else begin(hasCondition ? text : null);
        }}
      >
        <label>
          {t`Start with`}
          <select
            className="field"
            value={start}
            onChange={(e) => choose({ start: e.target.value as SearchOptions['start'] })}
          >
            {area === 'debug' ? null : (
              <option value="setup" disabled={!isSearchable}>
                {isSearchable
                  ? clusterText(place, hasOwnRules, setup)
                  : t`the cluster in ${place} (not with shards, a job or labrpc)`}
              </option>
            )}
            {hasMoment ? <option value="moment">{t`the moment shown in ${place}`}</option> : null}
            <option value="plain">{t`five new servers`}</option>
          </select>
        </label>
        {isMoment ? null : (
          <label>
            {base.bugs.length > 0 ? t`One more bug` : t`Bug`}
            <select className="field" value={bug} onChange={(e) => choose({ bug: e.target.value as BugId | '' })}>
              <option value="">{t`none [as value]`}</option>
              {RAFT_BUGS.map((id) => (
                <option key={id} value={id}>
                  {t(BUG_TEXTS[id].title)}
                </option>
              ))}
            </select>
          </label>
        )}
        <label>
          {t`Search for`}
          <select
            className="field"
            value={hasCondition ? 'condition' : 'failures'}
            onChange={(e) => choose({ hasCondition: e.target.value === 'condition' })}
          >
            <option value="failures">{t`anything that goes wrong`}</option>
            <option value="condition">{t`a condition`}</option>
          </select>
        </label>
        <Button type="submit" className="solid">
          {search.isRunning ? t`Stop [as verb]` : t`Search`}
        </Button>
        {hasCondition ? (
          <div className="bug-search-condition">
            <ConditionField
              field={field}
              text={text}
              error={error}
              about={t`You get a short run that ends where this becomes true.`}
              examples={conditionExamplesFor(searched)}
              onChange={type}
            />
            <ConditionExamples
              examples={conditionExamplesFor(searched)}
              onPick={(condition) => {
                type(condition);
                begin(condition);
              }}
            />
          </div>
        ) : null}
      </form>
      <SearchStatus search={search} />
      <ul className="bug-search-found" ref={results}>
        {search.found.map((run) => (
          <FoundCard key={run.failure} run={run} servers={search.servers} />
        ))}
      </ul>
    </section>
  );
}

/** `place` is the name of the page that shows the cluster. */
function clusterText(place: string, hasOwnRules: boolean, { bugs }: Setup): string {
  if (hasOwnRules) return t`the cluster in ${place}, with your rules`;
  return bugs.length > 0 ? t`the cluster in ${place}, with its bugs` : t`the cluster in ${place}`;
}

/** These bugs need shards, membership changes or a job, which the search doesn't support. */
const NON_RAFT_BUGS: readonly BugId[] = [...SHARD_BUGS, ...CLERK_HANDOVER_BUGS, ...MEMBERSHIP_BUGS, ...JOB_BUG_IDS];
const RAFT_BUGS = BUG_IDS.filter((bug) => !NON_RAFT_BUGS.includes(bug));

/** Shows the search's progress and result in two lines. */
function SearchStatus({ search }: { readonly search: Search }) {
  const { isRunning, about, runs, found, seen, share, problem } = search;
  const nothing = isRunning ? t`Nothing found yet ${about}.` : t`Nothing found ${about}.`;
  const verdict = found.length > 0 ? t`Found ${about}.` : nothing;
  const status = isRunning && found.length > 0 ? t`Found. Looking for a shorter run…` : verdict;
  useAnnouncement(problem ?? (runs > 0 && status));
  if (problem !== null) return <p>{problem}</p>;
  if (runs === 0) return <p>{isRunning ? t`The search begins…` : ''}</p>;
  return (
    <div className="bug-search-progress">
      <progress aria-label={t`The search`} value={share} aria-hidden={!isRunning} />
      <p>{status}</p>
      <p className="faint number">
        {/* Says what the runs covered, because untested situations may still fail. */}
        {sentences(t`${count(runs, 'run')}.`, found.length === 0 && searchCoverageText(seen, runs))}
      </p>
    </div>
  );
}

/** `servers` is the number of servers that the search started with. */
function FoundCard({ run, servers }: { readonly run: FoundRun; readonly servers: number }) {
  const detail = foundRunDetail(run.failure, run.violation, run.problem);
  return (
    <li className="bug-search-card">
      <h2>{foundRunTitle(run.failure, run.goal)}</h2>
      {detail === null ? null : <p>{detail}</p>}
      <p className="faint">{t`${serversNeededText(run.servers, servers)}, ends at step ${countText(run.at.step)}`}</p>
      <p className="bug-search-links">
        {run.from === null ? (
          <Button
            className="small"
            onClick={() => void playScenarioText(run.text)}
          >{t`Watch from the beginning`}</Button>
        ) : (
          // The whole run happens at one instant of virtual time, so playback would end at once.
          <a className="button small" href={linkToFoundRun(run, run.from)}>{t`Step through it`}</a>
        )}
        <a className="button small" href={linkToFoundRun(run, run.at)}>{t`Show the last step`}</a>
      </p>
    </li>
  );
}
