// Keeps the cursor in the text for whoever clicks the editor's buttons while typing. Otherwise, the next letters would
// be taken as the page's shortcuts.
import { type MouseEvent, type RefObject, useMemo } from 'react';
import { mayOpenKeyboard } from '../../browser/focusSource.ts';
import type { InterruptedTyping } from '../interruptedTyping.ts';
import type { CodeEditorHandle } from './CodeEditor.tsx';

interface KeptCursor extends InterruptedTyping {
  /** The handler of the element around the text and its buttons. */
  onMouseDown(press: MouseEvent<HTMLElement>): void;
}

export const useKeptCursor = (field: RefObject<CodeEditorHandle | null>): KeptCursor =>
  useMemo(() => keepCursor(field), [field]);

function keepCursor(field: RefObject<CodeEditorHandle | null>): KeptCursor {
  let isInterrupted = false;
  return {
    onMouseDown(press) {
      const isTyping = field.current?.hasCursor() ?? false;
      const button = (press.target as Element).closest('button');
      if (button?.hasAttribute('aria-haspopup')) isInterrupted = isTyping;
      // A tap takes the focus, so that the keyboard uncovers the picture.
      else if (isTyping && button && !mayOpenKeyboard()) press.preventDefault();
    },
    resume() {
      const editor = isInterrupted ? field.current : null;
      editor?.focus();
      return editor !== null;
    },
    forget() {
      isInterrupted = false;
    },
  };
}
