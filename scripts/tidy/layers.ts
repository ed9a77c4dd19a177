// Who may import whom. The directions are those of ARCHITECTURE.md.
import { isTest, type SourceFile } from './source.ts';

const PAGE = 'translations files scenario content links wording wire homework faq';
const SHELL = 'translations files scenario content links wording homework faq engine export userCode';

/** Each layer, the layers above it in this table that it may import besides `model`, and the packages that it may use. */
const LAYERS: Readonly<Record<string, readonly [layers: string, packages?: RegExp]>> = {
  model: [''],
  translations: [''],
  files: ['', /^@exodus\/bytes\//],
  planner: [''],
  scenario: ['files planner', /^damerau-levenshtein$/],
  content: ['translations scenario', /^@stdlib\/datasets-/],
  links: ['scenario content', /^(fflate|valibot)$/],
  wording: ['translations files scenario'],
  faq: ['translations scenario content links wording', /^(minisearch(\/SearchableMap)?|stemmer)$/],
  wire: [''],
  homework: ['translations files scenario content links wording wire', /^(fflate|valibot)$/],
  engine: ['translations files planner scenario wire'],
  export: ['translations planner scenario wording wire engine'],
  userCode: ['engine', /^(quickjs-emscripten-core|@jitl\/quickjs-wasmfile-release-sync)$/],
  worker: ['translations files scenario wording wire engine export userCode'],
  cli: [SHELL, /^(node:|valibot$|string-width$)/],
  ui: [PAGE, /^(?!node:)/],
  site: ['translations scenario content links wording faq engine worker ui', /^react(-dom\/server)?$/],
  main: ['scenario ui', /^react/],
  debug: ['translations files wording wire engine worker', /^fflate$/],
  'debug/page': [`${PAGE} ui debug`, /^(?!node:)/],
  'debug/cli': [`${SHELL} cli debug`, /^(node:|valibot$)/],
  'debug/site': ['translations content links wording site debug', /^react$/],
};

/** The only files outside `src/debug` that may name it, tests included. They put the two products together. */
const DEBUG_ENTRIES = /^src\/(ui\/debugParts|worker\/thread|cli\/open|cli\/merge|site\/site)\.ts$/;

/** The files of the page that start a worker, and the entry that each of them names by its URL. */
const THREADS: Readonly<Record<string, string>> = {
  'src/ui/workers/remote.ts': 'src/worker/thread.ts',
  'src/ui/workers/sandbox.ts': 'src/userCode/quickjs/thread.ts',
};

/** The parts of the engine, inmost first. A part imports itself and what lies further in; neighbours do not know one another. */
const ENGINE = [
  ['base'],
  ['mapreduce'],
  ['machine'],
  ['raft', 'sim'],
  ['process', 'history'],
  ['world'],
  ['check', 'story'],
  ['timeline', 'lines'],
  ['trials'],
  ['search', 'drawing'],
];

/** `src/debug` is sorted by subject, so its layers are told apart by where a file runs. */
function layerOf(path: string): string | null {
  if (/^src\/debug\/(page|(\w+\/)?views)\//.test(path)) return 'debug/page';
  if (/^src\/debug\/(cli|maelstrom)\//.test(path)) return 'debug/cli';
  return /^src\/(debug\/site|\w+)/.exec(path)?.[1] ?? null;
}

function mayImport(layer: string, other: string): boolean {
  const order = Object.keys(LAYERS);
  const isListed = other === 'model' || LAYERS[layer]?.[0].split(' ').includes(other) === true;
  return other === layer || (isListed && order.indexOf(other) < order.indexOf(layer));
}

/** Imports that lead to a layer, or to a package, that this layer may not know. */
export function layerRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, imports }) => {
    const layer = layerOf(path);
    if (layer === null) return [];
    if (!LAYERS[layer] && !isTest(path)) return [`${path}: belongs to no layer of scripts/tidy/layers.ts.`];
    return imports.flatMap(({ to, kind, line }) => {
      const other = layerOf(to);
      const place = `${path}:${line}`;
      if (other?.startsWith('debug') && !layer.startsWith('debug'))
        return DEBUG_ENTRIES.test(path) ? [] : [`${place}: imports ${to}. The playground doesn't know src/debug.`];
      if (isTest(path) || /\.(gz|go)$/.test(to)) return []; // a file for the user is no code
      if (isTest(to)) return [`${place}: imports ${to}, which serves the tests alone. Move what is needed out of it.`];
      if (layer === 'ui' && to === 'src/userCode/quickjs/protocol.ts') return []; // types alone
      if (kind === 'url' && THREADS[path] === to) return [];
      if (other === null ? LAYERS[layer]?.[1]?.test(to) : mayImport(layer, other)) return [];
      return [`${place}: ${layer} may not import ${to}. Move the code or its type down, or hand it in as data.`];
    });
  });
}

/** Files that the page loads and that import the engine. It runs only in workers, so that it can't freeze the page. */
export function pageThreadRule(sources: readonly SourceFile[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const reached = new Set(['src/main.tsx']);
  const complaints: string[] = [];
  for (const path of reached)
    for (const { to, kind, line } of byPath.get(path)?.imports ?? []) {
      if (kind !== 'import') continue;
      if (layerOf(to) !== 'engine') reached.add(to);
      else complaints.push(`${path}:${line}: is loaded by the page, and imports ${to}. Ask the worker.`);
    }
  return complaints;
}

const enginePart = (path: string): string => (path.split('/')[2] ?? '').replace(/\.ts$/, '');

const engineRank = (path: string): number => ENGINE.findIndex((parts) => parts.includes(enginePart(path)));

/** Imports inside the engine that lead outwards or sideways. */
export function engineOrderRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, tree, imports }) => {
    if (layerOf(path) !== 'engine' || !tree || isTest(path)) return [];
    const rank = engineRank(path);
    if (rank < 0)
      return [`${path}: is no part of the engine's order. Give its folder a place in scripts/tidy/layers.ts.`];
    return imports.flatMap(({ to, line }) => {
      if (layerOf(to) !== 'engine' || enginePart(to) === enginePart(path) || engineRank(to) < rank) return [];
      const order = ENGINE.map((parts) => parts.join(' | ')).join(' <- ');
      return [`${path}:${line}: imports ${to} against the order ${order}. Move the code inwards or hand it in.`];
    });
  });
}

/** Imports of a file that is a thread of its own: whoever imports it runs the thread beside himself. */
export function threadRule(sources: readonly SourceFile[]): string[] {
  const own = sources.filter(({ path }) => !isTest(path));
  const urls = own.flatMap(({ imports }) => imports.filter(({ kind }) => kind === 'url'));
  const threads = new Set(urls.map(({ to }) => to));
  return own.flatMap(({ path, imports }) =>
    imports
      .filter(({ to, kind }) => kind === 'import' && threads.has(to))
      .map(
        ({ to, line }) => `${path}:${line}: imports ${to}, which is a thread. What both know goes into a third file.`,
      ),
  );
}

/**
 * Files that make a React root of their own. React 19 can't handle two: while one waits to show what has loaded, effects of the other
 * can make it fail with "Cannot commit the same tree as before".
 */
export function reactRootRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, imports }) =>
    imports.flatMap(({ to, line }) =>
      to !== 'react-dom/client' || path === 'src/main.tsx'
        ? []
        : [
            `${path}:${line}: imports react-dom/client. Draw inside App, which src/main.tsx has given the only React root.`,
          ],
    ),
  );
}
