import { expect, it } from 'vitest';
import { PROGRESS_FIELDS, SERVER_FIELDS, SERVER_LIST_FIELDS } from '../../model/scenario/scenario.ts';
import { BUG_IDS, SETUP_OPTIONS } from '../../model/scenario/setup.ts';
import { CONDITION_WORDS } from '../../scenario/conditions.ts';
import { parse } from '../../scenario/parse.ts';
import { loadFullTranslation } from '../../translations/loadFullTranslation.ts';
import { withTranslation } from '../../translations/translate.ts';
import { essentialReference, keywordExamples, listExamples, scenarioReference } from './reference.ts';

it.each(['en', 'zh-Hans'] as const)(
  'every line of the reference can be written as it stands, in %s',
  async (language) => {
    const parts = withTranslation(await loadFullTranslation(language), scenarioReference);
    const [commands, script, conditions, selectors, setup, options, bugs] = parts.map(({ lines }) => lines);
    const essentials = withTranslation(await loadFullTranslation(language), essentialReference);
    const texts = [
      ['raft 1', ...essentials.flatMap(({ lines }) => lines)].join('\n'),
      setup?.join('\n'),
      ...[...(script ?? []), ...(commands ?? [])].map(
        (line) => `raft 1\n${/ (join|leave|move|of \d+)\b/.test(line) ? 'shards 10' : 'spares 2  clients 2'}\n${line}`,
      ),
      ...[...(options ?? []), ...(bugs ?? [])].map((line) => `raft 1\n${line}`),
      ...(conditions ?? []).map((line) => `raft 1\nshards 10\nawait ${line}`),
      ...(selectors ?? []).map((line) => `raft 1\nshards ${line.includes(' of ') ? 10 : 0}\npause ${line}`),
    ];
    for (const text of texts) expect([text, parse(text ?? '')]).toEqual([text, expect.objectContaining({ ok: true })]);
  },
);

it('has an example for each option, bug, condition and field', () => {
  const lines = listExamples().map(({ line }) => ` ${line.replace(/#.*/, '')} `);
  const wanted = [
    ...Object.values(SETUP_OPTIONS).map(({ keyword }) => ` ${keyword} `),
    ...BUG_IDS.map((bug) => ` bug ${bug} `),
    ...CONDITION_WORDS.map((word) => ` ${word} `),
    ...[...SERVER_FIELDS, ...SERVER_LIST_FIELDS, ...PROGRESS_FIELDS].map((field) => `.${field} `),
  ];
  expect(wanted.filter((words) => !lines.some((line) => line.includes(words)))).toEqual([]);
});

it('explains a word that begins no line by a line that has it', () => {
  expect(keywordExamples('rest')).toEqual([expect.stringMatching(/^partition n1, n2 \| rest/)]);
});
