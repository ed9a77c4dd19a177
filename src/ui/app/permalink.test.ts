import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { encodeLink } from '../../links/link.ts';
import { PINNED_WHY_LINKS } from '../../links/pinnedLinks.fixture.ts';
import { formatServerStates, PINNED_MOMENTS } from '../../links/pinnedMoments.fixture.ts';
import { notify } from '../session/notices.ts';
import { allowCodeOf } from '../session/ownCode.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { linkToStart } from '../sideRuns/labResults.ts';
import { decodeSelection, encodeSelection } from '../store/linkSelection.ts';
import type { Selection } from '../store/store.ts';
import { currentLink, openLink } from './permalink.ts';

describe('what was selected, as a word of a link', () => {
  const selections: readonly Selection[] = [
    { kind: 'node', id: 'n4' },
    { kind: 'node', id: 'c12' },
    { kind: 'node', id: 'w3' },
    { kind: 'message', id: 'f1>w3@1000' },
    { kind: 'link', from: 'n1', to: 'n3' },
    { kind: 'message', id: 'n1>n3@1000' },
    { kind: 'message', id: 'n1>n3@1000.2*1' },
    { kind: 'entry', node: 'n4', index: 6 },
    { kind: 'operation', offset: 3 },
    { kind: 'event', ref: { step: 137, n: 0 } },
    { kind: 'event', ref: { step: 137, n: 0 }, lost: 'n1>n3@1000.2*1' },
  ];

  it.each(selections)('comes back as it was: %o', (selection) => {
    expect(decodeSelection(encodeSelection(selection))).toEqual(selection);
  });

  it('is nothing where the word means nothing', () => {
    const words = [
      null,
      '',
      'n',
      'x4',
      'n1>',
      'n4.x',
      'why',
      'why3',
      'why3.x',
      'why3.0-',
      'why3.0-n1',
      'why3.0-<b>n1>n2@4',
      'javascript:alert(1)',
    ];
    expect(words.map(decodeSelection)).toEqual(words.map(() => null));
    expect(encodeSelection(null)).toBeNull();
  });
});

describe('a pinned link to a picture of causes', () => {
  const open = async (hash: string) => {
    const { session, state } = testSession();
    expect(await openLink(session, hash)).toBeNull();
    const { selection, notices } = state();
    if (selection?.kind !== 'event') throw new Error('no question');
    expect(notices).toEqual([]);
    return { session, ...selection };
  };

  it('asks about the same commit', async () => {
    const { session, ref } = await open(PINNED_WHY_LINKS.why);
    expect(await session.askWhy({ type: 'why', event: ref })).toMatchObject({
      explanation: { event: { type: 'CommitAdvanced', at: 511, to: 2, holders: ['n2', 'n3', 'n4'] } },
    });
  });

  it('loses the same message', async () => {
    const { session, ref, lost = '' } = await open(PINNED_WHY_LINKS.whatIf);
    expect(await session.askWhy({ type: 'whatIf', event: ref, lost })).toMatchObject({
      future: { outcome: { type: 'CommitAdvanced', at: 515, to: 2, holders: ['n1', 'n2', 'n4'] } },
    });
  });
});

describe('a link', () => {
  it('opens the moment that was shared, with what was done by hand', async () => {
    const mine = testSession();
    await mine.session.load(read('raft 1\nseed 7\ntimeout n1\n'));
    await mine.session.seek({ tick: 350 });
    await mine.session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] });
    mine.session.store.setState({ selection: { kind: 'node', id: 'n2' }, speed: 1 / 10, tab: 'history' });
    await mine.session.fingerprint();

    const yours = testSession();
    expect(await openLink(yours.session, `#${encodeLink(currentLink(mine.state()))}`)).toBeNull();
    const { world, step, shownAt, selection, speed, tab, fingerprint } = mine.state();
    expect(yours.state()).toMatchObject({ step, shownAt, selection, speed, tab, fingerprint, notices: [] });
    expect(yours.state().world).toEqual(world);
  });

  it('can be made while a notice with a button is open', async () => {
    const { session, state, requests } = testSession();
    await session.load(read('raft 1\n'), { cursor: { step: 3 } });
    notify(session.store, { tone: 'info', title: 'Found', detail: '', action: { label: 'Next', run() {} } });
    session.store.setState({ fingerprint: null });
    expect(await session.fingerprint()).toMatch(/^[0-9a-f]{16}$/);
    expect(state().notices).toHaveLength(1);
    expect(requests.at(-1)).toEqual({ type: 'seek', cursor: { step: 3 }, budgetMs: expect.any(Number) });
  });

  it('brings code only with its reader’s permission', async () => {
    const scenario = read('raft 1\nrule adoptTerm {\n  return false;\n}\ntimeout n1\n');
    const { session, state, requests } = testSession();
    const link = linkToStart(scenario);
    const sent = () => JSON.stringify(requests).includes('return false');
    expect(await openLink(session, link)).toBeNull();
    expect(state()).toMatchObject({ dialog: 'code', linkWithCode: link });
    expect([state().world?.script.length, sent()]).toEqual([2, false]);
    allowCodeOf(scenario);
    expect(await openLink(session, link)).toBeNull();
    expect(sent()).toBe(true);
  });

  it.each(PINNED_MOMENTS.filter(({ what }) => /leader-crash|lab|figure-8/.test(what)))(
    'of a release shows its moment without a warning, and can be shared again: $what',
    async ({ hash, time, servers }) => {
      const [mine, yours] = [testSession(), testSession()];
      expect(await openLink(mine.session, hash)).toBeNull();
      expect(await openLink(yours.session, encodeLink(currentLink(mine.state())))).toBeNull();
      for (const { world, shownAt, notices } of [mine.state(), yours.state()]) {
        expect([shownAt, world && formatServerStates(world), notices]).toEqual([time, servers, []]);
      }
    },
  );

  it('of an earlier release isn’t blamed when a correction has moved it', async () => {
    const { session, state } = testSession();
    expect(await openLink(session, 'v=1&e=2&p=slow-clock&at=100.440')).toBeNull();
    expect(state().notices).toMatchObject([{ detail: expect.stringContaining('has been corrected') }]);
  });

  it('says so if it leads to another moment', async () => {
    const { session, state } = testSession();
    expect(await openLink(session, 'v=1&p=first-election&at=9.202&fv=1&f=0123456789abcdef')).toBeNull();
    expect(state()).toMatchObject({ step: 9, notices: [{ title: 'This isn’t exactly the shared moment' }] });
  });

  it('says why it can’t be opened, with its text if there is an error in it', async () => {
    const { session, requests } = testSession();
    const told = async (hash: string) => {
      const error = await openLink(session, hash);
      return [error?.message(), error?.text];
    };
    expect(await told('hello')).toEqual([expect.stringMatching(/isn’t a link/), null]);
    expect(await told('v=1&t=raft+1%0Acrahs+n1')).toEqual([
      expect.stringMatching(/^Line 2, column 1 of its scenario: .*crahs/),
      'raft 1\ncrahs n1',
    ]);
    expect(requests).toEqual([]);
  });
});

it('an old link to a stop has a notice only if the stop is gone', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const noticesOf = async (stop: number) => {
    const { session, state } = testSession();
    expect(await openLink(session, `#v=1&e=9&r=qbTA&p=after-a-crash&stop=${stop}`)).toBeNull();
    return state().notices.map(({ title }) => title);
  };
  expect([await noticesOf(3), await noticesOf(4)]).toEqual([[], ['This link’s step is gone']]);
});
