// Decides from the address what a visit needs, before the page's code has arrived. A wrong guess about files only costs time.
import { linkOfStaticPage, pageDataPath } from '../../links/staticPages.ts';
import type { Language } from '../../translations/languages.ts';

/** A set of files that load together. scripts/build/parts.ts says what each has. */
export type PartId =
  | 'screen'
  | 'captions'
  | 'learn'
  | 'engine'
  | 'verdicts'
  | 'answer'
  | 'links'
  | 'visits'
  | 'lessons'
  | 'embed'
  | 'play'
  | 'details'
  | 'wide'
  | 'job'
  | 'figures'
  | 'chart';

/** What the build writes into each HTML file. Paths are relative to the playground's folder. */
export interface Manifest {
  readonly files: Readonly<Record<PartId, readonly string[]>>;
  /** The files that workers load. */
  readonly workerFiles: readonly string[];
  readonly texts: Partial<Readonly<Record<Language, Partial<Record<PartId, string>>>>>;
}

/** What the static pages add to it. */
export interface PageContents {
  /** The link that the poster shows, and the parts that it needs. */
  readonly link: string;
  readonly parts: readonly PartId[];
  /** The ids that have a file of data. */
  readonly questions: readonly string[];
  readonly scenarios: readonly string[];
  /** Changes with that data, so that no cache has an older file. */
  readonly version: string;
}

export interface Visitor {
  readonly url: URL;
  readonly language: Language;
  readonly isPhone: boolean;
  /** A reload or Back restores what the tab showed last. */
  readonly isRestored: boolean;
  /** What the plain address opens for this reader. */
  readonly home: 'first lesson' | 'saved lesson' | 'play';
}

export interface VisitPlan {
  readonly showsPoster: boolean;
  readonly parts: readonly PartId[];
  readonly dataPath: string | null;
}

/** The fields of a link that don't change the first picture. */
const NEUTRAL_FIELDS = ['e', 'speed', 'lang'];

export function planVisit({ url, language, isRestored, isPhone, home }: Visitor, page: PageContents | null): VisitPlan {
  const query = url.searchParams;
  const isStaticPage = linkOfStaticPage(url.pathname) !== null;
  const isPlain = !query.has('area') && !query.has('file');
  const own = new URLSearchParams(page?.link);
  const opensOwnLink = url.hash === '' && (isStaticPage || (isPlain && home === 'first lesson'));
  const fields = opensOwnLink ? own : new URLSearchParams(url.hash.slice(1));
  const isSame = (name: string): boolean => NEUTRAL_FIELDS.includes(name) || `${fields.getAll(name)}` === own.get(name);
  const isOwn = opensOwnLink || (isStaticPage && [...own.keys(), ...fields.keys()].every(isSame));
  const parts = isOwn ? (page?.parts ?? []) : isPlain ? partsOfLink(fields, home, isPhone) : [];
  const isFirstScreen = opensOwnLink && !isStaticPage && !isRestored;
  return {
    showsPoster: page !== null && isOwn && !isRestored && !query.has('embed'),
    parts: [
      'screen',
      ...(isFirstScreen ? [] : (['captions'] as const)),
      'learn',
      'engine',
      ...parts,
      ...(isRestored ? (['links'] as const) : []),
      ...(isRestored || parts.includes('links') ? (['visits'] as const) : []),
      ...(query.has('embed') ? (['embed'] as const) : []),
    ],
    dataPath: page && dataPathOf(fields, language, page),
  };
}

function partsOfLink(fields: URLSearchParams, home: Visitor['home'], isPhone: boolean): PartId[] {
  if (fields.has('q')) return ['verdicts', 'answer'];
  if (fields.has('stop') || (!fields.has('v') && home !== 'play')) return ['links', 'lessons', 'verdicts'];
  const isRun = !fields.has('v') || ['p', 's', 't'].some((name) => fields.has(name));
  if (!isRun) return ['links'];
  return ['links', 'verdicts', 'play', 'details', ...(isPhone ? [] : (['wide'] as const))];
}

/** Splits the parts into rounds for a slow line, so that the browser runs one round while the next downloads. */
export function downloadOrder(parts: readonly PartId[], showsVerdict: boolean): PartId[][] {
  // A phone folds the logs away.
  const views = parts.includes('wide') ? 2 : 3;
  const later: Partial<Record<PartId, number>> = parts.includes('play')
    ? { screen: 1, wide: 1, visits: 2, captions: 2, play: 2, learn: views, verdicts: views, details: views }
    : { verdicts: showsVerdict ? 0 : 1 };
  return [0, 1, 2, 3].map((round) => parts.filter((part) => (later[part] ?? 0) === round));
}

function dataPathOf(fields: URLSearchParams, language: Language, page: PageContents): string | null {
  const [question, scenario] = [fields.get('q') ?? '', fields.get('p') ?? ''];
  if (fields.get('v') !== '1') return null;
  if (page.questions.includes(question)) return `${pageDataPath(language, 'question', question)}?${page.version}`;
  const hasTexts = language !== 'en' && page.scenarios.includes(scenario);
  return hasTexts ? `${pageDataPath(language, 'scenario', scenario)}?${page.version}` : null;
}
