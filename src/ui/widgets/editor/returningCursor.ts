// Gives an editor's text its cursor back after a press on the editor's controls or the top bar, and after the menus and
// dialogs that follow it.

import { type EditorView, ViewPlugin } from '@codemirror/view';
import { isBufferingForWidget } from '../../actions/pendingKeys.ts';
import { isTab, mayOpenKeyboard } from '../../browser/focusSource.ts';
import { isUsable } from '../../browser/keepFocus.ts';
import { isFocusOutside } from '../../browser/moveFocus.ts';
import { findRunPart, focusPressedPart } from '../../browser/runParts.ts';
import { selectLanguage } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';

const OPENERS = '[aria-haspopup], [popovertarget]';
/** A wide page has the menu of scenarios beside the tools, and a phone has it in the top bar. */
const RETURNING =
  '[data-editor], #tab-scenario, .write-head, .exercises, .topbar, .scenario-button, .notices, .pane-size, [role=separator]';
/** It leads to another screen, with another picture. */
const OTHER_AREA = '.area:not([aria-current])';

const editors = new Set<EditorView>();
/** Whether a text had the cursor when the current press, menu or dialog began. It's false at all other times. */
let isCursorAway = false;
let frame = 0;

/** It may be a new one, as after a click on another exercise. */
const findEditorInSight = (): EditorView | undefined => [...editors].find(({ dom }) => isUsable(dom));

const hasCursor = (): boolean => isCursorAway || [...editors].some(({ hasFocus }) => hasFocus);

/** Whether a menu or dialog is open, or still loading. */
function isLayerOpen(): boolean {
  const { dialog, contextMenu } = pageStore.getState();
  if (dialog !== null || contextMenu !== null || isBufferingForWidget()) return true;
  return document.querySelector('dialog[open], :popover-open, [aria-haspopup=menu][aria-expanded=true]') !== null;
}

function returnCursor(): void {
  cancelAnimationFrame(frame);
  if (!isCursorAway) return;
  if (isLayerOpen()) return returnCursorSoon();
  isCursorAway = false;
  // The user may have selected a message to copy it, or dismissed a menu with a click into a field.
  if (
    getSelection()?.toString().trim() ||
    document.activeElement?.matches(':is(main, [data-editor]) :is(input, select)')
  )
    return;
  if (!mayOpenKeyboard() && !isFocusOutside()) findEditorInSight()?.focus();
}

function returnCursorSoon(): void {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(returnCursor);
}

/** The first press decides. Those in the menus and dialogs that follow it change nothing. */
function onPress({ target }: MouseEvent): void {
  if (isLayerOpen() || !(target instanceof Element)) return;
  isCursorAway = hasCursor() && target.closest(RETURNING) !== null && !target.closest(OTHER_AREA);
}

/** Shift+Tab leads back from where Escape has put the focus. The usual order would pass some twenty controls. */
function onShiftTab(press: KeyboardEvent): void {
  const from = document.activeElement;
  if (!isTab(press) || !press.shiftKey || !from?.matches('[data-focus-rest]') || !findRunPart(from)) return;
  const editor = findEditorInSight();
  editor?.focus();
  if (editor) press.preventDefault();
}

/** Another language mounts the whole page again, so the new editor gets the old one's cursor. */
function carryCursorOver(): void {
  const anchor = hasCursor() ? findEditorInSight()?.state.selection.main.head : undefined;
  if (anchor === undefined) return;
  requestAnimationFrame(() => {
    const editor = findEditorInSight();
    editor?.dispatch({ selection: { anchor: Math.min(anchor, editor.state.doc.length) }, scrollIntoView: true });
    isCursorAway = true;
    returnCursorSoon();
  });
}

pageStore.subscribe(selectLanguage, carryCursorOver);
addEventListener('keydown', onShiftTab, true);
// A tap moves the focus only at its `mousedown`, and a separator has none.
addEventListener('pointerdown', onPress, true);
addEventListener('mousedown', onPress, true);
addEventListener('pointerup', (press) => findEditorInSight() && focusPressedPart(press), true);
addEventListener('pointerup', returnCursorSoon, true);
// On a busy page, the next key can come before the next frame. A popover opens only after its click.
addEventListener('keyup', returnCursor);
addEventListener('click', ({ target }) => ((target as Element).closest(OPENERS) ? returnCursorSoon() : returnCursor()));

/** Makes an editor follow this rule. In a dialog, it has no effect. */
export const returningCursor = ViewPlugin.define(
  (editor) => {
    if (!(editor.root as ShadowRoot).host.closest('dialog')) editors.add(editor);
    return { destroy: () => editors.delete(editor) };
  },
  {
    eventObservers: {
      blur(_, editor) {
        // WebKit leaves its caret in the text, and would go on typing there.
        if (editor.root.activeElement !== editor.contentDOM) getSelection()?.removeAllRanges();
        // A key has opened the search, or a menu has finished loading.
        if (!editors.has(editor) || !isLayerOpen()) return;
        isCursorAway = true;
        returnCursorSoon();
      },
    },
  },
);
