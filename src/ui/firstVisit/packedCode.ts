// Divides the single HTML file's code among many elements, and joins it again. Older WebKits copy an element's whole
// text whenever more of it arrives, so they take seconds to read one of several megabytes.
import { tryParseJson } from '../../model/base/tryParseJson.ts';

/** The class of the elements that hold the segments. */
export const SEGMENT_CLASS = 'packed-code';

/** The length of a segment before it's escaped. Each segment is one step of the progress bar. */
const SEGMENT_CHARS = 64_000;

/**
 * Returns each segment as a `<script>` with a JSON string. JSON keeps what a file or an HTML parser would change,
 * such as a carriage return or half of a surrogate pair. Nothing in it can end the element, or keep it from ending.
 */
export function packCode(code: string, segmentChars: number = SEGMENT_CHARS): string[] {
  return Array.from({ length: Math.ceil(code.length / segmentChars) }, (_, index) => {
    const json = JSON.stringify(code.slice(index * segmentChars, (index + 1) * segmentChars));
    return `<script type="application/json" class="${SEGMENT_CLASS}">${json.replace(/<(?=\/|!--)/g, '\\u003c')}</script>`;
  });
}

/** Returns the code from the texts of its segments' elements. Null unless it has the `length` that was packed. */
export function unpackCode(segments: readonly string[], length: number): string | null {
  const code = segments.map((segment) => tryParseJson(segment) ?? '').join('');
  return code.length === length ? code : null;
}
