// Adds the licences of all that the page and its workers contain to the build.
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { NOTICES_FILE } from '../../src/links/noticesFile.ts';
import { collectPackages, noticesFor } from '../notices.mjs';
import { ROOT } from '../setup.mjs';

/** Returns the plugins for the page's build and for each worker's, which ends before the page's does. */
export function thirdPartyNotices(): { readonly page: Plugin[]; readonly worker: Plugin } {
  // Only offline.html contains this package. That file is built later, and takes these notices.
  const folders = new Set([join(ROOT, 'node_modules', 'idb-keyval')]);
  const write: Plugin = {
    name: 'third-party-notices',
    apply: 'build',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: noticesFor(folders) });
    },
  };
  return { page: [collectPackages(folders), write], worker: collectPackages(folders) };
}
