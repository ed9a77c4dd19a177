// Tells a written scenario under its captions. Each is a heading, and only the current one is unfolded. Before the
// first caption, and once the captions have ended, the story is told as in any run.

import type { StepIndex } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import { beginsWithLogs, countStops } from '../../model/scenario/director.ts';
import type { PlacedNote } from '../../model/scenario/moment.ts';
import type { Statement } from '../../model/scenario/scenario.ts';
import { allActions } from '../../model/scenario/walkScript.ts';
import type { Milestone } from '../../model/timeline.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { currentBlock, earlierBlocks, laterRows, noteRow, type StoryBlock, type StorySource } from './blocks.ts';
import type { StoryRow } from './episodeRows.ts';
import { excerpt } from './excerpt.ts';

export interface Headings {
  /** The captions of the branch, also those after the moment shown. */
  readonly captions: readonly PlacedNote[];
  /** The first step that no caption describes: after an action by hand, a failed line or `end`. Else Infinity. */
  readonly end: StepIndex;
}

export const NO_HEADINGS: Headings = { captions: [], end: 0 };

/** Whether a script has two captions or more, and is no lesson. The caption of a `logs` line isn't its author's. */
export function hasHeadings(script: readonly Statement[]): boolean {
  const captions = allActions(script).filter((action) => action.do === 'note' && action.text !== '');
  return countStops(script) === 0 && captions.length - Number(beginsWithLogs(script)) >= 2;
}

/** `foreseen` are the captions of the whole script, if it has run in the background. */
export function findHeadings(milestones: readonly Milestone[], foreseen: readonly PlacedNote[] | undefined): Headings {
  const played = milestones
    .filter(({ kind, by }) => kind === 'note' && by === 'script')
    .map(({ step, at, text }) => ({ step, tick: at, text }));
  const last = milestones.find(({ kind, by }) => by === 'hand' || kind === 'failure' || kind === 'end');
  return { captions: foreseen ?? played, end: last?.step ?? Infinity };
}

/** A caption with its steps, from `from` to before `to`. */
interface Section {
  readonly caption: PlacedNote;
  readonly from: StepIndex;
  readonly to: StepIndex;
}

/** Returns the sections up to the moment shown, and the story after them. That is null while it has nothing to tell. */
function divide(source: StorySource, headings: Headings): { sections: Section[]; rest: StorySource | null } {
  const { story, world, episodes } = source;
  const reached = headings.captions.filter(({ step }) => step >= (story.opening?.step ?? 0) && step <= world.step);
  if (reached.length === 0) return { sections: [], rest: source };
  const end = Math.min(headings.end, world.director.handStep ?? Infinity);
  const after = end <= world.step ? excerpt(source, end, Infinity) : null;
  const hasNews = after && after.story.actions.length + after.story.outcomes.length + after.notes.length > 0;
  const firstCommands = new Map<number, StepIndex>();
  for (const { at, ref } of [...toArray(episodes), story].flatMap(({ actions }) => actions))
    if (!firstCommands.has(at)) firstCommands.set(at, ref.step);
  // A caption takes the commands of its own millisecond, even those above it.
  const starts = reached.map(({ step, tick }, i) =>
    Math.max(Math.min(step, firstCommands.get(tick) ?? step), (reached[i - 1]?.step ?? 0) + 1),
  );
  const sections = reached.map((caption, i) => ({
    caption,
    from: starts[i] ?? 0,
    to: starts[i + 1] ?? (hasNews ? end : Infinity),
  }));
  return { sections, rest: hasNews ? after : null };
}

const captionRow = ({ step, text }: PlacedNote): StoryRow => ({
  key: `caption ${step}`,
  kind: 'caption',
  text: scenarioText(text),
  step,
});

function sectionRows(source: StorySource, { from, to }: Section, limit: number): StoryRow[] {
  const part = excerpt(source, from, to);
  // Its blocks have no buttons of their own, so those of faults are open.
  const faults = toArray(part.episodes).filter(({ actions }) =>
    actions.every(({ op, by }) => op === null && by !== 'nemesis'),
  );
  const blocks = [...earlierBlocks(part, new Set(faults.map(({ step }) => step)), limit), currentBlock(part)];
  return blocks.flatMap(({ step, skips: n, actions, rows }) => {
    const skipped: StoryRow = { key: `${step} skipped`, kind: 'action', text: t`${n} earlier…`, step: step - 1 };
    return [...(n > 0 ? [skipped] : []), ...actions, ...rows];
  });
}

/** Like `earlierBlocks`, with a block for each heading before the current one. */
export function earlierSections(
  source: StorySource,
  headings: Headings,
  opened: ReadonlySet<StepIndex>,
  limit: number,
): StoryBlock[] {
  const { sections, rest } = divide(source, headings);
  const [first] = sections;
  if (!first) return earlierBlocks(source, opened, limit);
  const start = excerpt(source, 0, first.from);
  const before = [...earlierBlocks(start, opened, limit), currentBlock(start)];
  const passed = rest ? sections : sections.slice(0, -1);
  const folded = passed.slice(-limit).map((section, i): StoryBlock => {
    const { caption, from, to } = section;
    const isOpen = opened.has(caption.step);
    const rows = sectionRows(source, section, limit);
    const notes = source.notes.filter(({ step }) => step >= from && step < to).map(noteRow);
    return {
      step: caption.step,
      actions: [captionRow(caption)],
      rows: isOpen ? rows : notes,
      isOpen: rows.length > notes.length ? isOpen : null,
      skips: i === 0 ? Math.max(0, passed.length - limit) : 0,
    };
  });
  return [
    ...before.filter(({ actions, rows }) => actions.length + rows.length > 0),
    ...folded,
    ...(rest ? earlierBlocks(rest, opened, limit) : []),
  ];
}

/** Like `currentBlock`. Under a heading, at most `limit` earlier actions are told with the current one. */
export function currentSection(source: StorySource, headings: Headings, limit: number): StoryBlock {
  const { sections, rest } = divide(source, headings);
  const section = sections.at(-1);
  if (rest || !section) return currentBlock(rest ?? source);
  const { caption } = section;
  return {
    step: caption.step,
    actions: [captionRow(caption)],
    rows: sectionRows(source, section, limit),
    isOpen: null,
    skips: 0,
  };
}

/** Only a loop makes more captions than this. */
const MAX_LATER_CAPTIONS = 200;

/** Like `laterRows`, with the later captions in place of their commands. */
export function laterSections(source: StorySource, { captions, end }: Headings, limit: number): StoryRow[] {
  const { step } = source.world;
  const later = captions.filter((caption) => caption.step > step).slice(0, MAX_LATER_CAPTIONS);
  const rows = laterRows(source, captions.length > 0 ? Math.max(step, end - 1) : step, limit);
  return [...later.map(captionRow), ...rows].sort((a, b) => (a.step ?? 0) - (b.step ?? 0));
}
