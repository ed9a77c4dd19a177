// Runs the unit tests in command/*_test.go with one `go test`, and reports each of them as a test.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LONG } from '../scripts/suites.ts';
import { once, run } from './go.fixture.ts';

/** A line of `go test -json`. `go doc cmd/test2json` describes it. */
interface TestEvent {
  readonly Action: string;
  readonly Test?: string;
  readonly Output?: string;
}

const COMMAND = join(import.meta.dirname, 'command');

const goTest = once(() => {
  // sources.test.ts runs go vet.
  const { stdout, output } = run('go', ['test', '-json', '-vet=off', '.'], COMMAND);
  const events = stdout.split('\n').flatMap((line): TestEvent[] => (line.startsWith('{') ? [JSON.parse(line)] : []));
  return { events, output };
});

describe.each(readdirSync(COMMAND).filter((file) => file.endsWith('_test.go')))('%s', (file) => {
  const names = readFileSync(join(COMMAND, file), 'utf8').match(/(?<=^func )Test\w+/gm) ?? [];

  it.each(names)('%s', LONG, (name) => {
    const { events, output } = goTest();
    const own = events.filter(({ Test }) => Test?.split('/')[0] === name);
    // A test has no events if the package doesn't compile, or if an earlier test has ended the program.
    const log = own.length > 0 ? own.map(({ Output = '' }) => Output).join('') : output.slice(-4000);
    const hasPassed = own.some(({ Test, Action }) => Test === name && Action === 'pass');
    expect(hasPassed, log).toBe(true);
  });
});
