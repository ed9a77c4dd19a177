import * as v from 'valibot';
import { expect, it } from 'vitest';
import { read, testSession } from '../../session/page.fixture.ts';
import type { PageState } from '../../store/store.ts';
import { EmbedCommand, type EmbedEvent, lessonEmbedEvents } from './embed.ts';

const LESSON = `raft 1
title Three stops
nodes 3  seed 1
stop Nobody leads.
question Who will lead? {
  choice Nobody
    because The timer of n1 is about to run out.
  choice n1
    if leader n1
    because It asks first.
}
timeout n1
await leader
reveal
stop That was it.
`;

const is = (message: unknown) => v.safeParse(EmbedCommand, message).success;

it('takes only commands that it knows', () => {
  expect(is({ raft: 'play' })).toBe(true);
  expect(is({ raft: 'seek', step: 12 })).toBe(true);
  expect(is({ raft: 'seek', time: 400 })).toBe(true);
  expect(is({ raft: 'open', link: '#v=1&p=terms' })).toBe(true);
  expect(is({ raft: 'seek' })).toBe(false);
  expect(is({ raft: 'seek', step: -1 })).toBe(false);
  expect(is({ raft: 'seek', time: Number.POSITIVE_INFINITY })).toBe(false);
  expect(is({ raft: 'open' })).toBe(false);
  expect(is({ raft: 'explode' })).toBe(false);
});

it('tells what happens in a lesson, once', async () => {
  const { session } = testSession();
  const told: EmbedEvent[] = [];
  session.store.subscribe((is: PageState, was: PageState) => told.push(...lessonEmbedEvents(is, was)));
  await session.load(read(LESSON));
  for (let i = 0; i < 4; i++) await session.jump(['stop', 'question', 'answer'], true);
  expect(told).toEqual([
    { raft: 'stop', number: 1, of: 3, kind: 'text', text: 'Nobody leads.' },
    { raft: 'stop', number: 2, of: 3, kind: 'question', text: 'Who will lead?' },
    { raft: 'answer', stop: 2, choice: null, right: 1 },
    { raft: 'stop', number: 3, of: 3, kind: 'text', text: 'That was it.' },
    { raft: 'finished', lesson: 'Three stops' },
  ]);
});
