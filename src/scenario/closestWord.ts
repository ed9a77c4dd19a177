// Finds the "did you mean" suggestion for a mistyped word.
import levenshtein from 'damerau-levenshtein';

/** Swapping two adjacent letters counts as one edit. */
const editDistance = (a: string, b: string): number => levenshtein(a, b).steps;

/** Returns the candidate with the smallest edit distance to `word`, or null if none is close enough. */
export function closestWord(word: string, candidates: readonly string[]): string | null {
  const typed = word.slice(0, 40).toLowerCase();
  const maxDistance = typed.length <= 2 ? 1 : typed.length <= 5 ? 2 : 3;
  let best: string | null = null;
  let bestDistance = maxDistance + 1;
  for (const candidate of candidates) {
    const distance = editDistance(typed, candidate.toLowerCase());
    // At least half of the letters must match.
    if (distance < bestDistance && distance * 2 <= Math.max(typed.length, candidate.length)) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}

/**
 * Whether `typed` looks like a slip of the fingers for `word`, and not like another word: `new` isn't `now`, nor is `unanswered`
 * `answered`.
 */
export function isSlipFor(typed: string, word: string): boolean {
  const [a, b] = [typed.slice(0, 40).toLowerCase(), word.toLowerCase()];
  const distance = editDistance(a, b);
  const length = Math.max(a.length, b.length);
  if (distance > 1) return a.slice(0, 3) === b.slice(0, 3) && distance * 4 < length;
  const hasOtherLetter = a.length === b.length && [...a].sort().join() !== [...b].sort().join();
  return !hasOtherLetter || (length > 4 && a[0] === b[0]);
}
