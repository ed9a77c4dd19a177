// The whole page as one HTML file, `offline.html`: it opens from a disk or alone on a server, so every file of the page
// has to be inside of it. The share dialog writes the moment to show into `data-moment` (src/ui/store/singleFile.ts).
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { build, type Plugin, type Rolldown } from 'vite';
import { NOTICES_FILE } from '../../src/links/noticesFile.ts';
import { FILE_LOADING_STYLES, fileLoadingHtml } from '../../src/site/fileLoading.ts';
import { damagedFileHtml, startFailureHtml } from '../../src/site/startFailure.ts';
import { ENGLISH, indexCatalogues } from '../../src/translations/catalogue.ts';
import { LANGUAGES, type Language } from '../../src/translations/languages.ts';
import { withTranslation } from '../../src/translations/translate.ts';
import { packCode } from '../../src/ui/firstVisit/packedCode.ts';
import { firstScenario } from './firstScenario.ts';
import { inlineScript, readCatalogue, startFailureScript } from './firstVisit.ts';
import { inlineWorkers } from './inlineWorkers.ts';

const dataUrl = (type: string, content: string | Uint8Array) =>
  `data:${type};base64,${Buffer.from(content).toString('base64')}`;

/** Builds the page once more after every build. */
export function oneFile(): Plugin {
  let root = '';
  let outDir = '';
  return {
    name: 'one-file',
    apply: 'build',
    configResolved(config) {
      root = config.root;
      outDir = resolve(root, config.build.outDir);
    },
    async closeBundle(error) {
      if (error) return;
      const notices = readFileSync(join(outDir, NOTICES_FILE), 'utf8');
      writeFileSync(join(outDir, 'offline.html'), await buildFile(root, notices));
    },
  };
}

/** Returns the page as one classic script, which contains its styles, fonts and workers. */
async function buildCode(root: string): Promise<string> {
  const rolldownOptions: Rolldown.RolldownOptions = {
    // Only absolute URLs are left, so any base will do.
    transform: { define: { 'import.meta.url': 'location.href' } },
    // Modules are strict. The directive goes inside the function, because Vite puts a statement before a worker's code.
    output: { format: 'iife', strict: false, intro: '"use strict";', codeSplitting: false },
  };
  const { output } = (await build({
    root,
    configFile: false,
    logLevel: 'error',
    base: './',
    publicDir: false,
    define: { 'import.meta.env.IS_SINGLE_FILE': 'true' },
    plugins: [inlineWorkers(), react(), firstScenario()],
    worker: { format: 'iife', rolldownOptions },
    build: {
      write: false,
      target: 'es2023',
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
      rolldownOptions: { ...rolldownOptions, input: join(root, 'src/main.tsx') },
    },
  })) as Rolldown.RolldownOutput;
  const [entry, other] = output;
  if (other)
    throw new Error(`offline.html can't contain ${other.fileName}. If that is a worker, see inlineWorkers.ts.`);
  return entry.code;
}

/** Returns the hidden messages of one language. The progress bar is apart, because it goes into the page's root. */
function messagesIn(language: Language): { readonly loading: string; readonly failures: string } {
  const catalogues = language === 'en' ? [] : ['page', 'site'].map((name) => readCatalogue(language, name));
  return withTranslation({ ...ENGLISH, language, texts: indexCatalogues(catalogues) }, () => ({
    loading: fileLoadingHtml(),
    failures: startFailureHtml() + damagedFileHtml(),
  }));
}

/** Returns the file's HTML. The progress bar and the messages come first, so they work with only its first kilobytes. */
async function buildFile(root: string, notices: string): Promise<string> {
  const code = await buildCode(root);
  const segments = packCode(code);
  const early = inScript(await inlineScript('public/early.js'));
  const start = inScript(await inlineScript('src/ui/firstVisit/startFile.ts'));
  const failure = inScript(startFailureScript());
  const messages = LANGUAGES.map(messagesIn);
  const icon = dataUrl('image/svg+xml', readFileSync(join(root, 'public', 'favicon.svg')));
  return `<!doctype html>
<html lang="en" data-moment="">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyFor([early, start, failure, code])}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Raft Playground</title>
<link rel="icon" href="${icon}">
<style>${FILE_LOADING_STYLES}</style>
<script>${early}</script>
</head>
<body>
<div id="root">${messages.map(({ loading }) => loading).join('')}</div>
${messages.map(({ failures }) => failures).join('\n')}
<script data-chars="${code.length}" data-segments="${segments.length}">${start}</script>
<script>${failure}</script>
<script type="text/plain" id="${NOTICES_FILE}">${inScript(notices)}</script>
${segments.join('\n')}
</body>
</html>
`;
}

/** Escapes code for an inline <script>, so that nothing in it closes the element. */
const inScript = (code: string) => code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

/** Returns a Content Security Policy that allows only these scripts and the inlined files. */
function policyFor(scripts: readonly string[]): string {
  const hashes = scripts.map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} 'wasm-unsafe-eval'`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'font-src data:',
    'img-src data: blob:',
    'connect-src data: blob:',
  ].join('; ');
}
