// The whole page as one HTML file, `offline.html`: it opens from a disk or alone on a server, so every file of the page
// has to be inside of it. The share dialog writes the moment to show into `data-moment` (src/ui/store/singleFile.ts).
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { build, type Plugin, type Rolldown } from 'vite';
import { NOTICES_FILE } from '../../src/links/noticesFile.ts';
import { startFailureHtml } from '../../src/site/startFailure.ts';
import { firstScenario } from './firstScenario.ts';
import { startFailureScript } from './firstVisit.ts';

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

async function buildFile(root: string, notices: string): Promise<string> {
  const output = { codeSplitting: false };
  const built = (await build({
    root,
    configFile: false,
    logLevel: 'error',
    base: './',
    publicDir: false,
    define: { 'import.meta.env.IS_SINGLE_FILE': 'true' },
    plugins: [react(), firstScenario()],
    worker: { format: 'es', rolldownOptions: { output } },
    build: {
      write: false,
      target: 'es2023',
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      modulePreload: false,
      reportCompressedSize: false,
      chunkSizeWarningLimit: Number.POSITIVE_INFINITY,
      rolldownOptions: { output },
    },
  })) as Rolldown.RolldownOutput;
  const files = new Map(built.output.map((file) => [file.fileName, 'code' in file ? file.code : file.source]));
  const entry = built.output.find((file) => file.type === 'chunk' && file.isEntry);
  const styles = [...files].flatMap(([name, content]) => (name.endsWith('.css') ? [content] : [])).join('');
  // Inline the workers as data URLs. They are the only separate files left.
  const code = `${files.get(entry?.fileName ?? '')}`.replace(
    /new URL\([`"']([\w.-]+\.js)[`"'],import\.meta\.url\)\.href/g,
    (_, name) => JSON.stringify(dataUrl('text/javascript', fileNamed(files, name))),
  );
  const scripts = [readFileSync(join(root, 'public', 'early.js'), 'utf8'), code, startFailureScript()].map(inScript);
  const icon = dataUrl('image/svg+xml', readFileSync(join(root, 'public', 'favicon.svg')));
  return `<!doctype html>
<html lang="en" data-moment="">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyFor(scripts)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Raft Playground</title>
<link rel="icon" href="${icon}">
<style>${styles}</style>
</head>
<body>
<div id="root"></div>
${startFailureHtml()}
<script type="text/plain" id="${NOTICES_FILE}">${inScript(notices)}</script>
${scripts.map((text, i) => `<script${i === 1 ? ' type="module"' : ''}>${text}</script>`).join('\n')}
</body>
</html>
`;
}

function fileNamed(files: ReadonlyMap<string, string | Uint8Array>, name: string): string | Uint8Array {
  const [, content] = [...files].find(([path]) => path.endsWith(`/${name}`)) ?? [];
  if (content === undefined) throw new Error(`offline.html needs ${name}, but the build has no such file.`);
  return content;
}

/** Escapes code for an inline <script>, so that nothing in it closes the element. */
const inScript = (code: string) => code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

/** Returns a Content Security Policy that allows only these scripts and the inlined files. */
function policyFor(scripts: readonly string[]): string {
  const hashes = scripts.map((text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} 'wasm-unsafe-eval' data: blob:`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
    'font-src data:',
    'img-src data: blob:',
    'connect-src data: blob:',
  ].join('; ');
}
