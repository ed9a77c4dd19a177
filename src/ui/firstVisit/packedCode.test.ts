// e2e/browsers/fileStarts.ts sends packed texts through the HTML parsers of three browsers.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { packCode, unpackCode } from './packedCode.ts';

const unit = fc.constantFrom('</script>', '<!--', '\r\n', '\r', '"', '\\', '😀', '\ud83d', 'a');
const code = fc.string({ unit, minLength: 1, maxLength: 12 });
const segmentChars = fc.integer({ min: 1, max: 20 });

/** Like a browser, this gives an element that has no end tag the rest of the file. */
const segmentsIn = (html: string) =>
  Array.from(html.matchAll(/<script[^>]*>(.*?)(<\/script>|$)/gs), ([, text = '']) => text);

it('unpacks a file whole, and gives nothing of one that is cut off before the end of its code', async () => {
  await fc.assert(
    fc.property(code, segmentChars, (text, chars) => {
      const html = Buffer.from(packCode(text, chars).join('\n')).toString();
      expect(unpackCode(segmentsIn(html), text.length)).toBe(text);
      const cuts = Array.from({ length: html.lastIndexOf('"') + 1 }, (_, end) => html.slice(0, end));
      expect(cuts.filter((cut) => unpackCode(segmentsIn(cut), text.length) !== null)).toEqual([]);
    }),
    { numRuns: 40 },
  );
});
