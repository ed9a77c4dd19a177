// Parses a script's text and runs it in the background. Only the newest text counts: a new one drops the run of the last.
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { parse, type ScenarioError } from '../../scenario/parse.ts';
import type { LinesProgress } from '../../wire/lines.ts';
import type { LinesReply } from '../../wire/protocol.ts';
import { type FindExamples, mayNeedExamples } from '../../wording/scenario/advice.ts';

/** A typed text is checked when the user has paused for this long. */
export const TYPING_PAUSE_MS = 300;
/** Progress is reported this often, so a quick run has none. */
const PROGRESS_INTERVAL_MS = 400;

/** What is known about one text. */
export type ScriptCheck = { readonly text: string } & (
  | {
      readonly kind: 'errors';
      readonly errors: readonly ScenarioError[];
      readonly findExamples?: FindExamples | undefined;
    }
  /** The text has JavaScript that the user hasn't allowed yet. */
  | { readonly kind: 'code'; readonly scenario: Scenario }
  | { readonly kind: 'running'; readonly scenario: Scenario; readonly progress: Pick<LinesProgress, 'at' | 'line'> }
  /** The worker couldn't run it. */
  | { readonly kind: 'refused'; readonly reason: string }
  | { readonly kind: 'ran'; readonly scenario: Scenario; readonly run: LinesReply }
);

export type FinishedCheck = Extract<ScriptCheck, { kind: 'ran' }>;

/** A string result is an error message, and null means that the run was dropped. */
export type RunLines = (
  scenario: Scenario,
  options: { signal: AbortSignal; onProgress: (progress: Pick<LinesProgress, 'step' | 'at' | 'line'>) => void },
) => Promise<LinesReply | string | null>;

export interface Checker {
  /** The latest check. It may be that of an earlier text. */
  readonly store: StoreApi<ScriptCheck | null>;
  /** Resolves when the text is checked or dropped. A text that has been asked for last isn't run again. */
  check(text: string): Promise<void>;
  /** Drops the run in progress, and forgets which text was asked for. */
  cancel(): void;
}

export function createChecker(runLines: RunLines, mayRun: (scenario: Scenario) => boolean): Checker {
  const store = createStore<ScriptCheck | null>()(() => null);
  let latest: { readonly text: string; readonly abort: AbortController; readonly done: Promise<void> } | null = null;

  async function run(text: string, signal: AbortSignal): Promise<void> {
    const publish = (result: ScriptCheck): void => {
      if (!signal.aborted) store.setState(result, true);
    };
    await Promise.resolve(); // so that `latest` is set before a listener can ask again
    const parsed = parse(text);
    if (!parsed.ok) {
      const { errors } = parsed;
      // If the download fails, the messages list keywords in place of examples.
      const examples = errors.some(mayNeedExamples)
        ? await import('../../faq/scriptExamples.ts').catch(() => null)
        : null;
      return publish({ text, kind: 'errors', errors, findExamples: examples?.findExamples });
    }
    const { scenario } = parsed;
    if (!mayRun(scenario)) return publish({ text, kind: 'code', scenario });
    let reportedAt = performance.now();
    const reply = await runLines(scenario, {
      signal,
      onProgress(progress) {
        if (performance.now() - reportedAt < PROGRESS_INTERVAL_MS) return;
        reportedAt = performance.now();
        publish({ text, kind: 'running', scenario, progress });
      },
    });
    if (typeof reply === 'string') publish({ text, kind: 'refused', reason: reply });
    else if (reply) publish({ text, kind: 'ran', scenario, run: reply });
  }

  function check(text: string): Promise<void> {
    if (latest?.text === text) return latest.done;
    cancel();
    const abort = new AbortController();
    latest = { text, abort, done: run(text, abort.signal) };
    return latest.done;
  }

  function cancel(): void {
    latest?.abort.abort();
    latest = null;
  }

  return { store, check, cancel };
}
