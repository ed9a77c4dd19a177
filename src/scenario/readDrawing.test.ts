import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySuites } from '../../scripts/suites.ts';
import { drawingProblem } from '../model/drawing/drawing.ts';
import { drawingErrorText } from '../wording/drawing/drawingError.ts';
import { printDrawing, printDrawingRows } from './printDrawing.ts';
import { isPlainText, readDrawing, readPlainDrawing, readSavedDrawing } from './readDrawing.ts';

function read(text: string): string {
  const result = readDrawing(text);
  return result.ok ? printDrawing(result.drawing) : drawingErrorText(result.error);
}

describe('The reader of drawings', () => {
  it.each([
    '1 1 2 | 1 3 | -',
    '| 1 1 2 | 1 3 | - |',
    '1,1,2; 1,3; -',
    '1 1 2\n1 3\n-',
    '\ufeff1\t1\t2\r\n\r\n1\u00a03\r\n—\r\n',
    '１，１，２｜１\u3000３｜－',
    '1、1、2；1、3；空',
    '[1, 1, 2] [1, 3] []',
    '[[1,1,2],[1,3],[]]',
    '[\n  [1, 1, 2],\n  [1, 3],\n  []\n]',
    '[1][1][2]\n[1][3]\n[]',
    '```text\n1 1 2\n1 3\nempty\n```',
    '| 1 | 1 | 2 |\n| 1 | 3 |   |\n|   |   |   |',
    'index 1 2 3\n1 1 2\n1 3\n-',
    '1 1 2 | 1 3\n-',
    '1 1 2 / 1 3 / -',
    '1-1-2 | 1-3 | -',
    'T1 T1 T2\nT1 T3\n-',
    '1/1 2/1 3/2 | 1/1 2/3 | -',
    '1 2 3 <- log index\n1 1 2\n1 3\n-',
  ])('reads %j', (text) => expect(read(text)).toBe('1 1 2 | 1 3 | -'));

  it.each([
    'S1: 1 1 2 | S2: 1 3 | S3: -',
    'S1: 1 1 2  S2: 1 3  S3:',
    'S1: 1, 1, 2, S2: 1, 3, S3: []',
    'Logs:\nS1: 1 1 2\nS2: 1 3\nS3:',
    'S1 1 1 2\nS2 1 3\nS3',
    'S1 = [1, 1, 2]\nS2 = [1, 3]\nS3 = []',
    'S1：１ １ ２\nS2：１ ３\nS3：',
    '- S1: 1 1 2\n- S2: 1 3\n- S3: (empty)',
    '    1 2 3\nS1: 1 1 2\nS2: 1 3\nS3:',
    '\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t',
    'Log index: 1 2 3 4\nS1: 1 1 2\nS2: 1 3\nS3: -',
    '| | 1 | 2 | 3 |\n|---|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| **S2** | 1 | 3 | |\n| **S3** | | | |',
    'Server | 1 | 2 | 3\n:-:|:-:|:-:|:-:\nS1 | 1 | 1 | 2\nS2 | 1 | 3 | -\nS3 | - | - | -',
    '| Server | Log |\n|---|---|\n| S1 | 1 1 2 |\n| S2 | 1 3 |\n| S3 | |',
    '+----+---+\n| S1 | 1 | 1 | 2 |\n+----+---+\n| S2 | 1 | 3 |\n+----+---+\n| S3 |\n+----+',
    '┌────┐\n│ S1 │ 1 │ 1 │ 2 │\n│ S2 │ 1 │ 3 │\n│ S3 │\n└────┘',
    'S1 -> 1 -> 1 -> 2\nS2 → 1 → 3\nS3',
    'S1: [t1, t1, t2]\nS2: [t1, t3]\nS3: []',
    'S1: 1:1 2:1 3:2\nS2: 1:1 2:3\nS3:',
    'S1: 1.1 1.2 2.3\nS2: 1.1 3.2\nS3:',
    'S1: (1,1), (2, 1), (3,2)\nS2: (1,1)(2,3)\nS3:',
    'S1: (1,1,2)\nS2: (1,3)\nS3: ()',
    'S1: 1; 1; 2\nS2 1 / 3\nS3:',
    'server,1,2,3\nS1,1,1,2\nS2,1,3,\nS3,,,',
    'Server;1;2;3\nS1;1;1;2\nS2;1;3;\nS3;;;',
    'Node\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\nS3',
    '> S1: 1, 1, 2.\n> S2: 1, 3.\n> S3: -',
    '// S1 log: 1 1 2\n// S2’s log: 1 3\n// S3: log=[]',
    'S1 & 1 & 1 & 2 \\\\ \\hline\nS2 & 1 & 3 & \\\\\nS3 & & & \\\\',
  ])('reads the names in %j', (text) => expect(read(text)).toBe('S1: 1 1 2 | S2: 1 3 | S3: -'));

  it.each([
    ['leader for term 8  1 1 4\n(a) 1 1\n(b) ?', 'leader: 1 1 4 | (a): 1 1 | (b): ? | term 8'],
    ['(a) 1 1 (b) 1 2', '(a): 1 1 | (b): 1 2'],
    ['Server 1  1 1\nServer 2  1', 'Server 1: 1 1 | Server 2: 1'],
    ['节点1：1 1\n节点2：1（宕机）', '节点1: 1 1 | 节点2: 1 down'],
    ['1: 1 1\n2: 1', '1: 1 1 | 2: 1'],
    ['S1 (crashed): 1 2\nS2: 1 (down)\nS3: ? ?\ncurrentTerm = 4', 'S1: 1 2 down | S2: 1 down | S3: ? | term 4'],
    ['1 2 3\n1 2\n1', '1 2 3 | 1 2 | 1'],
    ['1 | 2 | 3', '1 | 2 | 3'],
    ['1 | | 3', '1 | - | 3'],
    ['1 | 2 | 3\nterm 4', '1 | 2 | 3 | term 4'],
    ['S1: 1 2 (leader)\nS2: 1', 'S1: 1 2 | S2: 1'],
    ['1 2 <- leader\n1', 'leader: 1 2 | 1'],
    ['1. 1 2\n2) 1\n(3) ?', '1: 1 2 | 2): 1 | (3): ?'],
    ['T1 1 2\nT2 1', 'T1: 1 2 | T2: 1'],
    ['Server 1 2 2\nServer 2 2', 'Server 1: 2 2 | Server 2: 2'],
    ['Server 1 entries: 1 2\nServer 2 entries: 1', 'Server 1: 1 2 | Server 2: 1'],
    ['S1 (leader, dead): 1\nS2 (offline): 1\nS3: unknown', 'S1 (leader): 1 down | S2: 1 down | S3: ?'],
    ['S1: currentTerm=3 log=[1,2]\nS2: currentTerm=2 log=[1]', 'S1: 1 2 | S2: 1 | term 3'],
    ['    3 4 <- log entry #\nS1: 5 6\nS2: 4\nS3: -\nS4: ?', 'S1: 4 4 5 6 | S2: 4 4 4 | S3: 4 4 | S4: ?'],
  ])('reads %j', (text, printed) => expect(read(text)).toBe(printed));

  it.each([
    ['', /^Line 1, column 1: There are no logs/],
    ['hello', /^Line 1, column 1: “hello” isn’t a term/],
    ['1 1\n1 x 2', /^Line 2, column 3: “x” isn’t a term/],
    ['1 -2', /^Line 1, column 3: “-2” isn’t a term/],
    ['1 1.5', /^Line 1, column 3: “1.5” isn’t a term/],
    ['1 0', /^Line 1, column 3: A term is a number from 1 to 99, not 0/],
    ['1114455', /not 1114455\. Put spaces between the entries/],
    ['1 - 2', /^Line 1, column 3: A log can’t have a gap/],
    ['| S1 | 1 | 2 |\n| S2 |   | 2 |', /^Line 2, column 6: A log can’t have a gap/],
    ['1 ? 2', /^Line 1, column 3: Only a whole log can be unknown/],
    ['    15 16\nS1: 3 3\nS2: 3', /^Line 1, column 5: The indexes begin at 15, but must be from 1 to 15/],
    ['S1: (1,1) (5,3)', /^Line 1, column 5: Which number in “\(1,1\)” is the term/],
    ['S1: 1-1 2-1 2', /^Line 1, column 13: “2” isn’t a term/],
    ['The server with the longest history: 1 1', /^Line 1, column 1: A name can have at most 24/],
    ['1|1|1|1|1|1|1|1', /^Line 1, column 15: There are 8 logs, but the limit is 7/],
    [`1\n${'1 '.repeat(16)}`, /^Line 2, column 31: The log of n2 has 16 entries, but the limit is 15/],
    ['1 2 3 4 5 6 7 8 9 10', /10 different terms, but the limit is 9/],
    ['1 3 | term 2', /^Line 1, column 7: The logs have an entry from term 3/],
    ['1 '.repeat(3000), /more than 5000 characters/],
  ])('says where and why it refuses case %#', (text, message) => expect(read(text)).toMatch(message));

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 250 }))
    it('reads what the printer wrote', suite, async () => {
      const server = fc.record({
        name: fc.constantFrom(null, null, 'S1', '(a)', 'leader', 'Server 2', '3', '节点'),
        log: fc.option(fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 3 })),
        isDown: fc.boolean(),
      });
      const drawings = fc.record({
        servers: fc.array(server, { minLength: 1, maxLength: 7 }),
        term: fc.option(fc.integer({ min: 3, max: 99 })),
      });
      const property = fc.property(drawings, (drawing) => {
        expect(readDrawing(printDrawing(drawing))).toMatchObject({ ok: true, drawing, leftOut: [] });
        expect(readPlainDrawing(printDrawingRows(drawing))?.drawing).toEqual(drawing);
        // In rows, a name that comes twice can begin a second drawing.
        const ids = drawing.servers.flatMap(({ name }) => (name && name !== 'leader' ? name : []));
        if (new Set(ids).size < ids.length) return;
        const read = readDrawing(printDrawingRows(drawing));
        expect(read.ok ? [read.drawing] : read.readings.map((one) => one.drawing)).toContainEqual(drawing);
      });
      await fc.assert(property, runs);
    });

  it.each([
    ['S1: 1 2 | commitIndex: 2 | who wins: ? down | term 3', 'S1: 1 2 | commitIndex: 2 | who wins: ? down | term 3'],
    ['S1 (crashed): 1 2 | term: 3', 'S1: 1 2 down | term 3'],
    ['S1 (leader): [1,2]; S2: [1]', 'S1 (leader): 1 2 | S2: 1'],
    ['[1,1][1,2]', '1 1 | 1 2'],
    ['1 2 3\n1 1 3\n1', '1 2 3 | 1 1 3 | 1'],
    ['follower 1 2 | follower 2 2', 'follower 1: 2 | follower 2: 2'],
    ['S1 3 [1,3] | S2 3 [1]', 'S1: 3 1 3 | S2: 3 1'],
    ['Logs: | S1: currentTerm=3 log=[1,3] | S2: currentTerm=1 log=[1]', 'S1: 1 3 | S2: 1 | term 3'],
    ['Server,1,2\nS1,1,3\nS2,1', 'S1: 1 3 | S2: 1'],
    ['  1 2 3\nS1: 1', 'S1: 1'],
    ['1 2 / S2: 1', '1 2 | S2: 1'],
    ['1, S2: 1', '1 | S2: 1'],
    ['S1 1 2 S2: 1', 'S1: 1 2 | S2: 1'],
    ['Server 1 entries: 1 2', 'Server 1 entries: 1 2'],
    ['1 2 | 1 | S3 down', '1 2 | 1 | S3: - down'],
    ['Server 1 down | Server 1 2', 'Server: 1 down | Server: 1 2'],
    ['S1 (stepped down): 1 | S2: 1', 'S1 (stepped): 1 down | S2: 1'],
    ['leader 1 2 | follower 1', 'leader: 1 2 | follower: 1'],
    ['S1: 1 2 crashd', 'not-a-term'],
    ['S1: [1,2] | commitIndex: 2', 'not-a-term'],
    ['S1: (5,2) (6,3)', 'doubt'],
    ['1 3 | term 2', 'low-term'],
  ])('loses nothing of the saved text %j', (text, printed) => {
    const saved = readSavedDrawing(text);
    expect(saved.ok ? printDrawing(saved.drawing) : saved.error.code).toBe(printed);
  });

  it('takes no question for a server', () => {
    const starts = ['Who can become leader', 'Who wins', 'Can S2 win', 'Leader', 'Q: who leads', '(a) Who can lead'];
    const ends = [' in term 2?', ' in term 3?', ' for term 3 ?', ' (term 3)?', ' with entry 2?', ' now?'];
    const misread = ['S1: 1 2\nS2: 1\nS3: 1', 'Ann 1 2\nBob 1\nCy 1', '1 2\n1\n1']
      .flatMap((rows) => starts.flatMap((start) => ends.map((end) => `${rows}\n${start}${end}`)))
      .filter((text) => {
        const read = readDrawing(text);
        return (read.ok ? [read] : (read.readings ?? [])).some(({ drawing }) => drawing.servers.length !== 3);
      });
    expect(misread).toEqual([]);
  });

  it('shows an assumed server as an unknown log', () => {
    const result = readDrawing('Leader: 1 2\nFollower: 1');
    expect(result.ok && printDrawingRows(result.drawing)).toBe('Leader: 1 2\nFollower: 1\n?');
  });

  it('needs no confirmation only for the plain form', () => {
    const plain = ['1 2|1 down|?', ' S1:  1 2\r\n\r\nS2:-\r\nterm 4\r\n'];
    const others = ['[1,2]', '1 (down)', 'S1 (cut off): 1', 'S1: 1\ncommit: 1', 'Leader: 1\nFollower: 1', 'x'];
    expect([...plain, ...others].filter(isPlainText)).toEqual(plain);
  });

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 2000 }))
    it('returns a drawing within the limits, or an error, for any text', suite, async () => {
      const pieces = fc.constantFrom(...'1 2 10 | - ? : ; , [ ] ( ) S1 term down index --- \n'.split(' '), ' ');
      const property = fc.property(fc.array(pieces, { maxLength: 16 }), (parts) => {
        const result = readDrawing(parts.join(''));
        if (!result.ok) return void expect(result.error.column).toBeGreaterThan(0);
        expect(drawingProblem(result.drawing)).toBeNull();
        expect(readSavedDrawing(printDrawing(result.drawing))).toMatchObject({ ok: true, drawing: result.drawing });
      });
      await fc.assert(property, runs);
    });
});
