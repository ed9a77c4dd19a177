// Why a link can't be opened, with the remedy, and how the moment that it led to differs from the one that was shared.
import type { LinkDamage, LinkProblem, MissedMoment, MomentDifference } from '../model/linkProblem.ts';
import { byCode } from './coded.ts';
import { listed, secondsText, sentences } from './richText.ts';
import { didYouMean } from './scenario/lists.ts';

const damageText = byCode<LinkDamage>({
  cut: () => 'This link is damaged: it was cut off or changed.',
  'bad-field': ({ field }) => `This link is damaged: its part "${field}" isn’t valid.`,
  'text-cut': () => 'This link is damaged: its scenario was cut off.',
  'bad-packing': () => 'This link is damaged: its scenario can’t be unpacked.',
  'text-changed': () => 'This link is damaged: its scenario was cut off or changed.',
  'text-too-long': () => 'This link is damaged: its scenario is too long.',
  'no-text': () => 'This link is damaged: it has no scenario in it.',
});

export const linkProblemText = byCode<LinkProblem>({
  none: () => 'This address isn’t a link to a run.',
  'too-long': ({ length, most }) => `This link has ${length} characters. The page can open links of up to ${most}.`,
  newer: () =>
    'This link was made with a newer version of this page. Reload the page, or open the link where it was made.',
  damaged: ({ damage }) => sentences(damageText(damage), 'Copy it again from where it was made.'),
  'unknown-revision': ({ preset }) =>
    `This link was made with a text of "${preset}" that this version doesn’t have. Reload the page, or open the link where it was made.`,
  'unknown-preset': ({ preset, presets, meant }) =>
    sentences(
      `There is no scenario called "${preset}" on this page.`,
      didYouMean(meant) ?? `There are ${listed(presets)}.`,
    ),
});

const differenceText = byCode<MomentDifference>({
  'ends-early': ({ step, end }) => `The link leads to step ${step}, but the run ends at step ${end}.`,
  'other-time': ({ step, shared, here }) =>
    `In the link, step ${step} is at ${secondsText(shared)} s. Here it’s at ${secondsText(here)} s.`,
  'other-state': () => 'The scenario was replayed to the same step, but the result is different.',
});

const ENGINE_TEXTS = {
  newer: 'The link was made with a newer version of Raft Playground.',
  older:
    'Since the link was made, a wrong result of the simulation has been corrected. That may have changed this run.',
};

export function missedMomentText({ difference, engine }: MissedMoment): string {
  return sentences(differenceText(difference), engine && ENGINE_TEXTS[engine]);
}
