// A line of progress on standard error. On a terminal, each replaces the one before it.

/** In ms. Without a terminal, each update is a line of its own. */
const EVERY = process.stderr.isTTY ? 100 : 15_000;

let shownAt = performance.now();

/** An empty text takes the line away. */
export function showProgress(text: string): void {
  if (text !== '' && performance.now() - shownAt < EVERY) return;
  if (text !== '') shownAt = performance.now();
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
  else if (text !== '') process.stderr.write(`${text}\n`);
}
