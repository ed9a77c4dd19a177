// The key that a job's table follows travels in links, and stays with its job.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DEFAULT_LINK_VIEW, decodeLink, encodeLink, MAX_FOLLOWED_KEY_CHARS } from '../../links/link.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { currentLink, openLink } from './permalink.ts';

const JOB = 'raft 1\njob wordcount  input text "an otter\\na seal"  reduces 2\n';

const linkWith = (followedKey: string): string =>
  encodeLink({
    engine: 1,
    preset: 'word-count',
    text: '',
    cursor: null,
    fingerprint: null,
    view: { ...DEFAULT_LINK_VIEW, followedKey },
  });

function keyOf(link: string): string | undefined {
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.error.code);
  return decoded.link.view.followedKey;
}

it('any key survives a link, also at the end of a sentence or encoded again', async () => {
  const piece = fc.oneof(
    fc.constantFrom('_0041', '%41', '&t=', '#', '+', ' ', '\n', '.', '。', '北京', '\ud83d', '\u212a'),
    fc.nat(0xffff).map((code) => String.fromCharCode(code)),
  );
  await fc.assert(
    fc.property(fc.array(piece, { minLength: 1 }), (pieces) => {
      const key = pieces.join('');
      const link = linkWith(key);
      expect([link, `${link}).`, encodeURIComponent(link)].map(keyOf)).toEqual([key, key, key]);
    }),
    { seed: 1, numRuns: 200 },
  );
});

it('a key can be typed into a link, and an overlong one is left out', () => {
  const longest = '鲸'.repeat(MAX_FOLLOWED_KEY_CHARS);
  expect(keyOf('#v=1&p=word-count&follow=北京')).toBe('北京');
  expect([keyOf(linkWith(longest)), keyOf(linkWith(`${longest}a`))]).toEqual([longest, undefined]);
  expect(linkWith('')).not.toContain('follow');
});

it('the key is shared on, outlasts a restart, and doesn’t follow the reader to another run', async () => {
  const { session, state } = testSession({ mayAutoplay: () => false });
  const link = `#v=1&t=${encodeURIComponent(JOB)}`;
  await openLink(session, `${link}&follow=seal&sel=w1`);
  await session.seek({ step: 1 });
  expect(currentLink(state()).view).toMatchObject({ followedKey: 'seal', selection: 'w1' });
  await session.restart();
  expect(state().followedKey).toBe('seal');
  await session.load(read(JOB));
  expect(state().followedKey).toBe('');
});
