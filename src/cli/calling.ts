// Where the user has called a tool, and how to write a command that they can paste there.
import { resolve } from 'node:path';
import { packageFile } from './packageFile.ts';
import { packageCommand } from './program.ts';

/** The tools that work in the user's own folder. `npm run` has left it for the repository's root. */
const AT_HOME = /^(record|run|new)$/;

export const userFolder = (): string =>
  (packageCommand() === null && AT_HOME.test(process.env.npm_lifecycle_event ?? '') && process.env.INIT_CWD) ||
  process.cwd();

/** A text as one word for a shell. */
export const shellWord = (text: string): string =>
  /^[\w./=,:-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** The beginning of a command that runs a tool in the user's folder. */
export function calledTool(tool: string): string {
  const [command, root] = [packageCommand(), resolve(packageFile('.'))];
  if (command !== null) return `${command} ${tool}`;
  return root === userFolder() ? `npm run -s ${tool} --` : `npm --prefix ${shellWord(root)} run -s ${tool} --`;
}
