// JavaScript highlighting and completion for the editor. This module never runs the code.
import type { CompletionContext } from '@codemirror/autocomplete';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { indentOnInput, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { tagHighlighter, tags } from '@lezer/highlight';

/** Uses the same CSS classes as the highlighting of scenarios. */
const highlighter = tagHighlighter([
  { tag: tags.keyword, class: 'keyword' },
  { tag: [tags.string, tags.special(tags.string), tags.regexp], class: 'text' },
  { tag: [tags.number, tags.bool, tags.null], class: 'number' },
  { tag: tags.comment, class: 'comment' },
]);

export const javascriptSupport: Extension = [javascriptLanguage, syntaxHighlighting(highlighter), indentOnInput()];

/** Suggests these names, such as `server.currentTerm`, with their meanings. */
export const nameCompletion = (names: readonly (readonly [name: string, meaning: string])[]): Extension => {
  const options = names.map(([label, info]) => ({ label, info }));
  // Hide the list after a complete name, keyword or number, because the list would capture the Enter key.
  const isOpen = (text: string, code: string): boolean =>
    !/^(\d.*|true|false|null|undefined|return|else|break|continue|do|try)$/.test(text) &&
    !names.some(([name]) => name === text) &&
    !new RegExp(`\\b(const|let|var)\\s+${text.split('.')[0]}\\b`).test(code);
  return javascriptLanguage.data.of({
    autocomplete: (context: CompletionContext) => {
      const text = context.matchBefore(/[\w.]+/)?.text ?? '';
      if (text === '' ? !context.explicit : !isOpen(text, context.state.sliceDoc())) return null;
      return { from: context.pos - text.length, options };
    },
  });
};
