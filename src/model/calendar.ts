// Dates as numbers, without `Date`, so that the time zone of the computer changes nothing.

/** Days from 1 March of the year 0 to 1 January 1970. */
const DAYS_TO_1970 = 719_468;

/** Days since 1 January 1970. Months and days count from 1. */
export function daysOf(year: number, month: number, day: number): number {
  // In a year that begins in March, the leap day is the last one, and every five months have 153 days.
  const y = month > 2 ? year : year - 1;
  const leapDays = Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400);
  return y * 365 + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 1 - DAYS_TO_1970;
}
