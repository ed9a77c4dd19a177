// Expands `*` in the names of files, because the shells of Windows leave that to the program.
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Returns the paths that match, sorted. Like a Unix shell, it skips hidden files, and keeps a word that matches nothing. */
export function expandWildcards(word: string): string[] {
  const [folder, pattern] = [dirname(word), basename(word)];
  if (!pattern.includes('*') || existsSync(word)) return [word];
  const literals = pattern.split(/\*+/).map((text) => RegExp.escape(text));
  const matcher = new RegExp(`^${pattern.startsWith('.') ? '' : '(?!\\.)'}${literals.join('.*')}$`, 'i');
  try {
    const names = readdirSync(folder).filter((name) => matcher.test(name));
    return names.length === 0 ? [word] : names.sort().map((name) => join(folder, name));
  } catch {
    // The tool reports the missing file.
    return [word];
  }
}
