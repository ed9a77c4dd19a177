// Adds a service worker that caches the build for offline use. Large files and translations are cached only after their first
// use.

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { LANGUAGES } from '../../src/translations/languages.ts';
import { isCatalogue } from './firstVisit.ts';

/** WebAssembly and files of at least this size are cached only after their first use. The pictures of answers need the worker's tools. */
const LARGE_FILE_BYTES = 1_000_000;

const read = (name: string) => readFileSync(join(import.meta.dirname, name), 'utf8');

const bytesOf = (output: Rolldown.OutputAsset | Rolldown.OutputChunk) =>
  ('code' in output ? output.code : output.source).length;

export function offline(): Plugin {
  let publicDir = '';
  // The query keeps an HTTP cache from giving this page an older build's script.
  const src = `./register.js?${createHash('sha256').update(read('register.js')).digest('hex').slice(0, 8)}`;
  return {
    name: 'offline',
    apply: 'build',
    enforce: 'post',
    configResolved(config) {
      publicDir = config.publicDir;
    },
    transformIndexHtml: () => [{ tag: 'script', attrs: { src, defer: true }, injectTo: 'head' }],
    generateBundle(_, bundle) {
      const built = Object.entries(bundle).flatMap(([name, output]) =>
        /\.(map|wasm|json)$/.test(name) ||
        bytesOf(output) >= LARGE_FILE_BYTES ||
        ('code' in output && isCatalogue(output))
          ? []
          : [name],
      );
      // Don't cache the preview image, which only other sites request.
      const given = readdirSync(publicDir).filter((name) => name !== 'social.png');
      const files = ['./', './register.js', ...[...built, ...given].map((name) => `./${name}`)];
      const version = createHash('sha256');
      for (const output of Object.values(bundle)) version.update('code' in output ? output.code : output.source);
      const lazyFiles = Object.keys(bundle).filter((name) => !built.includes(name) && !name.endsWith('.map'));
      const constants = { VERSION: version.digest('hex').slice(0, 12), FILES: files, LAZY_FILES: lazyFiles, LANGUAGES };
      const head = Object.entries(constants)
        .map(([name, value]) => `const ${name} = ${JSON.stringify(value)};\n`)
        .join('');
      this.emitFile({ type: 'asset', fileName: 'serviceWorker.js', source: head + read('serviceWorker.js') });
      this.emitFile({ type: 'asset', fileName: 'register.js', source: read('register.js') });
    },
  };
}
