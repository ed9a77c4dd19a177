// Text that sticks to the end of a link doesn't change what the link opens.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { drawn } from '../content/drawings.ts';
import { decodeLink } from './link.ts';
import { encodeBreakpoints } from './linkBreakpoints.ts';
import { compressText, linkChecksum } from './packing.ts';
import { questionIdOfLink } from './questionLink.ts';
import { decodeSheetLink, encodeSheetLink } from './sheetLink.ts';

/** Returns null if the link is refused. */
function opened(link: string) {
  const decoded = questionIdOfLink(`#${link}`) ?? decodeSheetLink(`#${link}`) ?? decodeLink(`#${link}`);
  return typeof decoded === 'string' || decoded.ok ? decoded : null;
}

const TEXT = 'raft 1\nnote 谁会赢，n1?\n';
const PLAIN = `v=1&k=${linkChecksum(TEXT)}&t=${encodeURIComponent(TEXT)}`;
const PACKED = `v=1&at=9.202&k=${linkChecksum(TEXT)}&s=${compressText(TEXT)}`;
const LOGS = encodeSheetLink({ kind: 'draw', drawing: drawn('1 2 | 1 13') });

/** Each field that can come last does so once. */
const LINKS = [
  PLAIN,
  PACKED,
  LOGS,
  encodeSheetLink({ kind: 'exam', drawing: drawn('1 2 | ?') }),
  ...['q=why-terms', 'task=2', 'practice=4711', 'p=figure-8', 'chart=measure-reads'].map((field) => `v=1&${field}`),
  ...['runs=500', 'measure=read', 'dot=3.17'].map((field) => `v=1&chart=measure-reads&${field}`),
  ...[
    'at=9.202',
    'stop=12',
    'fv=1&f=0123456789abcdef',
    'tab=logs',
    'open=step,script',
    'speed=0.05',
    'sel=why137.0-n1%3En3@990.2*1',
    'follow=the_0020sea',
    `bp=${encodeBreakpoints([{ text: 'leader', isOn: true }])}`,
    'lang=zh',
  ].map((field) => `v=1&p=figure-8&${field}`),
];

const SUFFIXES = [
  '，你看看',
  '你看看n1',
  '。3个节点',
  '?utm_source=x',
  '?s=20&t=abc&at=1000l3&nonstop=3',
  ').Look',
  '👍',
  '，https://example.org/#v=1&p=terms&at=1.1',
];

it.each(LINKS)('%s opens the same with text at its end, also as a browser encodes it', (link) => {
  expect(opened(link)).not.toBeNull();
  for (const suffix of [...SUFFIXES, ...SUFFIXES.map(encodeURI)])
    expect(opened(link + suffix), suffix).toEqual(opened(link));
});

it('ignores any text after a character that is foreign to links', async () => {
  const start = fc.constantFrom(...'，。你）?!)"');
  const rest = fc.oneof(fc.string(), fc.string({ unit: 'grapheme' }));
  await fc.assert(
    fc.property(fc.constantFrom(...LINKS), start, rest, (link, start, rest) => {
      expect(opened(link + encodeURI(start + rest))).toEqual(opened(link));
    }),
    { seed: 1, numRuns: 300 },
  );
});

it('never opens another text if a link was cut off before the suffix', () => {
  for (const link of [PLAIN, PACKED, LOGS])
    for (let end = link.lastIndexOf('=') + 1; end < link.length; end++)
      expect([null, opened(link)]).toContainEqual(opened(`${link.slice(0, end)}，你看看`));
});

it.each([
  'v=1&p=terms&at=9.4,213',
  'v=1&p=terms&at=9.202%203个',
  'v=1&p=terms&at=9.2O2',
  'v=1&at=9.2，02&p=terms',
  'v=1&p=terms&sel=n1%3',
  `${LOGS}+14`,
  `${LOGS}|1`,
  `${PLAIN}heal`,
])('refuses %s, where the rest may belong to the link', (link) => expect(opened(link)).toBeNull());

it.each(['?', '#', ';', ',', '/?', '&?', '？', encodeURI('＆'), '?s=20&t=abc&'])('opens a moment after %s', (typo) => {
  for (const moment of [
    'stop=3',
    'at=9.202',
    'at=9.202&tab=logs',
    'at=9.202&t=by+hand%0A@5+crash+n1',
    'stop=3，你看看',
  ])
    for (const link of ['v=1&p=terms', 'v=1&p=terms&speed=0.05']) {
      expect(opened(`${link}&${moment}`)).not.toBeNull();
      expect(opened(link + typo + moment), link + moment).toEqual(opened(`${link}&${moment}`));
    }
});

it('opens a moment after a text, but takes none from within it, and keeps a link’s own fields', () => {
  for (const link of [PLAIN, 'v=1&t=raft+1%0Aheal'])
    expect(opened(`${link}?at=9.202`)).toEqual(opened(`${link}&at=9.202`));
  for (const note of ['Look+at=1.2', 'https://example.org/?at=1.2'])
    expect(opened(`v=1&t=raft+1%0Anote+${note}`)).toMatchObject({ link: { cursor: null } });
  expect(opened(`${PACKED}?stop=3`)).toEqual(opened(PACKED));
  expect(opened('v=1&p=terms?stop=3&p=leases')).toEqual(opened('v=1&p=terms&stop=3'));
  expect(opened('v=1&p=terms?at=9')).toBeNull();
});

it('leaves a query in a typed scenario to the scenario, on any of its lines', async () => {
  const query = fc.constantFrom('?at=5', '#at=1.2', '?stop=3', '?page=2;at=7.8', '?a=b,stop=1');
  const line = fc.tuple(fc.constantFrom('call c1 put url "/api$"', 'note See /api$', 'heal # /api$'), query);
  const lines = fc.array(fc.oneof(fc.constant(['await answered', '']), line), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(lines, fc.constantFrom('', ').', '%0Aheal?at=9.202'), (all, end) => {
      const text = ['raft 1', ...all.map(([words = '', added = '']) => words.replace('$', added))].join('\n');
      const decoded = opened(`v=1&t=${text.replaceAll(' ', '+').replaceAll('\n', '%0A')}${end}`);
      const cursor = end.includes('at=') ? { step: 9, tick: 202 } : null;
      expect(decoded).toMatchObject({ link: { text: expect.stringContaining(text), cursor } });
      expect(decoded).not.toHaveProperty('link.stop');
    }),
    { numRuns: 40 },
  );
});

it('opens the longest link of many fields, and refuses one that was encoded over and over', LONG, () => {
  const fields = (name: string) => `&${name}=1`.repeat(45_000);
  expect(opened(`v=1&p=terms${fields('a')}?stop=3${fields('b')}`)).toMatchObject({ link: { stop: 3 } });
  expect(opened(`v=1&p=terms${'&t=x?a=b)'.repeat(40_000)}`)).not.toBeNull();
  expect(opened(`v%${'25'.repeat(150_000)}3D1`)).toBeNull();
});

it('finds a stop before a word', () => {
  expect(opened('v=1&p=terms&stop=2look')).toMatchObject({ link: { stop: 2 } });
});

it('shortens a text without a checksum only if it can’t be read otherwise', () => {
  for (const link of ['v=1&t=raft+1%0Aheal', 'v=1&logs=1+2|1+3'])
    for (const suffix of ['，你看看', '?utm_source=x']) expect(opened(link + suffix)).toEqual(opened(link));
  for (const text of ['raft 1\nnote 好，你看看', 'raft 1\nnote See example.org/?a=b', 'raft 1\nheal，crash n1'])
    expect(opened(`v=1&t=${encodeURI(text)}&at=1.2`)).toMatchObject({ link: { text, cursor: { step: 1 } } });
});
