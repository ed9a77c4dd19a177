// TypeScript programs of this repository as JavaScript modules for Node.
import { copyFileSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { sourceOfTool, TOOLS } from '../bin/tools.js';
import { ROOT } from './setup.mjs';

/** Builds with what all programs share, and these settings of Vite on top. */
export async function buildForNode(settings) {
  const { build, mergeConfig } = await import('vite');
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const shared = {
    root: ROOT,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    define: { PACKAGE_VERSION: JSON.stringify(version) },
    build: { target: 'node26', minify: false },
  };
  return build(mergeConfig(shared, settings));
}

/** One build for all tools, so that the package has the engine only once. */
export async function buildTools(outDir, plugins = []) {
  const input = Object.fromEntries(Object.keys(TOOLS).map((name) => [name, join(ROOT, sourceOfTool(name))]));
  await buildForNode({
    plugins,
    ssr: { noExternal: true },
    build: { ssr: true, outDir, rolldownOptions: { input, output: { chunkFileNames: '[name]-[hash].js' } } },
  });
  // QuickJS looks for its WebAssembly beside its code.
  const wasm = createRequire(import.meta.url).resolve('@jitl/quickjs-wasmfile-release-sync/wasm');
  copyFileSync(wasm, join(outDir, 'emscripten-module.wasm'));
}

/** The code of one program. The packages that it uses stay outside. */
export async function bundle(entry) {
  const { output } = await buildForNode({
    build: { ssr: entry, write: false, rolldownOptions: { output: { codeSplitting: false } } },
  });
  return output[0].code;
}
