// A shared run: what its reader is told, and where watching it waits.
import { afterEach, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { encodeLink } from '../../links/link.ts';
import { toArray } from '../../model/base/list.ts';
import type { World } from '../../model/world.ts';
import { actionTexts, storyOfPage, wholeStory } from '../../wording/tests/toldStory.fixture.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { notesAtMoment, selectShared } from '../store/shared.ts';
import type { SharedMoment } from '../store/sharedMoment.ts';
import type { PageState } from '../store/store.ts';
import { read, testSession } from './page.fixture.ts';
import { showMoment, shownMoment, watchShared } from './tour.ts';

afterEach(() => void vi.unstubAllGlobals());

async function receive(sent: PageState) {
  const page = testSession();
  await openLink(page.session, encodeLink(currentLink(sent)));
  const shared = selectShared(page.state()) as SharedMoment;
  const told = await storyOfPage(page.session);
  const notes = () => notesAtMoment(page.state()).map(({ action }) => action.text);
  return { ...page, shared, told, notes };
}

async function share(byHand: string, tick: number, script = '') {
  const { session, state } = testSession();
  await session.load(read(`raft 1\nseed 106\n${script}by hand\n${byHand}`), { cursor: { tick } });
  return receive(state());
}

it('tells what the commands really did, up to the shared moment', async () => {
  const { told } = await share(
    `@500 crash n4
@510 crash n4
@600 drop next answer servers > c1
@5000 call c1 put x 1
@7000 call c1 put x 2
@7200 call c1 put x 3
@8000 cut leader > n2
@8000 crash leader
@8001 crash n2
@8100 drop next heartbeat n1 > n2
@9500 restart n1`,
    9000,
  );
  expect(wholeStory(told)).toMatchInlineSnapshot(`
    [
      "The run began.",
      "- n1 won term 1, with the votes of n3 and n5.",
      "The sender crashed n4.",
      "- “Crash n4” had no effect.",
      "c1 sent “put x 1”.",
      "The sender dropped n1’s answer to c1.",
      "- c1 sent “put x 1” again, and n1 answered: ok.",
      "- Entry 3, a copy of c1’s request, was skipped.",
      "c1 sent 2 writes. [all answered]",
      "The sender cut the link from n1 to n2.",
      "The sender crashed n1 and n2.",
      "- n5 lost 4 elections: it reached only n3.",
      "- n3 lost term 6: it reached only n5.",
      "The sender chose to drop the next heartbeat from n1 to n2.",
      "- No server led.",
    ]
  `);
});

it('lists the script’s commands too, however far apart, and never as the sender’s', async () => {
  const script = '@500 crash n4\n@8000 restart n4\n@16000 partition n1, n2 | n3, n4, n5\n@30000 heal\n';
  const { told } = await share('@510 crash n5', 24_000, script);
  expect(actionTexts(told)).toMatchInlineSnapshot(`
    [
      "The run began.",
      "The scenario crashed n4.",
      "The sender crashed n5.",
      "The scenario restarted n4.",
      "The scenario cut n1 and n2 off from the other servers.",
    ]
  `);
});

it('tells entries without a client, by the server that took them', async () => {
  const lines = '@500 start leader a\n@510 start leader b\n@520 crash n4\n@530 start servers "c d"\n@540 start n2 e';
  expect(wholeStory((await share(lines, 600)).told)).toMatchInlineSnapshot(`
    [
      "The run began.",
      "- n1 won term 1, with the votes of n3 and n5.",
      "The sender proposed 2 entries to n1.",
      "The sender crashed n4.",
      "The sender proposed “c d” to n1.",
      "- n1 kept a majority: 4 of 5 voters.",
      "- “Propose e to n2” had no effect.",
      "✓ Append “c d” to n1’s log",
      "✓ Copy to a majority",
      "✓ Commit",
      "✓ Apply “c d”",
    ]
  `);
});

it('keeps only a bug’s line among those that are folded away', async () => {
  const { told } = await share('@500 crash n4\n@600 bug on commits-alone\n@700 restart n4\n@800 pause n2', 900);
  expect(actionTexts(told, 0)).toEqual(['The sender added the bug “commits-alone”.', 'The sender paused n2.']);
});

it('takes the note away when the reader acts at its moment, until they undo that', async () => {
  const { session, state, notes, shared } = await share('@500 crash n4\n@500 note Only n4 is down', 500);
  expect(notes()).toEqual(['Only n4 is down']);
  await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] });
  expect([notes(), selectShared(state())]).toEqual([[], null]);
  await session.undo();
  expect([notes(), selectShared(state())]).toEqual([['Only n4 is down'], shared]);
});

it('waits at each note, passes over an idle minute, and ends at the shared moment', LONG, async () => {
  const page = await share('@500 note before\n@500 crash n4\n@500 note after\n@60000 restart n4', 60_100);
  const { session, state, shared, notes } = page;
  const fingerprint = await session.fingerprint();
  // A clock of the test's own: each frame counts as 50 ms.
  let frames = 0;
  vi.stubGlobal('performance', { now: () => frames * 50 });
  vi.stubGlobal('requestAnimationFrame', (run: (now: number) => void) => {
    const frame = { isCancelled: false };
    setTimeout(async () => {
      await session.settled();
      setTimeout(() => frame.isCancelled || run(++frames * 50));
    });
    return frame;
  });
  vi.stubGlobal('cancelAnimationFrame', (frame: object) => Object.assign(frame, { isCancelled: true }));
  for (const wanted of [['before'], ['after'], []]) {
    await watchShared(session, shared);
    await expect.poll(() => state().playing, { timeout: 30_000 }).toBe(false);
    expect(notes()).toEqual(wanted);
  }
  expect(shared).toMatchObject(shownMoment(state()));
  expect(await session.fingerprint()).toBe(fingerprint);
  expect(frames).toBeLessThan(400);
});

it('finds every note and command of a random run at the moment where it was made', LONG, async () => {
  for (let seed = 1; seed <= 15; seed++) {
    const { session, state } = testSession();
    await session.load(read(`raft 1\nseed ${seed}`));
    const made = [];
    for (let round = 0; round < 8; round++) {
      const draw = seededRandomInt(`tour ${seed}`, round);
      await session.seek({ step: state().step + draw('wait', 3) * draw('steps', 400) });
      await session.perform(randomCommand(state().world as World, draw));
      await session.annotate({ do: 'note', text: `note ${round}` });
      made.push({ ...shownMoment(state()), text: `note ${round}` });
    }
    const reader = await receive(state());
    const { notes, episodes, story } = reader.told;
    expect(notes).toEqual(made);
    expect(wholeStory(reader.told).filter((row) => row.startsWith('>'))).toEqual(made.map(({ text }) => `> ${text}`));
    expect(wholeStory(reader.told).map((row) => row.replace(/^The sender/, 'You'))).toEqual(
      wholeStory(await storyOfPage(session)),
    );
    const told = [...toArray(episodes), story].flatMap(({ actions, outcomes }) => [
      ...actions,
      ...outcomes.filter(({ kind }) => kind === 'ignored'),
    ]);
    expect(told).toHaveLength(JSON.parse(reader.shared.commands).length);
    for (const moment of made) {
      await showMoment(reader.session, moment);
      expect(reader.notes()).toContain(moment.text);
    }
  }
});

it('says that a client has sent a request only once it has left the queue', async () => {
  const byHand =
    '@1000 crash n1, n2, n3\n@1001 call c1 put x 1\n@1002 call c1 put x 2\n@1003 call c1 put x 3\n@2000 restart n1';
  const textsAt = async (tick: number): Promise<string[]> => actionTexts((await share(byHand, tick)).told).slice(2);
  expect(await textsAt(1500)).toEqual(['c1 sent “put x 1”.', 'c1 queued 2 writes.']);
  expect(await textsAt(9000)).toEqual(['c1 sent 3 writes. [answered below]', 'The sender restarted n1.']);
});
