// Counts what the test runners report. A tally is `{ passed, failures, skips }`: a number, a line for each failure, and the reason
// of each skipped test.
import { stripVTControlCharacters } from 'node:util';

export const tallyOf = (passed, failures = [], skips = []) => ({ passed, failures, skips });

const NO_REASON = 'The test gives no reason.';

/** The closing lines must fit into the last screen of a terminal, or the end of a log that was cut. */
const MOST_FAILURES = 10;
const MOST_CHARACTERS = 700;

/** One line with what failed, and the beginning of its error. */
export function failureLine(name, error = '') {
  const line = stripVTControlCharacters(error === '' ? name : `${name}: ${error}`).replace(/\s+/g, ' ');
  return line.trim().slice(0, MOST_CHARACTERS);
}

/** Reads the report of vitestReporter.mjs. The tests of the other suite don't count, although Vitest calls them skipped. */
export function vitestTally({ tests, errors }, suite) {
  const own = tests.filter(({ tags }) => tags.includes('long') === (suite === 'long'));
  const withState = (...states) => own.filter(({ state }) => states.includes(state));
  return tallyOf(
    withState('passed').length,
    [...withState('failed', 'pending'), ...errors].map(({ name, error }) => failureLine(name, error)),
    withState('skipped').map(({ note }) => note ?? NO_REASON),
  );
}

/** Lists the tests of Playwright's JSON report, once for each project. */
export const testsIn = ({ suites = [], specs = [] }) => [
  ...suites.flatMap(testsIn),
  ...specs.flatMap(({ file, line, title, tests }) =>
    tests.map((test) => ({ ...test, file, name: `[${test.projectName}] ${file}:${line} ${title}` })),
  ),
];

/** Reads Playwright's JSON report. A test that passed only at its second try has failed. So has an error outside the tests. */
export function playwrightTally(report) {
  const withStatus = (...statuses) => testsIn(report).filter(({ status }) => statuses.includes(status));
  return tallyOf(
    withStatus('expected').length,
    [
      ...withStatus('unexpected', 'flaky').map(({ name, results }) => failureLine(name, results[0]?.error?.message)),
      ...report.errors.map(({ message }) => failureLine('Playwright', message)),
    ],
    withStatus('skipped').map(
      ({ annotations }) => annotations.find(({ type }) => type === 'skip')?.description ?? NO_REASON,
    ),
  );
}

export function labsTally({ passed, faults }) {
  return tallyOf(
    passed,
    faults.map(({ name }) => failureLine('labs', name)),
  );
}

export function sumOf(tallies) {
  return tallyOf(
    tallies.reduce((total, { passed }) => total + passed, 0),
    tallies.flatMap(({ failures }) => failures),
    tallies.flatMap(({ skips }) => skips),
  );
}

/** Each reason for a skip once, the first failures, and then the counts. */
export function closingLines({ passed, failures, skips }) {
  const reasons = [...new Set(skips)].map((reason) => {
    return `${skips.filter((one) => one === reason).length} skipped: ${reason}`;
  });
  return [
    ...reasons,
    ...failures.slice(0, MOST_FAILURES).map((failure) => `FAILED ${failure}`),
    `${passed} passed, ${failures.length} failed${skips.length > 0 ? `, ${skips.length} skipped` : ''}`,
  ];
}
