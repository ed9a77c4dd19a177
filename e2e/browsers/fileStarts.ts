// The single HTML file arrives, unpacks its code and starts its workers, in each place from which it can be opened.
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import * as fc from 'fast-check';
import { byBreadth } from '../../scripts/suites.ts';
import { packCode, SEGMENT_CLASS, unpackCode } from '../../src/ui/firstVisit/packedCode.ts';
import { type CourseSite, coursePage, singleFile } from '../support/courseSite.ts';
import { momentAfter } from '../support/engine.ts';
import { type Check, onCourseSite } from './homeworkFile.ts';
import type { Visitor } from './visitor.ts';

interface Place {
  readonly name: string;
  readonly isOnDisk?: true;
  /** What the page around the file adds to its URL and to the iframe. */
  readonly frame?: { readonly query: string; readonly attributes?: string };
}

const DISK: Place = { name: 'from a disk', isOnDisk: true };
const SERVER: Place = { name: 'from a server' };
const EMBED: Place = { name: 'in a frame with ?embed=1', frame: { query: '?embed=1' } };
const SANDBOX: Place = {
  name: 'in a sandboxed frame without an origin',
  frame: { query: '', attributes: 'sandbox="allow-scripts"' },
};

const CALLED = momentAfter('raft 1\nseed 3\nawait leader\ncall c1 put x 1\n', 'leader', 'commit');
const JOB_CODE = `function map(name, text, emit) { for (const word of text.split(' ')) emit(word, '1'); }
function reduce(key, values) { return values.length; }`;
const JOB = `raft 1\njob custom ${JSON.stringify(JOB_CODE)}  input text "to be or not to be"  splits 1  reduces 1\n`;

async function openFile({ driver, open }: Visitor, site: CourseSite, place: Place, html: string): Promise<void> {
  if (place.isOnDisk) {
    const path = test.info().outputPath('lesson.html');
    writeFileSync(path, html);
    return open(pathToFileURL(path).href, 'body');
  }
  const url = site.upload('/lesson.html', html);
  if (!place.frame) return open(url, 'body');
  await open(site.upload('/course', coursePage([url + place.frame.query], place.frame.attributes)), 'iframe');
  await driver.enterFrame();
}

async function startEngine(visitor: Visitor, site: CourseSite, place: Place): Promise<void> {
  await openFile(visitor, site, place, singleFile(CALLED.link.slice(1)));
  await visitor.sees(`#root[data-step="${CALLED.step}"] [data-role="leader"]`, '');
  expect(await visitor.texts('progress, [data-start-failure]')).toEqual([]);
  // An embed has no Share.
  if (place !== EMBED) expect((await visitor.shared()).fingerprint).toBe(CALLED.fingerprint);
}

/** The job's code runs in the sandbox's worker, and the exercise's in the pool's. Both need WebAssembly. */
async function startLaterWorkers(visitor: Visitor, site: CourseSite, place: Place): Promise<void> {
  const { driver, click, sees, texts } = visitor;
  await openFile(visitor, site, place, singleFile(`v=1&t=${encodeURIComponent(JOB)}`));
  await click('button', 'Run this code in the sandbox');
  await expect.poll(() => texts('[aria-label="Own code"]')).toEqual([]);
  await click('nav :is(a, button)', 'Build');
  await click('.task .code-editor');
  await driver.type('\nreturn Math.floor(servers / 2) + 1;');
  await click('button', 'Run the tests');
  await sees('.task', 'Your code passes 4 cases, all small inputs and 1 lab test.');
}

async function openCutFile(visitor: Visitor, site: CourseSite, place: Place): Promise<void> {
  const html = singleFile();
  await openFile(visitor, site, place, html.slice(0, html.length / 2));
  await visitor.sees('[role="alert"]:not([hidden])', /hasn’t started.*cut off/);
  expect(await visitor.texts('#root *')).toEqual([]);
}

/** Asks for `/painted` when the browser has painted some content. The file's policy would refuse it. */
const PAINT_WATCHER = `<script>new PerformanceObserver((list) => {
  if (list.getEntriesByName('first-contentful-paint').length) fetch('/painted');
}).observe({ type: 'paint' })</script>`;

/** The server holds back the rest of the file until the beginning is painted. */
async function paintFirstKilobytes({ open }: Visitor, site: CourseSite): Promise<void> {
  const html = singleFile().replace(/<meta http-equiv.*?>/, PAINT_WATCHER);
  const url = site.serve('/lesson.html', (response) => {
    response.write(html.slice(0, 12_000));
    site.serve('/painted', (reply) => {
      reply.end();
      response.end(html.slice(12_000));
    });
  });
  await open(url);
}

const PIECES = [
  '</script',
  '</ScRiPt>',
  '<script>',
  '<!--',
  '-->',
  ...'<>/"\\&\r\n\0\u0085\u2028\u2029\ufeff😀é任a',
  '\r\n',
];

/** The segments are so short that their borders divide every kind of piece. */
async function unpackRandomTexts({ driver }: Visitor): Promise<void> {
  const text = fc.string({ unit: fc.constantFrom(...PIECES, '\ud83d', '\ude00'), maxLength: 30, size: 'max' });
  const cases = await fc.sample(fc.tuple(text, fc.integer({ min: 1, max: 40 })), { seed: 1, numRuns: 300 });
  const files = cases.map(([code, segmentChars]) => Buffer.from(packCode(code, segmentChars).join('\n')).toString());
  await driver.open('about:blank');
  const parsed = await driver.evaluate(
    ({ files, name }) =>
      files.map((file) =>
        Array.from(
          new DOMParser().parseFromString(file, 'text/html').getElementsByClassName(name),
          (segment) => segment.textContent,
        ),
      ),
    { files, name: SEGMENT_CLASS },
  );
  const codes = cases.map(([code]) => code);
  expect(codes.map((code, index) => unpackCode(parsed[index] ?? [], code.length))).toEqual(codes);
}

/** The place in which each browser starts the later workers and opens a cut file, in the sample. */
const SAMPLED_PLACES: Readonly<Record<string, Place>> = { Chromium: DISK, Firefox: SANDBOX, WebKit: SERVER };

/** Returns the title and the steps of each test for this browser. */
export function fileStartChecks(browser: string): Check[] {
  const checksIn = (places: readonly Place[], title: string, steps: typeof startEngine): Check[] =>
    places.map((place) => onCourseSite(`${title} ${place.name}`, (visitor, site) => steps(visitor, site, place)));
  const full = [DISK, SERVER, SANDBOX];
  const places = byBreadth({ sample: full.filter((place) => place === SAMPLED_PLACES[browser]), full });
  return [
    ...checksIn([...full, EMBED], 'the single file starts at its moment', startEngine),
    ...checksIn(places, 'the single file runs a job and an exercise', startLaterWorkers),
    ...checksIn(places, 'half of the single file says that it was cut off', openCutFile),
    onCourseSite('the single file paints its first kilobytes before the rest arrives', paintFirstKilobytes),
    ['packed texts come out of the HTML parser as they went in', unpackRandomTexts],
  ];
}
