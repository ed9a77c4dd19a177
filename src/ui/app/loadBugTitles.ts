// Loads the titles of the bugs on demand, because their texts are large. If that fails, a bug has its id.
import type { BugId } from '../../model/scenario/setup.ts';
import { t } from '../../translations/translate.ts';

export type BugTitle = (bug: BugId) => string;

export async function loadBugTitles(): Promise<BugTitle> {
  const texts = await import('../../wording/bugs/bugTexts.ts').catch(() => null);
  return texts ? (bug) => t(texts.BUG_TEXTS[bug].title) : String;
}
