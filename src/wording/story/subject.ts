// Names the processes of a story's sentence.

import type { NodeId } from '../../model/base/ids.ts';
import { andList, count } from '../text/richText.ts';

export interface Subject {
  readonly who: string;
  readonly size: number;
}

/** A longer list would fill the line. */
const MAX_NAMES = 6;

export function subjectOf(nodes: readonly NodeId[], maxNames = MAX_NAMES): Subject {
  const ids = [...new Set(nodes)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const [named, others] = [ids.slice(0, maxNames / 2), ids.length - maxNames / 2];
  return { who: andList(ids.length > maxNames ? [...named, count(others, 'other')] : ids), size: ids.length };
}
