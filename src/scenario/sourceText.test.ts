import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG, propertySuites } from '../../scripts/suites.ts';
import { PRESETS } from '../content/presets/presets.ts';
import { decodeLink, encodeLink, linkSource, revisionOf, textOfLink } from '../links/link.ts';
import type { Scenario, Statement } from '../model/scenario/scenario.ts';
import { userRulesIn } from '../model/scenario/walkScript.ts';
import { scenarioArbitrary, setupArbitrary } from './arbitrary.fixture.ts';
import { parse } from './parse.ts';
import { print } from './print.ts';
import { reparse, scenarioSourceText, withoutComments } from './sourceText.ts';

function parsed(text: string): Scenario {
  const result = parse(text);
  if (!result.ok) throw new Error(`${JSON.stringify(result.errors)}\n${text}`);
  return result.scenario;
}

/** The scenario without what depends on its layout. */
const bare = ({ source: _source, ...scenario }: Scenario) =>
  JSON.parse(JSON.stringify(scenario, (key, value) => (key === 'line' ? 0 : value))) as { script: Statement[] };

/** What a writer does to a text without changing what it says. */
type Habit = 'comment above' | 'comment behind' | 'empty line' | 'indent' | 'blanks behind' | 'join' | 'plain';
const habits = fc.array(
  fc.constantFrom<Habit>('comment above', 'comment behind', 'empty line', 'indent', 'blanks behind', 'join', 'plain'),
  { minLength: 1, maxLength: 30 },
);

function laidOut(text: string, habits: readonly Habit[]): string {
  const isText = (line: string | undefined) =>
    /^\s*([@+]\S+ )?(note|title|stop|question|choice|because|goal|hint)\b/.test(line ?? '');
  const lines = text.trimEnd().split('\n');
  return lines
    .map((line, i) => {
      const habit = habits[i % habits.length];
      if (habit === 'comment above') return `# above ${i}; { "\n${line}\n`;
      if (habit === 'comment behind') return `${line}  # behind ${i}\n`;
      if (habit === 'empty line') return `\n \n${line}\n`;
      if (habit === 'indent') return `\t  ${line}\n`;
      if (habit === 'blanks behind') return `${line} \t\n`;
      const isJoined = habit === 'join' && !isText(line) && !isText(lines[i + 1]) && !lines[i + 1]?.includes(' note ');
      return isJoined && i + 1 < lines.length ? `${line}; ` : `${line}\n`;
    })
    .join('');
}

const comments = (text: string) => text.match(/# (above|behind) \d+/g) ?? [];
/** Comments and other layout would change code. */
const withoutCode = scenarioArbitrary.filter((scenario) => userRulesIn(scenario).length === 0);

const written = fc.tuple(withoutCode, habits).map(([scenario, how]) => laidOut(print(scenario), how));

describe('a text without its comments', () => {
  for (const [part, suite] of propertySuites({ seed: 12, numRuns: 60 }))
    it('is the same scenario, on the same lines', suite, async () => {
      await fc.assert(
        fc.property(written, (text) => {
          const plain = withoutComments(text);
          expect(comments(plain)).toEqual([]);
          expect({ ...parsed(plain), source: text }).toEqual(parsed(text));
        }),
        part,
      );
    });

  it.each([
    'call c1 put x "a # b"',
    'call c1 put x “a # b”',
    'call c1 put x a＃b',
    'stop Server n#1 and ＃2',
    'stop "Server # 1"',
    'job custom "function map() { return \'#\' } // #\\nfunction reduce() {}"',
    'rule electionQuorum {\n  // # of servers\n  class A {\n    #votes = 2; # \n  }\n  return 2;\n}\nheal',
    '# raft-playground: for students\nheal',
  ])('keeps the # in %j', (lines) => {
    const plain = withoutComments(`＃ first\nraft 1#\n${lines} # last`);
    expect(plain.trim()).toBe(`raft 1\n${lines}`);
  });
});

describe('the text of a scenario', () => {
  for (const [part, suite] of propertySuites({ seed: 10, numRuns: 60 }))
    it('is what its writer wrote, from the text to a link and back', suite, async () => {
      await fc.assert(
        fc.property(withoutCode, habits, (scenario, how) => {
          const text = laidOut(print(scenario), how);
          const read = parsed(text);
          expect(bare(read)).toEqual(bare(scenario));
          expect(scenarioSourceText(read)).toBe(text);
          const view = { tab: null, speed: null, selection: null };
          const link = { engine: 1, ...linkSource(read, null), cursor: null, view, fingerprint: null };
          const opened = decodeLink(encodeLink(link));
          expect(opened.ok && textOfLink(opened.link)).toBe(text);
        }),
        part,
      );
    });

  for (const [part, suite] of propertySuites({ seed: 11, numRuns: 60 }))
    it('says another setup and other hands where it said the old ones, and keeps every comment', suite, async () => {
      await fc.assert(
        fc.property(written, setupArbitrary, (text, other) => {
          const before = parsed(text);
          const { servers, spares, shards, groups, controllers, clerks, job, handover } = before.setup;
          const setup = {
            ...other,
            servers,
            spares,
            shards,
            groups,
            controllers,
            clerks,
            job,
            handover,
            bugs: before.setup.bugs,
            priorities: before.setup.priorities,
          };
          const userCommands = before.userCommands.filter((_, i) => i % 2 === 1);
          const again = { ...before, setup, userCommands };
          const read = reparse(again);
          expect(read).toMatchObject({ ok: true });
          if (read.ok) expect(bare(read.scenario)).toEqual(bare(again));
          expect(comments(scenarioSourceText(again))).toEqual(comments(text));
        }),
        part,
      );
    });

  for (const [part, suite] of propertySuites({ seed: 12, numRuns: 60 }))
    it('without its script can say any other setup', suite, async () => {
      await fc.assert(
        fc.property(written, scenarioArbitrary, (text, { setup, userCommands }) => {
          const again = { ...parsed(text), setup, userCommands, script: [] };
          // A hand may name what only the script has kept.
          if (JSON.stringify(userCommands).includes('"kept"')) return;
          const read = reparse(again);
          if (!read.ok) throw new Error(`${JSON.stringify(read.errors)}\n${text}\n---\n${scenarioSourceText(again)}`);
          expect(bare(read.scenario)).toEqual(bare(again));
        }),
        part,
      );
    });

  const OWN = `raft 1  # mine
title Two votes
nodes 3  seed 4   # three are enough

# The rule that I doubt
bug vote-twice

await leader   # soon
`;

  it('is changed as little as possible', () => {
    const read = parsed(OWN);
    const { setup } = read;
    expect(scenarioSourceText({ ...read, setup: { ...setup, seed: 5 } })).toBe(OWN.replace('seed 4', 'seed 5'));
    expect(scenarioSourceText({ ...read, setup: { ...setup, loss: 5 } })).toBe(
      OWN.replace('seed 4', 'seed 4  loss 0.5%'),
    );
    expect(scenarioSourceText({ ...read, setup: { ...setup, bugs: [] } })).toBe(OWN.replace('\nbug vote-twice', ''));
    const inOtherWords = parsed('raft 1\nservers 5  clients 2\n');
    expect(scenarioSourceText({ ...inOtherWords, setup: { ...inOtherWords.setup, servers: 7 } })).toBe(
      'raft 1\nservers 7  clients 2\n',
    );
    const crash = { tick: 400, after: 1, command: { type: 'heal' } } as const;
    const played = scenarioSourceText({ ...read, userCommands: [crash] });
    expect(played).toBe(`${OWN}\nby hand\n@400.1 heal\n`);
    const noted = parsed(played.replace('heal', 'heal  # here it broke'));
    expect(scenarioSourceText({ ...noted, userCommands: [crash, { ...crash, tick: 500 }] })).toBe(
      `${OWN}\nby hand\n@400.1 heal  # here it broke\n@500.1 heal\n`,
    );
    expect(scenarioSourceText({ ...noted, userCommands: [] })).toContain('# here it broke');
  });

  it('is that of a preset for as long as only user commands are added, and taking them back leaves it so', LONG, () => {
    for (const { id, text } of PRESETS) {
      const played = parsed(`${text}\nby hand\n@300.1 heal\n`);
      expect(linkSource(played, id)).toEqual({
        preset: id,
        revision: revisionOf(text),
        text: 'by hand\n@300.1 heal\n',
      });
      expect(linkSource({ ...played, userCommands: [] }, id)).toEqual({
        preset: id,
        revision: revisionOf(text),
        text: '',
      });
    }
  });

  it('is printed for a scenario that a program has made', () => {
    const { source: _source, ...made } = parsed(OWN);
    expect(scenarioSourceText(made)).toBe(print(made));
    const changed = parsed(OWN);
    expect(scenarioSourceText({ ...changed, script: [...changed.script, ...changed.script] })).toContain(
      'await leader\nawait leader',
    );
  });
});
