// A text field for code, made with CodeMirror. It's large, so load it only when there's something to write.

import { autocompletion, closeCompletion, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap } from '@codemirror/commands';
import { bracketMatching } from '@codemirror/language';
import { type Diagnostic, setDiagnostics } from '@codemirror/lint';
import { Annotation, Compartment, EditorState, type Extension, type StateEffect, type Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { type Ref, useCallback, useEffect, useImperativeHandle, useRef } from 'react';
import { t } from '../../../translations/translate.ts';
import { mayOpenKeyboard } from '../../browser/focusSource.ts';
import { sharedEnds } from '../../script/textChanges.ts';
import type { Typing } from '../../script/textHistory.ts';
import { outerHistory, ownHistory } from './editorHistory.ts';
import { editorKeys } from './editorKeys.ts';
import { editorTheme } from './editorTheme.ts';
import { returningCursor } from './returningCursor.ts';
import { scenarioLanguage } from './scenarioLanguage.ts';
import { typingOf } from './typingOf.ts';
import './codeEditor.css';

/** A range in the text. Lines and columns count from 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
  readonly length: number;
}

/** The methods that the editor exposes through its ref. */
export interface CodeEditorHandle {
  /** Selects a range and scrolls it into view. It takes the focus, unless that would open a phone's keyboard. */
  select(place: TextPosition): void;
  /** Puts the cursor at the end of a line, without taking the focus. */
  moveCursor(line: number): void;
  /** Gives new data to the editor's `extension`. */
  apply(effect: StateEffect<unknown>): void;
}

/** What Undo or Redo arrives at. Without an offset for the cursor, it goes behind what has changed. */
export interface HistoryText {
  readonly text: string;
  readonly cursor: number | undefined;
}

interface Props {
  readonly value: string;
  /** `line` is that of the cursor, from 1. */
  readonly onChange: (text: string, line: number, typing: Typing) => void;
  /** The user has clicked a line, or moved the cursor to another one. */
  readonly onCursor?: (line: number) => void;
  /** The language is read once, when the editor mounts. */
  readonly language: 'scenario' | 'javascript';
  /** Also read once. */
  readonly extension?: Extension;
  /** The accessible name. */
  readonly label: string;
  /** JavaScript only: names to suggest, each with its meaning. */
  readonly names?: readonly (readonly [name: string, meaning: string])[];
  readonly problems: readonly (TextPosition & { readonly message: string })[];
  /** The line being executed. The editor scrolls to it unless the editor has the focus. */
  readonly activeLine?: number | null;
  readonly readOnly?: boolean;
  readonly minLines?: number;
  /** Called on Ctrl+Enter or ⌘Enter. */
  readonly onRun?: () => void;
  /** Replaces the editor's own Undo and Redo. It returns the previous or next text, or null if there is none. */
  readonly onHistory?: ((by: -1 | 1) => HistoryText | null) | undefined;
  readonly ref?: Ref<CodeEditorHandle>;
}

/** Marks a change that came from the page, not from the user. */
const fromPage = Annotation.define<true>();

/** The height of a short note below a line. */
const NOTE_PX = 28;

/** Scrolls a position into view, with up to two lines around it if the editor is high enough. */
const reveal = ({ scrollDOM }: EditorView, position: number): StateEffect<unknown> =>
  EditorView.scrollIntoView(position, { yMargin: Math.min(2 * NOTE_PX, scrollDOM.clientHeight / 5) });

const cursorLine = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number;

/** Only the part that differs is replaced, so that the cursor and the scroll position stay. */
function changeTo(state: EditorState, text: string): { from: number; to: number; insert: Text } {
  const old = state.doc.toString();
  const { start, end } = sharedEnds(old, text);
  return { from: start, to: old.length - end, insert: state.toText(text.slice(start, text.length - end)) };
}

export default function CodeEditor(props: Props) {
  const { value, label, problems, activeLine = null, readOnly = false, minLines = 1, ref } = props;
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const written = useRef(value);
  const latest = useRef(props);
  latest.current = props;
  const changing = useRef(new Compartment());

  /** True from an edit until the user moves the cursor, clicks or scrolls. */
  const isTyping = useRef(false);

  // Each update of a focused editor makes the browser lay out the page, so the effects of one render go together.
  const pending = useRef<StateEffect<unknown>[]>([]);
  const apply = useCallback((effect: StateEffect<unknown>): void => {
    if (pending.current.push(effect) > 1) return;
    queueMicrotask(() => {
      const effects = pending.current.splice(0);
      const editor = view.current;
      // Notes below the lines take room, and would push the cursor out of sight.
      if (editor?.hasFocus && isTyping.current) effects.push(reveal(editor, editor.state.selection.main.head));
      editor?.dispatch({ effects });
    });
  }, []);

  useEffect(() => {
    if (!host.current) return;
    const { language, extension = [] } = latest.current;
    // In a shadow root, CodeMirror can add its styles without a <style> element, which the page's policy would block.
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' });
    const run = (editor: EditorView) => {
      closeCompletion(editor);
      latest.current.onRun?.();
      return latest.current.onRun !== undefined;
    };
    const moveInHistory = (by: -1 | 1, editor: EditorView): void => {
      const moved = latest.current.onHistory?.(by);
      if (!moved) return;
      written.current = moved.text;
      const changes = changeTo(editor.state, moved.text);
      const { length } = editor.state.toText(moved.text);
      const selection = { anchor: Math.min(moved.cursor ?? changes.from + changes.insert.length, length) };
      closeCompletion(editor);
      editor.dispatch({ changes, selection, scrollIntoView: true, annotations: fromPage.of(true) });
    };
    const later = new Compartment();
    const editor = new EditorView({
      parent: root,
      doc: written.current,
      extensions: [
        keymap.of([{ key: 'Mod-Enter', run }, ...completionKeymap, ...defaultKeymap]),
        latest.current.onHistory ? outerHistory(moveInHistory) : ownHistory(),
        EditorView.scrollMargins.of(() => (language === 'scenario' ? { bottom: NOTE_PX } : null)),
        lineNumbers(),
        bracketMatching(),
        editorKeys,
        returningCursor,
        autocompletion({ icons: false }),
        EditorView.lineWrapping,
        typingOver,
        forgetCursorSide,
        // The page opens dropped files. CodeMirror would also paste them into the text.
        EditorView.domEventHandlers({ drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length) }),
        phrases(),
        extension,
        editorTheme,
        changing.current.of([]),
        later.of(language === 'scenario' ? scenarioLanguage : []),
        // A click on the cursor's own place changes no selection.
        EditorView.domEventHandlers({
          click: ({ target }, clicked) => {
            const { doc, selection } = clicked.state;
            const line = (target as Element).closest('.cm-line');
            if (line && selection.main.empty) latest.current.onCursor?.(doc.lineAt(clicked.posAtDOM(line)).number);
          },
        }),
        EditorView.updateListener.of(({ docChanged, startState, state, transactions }) => {
          if (docChanged || !state.selection.eq(startState.selection)) isTyping.current = docChanged;
          if (transactions.some((one) => one.annotation(fromPage))) return;
          const line = cursorLine(state);
          const change = transactions.findLast((one) => one.docChanged);
          if (change) {
            written.current = state.doc.toString();
            latest.current.onChange(written.current, line, typingOf(change));
          } else if (line !== cursorLine(startState) && state.selection.main.empty) latest.current.onCursor?.(line);
        }),
      ],
    });
    view.current = editor;
    const stopTyping = (): void => {
      isTyping.current = false;
    };
    for (const type of ['wheel', 'pointerdown']) editor.dom.addEventListener(type, stopTyping, { passive: true });
    if (language === 'javascript') {
      void import('./javascriptLanguage.ts').then(({ javascriptSupport, nameCompletion }) => {
        const names = latest.current.names ?? [];
        if (view.current === editor)
          editor.dispatch({ effects: later.reconfigure([javascriptSupport, nameCompletion(names)]) });
      });
    }
    return () => {
      editor.destroy();
      view.current = null;
    };
  }, []);

  useEffect(() => {
    const editor = view.current;
    if (!editor || value === written.current) return;
    written.current = value;
    editor.dispatch({ changes: changeTo(editor.state, value), annotations: fromPage.of(true) });
  }, [value]);

  const isWrong = problems.length > 0;
  useEffect(() => {
    const attributes = EditorView.contentAttributes.of({
      'aria-label': label,
      'aria-description': t`Esc leaves the editor`,
      'aria-invalid': String(isWrong),
      tabindex: '0',
    });
    const extensions: Extension[] = [attributes, EditorState.readOnly.of(readOnly), markLine(activeLine)];
    apply(changing.current.reconfigure(extensions));
  }, [apply, label, isWrong, readOnly, activeLine]);

  useEffect(() => {
    const editor = view.current;
    if (!editor || activeLine === null) return;
    // An observer also reports the first size, so this covers a new line as well as a smaller editor.
    const observer = new ResizeObserver(() => {
      const { doc } = editor.state;
      if (activeLine <= doc.lines && !editor.hasFocus)
        editor.dispatch({ effects: reveal(editor, doc.line(activeLine).from) });
    });
    observer.observe(editor.dom);
    return () => observer.disconnect();
  }, [activeLine]);

  useEffect(() => {
    const editor = view.current;
    if (!editor) return;
    const diagnostics = problems.map(
      (problem): Diagnostic => ({ ...rangeOf(editor.state.doc, problem), severity: 'error', message: problem.message }),
    );
    // The errors' messages take room, so scroll the cursor back into view.
    const showsCursor = problems.length > 0 && editor.hasFocus;
    editor.dispatch(setDiagnostics(editor.state, diagnostics), {
      effects: showsCursor ? reveal(editor, editor.state.selection.main.head) : [],
    });
  }, [problems]);

  useImperativeHandle(
    ref,
    () => ({
      select: (place) => {
        const editor = view.current;
        if (!editor) return;
        const { from, to } = rangeOf(editor.state.doc, place);
        if (!mayOpenKeyboard()) editor.focus();
        editor.dispatch({
          selection: { anchor: from, head: to },
          scrollIntoView: true,
          annotations: fromPage.of(true),
        });
      },
      moveCursor: (line) => {
        const editor = view.current;
        if (!editor) return;
        const { to } = rangeOf(editor.state.doc, { line, column: Infinity, length: 0 });
        const effects = reveal(editor, to);
        editor.dispatch({ selection: { anchor: to }, effects, annotations: fromPage.of(true) });
      },
      apply,
    }),
    [apply],
  );

  return <div ref={host} className={`code-editor${isWrong ? ' wrong' : ''}`} style={{ '--min-lines': minLines }} />;
}

/** What CodeMirror says to screen readers. Its other phrases belong to parts that we don't use. */
const phrases = (): Extension =>
  EditorState.phrases.of({ Completions: t`Completions`, 'Selection deleted': t`Selection deleted` });

/** Handles typing over a selection. The browser's default adds an inline style, which the Content Security Policy forbids. */
const typingOver = EditorView.domEventHandlers({
  beforeinput: ({ inputType, data }, { state, dispatch }) => {
    if (inputType !== 'insertText' || data === null || state.selection.main.empty) return false;
    dispatch(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/**
 * On leaving the editor, forgets on which side of a line wrap the cursor is. CodeMirror would restore that side by moving
 * the browser's selection, which throws behind a modal dialog.
 */
const forgetCursorSide = EditorView.domEventHandlers({
  blur: (_, { state, dispatch }) => {
    const { empty, assoc, head } = state.selection.main;
    if (empty && assoc !== 0) dispatch({ selection: { anchor: head } });
  },
});

/** Converts a position to offsets, clamped to the text, which may have changed since the error was found. */
function rangeOf(doc: Text, { line, column, length }: TextPosition): { from: number; to: number } {
  const { from: start, to: end } = doc.line(Math.min(line, doc.lines));
  const from = Math.min(start + column - 1, end);
  return { from, to: Math.min(from + length, end) };
}

function markLine(line: number | null): Extension {
  return EditorView.decorations.of(({ state: { doc } }) =>
    line === null || line > doc.lines ? Decoration.none : Decoration.set(RUNNING.range(doc.line(line).from)),
  );
}

const RUNNING = Decoration.line({ class: 'running', attributes: { 'aria-current': 'step' } });
