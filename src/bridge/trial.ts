// One run of somebody's program, from its start to its verdict. Its trace is judged like every other recording.
import type { Tick } from '../model/ids.ts';
import type { Trouble } from '../model/program.ts';
import type { RecordingInfo } from '../model/recording.ts';
import { atOnce } from '../recordings/import/importer.ts';
import { open } from '../recordings/import/open.ts';
import { examine } from '../recordings/replay/examine.ts';
import { inEnglish } from '../translations/translate.ts';
import { troubleText } from '../wording/program.ts';
import type { Activity } from './agenda.ts';
import type { Result } from './clients.ts';
import { type Cluster, createCluster, type Deed } from './cluster.ts';
import { direct } from './director.ts';
import { finalReads } from './finalReads.ts';
import { messageFaults } from './nemesis.ts';
import { hasRestarts, type Plan } from './plan.ts';
import type { Launch } from './program.ts';

export interface Trial {
  readonly trace: string;
  readonly info: RecordingInfo;
  readonly trouble: Trouble | null;
  /** Without the final reads. */
  readonly operations: number;
  readonly succeeded: number;
  /** The faults and requests, and when they ended. As a scenario, they repeat a run on virtual time. */
  readonly deeds: readonly Deed[];
  readonly endedAt: Tick;
  /** In ms, how much later than planned the tester acted on average. It's 0 on virtual time. */
  readonly lateness: Tick;
}

/** How far a run has come. */
export type Progress = Pick<Trial, 'operations' | 'succeeded'> & { readonly at: Tick };

/** `onProgress` is called once a second of real time. */
export async function runTrial(
  launch: Launch,
  plan: Plan,
  onProgress: (now: Progress) => void = () => {},
): Promise<Trial> {
  const { scenario, isVirtual, isExponential } = plan;
  const { setup, script, title } = scenario;
  const cluster = createCluster(launch, { setup, isVirtual, isExponential, hasRestarts: hasRestarts(script) });
  const { agenda, trace, clients, deeds } = cluster;
  const servers = [...cluster.servers.values()];
  let end: Progress | null = null;
  const progress = (): Progress => ({ at: Math.floor(agenda.now()), ...tally(clients.results) });

  function* course(): Activity {
    if (plan.messageFaults.length > 0) agenda.begin(messageFaults(cluster, plan.messageFaults, () => end === null));
    yield* direct(cluster, script, plan.limit);
    end = progress();
    // A short script may well have no success. The final reads tell whether the cluster works.
    if (end.operations >= MANY && end.succeeded === 0) cluster.fail(nothingSucceeded(clients.results));
    else yield* finalReads(cluster);
    agenda.stop();
  }

  /** In real time, a run ends soon after a rule is broken. Judging holds up all messages, so the pauses between verdicts double. */
  function* earlyVerdicts(): Activity {
    for (let time = FIRST_VERDICT; ; time *= 2) {
      yield time - agenda.now();
      if (judged(trace.text()).firstWrong) agenda.stop();
    }
  }

  const busy = () => servers.map((server) => server.busy()).find((work) => work !== null) ?? null;
  const watch = setInterval(() => {
    for (const server of servers) server.watch();
    onProgress(progress());
  }, 1000);
  try {
    trace.write('trace', { version: 2, test: title || `seed ${setup.seed}`, seed: setup.seed, by: 'run' });
    await startAll(cluster, isVirtual);
    agenda.begin(course());
    if (!isVirtual) agenda.begin(earlyVerdicts());
    await agenda.run(busy);
  } finally {
    clearInterval(watch);
    for (const server of servers) server.end();
  }
  const trouble = cluster.trouble();
  const verdict = trouble && {
    e: 'verdict',
    verdict: 'fail',
    message: inEnglish(() => troubleText(trouble)),
    said: [],
  };
  const text = trace.text() + (verdict ? `${JSON.stringify(verdict)}\n` : '');
  const { at: endedAt, ...counts } = end ?? progress();
  return { trace: text, info: judged(text), trouble, ...counts, deeds, endedAt, lateness: agenda.lateness() };
}

/** In ms. */
const FIRST_VERDICT = 5000;

/** Of so many operations, a cluster that works answers some. */
const MANY = 30;

async function startAll({ servers, trouble }: Cluster, isVirtual: boolean): Promise<void> {
  for (const server of servers.values()) {
    if (!trouble()) server.boot();
    // One after the other, so that the order of their first messages is always the same.
    if (isVirtual) await server.busy();
  }
  for (const server of servers.values()) if (!trouble()) await server.busy();
}

const tally = (results: readonly Result[]) => ({
  operations: results.length,
  succeeded: results.filter(({ hasSucceeded }) => hasSucceeded).length,
});

function nothingSucceeded(results: readonly Result[]): Trouble {
  const counts = new Map<string | null, number>();
  for (const { error } of results) counts.set(error, (counts.get(error) ?? 0) + 1);
  const [commonest = null] = [...counts].sort((a, b) => b[1] - a[1])[0] ?? [];
  return { code: 'nothing-succeeded', operations: results.length, commonest };
}

function judged(trace: string): RecordingInfo {
  const opening = open('run');
  opening.push(new TextEncoder().encode(trace));
  return atOnce(examine(opening)).info;
}
