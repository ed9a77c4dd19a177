// What all shell commands have in common: `--help`, `--version`, and exit status 2 for whatever is no verdict.
import { printableLines } from '../files/printable.ts';
import { t } from '../translations/translate.ts';

/** A mistake on the command line or in a file it names: exit status 2. */
export class UsageError extends Error {}

/** scripts/bundle.mjs fills it in. */
declare const PACKAGE_VERSION: string;

/** The JavaScript file of the program that runs. */
export const programFile = (): string => process.argv[1] ?? '';

/** How the user has called the package (bin/raft-playground.js); null: the program runs in the repository, by `npm run`. */
export const packageCommand = (): string | null => process.env.RAFT_PLAYGROUND_COMMAND ?? null;

/** Texts name a command as the repository has it: `npm run -s labs --`. This names it as the user would call it. */
export function asCalled(text: string): string {
  const command = packageCommand();
  return command === null ? text : text.replace(/npm run -s (\w+)(?: --(?= |$))?/gm, `${command} $1`);
}

/** What follows `--` may be meant for another program. */
export const ownWords = (words: readonly string[]): readonly string[] =>
  words.includes('--') ? words.slice(0, words.indexOf('--')) : words;

/** Runs a shell command. `main` gets the words after its name that `prepare` has left, and returns the exit status. */
export async function runProgram(
  usage: string | (() => string),
  main: (words: readonly string[]) => number | Promise<number>,
  prepare: (words: readonly string[]) => Promise<readonly string[]> = async (words) => words,
): Promise<void> {
  // The reader of our output may have seen enough (`| head`).
  process.stdout.on('error', () => process.exit());
  try {
    const words = await prepare(process.argv.slice(2));
    const own = ownWords(words);
    if (own.includes('--help') || own.includes('-h'))
      console.log(asCalled(typeof usage === 'string' ? usage : usage()));
    else if (own.includes('--version')) console.log(PACKAGE_VERSION);
    else process.exitCode = await main(words);
  } catch (error) {
    console.error(printableLines(error instanceof UsageError ? asCalled(error.message) : internalErrorText(error)));
    process.exitCode = 2; // not Node's 1, which means that a rule was broken
  }
}

function internalErrorText(error: unknown): string {
  const details = (error instanceof Error && error.stack) || String(error);
  return t`Raft Playground has failed, so there is no verdict. Please report this, with your input:\n${details}`;
}
