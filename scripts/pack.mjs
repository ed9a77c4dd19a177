// Builds what the package holds: the page in dist/page, the shell tools in dist/cli, and the licences of what both contain.
// Whoever installs the package needs no others. This is the script `prepare`, the only one that npm runs for a git URL.
import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildTools } from './bundle.mjs';
import { collectPackages, noticesFor } from './notices.mjs';
import { main, prepare, ROOT } from './setup.mjs';
import { recordBuild, sourceStamp } from './sourceStamp.mjs';

const DIST = join(ROOT, 'dist');

/**
 * npm also runs `prepare` after it has installed a clone's own dependencies, and when npx links the clone. No package is wanted
 * then. npx hides the output, and its cache breaks if it's interrupted. So bin/raft-playground.js builds when a tool needs it.
 */
function isOwnInstall() {
  const { npm_command: command, npm_lifecycle_event: script, npm_config_local_prefix: project = '.' } = process.env;
  const isOwnProject = existsSync(project) && realpathSync(project) === realpathSync(ROOT);
  return script === 'prepare' && ['ci', 'install', 'exec'].includes(command) && isOwnProject;
}

async function buildPage(packages) {
  const { build } = await import('vite');
  await build({
    root: ROOT,
    logLevel: 'error',
    plugins: [collectPackages(packages)],
    worker: { plugins: () => [collectPackages(packages)] },
    build: { outDir: join(DIST, 'page') },
  });
}

main(async () => {
  if (isOwnInstall()) return;
  await prepare();
  // Otherwise, the environment of whoever installs the package could choose React's slow build for development.
  process.env.NODE_ENV = 'production';
  // Taken first, so that an edit during the build causes another one.
  const stamp = sourceStamp(ROOT);
  const packages = new Set();
  await buildPage(packages);
  await buildTools(join(DIST, 'cli'), [collectPackages(packages)]);
  writeFileSync(join(DIST, 'THIRD-PARTY-NOTICES.txt'), noticesFor(packages));
  recordBuild(ROOT, stamp);
});
