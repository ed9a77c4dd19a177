// The table of tabs. The tab bar, the palette, links and new runs use it.
import type { Missing } from '../../model/recording.ts';
import type { Setup } from '../../model/setup.ts';

type Run = Pick<Setup, 'job' | 'servers' | 'shards' | 'isRecorded'> & {
  /** Our own Raft has gone on from a recording. */
  readonly isContinued?: boolean;
  readonly untold?: readonly Missing[];
};

export interface Tab {
  readonly id: string;
  readonly label: string;
  /** Other words that find it in the palette. */
  readonly keywords?: string;
  /** On a wide page, it's a panel that's always visible. */
  readonly isPanel?: true;
  readonly hasContent: (run: Run) => boolean;
}

const always = () => true;
const withServers = ({ servers }: Run) => servers > 0;
const tells = ({ untold }: Run, what: Missing) => !untold?.includes(what);
const withState = (run: Run) => withServers(run) && tells(run, 'state');
/** The run of a recording has neither clients nor a scenario. */
const isRecorded = (run: Run) => run.isRecorded === true;
const withClients = (run: Run) => withServers(run) && !isRecorded(run);

/** In the order of the tab bar. */
export const TABS = [
  // They are about the recording, so they go while something else is shown.
  { id: 'findings', label: 'Findings', hasContent: (run) => isRecorded(run) && !run.isContinued },
  { id: 'logs', label: 'Logs', hasContent: (run) => withState(run) && tells(run, 'logs') },
  { id: 'inspector', label: 'Inspector', isPanel: true, hasContent: always },
  { id: 'events', label: 'Events', isPanel: true, hasContent: always },
  { id: 'spacetime', label: 'Space-time', keywords: 'diagram', hasContent: always },
  { id: 'clients', label: 'Clients', hasContent: withClients },
  { id: 'shards', label: 'Shards', hasContent: ({ shards }) => shards > 0 },
  { id: 'mapreduce', label: 'MapReduce', hasContent: ({ job }) => job !== null },
  { id: 'history', label: 'History', hasContent: withClients },
  { id: 'checks', label: 'Rules', keywords: 'bug invariant check', hasContent: (run) => tells(run, 'state') },
  { id: 'figure2', label: 'Figure 2', keywords: 'paper rules raft', hasContent: withState },
  { id: 'scenario', label: 'Scenario', hasContent: (run) => !isRecorded(run) },
] as const satisfies readonly Tab[];

/** Links contain it, so it never changes. */
export type TabId = (typeof TABS)[number]['id'];

/** The tabs of a wide page, or of a phone, that have something to show of this run. */
export function tabsOn(phone: boolean, run: Run): readonly (Tab & { readonly id: TabId })[] {
  return TABS.filter((tab) => (phone || !('isPanel' in tab)) && tab.hasContent(run));
}

export const isTab = (word: string | null): word is TabId => TABS.some(({ id }) => id === word);

/** The tab to open with a new run, if `open` is empty for it. A job opens with its own tab instead of the logs. */
export function tabFor(open: TabId, run: Run): TabId {
  const home = isRecorded(run) ? 'findings' : run.job === null ? 'logs' : 'mapreduce';
  return open === 'logs' || !TABS.find(({ id }) => id === open)?.hasContent(run) ? home : open;
}
