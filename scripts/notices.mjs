// Our licence, and those of the packages that a build contains. They ask to be passed on with every copy.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { ROOT, SetupError } from './setup.mjs';

/** A plugin that adds to `folders` the folder of each package whose code, font or data is in the build. */
export function collectPackages(folders) {
  return {
    name: 'collect-packages',
    generateBundle(_, bundle) {
      for (const path of Object.values(bundle).flatMap((file) => file.moduleIds ?? file.originalFileNames)) {
        const [folder] = /^[^\0]*node_modules\/(@[^/]+\/)?[^/]+/.exec(path.replaceAll('\\', '/')) ?? [];
        if (folder) folders.add(resolve(ROOT, folder));
      }
    },
  };
}

/**
 * Says where a package's source is, as the MPL demands in its section 3.2.
 * @type {(manifest: { name: string, version: string, repository?: { url?: string } }) => string}
 */
function sourceNotice({ name, version, repository }) {
  const url = repository?.url?.replace(/^git\+|\.git$/g, '');
  if (!url)
    throw new SetupError(`${name} is under the MPL, but its package.json has no repository.url for its source.`);
  return `We use this package unchanged. You can get its source code under the licence below,\nfrom ${url} or with \`npm pack ${name}@${version}\`.`;
}

function noticeFor(folder) {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const { name, version, license } = manifest;
  const texts = readdirSync(folder)
    .filter((file) => /^(licen[cs]e|notice|copying)/i.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  if (!license && texts.length === 0) throw new SetupError(`${name} is in the build, but it has no licence.`);
  const source = /\bMPL\b/.test(license) ? [sourceNotice(manifest)] : [];
  return [`${name} ${version} (${license ?? 'see below'})`, ...source, ...texts].join('\n\n');
}

/** The text of the notices. It begins with a byte order mark, because many hosts name no encoding for a text file. */
export function noticesFor(folders) {
  const heading = 'The licence of Raft Playground comes first, and then those of the packages that it contains.';
  const notices = [heading, noticeFor(ROOT), ...[...folders].map(noticeFor).sort()];
  return `\ufeff${notices.join(`\n\n${'='.repeat(80)}\n`).replaceAll('\r\n', '\n')}\n`;
}
