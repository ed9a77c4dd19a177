// What an embedded page does as one slide of a deck. public/reveal-plugin.js is the other side.
import { countStops } from '../../../model/scenario/director.ts';
import { playbackStore } from '../../answers/clipPlayer.ts';
import { lessonState } from '../../lessons/lesson.ts';
import { stateAtStop } from '../../lessons/rewind.ts';
import { selectOpenSheet } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';

export type DeckEvent =
  | { readonly raft: 'deck' }
  | { readonly raft: 'leave'; readonly direction: 'next' | 'back' }
  /** reveal.js takes a key by its `keyCode`. */
  | { readonly raft: 'key'; readonly key: string; readonly keyCode: number };

/** Whether the frame has nothing more to show in this direction. */
export function isAtEdge(state: PageState, direction: 'next' | 'back'): boolean {
  if (selectOpenSheet(state)) {
    const playback = playbackStore.getState();
    if (playback === null) return true;
    const { segment, clip, position } = playback;
    return direction === 'back' ? position === 0 : segment.isAtStop && segment.stop === clip.stops.length - 1;
  }
  const { world, scenario, fault, story } = stateAtStop(state);
  if (world === null || fault !== null) return true;
  const { phase, stop, isOver } = lessonState(world, countStops(scenario.script));
  if (phase === 'free') {
    // A run may never end, so its last caption counts.
    const ahead = scenario.script.slice(world.director.frames[0]?.offset ?? Infinity);
    const hasCaptions = world.director.handStep === null && ahead.some(({ action }) => action.do === 'note');
    return direction === 'back' ? world.now <= (story?.opening?.tick ?? 0) : !hasCaptions;
  }
  if (direction === 'next') return isOver;
  return phase === 'intro' || (stop?.number === 1 && (phase === 'act' || stop.step === world.step));
}

/** The keys of remote controls. "b" and "." blank the screen. */
const DECK_KEYS = /^(Page(Up|Down)|Arrow\w+|[ b.])$/;

/** After a click into a frame, the browser sends the keys only there. This passes those of the deck on. */
export function watchDeckKeys(isInDeck: () => boolean, post: (event: DeckEvent) => void): void {
  function handle(press: KeyboardEvent): void {
    const { key, keyCode, target, altKey, ctrlKey, metaKey, shiftKey } = press;
    if (!isInDeck() || !DECK_KEYS.test(key) || altKey || ctrlKey || metaKey || shiftKey) return;
    if (target instanceof Element && target.closest('dialog, [role=menu], input:not([type=range])')) return;
    if (/^\S$/.test(key) && !pageStore.getState().hasCharacterKeys) return;
    // Somebody who has come by Tab needs Space and the arrows for the controls.
    if (/^( |Arrow)/.test(key) && hasTabbed) return;
    press.preventDefault();
    press.stopImmediatePropagation();
    post({ raft: 'key', key, keyCode });
  }
  let hasTabbed = false;
  addEventListener('keyup', ({ key }) => {
    hasTabbed ||= key === 'Tab';
  });
  addEventListener('pointerdown', () => {
    hasTabbed = false;
  });
  addEventListener('keydown', handle, true);
}
