// Suggests the next word of a scenario, with help texts. The parser supplies the words.

import { type BugId, SETUP_FIELDS, SETUP_OPTIONS } from '../../../model/scenario/setup.ts';
import { COMMAND_WORDS } from '../../../scenario/commands.ts';
import { completionsAfter, parse } from '../../../scenario/parse.ts';
import { synonymsOf } from '../../../scenario/synonyms.ts';
import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { GLOSSARY, type GlossaryTerm } from '../../../wording/glossary.ts';
import { SETUP_OPTION_TEXTS } from '../../../wording/scenario/setupOptions.ts';
import { sentences, withFullStop } from '../../../wording/text/richText.ts';

/** Completions for the word at the cursor. That word begins at offset `from`. */
export interface Suggestions {
  readonly from: number;
  readonly words: readonly string[];
}

/**
 * Returns completions, or else synonyms, for the last word of `before`, the text up to the cursor. `after` is the rest of the line.
 * A word that is right has none, because Enter would accept one.
 */
export function suggestionsFor(before: string, after = ''): Suggestions {
  const typed = /(?<![\w$])[a-z][\w-]*$/i.exec(before)?.[0] ?? '';
  const from = before.length - typed.length;
  const possible = completionsAfter(before.slice(0, from));
  if (possible.includes(typed)) return { from, words: [] };
  const begun = possible.filter((word) => word.startsWith(typed));
  const words = begun.length > 0 ? begun : synonymsOf(typed).filter((word) => possible.includes(word));
  return { from, words: words.length > 0 && typed !== '' && isAccepted(before, after) ? [] : words };
}

/** Whether the parser has no error at the cursor. */
function isAccepted(before: string, after: string): boolean {
  const read = parse(before + after);
  const lines = before.split('\n');
  const cursor = lines.at(-1)?.length ?? 0;
  return (
    read.ok ||
    !read.errors.some(
      ({ line, column, length }) => line === lines.length && column <= cursor && cursor < column + length,
    )
  );
}

/** What a word means, or null if the page has no text about it. */
export function keywordHelpText(word: string): string | null {
  if (Object.hasOwn(BUG_TEXTS, word)) return withFullStop(t(BUG_TEXTS[word as BugId].title));
  const option = SETUP_FIELDS.find((field) => SETUP_OPTIONS[field].keyword === word);
  // Skip the option's help if a command has the same keyword, because the command means something else.
  if (option && !COMMAND_WORDS.some((command) => command === word)) {
    const { label, hint } = SETUP_OPTION_TEXTS[option];
    return sentences(withFullStop(t(label)), hint && withFullStop(t(hint)));
  }
  return Object.hasOwn(GLOSSARY, word) ? t(GLOSSARY[word as GlossaryTerm].meaning) : null;
}
