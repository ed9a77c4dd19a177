// Runs the dots of a chart on all cores. They're kept while the reader looks at one of the runs.
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { type Dot, rowLabels } from '../../model/measure/measurement.ts';
import { nextTurn } from '../../model/measure/turns.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { rowScenario } from '../../scenario/rows.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { fetchJobData } from '../app/pageSession.ts';
import { reasonOf } from '../workers/background.ts';
import { type WorkerPool, workerPool } from '../workers/pool.ts';

export interface ChartState {
  /** The scenario that the dots are from. */
  readonly scenario: Scenario | null;
  /** The dots of each row, in no order. */
  readonly rows: readonly (readonly Dot[])[];
  readonly status: 'running' | 'stopped' | 'done';
  /** The error message if a worker failed. */
  readonly problem: string;
}

export interface ChartRuns {
  readonly store: StoreApi<ChartState>;
  /** Runs the seeds from 1 to `runs` in each row. It keeps the dots that it has of the same text. */
  start(scenario: Scenario, runs: number): void;
  /** Hands out no more runs until `resume`. Those that have begun still arrive, so no seed is skipped. */
  stop(): void;
  resume(): void;
  /** Hands out no more runs until the next `start`. */
  leave(): void;
}

interface Row {
  readonly scenario: Scenario;
  asked: number;
  done: number;
  steps: number;
  dots: readonly Dot[];
}

interface Work {
  readonly text: string;
  readonly rows: readonly Row[];
  readonly data: Promise<JobData> | null;
  /** For each row. */
  runs: number;
  isStopped: boolean;
}

/** New dots are drawn at most this often, in wall ms, so that drawing takes little from the runs. */
const DRAW_INTERVAL_MS = 200;

const EMPTY: ChartState = { scenario: null, rows: [], status: 'running', problem: '' };

const isDone = ({ rows, runs }: Work): boolean => rows.every(({ done }) => done >= runs);

export function createChartRuns(pool: WorkerPool): ChartRuns {
  const store = createStore<ChartState>()(() => EMPTY);
  let runningTurns = 0;
  let work: Work | null = null;
  let isShown = false;
  let latest: { readonly scenario: Scenario; readonly runs: number } | null = null;
  let timer: ReturnType<typeof setTimeout> | null = null;

  function publish(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    if (!work) return;
    const { rows, runs, isStopped } = work;
    store.setState({
      rows: rows.map(({ dots }) =>
        dots.some(({ seed }) => seed > runs) ? dots.filter(({ seed }) => seed <= runs) : dots,
      ),
      status: isDone(work) ? 'done' : isStopped ? 'stopped' : 'running',
    });
  }

  function handOut(): void {
    while (work && isShown && !work.isStopped && runningTurns < pool.size) {
      const turn = nextTurn(work.rows, work.runs);
      if (!turn) return;
      const row = work.rows[turn.row] as Row;
      row.asked += turn.count;
      const seeds = Array.from({ length: turn.count }, (_, i) => turn.from + i + 1);
      void runTurn(work, row, seeds);
    }
  }

  async function runTurn(mine: Work, row: Row, seeds: readonly number[]): Promise<void> {
    runningTurns++;
    const data = await mine.data;
    const reply = await pool.ask({ type: 'measure', scenario: row.scenario, seeds, ...(data && { data }) });
    runningTurns--;
    if (mine === work && reply.type === 'measured') {
      row.dots = [...row.dots, ...reply.dots];
      row.done += seeds.length;
      row.steps += reply.dots.reduce((sum, { steps }) => sum + steps, 0);
      const isFirst = store.getState().rows.every((dots) => dots.length === 0);
      if (isFirst || isDone(mine)) publish();
      else timer ??= setTimeout(publish, DRAW_INTERVAL_MS);
    } else if (mine === work) {
      setStopped(true);
      work = null; // These seeds are lost, so the next start begins anew.
      store.setState({ problem: reasonOf(reply) });
    }
    handOut();
  }

  function start(scenario: Scenario, runs: number): void {
    const text = scenarioSourceText(scenario);
    if (work?.text !== text) {
      const rows = rowLabels(scenario).map(
        (_, row): Row => ({ scenario: rowScenario(scenario, row), asked: 0, done: 0, steps: 0, dots: [] }),
      );
      work = { text, rows, data: fetchJobData(scenario), runs, isStopped: false };
      store.setState({ ...EMPTY, rows: rows.map(({ dots }) => dots) }, true);
    }
    work.isStopped &&= runs === work.runs;
    work.runs = runs;
    isShown = true;
    latest = { scenario, runs };
    store.setState({ scenario });
    publish();
    handOut();
  }

  function setStopped(isStopped: boolean): void {
    if (work) work.isStopped = isStopped;
    publish();
  }

  function resume(): void {
    setStopped(false);
    if (latest) start(latest.scenario, latest.runs);
  }

  function leave(): void {
    isShown = false;
  }

  return { store, start, stop: () => setStopped(true), resume, leave };
}

export const chartRuns: ChartRuns = createChartRuns(workerPool);
