// Hashes strings. Long strings are cached with their hashes, so after an append only the new suffix is hashed.
import { addToFnv } from '../../model/base/fnv1a.ts';

/** The hash of the empty string. */
const EMPTY_HASH = 0x2545f491;

/** Shorter strings are hashed without the cache. */
const MIN_CACHED_LENGTH = 64;

/** Strings with the same prefix share a cache bucket. A bucket has several slots, since servers apply at different times. */
const BUCKET_COUNT = 32;
const SLOTS_PER_BUCKET = 8;

interface Bucket {
  readonly texts: string[];
  readonly hashes: number[];
  next: number;
}

const buckets: Bucket[] = Array.from({ length: BUCKET_COUNT }, () => ({ texts: [], hashes: [], next: 0 }));

/** Returns a signed 32-bit hash. Changing any single character always changes the hash. */
export function hashText(text: string): number {
  if (text.length < MIN_CACHED_LENGTH) return continueHash(EMPTY_HASH, text, 0);
  const bucket = buckets[(continueHash(EMPTY_HASH, text.slice(0, 16), 0) >>> 16) % BUCKET_COUNT] as Bucket;
  const { texts, hashes } = bucket;
  let slot = longestPrefix(texts, text);
  const known = slot < 0 ? 0 : (texts[slot] as string).length;
  if (known === text.length) return hashes[slot] as number;
  const hash = continueHash(slot < 0 ? EMPTY_HASH : (hashes[slot] as number), text, known);
  if (slot < 0) {
    slot = bucket.next;
    bucket.next = (slot + 1) % SLOTS_PER_BUCKET;
  }
  texts[slot] = text;
  hashes[slot] = hash;
  return hash;
}

/** Returns the index of the longest of `texts` that is a prefix of `text`, or -1. */
function longestPrefix(texts: readonly string[], text: string): number {
  let best = -1;
  let length = 0;
  for (let i = 0; i < texts.length; i++) {
    const known = texts[i] as string;
    if (known.length <= length || known.length > text.length) continue;
    if (text.slice(0, known.length) !== known) continue; // comparing is many times faster than hashing
    best = i;
    length = known.length;
  }
  return best;
}

/** Continues a hash with the characters of `text` from index `from`. Each step is one-to-one, so differences are kept. */
function continueHash(before: number, text: string, from: number): number {
  let h = before;
  for (let i = from; i < text.length; i++) h = addToFnv(h, text.charCodeAt(i));
  return h;
}
