// A remote control's button for a blank screen. In a lecture, its keys do nothing else.
import { later, t } from '../../translations/translate.ts';
import { focusSource } from '../browser/focusSource.ts';
import { releaseFocus } from '../browser/keepFocus.ts';
import { selectIsLecture } from '../lessons/lessonHelp.ts';
import { selectArea, selectIsPresenting } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import type { Action } from './action.ts';

const BLANK_ACTION: Action = { id: 'blank', group: 'page', label: later`Blank screen`, run: blankScreen };

/** Returns the action that takes this key from its usual one, if any. Remote controls send "b" or ".". */
export function blankActionOf(key: string, state: PageState): Action | undefined {
  const hasRemote = selectIsPresenting(state) || (selectArea(state) === 'learn' && selectIsLecture(state));
  return hasRemote && (key === 'b' || key === '.') ? BLANK_ACTION : undefined;
}

/** Covers the page until the next key or click. A modal dialog keeps that from the page's shortcuts. */
function blankScreen(): void {
  // A clicked button would get the focus back as if by keyboard, and then take Space.
  if (focusSource() === 'pointer') releaseFocus();
  const cover = document.body.appendChild(document.createElement('dialog'));
  cover.className = 'blank-screen';
  cover.ariaLabel = t(BLANK_ACTION.label);
  cover.onclose = () => cover.remove();
  cover.onclick = () => cover.close();
  cover.onkeydown = (press) => {
    press.preventDefault();
    press.stopPropagation();
    if (!press.repeat) cover.close();
  };
  cover.showModal();
}
