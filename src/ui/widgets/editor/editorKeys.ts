// Tab and Escape in the code editor.
import { acceptCompletion, closeCompletion } from '@codemirror/autocomplete';
import { indentWithTab } from '@codemirror/commands';
import { type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { isFocusedByTab } from '../../browser/focusSource.ts';
import { releaseFocus } from '../../browser/keepFocus.ts';
import { focusPicture } from '../../browser/runParts.ts';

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
  if (!focusPicture()) releaseFocus();
  return true;
}

/** CodeMirror would spend an Escape on suggestions that it's still looking for, or of which none matches. */
function dropUnseenSuggestions(view: EditorView): false {
  if (!view.contentDOM.hasAttribute('aria-controls')) closeCompletion(view);
  return false;
}

/** Put it before `autocompletion`, whose keys have the highest precedence, too. */
export const editorKeys: Extension = [
  Prec.highest(keymap.of([{ key: 'Escape', run: dropUnseenSuggestions }])),
  passingThrough,
  Prec.high(keymap.of([{ key: 'Tab', run: acceptCompletion }])),
  Prec.low(keymap.of([indentWithTab, { key: 'Escape', run: leave }])),
];
