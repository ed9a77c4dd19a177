// Checks the version of Node against `engines` in package.json, about which npm only warns.
// Older versions of Node run this file, so it uses no new feature.
import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const OLDEST_NODE = Number(engines.node.replace('>=', ''));

/**
 * Returns the sentence for a version of Node that is too old, and null for any other.
 * @type {(version: string) => string | null}
 */
export function oldNodeMessage(version) {
  if (Number.parseInt(version, 10) >= OLDEST_NODE) return null;
  return `Raft Playground needs Node ${OLDEST_NODE} or newer, but this is Node ${version}, so install a current one from https://nodejs.org.`;
}
