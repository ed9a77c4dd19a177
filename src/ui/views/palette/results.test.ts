import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { findQuestion, QUESTIONS } from '../../../content/questions/questions.ts';
import { ACTION_WORDINGS } from '../../../faq/actionWordings.ts';
import { allEntries } from '../../../faq/entries.ts';
import { type Faq, loadFaq } from '../../../faq/faq.ts';
import WORDINGS from '../../../faq/questionWordings/en.json' with { type: 'json' };
import { SETTING_WORDINGS } from '../../../faq/settingWordings.ts';
import { TOOLS } from '../../../faq/tools.ts';
import { BUG_IDS, DEFAULT_SETUP } from '../../../model/scenario/setup.ts';
import { indexCatalogues } from '../../../translations/catalogue.ts';
import { languageName } from '../../../translations/languages.ts';
import { t, withTranslation } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { ACTIONS } from '../../actions/registry.ts';
import { TEST_TABS } from '../../store/areas.ts';
import { pageStore } from '../../store/store.ts';
import { availableTabs } from '../../store/tabs.ts';
import { server, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { commandMistake } from './commands.ts';
import { FEATURED_QUESTIONS, listResults } from './lists.ts';
import { paletteItems } from './paletteItems.ts';
import { resultsFor } from './results.ts';

const state = { ...pageStore.getInitialState(), world: worldOf() };
const [faq, chineseFaq] = [await loadFaq('en'), await loadFaq('zh-Hans')];
const english = paletteItems(state);

function results(typed: string, items = english, index = faq) {
  const found = resultsFor(typed, items, DEFAULT_SETUP, index);
  if (typeof found === 'string') throw new Error(found);
  return found;
}
const labels = (...given: Parameters<typeof results>) => results(...given).map(({ label }) => label);

describe('the search', () => {
  it('opens every tab', () => {
    for (const { label } of availableTabs(false, DEFAULT_SETUP)) expect(labels(t(label))).toContain(`Show ${t(label)}`);
  });

  it('opens every tab of the tests', () => {
    for (const { label, command } of TEST_TABS) expect(labels(t(label))).toContain(t(command));
  });

  it.each(
    Object.entries({
      help: /help/,
      learn: /./,
      kill: /^Crash/m,
      rewind: /beginning|back/,
      speed: /^Faster/m,
      'kill leader': /^Crash the leader$/m,
      'add a server': /^Add a server to the cluster$/m,
      'turn off prevote': /\(PreVote\)$/m,
      learner: /^Add a server as a learner$/m,
      'heartbeat setting': /^Heartbeat/m,
    }),
  )('finds an action or a setting by "%s"', (typed, label) => expect(labels(typed).join('\n')).toMatch(label));

  it.each([
    ['remote control', /^Present/],
    ['does my clicker work', /^Present/],
    ['print this for my class', /^Print a/],
    ['handout', /^Print a/],
    ['worksheet for students', /^Print a/],
  ])('leads a lecturer in Play from "%s" to the right place', (typed, label) => {
    expect(labels(typed)[0]).toMatch(label);
  });

  it('puts an action first that is named in full, even if it isn’t possible now', () => {
    expect(results('crash the leader')[0]).toMatchObject({
      label: 'Crash the leader',
      unavailable: expect.any(String),
    });
    expect(labels('leader crashes')).toContain('The leader crashes');
  });

  it.each([
    ['crash n3', 'crash n3'],
    ['until leader', 'Run until leader'],
    ['n3.commitIndex >= 2', 'Run until n3.commitIndex >= 2'],
    ['add a b', 'Add a bug'],
    ['restart the leader', 'Crash the leader and restart it'],
    ['start over', 'New cluster'],
    ['Start a quiet cluster', 'New cluster'],
    ['Set up a cluster', 'Set up the cluster'],
    ['Dark colours', 'Switch between light and dark'],
    ['Turn off single-key shortcuts', 'Turn single-key shortcuts off or on'],
    ['Go to Find bugs', 'Search for bugs'],
    ['puzzles', 'Warm-up: be the network'],
    ['puzzle', 'Warm-up: be the network'],
    ['Can followers serve linearizable reads?', 'Can followers serve linearizable reads?'],
  ])('answers "%s" first with "%s"', (typed, first) => expect(labels(typed)[0]).toBe(first));

  it('offers a new cluster for "reset", beside the questions about resetting', () => {
    expect(labels('reset').slice(0, 3)).toContain('New cluster');
  });

  it('has wordings for every action and setting, and for nothing else', () => {
    const listed = [...english.entries, ...ACTIONS.filter(({ isHidden }) => !isHidden)].map(({ id }) => id);
    expect(new Set(Object.keys({ ...ACTION_WORDINGS, ...SETTING_WORDINGS }))).toEqual(
      new Set(listed.filter((id) => !id.startsWith('language-'))),
    );
  });

  it.each([
    ['dark mode', 'theme'],
    ['夜间模式', 'theme'],
    ['Canvas', 'tool grade'],
    ['grades in Excel', 'tool grade'],
    ['embed in slides', 'tool embed'],
    ['does it work offline', 'guide offline'],
    ['packet loss rate', 'setting-loss'],
    ['what happens if the leader dies', 'question leader-crashes'],
  ])('is sure that "%s" means %s', (typed, id) => {
    const [first] = results(typed, english, chineseFaq);
    expect([first?.id, first?.group]).toEqual([id, undefined]);
  });

  it.each([
    ['lying disk', 'question without-fsync'],
    ['what if a disk lies about a write', 'question without-fsync'],
    ['is the no-op a hack', 'question no-op'],
  ])('doesn’t take "%s" for a Byzantine fault', (typed, id) => {
    expect(results(typed)[0]?.id).toBe(id);
  });

  it.each([
    ['does raft survive a lying node', 'question byzantine-faults'],
    ['can raft survive a hacked server', 'question byzantine-faults'],
    ['a follower is lying to the leader', 'question byzantine-faults'],
    ['can a follower lie about its log', 'question byzantine-faults'],
    ['what if a server gets hacked', 'question byzantine-faults'],
    ['the leader got hacked', 'question byzantine-faults'],
    ['does the leader wait for all followers', 'question slow-follower'],
    ['who can vote', 'question when-to-vote'],
    ['does the leader vote for itself', 'question how-elections-work'],
    ['get me a summary of raft', 'lesson crash-the-leader'],
    ['summary of this run', 'tab-overview'],
    ['quiz', 'quiz quiz-elections'],
    ['test yourself', 'quiz quiz-elections'],
  ])('is sure that "%s" means %s, among the English texts', (typed, id) => {
    const [first] = results(typed);
    expect([first?.id, first?.group]).toEqual([id, undefined]);
  });

  it('puts all results under a heading if it’s unsure', () => {
    expect(new Set(results('split brain pizza oven recipe').map(({ group }) => group))).toEqual(
      new Set(['Closest questions']),
    );
  });

  it('changes only the heading of a good match that isn’t sure', async () => {
    const typedTexts = fc.subarray(['append', 'get', 'log', 'entry', 'leader', 'crash', 'snapshot', 'old'], {
      minLength: 1,
    });
    const withLabel = (isSure: boolean): Faq => ({
      ask: (...given) => ({ ...faq.ask(...given), hasGoodMatch: true, isSure }),
    });
    await fc.assert(
      fc.property(typedTexts, (words) => {
        const [sure, unsure] = [true, false].map((isSure) =>
          resultsFor(words.join(' '), english, DEFAULT_SETUP, withLabel(isSure)),
        );
        if (typeof sure !== 'object' || typeof unsure !== 'object') return void expect(unsure).toBe(sure);
        // The list shows the lines of one heading together.
        const shown = [...Map.groupBy(unsure, ({ group }) => group).values()].flat();
        expect(shown.map(({ id }) => id)).toEqual(sure.map(({ id }) => id));
      }),
      { seed: 1, numRuns: 40, examples: [[['append', 'log', 'entry']]] },
    );
    expect(results('append log entry')[0]).toMatchObject({
      id: 'question append-entries-fields',
      group: 'Closest questions',
    });
  });

  it('lets no further question come first for a wording of a tool, guide, action or setting', LONG, () => {
    const wordings = [
      ...allEntries()
        .filter(({ kind }) => kind === 'tool' || kind === 'guide')
        .map((entry) => entry.wordings ?? ''),
      ...english.entries
        .map(({ id }) => ACTION_WORDINGS[id] ?? SETTING_WORDINGS[id])
        .filter((text) => text !== undefined)
        .map((text) => t(text)),
    ].flatMap((text) => text.split(' | '));
    const lost = wordings.filter((typed) => {
      const found = resultsFor(typed, english, DEFAULT_SETUP, faq);
      return typeof found !== 'string' && found[0]?.entry?.kind === 'question';
    });
    const known =
      `try it out | exercises | build my own Raft | are these logs possible | lesson editor | teach a class | slides
      | my lab test fails sometimes | Maelstrom | kill a follower | restart a server | isolate a follower
      | transfer leadership by hand | shrink the cluster | promote this learner | add a witness | force a snapshot by hand
      | see nextIndex and matchIndex | I can’t follow or keep up | reset | skip a check | use three servers
      | decrement nextIndex by one | enable PreVote`.split(/\s+\| /);
    expect(lost.filter((typed) => !known.includes(typed))).toEqual([]);
  });

  it('puts each bug first for its title', LONG, () => {
    expect(BUG_IDS.map((bug) => results(t(BUG_TEXTS[bug].title))[0]?.entry?.id)).toEqual(BUG_IDS);
  });

  it('has every tool on its map, and every question in its list', () => {
    const ids = (list: 'map' | 'questions') => listResults(list, english, () => {}).map(({ entry }) => entry?.id);
    expect(ids('map')).toEqual(expect.arrayContaining([...Object.keys(TOOLS), ...FEATURED_QUESTIONS]));
    expect(ids('questions')).toEqual(QUESTIONS.map(({ id }) => id));
    for (const id of FEATURED_QUESTIONS) expect(findQuestion(id)?.clip, id).toBeDefined();
  });
});

describe('a syntax error', () => {
  it.each(['crahs n1', 'crash n99', 'until leder', 'put x', 'put color'])('is given for "%s"', (typed) => {
    expect(resultsFor(typed, english, DEFAULT_SETUP, faq)).toEqual(expect.any(String));
  });

  it.each([
    'can n1 vote twice',
    'crash n1 and then?',
    'until when does a lease last',
    'partition of 5 nodes',
    'crash recovery',
    'n1 has a longer log',
    'crash n1 之后',
    '没有这个',
    ...QUESTIONS.flatMap(({ id, question }) => [
      t(question),
      ...WORDINGS[id as keyof typeof WORDINGS].split(' | '),
    ]).filter((one) => /\b[ncw]\d|[<>=]|^(until|put|get|append) /i.test(one)),
  ])('is not given for "%s"', (typed) => expect(commandMistake(typed, DEFAULT_SETUP)).toBeNull());
});

describe('the search in Chinese', () => {
  const texts = indexCatalogues([
    { a: { 'Add a server to the cluster': '向集群添加节点', 'Crash the leader': '让 Leader 崩溃' } },
  ]);
  const chinese = withTranslation({ language: 'zh-Hans', texts, scenarios: new Map() }, () => paletteItems(state));

  it.each([
    ['添加节点', '向集群添加节点'],
    ['节点添加', '向集群添加节点'],
    ['崩溃leader', '让 Leader 崩溃'],
    ['kill leader', '让 Leader 崩溃'],
    ['add a server to the cluster', '向集群添加节点'],
  ])('finds an action by %s', (typed, label) => expect(labels(typed, chinese, chineseFaq)).toContain(label));

  it('can be reached from the English page', () => {
    for (const typed of ['language', 'chinese', '中文'])
      expect(labels(typed), typed).toContain(languageName('zh-Hans'));
  });
});

it.each([
  ['put color red', 'call c1 put color red'],
  ['GET fruit', 'call c1 get fruit'],
  ['put 颜色 “深 红”', 'call c1 put 颜色 "深 红"'],
  ['c1 cas color none red to n3', 'call c1 cas color none red to n3'],
])('sends the request "%s" with the first result', (typed, label) => {
  expect(results(typed)[0]?.label).toBe(label);
});

it.each(['append entries rpc', 'get started', 'put vs append'])('takes "%s" for a search', (typed) => {
  expect(results(typed).map(({ id }) => id)).not.toContain('typed');
});

it.each(['append log entry', 'get link', 'get snapshot', 'get name'])(
  'puts what it finds for "%s" above the request, unless a client is named',
  (typed) => {
    expect(labels(typed).indexOf(`call c1 ${typed}`)).toBe(1);
    expect(labels(`c1 ${typed}`)[0]).toBe(`call c1 ${typed}`);
  },
);

it('puts a request first if the store has its key', () => {
  const machine = { kind: 'kv', data: { link: 'up' }, sessions: {} } as const;
  pageStore.setState({ world: worldOf(['n1', 'n2', 'n3'].map((id) => server(id, { lastApplied: 1 }, { machine }))) });
  onTestFinished(() => pageStore.setState({ world: null }));
  expect(labels('get link')[0]).toBe('call c1 get link');
});
