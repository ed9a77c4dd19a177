// What the engine does beside the run that is shown: it opens recordings, runs trials, exports, compares and searches for bugs.
import { clustersIn, excerptOf } from '../recordings/clusterLogs/clusters.ts';
import type { LogFile } from '../recordings/clusterLogs/logFile.ts';
import { UnreadableFile } from '../recordings/import/importer.ts';
import { openTogether, type Together } from '../recordings/import/openTogether.ts';
import { openRun } from '../recordings/replay/openRun.ts';
import type { Reply, Request } from '../wire/protocol.ts';
import { firstDifference } from './compare.ts';
import { exportRun } from './exportRun.ts';
import { budgetOf, type Clock, failed, mistake, needsTools, type Run, type ToolRequest } from './run.ts';
import { createSearcher } from './search/searchSlice.ts';
import { seek } from './timeline/timeline.ts';
import { judge, reportTrial } from './trial.ts';

/** A run with its tools, which answers every request and never throws. */
export interface Engine {
  readonly handle: (request: Request) => Reply;
}

export function withTools(run: Run, clock: Clock = null): Engine {
  const searchSlice = createSearcher(clock);
  /** A file that is being read. */
  let file: (Together & { work: ReturnType<typeof openRun> | null }) | null = null;
  /** The logs of a cluster that were opened last. */
  let logs: readonly LogFile[] = [];

  function carryOut(request: ToolRequest): Reply {
    switch (request.type) {
      case 'read':
        if (!file || (request.isFirst && !request.joins)) file = { ...openTogether(request.name), work: null };
        else if (request.isFirst) file.add(request.name);
        file.push(request.piece);
        return { type: 'reading', share: 0 };
      case 'open':
        return openFile(request);
      case 'excerpt': {
        const log = logs.find(({ name }) => name === request.file);
        return log ? { type: 'excerpt', excerpt: excerptOf(log, request.line) } : failed({ code: 'no-file' });
      }
      case 'trial':
        return reportTrial(request.scenario, request.data);
      case 'judge':
        return { type: 'judged', judgement: judge(request.operations) };
      case 'export':
        return { type: 'exported', text: exportRun(request) };
      case 'compare':
        return { type: 'compared', difference: firstDifference(request) };
      case 'search':
        return searchSlice(request);
    }
  }

  function openFile({ corrections, cursor, budgetMs }: Extract<Request, { readonly type: 'open' }>): Reply {
    if (!file) return failed({ code: 'no-file' });
    const sorted = file.work ? null : file.sort();
    if (sorted && sorted.logs.length > 0) {
      [file, logs] = [null, sorted.logs];
      return { type: 'clusters', report: { clusters: clustersIn(logs), leftOut: sorted.leftOut } };
    }
    file.work ??= openRun(file.first, corrections);
    const more = budgetOf(clock, budgetMs);
    let next = file.work.next();
    while (!next.done && more()) next = file.work.next();
    if (!next.done) return { type: 'reading', share: next.value };
    [file, logs] = [null, []];
    const { timeline, info } = next.value;
    seek(timeline, cursor ?? { step: (info.explanation ?? info.firstWrong ?? info.findings[0])?.step ?? 0 });
    return { type: 'opened', info, frame: run.showRecording(timeline) };
  }

  return {
    handle(request) {
      if (!needsTools(request)) return run.handle(request);
      try {
        return carryOut(request);
      } catch (error) {
        if (!(error instanceof UnreadableFile)) return mistake(error);
        const name = file?.name ?? '';
        file = null;
        return failed({ code: 'unreadable-file', name, problem: error.problem });
      }
    },
  };
}
