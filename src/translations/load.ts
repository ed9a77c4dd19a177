// Fetches the catalogues of a language. Nothing of them is loaded before that.
import { type Catalogue, ENGLISH, entriesOf, type Translation } from './catalogue.ts';
import type { Language } from './languages.ts';

/** For each file's path, the function that fetches it. */
export type CatalogueFiles = Readonly<Record<string, () => Promise<Catalogue>>>;

/** The page leaves out what only the shell and the static pages say. */
const FOR_PAGE: CatalogueFiles = import.meta.glob<Catalogue>(['./*/*.json', '!./*/{shell,site}.json'], {
  import: 'default',
});

export async function loadTranslation(language: Language, files: CatalogueFiles = FOR_PAGE): Promise<Translation> {
  if (language === 'en') return ENGLISH;
  const own = Object.entries(files).filter(([path]) => path.includes(`/${language}/`));
  const entries = async (ofScenarios: boolean) => {
    const chosen = own.filter(([path]) => path.endsWith('/scenarios.json') === ofScenarios);
    return entriesOf(await Promise.all(chosen.map(([, fetchFile]) => fetchFile())));
  };
  const [texts, scenarios] = await Promise.all([entries(false), entries(true)]);
  return { language, texts, scenarios };
}
