// What the single HTML file shows while it arrives. It's hidden until src/ui/firstVisit/startFile.ts shows it.
import { currentLanguage, t } from '../translations/translate.ts';

/** These use only the system's font and colours, because the page's own are in the code that hasn't arrived. */
export const FILE_LOADING_STYLES = `
html[data-theme=light]:has(.file-loading){color-scheme:light}
html[data-theme=dark]:has(.file-loading){color-scheme:dark}
.file-loading{position:fixed;top:40%;left:0;right:0;max-width:18rem;margin:auto;font:16px/1.5 system-ui,sans-serif;text-align:center}
.file-loading progress{display:block;width:100%;margin-top:12px;accent-color:CanvasText}
.file-loading canvas{position:fixed;left:0;pointer-events:none}
.file-loading button{display:block;margin:12px auto;padding:8px 24px;font:inherit}`;

/** Returns the progress bar with its texts in the current language, as HTML. */
export function fileLoadingHtml(): string {
  const bar = `<label>${t`Loading Raft Playground…`}<progress></progress></label>`;
  const stalled = t`Nothing has arrived for a while. You can wait, or reload the page.`;
  const offer = `<p hidden="" role="status">${stalled}<button>${t`Reload`}</button></p>`;
  // While a page loads, WebKit paints it only once it has over 200 characters or a picture.
  // An empty canvas counts as a picture.
  const canvas = '<canvas aria-hidden="true"></canvas>';
  return `<div class="file-loading" hidden="" lang="${currentLanguage()}">${bar}${offer}${canvas}</div>`;
}
