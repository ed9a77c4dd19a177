// A remote control's button for a blank screen. Playback stands still behind it.
import { isForLecture } from '../../scenario/forStudents.ts';
import { later, t } from '../../translations/translate.ts';
import { focusSource } from '../browser/focusSource.ts';
import { releaseFocus } from '../browser/keepFocus.ts';
import { isEmbedded } from '../store/embedded.ts';
import { selectArea, selectIsPresenting } from '../store/selectors.ts';
import { type PageState, pageStore } from '../store/store.ts';
import type { Action } from './action.ts';
import './blankScreen.css';

/** True in a presentation, and after a link for the lecture. An embed has such a link too, but also serves articles. */
export const selectHasRemote = (state: PageState): boolean =>
  selectIsPresenting(state) || (selectArea(state) === 'learn' && isForLecture(state.scenario) && !isEmbedded);

export const BLANK_ACTION: Action = {
  id: 'blank',
  group: 'page',
  label: later`Blank screen`,
  keys: ['b', '.'],
  onlyIf: selectHasRemote,
  run: blankScreen,
};

/** Covers the page until the next key or click. A modal dialog keeps that from the page's shortcuts. */
function blankScreen(): void {
  if (pageStore.getState().isBlank) return;
  // A clicked button would get the focus back as if by keyboard, and then take Space.
  if (focusSource() === 'pointer') releaseFocus();
  const cover = document.body.appendChild(document.createElement('dialog'));
  const uncover = (): void => {
    cover.onclose = null;
    cover.close();
    cover.remove();
    pageStore.setState({ isBlank: false });
  };
  cover.className = 'blank-screen';
  cover.ariaLabel = t(BLANK_ACTION.label);
  cover.onclose = uncover;
  cover.onclick = uncover;
  cover.onkeydown = (press) => {
    press.preventDefault();
    press.stopPropagation();
    if (!press.repeat) uncover();
  };
  cover.showModal();
  pageStore.setState({ isBlank: true });
}
