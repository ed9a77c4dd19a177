// The table of tabs: the views of a run below the cluster. Their menu, the palette, links and new runs use it.
import type { MissingData } from '../../model/recordedRun.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { later, type Untranslated } from '../../translations/translate.ts';

type Run = Pick<Setup, 'job' | 'servers' | 'processes' | 'isRecorded'> & {
  /** True if the simulator has continued a recording. */
  readonly isContinued?: boolean;
  readonly untold?: readonly MissingData[];
  readonly hasImpliedLogs?: boolean;
};

export interface ViewTab {
  readonly id: string;
  readonly label: Untranslated;
  /** The tab's entry in the command palette. The inspector, the story, the events and the messages have none. */
  readonly command?: Untranslated;
  /** The tab's description in the menu. */
  readonly about: Untranslated;
  /** On a wide page, this view is in the side column instead of a tab. */
  readonly isPanel?: true;
  readonly hasContent: (run: Run) => boolean;
}

const always = () => true;
const withServers = ({ servers }: Run) => servers > 0;
const isRecordedData = ({ untold }: Run, what: MissingData) => !untold?.includes(what);
const withState = (run: Run) => withServers(run) && isRecordedData(run, 'state');
/** The run of a recording has no scenario, and clients only if they were recorded. */
const isRecorded = (run: Run) => run.isRecorded === true;
const hasClerks = ({ processes = [] }: Run) => processes.some(({ kind }) => kind === 'clerk');
const withClients = (run: Run) => withServers(run) && (!isRecorded(run) || (hasClerks(run) && !run.isContinued));

/** The views below the cluster, in menu order. */
export const VIEW_TABS = [
  // Findings describe the recording, so the tab is hidden during a simulated continuation.
  {
    id: 'findings',
    label: later`Findings`,
    command: later`Show Findings`,
    about: later`What is wrong in the recording`,
    hasContent: (run) => isRecorded(run) && !run.isContinued,
  },
  {
    id: 'prints',
    label: later`Your prints`,
    command: later`Show your prints`,
    about: later`What each server printed`,
    hasContent: (run) => isRecorded(run) && !run.isContinued,
  },
  {
    id: 'logs',
    label: later`Logs`,
    command: later`Show Logs`,
    about: later`The entries of each server`,
    hasContent: (run) => withState(run) && (isRecordedData(run, 'logs') || run.hasImpliedLogs === true),
  },
  {
    id: 'inspector',
    label: later`Inspector`,
    about: later`What you have picked, and why`,
    isPanel: true,
    hasContent: always,
  },
  {
    id: 'step',
    label: later`This step`,
    command: later`Show this step`,
    about: later`What came, changed and was sent`,
    isPanel: true,
    hasContent: always,
  },
  {
    id: 'story',
    label: later`Story`,
    about: later`Each action, and what followed`,
    isPanel: true,
    hasContent: (run) => !isRecorded(run),
  },
  { id: 'events', label: later`Events`, about: later`What has happened`, isPanel: true, hasContent: always },
  {
    id: 'messages',
    label: later`Messages`,
    about: later`What is on its way now`,
    isPanel: true,
    hasContent: always,
  },
  {
    id: 'spacetime',
    label: later`Space-time`,
    command: later`Show Space-time`,
    about: later`Messages over time`,
    hasContent: always,
  },
  // A recording doesn't say why a server has changed its role.
  {
    id: 'roles',
    label: later`Roles`,
    command: later`Show Roles`,
    about: later`Follower, candidate and leader`,
    hasContent: (run) => withServers(run) && !isRecorded(run),
  },
  {
    id: 'clients',
    label: later`Clients`,
    command: later`Show Clients`,
    about: later`Requests and their answers`,
    hasContent: withClients,
  },
  {
    id: 'mapreduce',
    label: later`MapReduce`,
    command: later`Show MapReduce`,
    about: later`Tasks, files and output`,
    hasContent: ({ job }) => job !== null,
  },
  {
    id: 'history',
    label: later`History`,
    command: later`Show History`,
    about: later`Are the answers linearizable?`,
    hasContent: withClients,
  },
  {
    id: 'overview',
    label: later`Overview`,
    command: later`Show Overview`,
    about: later`This moment in figures`,
    hasContent: (run) => isRecordedData(run, 'state'),
  },
  {
    id: 'checks',
    label: later`Guarantees`,
    command: later`Show Guarantees`,
    about: later`What is checked after every step`,
    hasContent: (run) => isRecordedData(run, 'state'),
  },
  {
    id: 'figure2',
    label: later`Figure 2`,
    command: later`Show Figure 2`,
    about: later`Raft’s rules, from the paper`,
    hasContent: withState,
  },
  {
    id: 'scenario',
    label: later`Script`,
    command: later`Show Script`,
    about: later`This run as text, to edit`,
    isPanel: true,
    hasContent: (run) => !isRecorded(run),
  },
] as const satisfies readonly ViewTab[];

/** Links contain tab ids, so an id must never change. */
export type TabId = (typeof VIEW_TABS)[number]['id'];

/** The tabs of a wide page, or of a phone, that have something to show of this run. */
export function availableTabs(phone: boolean, run: Run): readonly (ViewTab & { readonly id: TabId })[] {
  return VIEW_TABS.filter((tab) => (phone || !('isPanel' in tab)) && tab.hasContent(run));
}

const SIDE_TABS: readonly TabId[] = ['story', 'events', 'messages', 'scenario'];

/** Whether a wide page has this view among the tabs of its side column. */
export const isSideTab = (id: TabId): boolean => SIDE_TABS.includes(id);

/** The tabs of the side column that have something to show of this run. */
export function sideTabs(run: Run): readonly (ViewTab & { readonly id: TabId })[] {
  return VIEW_TABS.filter((tab) => isSideTab(tab.id) && tab.hasContent(run));
}

export const isTab = (word: string | null): word is TabId => VIEW_TABS.some(({ id }) => id === word);

/** Returns the tab for a new run: `open` if it has content, or else the run's default tab. A job's tab replaces the logs. */
export function tabForNewRun(open: TabId, run: Run): TabId {
  const home = isRecorded(run) ? 'findings' : run.job === null ? 'logs' : 'mapreduce';
  return open === 'logs' || !VIEW_TABS.find(({ id }) => id === open)?.hasContent(run) ? home : open;
}
