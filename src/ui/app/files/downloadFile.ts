// Saves a file through the browser's downloads.
import { t } from '../../../translations/translate.ts';
import { announce } from '../../announcer/announce.ts';

/** Lets the browser download a text or blob as a file, and says the `confirmation` to screen readers. */
export function downloadFile(name: string, content: string | Blob, confirmation: string = t`Saved as ${name}`): void {
  const file = typeof content === 'string' ? new Blob([content], { type: 'text/plain' }) : content;
  const address = URL.createObjectURL(file);
  const anchor = document.createElement('a');
  anchor.href = address;
  anchor.download = name;
  anchor.click();
  announce(confirmation);
  // Revoke the URL after the browser has had time to start the download.
  setTimeout(() => URL.revokeObjectURL(address), 1000);
}
