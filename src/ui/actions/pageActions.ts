// Actions of the page itself: dialogs, tabs, theme.

import { CONTROLLER_GROUP } from '../../model/kv/shard.ts';
import { countStops } from '../../model/scenario/director.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { openArea, openTests } from '../app/areas.ts';
import { loadPreset } from '../app/loadPreset.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import { notify } from '../session/notices.ts';
import { PAGE_AREAS, TEST_TABS } from '../store/areas.ts';
import { isEmbedded } from '../store/embedded.ts';
import { questionForm } from '../store/questionForm.ts';
import {
  selectArea,
  selectHasImpliedLogs,
  selectIsPresenting,
  selectIsRecording,
  selectIsSheetOpen,
  selectMissingData,
} from '../store/selectors.ts';
import { type PageState, type PanelId, pageStore, type Theme } from '../store/store.ts';
import { type TabId, VIEW_TABS, type ViewTab } from '../store/tabs.ts';
import { enlargePanel, openDialog, revealTab, setPresenting, setSelection, writeScript } from '../store/view.ts';
import type { Action } from './action.ts';
import { closeWhy, inspectSelection } from './inspect.ts';
import { startBufferingKeys, takeBufferedKeys } from './pendingKeys.ts';
import { whyNotLoaded } from './timeActions.ts';

const TAB_ACTIONS = VIEW_TABS.filter((tab) => 'command' in tab).map(
  ({ id, command, hasContent }: ViewTab & { readonly id: TabId; readonly command: Untranslated }): Action => ({
    id: `tab-${id}`,
    group: 'page',
    label: command,
    unavailable: (state) =>
      hasContent({
        ...state.scenario.setup,
        isContinued: state.continuedFrom !== null,
        untold: selectMissingData(state),
        hasImpliedLogs: selectHasImpliedLogs(state),
      })
        ? null
        : t`this run has nothing to show there`,
    run: () => (id === 'scenario' ? writeScript() : revealTab(id)),
  }),
);

const AREA_ACTIONS = PAGE_AREAS.map(
  ({ id, command }): Action => ({
    id: `area-${id}`,
    group: 'page',
    label: command,
    run: () => void openArea(id),
  }),
);

const TEST_ACTIONS = TEST_TABS.map(
  ({ id, command }): Action => ({
    id: `test-${id}`,
    group: 'page',
    label: command,
    run: () => void openTests(id),
  }),
);

function enlargeAction(panel: PanelId, label: Untranslated): Action {
  return {
    id: `large-${panel}`,
    group: 'page',
    label,
    areas: ['play', 'debug'],
    unavailable: ({ large }) => (large === panel ? t`it’s already large` : null),
    // A phone has no side column. Its content is in the view panel, so enlarge that panel.
    run: () => enlargePanel(panel === 'side' && matchesMedia(ONE_PANEL_QUERY) ? 'view' : panel),
  };
}

export const ENLARGE_ACTIONS: Readonly<Record<PanelId, Action>> = {
  stage: enlargeAction('stage', later`Make the picture large`),
  view: enlargeAction('view', later`Make the view large`),
  side: enlargeAction('side', later`Make the side column large`),
};

/** Whether the page is dark, by the user's choice or by the system's setting. */
function isDarkTheme({ theme }: Pick<PageState, 'theme'>): boolean {
  return theme === 'dark' || (theme === 'system' && matchesMedia('(prefers-color-scheme: dark)'));
}

/** Opens the command palette. Keys typed while it loads are buffered for its search field. */
export const PALETTE_ACTION: Action = {
  id: 'palette',
  group: 'page',
  label: later`Ask or search`,
  keys: ['$mod+k'],
  isHidden: true,
  // The palette is off in an iframe, because most of its entries open areas that an embedded page lacks.
  unavailable: () => (isEmbedded ? t`the playground is embedded in another page` : null),
  run: (_, { dialog }) => {
    if (dialog === 'palette') return;
    startBufferingKeys('field');
    openDialog('palette');
  },
};
export const SHARE_ACTION: Action = {
  id: 'share',
  group: 'page',
  label: later`Share this moment`,
  keys: ['$mod+Shift+l'],
  unavailable: (state) => {
    if (selectIsSheetOpen(state)) return null;
    if (selectArea(state) === 'build') return t`your exercises stay on this device`;
    if (selectArea(state) === 'test') return t`only a run can be shared, such as that of a failed test`;
    if (state.screen.kind === 'clusterLogs') return t`a link can’t contain logs`;
    return state.recording ? t`a link can’t contain a recording` : whyNotLoaded(state);
  },
  run: () => openDialog('share'),
};

/** A lesson has its own questions. */
export const selectMayAsk = (state: PageState): boolean =>
  selectArea(state) === 'play' && !selectIsSheetOpen(state) && countStops(state.scenario.script) === 0;

export const ASK_NEXT_ACTION: Action = {
  id: 'ask-next',
  group: 'page',
  label: later`Ask what happens next`,
  areas: ['play'],
  unavailable: (state) => (selectMayAsk(state) ? whyNotLoaded(state) : t`only a run in Play can become a question`),
  run: () => {
    questionForm.setState({ isShown: true });
    openDialog('share');
  },
};

export const SETTINGS_ACTION: Action = {
  id: 'settings',
  group: 'page',
  label: later`Set up the cluster`,
  run: () => openDialog('settings'),
};

export const ADD_BUG_ACTION: Action = {
  id: 'add-bug',
  group: 'page',
  label: later`Add a bug`,
  unavailable: (state) => (selectIsRecording(state) ? t`a recording can’t be changed` : whyNotLoaded(state)),
  run: () => openDialog('bug'),
};

export const EDIT_RULE_ACTION: Action = {
  id: 'edit-rule',
  group: 'page',
  label: later`Change a rule in JavaScript`,
  unavailable: ({ scenario, recording }) =>
    recording ? t`a recording can’t be changed` : scenario.setup.servers > 0 ? null : t`there are no servers`,
  run: () => openDialog('rule'),
};

/** Whether a bug or the user's code replaces a Raft rule on any node at the current moment. */
const hasOtherRules = ({ world }: PageState) =>
  world?.nodes.some((node) => ('bugs' in node && node.bugs.length > 0) || ('ownRules' in node && node.ownRules));

const SHOW_SHARDS_ACTION: Action = {
  id: 'tab-shards',
  group: 'page',
  label: later`Show Shards`,
  unavailable: ({ scenario }) => (scenario.setup.shards > 0 ? null : t`this run has nothing to show there`),
  run: () => inspectSelection({ kind: 'group', group: CONTROLLER_GROUP }),
};

export const COMPARE_ACTION: Action = {
  id: 'compare',
  group: 'page',
  label: later`Compare without bugs`,
  unavailable: (state) => {
    if (state.recording) return t`a recording can’t be run again`;
    return hasOtherRules(state) ? null : t`there are no bugs, and no rules of your own`;
  },
  run: () => openDialog('compare'),
};

export const START_JOB_ACTION: Action = {
  id: 'start-job',
  group: 'page',
  label: later`Start a MapReduce job`,
  run: () => openDialog('job'),
};

export const WRITE_LESSON_ACTION: Action = {
  id: 'write-lesson',
  group: 'page',
  label: later`Write a lesson`,
  run: () => void import('../app/openLessonEditor.ts').then(({ openLessonEditor }) => openLessonEditor()),
};

const loadSheets = () => import('../app/openSheet.ts');

export const DRAW_LOGS_ACTION: Action = {
  id: 'draw-logs',
  group: 'page',
  label: later`Draw logs`,
  run: () => void loadSheets().then(({ openDrawing }) => openDrawing()),
};

export const DRAW_LESSON_ACTION: Action = {
  id: 'draw-lesson',
  group: 'page',
  label: later`Make a server win`,
  run: () => void loadSheets().then(({ openSheet }) => openSheet({ kind: 'lesson', task: 1 })),
};

export const PRACTICE_ACTION: Action = {
  id: 'practice',
  group: 'page',
  label: later`Practise with new logs`,
  run: () => void loadSheets().then(({ openPractice }) => openPractice()),
};

const loadCharts = () => import('../app/openChart.ts');

export const MEASURE_ACTION: Action = {
  id: 'measure',
  group: 'page',
  label: later`Measure this`,
  unavailable: (state) => {
    const { setup } = state.scenario;
    if (state.recording || setup.isRecorded) return t`a recording can’t be run again`;
    return setup.job || setup.shards > 0 ? t`it needs one Raft group, without shards or a job` : whyNotLoaded(state);
  },
  run: () => void loadCharts().then(({ measureThis }) => measureThis()),
};

export const showChartOfRun = (): void => void loadCharts().then(({ openChartOfRun }) => openChartOfRun());

export const SAVED_WORK_ACTION: Action = {
  id: 'saved-work',
  group: 'page',
  label: later`Save or load your work`,
  run: () => openDialog('work'),
};

export const HELP_ACTION: Action = {
  id: 'help',
  group: 'page',
  label: later`Show help and keyboard shortcuts`,
  keys: ['Shift+?', '?'],
  run: () => openDialog('help'),
};

export const PRESENTATION_ACTION: Action = {
  id: 'present',
  group: 'page',
  label: later`Presentation mode`,
  keys: ['Shift+f'],
  unavailable: (state) => (selectIsSheetOpen(state) ? null : whyNotLoaded(state)),
  run: (_, state) => setPresenting(!selectIsPresenting(state)),
};

export const TOGGLE_THEME_ACTION: Action = {
  id: 'theme',
  group: 'page',
  label: later`Switch between light and dark`,
  run: (_, state) => pageStore.setState({ theme: (isDarkTheme(state) ? 'light' : 'dark') satisfies Theme }),
};

const CHARACTER_KEYS_ACTION: Action = {
  id: 'character-keys',
  group: 'page',
  label: later`Turn single-key shortcuts off or on`,
  run: ({ store }, { hasCharacterKeys }) => {
    store.setState({ hasCharacterKeys: !hasCharacterKeys });
    notify(store, {
      tone: 'info',
      title: hasCharacterKeys ? t`Single-key shortcuts are off` : t`Single-key shortcuts are on`,
      detail: t`This applies to letters and signs. Space, Enter and the arrow keys work either way.`,
      action: null,
    });
  },
};

export const PAGE_ACTIONS: readonly Action[] = [
  PALETTE_ACTION,
  SHARE_ACTION,
  ASK_NEXT_ACTION,
  SETTINGS_ACTION,
  ADD_BUG_ACTION,
  EDIT_RULE_ACTION,
  COMPARE_ACTION,
  START_JOB_ACTION,
  DRAW_LOGS_ACTION,
  DRAW_LESSON_ACTION,
  PRACTICE_ACTION,
  MEASURE_ACTION,
  WRITE_LESSON_ACTION,
  {
    id: 'grade',
    group: 'page',
    label: later`Grade homework`,
    run: () => openDialog('grade'),
  },
  SAVED_WORK_ACTION,
  HELP_ACTION,
  CHARACTER_KEYS_ACTION,
  PRESENTATION_ACTION,
  TOGGLE_THEME_ACTION,
  {
    id: 'theme-system',
    group: 'page',
    label: later`Use the system’s theme`,
    run: () => pageStore.setState({ theme: 'system' }),
  },
  ...Object.values(ENLARGE_ACTIONS),
  ...AREA_ACTIONS,
  ...TEST_ACTIONS,
  ...TAB_ACTIONS,
  SHOW_SHARDS_ACTION,
  {
    id: 'replication',
    group: 'page',
    label: later`Open the log replication scenario`,
    areas: ['play'],
    run: () => void loadPreset('replication'),
  },
  {
    id: 'escape',
    group: 'page',
    label: later`Clear the selection`,
    keys: ['Escape'],
    isHidden: true,
    unavailable: ({ selection, dialog, screen, large }) =>
      selection || dialog || screen.kind === 'presentation' || large ? null : t`nothing is selected`,
    run: (_, { selection, dialog, screen }) => {
      if (dialog === null && selection?.kind === 'event')
        return selection.lost ? setSelection({ kind: 'event', ref: selection.ref }) : closeWhy();
      if (dialog === null)
        return selection
          ? setSelection(null)
          : screen.kind === 'presentation'
            ? setPresenting(false)
            : enlargePanel(null);
      takeBufferedKeys(); // discard the keys buffered for the dialog
      openDialog(null);
    },
  },
  {
    id: 'fork',
    group: 'time',
    label: later`Start a branch here`,
    keys: ['f'],
    unavailable: whyNotLoaded,
    run: ({ store }, { step, headStep }) =>
      notify(store, {
        tone: 'info',
        title: step < headStep ? t`Give a command here to start a branch` : t`This is the latest moment`,
        detail:
          step < headStep
            ? t`Give any command now, and the run continues differently from here. The old run stays on its own branch.`
            : t`Go back in time first. If you give a command there, a new branch starts, and this one stays.`,
        action: null,
      }),
  },
];
