// What the engine does beside the run that is shown: it opens recordings, runs trials, exports, compares and searches for bugs.
import { UnreadableFile } from '../recordings/import/importer.ts';
import { open } from '../recordings/import/open.ts';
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
  let file: {
    readonly name: string;
    readonly opening: ReturnType<typeof open>;
    work: ReturnType<typeof openRun> | null;
  } | null = null;

  function carryOut(request: ToolRequest): Reply {
    switch (request.type) {
      case 'read':
        if (request.isFirst || !file) file = { name: request.name, opening: open(request.name), work: null };
        file.opening.push(request.piece);
        return { type: 'reading', share: 0 };
      case 'open':
        return openFile(request);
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
    file.work ??= openRun(file.opening, corrections);
    const more = budgetOf(clock, budgetMs);
    let next = file.work.next();
    while (!next.done && more()) next = file.work.next();
    if (!next.done) return { type: 'reading', share: next.value };
    file = null;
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
