import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { movedLine, withChangesByHand } from './textChanges.ts';

const LINES = ['await leader', 'crash n1', 'wait 200', 'heal', 'restart down', 'expect answered'];

it('follows a line, however the others are moved or deleted', async () => {
  const property = fc.property(fc.shuffledSubarray(LINES), (edited) => {
    const moved = LINES.map((_, i) => movedLine(LINES.join('\n'), edited.join('\n'), i + 1));
    expect(moved).toEqual(LINES.map((line) => edited.indexOf(line) + 1 || null));
  });
  await fc.assert(property, { seed: 1 });
});

it('follows a changed line past new ones, and tells equal lines apart', () => {
  expect(movedLine('heal\nwait 200\nend', 'heal\n# why\nworkload\nwait 250\nend', 2)).toBe(4);
  expect(movedLine('heal\nwait 1\nheal\nend', '\nheal\nwait 1\nheal\nend # done', 3)).toBe(4);
});

it('gives a draft with an error the same lines by hand as the run', async () => {
  const some = fc.subarray(['@1 heal', '@2 crash n1', '@3 expect leader', '@4 heal']);
  const text = (script: string, lines: string[]) =>
    [script, ...(lines.length ? ['', 'by hand'] : []), ...lines, ''].join('\n');
  const property = fc.property(some, some, (before, after) => {
    fc.pre(after.length > 0);
    const merged = withChangesByHand(text('@1 heal\noops', before), text('heal', before), text('heal', after));
    expect(merged).toBe(text('@1 heal\noops', after));
  });
  await fc.assert(property, { seed: 1 });
});
