// An inline script that handles every `<link>` whose download fails. It runs before the first of them, so it sees those
// of the HTML, of src/ui/firstVisit/start.ts and of Vite's lazy imports.
document.addEventListener(
  'error',
  ({ target }) => {
    // A browser's extension can add links of its own.
    if (target.tagName !== 'LINK' || !target.href.startsWith(`${location.origin}/`)) return;
    // WebKit keeps a failed preload in its memory cache across reloads (its bug 270357). Another kind of request for
    // the file removes it from there, even if that request fails too.
    if (target.rel === 'modulepreload') fetch(target.href).catch(() => {});
    // src/ui/app/failedDownloads.ts shows the notice.
    if (target.rel === 'stylesheet') document.documentElement.dataset.lacksStyles = '';
  },
  true,
);
