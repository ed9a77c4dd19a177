// Gives all texts the same line endings.

/** Converts CR and CRLF line endings to LF. */
export function withLineFeeds(text: string): string {
  return text.includes('\r') ? text.replace(/\r\n?/g, '\n') : text;
}
