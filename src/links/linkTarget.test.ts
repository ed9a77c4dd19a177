import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { addTexts } from '../../scripts/links/addTexts.ts';
import { LESSONS } from '../content/lessons/lessons.ts';
import { PRESETS } from '../content/presets/presets.ts';
import { countStops, stopsOf } from '../model/scenario/director.ts';
import { parse } from '../scenario/parse.ts';
import { later } from '../translations/translate.ts';
import { linkProblemText } from '../wording/problems/linkProblem.ts';
import { type Link, revisionOf, textOfLink } from './link.ts';
import { LINKED_TEXTS } from './linkedTexts.ts';
import { isCurrentLink, type LinkedTexts, stopNames, upgradeLink } from './linkTarget.ts';
import { linkChecksum } from './packing.ts';

const TODAY = [...PRESETS, ...LESSONS];
const ALL = Object.entries(LINKED_TEXTS).flatMap(([id, texts]) => texts.map((one) => ({ id, ...one })));
const RESTORE = 'Links name these texts, so none may change or go. Restore src/links/linkedTexts.json with git';

function opened(overrides: Partial<Link>, linked: LinkedTexts, today = TODAY): Link & { isStopGone?: true } {
  const view = { tab: null, speed: null, selection: null };
  const link = { engine: 7, preset: null, text: '', cursor: null, view, fingerprint: null, ...overrides };
  const target = upgradeLink(link, linked, today);
  if (!target.ok) throw new Error(linkProblemText(target.error));
  return { ...target.link, ...(target.isStopGone && { isStopGone: true }) };
}

describe('the texts that links can name', () => {
  it('include today’s', () => {
    const missing = TODAY.filter(({ id, text }) => !LINKED_TEXTS[id]?.some((one) => one.text === text));
    const advice = 'These are new or edited. Run `npm run links`, and commit src/links/linkedTexts.json';
    expect(
      missing.map(({ id }) => id),
      advice,
    ).toEqual([]);
  });

  it('are as they were recorded', () => {
    expect(
      ALL.filter(({ revision, text }) => revision !== revisionOf(text)),
      RESTORE,
    ).toEqual([]);
    const released = ALL.filter(({ engine }) => engine !== undefined);
    const names = released.map(({ id, engine, revision, stops }) => [id, engine, revision, stops]);
    expect(linkChecksum(names.join()), RESTORE).toBe('ALu2');
  });

  it('can still be read, and have a name for each stop', () => {
    for (const one of ALL) {
      const read = parse(one.text);
      const advice = `${one.id} ${one.revision}: the language must keep reading it, and "stops" needs one name for each stop`;
      expect(read.ok && countStops(read.scenario.script), advice).toBe(new Set(stopNames(one).map(String)).size);
    }
  });

  it('have no stop in two of today’s lessons', () => {
    const names = ALL.filter((one) => TODAY.some(({ text }) => text === one.text))
      .flatMap(stopNames)
      .flat();
    expect(
      names.filter((name, i) => names.indexOf(name) !== i),
      'Give each a name of its own in "stops"',
    ).toEqual([]);
  });

  it('are what links to a moment get', () => {
    for (const { id, engine, revision, text } of ALL) {
      const moment = { preset: id, cursor: { step: 1, tick: 0 } };
      expect(textOfLink(opened({ ...moment, revision }, LINKED_TEXTS))).toBe(text);
      if (engine) expect(textOfLink(opened({ ...moment, engine }, LINKED_TEXTS))).toBe(text);
    }
  });

  it('aren’t needed for today’s links and typed ones', () => {
    for (const { id, text } of TODAY) {
      const typed = opened({ preset: id, engine: 1 }, {});
      expect([typed, { ...typed, revision: revisionOf(text) }].map((link) => isCurrentLink(link))).toEqual([
        true,
        true,
      ]);
    }
  });
});

describe('a link to a lesson’s stop', () => {
  const [A, B, C, D] = [
    'Five servers start.',
    'One asks for votes.',
    'A majority says yes.',
    'Now it sends heartbeats.',
  ];
  const lesson = (id: string, ...stops: string[]) => {
    return {
      id,
      title: id,
      summary: later`A lesson`,
      text: `raft 1\n${stops.map((words) => `stop ${words}\n`).join('')}`,
    };
  };
  const first = lesson('a', A, B, C, D);
  const made = { preset: 'a', revision: revisionOf(first.text) };

  const recorded = (linked: LinkedTexts, today: (typeof first)[], answers = '') => {
    const result = addTexts(linked, today, answers.split(' ').filter(Boolean));
    if (!result.ok) throw new Error([...result.problems, ...result.questions].join('\n'));
    return result.linked;
  };

  /** Where the links to the four stops lead after these edits, each with its answers. `?` marks a stop that is gone. */
  function stopsAfter(...edits: [(typeof first)[], string?][]): string {
    const linked = edits.reduce((all, edit) => recorded(all, ...edit), recorded({}, [first]));
    const links = [1, 2, 3, 4].map((stop) => opened({ ...made, stop }, linked, edits.at(-1)?.[0]));
    return links.map(({ preset, stop, isStopGone }) => `${preset}${stop}${isStopGone ? '?' : ''}`).join(' ');
  }

  it('follows it when stops are added or moved', () => {
    expect(stopsAfter([[lesson('a', 'Welcome.', A, B, 'One asks for more votes.', C, D)]])).toBe('a2 a3 a5 a6');
    expect(stopsAfter([[lesson('a', D, A, C, B)]])).toBe('a2 a4 a3 a1');
  });

  it('follows the author’s answers, through later edits', () => {
    const merged = 'One asks, and wins.';
    expect(stopsAfter([[lesson('a', A, merged, D)], 'a:2=a:2 a:3=a:2'], [[lesson('a', 'Hello.', A, merged, D)]])).toBe(
      'a2 a3 a3 a4',
    );
    expect(stopsAfter([[lesson('a', A, B, C, D, 'End.')], 'a:1=gone a:2=a:5'])).toBe('a1? a5 a3 a4');
  });

  it('follows it into another lesson, edited or not', () => {
    const other = lesson('b', 'Again.', 'Most agree.');
    expect(stopsAfter([[other, lesson('a', A, B, D)], 'a:3=b:2'])).toBe('a1 a2 b2 a3');
    expect(stopsAfter([[other, first]], [[other, lesson('a', A, B)], 'a:3=b:2 a:4=gone'])).toBe('a1 a2 b2 a2?');
    expect(stopsAfter([[other], 'a:3=b:2'])).toBe('null1 null2 b2 null4');
  });

  it('says so if its stop is gone, and opens the old lesson if all are', () => {
    expect(stopsAfter([[lesson('a', 'Hello.', B, D)], 'a:1=gone a:3=gone'])).toBe('a1? a2 a2? a3');
    expect(stopsAfter([[lesson('a', 'New.')], 'a:1=gone a:2=gone a:3=gone a:4=gone'])).toBe('null1 null2 null3 null4');
  });

  it('is never guessed', () => {
    expect(() => stopsAfter([[lesson('a', A, 'Who will lead?', 'A majority says no.', D, D)]])).toThrow(
      /^a:2 was “One asks for votes.”\na:3 was .*\n {2}similar words: a:3 .*\na:4 was /,
    );
  });

  it.each([
    ['a:4', 'write an answer as'],
    ['a:5=gone', 'isn’t an old stop'],
    ['a:4=a:4', 'no stop a:4'],
    ['a:4=gone a:4=a:1', 'has an answer already'],
  ])('refuses the answer %s', (answers, says) => {
    expect(() => stopsAfter([[lesson('a', A, B, C)], answers])).toThrow(says);
  });

  it('opens the same words or says that they’re gone, after any edits that only cut, add and move', async () => {
    const words = [A, B, C, D, 'Five servers stop.', 'A majority says no.'];
    const edits = fc.array(fc.shuffledSubarray(words, { minLength: 1 }), { minLength: 1, maxLength: 4 });
    const property = fc.property(edits, (versions) => {
      let [linked, before] = [recorded({}, [first]), [A, B, C, D]];
      for (const [i, stops] of versions.entries()) {
        const gone = before.flatMap((one, at) => (stops.includes(one) ? [] : `a:${at + 1}=gone`));
        const today = [{ ...first, text: `${lesson('a', ...stops).text}wait ${i + 1}\n` }];
        [linked, before] = [recorded(linked, today, gone.join(' ')), stops];
        for (const [at, said] of [A, B, C, D].entries()) {
          const link = opened({ ...made, stop: at + 1 }, linked, today);
          const shown = (link.preset === null ? [A, B, C, D] : stops)[link.stop! - 1];
          if (link.isStopGone) expect(versions.slice(0, i + 1).some((one) => !one.includes(said))).toBe(true);
          else expect(shown).toBe(said);
        }
      }
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
  });
});

describe('a released link to a stop', () => {
  const wordsAt = (link: Link) => {
    const read = parse(textOfLink(link) ?? '');
    return read.ok ? stopsOf(read.scenario.script)[link.stop! - 1]?.text : undefined;
  };

  it.each([
    ['choose-a-leader', '-C0L', 7, 'to the leader, which adds it'],
    ['majorities-overlap', 'IXXe', 6, 'three and three'],
    ['majorities-overlap', 'IXXe', 9, 'Nobody else can win this term'],
    ['after-a-crash', 'qbTA', 2, 'no more heartbeats'],
    ['choose-a-leader', 'gKR7', 7, 'three roles'],
  ])('of %s %s %i opens its subject', (preset, revision, stop, words) => {
    const link = opened({ preset, revision, stop }, LINKED_TEXTS);
    expect([wordsAt(link), link.isStopGone]).toEqual([expect.stringContaining(words), undefined]);
  });

  it.each([
    ['after-a-crash', 'qbTA', 4],
    ['on-disk', 'oknR', 11],
    ['snapshots', 'k5nJ', 8],
    ['one-server', 'Xeta', 1],
  ])('of %s %s %i says that it’s gone', (preset, revision, stop) => {
    expect(opened({ preset, revision, stop }, LINKED_TEXTS)).toMatchObject({ preset, isStopGone: true });
  });
});
