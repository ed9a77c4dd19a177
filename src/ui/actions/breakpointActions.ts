// Actions for breakpoints, and for stepping by line or by process. F8 and F10 are the keys of a browser's debugger.
import type { NodeId } from '../../model/base/ids.ts';
import { later, t } from '../../translations/translate.ts';
import type { PageState } from '../store/store.ts';
import { openDialog, revealTab, setStepOpen } from '../store/view.ts';
import type { Action } from './action.ts';
import { whyNotLoaded } from './timeActions.ts';

const whyNoBreakpoint = ({ breakpoints }: PageState) =>
  breakpoints.some(({ isOn }) => isOn) ? null : t`no breakpoint is on`;

export const BREAKPOINTS_ACTION: Action = {
  id: 'until',
  group: 'time',
  label: later`Breakpoints…`,
  keys: ['n'],
  unavailable: whyNotLoaded,
  run: () => openDialog('until'),
};

export const NEXT_BREAKPOINT_ACTION: Action = {
  id: 'next-breakpoint',
  group: 'time',
  label: later`Next breakpoint`,
  keys: ['F8', 'Shift+n'],
  unavailable: whyNoBreakpoint,
  // As in a browser's debugger, the same key stops a run that is under way.
  run: (session, { searching }) => void (searching === null ? session.runToBreakpoint(true) : session.togglePlay()),
};

export const PREVIOUS_BREAKPOINT_ACTION: Action = {
  id: 'previous-breakpoint',
  group: 'time',
  label: later`Previous breakpoint`,
  keys: ['Shift+F8'],
  unavailable: whyNoBreakpoint,
  run: (session) => void session.runToBreakpoint(false),
};

const selectedId = ({ selection }: PageState): NodeId | null => (selection?.kind === 'node' ? selection.id : null);

function selectedStepAction(forward: boolean): Action {
  return {
    id: forward ? 'next-server-step' : 'previous-server-step',
    group: 'server',
    label: forward ? later`Next step of this server` : later`Previous step of this server`,
    keys: forward ? [']', 'F10'] : ['['],
    unavailable: (state) => (selectedId(state) === null ? t`no server is selected` : null),
    run: (session, state) => void session.stepProcess(selectedId(state) ?? '', forward),
  };
}

/** Returns the action for a button that steps one process. Give the button `serverStepLabel` as its label. */
export function serverStepAction(id: NodeId, forward: boolean): Action {
  return {
    ...selectedStepAction(forward),
    unavailable: whyNotLoaded,
    run: (session) => void session.stepProcess(id, forward),
  };
}

export const serverStepLabel = (id: NodeId, forward: boolean): string =>
  forward ? t`Next step of ${id}` : t`Previous step of ${id}`;

function lineAction(forward: boolean): Action {
  return {
    id: forward ? 'next-line' : 'previous-line',
    group: 'time',
    label: forward ? later`Next line` : later`Previous line`,
    keys: [forward ? 'F10' : 'Shift+F10'],
    areas: ['play'],
    unavailable(state) {
      // Without the script in sight, Shift+F10 opens a context menu, as it does everywhere.
      const isShown = state.sideTab === 'scenario' || state.tab === 'scenario';
      return whyNotLoaded(state) ?? (!state.recording && (forward || isShown) ? null : t`no script is shown`);
    },
    run(_session, { sideTab, isStepOpen }) {
      revealTab('scenario');
      // A step above the script stays open, so that the script's buttons don't move away under the pointer.
      if (sideTab === 'scenario' && isStepOpen) setStepOpen(true);
      void import('../script/pageScript.ts').then(({ liveScript }) => liveScript.stepLine(forward));
    },
  };
}

export const BREAKPOINT_ACTIONS: readonly Action[] = [
  lineAction(true),
  lineAction(false),
  BREAKPOINTS_ACTION,
  NEXT_BREAKPOINT_ACTION,
  PREVIOUS_BREAKPOINT_ACTION,
  selectedStepAction(true),
  selectedStepAction(false),
];
