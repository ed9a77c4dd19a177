// Decides what the form for a question shows. Each run has its own draft. The words follow edits and Undo, as a copy
// for the changed run. The marked answer holds only for the run and the moment that it was marked for.
import { encodeLink, revisionOf, scenarioOfLink } from '../../../links/link.ts';
import { textRevision } from '../../../links/studentLink.ts';
import { withoutLinesByHand } from '../../../model/scenario/byHand.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { parse } from '../../../scenario/parse.ts';
import { printUserCommand } from '../../../scenario/print.ts';
import { scenarioSourceText } from '../../../scenario/sourceText.ts';
import { currentLink } from '../../app/permalink.ts';
import { type OwnRun, ownRunOf } from '../../lessons/ownRun.ts';
import {
  givenQuestion,
  hasSameWords,
  isOldDraft,
  type QuestionDraft,
  readQuestionDrafts,
  storeQuestionDraft,
} from '../../store/saved/questionDrafts.ts';
import type { PageState, PageStore } from '../../store/store.ts';
import type { TextHistory } from '../../store/texts.ts';

export type TypedQuestion = Pick<QuestionDraft, 'text' | 'choices' | 'right' | 'reason'>;
export type FormContents = TypedQuestion & Pick<QuestionDraft, 'given'>;

/** The run and the moment that a question is about. */
export interface AskedRun extends OwnRun {
  readonly checksum: string;
  /** Identifies the run and the moment. */
  readonly place: string;
  readonly link: string;
}

const EMPTY: FormContents = { text: '', choices: ['', '', '', ''], right: null, reason: '', given: null };

/** Stored drafts name their run by this, so it must never change. */
function runChecksum(scenario: Scenario, commands = scenario.userCommands.length): string {
  const script = textRevision(scenarioSourceText(withoutLinesByHand(scenario)));
  return revisionOf([script, ...scenario.userCommands.slice(0, commands).map(printUserCommand)].join('\n'));
}

/** Returns the run shown, with the end that it had when its draft was stored, unless the user has played further since. */
export function askedRun(state: PageState): AskedRun {
  const own = ownRunOf(state);
  const link = currentLink(state);
  // A link adds the digest of a job's input to the text, and must still find the draft.
  const linked = scenarioOfLink(link);
  const checksum = runChecksum(linked.ok ? linked.scenario : own.scenario);
  const run = { ...own, checksum, place: [checksum, own.shown.step, own.shown.tick].join(' '), link: encodeLink(link) };
  const played = findOwnDraft(run)?.played;
  if (played?.place !== run.place || (own.isRewound && own.until >= played.until)) return run;
  return { ...run, isRewound: true, until: played.until };
}

const findDraft = (checksum: string | undefined): QuestionDraft | undefined =>
  readQuestionDrafts().findLast((draft) => draft.run === checksum && !isOldDraft(draft));

const findOwnDraft = (run: AskedRun): QuestionDraft | undefined => findDraft(run.checksum) ?? migrateOldDraft(run);

/**
 * Returns the run's draft of release 1.0.0 in today's form. That release stored a place only once the run was rewound
 * or the link copied. So the words also fit a run that has exactly the draft's commands, in all or up to its moment.
 */
function migrateOldDraft(run: AskedRun): QuestionDraft | undefined {
  const { scenario, shown, checksum } = run;
  const done = scenario.userCommands.filter(({ tick }) => tick <= shown.tick).length;
  const draft = readQuestionDrafts()
    .filter((old) => isOldDraft(old) && old.run === runChecksum(scenario, old.commands))
    .map((old) => ({ ...old, marked: old.played?.place ?? givenQuestion(old)?.place ?? old.run }))
    .findLast((old) => old.run === checksum || old.commands === done || old.marked.startsWith(checksum));
  return draft && { ...draft, ...runFields(run) };
}

const runFields = ({ checksum, scenario, link }: AskedRun): Pick<QuestionDraft, 'run' | 'commands' | 'link'> => ({
  run: checksum,
  commands: scenario.userCommands.length,
  link,
});

/** The text that was opened is among so many first versions. Undoing its own commands puts others before it. */
const EARLY_VERSIONS = 10;

/** Returns the draft of the run that the edits began with. A bare preset or cluster begins many runs, so it doesn't count. */
function findOpenedDraft({ versions }: TextHistory): QuestionDraft | undefined {
  if (readQuestionDrafts().length === 0) return undefined;
  for (const { text, left } of versions.slice(0, EARLY_VERSIONS)) {
    const read = parse(text);
    if (!read.ok) continue;
    const { script, userCommands } = read.scenario;
    const isOwn = userCommands.length > 0 || (script.length > 0 && !left?.preset);
    const draft = isOwn && findDraft(runChecksum(read.scenario));
    if (draft) return draft;
  }
  return undefined;
}

/** Whether the run has a draft that was written apart from the words which follow the edits. */
const hasSeparateDraft = (run: AskedRun, { askedRuns }: TextHistory): boolean =>
  !askedRuns.includes(run.checksum) && findOwnDraft(run) !== undefined;

/** Returns a draft with the words that were last shown for this scenario, unless the run has a separate one. */
function currentDraft(run: AskedRun, texts: TextHistory): QuestionDraft | undefined {
  const own = findOwnDraft(run);
  if (hasSeparateDraft(run, texts)) return own;
  const last = texts.askedRuns.length > 0 ? findDraft(texts.askedRuns.at(-1)) : findOpenedDraft(texts);
  if (!last || (own && hasSameWords(own, last))) return own;
  return { ...last, ...runFields(run), right: null, played: own?.played ?? null, given: own?.given ?? null };
}

export function readForm(store: PageStore, run: AskedRun): FormContents {
  const draft = currentDraft(run, store.getState().texts);
  if (!draft) return EMPTY;
  return draft.marked === run.place || draft.marked === run.checksum ? draft : { ...draft, right: null };
}

/** Stores a draft, and lets its words follow later edits. A separate draft doesn't follow Undo to the earlier ones. */
function keepDraft(store: PageStore, run: AskedRun, draft: QuestionDraft, typedOver?: FormContents): void {
  const { texts } = store.getState();
  const earlier = hasSeparateDraft(run, texts) ? [] : texts.askedRuns.filter((other) => other !== run.checksum);
  storeQuestionDraft(draft, typedOver);
  if (texts.askedRuns.at(-1) !== run.checksum)
    store.setState({ texts: { ...texts, askedRuns: [...earlier, run.checksum] } });
}

/** Stores the words that the form opens with. */
export function keepShownWords(store: PageStore, run: AskedRun): void {
  const draft = currentDraft(run, store.getState().texts);
  if (draft) keepDraft(store, run, draft);
}

/** Gives an edited run its copy of the words, so that a later visit to its link finds them. */
export function keepWordsForLink(store: PageStore, run: AskedRun): void {
  if (!findOwnDraft(run)) keepShownWords(store, run);
}

/** Stores a change to the form, and returns its new contents. */
export function changeForm(
  store: PageStore,
  run: AskedRun,
  shown: FormContents,
  change: Partial<FormContents>,
): FormContents {
  const played = run.isRewound ? { place: run.place, until: run.until } : null;
  const draft = { ...shown, ...change, ...runFields(run), marked: run.place, played };
  keepDraft(store, run, draft, shown);
  return draft;
}
