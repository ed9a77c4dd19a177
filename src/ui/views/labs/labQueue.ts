// A queue of lab tests that a background worker runs, even while the user is on another page.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { LAB_SEEDS, testsDetecting } from '../../../content/bugs/found.ts';
import type { Lab } from '../../../content/labs/lab.ts';
import { labScenario } from '../../../content/labs/labScenario.ts';
import type { BugId } from '../../../model/scenario/setup.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import { count } from '../../../wording/text/richText.ts';
import { openArea } from '../../app/areas.ts';
import { backgroundEngine, session } from '../../app/pageSession.ts';
import { notify } from '../../session/notices.ts';
import {
  addLabRun,
  emptyLabResult,
  type LabResult,
  labFailureOf,
  passFailCountText,
  sumLabResults,
} from '../../sideRuns/labResults.ts';
import { selectArea } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { showArea } from '../../store/view.ts';

/** The state of the lab tests' view, which is kept while the view is closed. */
export interface LabsState {
  /** Each test runs on the seeds from 1 to this number. */
  readonly seeds: number;
  /** The bug that every server has in all runs; null for correct Raft. */
  readonly bug: BugId | null;
  /** The results by test id. A test that never ran has no entry. */
  readonly results: Readonly<Record<string, LabResult>>;
  /** The tests that still have to run. The first is running now. */
  readonly queue: readonly Lab[];
  /** The ids of the tests queued since the queue was last empty. */
  readonly requested: readonly string[];
  /** The search text; '' shows all tests. */
  readonly query: string;
  /** The names of the expanded suites. */
  readonly open: readonly string[];
  /** The message for screen readers, set when all tests have finished or stopped. */
  readonly announcement: string;
}

export const MAX_LAB_SEED_COUNT = 1000;

const labsStore = createStore<LabsState>()(() => ({
  seeds: 20,
  bug: null,
  results: {},
  queue: [],
  requested: [],
  query: '',
  open: [verbatim`Raft 2A (3A since 2024)`],
  announcement: '',
}));

/** Selects a part of the lab tests' state. */
export function useLabs<T>(selector: (state: LabsState) => T): T {
  return useStore(labsStore, selector);
}

/** Tests that are already queued keep their old number of seeds. */
export function setLabSeedCount(seeds: number): void {
  labsStore.setState({ seeds: Math.min(MAX_LAB_SEED_COUNT, Math.max(1, Math.floor(seeds) || 1)) });
}

/** Switches the bug, stops all tests and clears their results. */
export function setLabBug(bug: BugId | null): void {
  stopLabTests(labsStore.getState().queue);
  labsStore.setState({ bug, results: {}, announcement: '' });
}

/** Sets the search text that filters the lab tests. */
export function setLabQuery(query: string): void {
  labsStore.setState({ query });
}

/** Expands or collapses a suite of lab tests. */
export function toggleSuite(suite: string): void {
  labsStore.setState(({ open }) => ({
    open: open.includes(suite) ? open.filter((one) => one !== suite) : [...open, suite],
  }));
}

/** Incremented when the running test is stopped, so that its result is ignored. */
let runId = 0;
let working = false;

/** Adds the tests to the queue and clears their earlier results. */
export function runLabTests(labs: readonly Lab[]): void {
  labsStore.setState(({ queue, results, seeds, requested }) => {
    const more = labs.filter((lab) => !queue.includes(lab));
    const fresh = Object.fromEntries(more.map(({ id }) => [id, emptyLabResult(seeds)]));
    const before = queue.length === 0 ? [] : requested;
    return {
      queue: [...queue, ...more],
      results: { ...results, ...fresh },
      requested: [...before, ...more.map(({ id }) => id)],
      announcement: '',
    };
  });
  if (!working) void drainQueue();
}

/** Removes the tests from the queue. The result of their current run is ignored. */
export function stopLabTests(labs: readonly Lab[]): void {
  const { queue, results, requested } = labsStore.getState();
  const stopped = queue.filter((lab) => labs.includes(lab));
  if (stopped.length === 0) return;
  if (stopped[0] === queue[0]) runId++;
  const left = queue.filter((lab) => !stopped.includes(lab));
  const cut: Record<string, LabResult> = { ...results };
  for (const { id } of stopped) {
    const { passed, failed } = results[id] ?? emptyLabResult(0);
    cut[id] = { ...(results[id] ?? emptyLabResult(0)), wanted: passed + failed };
  }
  const totals = passFailCountText(sumLabResults(requested.map((id) => cut[id]))) || t`No tests were run`;
  labsStore.setState({ queue: left, results: cut, ...(left.length === 0 && { announcement: t`Stopped. ${totals}.` }) });
}

/** Runs the queued tests, seed by seed, until the queue is empty. */
async function drainQueue(): Promise<void> {
  working = true;
  for (let [lab] = labsStore.getState().queue; lab; [lab] = labsStore.getState().queue) await runOne(lab);
  working = false;
}

async function runOne(lab: Lab): Promise<void> {
  const mine = runId;
  const { bug, results } = labsStore.getState();
  const { wanted } = results[lab.id] ?? emptyLabResult(0);
  for (let seed = 1; seed <= wanted; seed++) {
    const scenario = labScenario(lab, seed, bug);
    const began = performance.now();
    const reply = await backgroundEngine.trial(scenario);
    if (mine !== runId) return;
    const failure = labFailureOf(scenario, reply, lab.longest);
    const wallMs = performance.now() - began;
    labsStore.setState((state) => {
      const result = addLabRun(state.results[lab.id] ?? emptyLabResult(wanted), failure, wallMs);
      return { results: { ...state.results, [lab.id]: result } };
    });
  }
  labsStore.setState((state) => {
    const queue = state.queue.slice(1);
    if (queue.length > 0) return { queue };
    const done = sumLabResults(state.requested.map((id) => state.results[id]));
    return { queue, announcement: t`${count(state.requested.length, 'test')}: ${passFailCountText(done)}` };
  });
  if (labsStore.getState().queue.length === 0) notifyIfAway();
}

/** Shows a notification that the tests have finished, if the user is on another page. */
function notifyIfAway(): void {
  if (selectArea(pageStore.getState()) === 'test') return;
  const { requested, results, announcement } = labsStore.getState();
  const { failed } = sumLabResults(requested.map((id) => results[id]));
  notify(pageStore, {
    tone: failed > 0 ? 'warning' : 'info',
    title: announcement,
    detail: failed > 0 ? t`Each failure links to the moment it happened.` : '',
    action: { label: t`Show the results`, run: () => void openArea('test') },
  });
}

/** Whether the lab test is known to fail with this bug. */
export function labFindsBug(bug: BugId | null, { id }: Lab): boolean {
  return bug !== null && testsDetecting(bug)?.some(({ test }) => test === id) === true;
}

/** Opens the moment at which a lab test fails with the chosen bug. */
export async function showLabFailure(lab: Lab): Promise<void> {
  const { bug } = labsStore.getState();
  for (let seed = 1; seed <= LAB_SEEDS; seed++) {
    const scenario = labScenario(lab, seed, bug);
    const link = labFailureOf(scenario, await backgroundEngine.trial(scenario), lab.longest)?.link;
    if (link) {
      location.hash = link;
      return;
    }
  }
}

/** Loads and plays a lab test, on its first failed seed or else on seed 1. */
export async function watchLabTest(lab: Lab): Promise<void> {
  const { bug, results } = labsStore.getState();
  const seed = results[lab.id]?.failures[0]?.seed ?? 1;
  await session.load(labScenario(lab, seed, bug));
  if (pageStore.getState().fault !== null) return;
  showArea('play');
  session.setSpeed(Math.max(pageStore.getState().speed, 1 / 20));
  session.play();
}
