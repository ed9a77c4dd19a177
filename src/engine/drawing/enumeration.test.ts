// Compares the answers with plain enumeration: every run of a small cluster, term by term, forwards.

import { describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../../../scripts/suites.ts';
import { contradictionIn } from '../../planner/contradiction.ts';
import { eventualWinners, winnersNow } from '../../planner/future.ts';
import { answerDrawing } from './answer.ts';
import { expectReplays } from './drawing.fixture.ts';

/** A log is a string with one digit for each entry's term. */
type Logs = string[];

const newness = (log: string) => Number(log.at(-1) ?? 0) * 100 + log.length;
const isMajority = (logs: Logs, test: (log: string) => boolean) => 2 * logs.filter(test).length > logs.length;
const canWin = (logs: Logs, log: string) => isMajority(logs, (voter) => newness(voter) <= newness(log));
const prefixes = (log: string) => [...log].map((_, i) => log.slice(0, i + 1));
const keyOf = (logs: Logs) => logs.toSorted().join('|');

/** All ends of a term with a leader, each with the log that this leader commits. */
function* endsOfTerm(logs: Logs, term: number, maxLength: (base: string) => number): Generator<[Logs, string]> {
  for (const base of new Set(logs.filter((log) => canWin(logs, log)))) {
    for (let log = base; log.length <= maxLength(base); log += term) {
      let ends = [[log]];
      for (const follower of logs.toSpliced(logs.indexOf(base), 1)) {
        const options = [follower, ...prefixes(log).filter((prefix) => !follower.startsWith(prefix))];
        ends = ends.flatMap((end) => options.map((option) => [...end, option]));
      }
      const own = prefixes(log).slice(base.length);
      for (const end of ends)
        yield [end, own.findLast((entry) => isMajority(end, (one) => one.startsWith(entry))) ?? ''];
    }
  }
}

/** Maps all reachable logs to the longest log that can be committed in them. */
function reachable(servers: number, length: number, terms: number): Map<string, string> {
  const states = new Map([[keyOf(Array(servers).fill('')), '']]);
  for (let term = 1; term <= terms; term++) {
    for (const [key, before] of new Map(states)) {
      for (const [end, now] of endsOfTerm(key.split('|'), term, () => length)) {
        const [committed, known] = [now || before, states.get(keyOf(end))];
        if (known === undefined || known.length < committed.length) states.set(keyOf(end), committed);
      }
    }
  }
  return states;
}

/** The logs with which a server can win one of the next elections. */
function futureLeaders(logs: Logs, lastTerm: number, elections: number): string[] {
  const states = new Set([keyOf(logs)]);
  for (let term = lastTerm + 1; term < lastTerm + elections; term++) {
    for (const key of new Set(states))
      for (const [end] of endsOfTerm(key.split('|'), term, (base) => base.length + 1)) states.add(keyOf(end));
  }
  return [...new Set([...states].flatMap((key) => key.split('|').filter((log, _, all) => canWin(all, log))))];
}

/** All lists of `size` logs, without regard to their order. Terms don't go down. */
function allDrawings(size: number, length: number, terms: number): Logs[] {
  const logs = [''];
  for (const log of logs)
    for (let term = Number(log.at(-1) ?? 1); term <= terms && log.length < length; term++) logs.push(log + term);
  const choose = (n: number, from: number): Logs[] =>
    n === 0 ? [[]] : logs.slice(from).flatMap((log, i) => choose(n - 1, from + i).map((rest) => [log, ...rest]));
  return choose(size, 0);
}

const drawingOf = (logs: (string | null)[], term: number) => ({
  servers: logs.map((log) => ({ name: null, log: log === null ? null : [...log].map(Number), isDown: false })),
  term,
});

/** The answers about entries, each with the log that ends with the entry. */
const entriesOf = (logs: (string | null)[], term: number) =>
  answerDrawing(drawingOf(logs, term)).entries.map((entry) => ({
    ...entry,
    log: logs[entry.holders[0]!]!.slice(0, entry.index),
  }));

describe('The planner agrees with plain enumeration', () => {
  for (const [servers, length, terms, isQuick] of [
    [2, 3, 3, true],
    [3, 2, 4, false],
    [3, 3, 4, false],
    [4, 2, 4, false],
    [5, 2, 4, false],
  ] as const) {
    it(
      `on which logs can exist and be committed: ${servers} servers, ${length} entries, ${terms} terms`,
      longUnless(isQuick),
      () => {
        const [states, later] = [reachable(servers, length, terms), reachable(servers, length, terms + 1)];
        const wrong = allDrawings(servers, length, terms).filter((logs) => {
          const { impossible, entries } = answerDrawing(drawingOf(logs, terms));
          const committed = states.get(keyOf(logs));
          if (impossible)
            return committed !== undefined || (impossible.possibleInTerm === terms + 1) !== later.has(keyOf(logs));
          return entries.flatMap(({ mayBeCommitted, term }) => (mayBeCommitted ? term : [])).join('') !== committed;
        });
        expect(wrong).toEqual([]);
      },
    );
  }

  // A replay proves each "can", so a future that is too short for an answer doesn't make it wrong.
  for (const [servers, length, terms, elections, every, isQuick] of [
    [3, 2, 3, 4, 4, true],
    [3, 3, 4, 4, 10, false],
    [5, 2, 4, 3, 80, false],
  ] as const) {
    it(`on fates: ${servers} servers, ${length} entries, ${terms} terms`, longUnless(isQuick), () => {
      let remarks = 0;
      for (const [i, key] of [...reachable(servers, length, terms).keys()].entries()) {
        const logs = key.split('|');
        const entries = entriesOf(logs, terms);
        const hasRemark = entries.some(({ fate, textbookFate }) => fate !== textbookFate);
        if (i % every !== 0 && !(hasRemark && remarks++ % every === 0)) continue;
        const [now, ever] = [futureLeaders(logs, terms, 1), futureLeaders(logs, terms, elections)];
        for (const { log, fate, textbookFate } of entries) {
          const fateBy = (leaders: Logs) =>
            leaders.every((one) => one.startsWith(log))
              ? 'safe'
              : leaders.some((one) => one.startsWith(log))
                ? 'open'
                : 'lost';
          expect(textbookFate, key).toBe(fateBy(now));
          if (fate !== 'open' || elections === 4) expect(fate, key).toBe(fateBy(ever));
        }
        if (hasRemark) expectReplays(drawingOf(logs, terms), answerDrawing(drawingOf(logs, terms)));
      }
      if (servers === 5) expect(remarks).toBeGreaterThan(0);
    });
  }

  // With three servers, only logs that Raft can't reach need the long futures. The rule holds for them too.
  it('on who can ever win', LONG, () => {
    const drawings = allDrawings(3, 3, 4)
      .map((logs) => ({ logs, terms: logs.map((log) => [...log].map(Number)) }))
      .filter(({ terms }) => contradictionIn(terms) === null);
    const hasLateWinner = ({ terms }: (typeof drawings)[number]) =>
      eventualWinners(terms).length > winnersNow(terms).length;
    expect(drawings.filter(hasLateWinner).length).toBeGreaterThan(50);
    for (const { logs, terms } of drawings.filter((_, i) => i % 22 === 0)) {
      const leaders = futureLeaders(logs, 4, 4);
      const winners = eventualWinners(terms).map((server) => logs[server]!);
      for (const entry of logs.flatMap(prefixes)) {
        const answers = (all: Logs) => [...new Set(all.map((log) => log.startsWith(entry)))].sort();
        expect(answers(winners), keyOf(logs)).toEqual(answers(leaders));
      }
    }
  });

  it.each([
    [3, 1],
    [3, 2],
    [4, 1],
    [4, 2],
  ])('on what holds for %i servers, of which %i are unknown', LONG, (servers, unknown) => {
    // The unknown logs may be one entry longer than the drawn ones.
    const completions = new Map<string, { logs: Logs; committed: string }[]>();
    for (const [key, committed] of reachable(servers, 3, 3)) {
      const logs = key.split('|');
      let parts = [logs];
      for (let n = 0; n < unknown; n++) parts = parts.flatMap((part) => part.map((_, i) => part.toSpliced(i, 1)));
      for (const part of new Set(parts.map(keyOf)))
        completions.set(part, [...(completions.get(part) ?? []), { logs, committed }]);
    }
    for (const known of allDrawings(servers - unknown, 2, 3)) {
      const [name, logs] = [keyOf(known), [...known, ...Array(unknown).fill(null)]];
      const all = completions.get(name) ?? [];
      expect(answerDrawing(drawingOf(logs, 3)).impossible === null, name).toBe(all.length > 0);
      for (const { log, fate, mayBeCommitted } of entriesOf(logs, 3)) {
        expect(mayBeCommitted, name).toBe(all.some(({ committed }) => committed.startsWith(log)));
        const fates = new Set(all.map((one) => entriesOf(one.logs, 3).find((entry) => entry.log === log)?.fate));
        if (fate === 'open') expect(fates, name).toContain('open');
        else if (fate !== 'unknown') expect([...fates], name).toEqual([fate]);
      }
    }
  });
});
