// Parses the timestamp of a log line. A line may have two: one from a log collector's prefix, and one from the program.
import type { LogTime } from './report.ts';

/** Matches `2024-09-26T12:21:57.892+0530`, `2016/05/02 00:59:56`, or syslog's `Apr 29 15:35:29`. */
const TIME =
  /(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d(?:[.,]\d{1,9})?)(?:Z|([+-]\d\d):?(\d\d))?|\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) {1,2}(\d\d?) (\d\d):(\d\d):(\d\d(?:\.\d{1,9})?)/g;
const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';
/** Matches the default timestamp of the zap logger: seconds since 1970. */
const SECONDS = /"ts": ?(\d{10}(?:\.\d+)?)/;
const DAY_MS = 86_400_000;
/** Syslog's timestamps have no year. Until a line gives one, they are in 2000: a leap year, and before these programs existed. */
const YEARLESS_MS = Date.UTC(2000, 6, 2);

export const hasYear = ({ ms }: LogTime): boolean => ms > YEARLESS_MS + 365 * DAY_MS;

/** Moves a time without a year to the year in which it's nearest to `nearMs`. */
export const withYear = (time: LogTime, nearMs: number): LogTime =>
  hasYear(time) ? time : (parseLogTime(time.text, nearMs) ?? time);

/** Returns the timestamp of a log line, or null if the line has none. */
export function parseLogTime(text: string, nearMs = YEARLESS_MS): LogTime | null {
  const [outer, inner] = text.matchAll(TIME);
  if (outer) return { text: (inner ?? outer)[0], ms: msOf(outer, inner ? msOf(inner, nearMs) : nearMs) };
  const seconds = SECONDS.exec(text)?.[1];
  return seconds === undefined ? null : { text: seconds, ms: Number(seconds) * 1000 };
}

function msOf(found: RegExpMatchArray, nearMs: number): number {
  const [, year, month, day, hours, minutes, seconds, zoneHours = '+0', zoneMinutes = '0', name, ...clock] = found;
  if (name !== undefined) {
    const [dayOfMonth, ...time] = clock;
    const msIn = (guess: number) => Date.UTC(guess, MONTHS.indexOf(name) / 3, Number(dayOfMonth)) + clockMs(time);
    return msIn(1970 + Math.round((nearMs - msIn(1970)) / (365.2425 * DAY_MS)));
  }
  const zone = Number(zoneHours) * 60 + Number(zoneMinutes) * (zoneHours.startsWith('-') ? -1 : 1);
  return Date.UTC(Number(year), Number(month) - 1, Number(day)) + clockMs([hours, minutes, seconds]) - zone * 60_000;
}

function clockMs([hours, minutes, seconds]: readonly (string | undefined)[]): number {
  return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds?.replace(',', '.'))) * 1000;
}
