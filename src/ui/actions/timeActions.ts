// Actions for moving in time: play, step, jump, undo.
import { NEVER } from '../../model/ids.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import { KEY_EVENTS } from '../session/halts.ts';
import { nextSpeed } from '../session/player.ts';
import { selectIsRecording } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { openDialog } from '../store/view.ts';
import type { Action } from './action.ts';

export const notLoaded = ({ world }: PageState) => (world ? null : 'the engine is still starting');
const atStart = ({ step, shownAt }: PageState) => (step > 0 || shownAt > 0 ? null : 'this is the start of the run');

function jumpTo(
  id: string,
  label: string,
  keys: readonly string[],
  kinds: readonly MilestoneKind[],
  forward: boolean,
): Action {
  return {
    id,
    group: 'Time',
    label,
    keys,
    unavailable: forward ? notLoaded : atStart,
    run: (session) => void session.jump(kinds, forward),
  };
}

export const PLAY: Action = {
  id: 'play',
  group: 'Time',
  label: 'Play or pause',
  keys: ['Space', '.'],
  unavailable: notLoaded,
  run: (session) => session.togglePlay(),
};

export const STEP: Action = {
  id: 'step',
  group: 'Time',
  label: 'One step forward',
  keys: ['ArrowRight'],
  unavailable: (state) => {
    if (state.nextAt !== NEVER || state.step < state.headStep) return null;
    return selectIsRecording(state) ? 'the recording ends here' : 'no message is on its way and no timer is running';
  },
  run: (session) => void session.step(),
};

export const STEP_BACK: Action = {
  id: 'step-back',
  group: 'Time',
  label: 'One step back',
  keywords: 'rewind previous',
  keys: ['ArrowLeft'],
  unavailable: atStart,
  run: (session) => void session.stepBack(),
};

export const UNTIL: Action = {
  id: 'until',
  group: 'Time',
  label: 'Run until…',
  keywords: 'breakpoint',
  keys: ['n'],
  unavailable: notLoaded,
  run: () => openDialog('until'),
};

export const START: Action = {
  id: 'start',
  group: 'Time',
  label: 'Jump to the start',
  keywords: 'rewind reset beginning',
  keys: ['Home'],
  unavailable: (state) => (state.playing ? null : atStart(state)), // a run that has just started to play is stopped there
  run: (session) => void session.seek({ step: 0 }),
};

export const NEXT = jumpTo('next', 'Jump to the next key event', ['Shift+ArrowRight'], KEY_EVENTS, true);

export const UNDO: Action = {
  id: 'undo',
  group: 'Time',
  label: 'Undo the last command',
  keys: ['$mod+z', 'u'],
  unavailable: ({ canUndo }) => (canUndo ? null : 'you haven’t given any commands on this branch'),
  run: (session) => void session.undo(),
};

export const REDO: Action = {
  id: 'redo',
  group: 'Time',
  label: 'Redo',
  keys: ['$mod+Shift+z', '$mod+y'],
  unavailable: ({ undone }) => (undone.length > 0 ? null : 'there’s nothing to redo'),
  run: (session) => void session.redo(),
};

export const TIME_ACTIONS: readonly Action[] = [
  PLAY,
  STEP,
  STEP_BACK,
  NEXT,
  jumpTo('previous', 'Jump to the previous key event', ['Shift+ArrowLeft'], KEY_EVENTS, false),
  jumpTo('next-election', 'Jump to the next election', [], ['candidate', 'leader'], true),
  jumpTo('previous-election', 'Jump to the previous election', [], ['candidate', 'leader'], false),
  jumpTo('next-commit', 'Jump to the next commit', [], ['commit', 'result'], true),
  jumpTo('previous-commit', 'Jump to the previous commit', [], ['commit', 'result'], false),
  jumpTo('next-fault', 'Jump to the next crash or fault', [], ['crash', 'restart', 'fault', 'late'], true),
  jumpTo('next-violation', 'Jump to the next broken rule', [], ['violation'], true),
  UNTIL,
  {
    id: 'until-again',
    group: 'Time',
    label: 'Run until the same condition is true again',
    keys: ['Shift+n'],
    unavailable: ({ breakpoint }) => (breakpoint === '' ? 'choose a condition with “Run until…” first' : null),
    // The parser is loaded when it's needed.
    run: async (_, { breakpoint }) => {
      const { runUntilText } = await import('../session/breakpoint.ts');
      if (runUntilText(breakpoint)) openDialog('until'); // this run has nothing that the condition is about
    },
  },
  START,
  {
    id: 'head',
    group: 'Time',
    label: 'Jump to the latest moment',
    keys: ['End'],
    unavailable: ({ step, headStep }) => (step < headStep ? null : 'this is the latest moment'),
    run: (session, { headStep }) => void session.seek({ step: headStep }),
  },
  {
    id: 'faster',
    group: 'Time',
    label: 'Faster',
    keywords: 'speed',
    keys: ['+', 'Shift++', '=', 'NumpadAdd'],
    unavailable: ({ speed }) => (speed < 1 ? null : 'this is the fastest speed'),
    run: (session, { speed }) => session.setSpeed(nextSpeed(speed, true)),
  },
  {
    id: 'slower',
    group: 'Time',
    label: 'Slower',
    keywords: 'speed',
    keys: ['-', 'NumpadSubtract'],
    unavailable: ({ speed }) => (speed > 1 / 1000 ? null : 'this is the slowest speed'),
    run: (session, { speed }) => session.setSpeed(nextSpeed(speed, false)),
  },
  UNDO,
  REDO,
];
