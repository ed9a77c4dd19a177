// Virtual time as the page writes it.

export { secondsText } from './richText.ts';

/** A count with thin spaces between thousands: `1 318`. */
export function countText(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, '\u2009');
}
