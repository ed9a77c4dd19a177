// Actions for moving in time: play, step, jump, undo.

import { NEVER } from '../../model/base/ids.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { KEY_EVENTS } from '../session/playbackStops.ts';
import { revealStep } from '../session/revealStep.ts';
import { nextSpeed } from '../session/speed.ts';
import { outlineStore } from '../store/outline.ts';
import { selectCanRedo, selectCanUndo, selectIsRecording } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import type { Action } from './action.ts';

export const whyNotLoaded = ({ world }: PageState) => (world ? null : t`the engine is still starting`);
const atStart = ({ step, shownAt }: PageState) => (step > 0 || shownAt > 0 ? null : t`this is the start of the run`);

function jumpTo(
  id: string,
  label: Untranslated,
  keys: readonly string[],
  kinds: readonly MilestoneKind[],
  forward: boolean,
): Action {
  return {
    id,
    group: 'time',
    label,
    keys,
    unavailable: forward ? whyNotLoaded : atStart,
    run: (session) => void session.jump(kinds, forward),
  };
}

export const PLAY_ACTION: Action = {
  id: 'play',
  group: 'time',
  label: later`Play or pause`,
  keys: ['Space', 'k', '.'],
  unavailable: whyNotLoaded,
  run: (session) => session.togglePlay(),
};

export const STEP_ACTION: Action = {
  id: 'step',
  group: 'time',
  label: later`One step forward`,
  keys: ['ArrowRight', 'F9'],
  unavailable: (state) => {
    if (state.nextAt !== NEVER || state.step < state.headStep) return null;
    return selectIsRecording(state) ? t`the recording ends here` : t`no message is on its way and no timer is running`;
  },
  run: (session) => void session.step().then(revealStep),
};

export const STEP_BACK_ACTION: Action = {
  id: 'step-back',
  group: 'time',
  label: later`One step back`,
  keys: ['ArrowLeft'],
  unavailable: atStart,
  run: (session) => void session.stepBack().then(revealStep),
};

export const JUMP_TO_START_ACTION: Action = {
  id: 'start',
  group: 'time',
  label: later`Jump to the start`,
  keys: ['Home'],
  unavailable: (state) => (state.playing ? null : atStart(state)), // always available while playing, so that it can stop a run that has just started
  run: (session, state) => void session.seek({ step: startStep(state) }),
};

/** A scenario with drawn logs starts at them. From there, a second jump rewinds to the history that leads to them. */
function startStep({ story, step, shownAt, playing }: PageState): number {
  const opening = story?.opening;
  return opening && (playing || step > opening.step || shownAt > opening.tick) ? opening.step : 0;
}

export const NEXT_KEY_EVENT_ACTION = jumpTo(
  'next',
  later`Jump to the next key event`,
  ['Shift+ArrowRight'],
  KEY_EVENTS,
  true,
);

export const UNDO_ACTION: Action = {
  id: 'undo',
  group: 'time',
  label: later`Undo the last change`,
  waitsForEngine: true,
  keys: ['$mod+z', 'u'],
  unavailable: (state) => (selectCanUndo(state) ? null : t`there’s nothing to undo`),
  run: (session) => void session.undo(),
};

export const REDO_ACTION: Action = {
  id: 'redo',
  group: 'time',
  label: later`Redo`,
  waitsForEngine: true,
  keys: ['$mod+Shift+z', '$mod+y'],
  unavailable: (state) => (selectCanRedo(state) ? null : t`there’s nothing to redo`),
  run: (session) => void session.redo(),
};

export const TIME_ACTIONS: readonly Action[] = [
  PLAY_ACTION,
  STEP_ACTION,
  STEP_BACK_ACTION,
  NEXT_KEY_EVENT_ACTION,
  jumpTo('previous', later`Jump to the previous key event`, ['Shift+ArrowLeft'], KEY_EVENTS, false),
  jumpTo('next-election', later`Jump to the next election`, [], ['candidate', 'leader'], true),
  jumpTo('previous-election', later`Jump to the previous election`, [], ['candidate', 'leader'], false),
  jumpTo('next-commit', later`Jump to the next commit`, [], ['commit', 'result'], true),
  jumpTo('previous-commit', later`Jump to the previous commit`, [], ['commit', 'result'], false),
  jumpTo('next-fault', later`Jump to the next crash or fault`, [], ['crash', 'restart', 'fault', 'late'], true),
  jumpTo('next-wrong', later`Jump to the next wrong decision`, [], ['wrong'], true),
  jumpTo('previous-wrong', later`Jump to the previous wrong decision`, [], ['wrong'], false),
  jumpTo('next-violation', later`Jump to the next broken guarantee`, [], ['violation'], true),
  JUMP_TO_START_ACTION,
  {
    id: 'head',
    group: 'time',
    label: later`Jump to the latest moment`,
    keys: ['End'],
    unavailable: (state) => (state.step < lastKnownStep(state) ? null : t`this is the latest moment`),
    run: (session, state) => void session.seek({ step: lastKnownStep(state) }),
  },
  {
    id: 'faster',
    group: 'time',
    label: later`Faster`,
    keys: ['+', 'Shift++', '=', 'NumpadAdd'],
    unavailable: ({ speed }) => (speed < 1 ? null : t`this is the fastest speed`),
    run: (session, { speed }) => session.setSpeed(nextSpeed(speed, true)),
  },
  {
    id: 'slower',
    group: 'time',
    label: later`Slower`,
    keys: ['-', 'NumpadSubtract'],
    unavailable: ({ speed }) => (speed > 1 / 1000 ? null : t`this is the slowest speed`),
    run: (session, { speed }) => session.setSpeed(nextSpeed(speed, false)),
  },
  UNDO_ACTION,
  REDO_ACTION,
];

/** The step of the script's end or of the latest moment, whichever is later. */
function lastKnownStep({ headStep }: PageState): number {
  return Math.max(headStep, outlineStore.getState()?.end.step ?? 0);
}
