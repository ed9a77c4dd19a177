// Actions of the page itself: dialogs, tabs, theme.
import { openArea } from '../app/areas.ts';
import { loadPreset } from '../app/loadPreset.ts';
import { notify } from '../session/notices.ts';
import { AREAS, TEST_TABS } from '../store/areas.ts';
import { isEmbedded } from '../store/embedded.ts';
import { selectHasImpliedLogs, selectIsRecording, selectMissing } from '../store/selectors.ts';
import { type PageState, type PanelId, pageStore, type Theme } from '../store/store.ts';
import { TABS, type Tab, type TabId } from '../store/tabs.ts';
import { enlarge, openDialog, openTab, present, select } from '../store/view.ts';
import { holds, ONE_PANEL } from '../widgets/useMedia.ts';
import type { Action } from './action.ts';
import { collectKeys, takeKeys } from './pendingKeys.ts';
import { notLoaded } from './timeActions.ts';

const TAB_ACTIONS = TABS.filter((tab: Tab) => !tab.isPanel).map(
  ({ id, label, hasContent, keywords = '' }: Tab & { readonly id: TabId }): Action => ({
    id: `tab-${id}`,
    group: 'Page',
    label: `Show ${label}`,
    keywords,
    unavailable: (state) =>
      hasContent({
        ...state.scenario.setup,
        isContinued: state.continuedFrom !== null,
        untold: selectMissing(state),
        hasImpliedLogs: selectHasImpliedLogs(state),
      })
        ? null
        : 'this run has nothing to show there',
    run: () => openTab(id),
  }),
);

const AREA_ACTIONS = AREAS.map(
  ({ id, label, about }): Action => ({
    id: `area-${id}`,
    group: 'Page',
    label: `Go to ${label}`,
    keywords: about,
    run: () => void openArea(id),
  }),
);

const TEST_ACTIONS = TEST_TABS.map(
  ({ id, command }): Action => ({
    id: `test-${id}`,
    group: 'Page',
    label: command,
    run: () => {
      pageStore.setState({ testTab: id });
      void openArea('test');
    },
  }),
);

function enlarging(panel: PanelId, name: string): Action {
  return {
    id: `large-${panel}`,
    group: 'Page',
    label: `Make ${name} large`,
    keywords: 'maximize enlarge panel',
    areas: ['play', 'debug'],
    unavailable: ({ large }) => (large === panel ? 'it’s already large' : null),
    // On a phone, what the side column has is among the views.
    run: () => enlarge(panel === 'side' && holds(ONE_PANEL) ? 'view' : panel),
  };
}

export const ENLARGE: Readonly<Record<PanelId, Action>> = {
  stage: enlarging('stage', 'the cluster'),
  view: enlarging('view', 'the view'),
  side: enlarging('side', 'the side column'),
};

/** Also if only the system's theme is dark. */
export function isDark({ theme }: Pick<PageState, 'theme'>): boolean {
  return theme === 'dark' || (theme === 'system' && holds('(prefers-color-scheme: dark)'));
}

/** Everything typed while the palette is loading is typed into it. */
export const PALETTE: Action = {
  id: 'palette',
  group: 'Page',
  label: 'Run a command',
  keys: ['$mod+k'],
  isHidden: true,
  // Most of it leads to places that a frame doesn't have.
  unavailable: () => (isEmbedded ? 'this is a frame in another page' : null),
  run: () => {
    collectKeys('field');
    openDialog('palette');
  },
};
export const SHARE: Action = {
  id: 'share',
  group: 'Page',
  label: 'Share this moment',
  keywords: 'link url export save embed iframe png svg picture video clip mp4 animation mermaid shiviz trace offline',
  keys: ['$mod+Shift+l'],
  unavailable: (state) => {
    if (state.area === 'build') return 'your exercises stay on this device';
    if (state.area === 'test') return 'only a run can be shared, such as that of a failed test';
    if (state.area === 'debug' && state.clusterLogs) return 'a link can’t contain logs';
    return state.recording ? 'a link can’t contain a recording' : notLoaded(state);
  },
  run: () => openDialog('share'),
};

export const SETTINGS: Action = {
  id: 'settings',
  group: 'Page',
  label: 'Set up the cluster',
  keywords: 'settings options config seed bugs',
  run: () => openDialog('settings'),
};

export const ADD_BUG: Action = {
  id: 'add-bug',
  group: 'Page',
  label: 'Add a bug',
  keywords: 'mistake break remove',
  unavailable: (state) => (selectIsRecording(state) ? 'a recording can’t be changed' : notLoaded(state)),
  run: () => openDialog('bug'),
};

export const EDIT_RULE: Action = {
  id: 'edit-rule',
  group: 'Page',
  label: 'Change a rule in JavaScript',
  keywords: 'code own write edit raft decision vote commit',
  unavailable: ({ scenario, recording }) =>
    recording ? 'a recording can’t be changed' : scenario.setup.servers > 0 ? null : 'there are no servers',
  run: () => openDialog('rule'),
};

/** A rule is replaced at the moment shown, by a bug or by the user's code. */
const hasOtherRules = ({ world }: PageState) =>
  world?.nodes.some((node) => ('bugs' in node && node.bugs.length > 0) || ('ownRules' in node && node.ownRules));

export const COMPARE: Action = {
  id: 'compare',
  group: 'Page',
  label: 'Compare without bugs',
  keywords: 'difference side by side without bug own code',
  unavailable: (state) => {
    if (state.recording) return 'a recording can’t be run again';
    return hasOtherRules(state) ? null : 'there are no bugs, and no rules of your own';
  },
  run: () => openDialog('compare'),
};

export const START_JOB: Action = {
  id: 'start-job',
  group: 'Page',
  label: 'Start a MapReduce job',
  keywords: 'count words own text code',
  run: () => openDialog('job'),
};

export const WRITE_LESSON: Action = {
  id: 'write-lesson',
  group: 'Page',
  label: 'Write a lesson',
  keywords: 'teach lecturer students homework quiz own create edit',
  run: () => void import('../app/openLessonEditor.ts').then(({ openLessonEditor }) => openLessonEditor()),
};

export const SAVED_WORK: Action = {
  id: 'saved-work',
  group: 'Page',
  label: 'Save or load your work',
  keywords: 'progress code exercises lessons draft file export import backup restore download upload browser',
  run: () => openDialog('work'),
};

export const HELP: Action = {
  id: 'help',
  group: 'Page',
  label: 'Show help and keyboard shortcuts',
  keywords: 'legend learn tutorial',
  keys: ['Shift+?', '?'],
  run: () => openDialog('help'),
};

export const PRESENT: Action = {
  id: 'present',
  group: 'Page',
  label: 'Presentation mode',
  keywords: 'projector lecture full screen slides',
  keys: ['Shift+f'],
  unavailable: notLoaded,
  run: (_, { presenting }) => present(presenting === null),
};

export const THEME: Action = {
  id: 'theme',
  group: 'Page',
  label: 'Switch between light and dark',
  keywords: 'theme colors colours',
  run: (_, state) => pageStore.setState({ theme: (isDark(state) ? 'light' : 'dark') satisfies Theme }),
};

export const PAGE_ACTIONS: readonly Action[] = [
  PALETTE,
  SHARE,
  SETTINGS,
  ADD_BUG,
  EDIT_RULE,
  COMPARE,
  START_JOB,
  WRITE_LESSON,
  SAVED_WORK,
  HELP,
  PRESENT,
  THEME,
  {
    id: 'theme-system',
    group: 'Page',
    label: 'Use the system’s theme',
    run: () => pageStore.setState({ theme: 'system' }),
  },
  ...Object.values(ENLARGE),
  ...AREA_ACTIONS,
  ...TEST_ACTIONS,
  ...TAB_ACTIONS,
  {
    id: 'replication',
    group: 'Page',
    label: 'Open the log replication scenario',
    keys: ['l'],
    areas: ['learn', 'play'],
    run: () => void loadPreset('replication'),
  },
  {
    id: 'escape',
    group: 'Page',
    label: 'Clear the selection',
    keys: ['Escape'],
    isHidden: true,
    unavailable: ({ selection, dialog, presenting, large }) =>
      selection || dialog || presenting || large ? null : 'nothing is selected',
    run: (_, { selection, dialog, presenting }) => {
      if (dialog === null) return selection ? select(null) : presenting ? present(false) : enlarge(null);
      takeKeys(); // they were meant for the dialog
      openDialog(null);
    },
  },
  {
    id: 'fork',
    group: 'Time',
    label: 'Start a branch here',
    keywords: 'fork future',
    keys: ['f'],
    unavailable: notLoaded,
    run: ({ store }, { step, headStep }) =>
      notify(store, {
        tone: 'info',
        title: step < headStep ? 'Give a command here to start a branch' : 'This is the latest moment',
        detail:
          step < headStep
            ? 'Give any command now, and the run continues differently from here. The old course stays on its own branch.'
            : 'Go back in time first. If you give a command there, a new branch starts, and this one stays.',
        action: null,
      }),
  },
];
