// Divides the single HTML file's code among many elements, and joins it again. Older WebKits copy an element's whole
// text whenever more of it arrives, so they take seconds to read one of several megabytes.
import { tryParseJson } from '../../model/base/tryParseJson.ts';

/** The class of the elements that hold the parts. */
export const PART_CLASS = 'packed-code';

/** The length of a part before it's escaped. Each part is one step of the progress bar. */
const PART_CHARS = 64_000;

/**
 * Returns each part as a `<script>` with a JSON string. JSON keeps what a file or an HTML parser would change,
 * such as a carriage return or half of a surrogate pair. Nothing in it can end the element, or keep it from ending.
 */
export function packCode(code: string, partChars: number = PART_CHARS): string[] {
  return Array.from({ length: Math.ceil(code.length / partChars) }, (_, index) => {
    const json = JSON.stringify(code.slice(index * partChars, (index + 1) * partChars));
    return `<script type="application/json" class="${PART_CLASS}">${json.replace(/<(?=\/|!--)/g, '\\u003c')}</script>`;
  });
}

/** Returns the code from the texts of its parts' elements. Null unless it has the `length` that was packed. */
export function unpackCode(parts: readonly string[], length: number): string | null {
  const code = parts.map((part) => tryParseJson(part) ?? '').join('');
  return code.length === length ? code : null;
}
