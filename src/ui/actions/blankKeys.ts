// A remote control's button for a blank screen. In a lecture, its keys do nothing else.
import { later, t } from '../../translations/translate.ts';
import { selectIsLecture } from '../lessons/lessonHelp.ts';
import { selectArea, selectIsPresenting } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import type { Action } from './action.ts';

const BLANK_ACTION: Action = {
  id: 'blank',
  group: 'page',
  label: later`Blank screen`,
  run: () => void import('./blankScreen.ts').then(({ blankScreen }) => blankScreen(t(BLANK_ACTION.label))),
};

/** Returns the action that takes this key from its usual one, if any. Remote controls send "b" or ".". */
export function blankActionOf(key: string, state: PageState): Action | undefined {
  const hasRemote = selectIsPresenting(state) || (selectArea(state) === 'learn' && selectIsLecture(state));
  return hasRemote && (key === 'b' || key === '.') ? BLANK_ACTION : undefined;
}
