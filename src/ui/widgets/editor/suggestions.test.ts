import { expect, it } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { PRESETS } from '../../../content/presets/presets.ts';
import { keywordExamples } from '../../../wording/scenario/reference.ts';
import { keywordHelpText, suggestionsFor } from './suggestions.ts';

const suggested = (before: string) => suggestionsFor(`raft 1\n${before}`).words;

it('only words that the parser would take there are suggested', () => {
  expect(suggested('cra')).toEqual(['crash']);
  expect(suggested('await n1.com')).toEqual(['commitIndex']);
  expect(suggested('await leader w')).toEqual(['within']);
  expect(suggested('call c1 p')).toEqual(['put']);
  expect(suggested('heal\nseed')).toEqual([]);
  expect(suggested('bug vote-t')).toEqual(['vote-twice']);
});

it('where any text can stand, nothing is suggested', () => {
  for (const before of ['note cra', '# cra', 'call c1 put cra', 'title cra', 'crash $', 'crash']) {
    expect([before, suggested(before)]).toEqual([before, []]);
  }
});

it('another word for a command leads to it', () => {
  expect(suggested('kill')).toEqual(['crash']);
});

it('a word is explained by the texts of the page', () => {
  expect(keywordHelpText('latency')).toBe('Delay. One way, chosen at random for each message.');
  expect(keywordHelpText('vote-twice')).toBe('Votes twice in a term.');
  expect(keywordHelpText('heal')).toBeNull();
  expect(keywordExamples('disk')).toEqual([expect.stringMatching(/^disk followers 5..10 /), 'disk 0']);
  expect(keywordExamples('within')).toEqual(['await leader within 500']);
});

it('a word that is right has no suggestion for Enter to accept', () => {
  for (const line of [
    'crash any follower',
    'repeat 2 { crash any server',
    'give-up any client',
    'expect answer c1 = no',
  ])
    expect([line, suggested(line)]).toEqual([line, []]);
  expect(suggestionsFor('raft 1\ncra', 'sh n1').words).toEqual([]);
  expect(suggestionsFor('raft 1\ncra', ' n1').words).toEqual(['crash']);
});

it('no list is open at the end of any line of a preset', LONG, () => {
  for (const { text } of PRESETS) {
    for (const { index } of text.matchAll(/$/gm)) {
      const before = text.slice(0, index);
      const { from, words } = suggestionsFor(before);
      if (from < index) expect(words, before).toEqual([]);
    }
  }
});
