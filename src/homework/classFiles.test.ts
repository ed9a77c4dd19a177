import { strToU8, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { addFiles, bytesToRead, readClassFile, submitterOf } from './classFiles.ts';
import { studentFile } from './homework.fixture.ts';

const ADA = strToU8(studentFile('Ada'));
const summary = (bytes: Uint8Array) =>
  readClassFile('z', bytes).map(({ file, read }) => `${file}: ${read.ok ? read.handIn.name : read.message}`);

/** Returns a copy of the archive in which a field of the first entry has another value. */
function patched(zip: Uint8Array, offset: number, value: number) {
  const copy = Buffer.from(zip);
  copy.writeUInt32LE(value, copy.indexOf('PK\x01\x02') + offset);
  return copy;
}

it.each([0, 6] as const)('reads an archive of level %i, in which a bad file stops no other', (level) => {
  const files = {
    'class/': new Uint8Array(0),
    'class\\李.json': ADA,
    '__MACOSX/class/a.json': ADA,
    './b.json': [ADA, { extra: { 7: ADA }, comment: 'late' }] as never,
    full: strToU8(studentFile('Bob').padEnd(1_000_000)),
    video: new Uint8Array(1_000_001),
    'own.zip': zipSync({ a: ADA }),
  };
  expect(summary(Buffer.concat([zipSync(files, { level }), Buffer.from('a comment')]))).toEqual([
    'z/class/李.json: Ada',
    'z/./b.json: Ada',
    'z/full: Bob',
    expect.stringMatching(/^z\/video: .*too large/),
    expect.stringMatching(/^z\/own.zip: .*unpack it first/),
  ]);
});

it('reads the sizes and offsets of zip64', () => {
  const plain = Buffer.from(zipSync({ a: [ADA, { extra: { 2: new Uint8Array(24) } }] }));
  const [entry, end] = [plain.indexOf('PK\x01\x02'), plain.length - 22];
  plain.writeUInt16LE(1, entry + 47); // the id of zip64's extra field, which fflate refuses to write
  for (const [i, field] of [24, 20, 42].entries()) {
    plain.copy(plain, entry + 51 + 8 * i, entry + field, entry + field + 4);
    plain.writeUInt32LE(0xffffffff, entry + field);
  }
  const end64 = Buffer.alloc(76);
  for (const [at, value] of [
    [32, 1],
    [48, entry],
    [56, 0x07064b50],
    [64, end],
  ] as const)
    end64.writeUInt32LE(value, at);
  expect(summary(Buffer.concat([plain.subarray(0, end), end64, plain.subarray(end).fill(0xff, 8, 20)]))).toEqual([
    'z/a: Ada',
  ]);
});

const ZIP = zipSync({ a: ADA, b: ADA });

it.each([
  ['less than it has', patched(ZIP, 24, ADA.length - 1)],
  ['more than it has', patched(ZIP, 24, ADA.length + 1)],
  ['a password', patched(ZIP, 8, 0x80001)],
])('refuses a file that states %s', (_, zip) => {
  expect(summary(zip)).toEqual([expect.stringMatching(/^z\/a: .*encrypted or damaged/), 'z/b: Ada']);
});

/** An archive that states this size for each of its empty files. */
function stating(count: number, size: number) {
  const zip = Buffer.from(
    zipSync(Object.fromEntries(Array.from({ length: count }, (_, i) => [i, new Uint8Array(0)])), { level: 0 }),
  );
  for (let at = zip.indexOf('PK\x01\x02'); at > 0; at = zip.indexOf('PK\x01\x02', at + 46))
    zip.writeUInt32LE(size, at + 24);
  return zip;
}

it.each([
  [ZIP.subarray(0, -1), /cut off/],
  [patched(ZIP, 0, 0), /cut off/],
  [zipSync({}), /empty archive/],
  [zipSync({ '[Content_Types].xml': ADA, a: ADA }), /office document/],
  [stating(101, 1_000_000), /100 MB/],
  [stating(10_001, 0), /10,000 files/],
])('refuses archive %# as a whole', (zip, message) => {
  expect(summary(zip)).toEqual([expect.stringMatching(message)]);
});

it('reads an archive at its limit, and doesn’t count what it doesn’t unpack', () => {
  expect([stating(100, 1_000_000), stating(101, 1_000_001)].map((zip) => summary(zip).length)).toEqual([100, 101]);
  expect([ZIP, ADA, strToU8('PK\tis'), strToU8('QK\x03')].map(bytesToRead)).toEqual([
    100_000_001, 1_000_001, 1_000_001, 1_000_001,
  ]);
});

it.each([
  ['z.zip/doejo_1001_5001_a.json', 'Canvas 1001'],
  ['cs_101_2030_fall\\doe_jo_LATE_1001_5001_a_1_2_.json', 'Canvas 1001'],
  ['eve_1001_5001_x_7_assignsubmission_file_a.json', 'Canvas 1001'],
  ['z/Jo Doe 2_2001_assignsubmission_file/x_7_8_a.json', 'Moodle 2001'],
  ['李_2001_assignsubmission_file_x_7_8_a.json', 'Moodle 2001'],
  ['anon_12345_5001_a.json', null],
  ['LATE_anon_ab1Cd_5001_7_a.json', null],
  ['cs_101_2030_fall/a.json', null],
  ['week_4_a.json', null],
])('finds who has handed in %s', (path, expected) => {
  const found = submitterOf(path);
  expect(found && `${found.platform} ${found.id}`).toBe(expected);
});

it('added files join the earlier ones, and only the same file replaces one', () => {
  const fileOf = (file: string, text: string) => readClassFile(file, strToU8(text));
  const [ada, cut] = [fileOf('class/a', studentFile('Ada')), fileOf('b', '{')];
  const others = [
    ['class/a', studentFile('Ada', { answers: [] })],
    ['class/a', '{'],
    ['other/a', studentFile('Ada')],
    ['s/a', studentFile('Ada')],
  ] as const;
  for (const [file, text] of others) expect(addFiles([...ada, ...cut], fileOf(file, text))).toHaveLength(3);
  for (const again of ['a', 'class/a', 'all/class/a'].map((file) => fileOf(file, studentFile('Ada'))))
    expect(addFiles([...ada, ...cut], [...again, ...cut])).toEqual([...again, ...cut]);
  expect(addFiles([...ada, ...cut], fileOf('b', studentFile('Bob')))).toMatchObject([
    { file: 'class/a' },
    { read: { ok: true } },
  ]);
});
