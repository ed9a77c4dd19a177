// The link to a question, a place or a moment.

import { bugScenario } from '../content/bugs/bugScripts.ts';
import { findLab } from '../content/labs/labs.ts';
import { DEFAULT_LINK_VIEW, encodeLink, LINK_VERSION } from '../links/link.ts';
import { encodeQuestionLink } from '../links/questionLink.ts';
import { encodeMeasurementLink } from '../links/sheetLink.ts';
import { failurePath } from '../links/staticPages.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { currentLanguage } from '../translations/translate.ts';
import { BUG_TEXTS } from '../wording/bugs/bugTexts.ts';
import type { Target } from './entry.ts';
import { TOOLS } from './tools.ts';

const linkToText = (text: string): string =>
  `#${encodeLink({ engine: ENGINE_VERSION, preset: null, text, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null })}`;

/** Returns a URL that is relative to the page. */
export function targetLink(target: Target): string {
  if ('question' in target) return `#${encodeQuestionLink(target.question)}`;
  if ('stop' in target) return `#v=${LINK_VERSION}&p=${target.scenario}&stop=${target.stop}`;
  if ('scenario' in target) return `#v=${LINK_VERSION}&p=${target.scenario}`;
  if ('measurement' in target) return `#${encodeMeasurementLink(target.measurement)}`;
  if ('bug' in target) return linkToText(bugScenario(target.bug, BUG_TEXTS[target.bug]));
  if ('lab' in target) return linkToText(findLab(target.lab)?.text ?? '');
  if ('failure' in target) return `${currentLanguage()}/${failurePath(target.failure)}`;
  if ('quiz' in target) return TOOLS.lessons.link; // only an attempt at a quiz has a link
  return TOOLS['tool' in target ? target.tool : 'exercises'].link;
}
