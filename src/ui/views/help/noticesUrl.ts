// Finds the licences of this copy of the page.
import { NOTICES_FILE } from '../../../links/noticesFile.ts';

/** It's never revoked, because its tab may be reloaded after the help has closed. */
let blobUrl: string | undefined;

/** Returns the URL of the site's file, or of the text that the page contains if it's one HTML file. */
export function noticesUrl(): string {
  const text = document.getElementById(NOTICES_FILE)?.textContent;
  if (!text) return `./${NOTICES_FILE}`;
  blobUrl ??= URL.createObjectURL(new Blob([text], { type: 'text/plain;charset=utf-8' }));
  return blobUrl;
}
