// Adds the licences of all that the page and its workers contain to the build.
import type { Plugin } from 'vite';
import { NOTICES_FILE } from '../../src/links/noticesFile.ts';
import { collectPackages, noticesFor } from '../notices.mjs';

/** Returns the plugins for the page's build and for each worker's, which ends before the page's does. */
export function thirdPartyNotices(): { readonly page: Plugin[]; readonly worker: Plugin } {
  const folders = new Set<string>();
  const write: Plugin = {
    name: 'third-party-notices',
    apply: 'build',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: noticesFor(folders) });
    },
  };
  return { page: [collectPackages(folders), write], worker: collectPackages(folders) };
}
