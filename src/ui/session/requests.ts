// Sends a session's requests to the engine. A long seek or search runs in time slices, and the user's next request cancels it.

import type { Cursor } from '../../model/scenario/scenario.ts';
import { countText } from '../../translations/formats.ts';
import { t } from '../../translations/translate.ts';
import type { EngineRequest, FrameReply } from '../../wire/protocol.ts';
import { requestProblemText } from '../../wording/problems/requestProblem.ts';
import { secondsText } from '../../wording/text/richText.ts';
import { selectIsRecording } from '../store/selectors.ts';
import type { Notice, PageState, PageStore } from '../store/store.ts';
import type { EngineConnection, RemoteReply } from '../workers/remote.ts';
import { applyFrame } from './applyFrame.ts';
import { notify } from './notices.ts';

/** The real time for one slice of a long seek. It gives about 30 frames per second. */
export const SEEK_SLICE_MS = 30;
/**
 * The real time for the first slice of a seek in a lesson. Each slice ends in a frame, which would show an earlier stop.
 * So it's long enough for the built-in lessons on a slow phone.
 */
export const LESSON_SLICE_MS = 2000;
/** The real time that one request may take during playback without delaying the next frame. */
export const PLAYBACK_BUDGET_MS = 8;
/** The page shows a busy indicator when a reply takes longer than this. */
const BUSY_AFTER_MS = 400;

export type EngineRequests = ReturnType<typeof createEngineRequests>;

export function createEngineRequests(store: PageStore, remote: EngineConnection) {
  const { getState, setState } = store;
  let latest = 0;
  /** A queued seek that hasn't been sent yet. The next seek only replaces its cursor. */
  let waitingSeek: { cursor: Cursor; done: Promise<void> } | null = null;

  /** Starts a new user request, which cancels older requests, and returns its id. */
  function begin(): number {
    waitingSeek = null;
    stopSearching();
    return ++latest;
  }

  const isLatest = (id: number) => id === latest;

  function stopSearching(): void {
    if (getState().searching !== null) setState({ searching: null });
  }

  /** The page is marked as busy if the returned function isn't called soon. */
  function expectReply(): () => void {
    const late = setTimeout(() => setState({ busy: true }), BUSY_AFTER_MS);
    return () => {
      clearTimeout(late);
      if (getState().busy) setState({ busy: false });
    };
  }

  function ask<T>(request: () => EngineRequest, receive: (reply: RemoteReply) => T): Promise<T> {
    const replied = expectReply();
    return remote.ask(request, (reply) => {
      replied();
      return receive(reply);
    });
  }

  const askSequence: EngineConnection['askSequence'] = (requests) =>
    remote.askSequence(requests).finally(expectReply());

  /** Applies a frame to the store. Returns false if the time slice ended before the target was reached. */
  function show(frame: FrameReply, shownAt: number = frame.tick): boolean {
    setState((state) => applyFrame(state, frame, shownAt));
    return frame.reached;
  }

  /** Tells the user why nothing was done. A lost worker has its own notice. */
  function refuse(reply: RemoteReply, title: string, tone: Notice['tone'] = 'warning'): void {
    if (reply.type === 'failed')
      notify(store, { tone, title, detail: requestProblemText(reply.problem), action: null });
  }

  /** Shows the reply's frame or error. Returns false if the target hasn't been reached yet. */
  function showOrRefuse(reply: RemoteReply, title: string, tone?: Notice['tone']): boolean {
    if (reply.type === 'frame') return show(reply);
    refuse(reply, title, tone);
    return true;
  }

  /** Seeks to the cursor that `place` returns when the request is sent. A slow seek appears as a search that the user can stop. */
  async function seekTo(place: (state: PageState) => Cursor, id = begin()): Promise<void> {
    const since = performance.now();
    const target: { cursor?: Cursor } = {};
    const request = (): EngineRequest => {
      target.cursor ??= withinRecording(getState(), place(getState()));
      return { type: 'seek', cursor: target.cursor, budgetMs: SEEK_SLICE_MS };
    };
    let isReached = false;
    while (!isReached && isLatest(id)) {
      const isLate = getState().searching === null && performance.now() - since > BUSY_AFTER_MS;
      if (isLate && target.cursor) setState({ searching: cursorText(target.cursor) });
      isReached = await ask(request, (reply) => showOrRefuse(reply, t`Couldn’t go to that moment`));
    }
    if (isLatest(id)) stopSearching();
  }

  /** Seeks to a cursor. Of several queued seeks, only the last runs. */
  function seek(cursor: Cursor): Promise<void> {
    if (waitingSeek) {
      waitingSeek.cursor = cursor;
      return waitingSeek.done;
    }
    const id = begin();
    const mine = { cursor, done: Promise.resolve() };
    waitingSeek = mine;
    mine.done = seekTo(() => {
      if (waitingSeek === mine) waitingSeek = null;
      return mine.cursor;
    }, id);
    return mine.done;
  }

  return { begin, isLatest, stopSearching, ask, askSequence, show, refuse, showOrRefuse, seekTo, seek };
}

/** Returns a cursor for the current moment: its step, or its time if time has passed since that step. */
export function currentCursor({ step, world, shownAt }: PageState): Cursor {
  return world !== null && shownAt > world.now ? { tick: Math.floor(shownAt) } : { step };
}

/** Limits a cursor to the end of the recording. */
function withinRecording(state: PageState, cursor: Cursor): Cursor {
  const end = selectIsRecording(state) ? state.recording?.endsAt : undefined;
  return 'tick' in cursor && end !== undefined ? { tick: Math.min(cursor.tick, end) } : cursor;
}

function cursorText(cursor: Cursor): string {
  return 'step' in cursor ? t`step ${countText(cursor.step)}` : `${secondsText(cursor.tick)} s`;
}
