// What goes wrong when a command is typed on a Chinese keyboard. Marks that have a plain twin are read as that one (spelling.ts).
import type { Mistake } from './errors.ts';

/** Mistakes that only say that a word doesn't fit, and not why. */
const VAGUE: readonly Mistake['code'][] = [
  'unexpected',
  'bare-condition',
  'bad-number',
  'bad-time',
  'bad-name',
  'unknown-process',
];

/** Inside of a word, a full stop is the dot of a field or a range. */
const MARK = /[：？（）【】「」『』《》￥～]|。$/;

const MEANT: Readonly<Record<string, string>> = { '【': '{', '】': '}', '《': '<', '》': '>', '￥': '$', '～': '..' };

/** The mistake that names the cause, if the word has a Chinese mark, or has no space between its keyword and Chinese text. */
export function withCause(mistake: Mistake, written: string, firstWords: readonly string[]): Mistake {
  if (!VAGUE.includes(mistake.code)) return mistake;
  const keywords = mistake.code === 'unexpected' ? [...firstWords, ...mistake.words] : firstWords;
  const word = /^[a-z-]+(?=\p{Script=Han})/iu.exec(written)?.[0];
  if (word && keywords.includes(word.toLowerCase())) return { code: 'no-space', word };
  const found = MARK.exec(written)?.[0];
  return found ? { code: 'chinese-mark', found, meant: MEANT[found] ?? null } : mistake;
}
