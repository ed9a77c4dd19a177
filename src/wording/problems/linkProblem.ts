// Messages for a shared link that can't be opened, or whose replay differs from the run that was shared.
import {
  type LinkDamage,
  type LinkProblem,
  type MissedMoment,
  type MomentDifference,
  mayBeNewer,
} from '../../model/problems/linkProblem.ts';
import { later, t } from '../../translations/translate.ts';
import { didYouMean } from '../scenario/quoting.ts';
import { andList, secondsText, sentences } from '../text/richText.ts';
import { formatterByCode } from '../text/textsByCode.ts';

const damageText = formatterByCode<LinkDamage>({
  cut: () => t`This link is damaged: it was cut off or changed.`,
  'bad-field': ({ field }) => t`This link is damaged: its part "${field}" isn’t valid.`,
  'text-cut': () => t`This link is damaged: its scenario was cut off.`,
  'bad-packing': () => t`This link is damaged: its scenario can’t be unpacked.`,
  'text-changed': () => t`This link is damaged: its scenario was cut off or changed.`,
  'text-too-long': () => t`This link is damaged: its scenario is too long.`,
  'no-text': () => t`This link is damaged: it has no scenario in it.`,
});

const MAX_QUOTED_CHARS = 60;

const problemText = formatterByCode<LinkProblem>({
  none: () => t`This address isn’t a link to a run.`,
  'too-long': ({ length, most: max }) =>
    t`This link has ${length} characters. The page can open links of up to ${max}.`,
  newer: () => t`This link was made with a newer version of this page.`,
  damaged: ({ damage }) => sentences(damageText(damage), t`Copy it again from where it was made.`),
  'unknown-question': ({ id }) => t`This version has no question called "${id}".`,
  'unknown-part': ({ part: whole }) => {
    const part = whole.slice(0, MAX_QUOTED_CHARS);
    return t`This version doesn’t know the link’s part "${part}".`;
  },
  'unknown-revision': ({ preset }) => t`This link was made with a text of "${preset}" that this version doesn’t have.`,
  'unknown-preset': ({ preset, presets, meant }) =>
    sentences(
      t`There is no scenario called "${preset}" on this page.`,
      didYouMean(meant) ?? t`There are ${andList(presets)}.`,
    ),
});

export const reloadAdvice = (): string =>
  t`Reload the page to get the newest version. If that doesn’t help, check that the link is complete, or open it where it was made.`;

/** `advice` says how to get a later version. */
export const linkProblemText = (problem: LinkProblem, advice = reloadAdvice()): string =>
  sentences(problemText(problem), mayBeNewer(problem) && advice);

const differenceText = formatterByCode<MomentDifference>({
  'ends-early': ({ step, end }) => t`The link leads to step ${step}, but the run ends at step ${end}.`,
  'other-time': ({ step, shared, here }) =>
    t`In the link, step ${step} is at ${secondsText(shared)} s. Here it’s at ${secondsText(here)} s.`,
  'other-state': () => t`The scenario was replayed to the same step, but the result is different.`,
});

const ENGINE_TEXTS = {
  newer: later`The link was made with a newer version of Raft Playground.`,
  older: later`Since the link was made, a wrong result of the simulation has been corrected. That may have changed this run.`,
};

export function linkMismatchText({ difference, engine }: MissedMoment): string {
  return sentences(differenceText(difference), engine && t(ENGINE_TEXTS[engine]));
}

/** For an old link to a stop that no lesson has any more. Readers know a stop as a step. */
export const goneStopTexts = (): { readonly title: string; readonly detail: string } => ({
  title: t`This link’s step is gone`,
  detail: t`The lesson has changed since the link was made. This is the nearest step that it has now.`,
});
