import { beforeAll, describe, expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { readSource } from '../../scripts/tidy/source.ts';
import { brokenTranslations, outdatedTranslations, updatedCatalogues } from '../../scripts/translations/compare.ts';
import { englishTexts, readCatalogues } from '../../scripts/translations/files.ts';
import { englishOf, type MarkedText, markedTexts } from '../../scripts/translations/texts.ts';
import { splitAtPlaceholders } from './catalogue.ts';
import { LANGUAGES } from './languages.ts';

describe.each(LANGUAGES.filter((language) => language !== 'en'))('%s', (language) => {
  // Reading the sources takes seconds. Without them, {a} and {a2} are taken for the same value.
  it('has the placeholders and the markup of the English in its catalogues', () => {
    const catalogues = readCatalogues(language);
    const texts = Object.entries(catalogues).flatMap(([part, catalogue]) =>
      Object.entries(catalogue).flatMap(([source, lines]) =>
        Object.keys(lines).map((english) => {
          const { words, names } = splitAtPlaceholders(english);
          return { part, source, words, values: names.map((name) => ({ code: name.replace(/\d+$/, ''), name })) };
        }),
      ),
    );
    expect(brokenTranslations(texts, catalogues)).toEqual([]);
  });

  describe('compared with the sources', LONG, () => {
    let texts: MarkedText[] = [];
    beforeAll(() => {
      texts = englishTexts();
    });

    it('has the placeholders and the markup of the English', () => {
      expect(brokenTranslations(texts, readCatalogues(language))).toEqual([]);
    });

    it('has every text as it is today (`npm run translations` adds new ones)', () => {
      expect(outdatedTranslations(texts, readCatalogues(language))).toEqual([]);
    });
  });
});

describe('the check of a catalogue', () => {
  const FILE = 'src/ui/a.ts';
  const textsOf = (code: string) => markedTexts([readSource(FILE, code.replaceAll('#{', '${'))]);
  const checkWith = (check: typeof brokenTranslations) => (code: string, texts: Record<string, string>) =>
    check(textsOf(code), { page: { [FILE]: texts } }).map((one) => one.replace(`page.json, ${FILE}: `, ''));
  const [outdated, broken] = [checkWith(outdatedTranslations), checkWith(brokenTranslations)];

  it('finds nothing broken in a text that is new, edited or deleted', () => {
    const texts = { '{id} is already down': '{id} 已经崩溃了', '{id} crashes': '', Pause: '暂停' };
    expect(broken('t`#{id} is down`; t`#{id} crashes`; t`Restart`', texts)).toEqual([]);
  });

  it('names a text that is missing, and one that isn’t used', () => {
    expect(outdated("t`Crash`; count(n, 'entry', 'entries')", { Crash: '', Pause: '暂停' })).toEqual([
      '"Crash" has no translation.',
      '"{n} entries" has no translation.',
      '"Pause" isn’t used.',
    ]);
  });

  it('names a text whose English has changed, but doesn’t mind a renamed variable', () => {
    const old = { '{id} is already down': '{id} 已经崩溃了' };
    expect(outdated('t`#{id} is down`', old)).toEqual([
      '"{id} is down" has changed since it was translated. It was "{id} is already down".',
    ]);
    expect(outdated('t`#{node.name} is already down`', old)).toEqual([]);
  });

  it('names other placeholders and broken markup', () => {
    expect(broken('write`#{a} **asks** <b>#{b}</b>`', { '{a} **asks** <b>{b}</b>': '{a} **问 {c}' })).toEqual(
      ['lacks {b}', 'has {c}, which the English hasn’t', 'has a ** too many', 'has other <tags> than the English'].map(
        (problem) => `"{a} **asks** <b>{b}</b>": its translation ${problem}.`,
      ),
    );
  });

  it('lets a repeated value be left out, unless it differs somewhere', () => {
    const texts = { '{a} asks {a2}': '{a} 自问' };
    expect(broken('t`#{a} asks #{a}`', texts)).toEqual([]);
    expect(broken('t`#{a} asks #{a}`; t`#{a} asks #{b}`', texts)).toHaveLength(1);
  });

  it.each([
    ['event.leader', 'leader'],
    ['leader.id', 'leader'],
    ['MAX_SEEDS', 'maxSeeds'],
    ['doneAt - now', 'difference'],
    ['index - 1', 'index'],
    ['voters.length', 'numberOfVoters'],
    ['majority(voters)', 'majority'],
    ['durationText(left)', 'duration'],
    ['currentTermOf(leader)', 'currentTerm'],
    ['andList(owners.map(nameOf))', 'owners'],
    ['Math.round(share * 100)', 'share'],
    ["count(n, 'log entry', 'log entries')", 'logEntries'],
    ['{ node: event.sender }', 'sender'],
  ])('names the placeholder for %s {%s}', (code, name) => {
    expect(textsOf(`t\`It is #{${code}}\``).map(englishOf)).toContain(`It is {${name}}`);
  });

  it('renames placeholders in the English and in the translation, also if they swap names', () => {
    const before = {
      '{a} asks {b}': '{b} 被 {a} 问',
      '{n} left': { by: 'n', one: '{n} został', other: '{n} zostało' },
    };
    expect(
      updatedCatalogues(textsOf('t`#{b} asks #{a}`; t`#{votes} left`'), { page: { [FILE]: before } }).page,
    ).toEqual({
      [FILE]: {
        '{b} asks {a}': '{a} 被 {b} 问',
        '{votes} left': { by: 'votes', one: '{votes} został', other: '{votes} zostało' },
      },
    });
  });

  it('loses no translation when it brings a catalogue up to date', () => {
    const next = updatedCatalogues(textsOf('t`Crash`; t`Restart`'), {
      shell: { old: { Crash: '崩溃', Pause: '暂停' } },
    });
    expect(next).toMatchObject({ page: { [FILE]: { Crash: '崩溃', Restart: '' } }, shell: { old: { Pause: '暂停' } } });
  });
});
