// Tells a link's actions from the reader's own.
import { expect, it } from 'vitest';
import type { UserCommand } from '../../model/scenario/scenario.ts';
import type { Action } from '../../model/story.ts';
import { createIsFromSender } from './shared.ts';

const commandAt = (tick: number): UserCommand => ({ tick, after: 0, command: { type: 'heal' } });
const actionAt = (at: number, step: number) => ({ by: 'hand', at, ref: { step, n: 0 } }) as Action;

it.each([100, 200])('credits the reader with their first action at %i ms, after the sender’s at 100 ms', (tick) => {
  const shared = { step: 10, tick: 100, selection: null, commands: JSON.stringify([commandAt(100)]) };
  const isFromSender = createIsFromSender(shared, [commandAt(100), commandAt(tick)]);
  expect([actionAt(100, 10), actionAt(tick, 11)].map(isFromSender)).toEqual([true, false]);
});
