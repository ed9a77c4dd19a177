// The messages of a page that can't start. They're hidden in the HTML until scripts/build/showStartFailure.js shows one,
// or src/main.tsx removes them.
import { currentLanguage, t } from '../translations/translate.ts';

/** `cause` is empty if it isn't known. */
function messageHtml(cause: string, advice: string): string {
  const title = t`Raft Playground hasn’t started.`;
  const content = `<p><b>${title}</b><br>${advice}</p><button>${t`Reload`}</button>`;
  return `<div data-start-failure="${cause}" data-nosnippet="" hidden="" role="alert" lang="${currentLanguage()}">${content}</div>`;
}

/** Returns the message in the current language, as HTML. */
export function startFailureHtml(): string {
  const advice = t`Check your connection, and reload the page. If that doesn’t help, your browser may be too old. You need at least Safari or iOS 17, Chrome or Edge 117, or Firefox 125.`;
  return messageHtml('', advice);
}

/** Returns the message of a single HTML file whose code isn't whole. */
export function damagedFileHtml(): string {
  const advice = t`This file was cut off or changed. Reload the page. If that doesn’t help, download the file again, or tell the person who gave it to you.`;
  return messageHtml('damaged', advice);
}
