// Names the processes of a story's sentence.

import type { NodeId } from '../../model/base/ids.ts';
import { andList, count } from '../text/richText.ts';

export interface Subject {
  readonly who: string;
  readonly size: number;
}

/** A longer list would fill the line. */
const MAX_NAMES = 6;

export function subjectOf(nodes: readonly NodeId[]): Subject {
  const ids = [...new Set(nodes)].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const [named, others] = [ids.slice(0, MAX_NAMES / 2), ids.length - MAX_NAMES / 2];
  return { who: andList(ids.length > MAX_NAMES ? [...named, count(others, 'other')] : ids), size: ids.length };
}
