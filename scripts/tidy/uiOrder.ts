// Who may import whom inside the web app. The layers are those of ARCHITECTURE.md.
import { type Import, isTest, lineAt, type SourceFile, type SyntaxNode } from './source.ts';

/** The folders of `src/ui`, lowest layer first. A folder may import its own layer and the lower ones. */
const UI_LAYERS: readonly (readonly string[])[] = [
  ['theme', 'browser'],
  ['store'],
  ['workers', 'firstVisit', 'session'],
  ['app', 'actions', 'lessons', 'script', 'answers', 'sideRuns', 'announcer'],
  ['widgets', 'figures', 'menu', 'lazy'],
  ['views'],
  ['frame'],
];

/** It joins the debugging tools, whose parts belong to several layers. */
const DEBUG_PARTS = 'src/ui/debugParts.ts';

const isOrdered = (path: string): boolean => path.startsWith('src/ui/') && path !== DEBUG_PARTS && !isTest(path);
const folderName = (path: string): string => path.split('/')[2] ?? '';
const viewName = (path: string): string | undefined => /^src\/ui\/views\/([^/]+)/.exec(path)?.[1];
const layerIndex = (path: string): number => UI_LAYERS.findIndex((folders) => folders.includes(folderName(path)));

/** Whether an import loads its code together with the file. A type and an `import()` don't. */
function isEager({ tree, text }: SourceFile, { line }: Import): boolean {
  const statements = (tree?.body ?? []) as readonly SyntaxNode[];
  return statements.some((node) => node.source && node.importKind !== 'type' && lineAt(text, node.start) === line);
}

function findProblem(source: SourceFile, imported: Import): string | null {
  const { path } = source;
  const { to } = imported;
  if (viewName(path) && viewName(to) && viewName(path) !== viewName(to))
    return 'another view. Embed it through src/ui/lazy, or move what both need into figures or widgets.';
  if (layerIndex(to) <= layerIndex(path) || (folderName(path) === 'lazy' && !isEager(source, imported))) return null;
  return `but ${folderName(to)} is in a higher layer than ${folderName(path)}. Move the code, or pass a value in.`;
}

/** Files of the web app that are in no layer, and imports that lead to a higher layer or to another view. */
export function uiOrderRule(sources: readonly SourceFile[]): string[] {
  return sources
    .filter(({ path }) => isOrdered(path))
    .flatMap((source) => {
      const { path, imports } = source;
      if (layerIndex(path) < 0)
        return [`${path}: is in no layer. Move it, or add its folder to scripts/tidy/uiOrder.ts.`];
      return imports
        .filter(({ to }) => isOrdered(to))
        .map((imported) => ({ ...imported, problem: findProblem(source, imported) }))
        .filter(({ problem }) => problem !== null)
        .map(({ to, line, problem }) => `${path}:${line}: imports ${to}, ${problem}`);
    });
}
