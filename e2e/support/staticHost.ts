// Serves the build as the common hosts of static files do. Sources: github.com/slorber/trailing-slash-guide, and
// developers.cloudflare.com/pages/configuration/serving-pages.
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

const DIST = join(import.meta.dirname, '../..', 'dist');
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
};

const withoutHtml = (path: string): string => path.replace(/(index)?\.html$/, '');
const withSlash = (path: string): string => path.replace(/\/en$/, '/en/');

/** The path to which each host redirects that of a page. */
export const HOSTS = {
  'GitHub Pages': withSlash,
  'Cloudflare Pages': (path) => withSlash(withoutHtml(path)),
  Netlify: (path) => (/[A-Z]/.test(path) ? withoutHtml(path.toLowerCase()) : withSlash(path)),
  Vercel: (path) => withoutHtml(path).replace(/\/en\/$/, '/en'),
} satisfies Record<string, (path: string) => string>;

export interface StaticHost {
  /** A name other than localhost, where the page starts no service worker. */
  readonly origin: string;
  name: keyof typeof HOSTS;
  /** The number of the build in each folder. Two builds share no asset. */
  readonly builds: Record<string, number>;
  editWorker: (code: string) => string;
  /** What goes wrong with every request. A number is the status of an error page. */
  fault: 'never answers' | 'stalls in mid-response' | 'hangs up in mid-response' | number | null;
  /** Limits the fault to the paths that match. */
  faultyPaths: RegExp;
  /** The paths of all requests so far. */
  readonly requests: string[];
  stop(): void;
}

export async function startHost(): Promise<StaticHost> {
  const paths = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter((path) => extname(path) !== '');
  const files = new Map(paths.map((path) => [path.replaceAll('\\', '/').toLowerCase(), path]));
  const hashed = /-[\w-]{8}\.(?:js|json|css)\b/g;
  const hashes = new Set(readdirSync(join(DIST, 'assets')).join(' ').match(hashed));

  function contentOf(file: string, build: number | undefined): Buffer | string {
    const bytes = readFileSync(join(DIST, file));
    if (!/\.(html|js)$/.test(file)) return bytes;
    const text = `${bytes}`.replace(hashed, (end) => (hashes.has(end) ? `.build${build}${end}` : end));
    return file === 'serviceWorker.js' ? host.editWorker(text.replace('VERSION = "', `$&${build}`)) : text;
  }

  function answer({ pathname, search }: URL, response: ServerResponse): ServerResponse {
    const moved = /\.(?!html)\w+$/.test(pathname) ? pathname : HOSTS[host.name](pathname);
    if (moved !== pathname) return response.writeHead(307, { location: moved + search }).end();
    const folder = Object.keys(host.builds).findLast((one) => pathname.startsWith(one)) ?? '/';
    const build = host.builds[folder];
    const path = pathname.slice(folder.length).replace(`.build${build}`, '').toLowerCase();
    const [file = '404.html'] = ['', '.html', 'index.html', '/index.html'].flatMap(
      (end) => files.get(path + end) ?? [],
    );
    return response
      .writeHead(file === '404.html' ? 404 : 200, {
        'content-type': TYPES[extname(file)] ?? 'application/octet-stream',
        'cache-control': host.name === 'GitHub Pages' ? 'max-age=600' : 'no-cache',
      })
      .end(contentOf(file, build));
  }

  const server = createServer(({ url = '' }, response) => {
    host.requests.push(url);
    const fault = host.faultyPaths.test(url) ? host.fault : null;
    if (fault === null) answer(new URL(url, host.origin), response);
    else if (typeof fault === 'number') response.writeHead(fault, { 'content-type': 'text/html' }).end('Try later');
    else if (fault !== 'never answers') {
      response.writeHead(200, { 'content-type': TYPES[extname(url.replace(/\?.*/, ''))] ?? 'text/html' });
      response.write(' '.repeat(1400), () => fault === 'hangs up in mid-response' && response.destroy());
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const host: StaticHost = {
    origin: `http://raft.localhost:${(server.address() as AddressInfo).port}`,
    name: 'GitHub Pages',
    builds: { '/': 1 },
    editWorker: (code) => code,
    fault: null,
    faultyPaths: /./,
    requests: [],
    stop: () => server.close().closeAllConnections(),
  };
  return host;
}
