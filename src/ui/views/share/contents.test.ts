import { describe, expect, it } from 'vitest';
import { ENGLISH } from '../../../translations/catalogue.ts';
import { withTranslation } from '../../../translations/translate.ts';
import { describeLinkContents, iframeHtml, nonEmptyLineCount, scenarioFileName } from './Share.tsx';

const moment = {
  title: 'Split vote',
  preset: null,
  lines: 9,
  userCommands: 0,
  at: 2164,
  step: 1318,
  fingerprint: null,
};

describe('what is shared', () => {
  it('is told part by part', () => {
    expect(describeLinkContents(moment).map(({ text }) => text)).toEqual([
      '“Split vote”, 9 lines of text',
      'none',
      '2.164 s, step 1\u202f318',
      'unknown',
    ]);
  });
  it('says when a preset travels by its name alone', () => {
    const [scenario, userCommands] = describeLinkContents({ ...moment, preset: 'split-vote', userCommands: 1 });
    expect(scenario?.text).toBe('“Split vote”');
    expect(userCommands?.text).toBe('1 command');
  });
  it('becomes a file named after its title', () => {
    expect(scenarioFileName('Put the leader in a minority!')).toBe('put-the-leader-in-a-minority.raft');
    expect(scenarioFileName('选票瓜分！')).toBe('选票瓜分.raft');
    expect(scenarioFileName('…')).toBe('scenario.raft');
    expect(scenarioFileName('a'.repeat(100))).toHaveLength(65);
  });
  it('is embedded in the reader’s language', () => {
    const code = () => iframeHtml('https://example.org/#v=1&p=terms');
    expect(code()).toContain('/?embed#v=1&amp;p=terms"');
    expect(withTranslation({ ...ENGLISH, language: 'zh-Hans' }, code)).toContain(
      '/?embed&amp;lang=zh-Hans#v=1&amp;p=terms"',
    );
  });
  it('counts the lines that say something', () => expect(nonEmptyLineCount('raft 1\n\nheal\n')).toBe(2));
});
