// Syntax highlighting, completion and indentation for the scenario language.
import { type CompletionContext, type CompletionResult, insertCompletionText } from '@codemirror/autocomplete';
import { indentOnInput, indentService, matchBrackets } from '@codemirror/language';
import { EditorState, type Extension, RangeSetBuilder } from '@codemirror/state';
import { Decoration, type DecorationSet, type EditorView, keymap, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { highlightLine } from '../../../scenario/highlight.ts';
import { keywordHelpText, type Suggestions, suggestionsFor } from './suggestions.ts';

/** Highlights the visible lines. */
function decorate({ state, visibleRanges }: EditorView): DecorationSet {
  const marks = new RangeSetBuilder<Decoration>();
  for (const { from, to } of visibleRanges) {
    for (let line = state.doc.lineAt(from); ; line = state.doc.line(line.number + 1)) {
      for (const mark of highlightLine(line.text)) {
        marks.add(line.from + mark.from, line.from + mark.to, Decoration.mark({ class: mark.kind }));
      }
      if (line.to >= to) break;
    }
  }
  return marks.finish();
}

const highlighting = ViewPlugin.define(
  (view) => ({
    marks: decorate(view),
    update({ docChanged, viewportChanged, view }: ViewUpdate) {
      if (docChanged || viewportChanged) this.marks = decorate(view);
    },
  }),
  { decorations: ({ marks }) => marks },
);

const suggestionsAt = (state: EditorState, cursor: number): Suggestions =>
  suggestionsFor(state.sliceDoc(0, cursor), state.sliceDoc(cursor, state.doc.lineAt(cursor).to));

/** A quick typist presses Tab before the list has opened. */
function completeAtOnce({ state, dispatch }: EditorView): boolean {
  const { head, empty } = state.selection.main;
  const { from, words } = suggestionsAt(state, head);
  if (!empty || state.readOnly || from === head || words[0] === undefined) return false;
  dispatch(insertCompletionText(state, words[0], from, head));
  return true;
}

const BLOCK_END = /^\s*\}$/;

/** A `}` goes below the start of its block. Only there does it end a rule's code. */
const blockEnds = indentService.of((context, position) => {
  const { text, from } = context.lineAt(position);
  const opening = BLOCK_END.test(text) && matchBrackets(context.state, from + text.length, -1, { brackets: '{}' })?.end;
  return opening ? context.lineIndent(opening.from, -1) : undefined;
});

function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const { from, words } = suggestionsAt(state, pos);
  if (words.length === 0 || (from === pos && !explicit)) return null;
  // Turn off CodeMirror's filter: the words are already filtered, and synonyms don't start with the typed text.
  return { from, filter: false, options: words.map((word) => ({ label: word, info: () => about(word) })) };
}

/** What a word means, with examples. */
async function about(word: string): Promise<Node | null> {
  const meaning = keywordHelpText(word);
  const reference = await import('../../../wording/scenario/reference.ts').catch(() => null);
  const examples = reference?.keywordExamples(word) ?? [];
  if (meaning === null && examples.length === 0) return null;
  const info = document.createElement('div');
  info.append(meaning ?? '');
  if (examples.length > 0) info.appendChild(document.createElement('pre')).textContent = examples.join('\n');
  return info;
}

export const scenarioLanguage: Extension = [
  highlighting,
  keymap.of([{ key: 'Tab', run: completeAtOnce }]),
  blockEnds,
  indentOnInput(),
  EditorState.languageData.of(() => [
    { autocomplete: complete, commentTokens: { line: '#' }, indentOnInput: BLOCK_END },
  ]),
];
