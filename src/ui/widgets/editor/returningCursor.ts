// Gives an editor's text its cursor back after a menu, a dialog, or a click on a control that isn't the run's.

import { type EditorView, ViewPlugin } from '@codemirror/view';
import { isBufferingForWidget } from '../../actions/pendingKeys.ts';
import { isTab, mayOpenKeyboard } from '../../browser/focusSource.ts';
import { isUsable } from '../../browser/keepFocus.ts';
import { isFocusOutside } from '../../browser/moveFocus.ts';
import { findRunPart } from '../../browser/runParts.ts';
import { selectLanguage } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';

const MENUS = '[role=menu], [popover], .context-menu';
const OPENERS = '[aria-haspopup], [popovertarget]';
const RETURNING =
  '[data-editor], #tab-scenario, .write-head, .exercises, .topbar, .notices, .pane-size, [role=separator]';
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

/** Whether a menu belongs to the picture, a tool, the playback controls or a view. */
const isMenuOfRun = (menu: Element): boolean =>
  menu.closest('.context-menu') !== null ||
  findRunPart(document.querySelector(`[aria-controls="${menu.id}"]`) ?? menu) !== null;

function leadsBackToText({ target, button }: MouseEvent): boolean {
  if (!(target instanceof Element) || target.closest(OTHER_AREA)) return false;
  const menu = target.closest(MENUS);
  if (menu) return !isMenuOfRun(menu);
  return button === 2 || target.closest(`dialog, [role=dialog], .backdrop, ${OPENERS}, ${RETURNING}`) !== null;
}

function returnCursor(): void {
  cancelAnimationFrame(frame);
  if (!isCursorAway) return;
  if (isLayerOpen()) return returnCursorSoon();
  isCursorAway = false;
  // The user may have selected a message, to copy it.
  if (!mayOpenKeyboard() && !isFocusOutside() && !getSelection()?.toString().trim()) findEditorInSight()?.focus();
}

function returnCursorSoon(): void {
  cancelAnimationFrame(frame);
  frame = requestAnimationFrame(returnCursor);
}

function onPress(press: MouseEvent): void {
  isCursorAway = hasCursor() && leadsBackToText(press);
}

/** A key chooses in a menu without a press, and in a server's menu without a click. */
function onChoice(event: MouseEvent | KeyboardEvent): void {
  const menu = event.target instanceof Element && event.target.closest(MENUS);
  const isChoice = event instanceof MouseEvent || (pageStore.getState().contextMenu !== null && event.key.length === 1);
  if (menu && isChoice && isMenuOfRun(menu)) isCursorAway = false;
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
addEventListener('click', onChoice, true);
addEventListener('keydown', onChoice, true);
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
