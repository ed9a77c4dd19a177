// The commands that are meant for one certain server, such as the one that has a fault. A random one is never right.
import type { NodeId } from '../model/base/ids.ts';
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

type UndoCommand = keyof typeof UNDO_SELECTORS;

/** No selector finds the ends of a cut link, or a spare. */
export type AimedCommand = UndoCommand | 'mend' | 'add';

export const isAimedCommand = (word: string): word is AimedCommand =>
  Object.hasOwn(UNDO_SELECTORS, word) || word === 'mend' || word === 'add';

/** The first spare of a setup. `isMissing`: the setup has yet to get one. */
export interface FirstSpare {
  readonly id: NodeId;
  readonly isMissing: boolean;
}

/** `servers` includes the spares. Returns null for a sharded store, which has none. */
export const findFirstSpare = ({
  servers,
  spares,
  groups,
}: Record<'servers' | 'spares' | 'groups', number>): FirstSpare | null =>
  groups > 0 ? null : { id: `n${servers - spares + 1}`, isMissing: spares === 0 };

/** What a message needs to say which servers such a command can be for. */
export interface Aim {
  readonly command: AimedCommand;
  readonly spare: FirstSpare | null;
}
