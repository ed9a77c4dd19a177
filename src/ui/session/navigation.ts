// Moves to another moment of a run: by step, jump, breakpoint or branch switch. Every move pauses playback.

import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import type { Trigger } from '../../model/scenario/breakpoint.ts';
import { countStops } from '../../model/scenario/director.ts';
import type { Cursor } from '../../model/scenario/scenario.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import { LESSON_STOP_KINDS, type MilestoneKind, SEARCH_HORIZON_MS } from '../../model/timeline.ts';
import { t } from '../../translations/translate.ts';
import type { MessageEnd, SentMessage } from '../../wire/messageEnd.ts';
import type { EngineRequest } from '../../wire/protocol.ts';
import { requestProblemText } from '../../wording/problems/requestProblem.ts';
import type { Figure2LineId } from '../../wording/rules/figure2.ts';
import { selectHeadTick, selectIsRecording } from '../store/selectors.ts';
import type { PageState, PageStore } from '../store/store.ts';
import type { RemoteReply } from '../workers/remote.ts';
import * as notices from './notices.ts';
import type { ActiveBreakpoint } from './parsedBreakpoints.ts';
import type { Playback } from './playback.ts';
import { currentCursor, type EngineRequests, LESSON_SLICE_MS, SEEK_SLICE_MS } from './requests.ts';

/** Runs an edit of the script that isn't the run yet. Resolves to false if the user has typed on, or left. */
type FinishEdit = () => Promise<boolean>;

export interface Navigation {
  connectEditor(finish: FinishEdit): void;
  seek(cursor: Cursor): Promise<void>;
  seekStop(stop: number): Promise<void>;
  finishSeekStop(stop: number, id: number, isReached: boolean): Promise<void>;
  step(): Promise<void>;
  stepBack(): Promise<void>;
  fingerprint(): Promise<string | null>;
  jump(kinds: readonly MilestoneKind[], forward: boolean): Promise<void>;
  jumpToLine(line: Figure2LineId): Promise<void>;
  seekMessageEnd(message: SentMessage): Promise<MessageEnd | null>;
  runToBreakpoint(forward: boolean, only?: string): Promise<void>;
  stepProcess(id: NodeId, forward: boolean): Promise<void>;
  switchBranch(branch: number, cursor?: Cursor): Promise<void>;
}

export function createNavigation(
  store: PageStore,
  requests: EngineRequests,
  { play, pause }: Playback,
  showBug: (bug: BugId) => Promise<void>,
  onBreakpoint: () => void,
): Navigation {
  const { getState, setState } = store;
  const { ask } = requests;
  const notify = (notice: notices.NewNotice | null): void => notices.notify(store, notice);

  let finishEdit: FinishEdit | null = null;

  function connectEditor(finish: FinishEdit): void {
    finishEdit = finish;
  }

  /** Moves to a moment, and simulates up to it if needed. Of several queued seeks, only the last runs. */
  function seek(cursor: Cursor): Promise<void> {
    pause();
    return requests.seek(cursor);
  }

  /** Moves to a lesson's stop, counted from 1, or to its last stop. Goals on the way are solved. */
  async function seekStop(stop: number): Promise<void> {
    pause();
    const id = requests.begin();
    await finishSeekStop(stop, id, await askForStop(stop, false));
  }

  /** Does what is left after the first slice of the request `id`, unless the user has asked for something else. */
  async function finishSeekStop(stop: number, id: number, isReached: boolean): Promise<void> {
    let isDone = isReached;
    while (!isDone && requests.isLatest(id)) isDone = await askForStop(stop, true);
    const { world } = getState();
    const isStuck = world && (world.director.stop?.number ?? 0) < Math.min(stop, countStops(world.script));
    // This jump fails, and its notice says why the lesson goes no further.
    if (isStuck && requests.isLatest(id)) await jump(LESSON_STOP_KINDS, true);
  }

  function askForStop(stop: number, goesOn: boolean): Promise<boolean> {
    return ask(
      () => ({ type: 'seekStop', stop, goesOn, budgetMs: goesOn ? SEEK_SLICE_MS : LESSON_SLICE_MS }),
      (reply) => requests.showOrRefuse(reply, t`Couldn’t go to that moment`),
    );
  }

  /** Moves one step forward. Two calls always make two steps, even if the first is still pending. */
  function step(): Promise<void> {
    pause();
    return requests.seekTo(({ step, headStep, nextAt }) => ({
      step: nextAt === NEVER && step >= headStep ? step : step + 1,
    }));
  }

  /** Moves to the beginning of this step if time has moved on since, otherwise to the step before. */
  function stepBack(): Promise<void> {
    pause();
    return requests.seekTo(({ step, world, shownAt }) => {
      const hasMoved = world !== null && shownAt > world.now;
      return { step: Math.max(0, hasMoved ? step : step - 1) };
    });
  }

  /** The fingerprint of the moment shown. Pauses if the engine has to be asked for it. */
  async function fingerprint(): Promise<string | null> {
    if (getState().fingerprint === null) {
      pause();
      await requests.seekTo(currentCursor);
    }
    return getState().fingerprint;
  }

  /** Moves to the next (or previous) milestone of one of these kinds. */
  function jump(kinds: readonly MilestoneKind[], forward: boolean): Promise<void> {
    return jumpBy({ type: 'jump', kinds, forward, horizon: SEARCH_HORIZON_MS }, forward);
  }

  /** Moves to the next step in which this line of Figure 2 applies. */
  function jumpToLine(line: Figure2LineId): Promise<void> {
    return jumpBy({ type: 'jumpToLine', line, horizon: SEARCH_HORIZON_MS }, true);
  }

  async function jumpBy(request: EngineRequest, forward: boolean): Promise<void> {
    pause();
    const id = requests.begin();
    const receive = (reply: RemoteReply): boolean => {
      const isDone = requests.showOrRefuse(reply, forward ? t`Nothing more found` : t`Nothing earlier found`, 'info');
      if (forward && isDone) notify(notices.endReachedNotice(getState(), play));
      return isDone;
    };
    let isDone = false;
    while (!isDone && requests.isLatest(id)) isDone = await ask(() => request, receive);
  }

  /** Moves to a message's arrival or loss, if there is one. Returns null if the request has failed or was cancelled. */
  async function seekMessageEnd(message: SentMessage): Promise<MessageEnd | null> {
    pause();
    const id = requests.begin();
    const end = await ask(
      () => ({ type: 'messageEnd', message, horizon: SEARCH_HORIZON_MS }),
      (reply) => {
        requests.refuse(reply, t`Couldn’t go to that moment`);
        return reply.type === 'messageEnd' ? reply.end : null;
      },
    );
    if (end?.kind === 'step') await requests.seekTo(() => ({ step: end.step }), id);
    return requests.isLatest(id) ? end : null;
  }

  /** Moves to the next (or previous) step that hits a breakpoint. With `only`, just the breakpoint with that text counts. */
  async function runToBreakpoint(forward: boolean, only?: string): Promise<void> {
    pause();
    if (finishEdit && !(await finishEdit())) return;
    const id = requests.begin();
    const { activeBreakpoints } = await import('./parsedBreakpoints.ts');
    if (!requests.isLatest(id)) return;
    const wanted = activeBreakpoints(getState()).filter(({ text }) => only === undefined || text === only);
    const [first, second] = wanted;
    if (!first) return notify(notices.noFittingBreakpointNotice());
    const hit = await search(
      wanted,
      second ? t`a breakpoint` : first.text,
      forward,
      () => void runToBreakpoint(false, only),
    );
    if (!hit) return;
    const label = forward ? t`Next breakpoint` : t`Previous breakpoint`;
    notices.notifyBreakpointHit(store, hit.text, { label, run: () => void runToBreakpoint(forward) });
  }

  /** Moves to the next (or previous) step that this process takes. */
  async function stepProcess(id: NodeId, forward: boolean): Promise<void> {
    pause();
    const text = t`a step of ${id}`;
    await search(
      [{ text, trigger: { kind: 'does', node: { kind: 'id', id }, verb: 'steps' } }],
      text,
      forward,
      () => void stepProcess(id, false),
    );
  }

  /** Returns the breakpoint that was hit. If none is, the run returns to the starting moment. `label` names what is searched for. */
  async function search(
    wanted: readonly ActiveBreakpoint[],
    label: string,
    forward: boolean,
    searchBack: () => void,
  ): Promise<ActiveBreakpoint | undefined> {
    const id = requests.begin();
    const start = getState();
    const triggers = wanted.map(({ trigger }) => trigger);
    const progress: { from?: Cursor; limit: Tick | null; hit?: number | undefined; refusal?: string } = { limit: null };
    const request = (): EngineRequest => {
      const goesOn = progress.from !== undefined;
      if (!goesOn) {
        progress.from = currentCursor(getState());
        progress.limit = forward ? searchLimit(getState()) : null;
      }
      return { type: 'until', triggers, limit: progress.limit, budgetMs: SEEK_SLICE_MS, goesOn };
    };
    const receive = (reply: RemoteReply) => {
      if (reply.type === 'failed') progress.refusal = requestProblemText(reply.problem);
      if (reply.type !== 'frame') return true;
      progress.hit = reply.hit;
      return requests.show(reply);
    };
    setState({ searching: label });
    let isDone = false;
    while (!isDone && requests.isLatest(id)) isDone = await ask(request, receive);
    if (!requests.isLatest(id)) return undefined;
    requests.stopSearching();
    if (progress.hit !== undefined) onBreakpoint();
    if (progress.refusal === undefined) return wanted[progress.hit ?? -1];
    const needsBug = forward && triggers.some((trigger) => isBugYetToShow(trigger, start));
    const bug = needsBug ? start.scenario.setup.bugs[0]?.bug : undefined;
    const back = forward && start.step > 0 ? searchBack : undefined;
    notify(notices.conditionNotFoundNotice(label, progress.refusal, bug && (() => void showBug(bug)), back));
    if (progress.from) await seek(progress.from);
    return undefined;
  }

  /** Switches to another branch: at `cursor`, or else at the current time, limited to the branch's end. */
  async function switchBranch(branch: number, cursor?: Cursor): Promise<void> {
    const { branches, shownAt } = getState();
    const known = branches.find(({ id }) => id === branch);
    if (!known) return;
    const target = cursor ?? { tick: Math.min(Math.floor(shownAt), known.headTick) };
    pause();
    const id = requests.begin();
    const isReached = await ask(
      () => ({ type: 'switch', branch, cursor: target }),
      (reply) => requests.showOrRefuse(reply, t`Couldn’t show that branch`),
    );
    if (!isReached) await requests.seekTo(() => target, id);
  }

  return {
    connectEditor,
    seek,
    seekStop,
    finishSeekStop,
    step,
    stepBack,
    fingerprint,
    jump,
    jumpToLine,
    seekMessageEnd,
    runToBreakpoint,
    stepProcess,
    switchBranch,
  };
}

const searchLimit = (state: PageState): Tick =>
  (selectIsRecording(state) && state.recording?.endsAt) || selectHeadTick(state) + SEARCH_HORIZON_MS;

/** Whether a trigger waits for an effect of a bug that the run hasn't had so far. */
function isBugYetToShow(trigger: Trigger, { events, world }: PageState): boolean {
  if (trigger.kind === 'wrong decision') return !events.some(({ wrong }) => wrong);
  return trigger.kind === 'condition' && trigger.condition.kind === 'violation' && !world?.ghost.violations.length;
}
