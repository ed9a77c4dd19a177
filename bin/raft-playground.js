#!/usr/bin/env node
// The package's command: `raft-playground scenario FILE`. In the repository, `npm run -s scenario -- FILE` does the same.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { oldNodeMessage } from './nodeVersion.js';
import { TOOLS, TOOLS_BY_PURPOSE } from './tools.js';

const COMMAND = process.env.npm_command === 'exec' ? 'npx raft-playground' : 'raft-playground';

/** @type {(tool: [name: string, about: string]) => string} */
const toolLine = ([name, about]) => `  ${name.padEnd(10)}${about}`;

const USAGE = `${COMMAND} TOOL [ARGUMENTS]

${Object.entries(TOOLS_BY_PURPOSE)
  .map(([purpose, tools]) => [`${purpose}:`, ...Object.entries(tools).map(toolLine)].join('\n'))
  .join('\n\n')}

"${COMMAND} TOOL --help" explains a tool, and "${COMMAND} --version" prints the version.`;

const inPackage = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

function refuse(message) {
  console.error(message);
  process.exitCode = 2;
}

/**
 * Builds a clone's tools if they are missing or out of date. An installed package has no build script.
 * @param {string} file
 * @returns {Promise<boolean>} whether the tool in `file` is ready to run
 */
async function ensureBuilt(file) {
  const script = inPackage('scripts/pack.mjs');
  if (!existsSync(script)) return existsSync(file);
  const { isBuildCurrent } = await import('../scripts/sourceStamp.mjs');
  if (existsSync(file) && isBuildCurrent(inPackage(''))) return true;
  console.error('Building the tools ...');
  // Standard output may be somebody's JSON.
  return spawnSync(process.execPath, [script], { cwd: inPackage(''), stdio: ['ignore', 2, 2] }).status === 0;
}

async function run(tool, words) {
  const file = inPackage(`dist/cli/${tool}.js`);
  if (!(await ensureBuilt(file))) return refuse(`The tools aren’t built. Run "npm run prepare" in ${inPackage('')}.`);
  // src/cli/shell/program.ts reads both.
  process.env.RAFT_PLAYGROUND_COMMAND = COMMAND;
  process.argv = [process.argv[0], file, ...words];
  await import(pathToFileURL(file).href);
}

const [first, ...rest] = process.argv.slice(2);
const oldNode = oldNodeMessage(process.versions.node);
if (oldNode) refuse(oldNode);
else if (first === undefined) refuse(`Which tool do you want?\n\n${USAGE}`);
else if (Object.hasOwn(TOOLS, first)) await run(first, rest);
else if (first === 'help' && Object.hasOwn(TOOLS, rest[0] ?? '')) await run(rest[0], ['--help']);
else if (['--help', '-h', 'help'].includes(first)) console.log(USAGE);
else if (['--version', '-v'].includes(first)) console.log(JSON.parse(readFileSync(inPackage('package.json'))).version);
else refuse(`There is no tool ${JSON.stringify(first)}.\n\n${USAGE}`);
