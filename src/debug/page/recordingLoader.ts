// Opens a recording of another Raft implementation: sends the file to the engine in chunks, and shows its run.

import type { StepIndex } from '../../model/base/ids.ts';
import type { RecordedRun } from '../../model/recordedRun.ts';
import type { Cursor } from '../../model/scenario/scenario.ts';
import { later, t } from '../../translations/translate.ts';
import { applyFrame } from '../../ui/session/applyFrame.ts';
import { notify } from '../../ui/session/notices.ts';
import { SEEK_SLICE_MS } from '../../ui/session/requests.ts';
import { restoreRun } from '../../ui/session/restore.ts';
import type { Session } from '../../ui/session/session.ts';
import { areaOfScreen, screenWithoutSheet, withoutPresentation } from '../../ui/store/screen.ts';
import { selectLogsReport, selectRecordingStep } from '../../ui/store/selectors.ts';
import { BLANK_SCENARIO, type PageState } from '../../ui/store/store.ts';
import { showArea } from '../../ui/store/view.ts';
import type { RemoteReply } from '../../ui/workers/remote.ts';
import type { FrameReply } from '../../wire/protocol.ts';
import { setFindingWording } from '../../wording/problems/recordedFinding.ts';
import type { LogExcerpt } from '../clusterLogs/report.ts';
import { findingDetail, findingTitle } from '../findings/findings.ts';
import { fileProblemText } from '../importers/fileProblemTexts.ts';
import {
  CHOSEN_RUN_KEY,
  type FieldCorrections,
  type Finding,
  type FindingOrClue,
  hasImpliedLogs,
  hasUnexplainedFailure,
  problemsOf,
  type RecordingInfo,
} from '../recording/recording.ts';
import type { DebugReply, DebugRequest } from '../worker/protocol.ts';
import { selectRecording } from './debugState.ts';

/** The part of a `File` that is needed. */
export type RecordingFile = Pick<File, 'name' | 'size' | 'slice'>;

export interface OpenRecordingOptions {
  /** The moment to show; default: where the first rule was broken, or else at the first hint. */
  readonly cursor?: Cursor;
  readonly corrections?: FieldCorrections;
  /** Files chosen together with the main file. They are used only if they are cluster logs. */
  readonly others?: readonly RecordingFile[];
}

type Reply = DebugReply | RemoteReply;

/** The file is sent to the engine in chunks of this size. */
const CHUNK_BYTES = 1 << 18;
/** How long the engine works on a file before it reports progress. */
const SLICE_MS = 100;

/** The files that the user opened last, and the page's state when the user left them. */
interface LastOpened {
  readonly file: RecordingFile;
  readonly options: OpenRecordingOptions;
  left: PageState | null;
}

export function createRecordingLoader(session: Session) {
  const { store, pause } = session;
  const { requests, onOpened } = session.connectRecordings({ cancel, restore, leave, reopen });
  const { askSequence, begin, refuse } = requests;
  const { getState, setState } = store;
  /** The open recording's file. It stays set while the simulator continues the recording. */
  let shown: { readonly file: RecordingFile; readonly corrections: FieldCorrections } | null = null;
  /** The id of the newest `open` call. Older calls stop when they see a newer id. */
  let latest = 0;
  let last: LastOpened | null = null;
  setFindingWording({
    title: ({ facts }: Finding) => findingTitle(facts.code),
    detail: (one: Finding) => findingDetail(one),
  });

  const ask = <T>(request: DebugRequest, receive: (reply: Reply) => T): Promise<T> =>
    requests.ask(
      () => ({ type: 'debug', request }),
      (reply) => receive(reply.type === 'debug' ? (reply.reply as DebugReply) : reply),
    );

  /** Changes what Debug has open. The screen follows, unless the user has gone to another area. */
  function update(fields: Partial<PageState>): void {
    const next = { ...getState(), ...fields };
    const isInDebug = areaOfScreen(withoutPresentation(next.screen)) === 'debug';
    setState(isInDebug ? { ...fields, screen: screenWithoutSheet(next) } : fields);
  }

  /** Opens a file in the Debug area. */
  function show(file: RecordingFile, options: OpenRecordingOptions): Promise<void> {
    last = { file, options, left: null };
    showArea('debug', store);
    return reopen(null);
  }

  function leave(state: PageState): void {
    if (last) last.left = state;
  }

  async function reopen(step: StepIndex | null): Promise<void> {
    if (!last) return;
    const { file, options, left } = last;
    if (left && (step === null || step === selectRecordingStep(left))) await restore(left);
    else await open(file, { ...options, ...(step !== null && { cursor: { step } }) });
    if (getState().recording && !selectLogsReport(getState()))
      update({ tab: 'findings', lastDebugScreen: { kind: 'recording' } });
  }

  /** Opens a file in any supported format. Resolves when its run or an error is shown. */
  async function open(
    file: RecordingFile,
    { cursor, corrections = {}, others = [] }: OpenRecordingOptions = {},
  ): Promise<void> {
    const requestId = ++latest;
    setState({ notices: [] }); // clear the notices about the previous file
    const isCurrent = () => requestId === latest;
    const progress = (share: number) => update({ opening: { name: file.name, share } });
    progress(0);
    let isRefused = false;
    const files = [file, ...others];
    const size = files.reduce((sum, one) => sum + one.size, 0);
    let sent = 0;
    for (const one of files) {
      for (let from = 0; (from < one.size || from === 0) && !isRefused; from += CHUNK_BYTES) {
        const piece = await read(one, from);
        if (!isCurrent()) return;
        if (!piece) return fail(t`${one.name} can’t be read. It may have been changed or moved. Choose it again.`);
        sent += piece.length;
        isRefused = await ask(
          { type: 'read', name: one.name, piece, isFirst: from === 0, joins: one !== file },
          (reply) => {
            if (reply.type === 'reading' || !isCurrent()) return false;
            stop(reply);
            return true;
          },
        );
        if (!isCurrent()) return;
        progress((0.5 * sent) / Math.max(1, size));
      }
    }
    for (let isDone = isRefused; !isDone && isCurrent();) {
      isDone = await ask({ type: 'open', corrections, cursor: cursor ?? null, budgetMs: SLICE_MS }, (reply) => {
        if (!isCurrent()) return true;
        if (reply.type === 'reading') progress(0.5 + 0.5 * reply.share);
        else if (reply.type === 'clusters') {
          pause();
          update({ lastDebugScreen: { kind: 'clusterLogs', report: reply.report } });
        } else if (reply.type === 'opened') {
          shown = { file, corrections };
          pause();
          update({
            ...freshRun(getState(), reply.frame, reply.info.title),
            recording: recordedRunOf(reply.info),
            problem: firstProblem(reply.info),
            ...(selectLogsReport(getState()) && { lastDebugScreen: { kind: 'recording' } }),
            continuedFrom: null,
            runArea: 'debug',
          });
          onOpened();
        } else stop(reply);
        return reply.type !== 'reading';
      });
    }
    if (isCurrent()) update({ opening: null });
  }

  function stop(reply: Reply): void {
    if (reply.type === 'lost') fail(t`The engine had to be restarted while it was reading the file. Open it again.`);
    else if (reply.type === 'unreadable') fail(fileProblemText(reply.name, reply.problem));
    else if (reply.type === 'failed') refuse(reply, t(FAILED), 'error');
  }

  function fail(detail: string): void {
    update({ opening: null });
    notify(store, { tone: 'error', title: t(FAILED), detail, action: null });
  }

  function cancel(): void {
    latest++;
    if (getState().opening) update({ opening: null });
  }

  /** Reopens the file with the user's field corrections at the same step, or switches to another run in the file. */
  async function correctFields(corrections: FieldCorrections): Promise<void> {
    if (!shown) return;
    if (CHOSEN_RUN_KEY in corrections) return open(shown.file, { corrections });
    // Pin the current run, because corrected fields can change which run fails first.
    const known = {
      ...shown.corrections,
      ...corrections,
      [CHOSEN_RUN_KEY]: `${selectRecording(getState())?.run ?? 1}`,
    };
    await open(shown.file, { corrections: known, cursor: { step: selectRecordingStep(getState()) } });
  }

  /** Returns the lines around a line of a cluster log; null if the engine was restarted and has lost them. */
  const logExcerpt = (file: string, line: number): Promise<LogExcerpt | null> =>
    ask({ type: 'excerpt', file, line }, (reply) => {
      if (reply.type === 'excerpt') return reply.excerpt;
      notify(store, {
        tone: 'warning',
        title: t`Couldn’t show these lines`,
        detail: t`Open the logs again.`,
        action: null,
      });
      return null;
    });

  /** Continues the recording from the current moment with the simulator's own Raft. */
  async function continueFromHere(): Promise<void> {
    const { world, step } = getState();
    if (!world) return;
    await change({ type: 'continue', userCommands: [] }, { step, at: world.now });
  }

  /** Returns to the recording, at the moment from which the simulator continued it. */
  const backToRecording = () => change({ type: 'return' }, null);

  async function change(request: DebugRequest, continuedFrom: PageState['continuedFrom']): Promise<void> {
    pause();
    begin();
    await ask(request, (reply) => {
      if (reply.type === 'failed') refuse(reply, t`That didn’t work`);
      if (reply.type !== 'frame') return;
      setState((state) => ({ ...freshRun(state, reply, state.scenario.title), continuedFrom }));
    });
  }

  /** Reopens the file after a worker restart, and restores the moment shown, including a simulated continuation. */
  async function restore(lost: PageState): Promise<void> {
    if (!shown) return;
    const { continuedFrom } = lost;
    await open(shown.file, { corrections: shown.corrections, cursor: { step: selectRecordingStep(lost) } });
    if (!continuedFrom || getState().recording === null) return;
    await askSequence(
      (function* () {
        const restored = yield* restoreRun(lost, null, SEEK_SLICE_MS, (userCommands) => ({
          type: 'debug',
          request: { type: 'continue', userCommands } satisfies DebugRequest,
        }));
        if (typeof restored !== 'function') setState({ ...restored, continuedFrom });
      })(),
    );
  }

  return {
    show,
    open,
    correctFields,
    logExcerpt,
    continueFromHere,
    backToRecording,
    lastFile: () => last?.file ?? null,
  };
}

const FAILED = later`Couldn’t open the recording`;

const recordedRunOf = (info: RecordingInfo): RecordedRun => ({
  ...info,
  hasImpliedLogs: hasImpliedLogs(info),
  hasFailedTest: info.explanation !== null,
});

function firstProblem(info: RecordingInfo): FindingOrClue | null {
  return hasUnexplainedFailure(info) ? null : (problemsOf(info)[0] ?? null);
}

/** Returns the page state for a newly shown run. */
function freshRun(state: PageState, frame: FrameReply, title: string): Partial<PageState> {
  const shown = applyFrame({ ...state, world: null, events: [], milestones: [] }, frame);
  const scenario = { ...BLANK_SCENARIO, title, setup: shown.world?.setup ?? BLANK_SCENARIO.setup };
  return { ...shown, scenario, preset: null, before: null, selection: null, hover: null, fault: null };
}

/** Reads the file's next chunk. Returns null if the file can't be read any more. */
async function read(file: RecordingFile, from: number): Promise<Uint8Array | null> {
  try {
    return new Uint8Array(await file.slice(from, from + CHUNK_BYTES).arrayBuffer());
  } catch {
    return null;
  }
}
