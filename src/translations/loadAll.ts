import type { Catalogue, Translation } from './catalogue.ts';
import type { Language } from './languages.ts';
import { loadTranslation } from './load.ts';

/** A language with what the shell and the static pages say, too. It's a file of its own, so that the page's build doesn't contain those. */
export const loadAll = (language: Language): Promise<Translation> =>
  loadTranslation(language, import.meta.glob<Catalogue>('./*/*.json', { import: 'default' }));
