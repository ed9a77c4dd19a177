// Assigns keys to reduce tasks (MapReduce paper, §4.1): by hash, or by key range for a sort, so that the outputs are in order.
import { fnvOfText } from '../../model/base/fnv1a.ts';

/** Returns a key's reduce task. `ranges` has the first key of each task after the first. If it's empty, the key is hashed. */
export function reduceTaskFor(key: string, reduces: number, ranges: readonly string[]): number {
  return ranges.length > 0 ? rangeOf(key, ranges) : hash(key) % reduces;
}

/** Folds the upper bits into the lower ones, which alone decide a small remainder. */
function hash(key: string): number {
  const h = fnvOfText(key);
  return (h ^ (h >>> 16)) >>> 0;
}

function rangeOf(key: string, ranges: readonly string[]): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle] as string) <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** About how many keys are sampled to choose the ranges. */
const SAMPLE_SIZE = 2000;

/** Returns range boundaries that divide the keys about evenly among the reduce tasks. The sample is deterministic. */
export function sampleKeyRanges(keys: readonly string[], reduces: number): string[] {
  const stride = Math.max(1, Math.floor(keys.length / SAMPLE_SIZE));
  const sample = keys.filter((_, i) => i % stride === 0).sort();
  const ranges: string[] = [];
  for (let reduce = 1; reduce < reduces; reduce++) {
    // An empty input has no sample, so all keys go to the first reduce task.
    ranges.push(sample[Math.floor((reduce * sample.length) / reduces)] ?? '\uffff');
  }
  return ranges;
}
