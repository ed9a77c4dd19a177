// Makes Node import the TypeScript files of src quickly. Import this file first, or run `node --import ./scripts/stripTypes.mjs`.
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

const SOURCE = new URL('../src/', import.meta.url).href;

/** @type {(url: string) => boolean} */
const isSource = (url) => url.startsWith(SOURCE) && url.endsWith('.ts');

/**
 * Our imports name their files in full, so Node needn't search the disk.
 * @type {import('node:module').ResolveHookSync}
 */
function resolve(specifier, context, next) {
  const url = specifier.startsWith('.') && context.parentURL ? new URL(specifier, context.parentURL).href : '';
  return isSource(url) ? { url, shortCircuit: true } : next(specifier, context);
}

/**
 * Node strips types itself. This hook only keeps Playwright's slower compiler away from the files.
 * @type {import('node:module').LoadHookSync}
 */
function load(url, context, next) {
  if (!isSource(url)) return next(url, context);
  return { format: 'module-typescript', source: readFileSync(new URL(url), 'utf8'), shortCircuit: true };
}

registerHooks({ resolve, load });
