// The value that says what fills the page, and the ways from one screen to the next.
import type { Sheet } from '../../model/drawing/sheet.ts';
import type { AreaId } from './areas.ts';

export type DebugScreen =
  | { readonly kind: 'debugStart' }
  | { readonly kind: 'recording' }
  /** The logs of a real cluster. Only their own views look inside `report`. */
  | { readonly kind: 'clusterLogs'; readonly report: object };

type AreaScreen =
  /** `from` is the sheet that the run is a replay of. */
  | { readonly kind: 'lesson' | 'play'; readonly from?: Sheet }
  /** Drawn logs, a chart or an answer, in place of the run. */
  | { readonly kind: 'sheet'; readonly sheet: Sheet }
  | { readonly kind: 'editor' | 'build' | 'test' }
  | DebugScreen;

/** A presentation shows the sheet of the screen `of`, or else the run in a lesson's layout. It returns to that screen. */
export type Screen = AreaScreen | { readonly kind: 'presentation'; readonly of: AreaScreen };

/** The fields of `PageState` that decide which screen comes next. */
export interface ScreenState {
  readonly screen: Screen;
  readonly lastDebugScreen: DebugScreen;
  readonly isPreview: boolean;
  readonly recording: object | null;
  readonly opening: object | null;
}

export function areaOfScreen(screen: Screen): AreaId {
  switch (screen.kind) {
    case 'lesson':
    case 'editor':
    case 'presentation':
      return 'learn';
    case 'sheet':
      return screen.sheet.kind === 'draw' || screen.sheet.kind === 'chart' ? 'play' : 'learn';
    case 'debugStart':
    case 'recording':
    case 'clusterLogs':
      return 'debug';
    default:
      return screen.kind;
  }
}

export const withoutPresentation = (screen: Screen): AreaScreen =>
  screen.kind === 'presentation' ? screen.of : screen;

/** The screen's area, or for a presentation the area that it returns to. */
export const underlyingArea = (screen: Screen): AreaId => areaOfScreen(withoutPresentation(screen));

/** Returns `next`, which is presented if `current` is. */
export const replaceScreen = (current: Screen, next: AreaScreen): Screen =>
  current.kind === 'presentation' ? { kind: 'presentation', of: next } : next;

/** The screen that an area opens with. */
export function screenOfArea(state: ScreenState, area: AreaId): AreaScreen {
  if (area === 'learn') return { kind: state.isPreview ? 'editor' : 'lesson' };
  if (area !== 'debug') return { kind: area };
  const { lastDebugScreen: last, recording, opening } = state;
  // The start screen shows the progress of a file that will replace the logs.
  const isReady = last.kind === 'recording' ? recording !== null : opening === null;
  return isReady ? last : { kind: 'debugStart' };
}

/** The screen that the open area has for the loaded run. */
export function screenWithoutSheet(state: ScreenState): Screen {
  return replaceScreen(state.screen, screenOfArea(state, underlyingArea(state.screen)));
}

/** The screen after going to an area. A presentation goes on in Learn and Play, and ends elsewhere. */
export function screenInArea(state: ScreenState, area: AreaId): Screen {
  const { screen } = state;
  const canPresent = area === 'play' || area === 'learn';
  if ((canPresent ? underlyingArea(screen) : areaOfScreen(screen)) === area) return screen;
  const next = screenOfArea(state, area);
  return asReplayOf(canPresent ? replaceScreen(screen, next) : next, replayedSheet(screen));
}

/** The sheet that the run is a replay of, or null. */
export function replayedSheet(screen: Screen): Sheet | null {
  const shown = withoutPresentation(screen);
  return ('from' in shown && shown.from) || null;
}

/** Gives the screen a way back to a sheet, if it can have one. */
export function asReplayOf(screen: Screen, from: Sheet | null): Screen {
  const { kind } = withoutPresentation(screen);
  return from && (kind === 'lesson' || kind === 'play') ? replaceScreen(screen, { kind, from }) : screen;
}
