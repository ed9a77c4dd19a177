import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { rich } from '../ui/widgets/Rich.tsx';
import { andList, count, nodeLinks, orList, paragraph, sentences, write } from '../wording/text/richText.ts';
import { type Catalogue, indexCatalogues } from './catalogue.ts';
import { type Language, pickLanguage } from './languages.ts';
import { scenarioText } from './scenarioText.ts';
import { splitSentences } from './spacing.ts';
import { inEnglish, later, t, withTranslation } from './translate.ts';

function speaking<T>(texts: Catalogue[string], format: () => T, language = 'zh-Hans') {
  const entries = indexCatalogues([{ texts }]);
  return withTranslation({ language: language as Language, texts: entries, scenarios: entries }, format);
}

describe('a text', () => {
  const VOTES = { '{node} votes for {other}.': '{other} 得到了 {node} 的选票。', Crash: '崩溃', Restart: '' };

  it('has its values in the order of the translation', () => {
    expect(speaking(VOTES, () => t`${'n1'} votes for ${'n2'}.`)).toBe('n2 得到了 n1 的选票。');
  });

  it('stays English without a translation, for programs, and afterwards', () => {
    const label = later`Crash`;
    expect(speaking(VOTES, () => [t(label), t`Restart`, t`Pause`, inEnglish(() => t(label))])).toEqual([
      '崩溃',
      'Restart',
      'Pause',
      'Crash',
    ]);
    expect(t(label)).toBe('Crash');
  });

  it('has spaces beside Latin values only', () => {
    expect(speaking(VOTES, () => t`${'自己'} votes for ${'n2'}.`)).toBe('n2 得到了自己的选票。');
    expect(speaking({ 'Ask {id}.': '问{id}吧。' }, () => t`Ask ${'n2'}.`)).toBe('问 n2 吧。');
  });

  it('never shows its sense', () => {
    expect(t`Play [as area]`).toBe('Play');
    expect(speaking({ Play: '播放', 'Play [as area]': '演练' }, () => [t`Play`, t`Play [as area]`])).toEqual([
      '播放',
      '演练',
    ]);
  });

  it('keeps mentions and bold words, and takes no markup from a value', () => {
    const texts = {
      '{node} **stores** {value}.': '{value} 已由 {node} **保存**。',
      'Key <b>{key}</b>': '键 <b>{key}</b>',
    };
    expect(speaking(texts, () => write`${{ node: 'n1' }} **stores** ${'**{node}'}.`)).toEqual([
      '**{node} 已由 ',
      { node: 'n1' },
      ' ',
      { strong: '保存' },
      '。',
    ]);
    expect(renderToStaticMarkup(speaking(texts, () => rich`Key <b>${'</b>x'}</b>`))).toBe('键 <b>&lt;/b&gt;x</b>');
  });

  it('can have the plural forms of a third language', () => {
    const texts = { '{n} votes': { by: 'n', one: '{n} głos', few: '{n} głosy', other: '{n} głosów' } };
    expect(speaking(texts, () => [1, 3, 5, 22].map((n) => count(n, 'vote')), 'pl')).toEqual([
      '1 głos',
      '3 głosy',
      '5 głosów',
      '22 głosy',
    ]);
  });
});

it('writes lists, numbers and rows of sentences as the language does', () => {
  const format = () => [andList(['n1', 'n2', 'n3']), orList(['a', 'b']), count(1318, 'vote')];
  expect(format()).toEqual(['n1, n2 and n3', 'a or b', '1\u202f318 votes']);
  expect(speaking({ '{n} votes': '{n} 票' }, format)).toEqual(['n1、n2 和 n3', 'a 或 b', '1,318 票']);
  expect(speaking({}, () => nodeLinks(['n1', 'n2']))).toEqual([{ node: 'n1' }, ' 和 ', { node: 'n2' }]);
  expect(sentences('好。', 'n1 赢了。')).toBe('好。n1 赢了。');
  expect(paragraph('好。', 'n1 赢了。')).toEqual(['好。n1 赢了。']);
});

it('finds the ends of sentences in both scripts', () => {
  expect(splitSentences('It takes 1.5 s. n1 wins!')).toEqual(['It takes 1.5 s. ', 'n1 wins!']);
  expect(splitSentences('用了 1.5 s。它问“为什么？”n1 赢了！')).toEqual([
    '用了 1.5 s。',
    '它问“为什么？”',
    'n1 赢了！',
  ]);
});

it('translates what our scenarios say, and leaves a user’s words', () => {
  const texts = { 'By {n}': '增加 {n}', Yes: '会' };
  const english = ['By 2', 'Yes', 'By the way', 'constructor'];
  expect(speaking(texts, () => english.map(scenarioText))).toEqual(['增加 2', '会', 'By the way', 'constructor']);
});

it.each([
  [['zh-CN', 'en'], 'zh-Hans'],
  [['en-US', 'zh-CN'], 'en'],
  [['de', 'ZH_tw.UTF-8'], 'zh-Hans'],
  [[undefined, 7, '', 'C', 'zhx'], null],
])('chooses for the wishes %j the language %s', (wishes, language) => expect(pickLanguage(wishes)).toBe(language));
