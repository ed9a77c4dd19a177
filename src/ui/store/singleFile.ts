// What differs if the page is one HTML file (scripts/build/oneFile.ts). That file has no other pages beside it, and its
// name and query are its host's choice.
import { urlWithLanguage } from '../../links/linkLanguage.ts';

const moment = globalThis.document?.documentElement.getAttribute('data-moment') ?? null;

/** Whether the page is `offline.html` or a file that Share has saved, be it on a disk or on a server. */
export const isSingleFile: boolean = moment !== null;

/** The link that Share has saved in the file, with its `#`. It opens if the address has no fragment. */
export const savedLink: string | null = moment ? `#${moment}` : null;

/**
 * Returns the query that the host may need to serve the file, with its `?` and without `embed`. It's empty on the site,
 * and if all fields are the page's own. The fields aren't decoded, because the host may have signed their spelling.
 */
export function hostQuery(): string {
  if (!isSingleFile) return '';
  const fields = location.search.slice(1).split('&');
  const kept = fields.filter((field) => !/^embed(=|$)/.test(field));
  return kept.every((field) => /^(lang=|area=|$)/.test(field)) ? '' : `?${kept.join('&')}`;
}

/** Adds a language to a link to this page. The host's query stays as it is, so behind one, only a fragment can take it. */
export function linkWithLanguage(address: string, tag: string): string {
  if (hostQuery() === '') return urlWithLanguage(address, tag);
  return address.includes('#') ? `${address}&lang=${tag}` : address;
}
