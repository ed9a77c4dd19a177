// The script at the end of each HTML file. It shows the poster, and asks at once for all files that the address needs. Browsers run
// it after the style sheets have arrived, so these downloads don't delay the poster.

import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import { readStartArea, readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';
import type { PageData } from './bootData.ts';
import { downloadOrder, type Manifest, type PageContents, type PartId, planVisit } from './plan.ts';
import { showPoster } from './poster.ts';
import { isReload, readerLanguage } from './reader.ts';

// A static page's base is relative, and the page will change its address.
document.querySelector('base')?.setAttribute('href', document.baseURI);

const readJson = (id: string): unknown => JSON.parse(document.getElementById(id)?.textContent ?? 'null');
const manifest = readJson('manifest') as Manifest;
const language = readerLanguage();
const isPhone = matchesMedia(ONE_PANEL_QUERY);
const lesson = readStorage(STORAGE_KEYS.lessons) === null ? 'first lesson' : 'saved lesson';
const plan = planVisit(
  {
    url: new URL(location.href),
    language,
    isPhone,
    isRestored: isReload(),
    home: readStartArea() === 'play' ? 'play' : lesson,
  },
  readJson('contents') as PageContents | null,
);

const fetchData = async (path: string | null | undefined): Promise<PageData> =>
  path ? (await fetch(path)).json() : {};
const texts: Partial<Record<PartId, Promise<PageData>>> = {};

function textsOf(part: PartId): Promise<PageData> {
  texts[part] ??= fetchData(manifest.texts[language]?.[part]);
  return texts[part];
}

function preload(href: string): Promise<unknown> {
  const link = Object.assign(document.createElement('link'), { rel: 'modulepreload', href, crossOrigin: '' });
  // Workers and style sheets find their files in the HTTP cache.
  if (manifest.workerFiles.includes(href) || href.endsWith('.css') || !link.relList.supports(link.rel))
    return fetch(href).then((response) => response.arrayBuffer());
  return new Promise((done) => document.head.append(Object.assign(link, { onload: done, onerror: done })));
}

const requested = new Set<string>();

function preloadParts(parts: readonly PartId[]): Promise<unknown> {
  const files = new Set(parts.flatMap((part) => manifest.files[part]).filter((file) => !requested.has(file)));
  for (const file of files) requested.add(file);
  // The page can't start without the texts of `screen`.
  return Promise.allSettled([textsOf('screen'), ...parts.map(textsOf), ...[...files].map(preload)]);
}

const showsVerdict = plan.showsPoster && document.querySelector('.ring-verdict, .board-overlay text') !== null;

/** A server or cache that answers faster than this is near enough to send everything at once. */
const FAST_RESPONSE_MS = 75;

/** Until now, theme/fonts.css has named only local ones. */
function loadTypefaces(): Promise<unknown> {
  document.documentElement.removeAttribute('data-loading');
  return Promise.allSettled([...document.fonts].map((face) => face.family.includes('Variable') && face.load()));
}

async function loadFiles(): Promise<void> {
  const [timing] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isNear = timing && timing.responseStart - timing.requestStart < FAST_RESPONSE_MS;
  if (isNear) void loadTypefaces();
  // No round waits for the engine, so its last bytes keep the line busy while the next round is asked for.
  const engine = preloadParts(['engine']);
  const others = plan.parts.filter((part) => part !== 'engine');
  for (const parts of isNear ? [others] : downloadOrder(others, showsVerdict)) await preloadParts(parts);
  await engine;
  await loadTypefaces();
}

globalThis.firstVisit = { language, textsOf, data: fetchData(plan.dataPath).catch(() => ({})), loaded: loadFiles() };
showPoster(plan.showsPoster ? { language, isPhone } : null);
