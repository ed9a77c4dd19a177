import { expect, it } from 'vitest';
import { parse } from '../../scenario/parse.ts';
import { loadFullTranslation } from '../../translations/loadFullTranslation.ts';
import { withTranslation } from '../../translations/translate.ts';
import { essentialReference, scenarioReference } from './reference.ts';

it.each(['en', 'zh-Hans'] as const)(
  'every line of the reference can be written as it stands, in %s',
  async (language) => {
    const parts = withTranslation(await loadFullTranslation(language), scenarioReference);
    const [commands, script, conditions, selectors, setup] = parts.map(({ lines }) => lines);
    const essentials = withTranslation(await loadFullTranslation(language), essentialReference);
    const texts = [
      ['raft 1', ...essentials.flatMap(({ lines }) => lines)].join('\n'),
      setup?.join('\n'),
      ...[...(script ?? []), ...(commands ?? [])].map(
        (line) => `raft 1\n${/ (join|leave) /.test(line) ? 'shards 10' : 'spares 2'}\n${line}`,
      ),
      ...(conditions ?? []).map((line) => `raft 1\nshards 10\nawait ${line}`),
      ...(selectors ?? []).map((line) => `raft 1\nshards ${line.includes(' of ') ? 10 : 0}\npause ${line}`),
    ];
    for (const text of texts) expect([text, parse(text ?? '')]).toEqual([text, expect.objectContaining({ ok: true })]);
  },
);
