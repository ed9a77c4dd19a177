import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import type { Action } from '../../model/story.ts';
import { commandArbitrary } from '../../scenario/arbitrary.fixture.ts';
import { COMMAND_WORDS } from '../../scenario/commands.ts';
import { actionSentences } from './commandSentences.ts';

it('gives each type of command whole sentences of its own', async () => {
  const types = new Map<string, string>();
  for (const command of await fc.sample(commandArbitrary(DEFAULT_SETUP), { seed: 1, numRuns: 600 })) {
    const rest = { nodes: ['n1'], isOnLeader: false, op: null, isQueued: false, envelope: null };
    const action: Action = { ref: { step: 1, n: 0 }, at: 0, by: 'hand', command, ...rest };
    const text = actionSentences([action])
      .map((one) => one.text)
      .join('\n');
    expect(text).toMatch(/^\S.* (\w+ed|sent|began|made|set|let|cut|split|left|chose|gave) .*\S\.$/);
    expect(text).not.toMatch(/undefined|NaN|\[object|\[as | {2}/);
    expect(types.get(text) ?? command.type, text).toBe(command.type);
    types.set(text, command.type);
  }
  expect(new Set(types.values())).toEqual(new Set(COMMAND_WORDS));
});
