// Describes a saved run, without running it.

import { decodeLink, textOfLink } from '../../../links/link.ts';
import { migrateLink } from '../../../links/migration.ts';
import { isForStudents } from '../../../scenario/forStudents.ts';
import { parse } from '../../../scenario/parse.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { draftTitle } from './draftTitle.ts';

/** `text` leaves out a preset's own lines. A link for students has its answers, so it gets neither name nor text. */
export function describeRun(link: string): { readonly name: string | null; readonly text: string } {
  const decoded = decodeLink(link);
  const source = decoded.ok ? textOfLink(migrateLink(decoded.link)) : '';
  if (!decoded.ok || isForStudents({ source })) return { name: null, text: '' };
  const read = parse(source);
  return {
    name: read.ok ? scenarioText(read.scenario.title) || t`Untitled` : draftTitle(source),
    text: decoded.link.text.trim(),
  };
}
