// How the editor looks. The page's styles don't reach into its shadow root, but the page's variables do.
import { EditorView } from '@codemirror/view';

export const editorTheme = EditorView.theme({
  '&': { height: '100%', color: 'var(--text)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { overflow: 'auto', fontFamily: 'inherit', lineHeight: 'inherit', scrollbarWidth: 'thin' },
  '.cm-content': {
    minHeight: 'calc(var(--min-lines) * 1.6em + 2 * var(--space-2))',
    padding: 'var(--space-2) 0',
    caretColor: 'var(--text)',
  },
  // The hint about Esc stands below the last line and scrolls with the text, so it covers nothing.
  '@media (pointer: fine)': {
    '.cm-content': { position: 'relative', paddingBottom: '1.6em' },
    '.cm-content:focus::after': {
      content: 'attr(aria-description) / ""',
      position: 'absolute',
      inset: 'auto var(--space-3) 0 auto',
      color: 'var(--text-muted)',
      fontFamily: 'var(--font-text)',
      pointerEvents: 'none',
    },
  },
  '.cm-line': { padding: '0 var(--space-2)' },
  '.cm-line ::selection, .cm-line::selection': { background: 'var(--selected)' },
  '.cm-gutters': { border: 'none', background: 'var(--surface-raised)', color: 'var(--text-faint)' },

  // Syntax highlighting uses only weight and grey, because colours are reserved for terms and violations.
  '.keyword': { fontWeight: 'var(--weight-strong)' },
  '.name': {
    borderRadius: 'var(--radius-sm)',
    background: 'var(--surface-hover)',
    boxShadow: '0 0 0 2px var(--surface-hover)',
  },
  '.text, .caption': { color: 'var(--text-muted)' },
  '.caption': { fontFamily: 'var(--font-text)', lineHeight: 1 },
  '.comment': { color: 'var(--text-faint)', fontStyle: 'italic' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--selected)' },
  '&.cm-focused .cm-nonmatchingBracket': { background: 'none' },
  '.running': { background: 'var(--changed)', boxShadow: 'inset 2px 0 var(--text)' },

  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline',
    textDecorationStyle: 'wavy',
    textDecorationColor: 'var(--text)',
    textDecorationThickness: '1px',
    textUnderlineOffset: '0.2em',
  },
  '.cm-lintRange-active': { background: 'var(--changed)' },
  '.cm-lintPoint::after': { borderBottomColor: 'var(--text)' },

  '.cm-tooltip.cm-tooltip': {
    border: 'none',
    borderRadius: 'var(--radius)',
    background: 'var(--surface-raised)',
    boxShadow: 'var(--shadow-menu)',
    color: 'var(--text)',
    font: 'var(--weight) var(--text-sm) / var(--leading) var(--font-text)',
  },
  '.cm-diagnostic-error': { border: 'none', padding: 'var(--space-2)', maxWidth: '24rem' },
  '.cm-tooltip-autocomplete.cm-tooltip > ul': {
    minWidth: '10rem',
    padding: 'var(--space-1)',
    fontFamily: 'var(--font-code)',
  },
  '.cm-tooltip-autocomplete.cm-tooltip > ul > li': {
    padding: '0 var(--space-2)',
    borderRadius: 'var(--radius)',
    lineHeight: '1.75',
  },
  '@media (pointer: coarse)': {
    '.cm-tooltip-autocomplete.cm-tooltip > ul > li': { lineHeight: '2.75rem' },
    '.cm-tooltip-autocomplete.cm-tooltip > ul': { maxHeight: '8.5rem' },
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--surface-pressed)', color: 'var(--text)' },
  '.cm-tooltip.cm-completionInfo': { maxWidth: '20rem', padding: 'var(--space-2)', whiteSpace: 'normal' },
  '.cm-completionInfo pre': {
    margin: '0',
    color: 'var(--text-muted)',
    fontFamily: 'var(--font-code)',
    whiteSpace: 'pre-wrap',
  },
});
