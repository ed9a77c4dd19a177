// Runs slow jobs, such as whole scenarios and linearizability checks, in the pool's workers so that playback continues.

import type { StepIndex, Tick } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Operation } from '../../model/kv/operation.ts';
import type { DotDetails } from '../../model/measure/measurement.ts';
import type { RuleCallResult, UserRuleId } from '../../model/raft/userRule.ts';
import type { ClipCues, FoundClip } from '../../model/scenario/clip.ts';
import type { FlatRun } from '../../model/scenario/flatRun.ts';
import type { FoundMoment } from '../../model/scenario/foundMoment.ts';
import type { GoalWarning } from '../../model/scenario/lessonReview.ts';
import type { Moment } from '../../model/scenario/moment.ts';
import type { PuzzleReview } from '../../model/scenario/puzzleReview.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { StopReplay } from '../../model/scenario/stopReplay.ts';
import { t } from '../../translations/translate.ts';
import type { LinesProgress } from '../../wire/lines.ts';
import type {
  EngineRequest,
  ExportFormat,
  LinearizabilityResult,
  LinesReply,
  TrialReply,
} from '../../wire/protocol.ts';
import { workerPool } from './pool.ts';
import { type RemoteReply, replyErrorText } from './remote.ts';

/** An abandoned run of a script keeps its worker for at most this long. */
const LINES_SLICE_MS = 50;

interface LineRunOptions {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: LinesProgress) => void;
}

export function createBackgroundEngine(jobData: (scenario: Scenario) => Promise<JobData> | null) {
  /** Adds the data of the scenario's job. Replies can overtake each other, so a view must ignore those that it no longer wants. */
  async function ask(request: EngineRequest): Promise<RemoteReply> {
    const data = 'scenario' in request ? await jobData(request.scenario) : null;
    return workerPool.ask({ ...request, ...(data && { data }) });
  }

  return {
    /** Runs a parsed scenario to its end, for the result of each line. A string is an error message, and null means aborted. */
    async runLines(
      scenario: Scenario,
      { signal, onProgress }: LineRunOptions = {},
    ): Promise<LinesReply | string | null> {
      const data = await jobData(scenario);
      return workerPool.withWorker(async (askWorker) => {
        let request: EngineRequest = { type: 'lines', scenario, budgetMs: LINES_SLICE_MS, ...(data && { data }) };
        while (!signal?.aborted) {
          const reply = await askWorker(request);
          if (signal?.aborted) break;
          if (reply.type !== 'linesProgress') return reply.type === 'lineResults' ? reply : reasonOf(reply);
          onProgress?.(reply);
          request = { type: 'moreLines', budgetMs: LINES_SLICE_MS };
        }
        return null;
      });
    },
    /** Tries other moves at a lesson's goals. Null if that was aborted, or the worker couldn't do it. */
    async reviewGoals(scenario: Scenario, signal: AbortSignal): Promise<readonly GoalWarning[] | null> {
      const data = await jobData(scenario);
      return workerPool.withWorker(async (askWorker) => {
        let request: EngineRequest = { type: 'goals', scenario, budgetMs: LINES_SLICE_MS, ...(data && { data }) };
        while (!signal.aborted) {
          const reply = await askWorker(request);
          if (signal.aborted || reply.type !== 'goalReview') break;
          if (reply.warnings) return reply.warnings;
          request = { type: 'moreGoals', budgetMs: LINES_SLICE_MS };
        }
        return null;
      });
    },
    /** Runs a scenario to its end. A string result is an error message. */
    async trial(scenario: Scenario, budgetMs?: number): Promise<TrialReply | string> {
      const reply = await ask({ type: 'trial', scenario, ...(budgetMs && { budgetMs }) });
      return reply.type === 'trialled' ? reply : reasonOf(reply);
    },
    /** Finds the stop or caption that has these words. A string result is an error message. */
    async findMoment(scenario: Scenario, words: string | undefined): Promise<FoundMoment | string> {
      const reply = await ask({ type: 'findMoment', scenario, ...(words !== undefined && { words }) });
      if (reply.type !== 'foundMoment') return reasonOf(reply);
      return reply.result.ok ? reply.result.moment : t`The run doesn’t reach this moment.`;
    },
    /** Runs the clip of an answer. A string result is an error message. */
    async findClip({ scenario, from, stops }: ClipCues & { readonly scenario: Scenario }): Promise<FoundClip | string> {
      const reply = await ask({ type: 'findClip', scenario, cues: { from, stops } });
      return reply.type === 'foundClip' ? reply.clip : reasonOf(reply);
    },
    /** Runs the scenario of a dot again, for its terms. A string result is an error message. */
    async dotDetails(scenario: Scenario): Promise<DotDetails | string> {
      const reply = await ask({ type: 'dotDetails', scenario });
      return reply.type === 'dotDetails' ? reply.details : reasonOf(reply);
    },
    /** Replays a student's moves up to a lesson's question or goal. A string result is an error message. */
    async replayToStop(scenario: Scenario, stop: number, budgetMs: number): Promise<StopReplay | string> {
      const reply = await ask({ type: 'replayToStop', scenario, stop, budgetMs });
      return reply.type === 'replayedToStop' ? reply.replay : reasonOf(reply);
    },
    /** Replays the moves that have won a puzzle on correct Raft. A string result is an error message. */
    async reviewPuzzle(scenario: Scenario, stop: number): Promise<PuzzleReview | null | string> {
      const reply = await ask({ type: 'reviewPuzzle', scenario, stop });
      return reply.type === 'reviewedPuzzle' ? reply.review : reasonOf(reply);
    },
    /** Lists a run's commands. Null if they alone don't repeat the run. A string result is an error message. */
    async flatten(
      scenario: Scenario,
      shown: Moment,
      until: Tick,
      awaitsAnswers: boolean,
    ): Promise<FlatRun | null | string> {
      const reply = await ask({ type: 'flatten', scenario, shown, until, awaitsAnswers });
      return reply.type === 'flattened' ? reply.run : reasonOf(reply);
    },
    /** Exports a run up to a step in another tool's format. Returns null on failure. */
    async exported(scenario: Scenario, format: ExportFormat, until: StepIndex): Promise<string | null> {
      const reply = await ask({ type: 'export', scenario, format, until });
      return reply.type === 'exported' ? reply.text : null;
    },
    /** Finds the first difference between two runs up to time `until`. A string result is an error message. */
    async compare(scenario: Scenario, other: Scenario, until: Tick) {
      const reply = await ask({ type: 'compare', scenario, other, until });
      return reply.type === 'compared' ? reply : reasonOf(reply);
    },
    /** Calls the user's code for a rule once for each argument list. A string result is an error message. */
    callRule: (
      rule: UserRuleId,
      code: string,
      calls: readonly (readonly unknown[])[],
    ): Promise<readonly RuleCallResult[] | string> =>
      ask({ type: 'callRule', rule, code, calls }).then((reply) =>
        reply.type === 'called' ? reply.results : reasonOf(reply),
      ),
    /** Checks the clients' operations, in call order, for linearizability. A string result is an error message. */
    judge: (operations: readonly Operation[]): Promise<LinearizabilityResult | string> =>
      ask({ type: 'judge', operations }).then((reply) => (reply.type === 'judged' ? reply.judgement : reasonOf(reply))),
  };
}

/** Returns the error message for a reply that isn’t the expected one. */
export function reasonOf(reply: RemoteReply): string {
  return replyErrorText(reply) ?? t`The engine gave an unexpected answer (${reply.type}).`;
}
