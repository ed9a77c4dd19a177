// Shows notices (short messages in a corner of the page), and defines the notices of a session.
import { later, t } from '../../translations/translate.ts';
import { scriptEndedEarlyText } from '../../wording/problems/scriptEnd.ts';
import { sentences } from '../../wording/text/richText.ts';
import type { FatalError, Notice, PageState, PageStore } from '../store/store.ts';
import { selectExpectationsMet, selectTestPassed } from './passed.ts';

export type NewNotice = Omit<Notice, 'id'>;

let lastId = 0;

/** Shows a notice. It replaces a notice with the same text, and only the newest four stay. */
export function notify(store: PageStore, notice: NewNotice | null): void {
  if (notice === null) return;
  const id = ++lastId;
  store.setState(({ notices }) => {
    const others = notices.filter(({ title, detail }) => title !== notice.title || detail !== notice.detail);
    return { notices: [...others.slice(-3), { ...notice, id }] };
  });
}

export function dismissNotice(store: PageStore, id: number): void {
  store.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) }));
}

/** Removes informational notices, and keeps warnings, errors and persistent notices. */
export function dismissInfoNotices(store: PageStore): void {
  const { notices } = store.getState();
  const kept = notices.filter(({ tone, isPersistent }) => tone !== 'info' || isPersistent);
  if (kept.length < notices.length) store.setState({ notices: kept });
}

export const newBranchNotice = (goBack: (() => void) | null): NewNotice => ({
  tone: 'info',
  title: t`New branch started`,
  detail: t`The old run is kept.`,
  action: goBack && { label: t`Go back [as to the old branch]`, run: goBack },
});

function finishedDetail(state: PageState): string {
  if (selectTestPassed(state)) return t`The test has passed.`;
  // The check of the history ends later than the scenario, and a notice doesn't change.
  if (selectExpectationsMet(state)) return t`Its expectations were met.`;
  const isUnchanged = state.world?.director.handStep === null;
  return isUnchanged ? '' : t`You changed the run, so it may not have shown what it was written to show.`;
}

/** Lessons don't use this notice, because they have their own forward button. */
export const scenarioFinishedNotice = (state: PageState, play: () => void): NewNotice => ({
  tone: 'info',
  title: t`The scenario is finished`,
  detail: finishedDetail(state),
  action: { label: t`Keep playing`, run: play },
});

/** Returns the notice for a jump to the script's end, if the script ended early or a test passed; otherwise null. */
export function endReachedNotice(state: PageState, play: () => void): NewNotice | null {
  const { world, milestones, step } = state;
  const isAtEnd = milestones.some((one) => one.kind === 'end' && one.step === step);
  if (!isAtEnd || !world) return null;
  if (world.director.ended) return selectExpectationsMet(state) ? scenarioFinishedNotice(state, play) : null;
  return {
    ...scenarioFinishedNotice(state, play),
    title: t`The scenario has ended early`,
    detail: scriptEndedEarlyText(world.director.failures.at(-1)?.problem),
  };
}

export const nothingLeftNotice = (): NewNotice => ({
  tone: 'info',
  title: t`Nothing left to happen`,
  detail: t`No message is on its way and no timer is running. Restart something that has crashed or exited, or send a request, to continue.`,
  action: null,
});

export const commandIgnoredNotice = (reason: string): NewNotice => ({
  tone: 'warning',
  title: t`Nothing changed`,
  detail: reason,
  action: null,
});

export const missingBookNotice = (loadAgain: () => void): NewNotice => ({
  tone: 'error',
  title: t`The book couldn’t be downloaded`,
  detail: t`Check your connection, and try again. Some browsers need a reload for that.`,
  action: { label: t`Try again`, run: loadAgain },
});

export const recordingEndNotice = (): NewNotice => ({
  tone: 'info',
  title: t`The recording ends here`,
  detail: t`Go back in time to look at any moment of it.`,
  action: null,
});

/** Says which breakpoint the run has stopped at, in place of the notice about the last one. */
export function notifyBreakpointHit(store: PageStore, text: string, action: Notice['action']): void {
  dismissInfoNotices(store);
  // The step's card and the timeline say where the run has stopped, and the card needs the room.
  notify(store, { tone: 'info', title: t`Breakpoint: ${text}`, detail: '', action });
}

export const noFittingBreakpointNotice = (): NewNotice => ({
  tone: 'info',
  title: t`No breakpoint fits this run`,
  detail: t`The list of breakpoints says why.`,
  action: null,
});

/** `reason` says why the search failed. `showBug` opens a scenario that triggers the expected bug, and comes first. */
export const conditionNotFoundNotice = (
  label: string,
  reason: string,
  showBug: (() => void) | undefined,
  searchBack: (() => void) | undefined,
): NewNotice => ({
  tone: 'info',
  title: t`Not found: ${label}`,
  detail: sentences(reason, showBug ? t`The bug may need a special situation.` : t`You’re back where you started.`),
  action: showBug
    ? { label: t`Show me one`, run: showBug }
    : searchBack
      ? { label: t`Search backwards`, run: searchBack }
      : null,
});

/** `reason` is inserted into a sentence, so it has no capital letter or full stop. */
export const engineRestartedNotice = (reason: string): NewNotice => ({
  tone: 'warning',
  title: t`The engine was restarted`,
  detail: t`It had stopped working: ${reason}. The run was replayed, and you’re at the same moment as before.`,
  action: null,
});

/** Replaces the page's main part when restarting the engine doesn't help. `reason` is a sentence. */
export const engineFatalError = (reason: () => string, restart: () => void): FatalError => ({
  title: later`The engine can’t continue this run`,
  detail: () => sentences(reason(), t`Your scenario isn’t lost.`),
  actions: [
    { label: later`Restart this scenario`, run: restart },
    { label: later`Reload the page`, run: () => location.reload() },
  ],
});

/** Shown when a bug's scenario has opened but autoplay is off. */
export const bugScenarioPausedNotice = (play: () => void): NewNotice => ({
  tone: 'info',
  title: t`This scenario triggers the bug`,
  detail: t`The browser’s Back button returns to your run.`,
  action: { label: t`Watch it`, run: play },
});
