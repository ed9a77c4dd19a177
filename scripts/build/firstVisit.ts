// Lets the HTML ask at once for all that its address needs (src/ui/firstVisit), and splits the catalogues by the parts of the page.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import MagicString from 'magic-string';
import { build, type Plugin, type Rolldown } from 'vite';
import type { Catalogue } from '../../src/translations/catalogue.ts';
import { LANGUAGES } from '../../src/translations/languages.ts';
import { packTexts } from '../../src/translations/packedTexts.ts';
import type { Manifest, PartId } from '../../src/ui/firstVisit/plan.ts';
import { ROOT } from '../setup.mjs';
import { chunksOfPart, ownersOfChunks, PART_IDS, textsInCode, withImports } from './parts.ts';

/** Until start.ts has chosen a version. */
const HIDDEN_POSTER = '[data-loading] #poster:not([data-shown]){display:none}';

/** Keeps the notice about a failed style sheet in sight and within reach, whichever one is missing. */
const NOTICE_ON_TOP = '[data-lacks-styles] .notices{position:sticky;bottom:0;z-index:1;background:Canvas}';

/** Returns a script of this folder without its comments and indentation. */
const readScript = (name: string): string =>
  readFileSync(join(ROOT, 'scripts/build', name), 'utf8').replace(/^\s*(\/[/*].*)?/gm, '');

export const startFailureScript = (): string => readScript('showStartFailure.js');

/** The site also shows that message if it hasn't started after 20 s. The single file can take longer to arrive. */
const START_TIMEOUT = 'setTimeout(showStartFailure, 20000);';

const chunksIn = (bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] =>
  Object.values(bundle).filter((output) => output.type === 'chunk');

export const isCatalogue = ({ moduleIds }: Pick<Rolldown.RenderedChunk, 'moduleIds'>): boolean =>
  moduleIds.some((id) => /\/src\/translations\/.*\.json$/.test(id));

/** Bundles a script that stands in the HTML. It uses no package, though modules that it imports do. */
export async function inlineScript(entry: string): Promise<string> {
  const { output } = (await build({
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2023',
      rolldownOptions: {
        input: join(ROOT, entry),
        external: ['react'],
        treeshake: { moduleSideEffects: false },
        output: { format: 'iife' },
      },
    },
  })) as Rolldown.RolldownOutput;
  return output[0].code.trim();
}

export const readCatalogue = (language: string, name: string): Catalogue =>
  JSON.parse(readFileSync(join(ROOT, 'src/translations', language, `${name}.json`), 'utf8').replace(/^\ufeff/, ''));

/** Returns the content of each part's file of texts. Every visit has the texts of `screen`, so the others leave them out. */
function splitTexts(language: string, owners: Map<Rolldown.OutputChunk, PartId>): [PartId, string][] {
  const read = (name: string): Catalogue => readCatalogue(language, name);
  const catalogues = ['page', 'wording', 'content'].map(read);
  const codeOf = (part: PartId): string => [...owners].flatMap(([{ code }, it]) => (it === part ? code : [])).join('');
  const common = textsInCode(codeOf('screen'), catalogues);
  return [...new Set(owners.values())].map((part) => {
    const own = Object.entries(textsInCode(codeOf(part), catalogues)).filter(
      ([english]) => part === 'screen' || !Object.hasOwn(common, english),
    );
    const scenarios = textsInCode(codeOf(part), [read('scenarios')]);
    return [part, JSON.stringify({ texts: packTexts(Object.fromEntries(own)), scenarios: { [part]: scenarios } })];
  });
}

/** Makes each dynamic import wait for its texts (src/ui/firstVisit/texts.ts). */
function waitForTexts(
  code: string,
  all: Rolldown.RenderedChunk[],
  owners: Map<Rolldown.RenderedChunk, PartId>,
): MagicString {
  return new MagicString(code).replace(/\bimport\(["'`]\.\/([^"'`]+)["'`]\)/g, (call, name) => {
    const target = all.find(({ fileName }) => fileName.endsWith(`/${name}`));
    if (!target || isCatalogue(target)) return call;
    const parts = new Set(withImports([target], all).map((chunk) => owners.get(chunk)));
    parts.delete('screen');
    if (parts.size === 0) return call;
    return `${call}.then(afterTexts(${JSON.stringify(parts.has(undefined) ? null : [...parts])}))`;
  });
}

/** Returns the plugin for the page, and the one for its workers. */
export function firstVisit(): { page: Plugin; worker: Plugin } {
  const workerChunks: Rolldown.OutputChunk[] = [];
  let rendered: { all: Rolldown.RenderedChunk[]; owners: Map<Rolldown.RenderedChunk, PartId> } | undefined;
  const page: Plugin = {
    name: 'first-visit',
    apply: 'build',
    enforce: 'post',
    renderChunk(code, _chunk, { sourcemap }, meta) {
      const all = rendered?.all ?? Object.values(meta.chunks);
      rendered ??= { all, owners: ownersOfChunks(all) };
      const edited = waitForTexts(code, all, rendered.owners);
      if (!edited.hasChanged()) return null;
      return { code: edited.toString(), map: sourcemap ? edited.generateMap({ hires: 'boundary' }).toString() : null };
    },
    async generateBundle(_, bundle) {
      const html = bundle['index.html'] as Rolldown.OutputAsset;
      const chunks = chunksIn(bundle);
      const filesOf = (part: PartId): string[] =>
        chunksOfPart(part, [...chunks, ...workerChunks])
          .flatMap(({ fileName, viteMetadata }) => [fileName, ...(viteMetadata?.importedCss ?? [])])
          .filter((name) => !`${html.source}`.includes(name));
      const styles = [...new Set([...filesOf('screen'), ...filesOf('learn')])].filter((name) => name.endsWith('.css'));
      const links = styles.map((name) => `<link rel="stylesheet" crossorigin href="./${name}">`);
      html.source = `${html.source}`.replace('</head>', `${links.join('')}</head>`);

      const emit = ([part, source]: [PartId, string]): string[] => [
        part,
        this.getFileName(this.emitFile({ type: 'asset', name: `texts-${part}.json`, source })),
      ];
      const owners = ownersOfChunks(chunks);
      const translated = LANGUAGES.filter((language) => language !== 'en');
      const manifest: Manifest = {
        files: Object.fromEntries(PART_IDS.map((part) => [part, filesOf(part)])) as Record<PartId, string[]>,
        workerFiles: [...new Set(PART_IDS.flatMap((part) => chunksOfPart(part, workerChunks)))].map(
          (it) => it.fileName,
        ),
        texts: Object.fromEntries(translated.map((it) => [it, Object.fromEntries(splitTexts(it, owners).map(emit))])),
      };
      const [early, start] = await Promise.all(['public/early.js', 'src/ui/firstVisit/start.ts'].map(inlineScript));
      const loading = `<script>document.documentElement.dataset.loading=''</script><style>${HIDDEN_POSTER}${NOTICE_ON_TOP}</style>`;
      const watchers = startFailureScript() + START_TIMEOUT + readScript('watchFailedLinks.js');
      const data = `<script type="application/json" id="manifest">${JSON.stringify(manifest)}</script>`;
      html.source = `${html.source}`
        .replace(
          '<script src="./early.js"></script>',
          () => `<script>${early}</script>${loading}<script>${watchers}</script>`,
        )
        .replace('<!--start-->', () => `${data}<script>${start}</script>`);
    },
  };
  return {
    page,
    worker: { name: 'first-visit', generateBundle: (_, bundle) => void workerChunks.push(...chunksIn(bundle)) },
  };
}
