// Hands an editor's Undo and Redo to a history that outlives the editor.
import { historyKeymap, redo, undo } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';

/** `move` goes one version back or forward. The keys are CodeMirror's own, which differ between systems. */
export function outerHistory(move: (by: -1 | 1, editor: EditorView) => void): Extension {
  const moveBy = (by: -1 | 1, editor: EditorView): true => {
    move(by, editor);
    return true;
  };
  const bindings = historyKeymap.filter(({ run }) => run === undo || run === redo);
  return [
    keymap.of(bindings.map((one) => ({ ...one, run: (editor) => moveBy(one.run === undo ? -1 : 1, editor) }))),
    // The browser's Edit menu, and a phone's gestures.
    EditorView.domEventHandlers({
      beforeinput: ({ inputType }, editor) =>
        inputType.startsWith('history') && moveBy(inputType === 'historyUndo' ? -1 : 1, editor),
    }),
  ];
}
