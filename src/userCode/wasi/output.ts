// Reads what `go test -v` prints about one test. recorder/command/report.go and message.go must find the same, so that the
// page writes the same trace.

export type TestResult = 'pass' | 'fail' | 'skip';

/** `hang`: the recorder has ended the test. `at`: the id of a place in the trace. */
interface Failure {
  readonly message?: string;
  readonly hang?: true;
  readonly at?: number;
}

interface Result extends Failure {
  readonly verdict: TestResult;
  readonly seconds: number | null;
  readonly said: readonly string[];
}

/** The line that raft-trace.go puts at the end of a trace, with the same order of fields. */
export function verdictLine({ verdict, seconds, said, message, hang, at }: Result): string {
  return JSON.stringify({ at, e: 'verdict', hang, message, said, seconds: seconds || undefined, verdict });
}

/** Begins the line in which the recorder reports a failure, as JSON. */
const FAILURE_MARK = 'raft-trace failure: ';
const VERDICT = /--- (PASS|FAIL|SKIP): \S+ \(([0-9.]+)s\)/;

export function readOutput(text: string): Result {
  let verdict: TestResult = 'fail';
  let seconds: number | null = null;
  let failure: Failure | null = null;
  const lines: string[] = [];
  for (const line of text.split('\n')) {
    if (/^(=== .*|PASS|FAIL|\s*)$/.test(line)) continue;
    const mark = line.indexOf(FAILURE_MARK);
    if (mark >= 0) {
      if (!failure && !panicIn(lines)) failure = readFailure(line.slice(mark + FAILURE_MARK.length));
      continue;
    }
    const found = VERDICT.exec(line);
    if (found) {
      verdict = found[1]?.toLowerCase() as TestResult;
      seconds = Number(found[2]);
    }
    lines.push(line);
  }
  const result = { verdict, seconds, said: reason(lines) };
  if (verdict !== 'fail') return result;
  const message = failure?.message || panicIn(lines) || lastWords(lines);
  return { ...failure, ...result, ...(message ? { message } : {}) };
}

/** The program is untrusted, and may print the mark itself. */
function readFailure(json: string): Failure | null {
  try {
    const { message, hang, at } = JSON.parse(json);
    return {
      ...(typeof message === 'string' && message ? { message } : {}),
      ...(hang === true ? { hang } : {}),
      ...(Number.isInteger(at) ? { at } : {}),
    };
  } catch {
    return null;
  }
}

const PANIC = /^((?:panic|fatal error): .*?)(?: \[recovered.*\])?$/;

const panicIn = (lines: readonly string[]) => PANIC.exec(lines.find((line) => PANIC.test(line)) ?? '')?.[1];

/** What the packages testing and log put before a message. */
const TEST_PREFIX = /^ +\S+\.go:\d+: /;
const LOG_PREFIX = /^(\d{4}\/\d\d\/\d\d )?(\d\d:\d\d:[\d.]+ )?(\S+\.go:\d+: )?/;

/** For a failure that the recorder didn't see: the test's last message, or the line at which the program has ended. */
function lastWords(lines: readonly string[]): string | undefined {
  const last = lines.at(-1) ?? '';
  if (!VERDICT.test(last)) return last.replace(LOG_PREFIX, '').trim();
  return lines.findLast((line) => TEST_PREFIX.test(line))?.replace(TEST_PREFIX, '');
}

const MOST_LINES = 12;
const MOST_CHARACTERS = 300;

/** Lines and parts of lines about places in memory, which tell a reader nothing. */
const ADDRESS_LINE = /^(\[signal |goroutine \d+ )/;
const ADDRESS = /\(\{?(0x|\.\.\.)[^()]*\)$| \+0x[0-9a-f]+$| in goroutine \d+$/;

/** The first lines of a panic, else the last ones. */
function reason(said: readonly string[]): string[] {
  const lines = said.filter((line) => !ADDRESS_LINE.test(line));
  const panic = lines.findIndex((line) => /^(panic|fatal error): /.test(line));
  const telling = panic < 0 ? lines.slice(-MOST_LINES) : lines.slice(panic, panic + MOST_LINES);
  return telling.map((line) => {
    const characters = [...line.replace(ADDRESS, '')];
    return characters.slice(0, MOST_CHARACTERS).join('') + (characters.length > MOST_CHARACTERS ? '…' : '');
  });
}
