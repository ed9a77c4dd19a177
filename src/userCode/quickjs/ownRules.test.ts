import { expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { codeFaultText } from '../../wording/problems/codeFault.ts';
import { startRuleSandbox } from './startRules.ts';

const call = await startRuleSandbox();

it('calls the code with its arguments', () => {
  expect(call('adoptTerm', 'return term > server.currentTerm;', [{ currentTerm: 2 }, 3])).toEqual({
    ok: true,
    value: true,
  });
  const log = { lastIndex: 4, lastTerm: 2, base: 2, terms: [1, 1, 2] };
  expect(
    call('acceptAppend', 'return [log.termAt(1), log.termAt(2), log.termAt(4), log.termAt(5)];', [log, {}]),
  ).toEqual({
    ok: true,
    value: [null, 1, 2, null],
  });
  expect(call('adoptTerm', '', [{}, 1])).toEqual({ ok: true, value: undefined });
});

const WRONG: [code: string, message: RegExp, line: number | null][] = [
  ['return nonsense;', /nonsense.*not defined/, 1],
  ['\n\nthrow new Error("no");', /^no\.$/, 3],
  ['return (;', /SyntaxError/, 1],
  ['while (true) {', /^SyntaxError: the code ends too early/, 1],
  ['if (term > 1) {\n  return true;', /SyntaxError/, 2],
  ['return () => 1;', /^It returned a function/, null],
  ['return 0 / 0;', /^It returned NaN/, null],
  ['for (;;);', /takes too long/, null],
  ['const a = []; let i = 0; while (!a.includes(-1)) a.push(i++);', /takes too long/, null],
  ['const s = "x".repeat(1e6); while (s.indexOf("y") < 0);', /takes too long/, null],
];

for (const [cases, suite] of bySuite(WRONG, ([code]) => !/includes|indexOf/.test(code)))
  it.each(cases)('says what is wrong with %j', suite, (code, message, line) => {
    const called = call('adoptTerm', code, [{}, 1]);
    expect(called).toMatchObject({ ok: false, line });
    if (!called.ok) expect(codeFaultText(called.fault)).toMatch(message);
    expect(call('adoptTerm', 'return true;', [{}, 1])).toEqual({ ok: true, value: true });
  });

const holding = (mb: number) => `return Array.from({ length: ${mb} }, () => new ArrayBuffer(1 << 20)).length;`;

it.each([
  holding(12),
  'const all = []; for (;;) all.push("x".repeat(1e6));',
  'let all = null; for (;;) all = [all, {}, {}, {}, {}];',
  'const all = []; for (;;) try { all.push(new ArrayBuffer(1e4)); } catch {}',
  'try { new ArrayBuffer(1e8); } catch {} return true;',
])('stops code that fills the memory, and gives all of it to the next: %s', (code) => {
  expect(call('adoptTerm', code, [{}, 1])).toMatchObject({ ok: false, line: null, fault: { said: 'out of memory' } });
  expect(call('adoptTerm', holding(8), [{}, 1])).toEqual({ ok: true, value: 8 });
});

it('leaves 8 MB to a rule, however many others have run', LONG, () => {
  for (let i = 0; i < 60; i++) expect(call('adoptTerm', `${holding(8)} // ${i}`, [{}, 1]).ok).toBe(true);
});

it.each([
  'globalThis.count = (globalThis.count || 0) + 1; return globalThis.count;',
  'Math.count = (Math.count || 0) + 1; return Math.count;',
  'Array.prototype.count = ([].count || 0) + 1; return [].count;',
  'adoptTerm.count = (adoptTerm.count || 0) + 1; return adoptTerm.count;',
  'rule.count = (rule.count || 0) + 1; return rule.count;',
  'const f = function* () {}; const p = Object.getPrototypeOf(f); p.count = (p.count || 0) + 1; return p.count;',
  'return ++count; }; let count = 0; {',
  ...[
    'Object.create(adoptTerm.prototype)',
    'async () => {}',
    'async function* () {}',
    '(function* () {})()',
    '[].values()',
    '""[Symbol.iterator]()',
    '"".matchAll(/a/g)',
    'new Map().entries()',
    'new Set().values()',
    '[].values().map(String)',
    'Iterator.from({ next() {} })',
  ].map((value) => `const p = Object.getPrototypeOf(${value}); p.count = (p.count ?? 0) + 1; return p.count;`),
])('has no memory: %s', (code) => {
  const first = call('adoptTerm', code, [{}, 1]);
  expect(call('adoptTerm', code, [{}, 1])).toEqual(first);
});

it('runs code with iterators, and with any characters and line ends', () => {
  const code = '// 任期 😀 \ud83d }\r\nreturn [...new Set([term, term]).values(), ..."é"];';
  expect(call('adoptTerm', code, [{}, 1])).toEqual({ ok: true, value: [1, 'é'] });
});
