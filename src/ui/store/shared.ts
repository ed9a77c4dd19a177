// What the page knows about a run that someone has shared: the sender's moment, and the notes of the moment shown.
import { commandsBefore } from '../../model/scenario/byHand.ts';
import type { Annotation } from '../../model/scenario/scenario.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import type { Action } from '../../model/story.ts';
import { selectAnnotations, selectUserCommands } from './selectors.ts';
import type { SharedMoment } from './sharedMoment.ts';
import type { PageState } from './store.ts';

export type Note = Annotation & { readonly action: { readonly do: 'note' } };

export const isNote = (annotation: Annotation): annotation is Note =>
  annotation.action.do === 'note' && annotation.action.text !== '';

/** Selectors run in every frame, and the commands rarely change. */
const jsonOfCommands = new WeakMap<object, string>();

export function selectCommandsJson(state: PageState): string {
  const commands = selectUserCommands(state);
  const json = jsonOfCommands.get(commands) ?? JSON.stringify(commands);
  jsonOfCommands.set(commands, json);
  return json;
}

/** Whether Play shows a received run to which the reader has added no command. Undo makes this true again. */
export function selectHasSendersCommands(state: PageState): boolean {
  const { shared, screen, recording } = state;
  if (shared === null || screen.kind !== 'play' || recording !== null) return false;
  return selectCommandsJson(state) === shared.commands;
}

/** Returns the moment at which the tour of a received run ends, unless the reader has changed the run. */
export const selectShared = (state: PageState): SharedMoment | null =>
  selectHasSendersCommands(state) && !state.shared?.isWithoutTour ? state.shared : null;

/** Counts the user commands up to the step shown. */
export function countCommandsDone(state: PageState): number {
  const now = state.world?.now ?? 0;
  const inThisTick = state.events.filter(
    (event) =>
      event.at === now &&
      (event.type === 'CommandPerformed' || event.type === 'CommandIgnored') &&
      event.line === USER_LINE,
  );
  return selectUserCommands(state).filter(({ tick }) => tick < now).length + inThisTick.length;
}

/** Returns the notes of the moment shown, newest first. A note may be false a little later, so it doesn't outlast its tick. */
export function notesAtMoment(state: PageState): Note[] {
  const { world, playing, nextAt } = state;
  if (world === null || playing) return [];
  const tick = Math.floor(state.shownAt);
  const after = world.now === tick ? world.after : 0;
  return selectAnnotations(state)
    .filter(isNote)
    .filter((note) => note.tick === tick && (note.after <= after || nextAt > tick))
    .filter((note) => commandsBefore(note, selectUserCommands(state)) === countCommandsDone(state))
    .reverse();
}

/** Returns a test for the actions by hand that came with a link, as opposed to the reader's own. */
export function createIsFromSender(shared: SharedMoment | null, isUnchanged: boolean): (action: Action) => boolean {
  return ({ by, ref, at }) =>
    shared !== null &&
    by === 'hand' &&
    (isUnchanged || (ref.step <= shared.step && shared.commands.includes(`"tick":${at},`)));
}
