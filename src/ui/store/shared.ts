// What the page knows about a run that someone has shared: the sender's moment, and the notes of the moment shown.
import { isEqual } from '../../model/base/isEqual.ts';
import { tryParseJson } from '../../model/base/tryParseJson.ts';
import { commandsBefore } from '../../model/scenario/byHand.ts';
import type { Annotation, UserCommand } from '../../model/scenario/scenario.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import type { Action } from '../../model/story.ts';
import { arrayOrEmpty } from './saved/savedFormat.ts';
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

/** Returns the moment at which the tour of a received run ends, unless the reader has changed the run. Undo brings it back. */
export function selectShared(state: PageState): SharedMoment | null {
  const { shared, screen, recording } = state;
  if (shared === null || shared.isWithoutTour || screen.kind !== 'play' || recording !== null) return null;
  return selectCommandsJson(state) === shared.commands ? shared : null;
}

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

/**
 * Returns a test for the actions by hand that came with a link, as opposed to the reader's own. They are those before the first
 * of the run's `commands` that differs from the link's.
 */
export function createIsFromSender(
  shared: SharedMoment | null,
  commands: readonly UserCommand[],
): (action: Action) => boolean {
  if (shared === null) return () => false;
  const sent = arrayOrEmpty(tryParseJson(shared.commands));
  const firstOwn = commands.findIndex((command, i) => !isEqual(command, sent[i]));
  const ownTick = commands[firstOwn]?.tick ?? Infinity;
  // The reader often acts in the millisecond of the sender's last action.
  const isTickShared = commands[firstOwn - 1]?.tick === ownTick;
  return ({ by, ref, at }) => by === 'hand' && (at < ownTick || (isTickShared && ref.step <= shared.step));
}
