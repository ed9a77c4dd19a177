// A small form of a catalogue, for a first visit. The code has the English already, so a hash stands for it.
import { fnvOfText } from '../model/base/fnv1a.ts';
import { type Catalogue, indexCatalogues, type Plural, type TranslatedText } from './catalogue.ts';

/** Two lists of the same length, which compress better than pairs. A placeholder is named by its position in the English. */
export interface PackedTexts {
  readonly hashes: readonly string[];
  readonly texts: readonly (string | Plural)[];
}

/** The 32-bit FNV-1a of a `translationKey`. A test checks that no two texts have the same. */
export const hashOfKey = (key: string): string => fnvOfText(key).toString(36);

function withPositions({ names, text }: TranslatedText): string | Plural {
  const renamed = (form: string): string => form.replace(/\{(\w+)\}/g, (_, name) => `{${names.indexOf(name)}}`);
  if (typeof text === 'string') return renamed(text);
  const forms = Object.entries(text).map(([category, form]) => [category, renamed(form)]);
  return { ...Object.fromEntries(forms), by: `${names.indexOf(text.by)}` };
}

export function packTexts(texts: Catalogue[string]): PackedTexts {
  const index = indexCatalogues([{ texts }]);
  return { hashes: [...index.keys()].map(hashOfKey), texts: [...index.values()].map(withPositions) };
}

export function unpackTexts({ hashes, texts }: PackedTexts): [hash: string, text: string | Plural][] {
  return texts.map((text, i) => [hashes[i] as string, text]);
}
