// While the user works in an editor, letters, digits and signs go into its text, and are never the page's shortcuts.
// An element's `data-workplace` says which editor it belongs to. The rest of the page is the run's, unless it's neutral.
import { type EditorView, ViewPlugin } from '@codemirror/view';
import { isFocusedByTab, isUsingKeys, mayOpenKeyboard } from '../../browser/focusSource.ts';
import { isComposing } from '../../browser/isComposing.ts';
import { isUsable } from '../../browser/keepFocus.ts';
import { isFocusOutside } from '../../browser/moveFocus.ts';
import { type Workplace, workIn, workplace } from '../../browser/workplace.ts';
import { selectIsPresenting } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';

const LAYERS = 'dialog, [role=dialog], [role=menu]';
const FIELDS = 'input:not([type=range]), textarea, select';
/** Using these doesn't change where the user works. */
const NEUTRAL = `${LAYERS}, .topbar, .notices, .pane-size, [role=separator]`;

const editors = new Set<EditorView>();
/** The editors that have had a cursor. */
const entered = new WeakSet<EditorView>();
/** The text has the cursor, or has lost it only to clicks that left the work in the editor. */
let isTyping = false;
/** A dialog was open, or still loading, when the last key was pressed. */
let hadDialog = false;

function placeOf(target: EventTarget | null): Workplace | null {
  if (!(target instanceof Element) || !target.closest('.page') || target.closest(NEUTRAL)) return null;
  return (target.closest<HTMLElement>('[data-workplace]')?.dataset.workplace as Workplace | undefined) ?? 'run';
}

const placeOfEditor = ({ root }: EditorView): Workplace | null => placeOf((root as ShadowRoot).host);

function moveTo(place: Workplace | null): void {
  if (place === null) return;
  isTyping &&= place === workplace();
  workIn(place);
}

/** The editor that the user works in, if its text can take the focus now and doesn't have it. */
function waitingEditor(): EditorView | undefined {
  const state = pageStore.getState();
  if (state.dialog !== null || selectIsPresenting(state) || isFocusOutside()) return undefined;
  const owner = document.activeElement?.closest(`${FIELDS}, ${LAYERS}`);
  if (owner && isUsable(owner)) return undefined;
  const editor = [...editors].find((one) => placeOfEditor(one) === workplace());
  return editor && !editor.hasFocus && !editor.state.readOnly && isUsable(editor.dom) ? editor : undefined;
}

/** Windows reports AltGr as Ctrl with Alt, and a Mac types signs with Alt. */
function isWriting(press: KeyboardEvent): boolean {
  if (press.metaKey || (press.ctrlKey && !press.altKey)) return false;
  return /^(\S|Dead)$/u.test(press.key) || isComposing(press);
}

/** Only the focus moves. The browser then types the key, so that dead keys and input methods work as in any field. */
function takeLetter(press: KeyboardEvent): void {
  hadDialog = pageStore.getState().dialog !== null;
  const editor = isWriting(press) && waitingEditor();
  if (!editor) return;
  press.stopPropagation();
  const { selection, doc } = editor.state;
  if (!entered.has(editor) && selection.main.head === 0) editor.dispatch({ selection: { anchor: doc.length } });
  editor.focus();
}

/** Gives the cursor back after a click, because Space, Backspace and an input method need it before any letter. */
function resumeTyping(): void {
  if (!isTyping || isUsingKeys() || mayOpenKeyboard()) return;
  // A menu that has just opened doesn't have the focus yet.
  if (![...document.querySelectorAll('[role=menu]')].some(isUsable)) waitingEditor()?.focus();
}

function onClick({ target, detail }: MouseEvent): void {
  // A key or a screen reader clicks without a pointer.
  if (detail === 0) moveTo(placeOf(target));
  // After these, the user has stopped typing, and Space and Escape are the page's.
  else if ((target as Element).closest('dialog, [role=dialog], .pane-size')) isTyping = false;
  else if ((target as Element).closest('button, [role^=menuitem], .code-editor')) setTimeout(resumeTyping);
}

function onFocus({ target }: FocusEvent): void {
  if (!isFocusedByTab()) return;
  isTyping = false;
  moveTo(placeOf(target));
}

/** Escape leaves the editor, unless it has closed the suggestions, a menu or a dialog. */
function leaveOnEscape(press: KeyboardEvent): void {
  if (press.key !== 'Escape' || hadDialog || (press.target instanceof Element && press.target.closest(LAYERS))) return;
  if (![...editors].some((one) => one.hasFocus)) moveTo('run');
}

function enter(_: Event, editor: EditorView): void {
  const place = placeOfEditor(editor);
  if (place === null) return;
  workIn(place);
  entered.add(editor);
  isTyping = true;
}

// These outlast an editor, because the user can turn to the run while it's closed.
addEventListener('pointerdown', ({ target }) => moveTo(placeOf(target)), true);
addEventListener('click', onClick, true);
addEventListener('focusin', onFocus, true);
addEventListener('keydown', takeLetter, true);
addEventListener('keydown', leaveOnEscape);

/** Makes an editor follow this rule. In a dialog, it has no effect. */
export const editorLetters = ViewPlugin.define(
  (editor) => {
    editors.add(editor);
    return {
      destroy() {
        editors.delete(editor);
        isTyping = false;
      },
    };
  },
  { eventObservers: { focus: enter, input: enter } },
);
