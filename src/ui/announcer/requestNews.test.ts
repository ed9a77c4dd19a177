import { expect, it } from 'vitest';
import { runTrial } from '../../engine/trials/trial.ts';
import { read } from '../session/page.fixture.ts';
import { type OwnRequest, requestNews, requestsOf } from './requestNews.ts';

/** Plays a script whose last request is the reader's own, and returns all that is said about that request. */
function newsOf(script: string): string[] {
  const texts: string[] = [];
  let open: OwnRequest[] = [];
  runTrial(
    read(`raft 1\nnodes 3  clerks 2  latency 10\ntimeout n1\nawait leader\nwait 100\n${script}\nwait 600\nend`),
    {
      until: null,
      onEvents(events, world) {
        const own = events
          .flatMap((event) => (event.type === 'CommandPerformed' ? requestsOf(event) : []))
          .filter(({ call }) => 'value' in call && call.value === 'mine');
        const news = requestNews([...open, ...own], events, world);
        texts.push(...news.texts);
        open = news.open;
      },
    },
  );
  return texts;
}

it.each([
  ['an earlier request of the same client', 'call c1 put x other\nwait 5\ncall c1 put x mine'],
  ['another client’s request', 'call c2 put x other\ncall c1 put x mine'],
])('the answer to %s, for the same key, is not taken for the reader’s', (_, script) => {
  expect(newsOf(script)).toEqual([expect.stringContaining('mine')]);
});

it('says once that a request keeps waiting', () => {
  expect(newsOf('crash n2, n3\ncall c1 put x mine')).toEqual([expect.stringMatching(/^c1 has no answer yet\./)]);
});
