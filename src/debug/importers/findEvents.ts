// Finds the events (JSON objects) in a text. An event may follow a logger's prefix, be part of an array, or span several lines.
import { tryParseJson } from '../../model/base/tryParseJson.ts';
import { RECORDING_LIMITS } from '../recording/recordingLimits.ts';
import { limitExceededError } from './importer.ts';
import { isJsonObject, type JsonObject } from './values.ts';

/** Callbacks that receive the events, the damaged lines and the other lines of a text. */
export interface JsonEventHandler {
  /** Returns whether an object is an event of a known format. */
  readonly isEvent: (object: JsonObject) => boolean;
  readonly event: (event: JsonObject, line: number) => void;
  /** Is called for a line that looks like an event but isn't valid JSON. `isUnfinished` is true if its end is missing. */
  readonly damaged: (line: number, isUnfinished: boolean) => void;
  /** Is called for `count` lines of other output, starting at `line`. */
  readonly other: (line: number, count: number) => void;
}

/** A JSON object whose closing brace hasn't been read yet. */
interface Unfinished {
  readonly line: number;
  readonly indent: number;
  readonly parts: string[];
  depth: number;
  size: number;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's colour codes begin with ESC
const COLOUR = /\u001b\[[0-9;?]*[A-Za-z]/g; // oxlint-disable-line no-control-regex
const OBJECT_START = /\{\s*(?:"|$)/g;
/** Matches text that looks like an event: an `e` or `event` key in any kind of quotes, or a leading time key. */
const LIKE_AN_EVENT = /["'“”‘’](?:e|event)\\?["'“”‘’]\s*:|\{\s*"ts?"|\{"t?$|[{,] ?e: /i;
/** Matches a Markdown fence, or a line with only brackets and commas. */
const NO_CONTENT = /^(?:[[\]{},\s]*|(?:```|~~~).*)$/;
/** The rest of a line is skipped after this many invalid objects, because each attempt may read the whole line. */
const MAX_PARSE_ATTEMPTS = 8;

export function createJsonEventScanner(handler: JsonEventHandler): {
  line(text: string, line: number): void;
  end(): void;
} {
  let unfinished: Unfinished | null = null;

  /** Reports the events in a JSON value, including those nested in lists or strings. Returns their number. */
  function take(value: unknown, line: number, depth = 0): number {
    if (typeof value === 'string') {
      const inner = value.includes('{"') ? parse(value.slice(value.indexOf('{"'), value.lastIndexOf('}') + 1)) : null;
      return inner ? take(inner, line, depth) : 0;
    }
    if (isJsonObject(value) && handler.isEvent(value)) {
      if (isDeeperThan(RECORDING_LIMITS.nesting, value)) throw limitExceededError('nesting', line);
      handler.event(value, line);
      return 1;
    }
    if (typeof value !== 'object' || value === null || depth >= 2) return 0;
    return Object.values(value).reduce((sum: number, inner) => sum + take(inner, line, depth + 1), 0);
  }

  function giveUp(): void {
    if (!unfinished) return;
    const { line, parts } = unfinished;
    unfinished = null;
    const text = parts.join(' ');
    if (LIKE_AN_EVENT.test(text)) handler.damaged(line, true);
    else if (!NO_CONTENT.test(text)) handler.other(line, parts.length);
  }

  /** Adds a line to an unfinished object. Returns the text after the object's end. */
  function continueObject(object: Unfinished, text: string): string {
    const { end, depth, isInText: isInString } = scan(text, 0, object.depth);
    object.parts.push(text.slice(0, end));
    object.depth = depth;
    object.size += end;
    if (object.size > RECORDING_LIMITS.line) throw limitExceededError('line', object.line);
    if (isInString) giveUp();
    if (depth > 0) return '';
    unfinished = null;
    const whole = object.parts.join('\n');
    const value = parse(whole);
    if (!value && LIKE_AN_EVENT.test(whole)) handler.damaged(object.line, false);
    else if (take(value, object.line) === 0) handler.other(object.line, object.parts.length);
    return text.slice(end);
  }

  function search(text: string, line: number): void {
    let found = 0;
    let tries = 0;
    /** The position after the last object that was parsed. */
    let rest = 0;
    let isUnfinished = false;
    for (let start = nextStart(text, 0); start >= 0 && tries < MAX_PARSE_ATTEMPTS;) {
      const { end, depth, isInText: isInString } = scan(text, start, 0);
      const value = depth === 0 ? parse(text.slice(start, end)) : null;
      if (depth > 0 && !isInString && tries === 0 && !endsWithEvent(text)) {
        unfinished = { line, indent: indentOf(text), parts: [text.slice(start)], depth, size: 0 };
        return;
      }
      if (!value && tries++ === 0) isUnfinished = depth > 0;
      // After a damaged object, a valid object that isn't an event counts as a part of the damaged object.
      if (value && (tries === 0 || handler.isEvent(value))) {
        if (LIKE_AN_EVENT.test(text.slice(rest, start))) handler.damaged(line, isUnfinished);
        found += take(value, line);
        rest = end;
      }
      start = nextStart(text, value ? end : start + 1);
    }
    if (found === 0 && rest === 0) found = take(quotedIn(text), line);
    if (found > 0 && rest === 0) return;
    if (LIKE_AN_EVENT.test(text.slice(rest))) handler.damaged(line, isUnfinished);
    else if (found === 0 && !NO_CONTENT.test(text.trim())) handler.other(line, 1);
  }

  /** Returns whether the line ends with a complete event. */
  function endsWithEvent(text: string): boolean {
    for (let tries = 0, start = nextStart(text, 0); start >= 0 && tries < MAX_PARSE_ATTEMPTS; tries++) {
      const value = parse(text.slice(start, text.lastIndexOf('}') + 1));
      if (value && handler.isEvent(value)) return true;
      start = nextStart(text, start + 1);
    }
    return false;
  }

  return {
    line(raw, line) {
      let text = raw.includes('\u001b') ? raw.replace(COLOUR, '') : raw;
      if (unfinished) {
        const startsAnew = text.trimStart().startsWith('{') && indentOf(text) <= unfinished.indent;
        if (startsAnew || endsWithEvent(text)) giveUp();
        else text = continueObject(unfinished, text);
      }
      // Fast path: nearly every line is exactly one object.
      const whole = text[0] === '{' ? parse(text) : null;
      if (!whole) search(text, line);
      else if (take(whole, line) === 0) handler.other(line, 1);
    },
    end: giveUp,
  };
}

const indentOf = (text: string): number => text.length - text.trimStart().length;

function nextStart(text: string, from: number): number {
  OBJECT_START.lastIndex = from;
  return OBJECT_START.exec(text)?.index ?? -1;
}

/** Scans from `from` until all open braces are closed, or the text ends. */
function scan(text: string, from: number, open: number): { end: number; depth: number; isInText: boolean } {
  let depth = open;
  let isInString = false;
  for (let at = from; at < text.length; at++) {
    const letter = text[at];
    if (letter === '"') isInString = !isInString;
    else if (isInString) at += letter === '\\' ? 1 : 0;
    else if (letter === '{') depth++;
    else if (letter === '}' && --depth === 0) return { end: at + 1, depth, isInText: isInString };
  }
  return { end: text.length, depth, isInText: isInString };
}

/** Parses an object that a logger has put in quotes: `msg="{\"t\":0}"`. */
function quotedIn(text: string): JsonObject | null {
  const start = text.indexOf('{\\"');
  return start < 0 ? null : parse(text.slice(start, text.lastIndexOf('}') + 1).replace(/\\(["\\])/g, '$1'));
}

function parse(text: string): JsonObject | null {
  if (!text.trimEnd().endsWith('}')) return null; // This check is much faster than an exception.
  const value = tryParseJson(text);
  return isJsonObject(value) ? value : null;
}

function isDeeperThan(maxDepth: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (maxDepth === 0) return true;
  for (const name in value) if (isDeeperThan(maxDepth - 1, (value as JsonObject)[name])) return true;
  return false;
}
