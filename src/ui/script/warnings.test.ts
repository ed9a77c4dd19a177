// A warning blames only a script that missed its aim, and its advice ends it.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { warningLines } from '../../cli/scenarios/scenarioReport.ts';
import { checked, LED, noteOf } from './checked.fixture.ts';
import type { FinishedCheck } from './checker.ts';
import { verdictOf } from './marks.ts';
import { visitOfLine } from './visits.ts';

const warnedLines = ({ run }: FinishedCheck) =>
  run.lines.filter(({ miss, hadNoEffect }) => miss || hadNoEffect).map(({ line }) => line);

it('a stale snapshot that arrives before the last check gets no warning, and its line leads to the arrival', () => {
  const check = checked(
    'raft 1 / nodes 3 / timeout n1 / await leader = n1 / disconnect n3 / call c1 put x 1 / await answered / snapshot n1 / wait 50ms / delay next InstallSnapshot n1 > n3 1s / connect n3 / call c1 put x 2 / await value x=2 on n3 / wait 1s / expect value x=2 on n3',
  );
  expect(verdictOf(check).tone).toBe('passed');
  expect(noteOf(check, 10)).toContain('Another InstallSnapshot arrives first');
  expect(visitOfLine(check, 10).at).toBe(1270);
});

it.each([
  [
    'a late duplicate',
    'delay next message c1 > n1 1000 / call c1 append x a / await answered / wait 1200 / expect appends once',
  ],
  [
    'a loop that misses only at first',
    'cut n1 > n2 / repeat 2 { drop next heartbeat n1 > n2; wait 80; heal } / expect leader',
  ],
  ['a repair before a new fault', 'heal / partition n3 | rest / wait 10 / expect leader'],
])('%s gets no warning', (_, lines) => expect(warnedLines(checked(`${LED} / ${lines}`))).toEqual([]));

it('a delay that only keeps a follower behind keeps its warning', () => {
  const check = checked(
    `${LED} / delay next AppendEntries n1 > n3 5s / call c1 put x 1 / await answered / expect value x=none on n3`,
  );
  expect(verdictOf(check).text).toContain('the message of line 5 never arrived');
});

it.each([
  [
    'disconnect n2 / delay next heartbeat n1 > n2 20 / wait 100 / expect leader n1',
    6,
    'add “connect n2” above line 7.',
  ],
  ['link n1 <> n2 loss 10% / link n1 <> n3 loss 5% / mend n1 <> n2', 7, 'needs “link n1 <> n2 loss 0%”.'],
  ['cut n1 <> n2 / cut n1 <> n3 / connect n3', 7, 'needs “mend n1 <> n3”.'],
  ['disconnect n2 / crash n2 / mend n1 <> n2', 7, 'needs “connect n2” and then “restart n2”.'],
])('the page and the CLI give the same advice for %s', (lines, line, advice) => {
  const check = checked(`${LED} / ${lines}`);
  expect(noteOf(check, line)).toContain(advice);
  expect(warningLines(runHeadless(check.scenario, { until: null }), true)).toEqual([expect.stringContaining(advice)]);
});

it('the CLI reads the text no more often for many warnings than for one', () => {
  const countReads = (warnings: number) => {
    const byHand = Array.from(
      { length: warnings },
      (_, i) => `@${200 + i} connect n3 / @${200 + i} drop next heartbeat n1 > n3`,
    );
    const { scenario } = checked(`${LED} / crash n3 / by hand / ${byHand.join(' / ')}`);
    const outcome = runHeadless(scenario, { until: null });
    let reads = 0;
    const watched = {
      ...scenario,
      get source() {
        reads++;
        return scenario.source!;
      },
    };
    expect(warningLines({ ...outcome, scenario: watched }, true)).toHaveLength(2 * warnings);
    return reads;
  };
  expect(countReads(5)).toBe(countReads(1));
});

/** Reads from a note what to add, and above which line. */
function readAdvice(note: string, line: number, lineCount: number) {
  const quoted = (text: string) => [...text.matchAll(/“(.*?)”/g)].map((match) => match[1]!);
  const arrival = /To let it arrive, add (.*) above line (\d+)/.exec(note);
  if (arrival) return { kind: 'arrival', added: quoted(arrival[1]!), above: Number(arrival[2]) };
  if (note.includes('repairs nothing')) return { kind: 'repair', added: quoted(note), above: line + 1 };
  const time = /Add a check that runs after ([\d.]+) s/.exec(note)?.[1];
  if (time) return { kind: 'check', added: [`await now > ${Math.round(Number(time) * 1000)}`], above: lineCount + 1 };
  expect(note).not.toMatch(/\badd\b/i);
  return null;
}

const link = fc.constantFrom('n1 > n2', 'n2 > n1', 'n1 > n3');
const nextLine = fc
  .tuple(
    fc.constantFrom('drop #', 'duplicate #', 'delay # 40', 'delay # 300', 'delay # 5s'),
    fc.constantFrom('message', 'heartbeat', 'AppendEntries'),
    link,
  )
  .map(([form, kind, ends]) => form.replace('#', `next ${kind} ${ends}`));
const faultLine = fc.oneof(
  link.chain((ends) => fc.constantFrom(`cut ${ends}`, `link ${ends} loss 100%`, `link ${ends} loss 30%`)),
  fc.constantFrom('disconnect n2', 'crash n2', 'pause n2', 'partition n2 | rest', 'link all <> all loss 100%'),
);
const repairLine = fc.constantFrom('heal', 'mend n1 <> n2', 'mend n1 > n2, n3', 'connect n2', 'restart n2');
const otherLine = fc.constantFrom('call c1 put x 1', 'wait 30', 'wait 120', 'timeout n3');

it('on random scripts, following any advice ends its warning', { ...LONG, timeout: 120_000 }, async () => {
  const seen = new Set<string>();
  const script = fc.array(fc.oneof(nextLine, faultLine, repairLine, otherLine), { minLength: 4 });
  const property = fc.property(fc.nat(999), fc.constantFrom('plain', 'labrpc'), script, (seed, network, body) => {
    const lines = [
      `raft 1; nodes 3 seed ${seed} network ${network}; timeout n1; await leader`,
      ...body,
      'expect no violation',
    ];
    const check = checked(lines.join('\n'));
    const before = warnedLines(check);
    for (const line of before) {
      const advice = readAdvice(noteOf(check, line)!, line, lines.length);
      if (!advice) continue;
      const { kind, added, above } = advice;
      seen.add(kind);
      const after = warnedLines(checked(lines.toSpliced(above - 1, 0, ...added).join('\n')));
      const others = before
        .filter((other) => other !== line)
        .map((other) => (other < above ? other : other + added.length));
      const fresh = after.filter((warned) => !others.includes(warned));
      // A repair that works changes the run, so that a later `restart`, for example, may have nothing left to do.
      const isOwn = (warned: number) => warned >= line && warned <= line + added.length;
      expect(kind === 'repair' ? fresh.filter(isOwn) : fresh, `line ${line}`).toEqual([]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: byBreadth({ sample: 100, full: 400 }) });
  expect([...seen].sort()).toEqual(['arrival', 'check', 'repair']);
});
