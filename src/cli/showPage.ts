// What `serve` and `open` share: their options, and starting the server and the browser.
import { spawn, spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { currentLanguage, t } from '../translations/translate.ts';
import { isInRepository, packageFile } from './packageFile.ts';
import { type Shown, servePage } from './pageServer.ts';
import { UsageError } from './program.ts';

/** A browser keeps saved work for each port apart, so the default never changes. */
export const FIRST_PORT = 5173;

export interface PageArguments {
  readonly names: readonly string[];
  readonly port: number;
  /** Whether to start a browser; null: the user hasn't said. */
  readonly opensBrowser: boolean | null;
}

/** Throws a UsageError. */
export function readPageArguments(words: readonly string[], usage: string): PageArguments {
  try {
    const { values, positionals } = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: {
        port: { type: 'string', default: `${FIRST_PORT}` },
        open: { type: 'boolean' },
        'no-open': { type: 'boolean' },
      },
    });
    if (!/^\d+$/.test(values.port) || Number(values.port) > 65_535)
      throw new Error(t`--port needs a number from 0 to 65535, not ${values.port}.`);
    const opensBrowser = values['no-open'] ? false : (values.open ?? null);
    return { names: positionals, port: Number(values.port), opensBrowser };
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\n\n${usage}`);
  }
}

/** Starts the server, which keeps the program running, and prints its address. */
export async function showPage(shown: Shown | null, firstPort: number, opensBrowser: boolean): Promise<void> {
  const { port, address: served } = await servePage(packageFile('dist/page'), firstPort, shown);
  // Only `record` and `run` get here in another language. They show a recording, whose address already has a `?`.
  const address = currentLanguage() === 'en' ? served : `${served}&lang=${currentLanguage()}`;
  if (firstPort !== 0 && port !== firstPort) console.log(t`Port ${firstPort} is taken.`);
  console.log(t`Raft Playground is at ${address}\nCtrl+C stops it.`);
  if (opensBrowser) startBrowser(address);
}

/** Opens a recording in the browser. The package has the page ready. A clone builds it from the sources as they are now. */
export async function showRecording(shown: Shown, firstPort: number): Promise<void> {
  if (isInRepository()) {
    console.error(t`Building the page ...`);
    const { status } = spawnSync(process.execPath, [packageFile('scripts/pack.mjs')], { stdio: ['ignore', 2, 2] });
    if (status !== 0)
      throw new UsageError(t`The page can’t be built. Run “npm start”, and drop the trace on the page.`);
  }
  await showPage(shown, firstPort, true);
}

/** The program that hands an address to the user's browser. None is a shell, for which `&` in a link would start a command. */
function opener(): readonly [string, ...string[]] {
  if (process.platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler'];
  return [process.platform === 'darwin' ? 'open' : 'xdg-open'];
}

function startBrowser(address: string): void {
  const [program, ...words] = opener();
  const tell = () => console.error(t`No browser could be started. Open the address yourself.`);
  // Detached, so that Ctrl+C doesn't close the browser.
  const child = spawn(program, [...words, address], { stdio: 'ignore', detached: true });
  child.on('error', tell).on('exit', (status) => status && tell());
  child.unref();
}
