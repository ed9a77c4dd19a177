// Draws a script's results in CodeMirror: marks beside the lines, notes below them, and breakpoints at their numbers.
import { type Extension, type Range, RangeSet, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  lineNumberMarkers,
  lineNumbers,
  WidgetType,
} from '@codemirror/view';
import { t } from '../../../translations/translate.ts';
import { correctionText, splitExamples } from '../../../wording/scenario/advice.ts';
import { count } from '../../../wording/text/richText.ts';
import type { LineMark, LineNote } from '../../script/marks.ts';
import { sharedEnds } from '../../script/textChanges.ts';

export const setMarks = StateEffect.define<readonly LineMark[]>();
export const setNotes = StateEffect.define<readonly LineNote[]>();
export const setBreakpoints = StateEffect.define<readonly number[]>();

/** After an edit, the old results stay until the new ones come, so that nothing jumps. The editor then has `staleClass`. */
function resultsField<T extends LineMark>(
  set: ReturnType<typeof StateEffect.define<readonly T[]>>,
  staleClass: string,
  decorate: (result: T, line: ReturnType<Text['line']>) => Range<Decoration>,
): StateField<{ readonly drawn: DecorationSet; readonly isStale: boolean }> {
  return StateField.define<{ readonly drawn: DecorationSet; readonly isStale: boolean }>({
    create: () => ({ drawn: Decoration.none, isStale: false }),
    update(old, { effects, docChanged, changes, newDoc }) {
      const results: readonly T[] | undefined = effects.findLast((effect) => effect.is(set))?.value;
      if (!results) return docChanged ? { drawn: old.drawn.map(changes), isStale: true } : old;
      const ranges = results.map((result) => decorate(result, newDoc.line(Math.min(result.line, newDoc.lines))));
      return { drawn: Decoration.set(ranges, true), isStale: false };
    },
    provide: (field) => [
      EditorView.decorations.from(field, ({ drawn }) => drawn),
      EditorView.editorAttributes.from(field, ({ isStale }) => ({ class: isStale ? staleClass : '' })),
    ],
  });
}

class NoteWidget extends WidgetType {
  readonly note: LineNote;

  constructor(note: LineNote) {
    super();
    this.note = note;
  }

  override eq(other: NoteWidget): boolean {
    return JSON.stringify(other.note) === JSON.stringify(this.note);
  }

  toDOM(view: EditorView): HTMLElement {
    const { tone, correction } = this.note;
    const { text, examples } = splitExamples(this.note.text);
    const note = document.createElement('div');
    note.className = 'line-note';
    note.dataset.tone = tone;
    note.appendChild(document.createElement('div')).textContent = text;
    for (const { code, explanation } of examples) {
      const line = Object.assign(document.createElement('code'), { textContent: code, translate: false });
      note.appendChild(document.createElement('p')).append(line, ' ', explanation);
    }
    if (!correction) return note;
    const button = note.appendChild(document.createElement('button'));
    button.textContent = correctionText(correction);
    button.addEventListener('click', () => {
      if (view.state.field(notes).isStale) return;
      view.focus();
      const { doc } = view.state;
      const { start, end } = sharedEnds(doc.toString(), correction.text);
      view.dispatch({
        changes: {
          from: start,
          to: doc.length - end,
          insert: correction.text.slice(start, correction.text.length - end),
        },
        selection: { anchor: view.state.toText(correction.text).line(correction.line).to },
        scrollIntoView: true,
      });
    });
    return note;
  }
}

const marks = resultsField(setMarks, 'stale-marks', ({ text, tone, isPending }, line) =>
  Decoration.line({
    class: isPending ? '' : 'has-result',
    attributes: { 'data-mark': text, 'data-tone': tone, ...timeTooltip(line.text) },
  }).range(line.from),
);

/** `@400.2` looks like a decimal number, but isn't one. */
function timeTooltip(line: string): { title?: string } {
  const [, ms, after] = /^\s*@(\d+)\.(\d+) (?!s\b|sec)/i.exec(line) ?? [];
  const steps = count(Number(after ?? 0), 'step');
  return ms === undefined ? {} : { title: t`At ${ms} ms, after ${steps} in that millisecond` };
}

const notes = resultsField(setNotes, 'stale-notes', (note, { to }) =>
  Decoration.widget({ widget: new NoteWidget(note), block: true, side: 1 }).range(to),
);

const DOT = new (class extends GutterMarker {
  override elementClass = 'breakpoint';
})();

const dots = StateField.define<RangeSet<GutterMarker>>({
  create: () => RangeSet.empty,
  update(old, { effects, changes, newDoc }) {
    const lines: readonly number[] | undefined = effects.findLast((effect) => effect.is(setBreakpoints))?.value;
    const ranges = lines?.filter((line) => line <= newDoc.lines).map((line) => DOT.range(newDoc.line(line).from));
    return ranges ? RangeSet.of(ranges, true) : old.map(changes);
  },
  provide: (field) => lineNumberMarkers.from(field),
});

/** A click on a line's number calls `toggle`. */
export function breakpointGutter(toggle: (line: number) => void): Extension {
  const click = ({ state }: EditorView, { from }: { readonly from: number }): boolean => {
    toggle(state.doc.lineAt(from).number);
    return true;
  };
  return [dots, lineNumbers({ domEventHandlers: { click } }), gutterTheme];
}

const gutterTheme = EditorView.theme({
  '.cm-lineNumbers .cm-gutterElement': {
    position: 'relative',
    minWidth: '2.5rem',
    paddingLeft: '1.25rem',
    cursor: 'pointer',
  },
  // The dot isn't red, because that colour means a failure.
  '.cm-gutterElement::before': {
    content: '""',
    position: 'absolute',
    top: 'calc(0.8em - 5px)',
    left: '7px',
    border: '5px solid var(--text)',
    borderRadius: '50%',
    opacity: 0,
  },
  '@media (hover: hover)': { '.cm-gutterElement:hover::before': { opacity: 0.25 } },
  '.cm-gutterElement.breakpoint::before': { opacity: 1 },
});

const theme = EditorView.theme({
  // A click below the last line must reach the text, too.
  '.cm-scroller .cm-content': { minHeight: '100%' },
  '[data-tone]': { '--tone': 'var(--text-muted)' },
  '[data-tone=passed]': { '--tone': 'var(--text)' },
  '[data-tone=warning]': { '--tone': 'var(--behind)' },
  '[data-tone=failed]': { '--tone': 'var(--alarm)' },
  // A mark is no part of the text, so the cursor can't get into it, and it isn't copied.
  '[data-mark]::before': {
    content: 'attr(data-mark)',
    float: 'right',
    paddingInline: 'var(--space-2) var(--space-1)',
    color: 'var(--tone)',
    fontFamily: 'var(--font-text)',
    fontSize: 'var(--text-2xs)',
    fontVariantNumeric: 'tabular-nums',
    lineHeight: '1lh',
    wordSpacing: '0.2em',
  },
  '.line-note': {
    padding: 'var(--space-1) var(--space-3) var(--space-1) var(--space-2)',
    boxShadow: 'inset 2px 0 var(--tone)',
    color: 'var(--tone)',
    font: 'var(--weight) var(--text-xs) / var(--leading) var(--font-text)',
    whiteSpace: 'normal',
  },
  '.line-note div': { whiteSpace: 'pre-wrap' },
  // An explanation follows its example, or goes below it. Whatever wraps is indented, so each example begins at the margin.
  '.line-note p': {
    margin: 0,
    paddingLeft: 'var(--space-3)',
    textIndent: 'calc(-1 * var(--space-3))',
    color: 'var(--text-muted)',
  },
  '.line-note code': {
    marginRight: 'var(--space-2)',
    color: 'var(--text)',
    font: 'inherit',
    fontFamily: 'var(--font-code)',
  },
  '.line-note button': {
    minHeight: '1.75rem',
    marginTop: 'var(--space-1)',
    paddingInline: 'var(--space-2)',
    border: '1px solid var(--line-strong)',
    borderRadius: 'var(--radius)',
    background: 'var(--surface-raised)',
    color: 'var(--text)',
    font: 'inherit',
    cursor: 'pointer',
  },
  '.line-note button:hover': { background: 'var(--surface-hover)' },
  '&.stale-marks [data-mark]::before': { color: 'var(--text-faint)', opacity: 0.3 },
  '&.stale-notes .line-note': { visibility: 'hidden' },
});

/** Hides the marks of results from screen readers, for an editor that announces the result of the cursor's line. */
export const unspokenResults: Extension = EditorView.theme({
  '.has-result[data-mark]::before': { content: 'attr(data-mark) / ""' },
});

export const lineResults: Extension = [marks, notes, theme];
