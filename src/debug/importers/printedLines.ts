// Imports a program's debug prints, such as the lines for the `dslogs` script. A line may have a time, a server and a topic. The
// rest is shown as text, and never changes a server's state.
import type { NodeId } from '../../model/base/ids.ts';
import { RECORDING_LIMITS } from '../recording/recordingLimits.ts';
import type { ImportedRun } from './importer.ts';
import { createStepWriter } from './stepWriter.ts';

/** A line of debug output, split into its parts. */
export interface PrintedLine {
  /** The line's time in µs; null if the line has no time. */
  readonly us: number | null;
  readonly server: number | null;
  /** A short tag such as `VOTE`; '' if the line has none. */
  readonly topic: string;
  readonly text: string;
}

/** Matches the time in `004127 VOTE S2 …` or `004127 [S2] [INFO] …`, which is in units of 0.1 ms. */
const TIMED = /^(\d{4,9})\s+(?=\[?[A-Z])/;
/** Matches `10:15:02.004117`, with or without a date before it. */
const CLOCK = /^(?:\d{4}[/-]\d\d[/-]\d\d[ T])?(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,6}))?Z?\s+/;
const TOPIC = /^\[?([A-Z][A-Z0-9]{2,5})\]?\s+/;
const SERVER = /^\[?(?:S|N|server |node |peer |raft )?(\d{1,2})\b\]?/i;
const NAMED_SERVER = /\b(?:S|N|server |node |peer )(\d{1,2})\b/;

export function parsePrintedLine(line: string): PrintedLine {
  let text = line.trim();
  let us: number | null = null;
  const timed = TIMED.exec(text);
  const clock = timed ? null : CLOCK.exec(text);
  if (timed) us = Number(timed[1]) * 100;
  if (clock) {
    const [, hours, minutes, seconds, fraction = ''] = clock;
    us = (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1e6 + Number(fraction.padEnd(6, '0'));
  }
  text = text.slice((timed ?? clock)?.[0].length ?? 0);
  let server: number | null = null;
  let topic = '';
  // The server and the topics come first, in any order: `[S2] [INFO] [TIMR]`, `VOTE S2`.
  for (let before = ''; before !== text;) {
    before = text;
    const named = /^\[S?\d{1,2}\]\s*/.exec(text);
    if (named && server === null) {
      server = Number(/\d+/.exec(named[0])?.[0]);
      text = text.slice(named[0].length);
    }
    const word = TOPIC.exec(text);
    if (word && !/^[SN]\d/.test(word[1] ?? '')) {
      topic = word[1] ?? '';
      text = text.slice(word[0].length);
    }
  }
  if (server === null && topic !== 'TEST') {
    const found = (us === null && topic === '' ? null : SERVER.exec(text)) ?? NAMED_SERVER.exec(text);
    server = found ? Number(found[1]) : null;
  }
  return { us, server, topic, text };
}

/** Returns whether a line has a time, and a server or a topic. */
export function looksLikeDebugPrint(line: string): boolean {
  const { us, server, topic } = parsePrintedLine(line);
  return us !== null && (server !== null || topic !== '');
}

export function importPrintedLines(lines: readonly string[]): ImportedRun {
  const notes = lines.filter((text) => text.trim() !== '').map(parsePrintedLine);
  const writer = createStepWriter();
  const start = notes.find(({ us }) => us !== null)?.us ?? 0;
  let last = start;
  let highest = 0;
  for (const { us, server, topic, text } of notes) {
    // A line without a time gets the previous line's time. Time never goes back, even at midnight or after a restart.
    last = Math.max(last, us ?? last);
    // A large number in the text is unlikely to be a server.
    const n = server !== null && server < RECORDING_LIMITS.servers ? server : null;
    highest = Math.max(highest, n ?? 0);
    writer.add(last - start, { kind: 'printed', node: n === null ? null : `n${n}`, topic, text });
  }
  const servers: NodeId[] = Array.from({ length: highest + 1 }, (_, n) => `n${n}`);
  return {
    format: 'notes',
    title: '',
    servers,
    steps: writer.steps,
    verdict: null,
    fields: [],
    untold: ['state', 'entries', 'applied'],
    behind: writer.behind(),
    remarks: [],
    hasGaps: false,
  };
}
