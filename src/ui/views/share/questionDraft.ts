// Stores what the user has typed into the form for a question. Each run has its own draft.
import * as v from 'valibot';
import { revisionOf } from '../../../links/link.ts';
import { lessonRevision } from '../../../links/studentLink.ts';
import { printUserCommand } from '../../../scenario/print.ts';
import type { OwnRun } from '../../lessons/ownRun.ts';
import { readSaved, updateSaved } from '../../store/saved.ts';
import { arrayOrEmpty } from '../../store/savedFormat.ts';
import { STORAGE_KEYS } from '../../store/storage.ts';

/** Older drafts go. A question whose link was copied is also among the backups, and stays there. */
const MAX_DRAFTS = 20;

const SavedDraft = v.object({
  /** The checksum of the scenario with its first `commands` commands by hand, which are those before the question. */
  run: v.string(),
  commands: v.number(),
  text: v.string(),
  /** One for each field. The empty ones don't count. */
  choices: v.pipe(v.array(v.string()), v.length(4)),
  /** The index of the field that is marked as right. */
  right: v.nullable(v.number()),
  reason: v.string(),
  /** How far the user had played past the moment `place`. A reload forgets that. */
  played: v.nullable(v.object({ place: v.string(), until: v.number() })),
  /** The lesson that was last given out for the question `key`, and the time of its end. */
  given: v.nullable(v.object({ key: v.string(), lesson: v.string(), end: v.number() })),
});

export type QuestionDraft = Readonly<v.InferOutput<typeof SavedDraft>>;
export type TypedQuestion = Pick<QuestionDraft, 'text' | 'choices' | 'right' | 'reason'>;

const EMPTY: QuestionDraft = {
  run: '',
  commands: 0,
  text: '',
  choices: ['', '', '', ''],
  right: null,
  reason: '',
  played: null,
  given: null,
};

const checksumOf = ({ scenario }: OwnRun, commands: number): string =>
  revisionOf([lessonRevision(scenario), ...scenario.userCommands.slice(0, commands).map(printUserCommand)].join('\n'));

/** Identifies the whole run, and the moment shown. */
export const placeOf = (own: OwnRun): string =>
  [checksumOf(own, own.scenario.userCommands.length), own.shown.step, own.shown.tick].join(' ');

/** A draft stays with a run that goes on differently after the question. Of several, the latest is returned. */
export function readQuestionDraft(own: OwnRun): QuestionDraft {
  const drafts = arrayOrEmpty(readSaved(STORAGE_KEYS.questions).items).filter((item) => v.is(SavedDraft, item));
  return drafts.findLast(({ run, commands }) => run === checksumOf(own, commands)) ?? EMPTY;
}

/** Stores the draft in place of its earlier version, and returns it as it is stored. */
export function saveQuestionDraft(own: OwnRun, draft: QuestionDraft): QuestionDraft {
  const commands = own.scenario.userCommands.filter(({ tick }) => tick <= own.shown.tick).length;
  const played = own.isRewound ? { place: placeOf(own), until: own.until } : null;
  const saved = { ...draft, run: checksumOf(own, commands), commands, played };
  const isReplaced = (item: unknown): boolean => v.is(SavedDraft, item) && [draft.run, saved.run].includes(item.run);
  updateSaved(STORAGE_KEYS.questions, ({ items }) => ({
    items: [...arrayOrEmpty(items).filter((item) => !isReplaced(item)), saved].slice(-MAX_DRAFTS),
  }));
  return saved;
}

/** Returns the run with the end that it had when its draft was stored, unless the user has played further since. */
export function withPlayedEnd(own: OwnRun): OwnRun {
  const { played } = readQuestionDraft(own);
  if (played?.place !== placeOf(own) || (own.isRewound && own.until >= played.until)) return own;
  return { ...own, isRewound: true, until: played.until };
}
