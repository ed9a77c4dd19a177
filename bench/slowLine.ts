// Serves a folder as a phone's connection would deliver it. A browser's own throttling leaves out the requests of workers.
import { execFileSync } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { CONTENT_TYPES } from '../src/cli/page/pageServer.ts';

/** Lighthouse's "slow 4G": 1.6 Mbit/s. All responses take turns, a packet at a time. */
const [ROUND_TRIP_MS, BYTES_PER_MS, PACKET_BYTES] = [150, 200, 8000];

export interface Traffic {
  requests: number;
  /** The most finished requests of which each began after the one before had ended. */
  chain: number;
}

export interface SlowLine {
  readonly address: string;
  /** Makes Chromium trust the server. It caches nothing from a server whose certificate it only ignores. */
  readonly trustFlag: string;
  /** Starts a new count, which the server keeps up to date. */
  count(): Readonly<Traffic>;
  close(): void;
}

export async function serveSlowly(folder: string): Promise<SlowLine> {
  // Browsers speak HTTP/2 only over TLS.
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout -';
  const pem = execFileSync('openssl', request.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] });
  const compressed = new Map<string, Buffer>();
  let current: Traffic = { requests: 0, chain: 0 };
  let busyUntil = 0;
  const server = createSecureServer({ key: pem, cert: pem }, async ({ url }, response) => {
    const [traffic, chain] = [current, current.chain + 1];
    const file = join(folder, new URL(url, 'https://localhost').pathname.replace(/\/$/, '/index.html'));
    await sleep(ROUND_TRIP_MS);
    if (!existsSync(file)) return void response.writeHead(404).end();
    const body = compressed.get(file) ?? gzipSync(readFileSync(file));
    compressed.set(file, body);
    const type = CONTENT_TYPES[extname(file)] ?? 'application/octet-stream';
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' });
    traffic.requests += 1;
    for (let sent = 0; sent < body.length && !response.stream.destroyed; sent += PACKET_BYTES) {
      const packet = body.subarray(sent, sent + PACKET_BYTES);
      busyUntil = Math.max(busyUntil, performance.now()) + packet.length / BYTES_PER_MS;
      await sleep(busyUntil - performance.now());
      response.write(packet);
    }
    traffic.chain = Math.max(traffic.chain, chain);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const key = createPublicKey(pem).export({ type: 'spki', format: 'der' });
  return {
    address: `https://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    trustFlag: `--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`,
    count() {
      current = { requests: 0, chain: 0 };
      return current;
    },
    close: () => void server.close(),
  };
}
