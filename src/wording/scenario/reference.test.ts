import { expect, it } from 'vitest';
import { parse } from '../../language/parse.ts';
import { REFERENCE } from './reference.ts';

const [commands, script, conditions, selectors, setup] = REFERENCE.map(({ lines }) => lines);

it('every line of the reference can be written as it stands', () => {
  const texts = [
    setup?.join('\n'),
    ...[...(script ?? []), ...(commands ?? [])].map((line) => `raft 1\nspares 2\n${line}`),
    ...(conditions ?? []).map((line) => `raft 1\nshards 10\nawait ${line}`),
    ...(selectors ?? []).map((line) => `raft 1\npause ${line}`),
  ];
  for (const text of texts) expect([text, parse(text ?? '')]).toEqual([text, expect.objectContaining({ ok: true })]);
});
