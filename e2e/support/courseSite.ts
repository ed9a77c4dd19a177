// A course site that has only what a teacher has uploaded, and homework as one HTML file to put there.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { encodeLink } from '../../src/links/link.ts';
import { studentLink } from '../../src/links/studentLink.ts';
import type { Scenario } from '../../src/model/scenario/scenario.ts';

export interface CourseSite {
  /** Serves a page at exactly this path and query, with or without a last field `embed`. Returns its URL. */
  upload(address: string, html: string): string;
  /** Like `upload`, but `send` writes the page, and may take its time. */
  serve(address: string, send: (response: ServerResponse) => void): string;
  /** The URL of the page after a new login. Like Moodle's, it clears the site's local storage. */
  readonly login: string;
  stop(): void;
}

const LOGIN_PAGE = `<!doctype html><link rel="icon" href="data:,"><h1>Dashboard</h1>
<script>localStorage.clear(); localStorage.setItem('-1234/sUserLogintime', Date.now());</script>`;

export async function startCourseSite(): Promise<CourseSite> {
  const pages = new Map<string, (response: ServerResponse) => void>();
  const server = createServer(({ url = '' }, response) => {
    const send = pages.get(url.replace(/[?&]embed(=1)?$/, ''));
    response.setHeader('Content-Type', 'text/html');
    if (send) send(response);
    else response.writeHead(404).end('Not found');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  function serve(address: string, send: (response: ServerResponse) => void): string {
    pages.set(address, send);
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}${address}`;
  }
  const upload = (address: string, html: string): string => serve(address, (response) => response.end(html));
  return { upload, serve, login: upload('/my', LOGIN_PAGE), stop: () => server.close().closeAllConnections() };
}

/** Returns a page with an iframe for each URL. The first is at the top left. */
export function coursePage(urls: readonly string[], attributes = ''): string {
  const frames = urls.map(
    (url) =>
      `<iframe src="${url.replaceAll('&', '&amp;')}" ${attributes} style="border: 0; width: ${100 / urls.length}%; height: 700px"></iframe>`,
  );
  return `<!doctype html><link rel="icon" href="data:,"><body style="margin: 0">${frames.join('')}`;
}

/** Returns a lesson with two questions, whose right choices are One and Yes. The first question begins with the title. */
export const homework = (title: string): Scenario =>
  builtInScenario(`raft 1
title ${title}
nodes 3
timeout n1
await leader n1
question ${title}: how many servers may crash? {
  choice One
    correct
    because The others are a majority.
  choice Two
    because The last is no majority.
}
reveal
wait 10
question Does n1 lead? {
  choice Yes
    correct
    because It has won.
  choice Not yet
    because Look again.
}
reveal
end
`);

export const homeworkLink = (title: string): string => encodeLink(studentLink(homework(title)));

/** Returns the built `offline.html`, with this link saved in it as Share does. */
export const singleFile = (link = ''): string =>
  readFileSync('dist/offline.html', 'utf8').replace(
    'data-moment=""',
    () => `data-moment="${link.replaceAll('&', '&amp;')}"`,
  );
