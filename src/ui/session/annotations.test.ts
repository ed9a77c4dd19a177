// Notes and checks by hand, from the session to the text, the link and the shell.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { noteLines } from '../../cli/scenarios/scenarioReport.ts';
import { scriptText } from '../../engine/tests/randomScript.fixture.ts';
import { DEFAULT_LINK_VIEW, decodeLink, encodeLink, linkSource, textOfLink } from '../../links/link.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { selectAnnotations, withUserCommands } from '../store/selectors.ts';
import { read, testSession } from './page.fixture.ts';

const restart = { type: 'restart', nodes: [{ kind: 'id', id: 'n1' }] } as const;

async function open(text: string) {
  const page = testSession();
  await page.session.load(read(text));
  const note = (text: string) => page.session.annotate({ do: 'note', text });
  const notes = () =>
    selectAnnotations(page.state())
      .map(({ action }) => 'text' in action && action.text)
      .join(' ');
  return { ...page, note, notes };
}

it('keeps the notes of the past through branches, undo and a lost worker', async () => {
  const { session, note, notes, lose } = await open('raft 1\nby hand\n@100 note early\n@900 note late');
  await session.seek({ tick: 500 });
  await session.perform(restart);
  await note('restarted');
  expect(notes()).toBe('early restarted');
  await session.undo();
  await session.seek({ tick: 200 });
  await note('shared');
  expect(notes()).toBe('early shared late');
  lose();
  await session.settled();
  await session.redo();
  expect(notes()).toBe('early shared restarted');
});

it('replaces and removes a note, and adds none twice', async () => {
  const { session, state, note, notes } = await open('raft 1\nby hand\n@0 heal; @0 heal # both');
  await session.step();
  await note('one');
  await note('one');
  await session.annotate({ do: 'note', text: 'two' }, selectAnnotations(state())[0]);
  const again = read(scenarioSourceText(withUserCommands(state())));
  expect(again).toMatchObject({ userCommands: [{}, {}], annotations: [{ commandsAbove: 1, action: { text: 'two' } }] });
  await session.annotate(null, selectAnnotations(state())[0]);
  expect(notes()).toBe('');
});

const noteText = fc.string({
  unit: fc.oneof(
    fc.constantFrom(
      ...'"“”\'#＃;；{}\\ \n\r\t\u001b\u202e\u2028看',
      '👩‍💻',
      '\ud800',
      '```',
      '# raft-playground: for students',
    ),
    fc.string({ unit: 'binary', maxLength: 2 }),
  ),
});

for (const [numRuns, options] of [
  [15, {}],
  [120, LONG],
] as const) {
  it(`any note comes back from a link at its moment, which it doesn’t change (${numRuns} runs)`, options, async () => {
    const cursor = fc.oneof(fc.record({ step: fc.nat(40) }), fc.record({ tick: fc.nat(600) }));
    const moves = fc.array(cursor, { maxLength: 3 });
    const survives = fc.property(scriptText, moves, cursor, noteText, async (script, commandsAt, noteAt, text) => {
      const { session, state, note } = await open(script);
      for (const at of commandsAt) await session.seek(at).then(() => session.perform(restart));
      await session.seek(noteAt);
      const fingerprint = await session.fingerprint();
      const { step, shownAt, branch } = state();
      await note(text);
      expect(state()).toMatchObject({ step, shownAt, branch, fingerprint });

      const source = linkSource(withUserCommands(state()), null);
      const decoded = decodeLink(
        `#${encodeLink({ ...source, engine: 8, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint })}`,
      );
      const seen: unknown[] = [];
      const outcome = runHeadless(read(decoded.ok ? textOfLink(decoded.link) : ''), {
        until: { step },
        onAnnotation: ({ tick, action }, world) => seen.push([world.step, tick, action]),
      });
      expect(seen).toEqual([[step, shownAt, { do: 'note', text }]]);
      expect(noteLines(outcome)).toEqual([expect.stringMatching(/^[^\p{Cc}\u202e\u2028]+$/u)]);
    });
    await fc.assert(survives, { numRuns });
  });
}
