// Actions of the page itself: dialogs, tabs, theme.

import { later, t, type Untranslated } from '../../translations/translate.ts';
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

const TAB_ACTIONS = TABS.filter((tab) => 'command' in tab).map(
  ({ id, command, hasContent, keywords }: Tab & { readonly id: TabId; readonly command: Untranslated }): Action => ({
    id: `tab-${id}`,
    group: 'page',
    label: command,
    ...(keywords && { keywords }),
    unavailable: (state) =>
      hasContent({
        ...state.scenario.setup,
        isContinued: state.continuedFrom !== null,
        untold: selectMissing(state),
        hasImpliedLogs: selectHasImpliedLogs(state),
      })
        ? null
        : t`this run has nothing to show there`,
    run: () => openTab(id),
  }),
);

const AREA_ACTIONS = AREAS.map(
  ({ id, command, about }): Action => ({
    id: `area-${id}`,
    group: 'page',
    label: command,
    keywords: about,
    run: () => void openArea(id),
  }),
);

const TEST_ACTIONS = TEST_TABS.map(
  ({ id, command }): Action => ({
    id: `test-${id}`,
    group: 'page',
    label: command,
    run: () => {
      pageStore.setState({ testTab: id });
      void openArea('test');
    },
  }),
);

function enlarging(panel: PanelId, label: Untranslated): Action {
  return {
    id: `large-${panel}`,
    group: 'page',
    label,
    keywords: later`maximize enlarge panel`,
    areas: ['play', 'debug'],
    unavailable: ({ large }) => (large === panel ? t`it’s already large` : null),
    // On a phone, what the side column has is among the views.
    run: () => enlarge(panel === 'side' && holds(ONE_PANEL) ? 'view' : panel),
  };
}

export const ENLARGE: Readonly<Record<PanelId, Action>> = {
  stage: enlarging('stage', later`Make the cluster large`),
  view: enlarging('view', later`Make the view large`),
  side: enlarging('side', later`Make the side column large`),
};

/** Also if only the system's theme is dark. */
export function isDark({ theme }: Pick<PageState, 'theme'>): boolean {
  return theme === 'dark' || (theme === 'system' && holds('(prefers-color-scheme: dark)'));
}

/** Everything typed while the palette is loading is typed into it. */
export const PALETTE: Action = {
  id: 'palette',
  group: 'page',
  label: later`Run a command`,
  keys: ['$mod+k'],
  isHidden: true,
  // Most of it leads to places that a frame doesn't have.
  unavailable: () => (isEmbedded ? t`this is a frame in another page` : null),
  run: () => {
    collectKeys('field');
    openDialog('palette');
  },
};
export const SHARE: Action = {
  id: 'share',
  group: 'page',
  label: later`Share this moment`,
  keywords: later`link url export save embed iframe png svg picture video clip mp4 animation mermaid shiviz trace offline`,
  keys: ['$mod+Shift+l'],
  unavailable: (state) => {
    if (state.area === 'build') return t`your exercises stay on this device`;
    if (state.area === 'test') return t`only a run can be shared, such as that of a failed test`;
    if (state.area === 'debug' && state.clusterLogs) return t`a link can’t contain logs`;
    return state.recording ? t`a link can’t contain a recording` : notLoaded(state);
  },
  run: () => openDialog('share'),
};

export const SETTINGS: Action = {
  id: 'settings',
  group: 'page',
  label: later`Set up the cluster`,
  keywords: later`settings options config seed bugs`,
  run: () => openDialog('settings'),
};

export const ADD_BUG: Action = {
  id: 'add-bug',
  group: 'page',
  label: later`Add a bug`,
  keywords: later`mistake break remove`,
  unavailable: (state) => (selectIsRecording(state) ? t`a recording can’t be changed` : notLoaded(state)),
  run: () => openDialog('bug'),
};

export const EDIT_RULE: Action = {
  id: 'edit-rule',
  group: 'page',
  label: later`Change a rule in JavaScript`,
  keywords: later`code own write edit raft decision vote commit`,
  unavailable: ({ scenario, recording }) =>
    recording ? t`a recording can’t be changed` : scenario.setup.servers > 0 ? null : t`there are no servers`,
  run: () => openDialog('rule'),
};

/** A rule is replaced at the moment shown, by a bug or by the user's code. */
const hasOtherRules = ({ world }: PageState) =>
  world?.nodes.some((node) => ('bugs' in node && node.bugs.length > 0) || ('ownRules' in node && node.ownRules));

export const COMPARE: Action = {
  id: 'compare',
  group: 'page',
  label: later`Compare without bugs`,
  keywords: later`difference side by side without bug own code`,
  unavailable: (state) => {
    if (state.recording) return t`a recording can’t be run again`;
    return hasOtherRules(state) ? null : t`there are no bugs, and no rules of your own`;
  },
  run: () => openDialog('compare'),
};

export const START_JOB: Action = {
  id: 'start-job',
  group: 'page',
  label: later`Start a MapReduce job`,
  keywords: later`count words own text code`,
  run: () => openDialog('job'),
};

export const WRITE_LESSON: Action = {
  id: 'write-lesson',
  group: 'page',
  label: later`Write a lesson`,
  keywords: later`teach lecturer students homework quiz own create edit`,
  run: () => void import('../app/openLessonEditor.ts').then(({ openLessonEditor }) => openLessonEditor()),
};

export const SAVED_WORK: Action = {
  id: 'saved-work',
  group: 'page',
  label: later`Save or load your work`,
  keywords: later`progress code exercises lessons draft file export import backup restore download upload browser`,
  run: () => openDialog('work'),
};

export const HELP: Action = {
  id: 'help',
  group: 'page',
  label: later`Show help and keyboard shortcuts`,
  keywords: later`legend learn tutorial`,
  keys: ['Shift+?', '?'],
  run: () => openDialog('help'),
};

export const PRESENT: Action = {
  id: 'present',
  group: 'page',
  label: later`Presentation mode`,
  keywords: later`projector lecture full screen slides`,
  keys: ['Shift+f'],
  unavailable: notLoaded,
  run: (_, { presenting }) => present(presenting === null),
};

export const THEME: Action = {
  id: 'theme',
  group: 'page',
  label: later`Switch between light and dark`,
  keywords: later`theme colors colours`,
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
    group: 'page',
    label: later`Use the system’s theme`,
    run: () => pageStore.setState({ theme: 'system' }),
  },
  ...Object.values(ENLARGE),
  ...AREA_ACTIONS,
  ...TEST_ACTIONS,
  ...TAB_ACTIONS,
  {
    id: 'replication',
    group: 'page',
    label: later`Open the log replication scenario`,
    keys: ['l'],
    areas: ['learn', 'play'],
    run: () => void loadPreset('replication'),
  },
  {
    id: 'escape',
    group: 'page',
    label: later`Clear the selection`,
    keys: ['Escape'],
    isHidden: true,
    unavailable: ({ selection, dialog, presenting, large }) =>
      selection || dialog || presenting || large ? null : t`nothing is selected`,
    run: (_, { selection, dialog, presenting }) => {
      if (dialog === null) return selection ? select(null) : presenting ? present(false) : enlarge(null);
      takeKeys(); // they were meant for the dialog
      openDialog(null);
    },
  },
  {
    id: 'fork',
    group: 'time',
    label: later`Start a branch here`,
    keywords: later`fork future`,
    keys: ['f'],
    unavailable: notLoaded,
    run: ({ store }, { step, headStep }) =>
      notify(store, {
        tone: 'info',
        title: step < headStep ? t`Give a command here to start a branch` : t`This is the latest moment`,
        detail:
          step < headStep
            ? t`Give any command now, and the run continues differently from here. The old course stays on its own branch.`
            : t`Go back in time first. If you give a command there, a new branch starts, and this one stays.`,
        action: null,
      }),
  },
];
