// Lists the bugs that are switched on in a process.
import type { BugId } from '../../../model/scenario/setup.ts';
import { lazyView } from '../../lazy/lazyView.ts';

// The titles come with the descriptions of all bugs, which most runs don't need.
const BugTitles = lazyView(() => import('./BugTitles.tsx'));

export function BugList({ bugs }: { readonly bugs: readonly BugId[] }) {
  return bugs.length === 0 ? null : <BugTitles bugs={bugs} />;
}
