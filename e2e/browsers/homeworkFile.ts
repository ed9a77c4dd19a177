// A student does homework in the single HTML file, in each place where a teacher may put that file.
import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { startGradingEngine } from '../../src/cli/grade/localEngine.ts';
import { gradeFiles } from '../../src/homework/grade.ts';
import { gradesJson } from '../../src/homework/gradeTable.ts';
import { readHandIn } from '../../src/homework/handIn.ts';
import {
  type CourseSite,
  coursePage,
  homework,
  homeworkLink,
  singleFile,
  startCourseSite,
} from '../support/courseSite.ts';
import type { Visitor } from './visitor.ts';

interface Place {
  readonly name: string;
  /** The file's path and query on the course site. Without it, the file is on a disk. */
  readonly address?: string;
  /** The host name of the page that frames the file, and what that page adds to the file's URL and to the iframe. */
  readonly frame?: { readonly host: string; readonly query: string; readonly attributes?: string };
  /** The browser that tries this place in the sample. */
  readonly sampledIn?: string;
}

const PLACES: readonly Place[] = [
  { name: 'on a disk' },
  { name: 'behind a query', address: '/get?file=%2Fa%20b&token=x~y', sampledIn: 'Chromium' },
  {
    name: 'in a frame like Moodle’s',
    address: '/pluginfile.php/7/mod_resource/content/1/My%20lesson.html',
    frame: { host: '127.0.0.1', query: '?embed=1' },
    sampledIn: 'Firefox',
  },
  { name: 'in a frame of another site', address: '/zh-Hans/lesson-terms', frame: { host: 'localhost', query: '' } },
  {
    name: 'in a sandbox that allows homework',
    address: '/index.html',
    frame: {
      host: 'localhost',
      query: '?embed',
      attributes: 'sandbox="allow-scripts allow-same-origin allow-forms allow-downloads"',
    },
  },
];

/** Returns the file's URL. */
function putFile(site: CourseSite, { name, address }: Place): string {
  const html = singleFile(homeworkLink(name));
  if (address) return site.upload(address, html);
  const path = test.info().outputPath('lesson.html');
  writeFileSync(path, html);
  return pathToFileURL(path).href;
}

async function reload({ driver }: Visitor): Promise<void> {
  await driver.evaluate(() => {
    document.body.id = 'old';
    setTimeout(() => location.reload());
  }, null);
  // No script runs between two documents.
  await expect.poll(() => driver.evaluate(() => document.body.id, null).catch(() => 'old')).toBe('');
}

/** Returns the text of the student's file, which goes into the page in place of a download. */
async function handIn({ driver, click, sees, texts }: Visitor): Promise<string> {
  await click('button', 'Hand in');
  await click('.hand-in input');
  await driver.type('ada');
  await driver.evaluate(() => {
    const output = document.head.appendChild(document.createElement('output'));
    HTMLAnchorElement.prototype.click = async function () {
      output.append(await (await fetch(this.href)).text());
    };
  }, null);
  await click('button', 'Save the file');
  await sees('head > output', 'checksum');
  return (await texts('head > output')).join('');
}

/** Returns the link to the moment shown: Share's, or in an embed the one to the full page. */
async function linkToMoment({ driver, shared, click }: Visitor, { frame }: Place): Promise<string> {
  if (frame?.query)
    return driver.evaluate(() => {
      const anchor = document.querySelector('.whole-page') as HTMLAnchorElement;
      anchor.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
      return anchor.href;
    }, null);
  const { link } = await shared();
  await click('dialog button', 'Close');
  return link;
}

async function doHomework(visitor: Visitor, site: CourseSite, place: Place): Promise<void> {
  const { driver, open, click, sees } = visitor;
  const { name, frame } = place;
  const url = putFile(site, place);
  if (frame) {
    const course = site.upload('/course', coursePage([url + frame.query], frame.attributes));
    await open(course.replace('127.0.0.1', frame.host), 'iframe');
    await driver.enterFrame();
  } else await open(url);
  await click('button', 'Two');
  await sees('.lesson', 'The last is no majority');
  await click('.lesson-forward');
  await sees('.lesson-text', 'Does n1 lead?');

  await reload(visitor);
  await sees('.lesson-text', 'Does n1 lead?');
  const link = await linkToMoment(visitor, place);
  await click('button', 'Yes');
  await sees('.lesson', 'It has won.');
  await click('.lesson-forward');
  const files = [{ file: 'ada.json', read: readHandIn(Buffer.from(await handIn(visitor))) }];
  const grades = await gradeFiles(
    { kind: 'lesson', scenario: homework(name) },
    files,
    await startGradingEngine('lesson'),
  );
  expect(gradesJson(grades).students).toMatchObject([{ name: 'ada', results: ['wrong', 'right'] }]);

  // Only the embed's arrow, which is the student's own way, has the host's query.
  expect(link.split('#')[0]).toBe(frame?.query ? url : url.split('?')[0]);
  await open(url + new URL(link).hash);
  await sees('.lesson', 'Does n1 lead?');
}

/** The student logs in again between two visits, and once more while the lesson is open. */
async function doHomeworkAcrossLogins(visitor: Visitor, site: CourseSite): Promise<void> {
  const { driver, open, click, sees } = visitor;
  const url = site.upload('/pluginfile.php/7/lesson.html', singleFile(homeworkLink('Logins')));
  const course = site.upload('/course', coursePage([`${url}?embed=1`]));
  async function openLesson(): Promise<void> {
    await open(course, 'iframe');
    await driver.enterFrame();
  }
  await openLesson();
  await click('button', 'Two');
  await sees('.lesson', 'The last is no majority');

  await open(site.login, 'h1');
  await driver.evaluate(() => sessionStorage.clear(), null);
  await openLesson();
  await sees('.lesson', 'You answered “Two”');
  await click('button', 'One');
  await sees('.lesson', 'Your first answer was wrong');
  await click('.lesson-forward');
  await click('button', 'Yes');
  await sees('.lesson', 'It has won.');

  await driver.evaluate(
    (src) =>
      new Promise<null>((resolve) => {
        const frame = Object.assign(parent.document.createElement('iframe'), { src, hidden: true });
        frame.onload = () => resolve(null);
        parent.document.body.append(frame);
      }),
    site.login,
  );
  await click('.lesson-forward');
  expect(JSON.parse(await handIn(visitor)).answers).toMatchObject([{ choice: 2 }, { choice: 1 }]);
}

export type Check = readonly [title: string, steps: (visitor: Visitor) => Promise<void>];

export function onCourseSite(title: string, steps: (visitor: Visitor, site: CourseSite) => Promise<void>): Check {
  return [
    title,
    async (visitor) => {
      const site = await startCourseSite();
      await steps(visitor, site).finally(site.stop);
    },
  ];
}

/** Returns the title and the steps of each test for this browser. */
export function homeworkFileChecks(browser: string): Check[] {
  const places = byBreadth({ sample: PLACES.filter(({ sampledIn }) => sampledIn === browser), full: PLACES });
  const logins = onCourseSite('homework as one file keeps its answers across logins', doHomeworkAcrossLogins);
  return [
    ...places.map((place) =>
      onCourseSite(`homework as one file survives a reload and gets its grade, ${place.name}`, (visitor, site) =>
        doHomework(visitor, site, place),
      ),
    ),
    logins,
  ];
}
