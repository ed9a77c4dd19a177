// The table of tabs: the views of a run below the cluster. Their menu, the palette, links and new runs use it.
import type { Missing } from '../../model/recording.ts';
import type { Setup } from '../../model/setup.ts';

type Run = Pick<Setup, 'job' | 'servers' | 'shards' | 'processes' | 'isRecorded'> & {
  /** Our own Raft has gone on from a recording. */
  readonly isContinued?: boolean;
  readonly untold?: readonly Missing[];
  readonly hasImpliedLogs?: boolean;
};

export interface Tab {
  readonly id: string;
  readonly label: string;
  /** What it shows, for the menu. */
  readonly about: string;
  /** Other words that find it in the palette. */
  readonly keywords?: string;
  /** On a wide page, it's in the side column. */
  readonly isPanel?: true;
  readonly hasContent: (run: Run) => boolean;
}

const always = () => true;
const withServers = ({ servers }: Run) => servers > 0;
const tells = ({ untold }: Run, what: Missing) => !untold?.includes(what);
const withState = (run: Run) => withServers(run) && tells(run, 'state');
/** The run of a recording has no scenario, and clients only if they were recorded. */
const isRecorded = (run: Run) => run.isRecorded === true;
const hasClerks = ({ processes = [] }: Run) => processes.some(({ kind }) => kind === 'clerk');
const withClients = (run: Run) => withServers(run) && (!isRecorded(run) || (hasClerks(run) && !run.isContinued));

/** In the order of the menu. */
export const TABS = [
  // They are about the recording, so they go while something else is shown.
  {
    id: 'findings',
    label: 'Findings',
    about: 'What is wrong in the recording',
    hasContent: (run) => isRecorded(run) && !run.isContinued,
  },
  {
    id: 'logs',
    label: 'Logs',
    about: 'The entries of each server',
    hasContent: (run) => withState(run) && (tells(run, 'logs') || run.hasImpliedLogs === true),
  },
  { id: 'inspector', label: 'Inspector', about: 'What you have picked, and why', isPanel: true, hasContent: always },
  { id: 'events', label: 'Events', about: 'What has happened', isPanel: true, hasContent: always },
  { id: 'spacetime', label: 'Space-time', about: 'Messages over time', keywords: 'diagram', hasContent: always },
  { id: 'clients', label: 'Clients', about: 'Requests and their answers', keywords: 'send', hasContent: withClients },
  { id: 'shards', label: 'Shards', about: 'Which group has which keys', hasContent: ({ shards }) => shards > 0 },
  { id: 'mapreduce', label: 'MapReduce', about: 'Tasks, files and output', hasContent: ({ job }) => job !== null },
  { id: 'history', label: 'History', about: 'Are the answers linearizable?', hasContent: withClients },
  {
    id: 'overview',
    label: 'Overview',
    about: 'This moment in figures',
    keywords: 'seed step',
    hasContent: (run) => tells(run, 'state'),
  },
  {
    id: 'checks',
    label: 'Rules',
    about: 'What is checked after every step',
    keywords: 'bug invariant check',
    hasContent: (run) => tells(run, 'state'),
  },
  {
    id: 'figure2',
    label: 'Figure 2',
    about: 'Raft’s rules, from the paper',
    keywords: 'paper rules raft',
    hasContent: withState,
  },
  { id: 'scenario', label: 'Scenario', about: 'This run as text, to edit', hasContent: (run) => !isRecorded(run) },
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
