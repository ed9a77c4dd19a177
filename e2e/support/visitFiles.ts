// Which files of a build a first visit downloads, and their compressed size. It needs no browser, so the figures don't vary.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { ROOT } from '../../scripts/setup.mjs';
import type { Language } from '../../src/translations/languages.ts';
import { type Manifest, planVisit } from '../../src/ui/firstVisit/plan.ts';

const DIST = join(ROOT, 'dist');

const read = (path: string): Buffer => readFileSync(join(DIST, path.replace(/\?.*/, '')));
const matches = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, found = '']) => found);

export const gzipKilobytes = (files: readonly string[]): number =>
  [...new Set(files)].reduce((sum, path) => sum + gzipSync(read(path)).length, 0) / 1000;

/** The HTML, and the scripts, styles, texts and data that it requests on a laptop. Fonts aren't included. */
export function filesOfVisit(address: string, language: Language): string[] {
  const url = new URL(address, 'https://example.org/');
  const page = url.pathname.slice(1) || 'index.html';
  const html = `${read(page)}`;
  const jsonOf = (id: string): string => new RegExp(`id="${id}">(.*?)</script>`).exec(html)?.[1] ?? '';
  const { files, texts }: Manifest = JSON.parse(jsonOf('manifest'));
  const visitor = { url, language, isPhone: false, isRestored: false, home: 'first lesson' } as const;
  const { parts, dataPath } = planVisit(visitor, JSON.parse(jsonOf('contents')));
  return [
    page,
    ...matches(html, /(?:src|href)="\.\/([^"]+\.(?:js|css))["?]/g),
    ...parts.flatMap((part) => files[part]),
    ...parts.flatMap((part) => texts[language]?.[part] ?? []),
    ...(dataPath === null ? [] : [dataPath]),
  ];
}

/** The chunk with this name, and all that it imports statically. */
export function filesOfChunk(name: string): string[] {
  const files = new Set(readdirSync(join(DIST, 'assets')).filter((file) => file.startsWith(`${name}-`)));
  if (files.size === 0) throw new Error(`The build has no chunk named ${name}.`);
  for (const file of files)
    for (const imported of matches(`${read(`assets/${file}`)}`, /(?:from|import)"\.\/([^"]+)"/g)) files.add(imported);
  return [...files].map((file) => `assets/${file}`);
}
