// The style sheets work in the oldest supported browsers, where the build adds no fallback by itself.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const SOURCE = new URL('../../', import.meta.url);

it('generated content with a text for screen readers follows the same content without one', () => {
  const rules = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.css'))
    .flatMap((path) => readFileSync(new URL(path, SOURCE), 'utf8').split('}'))
    .filter((rule) => /content: .* \/ "/.test(rule));
  expect(rules).not.toEqual([]);
  for (const rule of rules) expect(rule).toMatch(/content: ([^;]+);.*content: \1 \/ "/s);
});
