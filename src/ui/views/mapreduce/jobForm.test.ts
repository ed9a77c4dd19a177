import { describe, expect, it } from 'vitest';
import { DEFAULT_JOB, JOB_LIMITS } from '../../../model/jobs/mapreduce.ts';
import { parse } from '../../../scenario/parse.ts';
import { print } from '../../../scenario/print.ts';
import { joinDocuments, pastedText, readInputFiles } from './inputFiles.ts';
import {
  DEFAULT_JOB_DRAFT,
  fitsIntoScenario,
  inputSizeError,
  type JobDraft,
  jobCodeError,
  parseJobDraft,
  withSpeedFor,
} from './jobDraft.ts';

const read = (draft: Partial<JobDraft>) => parseJobDraft({ ...DEFAULT_JOB_DRAFT, ...draft });

function scenario(draft: Partial<JobDraft>) {
  const result = read(draft);
  if (!result.ok) throw new Error(JSON.stringify(result.errors));
  return result.scenario;
}

const errors = (draft: Partial<JobDraft>) => {
  const result = read(draft);
  return result.ok ? {} : result.errors;
};

describe('the form of a job', () => {
  it('becomes a scenario that reads back as it was', () => {
    for (const draft of [
      {},
      { name: 'grep', pattern: 'white whale' },
      { name: 'custom' },
      { source: 'numbers', coordinator: 'push', backups: true },
      { source: 'own', own: pastedText('to be\nor not to be\n') },
      { coordinator: 'replicated' },
    ] as const) {
      const made = scenario(draft);
      const again = parse(print(made));
      expect(again.ok && again.scenario.setup).toEqual(made.setup);
    }
  });

  it('gives the largest map task 400 ms, unless a reduce task would then be too slow', () => {
    const speed = (map: number, reduce: number) => withSpeedFor(scenario({}), { map, reduce }).setup.job?.speed;
    expect([speed(40_000, 10), speed(40_000, 800_000), speed(0, 0)]).toEqual([100, 1000, JOB_LIMITS.speed[0]]);
  });

  it('divides a single short text into named documents, but only for an index', () => {
    const input = (text: string, name: JobDraft['name'] = 'index') =>
      scenario({ name, source: 'own', own: pastedText(text) }).setup.job?.input;
    expect(input('a cat\na dog\n')).toMatchObject({ text: '\fline-1\na cat\n\fline-2\na dog\n' });
    expect(input('a\nb\n \n\nc')).toMatchObject({ text: '\fparagraph-1\na\nb\n\fparagraph-2\nc\n' });
    expect(input('a\n'.repeat(10))).toMatchObject({ text: expect.stringMatching(/^\fline-01\n.*\fline-10\na\n$/s) });
    for (const text of ['one line\n', '\fa.txt\na\nb\n\fb.txt\nc\n', 'a\n'.repeat(9000)])
      expect(input(text)).toEqual({ kind: 'text', text });
    expect(input('a\nb', 'grep')).toMatchObject({ text: 'a\nb' });
  });

  it('puts a short text into the scenario, and hands a long one over beside it', () => {
    const short = pastedText('a whale\n');
    const long = { ...pastedText('a whale\n'.repeat(5000)), name: 'whales.txt' };
    expect([fitsIntoScenario(short), fitsIntoScenario(long)]).toEqual([true, false]);
    expect(scenario({ source: 'own', own: short }).setup.job?.input).toEqual({ kind: 'text', text: 'a whale\n' });
    expect(scenario({ source: 'own', own: long }).setup.job?.input).toEqual({
      kind: 'named',
      name: 'whales.txt',
      digest: null,
    });
  });

  it('gives a short text few reduce tasks, unless the user has chosen a number', () => {
    const reduces = (draft: Partial<JobDraft>) => scenario(draft).setup.job?.reduces;
    const [short, long] = [pastedText('a whale\n'), pastedText('a whale\n'.repeat(5000))];
    expect([short, long].map((own) => reduces({ source: 'own', own }))).toEqual([2, 10]);
    expect([reduces({ own: short }), reduces({ source: 'own', own: short, reduces: '10' })]).toEqual([10, 10]);
  });

  it('has servers only for a replicated coordinator', () => {
    expect([scenario({}).setup.servers, scenario({ coordinator: 'replicated' }).setup.servers]).toEqual([0, 3]);
  });

  it('says what is wrong, where', () => {
    expect(errors({ splits: '0', workers: 'many', seed: '' })).toEqual({
      splits: 'Enter a whole number from 1 to 200.',
      workers: 'Enter a whole number from 1 to 60.',
      seed: expect.stringContaining('a whole number'),
    });
    expect(errors({ name: 'grep', pattern: '' }).pattern).toBe('Enter the text to find.');
    expect(errors({ source: 'own' }).own).toContain('Drop a file');
    expect(errors({ name: 'custom', code: 'function map() {}' }).code).toBe('Add the missing function reduce.');
  });

  it('minds neither a pattern nor code that its job does not use', () => {
    expect(errors({ pattern: '', code: '' })).toEqual({});
    expect(scenario({}).setup.job).toMatchObject({ pattern: '', code: '', name: DEFAULT_JOB.name });
  });

  it('takes neither a text nor code that is too long', () => {
    expect(inputSizeError({ bytes: JOB_LIMITS.handed + 1 })).toContain('8.0 MB');
    expect(jobCodeError('x'.repeat(JOB_LIMITS.code + 1))).toContain('at most 10000 characters');
  });
});

describe('a text of the reader', () => {
  it('has its size in UTF-8, and line ends of one kind', () => {
    expect(pastedText('é\r\nb\rc')).toEqual({ name: 'pasted text', text: 'é\nb\nc', bytes: 6 });
  });

  it('of several files is one text, in which each is a document', () => {
    expect(joinDocuments([{ name: 'a.txt', text: 'one' }]).text).toBe('one');
    expect(
      joinDocuments([
        { name: 'a.txt', text: 'one' },
        { name: 'b\nc.txt', text: 'two\n' },
      ]),
    ).toMatchObject({ name: 'a.txt and 1 more', text: '\fa.txt\none\n\fb c.txt\ntwo\n' });
  });

  it('is refused when its encoding is unclear, or too large', async () => {
    const file = (data: BlobPart, name: string) => new File([data], name);
    expect(await readInputFiles([file(new Uint8Array([0xff, 0xfe, 0x41]), 'photo.jpg')])).toBe(
      'photo.jpg, line 1: The file’s encoding is UTF-16, but this line has half a character. Save the file as UTF-8.',
    );
    const large = 'a'.repeat(JOB_LIMITS.handed + 1);
    const utf16 = new Uint8Array(Buffer.from('\ufeffcall\r\nme', 'utf16le'));
    expect(await readInputFiles([file(utf16, 'a.txt')])).toMatchObject({ text: 'call\nme' });
    expect(await readInputFiles([file(large, 'large.txt')])).toContain('at most 8.0 MB are allowed');
    expect(await readInputFiles([file('call me', 'a.txt')])).toMatchObject({
      name: 'a.txt',
      text: 'call me',
      bytes: 7,
    });
  });
});
