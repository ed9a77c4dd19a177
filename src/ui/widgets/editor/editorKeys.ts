// Tab and Escape in the code editor. Tab stays in the text, because outside it the next letters would be the page's shortcuts.
import { acceptCompletion } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { isFocusedByTab } from '../focusSource.ts';
import { releaseFocus } from '../keepFocus.ts';

/** Somebody who only tabs through the page passes the editor. CodeMirror ends a mode that has a duration at the first other key. */
const passingThrough = EditorView.domEventObservers({
  focusin(_, view) {
    view.setTabFocusMode(isFocusedByTab() && Infinity);
  },
  mousedown(_, view) {
    view.setTabFocusMode(false);
  },
});

function leave(): boolean {
  releaseFocus();
  return true;
}

export const editorKeys: Extension = [
  passingThrough,
  Prec.high(keymap.of([{ key: 'Tab', run: acceptCompletion }])),
  Prec.low(keymap.of([indentWithTab, { key: 'Escape', run: leave }])),
];
