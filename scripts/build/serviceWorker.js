// The page's service worker. It caches the build, so that the page opens without a network: `FILES` at once, and `LAZY_FILES`
// when they are used. The build defines these two, `VERSION` and `LANGUAGES` (scripts/build/offline.ts).
// A new worker waits until the old page is closed, so that the files which that page has yet to load stay available.
const { scope } = self.registration;
const PREFIX = 'raft-playground-';
/** Copies of the page in different folders of one host share the list of caches. */
const CACHE = `${PREFIX}${VERSION} ${scope}`;
const LOOSELY = { ignoreSearch: true, ignoreVary: true };
/** How long a file that has an offline copy waits for its last byte. Bad Wi-Fi can stall before or within a response. */
const NETWORK_TIMEOUT_MS = 3000;
/** After a timeout, offline copies are used at once for this long, so that the files of one page don't each wait in turn. */
const STALL_MS = 10_000;
/** Request Timeout and Too Many Requests. */
const TRY_LATER_STATUSES = [408, 429];

let stalledUntil = 0;

/**
 * An asset has its content's hash in its name, so it never changes.
 * @type {(path: string) => boolean}
 */
const isAsset = (path) => new URL(path, scope).href.startsWith(`${scope}assets/`);

/** @type {() => Promise<void>} */
async function precache() {
  const cache = await caches.open(CACHE);
  // The HTTP cache may still have the HTML of the previous build.
  await cache.addAll(FILES.map((path) => new Request(path, { cache: isAsset(path) ? 'default' : 'no-cache' })));
}

/** @type {() => Promise<void>} */
async function replaceOldCaches() {
  const cache = await caches.open(CACHE);
  for (const name of (await caches.keys()).filter((one) => one.startsWith(PREFIX) && one !== CACHE)) {
    const old = await caches.open(name);
    // Earlier releases had no scope in the name.
    if (!name.endsWith(` ${scope}`) && !(await old.match(scope, LOOSELY))) continue;
    // This build's page has run under the old worker, which cached what it used.
    for (const path of LAZY_FILES) {
      const used = await old.match(path, LOOSELY);
      if (used) await cache.put(path, used);
    }
    await caches.delete(name);
  }
}

/**
 * The playground opens a question or lesson without its own page and data, too (src/links/staticPages.ts).
 * @type {(url: URL) => Response | null}
 */
function substituteFor({ pathname, searchParams, hash }) {
  if (/\/data\/[\w-]+\.json$/.test(pathname)) return new Response('{}');
  // Only a language's folder has these pages. Elsewhere, `lesson-1.html` is a file that a teacher has uploaded.
  const path = pathname.slice(new URL(scope).pathname.length);
  const [, language, kind, id] = /^([\w-]+)\/(question|lesson)-([\w-]+)(?:\.html)?$/.exec(path) ?? [];
  // Netlify turns a path into lower case.
  if (!id || !LANGUAGES.some((tag) => tag.toLowerCase() === language.toLowerCase())) return null;
  if (!searchParams.has('lang')) searchParams.set('lang', language);
  return Response.redirect(
    `./?${searchParams}${hash || (kind === 'question' ? `#v=1&q=${id}` : `#v=1&p=${id}&stop=1`)}`,
  );
}

/**
 * Resolves once the whole response has arrived, or to null if the host can't serve it now. A 404 or a request to log in is the
 * host's real answer.
 * @type {(request: Request) => Promise<Response | null>}
 */
async function fetchWhole(request) {
  const response = await fetch(request);
  if (response.status >= 500 || TRY_LATER_STATUSES.includes(response.status)) return null;
  await response.clone().arrayBuffer();
  return response;
}

/**
 * Returns null if the network or the host fails or stalls.
 * @type {(request: Request) => Promise<Response | null>}
 */
async function fetchInTime(request) {
  if (Date.now() < stalledUntil) return null;
  const timeout = new Promise((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, 'stalled'));
  const result = await Promise.race([fetchWhole(request).catch(() => null), timeout]);
  if (result !== 'stalled') return result;
  stalledUntil = Date.now() + STALL_MS;
  return null;
}

/**
 * Assets come from the cache first, and all other files from the network.
 * @type {(event: FetchEvent) => Promise<Response>}
 */
async function answer(event) {
  const { request } = event;
  const cache = await caches.open(CACHE);
  // After an update, this worker serves the new page, whose assets are in the cache of the worker that waits.
  const kept = await (isAsset(request.url) ? caches : cache).match(request, LOOSELY);
  if (kept && isAsset(request.url)) return kept;
  // Some hosts redirect `index.html`, and a navigation accepts only a copy of a redirected response.
  const offlineCopy = kept ? new Response(kept.body, kept) : substituteFor(new URL(request.url));
  if (offlineCopy) return (await fetchInTime(request)) ?? offlineCopy;
  const fetched = await fetch(request).catch(() => Response.error());
  if (isAsset(request.url) && fetched.ok) event.waitUntil(cache.put(request, fetched.clone()));
  return fetched;
}

self.addEventListener('install', (event) => event.waitUntil(precache()));

self.addEventListener('activate', (event) => {
  event.waitUntil(replaceOldCaches());
  event.waitUntil(self.clients.claim()); // what a first visit goes on to use is kept, too
});

self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(scope)) event.respondWith(answer(event));
});
