// The message of a page that can't start. It's hidden in the HTML until scripts/build/showStartFailure.js shows it,
// or src/main.tsx removes it.
import { currentLanguage, t } from '../translations/translate.ts';

/** Returns the message in the current language, as HTML. */
export function startFailureHtml(): string {
  const title = t`Raft Playground hasn’t started.`;
  const advice = t`Check your connection, and reload the page. If that doesn’t help, your browser may be too old. You need at least Safari or iOS 17, Chrome or Edge 117, or Firefox 125.`;
  const content = `<p><b>${title}</b><br>${advice}</p><button>${t`Reload`}</button>`;
  return `<div data-start-failure="" data-nosnippet="" hidden="" role="alert" lang="${currentLanguage()}">${content}</div>`;
}
