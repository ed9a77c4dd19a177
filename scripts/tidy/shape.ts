// Checks file names, file lengths, opening comments and unused files.
import { isTest, type SourceFile } from './source.ts';

/** Tests and style sheets may be longer, because people search them instead of reading them. */
const MAX_LINES = 500;
const MAX_TEST_OR_CSS_LINES = 700;

/** Files that may be longer, and why. */
const LENGTH_EXCEPTIONS: Readonly<Record<string, string>> = {};

const isCode = (path: string) => /^(src|e2e|bench|scripts)\/.*\.(tsx?|mjs|css)$/.test(path);

const maxLines = (path: string) => (isTest(path) || path.endsWith('.css') ? MAX_TEST_OR_CSS_LINES : MAX_LINES);

/** Reports files that are too long, and exceptions that are no longer needed. */
export function lengthRule(sources: readonly SourceFile[], exceptions = LENGTH_EXCEPTIONS): string[] {
  const lines = new Map(sources.filter(({ path }) => isCode(path)).map((s) => [s.path, s.text.split('\n').length - 1]));
  const tooLong = (path: string) => (lines.get(path) ?? 0) > maxLines(path);
  const long = [...lines.keys()].filter((path) => tooLong(path) && !(path in exceptions));
  const stale = Object.keys(exceptions).filter((path) => !tooLong(path));
  return [
    ...long.map(
      (path) =>
        `${path}: has ${lines.get(path)} lines. Find its second reason to change and give it a file of its own.`,
    ),
    ...stale.map(
      (path) => `${path}: is not over ${maxLines(path)} lines. Take it off the list in scripts/tidy/shape.ts.`,
    ),
  ];
}

const EMPTY_WORD = /^(utils?|helpers?|managers?|misc|common|stuff|index)$/;

/** The words of a file's name: `fooManager.test.ts` has foo and manager. An index says something if it's one of something. */
function words(name: string): string[] {
  const all = (name.split('.')[0] ?? '').split(/(?=[A-Z])|[-_]/).map((word) => word.toLowerCase());
  return all.length === 1 ? all : all.filter((word) => word !== 'index');
}

/** Folders and files whose name says nothing, and files that are not written `camelCase.ts` or `PascalCase.tsx`. */
export function nameRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path }) => {
    if (!isCode(path)) return [];
    const empty = path
      .split('/')
      .flatMap(words)
      .find((word) => EMPTY_WORD.test(word));
    if (empty) return [`${path}: "${empty}" names nothing. Call it after the noun or verb it is about.`];
    const file = path.split('/').at(-1) ?? '';
    const wellCased = path === 'src/main.tsx' || (file.endsWith('.tsx') ? /^[A-Z]/ : /^[a-z][A-Za-z0-9]*\./).test(file);
    return wellCased
      ? []
      : [`${path}: is not cased like its kind. A component is PascalCase.tsx, all else camelCase.ts.`];
  });
}

/** Reports files without an opening comment. A file with a single export needs none. */
export function purposeRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, text }) => {
    if (!path.startsWith('src/') || !isCode(path) || isTest(path)) return [];
    const says = /^\s*\/[/*]/.test(text) || text.match(/^export /gm)?.length === 1;
    return says ? [] : [`${path}:1: opens without a comment. Say in a line what the file is for.`];
  });
}

/** Whether a path is matched by a pattern in which a star stands for a name, and two for any folders. */
function matches(pattern: string, path: string): boolean {
  const wildcards: Record<string, string> = { '*': '[^/]*', '**/': '(.*/)?' };
  const source = pattern.replace(/\*\*\/|\*|[^*]+/g, (part) => wildcards[part] ?? RegExp.escape(part));
  return new RegExp(`^${source}$`).test(path);
}

/** Where code begins: the page, the thread, the command line, the static pages, tests, benchmarks. */
const isRoot = (path: string) =>
  isTest(path) ||
  /^(index\.html|src\/(worker\/thread|ui\/firstVisit\/start(File)?|(debug\/)?cli\/\w+)\.ts|src\/site\/(site\.(ts|css)|fileLoading\.ts)|(bench|e2e)\/.*|[\w.]+\.config\.ts)$/.test(
    path,
  );

/** Reports files under src that no entry point imports, directly or indirectly. */
export function deadFileRule(sources: readonly SourceFile[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const reached = new Set<string>();
  const queue = sources.filter(({ path }) => isRoot(path));
  for (let source = queue.pop(); source; source = queue.pop()) {
    if (reached.has(source.path)) continue;
    reached.add(source.path);
    for (const { to, kind } of source.imports) {
      if (kind === 'glob') queue.push(...sources.filter(({ path }) => matches(to, path)));
      else if (byPath.has(to)) queue.push(byPath.get(to) as SourceFile);
    }
  }
  return sources
    .filter(({ path }) => path.startsWith('src/') && !/(tsconfig\.json|\.d\.ts)$/.test(path) && !reached.has(path))
    .map(({ path }) => `${path}: nothing leads to it. Import it where it is needed, or delete it.`);
}

// Written so that this line does not match itself.
const HOST =
  /\b(?:registry|deb|archive|security|mirrors?)\.[a-z0-9-]+\.(?:org|com|net|io)\b|\bnpm[j]s\b|"resolve[d]":/i;

/** Reports host names of package registries, which differ between machines. */
export function hostRule(sources: readonly SourceFile[]): string[] {
  return sources.flatMap(({ path, text }) => {
    const found = HOST.exec(text);
    if (!found) return [];
    const line = text.slice(0, found.index).split('\n').length;
    return [
      `${path}:${line}: names a package registry (${found[0]}). Name the package alone; .npmrc keeps the lock free of it.`,
    ];
  });
}
