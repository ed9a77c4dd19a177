// The script at the beginning of the single HTML file (scripts/build/oneFile.ts). It shows how much of the file has
// arrived, and runs the page's code when all of it is there. src/site/fileLoading.ts has the elements that it shows.
import { SEGMENT_CLASS, unpackCode } from './packedCode.ts';
import { readerLanguage } from './reader.ts';

/** After this time without data, the page offers a reload, because Chromium fires no event for a broken connection. */
const STALLED_AFTER_MS = 20_000;

const { chars, segments } = document.currentScript?.dataset ?? {};
const arrivedSegments = document.getElementsByClassName(SEGMENT_CLASS);

function removeAll(selector: string): void {
  for (const element of document.querySelectorAll(selector)) element.remove();
}

/** Shows the progress bar, and moves it until the file has ended. */
function showProgress(view: HTMLElement): void {
  const bar = view.querySelector('progress') as HTMLProgressElement;
  const offer = view.querySelector('p') as HTMLElement;
  let stallTimer: ReturnType<typeof setTimeout> | undefined;
  function update(): void {
    bar.value = arrivedSegments.length;
    offer.hidden = true;
    clearTimeout(stallTimer);
    stallTimer = setTimeout(() => offer.removeAttribute('hidden'), STALLED_AFTER_MS);
  }
  const observer = new MutationObserver(update);
  observer.observe(document.body, { childList: true, characterData: true, subtree: true });
  document.addEventListener('DOMContentLoaded', () => {
    observer.disconnect();
    clearTimeout(stallTimer);
    offer.hidden = true;
  });
  offer.querySelector('button')?.addEventListener('click', () => location.reload());
  bar.max = Number(segments);
  update();
  view.hidden = false;
}

/** Runs the code as an inline script, so the browser checks it against its hash in the Content Security Policy. */
function run(code: string): void {
  document.body.appendChild(Object.assign(document.createElement('script'), { text: code })).remove();
}

/** Runs before the listener of scripts/build/showStartFailure.js, which shows the first message that is left. */
function start(): void {
  const code = unpackCode(
    Array.from(arrivedSegments, (segment) => segment.textContent),
    Number(chars),
  );
  if (code === null) removeAll('[data-start-failure=""]');
  else run(code);
  // A page that has started has removed the messages, and its first render replaces the progress bar.
  if (document.querySelector('[data-start-failure]')) removeAll('.file-loading');
}

removeAll(`:is(.file-loading, [data-start-failure]):not([lang="${readerLanguage()}"])`);
// A copy that the browser has saved from the running page has no such element.
const view = document.querySelector<HTMLElement>('.file-loading');
if (view) showProgress(view);
document.addEventListener('DOMContentLoaded', start);
