// What must be known before the page is first drawn, so that it doesn't flash.

// With `?embed`, the page is a frame in somebody else's page: src/ui/store/embedded.ts.
const embed = new URLSearchParams(location.search).get('embed');
document.documentElement.toggleAttribute('data-embedded', embed !== null);

// Any frame leaves scrolling to the page around it, also without `?embed`: src/ui/browser/guest.ts.
document.documentElement.toggleAttribute('data-in-frame', window !== top);

// An embed shrinks its content to fit. One that is too narrow for that is laid out like a phone's window, and may scroll.
const wide = matchMedia('(min-width: 30rem)');
wide.onchange = () => document.documentElement.toggleAttribute('data-fitted', embed !== null && wide.matches);
wide.onchange();

// The theme: in a frame `?embed=dark` or `?embed=light`, otherwise what the reader has chosen. The page reads and writes the same
// preferences in src/ui/store/saved/preferences.ts.
try {
  const { theme } =
    embed === null ? JSON.parse(localStorage.getItem('raft-playground.preferences') ?? '{}') : { theme: embed };
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
} catch {
  // Nothing is stored, or storage is blocked: use the system's theme.
}
