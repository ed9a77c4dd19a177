// The format in which a browser tab saves the history of texts. Versions differ little, so they are compressed together.
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import * as v from 'valibot';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { scenarioSourceText } from '../../../scenario/sourceText.ts';
import { selectIsTextAhead } from '../../script/scriptText.ts';
import { respelled } from '../../script/textHistory.ts';
import type { PageState } from '../../store/store.ts';
import { NO_TEXTS, type TextHistory } from '../../store/texts.ts';

export const SavedSharedMoment = v.object({
  step: v.number(),
  tick: v.number(),
  commands: v.string(),
  selection: v.nullable(v.string()),
  checksum: v.optional(v.string()),
  isWithoutTour: v.optional(v.boolean()),
});

const SavedPlace = v.optional(
  v.object({
    text: v.string(),
    step: v.number(),
    shownAt: v.number(),
    preset: v.nullable(v.string()),
    shared: v.nullable(SavedSharedMoment),
  }),
);

const SavedCursor = v.optional(v.object({ before: v.number(), after: v.number() }));

const SavedTexts = v.object({
  versions: v.array(v.object({ text: v.string(), reached: SavedPlace, left: SavedPlace, cursor: SavedCursor })),
  index: v.number(),
  typed: v.nullable(v.string()),
  askedRuns: v.optional(v.array(v.string()), []),
  isAhead: v.boolean(),
});

/** Undefined if the text was never changed, and has no question. */
export function packTexts(state: PageState): string | undefined {
  const { versions, index, typed, askedRuns } = state.texts;
  if (versions.length === 0 && askedRuns.length === 0) return undefined;
  const json = JSON.stringify({ versions, index, typed, askedRuns, isAhead: selectIsTextAhead(state) });
  return btoa(strFromU8(deflateSync(strToU8(json)), true));
}

/** `scenario` is the run that was saved with the history, as its link spells it. A damaged history is left out. */
export function unpackTexts(packed: string, scenario: Scenario): TextHistory {
  try {
    const { isAhead, ...saved } = v.parse(SavedTexts, JSON.parse(strFromU8(inflateSync(strToU8(atob(packed), true)))));
    const history = saved.versions[saved.index]
      ? { ...NO_TEXTS, ...saved }
      : { ...NO_TEXTS, askedRuns: saved.askedRuns };
    return isAhead ? history : respelled(history, scenarioSourceText(scenario));
  } catch {
    return NO_TEXTS;
  }
}
