// WebKit, the engine of Safari: WebKitGTK's MiniBrowser, driven by W3C WebDriver. It has no headless mode, so it gets a display of
// its own from Xvfb.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { type Driver, VIEWPORT } from './driver.ts';

/** Sends a command of WebDriver, and returns its value. */
type Send = <T>(method: 'GET' | 'POST' | 'DELETE', path: string, body?: object) => Promise<T>;

/** `binary` is the path of MiniBrowser. */
export async function startWebKit(binary: string): Promise<Driver> {
  const home = mkdtempSync(join(tmpdir(), 'webkit-'));
  const port = await freePort();
  const server = startServer(home, port);
  const stop = async () => {
    // The whole group: Xvfb, the server and the browser.
    if (server.pid !== undefined && server.exitCode === null) {
      process.kill(-server.pid);
      await once(server, 'exit');
    }
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    await once(server, 'spawn');
    return driverOn(await startSession(`http://127.0.0.1:${port}`, binary), stop);
  } catch (error) {
    await stop();
    throw error;
  }
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1');
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}

function startServer(home: string, port: number): ChildProcess {
  // WebKitGTK takes `prefers-reduced-motion` from this setting.
  mkdirSync(join(home, 'gtk-3.0'));
  writeFileSync(join(home, 'gtk-3.0', 'settings.ini'), '[Settings]\ngtk-enable-animations=0\n');
  const env = {
    ...process.env,
    GDK_BACKEND: 'x11',
    XDG_CONFIG_HOME: home,
    XDG_CACHE_HOME: home,
    XDG_DATA_HOME: home,
  };
  const display = ['--auto-servernum', '--server-args=-screen 0 1600x1200x24'];
  return spawn('xvfb-run', [...display, 'WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], {
    env,
    stdio: 'ignore',
    detached: true,
  });
}

function sendTo(address: string): Send {
  return async (method, path, body) => {
    const response = await fetch(address + path, { method, ...(body && { body: JSON.stringify(body) }) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKit, ${method} ${path}: ${value.error}. ${value.message}`);
    return value;
  };
}

async function startSession(address: string, binary: string): Promise<Send> {
  const ask = sendTo(address);
  await expect(() => ask('GET', '/status'), 'WebKitWebDriver answers').toPass({ timeout: 60_000 });
  const { sessionId } = await ask<{ sessionId: string }>('POST', '/session', {
    capabilities: {
      alwaysMatch: { timeouts: { script: 150_000 }, 'webkitgtk:browserOptions': { binary, args: ['--automation'] } },
    },
  });
  const send = sendTo(`${address}/session/${sessionId}`);
  const bars = await send<number>('POST', '/execute/sync', { script: 'return outerHeight - innerHeight', args: [] });
  await send('POST', '/window/rect', { width: VIEWPORT.width, height: VIEWPORT.height + bars });
  return send;
}

/** WebDriver's characters for keys. */
const KEY_CODES = { Escape: ['\uE00C'], 'Shift+Tab': ['\uE008', '\uE004'], 'Control+k': ['\uE009', 'k'] };

function driverOn(send: Send, stop: () => Promise<void>): Driver {
  const act = (source: object) => send<void>('POST', '/actions', { actions: [source] });
  return {
    async open(url) {
      await send('POST', '/url', { url: 'about:blank' });
      await send('POST', '/url', { url });
    },
    enterFrame: () => send('POST', '/frame', { id: 0 }),
    evaluate: (inPage, argument) =>
      send('POST', '/execute/sync', { script: `return (${inPage})(${JSON.stringify(argument)})`, args: [] }),
    clickAt: (x, y) =>
      act({
        type: 'pointer',
        id: 'mouse',
        actions: [
          { type: 'pointerMove', x: Math.round(x), y: Math.round(y) },
          { type: 'pointerDown', button: 0 },
          { type: 'pointerUp', button: 0 },
        ],
      }),
    type: (text) =>
      act({
        type: 'key',
        id: 'keyboard',
        actions: [...text].flatMap((value) => [
          { type: 'keyDown', value },
          { type: 'keyUp', value },
        ]),
      }),
    press: (key) =>
      act({
        type: 'key',
        id: 'keyboard',
        actions: [
          ...KEY_CODES[key].map((value) => ({ type: 'keyDown', value })),
          ...KEY_CODES[key].toReversed().map((value) => ({ type: 'keyUp', value })),
        ],
      }),
    screenshot: () => send('GET', '/screenshot'),
    close: () => send<void>('DELETE', '').finally(stop),
  };
}
