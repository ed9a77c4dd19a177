import { expect, it } from 'vitest';
import { named, order, runTo, sample } from '../engine/world/sample.fixture.ts';
import { plain, sentence } from './sentence.ts';

it('doesn’t list the servers of both ends of a link as if they were those of the second', () => {
  const run = sample({ servers: 3, latency: [10, 10], election: [5000, 6000] });
  order(run, { type: 'timeout', nodes: named('n3') });
  runTo(run, 100);
  const events = order(run, { type: 'cut', from: [{ kind: 'leader' }], to: [{ kind: 'followers' }], both: false });
  expect(events.map((event) => plain(sentence(event)))).toContain(
    'You: Cut the link from the leader to all followers. This involves n3, n1 and n2.',
  );
});
