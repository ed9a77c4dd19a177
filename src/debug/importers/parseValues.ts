// Parses numbers, times and server names in the various forms in which programs write them.
import { RECORDING_LIMITS } from '../recording/recordingLimits.ts';
import { limitExceededError } from './importer.ts';

/** Accepts a number, or a number in a string. */
export function parseNumber(value: unknown): number | undefined {
  const number = typeof value === 'string' && /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(value) ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined;
}

/** Accepts a whole number of at least 0, also in a string. */
export function parseNonNegativeInt(value: unknown): number | undefined {
  const number = parseNumber(value);
  return number !== undefined && Number.isSafeInteger(number) && number >= 0 ? number : undefined;
}

/** Accepts true, false, 1 and 0, also in a string. */
export function parseBoolean(value: unknown): boolean | undefined {
  if (typeof value === 'boolean') return value;
  const text = typeof value === 'string' || typeof value === 'number' ? String(value).toLowerCase() : '';
  if (text === 'true' || text === '1') return true;
  return text === 'false' || text === '0' ? false : undefined;
}

const ISO_TIME = /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d(?:\.\d+)?) ?(?:Z|([+-])(\d\d):?(\d\d))?$/;

/** Parses an ISO 8601 time to µs since 1970. A time without a zone is read as UTC, so that all computers agree. */
function parseIsoTimeUs(text: string): number | undefined {
  const match = ISO_TIME.exec(text.replace(',', '.'));
  if (!match) return undefined;
  const part = (i: number) => Number(match[i] ?? 0);
  const zone = (match[7] === '-' ? -1 : 1) * (part(8) * 60 + part(9));
  return Date.UTC(part(1), part(2) - 1, part(3), part(4), part(5) - zone) * 1000 + Math.round(part(6) * 1e6);
}

/** Times from this value on (September 2001) are dates. Smaller times are relative to the start of the run. */
const MIN_DATE_US = 1e15;

/**
 * Parses a time to µs. `unit` is the number of µs in the format's time unit. A date may be an ISO 8601 text, or a number of s,
 * ms, µs or ns since 1970, whose unit is guessed from its size.
 */
export function parseTimeUs(value: unknown, unit: number): number | undefined {
  const number = parseNumber(value);
  if (number === undefined) return typeof value === 'string' ? parseIsoTimeUs(value) : undefined;
  // In a format that counts µs, 10^9 means 17 minutes into the run, not a date in seconds.
  const units = unit === 1 ? [1e3, 1, 1e-3] : [1e6, 1e3, 1, 1e-3];
  const us = number * (units.find((one) => number * one >= MIN_DATE_US && number * one < 4 * MIN_DATE_US) ?? unit);
  return us >= 0 && us <= Number.MAX_SAFE_INTEGER ? Math.round(us) : undefined;
}

/** Returns a function that converts a run's times to µs since its start. If the times are dates, the first date is the start. */
export function createRelativeClock(): (us: number) => number {
  let start: number | null = null;
  return (us) => {
    if (us < MIN_DATE_US) return us;
    start ??= us;
    return us - start;
  };
}

/** Accepts the name of a server in a file, such as `2`, `n2` or `10.0.0.7:2380`. */
export function parseServerName(value: unknown): string | undefined {
  const number = parseNumber(value);
  if (number !== undefined && (typeof value === 'number' || number < 0)) return parseNonNegativeInt(number)?.toString();
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Adds a server's name to the set. Throws an `UnreadableFile` if there are too many servers. */
export function addServerName(
  names: Set<string>,
  name: string,
  line: number,
  limit: 'servers' | 'groupedServers' = 'servers',
): void {
  if (names.add(name).size > RECORDING_LIMITS[limit]) throw limitExceededError(limit, line);
}

/** The number that each server name in a recording gets. */
export interface ServerNumbering {
  readonly byName: ReadonlyMap<string, number>;
  /** All server numbers in order, including servers that the file counts but never names. */
  readonly all: readonly number[];
  /** Pairs of the name in the file and the new id, for servers whose names have no usable number. */
  readonly renamed: readonly (readonly [string, string])[];
}

/**
 * A server keeps the number at the end of its name. If those numbers aren't unique, servers are numbered in the order of their
 * names. `size` is the number of servers that the file declares.
 */
export function assignServerNumbers(names: ReadonlySet<string>, size: number): ServerNumbering {
  // "S1" in one line and 1 in another are the same server, but "a1" and "b1" aren't.
  const parts = [...names].sort().map((name) => ({ name, match: /^(\D*)(\d{1,9})$/.exec(name) }));
  const prefixes = new Set(parts.map(({ match }) => match?.[1]?.toLowerCase()).filter((prefix) => prefix !== ''));
  const hasNumbers = prefixes.size <= 1 && !prefixes.has(undefined);
  const byName = new Map(parts.map(({ name, match }, i) => [name, hasNumbers ? Number(match?.[2]) : i]));
  const all = new Set(byName.values());
  const isFromOne = !all.has(0) && Math.max(...all) >= size;
  for (let n = isFromOne ? 1 : 0; all.size < size; n++) all.add(n);
  const renamed = hasNumbers ? [] : [...byName].map(([name, n]) => [name, `n${n}`] as const);
  return { byName, all: [...all].sort((a, b) => a - b), renamed };
}
