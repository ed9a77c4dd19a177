import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { findingDetail } from '../findings/findings.ts';
import { appendOp, FAKE_SOURCE_LINES, getOp, putOp, ServiceTraceWriter, sourceLinesOf } from './service.fixture.ts';

const cas = (expected: unknown, value: unknown) => ({ type: 'cas', key: 'x', expected, value });
const vput = (value: string, version: number) => ({ type: 'vput', key: 'x', value, version });
const fail = (error?: unknown) => ({ result: 'fail', error });
const one = () => new ServiceTraceWriter().whole(1, putOp('x', 1));
const ILLEGAL = ['rule answers-contradict'];

describe('the history of a recording', () => {
  it('counts as checked if one order explains it', () => {
    const info = one().whole(2, getOp('x'), { value: 1 }).judge();
    expect([info.outcome, info.findings]).toEqual(['ok', []]);
    expect(info.checked).toContain('linearizable');
  });

  it('names the few operations that contradict each other', () => {
    const trace = one().whole(1, putOp('y', 5));
    for (let i = 2; i < 30; i++) trace.whole(1, putOp('x', i)).whole(2, getOp('x'), { value: i });
    const detail = findingDetail(
      trace.whole(1, putOp('x', 30)).whole(2, getOp('x'), { value: 29 }).finding('answers-contradict'),
    );
    expect(detail.replace(/ \(.*?\)/g, '')).toBe(
      'No order of these operations on the key x explains their answers: c1’s Put("x", "29") → ok; c1’s Put("x", "30") → ok; c2’s Get("x") → 29. The value 29 comes from c1’s Put("x", "29") → ok. Check that reads go through the log, and that a repeated write is applied only once.',
    );
  });

  it.each([
    ['a cas that finds what it expects succeeds', one().whole(2, cas(1, 2)).whole(1, getOp('x'), { value: 2 }), []],
    ['a cas can’t succeed on another value', one().whole(2, cas(3, 2)), ILLEGAL],
    ['a refused cas has found another value', one().whole(2, cas(3, 2), fail(22)), []],
    [
      'it can’t be refused on the value that it expects',
      one().whole(2, cas(1, 2), fail('precondition-failed')),
      ILLEGAL,
    ],
    ['nor for a missing key that exists', one().whole(2, cas(3, 2), fail(20)), ILLEGAL],
    ['another failure tells nothing', one().whole(2, cas(1, 2), fail('temporarily-unavailable')), []],
    ['a failed put has no effect', one().whole(2, putOp('x', 2), fail(11)).whole(1, getOp('x'), { value: 2 }), ILLEGAL],
    ['a key that exists isn’t missing', one().whole(2, getOp('x'), fail('key-does-not-exist')), ILLEGAL],
    ['an empty value stands for a missing key', new ServiceTraceWriter().whole(1, getOp('x'), { value: '' }), []],
    [
      'but not if the program tells them apart',
      new ServiceTraceWriter().whole(1, getOp('y')).whole(1, getOp('x'), { value: '' }),
      ILLEGAL,
    ],
    [
      'a put with an unknown result may take effect late',
      one()
        .whole(2, putOp('x', 2), { result: 'unknown' })
        .whole(1, getOp('x'), { value: 1 })
        .whole(1, getOp('x'), { value: 2 }),
      [],
    ],
    [
      'ErrMaybe fits a put that has written',
      new ServiceTraceWriter()
        .whole(1, vput('a', 0), { result: 'unknown', error: 'ErrMaybe' })
        .whole(1, getOp('x'), { value: 'a', version: 1 }),
      [],
    ],
    [
      'a get tells the version',
      new ServiceTraceWriter().whole(1, vput('a', 0)).whole(1, getOp('x'), { value: 'a', version: 2 }),
      ILLEGAL,
    ],
    [
      'two puts can’t have one version',
      new ServiceTraceWriter().whole(1, vput('a', 0)).whole(2, vput('b', 0)),
      ILLEGAL,
    ],
  ])('%s', (_, trace, found) => {
    expect(trace.found()).toEqual(found);
  });

  it.each([
    [[putOp('y', 7)], 'The value 7 was only ever written to the key y: c1’s Put("y", "7") → ok.'],
    [
      [putOp('y', 7), putOp('z', 7)],
      'The value 7 had been written only to other keys, last to the key z: c1’s Put("z", "7") → ok.',
    ],
    [[putOp('x', 7), putOp('y', 7), putOp('x', 8)], 'The value 7 comes from c1’s Put("x", "7") → ok.'],
    [[], 'No client had written the value 7, to any key.'],
  ])('names the server of a wrong answer, and the source of its value after %j', (writes, source) => {
    const trace = one();
    for (const write of writes) trace.whole(1, write);
    const read = trace.begin(2, getOp('x'));
    const detail = findingDetail(
      trace.reply(trace.ask(read, 2)).done(read, { value: 7 }).finding('answers-contradict'),
    );
    expect(detail.replace(/ \(.*?\)/g, '')).toContain(
      `n2 gave the answer that doesn’t fit: c2’s Get("x") → 7. ${source}`,
    );
  });

  it('doesn’t blame a write that returns after the wrong answer', () => {
    const trace = one();
    const write = trace.begin(1, putOp('x', 2));
    trace.whole(2, getOp('x'), { value: 2 }).whole(3, getOp('x'), { value: 1 }).done(write);
    expect(trace.finding('answers-contradict').facts).toMatchObject({
      wrong: { op: { type: 'get' }, result: { value: '1' } },
    });
  });

  it('lets an operation that never returned take effect', () => {
    const trace = one();
    trace.begin(2, putOp('x', 2));
    expect(trace.whole(1, getOp('x'), { value: 2 }).found()).toEqual([]);
  });

  it('says which append a value has twice, or lacks', () => {
    const detailOf = (value: string) =>
      findingDetail(
        new ServiceTraceWriter()
          .whole(1, appendOp('x', 'one;'))
          .whole(1, appendOp('x', 'two;'))
          .whole(2, getOp('x'), { value })
          .finding('answers-contradict'),
      );
    expect(detailOf('one;one;two;')).toContain('has the text of c1’s Append("x", "one;") twice');
    expect(detailOf('one;')).toContain('lacks the text of c1’s Append("x", "two;")');
  });

  it('points to the reply of a stale read that skipped the log, and allows a fresh one', () => {
    const readOf = (value: string) => {
      const trace = new ServiceTraceWriter().serve(0, putOp('x', 'old')).serve(0, putOp('x', 'new'));
      const read = trace.begin(2, getOp('x'));
      return trace.reply(trace.ask(read, 1)).done(read, { value });
    };
    expect(readOf('new').found()).toEqual([]);
    const finding = readOf('old').finding('answers-contradict');
    expect(findingDetail(finding)).toContain('n1 answered the read without an entry in the log');
    expect(sourceLinesOf(finding)).toEqual([FAKE_SOURCE_LINES.reply]);
  });

  it('is only a hint if an operation can’t be read', () => {
    const trace = one().whole(2, { type: 'swap', key: 'x' }).whole(1, getOp('x'), { value: 2 });
    expect(trace.found()).toEqual(['hint answers-contradict']);
    expect(trace.judge().checked).not.toContain('linearizable');
  });

  it('isn’t ok if the search gives up', LONG, () => {
    const trace = new ServiceTraceWriter();
    const writes = Array.from({ length: 24 }, (_, client) => trace.begin(client, appendOp('x', 'a')));
    for (const write of writes) trace.done(write);
    const info = trace.whole(0, getOp('x'), { value: 'a'.repeat(25) }).judge();
    expect(info.unchecked).toContainEqual({ rule: 'linearizable', code: 'undecided' });
    expect(info.outcome).not.toBe('ok');
  });
});
