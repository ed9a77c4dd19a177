// The commands that are meant for one certain server, such as the one that has a fault. A random one is never right.
import type { CommandType } from '../model/scenario/command.ts';

/** For each command that undoes something, the selector that finds every server to which that was done. */
export const UNDO_SELECTORS = {
  restart: 'down',
  wipe: 'down',
  restore: 'down',
  connect: 'disconnected',
  resume: 'servers',
  promote: 'learners',
} as const satisfies Partial<Record<CommandType, string>>;

export type UndoCommand = keyof typeof UNDO_SELECTORS;

/** No selector finds the ends of a cut link, or a spare. */
export type AimedCommand = UndoCommand | 'mend' | 'add';

export const isAimedCommand = (word: string): word is AimedCommand =>
  Object.hasOwn(UNDO_SELECTORS, word) || word === 'mend' || word === 'add';
