import * as fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import { propertySuites } from '../../../../scripts/suites.ts';
import { encodeLink } from '../../../links/link.ts';
import { studentLink } from '../../../links/studentLink.ts';
import { packTexts } from '../../app/history/savedTexts.ts';
import { openLink } from '../../app/permalink.ts';
import { crash } from '../../script/editor.fixture.ts';
import { createScriptHistory } from '../../script/scriptHistory.ts';
import { selectRunText } from '../../script/scriptText.ts';
import { read, testSession } from '../../session/page.fixture.ts';
import { readQuestionDrafts, writeQuestionDrafts } from '../../store/saved/questionDrafts.ts';
import { QUESTION_LINKS_1_0, RELEASE_1_0 } from '../../store/saved/releases.fixture.ts';
import { readBackups } from '../../store/saved/saved.ts';
import { STORAGE_KEYS, writeStorage } from '../../store/saved/storage.ts';
import { showArea } from '../../store/view.ts';
import { checkQuestion } from './checkQuestion.ts';
import { askedRun, changeForm, keepShownWords, keepWordsForLink, readForm } from './questionDraft.ts';

const BARE = 'raft 1\nnodes 3\n';
const FIRST = `${BARE}\nby hand\n@0 timeout n1\n@300 crash n1\n`;
const SECOND = `${BARE}\nby hand\n@0 timeout n1\n@300 call c1 put x 1\n`;

/** A new browser tab, with a scenario's text or a link. */
async function tabWith(source: string, texts?: string) {
  const { session, state } = testSession();
  const { store } = session;
  const history = createScriptHistory(session);
  showArea('play', store);
  if (source.startsWith('raft')) await session.load(read(source), { cursor: { step: 5 } });
  else expect(await openLink(session, source, { futures: null, texts })).toBeNull();
  const run = () => askedRun(state());
  function form() {
    const contents = readForm(store, run());
    keepShownWords(store, run());
    return contents;
  }
  return {
    ...session,
    run,
    form,
    text: () => selectRunText(state()),
    ask: (text: string, shown = form()) => changeForm(store, run(), shown, { text, right: 0 }),
    visit: () => ({ link: run().link, texts: packTexts(state()) }),
    edit(text: string) {
      history.type(text);
      return session.load(read(text), { edit: { text, isUndo: false }, cursor: { step: state().step } });
    },
  };
}

function clearStorage() {
  for (const slot of [STORAGE_KEYS.questions, STORAGE_KEYS.copies]) writeStorage(slot, null);
}
beforeEach(clearStorage);

const storedWords = () => [...readQuestionDrafts(), ...readBackups()].map(({ text }) => text);

it('a question about the bare cluster stays out of a later visit’s run', async () => {
  (await tabWith(BARE)).ask('Do all run?');
  const later = await tabWith(BARE);
  await later.perform(crash('n3'));
  expect(later.form()).toMatchObject({ text: '', right: null });
});

it('two runs with the same beginning keep their own questions, also if an edit turns one into the other', async () => {
  (await tabWith(FIRST)).ask('First');
  const tab = await tabWith(SECOND);
  expect(tab.form().text).toBe('');
  tab.ask('Second');
  await tab.edit(FIRST);
  expect(tab.form().text).toBe('First');
  await tab.undo();
  expect(tab.form()).toMatchObject({ text: 'Second', right: 0 });
});

it('the words follow a reload, an edit and Undo, and the mark returns with its run', async () => {
  const before = await tabWith(BARE);
  before.ask('Who?');
  const { link, texts } = before.visit();
  const tab = await tabWith(link, texts);
  await tab.edit(FIRST);
  expect(tab.form()).toMatchObject({ text: 'Who?', right: null });
  await tab.undo();
  expect(tab.form()).toMatchObject({ text: 'Who?', right: 0 });
  await tab.redo();
  tab.ask('Who leads?');
  await tab.undo();
  expect(tab.form()).toMatchObject({ text: 'Who leads?', right: null });
});

it.each(['edit', 'undo'] as const)('in a later visit, the words follow an %s to the new link', async (change) => {
  (await tabWith(FIRST)).ask('Who?');
  const tab = await tabWith(FIRST);
  await tab.seek({ tick: 310 });
  await (change === 'edit' ? tab.edit(SECOND) : tab.undo());
  expect(tab.text()).not.toContain('crash');
  keepWordsForLink(tab.store, tab.run());
  expect((await tabWith(tab.run().link)).form()).toMatchObject({ text: 'Who?', right: null });
});

it('keeps what another tab has typed while the form was open', async () => {
  const tab = await tabWith(FIRST);
  const shown = tab.ask('Mine');
  (await tabWith(FIRST)).ask('Other');
  tab.ask('Mine, longer', shown);
  expect(storedWords()).toEqual(['Mine, longer', 'Other']);
});

it('a full list takes the newest draft, and makes a backup of the oldest', async () => {
  const tab = await tabWith(FIRST);
  const run = tab.run();
  const empty = tab.form();
  for (let i = 0; i < 50; i++) changeForm(tab.store, { ...run, checksum: `${i}` }, empty, { text: `Question ${i}` });
  tab.ask('Newest', empty);
  expect((await tabWith(FIRST)).form().text).toBe('Newest');
  expect(readBackups()).toEqual([{ of: 'question-draft', text: 'Question 0' }]);
});

it('remembers how far the run was played, until it is played further', async () => {
  async function rewoundFrom(tick: number) {
    const tab = await tabWith(FIRST);
    await tab.seek({ tick });
    await tab.seek({ step: 5 });
    return tab;
  }
  const first = await rewoundFrom(600);
  first.ask('Who?');
  const later = await tabWith(first.run().link);
  expect(later.run()).toMatchObject({ isRewound: true, until: first.run().until });
  expect((await rewoundFrom(900)).run().until).toBeGreaterThan(800);
  await later.seek({ step: 9 });
  expect(later.run().isRewound).toBe(false);
});

describe('a draft of release 1.0.0', () => {
  const { copiedRun, unfinishedRun, question } = QUESTION_LINKS_1_0;
  beforeEach(() => writeStorage(STORAGE_KEYS.questions, RELEASE_1_0.localStorage['raft-playground.questions'] ?? null));
  const changeStored = (fields: object) =>
    writeQuestionDrafts(readQuestionDrafts().map((draft) => ({ ...draft, ...fields })));

  it('keeps its mark and its link at the moment for which it was given out', async () => {
    const tab = await tabWith(copiedRun);
    await tab.seek({ step: 3 });
    expect(tab.form()).toMatchObject({ text: 'Does c1 get an answer for x = 2?', right: null });
    const later = await tabWith(copiedRun);
    const form = later.form();
    expect(form.given?.key).toBe(JSON.stringify([later.run().place, null, checkQuestion(form)]));
    expect(`#${encodeLink({ ...studentLink(read(form.given?.lesson ?? '')), engine: 9 })}`).toBe(question);
  });

  it('without a moment keeps its mark while the run has exactly its commands', async () => {
    changeStored({ right: 0 });
    const tab = await tabWith(unfinishedRun);
    const text = 'Who leads next? 谁是领导者？';
    expect(tab.form()).toMatchObject({ text, right: 0 });
    const longer = await tabWith(`${tab.text()}@400 crash n3\n`);
    await longer.seek({ tick: 450 });
    expect(longer.form().text).toBe('');
    await longer.seek({ tick: 320 });
    expect(longer.form()).toMatchObject({ text, right: null });
  });

  it('keeps its mark at the moment to which a longer run was rewound', async () => {
    const shorter = await tabWith(unfinishedRun);
    const tab = await tabWith(`${shorter.text()}@400 crash n3\n`);
    await tab.seek({ step: 35 });
    changeStored({ right: 0, played: { place: tab.run().place, until: 900 } });
    expect([shorter.form().right, tab.form().right, tab.run().until]).toEqual([null, 0, 900]);
    await tab.seek({ step: 36 });
    expect(tab.form().right).toBeNull();
  });
});

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 60 }))
  it('no move shows a mark for another run or moment, or loses words', suite, async () => {
    const move = fc.record({
      kind: fc.constantFrom('ask', 'ask', 'seek', 'crash', 'edit', 'undo', 'redo', 'reload', 'open', 'back', 'link'),
      n: fc.nat(2),
      looks: fc.boolean(),
    });
    const property = fc.property(fc.array(move, { minLength: 12, maxLength: 20 }), async (moves) => {
      clearStorage();
      let tab = await tabWith(BARE);
      const runText = () => tab.text().replace(/\s+/g, ' ').trim();
      const place = () => JSON.stringify([runText(), tab.run().shown]);
      /** Where each question was marked, and the questions that the user hasn't typed over in their own run. */
      const marks = new Map<string, string>();
      const kept = new Set<string>();
      /** The words that each run's form showed last, and those that this scenario showed last. */
      const seen = new Map<string, string>();
      let followed = '';
      const visits = [tab.visit()];
      for (const [i, { kind, n, looks }] of moves.entries()) {
        const text = [BARE, FIRST, SECOND][n] ?? '';
        if (kind === 'ask') {
          const shown = tab.form();
          if (![...seen].some(([run, words]) => run !== runText() && words === shown.text)) kept.delete(shown.text);
          followed = tab.ask(`Question ${i}`).text;
          marks.set(followed, place());
          seen.set(runText(), followed);
          kept.add(followed);
          expect(tab.form()).toMatchObject({ text: followed, right: 0 });
        } else if (kind === 'seek') await tab.seek({ step: 4 + n });
        else if (kind === 'crash') await tab.perform(crash(`n${n + 1}`));
        else if (kind === 'edit') await tab.edit(text);
        else if (kind === 'undo' || kind === 'redo') await tab[kind]();
        else if (kind === 'reload') tab = await tabWith(tab.visit().link, tab.visit().texts);
        else {
          const visit = visits.at(-1 - n) ?? tab.visit();
          visits.push(tab.visit());
          tab = await tabWith(kind === 'open' ? text : visit.link, kind === 'back' ? visit.texts : undefined);
          followed = '';
        }
        const isFresh = kind === 'open' || kind === 'link';
        if (looks) {
          const form = tab.form();
          const own = seen.get(runText());
          if (form.right !== null) expect(marks.get(form.text)).toBe(place());
          if (isFresh) expect(form.text).toBe(own ?? '');
          else if (followed !== '') expect([followed, own]).toContain(form.text);
          followed = form.text;
          if (followed !== '') seen.set(runText(), followed);
        }
        expect(storedWords()).toEqual(expect.arrayContaining([...kept]));
      }
    });
    await fc.assert(property, runs);
  });
