import { expect, it } from 'vitest';
import { indexCatalogues } from '../translations/catalogue.ts';
import { withTranslation } from '../translations/translate.ts';
import { entryLine, eventLine } from './line.ts';
import { commandRefusalLine } from './problemLine.ts';
import { commandRefusalClause } from './problems/commandRefusal.ts';
import { fitOpText } from './text/fitOp.ts';
import { capitalize, joinWithCommas, withFullStop } from './text/richText.ts';
import { sampleEntry, sampleEvent } from './text/sampleMessages.fixture.ts';

const TEXTS = {
  '{text}.': '{text}。',
  '{before}, {label}': '{before}，{label}',
  'no-op': '空条目',
  'Repair the network': '修复网络',
  'There are no servers.': '没有节点。',
};

const inChinese = <T>(format: () => T): T =>
  withTranslation({ language: 'zh-Hans', texts: indexCatalogues([{ test: TEXTS }]), scenarios: new Map() }, format);

it('gives a Chinese text one full stop of its own kind, and no capital', () => {
  const texts = ['没有节点', '没有节点。', '他问：“谁？”'];
  expect(inChinese(() => texts.map(withFullStop))).toEqual(['没有节点。', '没有节点。', '他问：“谁？”']);
  expect(capitalize('get x 还在等待')).toBe('get x 还在等待');
});

it('separates labels with the comma of the language', () => {
  expect([[], ['a'], ['a', 'b', 'c']].map((all) => joinWithCommas(...all))).toEqual(['', 'a', 'a, b, c']);
  expect(inChinese(() => joinWithCommas('可靠', '回复乱序'))).toBe('可靠，回复乱序');
});

it('keeps lines for programs English, and translates a refusal for the page', () => {
  const refusal = { code: 'no-servers' } as const;
  const ignored = sampleEvent({ type: 'CommandIgnored', command: { type: 'heal' }, refusal, line: 0 });
  const lines = () => [eventLine(ignored), entryLine(sampleEntry(1, 1, { type: 'noop' })), commandRefusalLine(refusal)];
  expect(inChinese(lines)).toEqual(lines());
  expect(inChinese(() => commandRefusalClause(refusal))).toBe('没有节点');
});

it('gives a Chinese character the room of two letters in a cell', () => {
  const op = { type: 'value', value: '一二三四五六' } as const;
  expect([12, 11, 6].map((most) => fitOpText(op, most))).toEqual(['一二三四五六', '一二…五六', '一…六']);
});
