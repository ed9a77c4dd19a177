// The table rows of one suite of lab tests: a collapsible heading, then a row for each test.
import { Check, ChevronRight, TriangleAlert } from 'lucide-react';
import { Fragment, memo, useId } from 'react';
import type { Lab } from '../../../content/labs/lab.ts';
import { suiteHeading } from '../../../content/labs/suites.ts';
import { t } from '../../../translations/translate.ts';
import { count, plural } from '../../../wording/text/richText.ts';
import {
  emptyLabResult,
  type LabFailure,
  type LabResult,
  labFailureText,
  seedRateText,
  sumLabResults,
} from '../../sideRuns/labResults.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import {
  labFindsBug,
  runLabTests,
  showLabFailure,
  stopLabTests,
  toggleSuite,
  useLabs,
  watchLabTest,
} from './labQueue.ts';

interface SuiteRowsProps {
  readonly suite: string;
  /** The tests to show. */
  readonly labs: readonly Lab[];
  /** True while a search filters the tests. Then the suite can't be collapsed. */
  readonly isFiltered: boolean;
}

export function SuiteRows({ suite, labs, isFiltered }: SuiteRowsProps) {
  const isOpen = useLabs((state) => state.open).includes(suite) || isFiltered;
  const results = useLabs((state) => state.results);
  const queue = useLabs((state) => state.queue);
  const isRunning = labs.some((lab) => queue.includes(lab));
  const rows = useId();
  const bug = useLabs((state) => state.bug);
  const finding = labs.filter((lab) => labFindsBug(bug, lab)).length;
  const title = suiteHeading(suite);
  const [tried, all] = [labs.filter(({ id }) => results[id]?.passed || results[id]?.failed).length, labs.length];
  const tests = tried > 0 && tried < all ? t`${tried} of ${all} tests run` : count(all, 'test');
  const [runLabel, stopLabel] = isFiltered ? [t`Run these`, t`Stop these`] : [t`Run suite`, t`Stop suite`];
  const label = isRunning ? stopLabel : runLabel;
  const name = (
    <span className="lab-name">
      {title} <span className="faint">{finding > 0 ? t`${tests}, ${finding} recommended for this bug` : tests}</span>
    </span>
  );
  return (
    <>
      <tbody>
        <tr className="lab-suite">
          <th scope="rowgroup" colSpan={2}>
            {isFiltered ? (
              <p>{name}</p>
            ) : (
              <button type="button" aria-expanded={isOpen} aria-controls={rows} onClick={() => toggleSuite(suite)}>
                <ChevronRight aria-hidden="true" />
                {name}
              </button>
            )}
          </th>
          <td>
            <PassFailCounts name={title} result={sumLabResults(labs.map(({ id }) => results[id]))} />
          </td>
          <td className="lab-actions">
            <Button
              className="small"
              aria-label={`${label} ${title}`}
              onClick={() => (isRunning ? stopLabTests(labs) : runLabTests(labs))}
            >
              {label}
            </Button>
          </td>
        </tr>
      </tbody>
      <tbody id={rows} hidden={!isOpen}>
        {isOpen
          ? labs.map((lab) => <LabRow key={lab.id} lab={lab} result={results[lab.id]} isQueued={queue.includes(lab)} />)
          : null}
      </tbody>
    </>
  );
}

const NO_RUNS = emptyLabResult(0);

interface LabRowProps {
  readonly lab: Lab;
  readonly result: LabResult | undefined;
  /** Whether the test is running or waiting in the queue. */
  readonly isQueued: boolean;
}

/** Shows one lab test with its description and results, and a second row for its failed runs. */
const LabRow = memo(function LabRow(props: LabRowProps) {
  const { lab, result = NO_RUNS, isQueued } = props;
  const finds = labFindsBug(
    useLabs((state) => state.bug),
    lab,
  );
  return (
    <>
      <tr className="lab-row">
        <th scope="row">
          <TestName name={lab.name} />
          <span className="lab-id">{lab.id}</span>
        </th>
        <td className="lab-what">
          <p>{t(lab.what)}</p>
          <p className="faint">{t`Finds: ${t(lab.catches)}`}</p>
          {finds ? (
            <p>
              {t`This test is recommended: it finds the bug.`}{' '}
              <TextButton onClick={() => void showLabFailure(lab)}>{t`Show where it fails`}</TextButton>
            </p>
          ) : null}
        </td>
        <td>
          <PassFailCounts name={lab.name} result={result} />
          <p className="lab-rate number">{seedRateText(result)}</p>
        </td>
        <td className="lab-actions">
          <Button
            className="small"
            aria-label={t`Watch ${lab.name}`}
            onClick={() => void watchLabTest(lab)}
          >{t`Watch`}</Button>
          <Button
            className="small"
            aria-label={isQueued ? t`Stop ${lab.name} [as tests]` : t`Run ${lab.name} [as tests]`}
            onClick={() => (isQueued ? stopLabTests([lab]) : runLabTests([lab]))}
          >
            {isQueued ? t`Stop [as verb]` : t`Run [as verb]`}
          </Button>
        </td>
      </tr>
      {result.failures.length > 0 ? (
        <tr className="lab-failures">
          <td colSpan={4}>
            <Failures lab={lab} result={result} />
          </td>
        </tr>
      ) : null}
    </>
  );
});

/** Lets a long CamelCase test name wrap before a capital letter. */
function TestName({ name }: { readonly name: string }) {
  return name.split(/(?=[A-Z])/).map((part, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a name have no identity but their place
    <Fragment key={i}>
      {i > 0 && <wbr />}
      {part}
    </Fragment>
  ));
}

/** Further failures are shown only as links. */
const MAX_DETAILED_FAILURES = 5;

function Failures({ lab, result: { failures } }: { readonly lab: Lab; readonly result: LabResult }) {
  const others = failures.slice(MAX_DETAILED_FAILURES);
  return (
    <ul aria-label={t`Runs of ${lab.name} that failed`}>
      {failures.slice(0, MAX_DETAILED_FAILURES).map((failure) => (
        <li key={failure.seed}>
          <SeedLink failure={failure} text={t`seed ${failure.seed}`} />
          <b className={failure.alarm ? 'lab-alarm' : undefined}>{failure.where}</b>
          <span>{failure.message}</span>
        </li>
      ))}
      {others.length === 0 ? null : (
        <li className="lab-others">
          {plural(others.length, t`and on seed`, t`and on seeds`)}
          {others.map((failure) => (
            <SeedLink key={failure.seed} failure={failure} text={String(failure.seed)} />
          ))}
        </li>
      )}
    </ul>
  );
}

/** Links to the moment of a failure. Shows plain text if the failure has no link. */
function SeedLink({ failure, text }: { readonly failure: LabFailure; readonly text: string }) {
  const { seed, link } = failure;
  if (link === null) return <span>{text}</span>;
  return (
    <a href={link} title={labFailureText(failure)} aria-label={t`seed ${seed}`}>
      {text}
    </a>
  );
}

/** Shows the passed and failed runs of a test or suite, with a progress bar. `name` is for screen readers. */
function PassFailCounts({ name, result }: { readonly name: string; readonly result: LabResult }) {
  const { wanted, passed, failed } = result;
  if (wanted === 0) return null;
  const done = passed + failed;
  return (
    <div className="lab-tally" data-done={done === wanted}>
      <p className="number">
        {failed > 0 ? <TriangleAlert aria-hidden="true" /> : done === wanted ? <Check aria-hidden="true" /> : null}
        <span>{failed > 0 ? t`${passed} passed,` : t`${passed} passed`}</span>{' '}
        {failed > 0 ? <b>{t`${failed} failed`}</b> : null}
      </p>
      {done < wanted ? <progress aria-label={t`Runs of ${name}`} max={wanted} value={done} /> : null}
    </div>
  );
}
