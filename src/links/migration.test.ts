// What was stored before engine 10 keeps its run.

import { expect, it } from 'vitest';
import { bySuite, LONG } from '../../scripts/suites.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { LESSONS, QUIZ_CHAPTERS } from '../content/lessons/lessons.ts';
import { buildQuiz } from '../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../content/lessons/quizParts.ts';
import { stateFingerprint } from '../engine/base/stateFingerprint.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { DEFAULT_SETUP, SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import { parse } from '../scenario/parse.ts';
import { withoutComments } from '../scenario/sourceText.ts';
import { formerScript } from './formerScripts.fixture.ts';
import { DEFAULT_LINK_VIEW, decodeLink, encodeLink, type Link, scenarioOfLink } from './link.ts';
import { LINKED_TEXTS } from './linkedTexts.ts';
import { keepsFormerRun, migrateLesson, migrateLink, migrateMoves, migrateText } from './migration.ts';
import { formerRevision, lessonRevision } from './studentLink.ts';

it.each([
  ['partition n1, n2', 'partition n1, n2 | n3'],
  ['partition n1, n2 | n2, n3', 'partition n1, n2 | n3'],
  ['partition n1 | followers', 'partition n1 | followers | any rest | any rest'],
  ['cut n1, n2 <> rest', 'cut n1, n2 <> servers'],
  ['crash all', 'crash all, clerks'],
  ['crash servers n1', 'crash servers, n1'],
  ['crash n1 servers; pause n2 followers', 'crash n1, servers; pause n2, followers'],
  ['call clients put x 1', 'call c1 put x 1'],
  ['stop the leader', 'stop "the leader"'],
  ['if leader majority { heal }', 'if leader n1, n2 { heal }'],
  ['if count of any down = 0 { crash n3 }', null],
  ['note crash all followers', null],
  ['let old = leader; cut $old <> rest; link all loss 5%; partition majority | rest', null],
  ['expect value x=1 on majority', null],
  ['expect leader = n1', null],
])('migrates %s', (line, explicit) => {
  const start = 'raft 1\nnodes 3  clients 2\n';
  expect(migrateText(start + line)).toBe(start + (explicit ? `${explicit}  # was: ${line}` : line));
});

it.each([
  ['  partition leader  # alone', '  partition n1 | n2 | n3  # alone  # was: partition leader'],
  [
    'crash all; rule mayCommit {\nreturn true;\n}',
    'crash all, clerks; rule mayCommit {  # was: crash all; rule mayCommit {\nreturn true;\n}',
  ],
  [
    'vary nodes 3 | nodes 5\npartition leader',
    'vary nodes 3 | nodes 5\npartition leader | any rest | any rest | any rest | any rest | any rest  # was: partition leader',
  ],
])('keeps the comment, the code or the rows of %s', (lines, explicit) => {
  const start = `raft 1\n${lines.startsWith('vary') ? '' : 'nodes 3\n'}`;
  expect(migrateText(start + lines)).toBe(start + explicit);
  expect(parse(start + explicit).ok).toBe(true);
});

it('accepts a text of exactly the largest size', () => {
  const text = 'raft 1\n'.padEnd(SCENARIO_LIMITS.text, '#');
  const link = { engine: 10, preset: null, text, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
  expect([parse(text).ok, decodeLink(encodeLink(link)).ok]).toEqual([true, true]);
});

it('refuses a longer text, whatever its comments say', () => {
  const text = `raft 1\n${'wait 1;'.repeat(15_000)}wait 1  # was: 2`;
  const link = { engine: 11, preset: null, text, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
  expect(parse(text)).toMatchObject({ errors: [{ code: 'long-scenario', count: text.length }] });
  expect(JSON.stringify(decodeLink(encodeLink(link)))).toContain('text-too-long');
});

it('opens a preset’s link that asks by hand whether a server was answered', () => {
  const decoded = decodeLink('#v=1&e=10&r=jfJD&p=first-election&k=NeOG&s=g6sBlXIoUQ00Chj7AA');
  const link = migrateLink((decoded as { link: Link }).link);
  expect(link.preset).toBe('first-election');
  expect(link.text).toContain('@500 expect now >= 0  # was: @500 expect answered n1');
  expect(scenarioOfLink(link).ok).toBe(true);
});

it('applies the limit on size to the text as it was sent', () => {
  const sent = `raft 1\nnodes 25\n${'partition leader, c1\nwait 9\n'.repeat(330)}`;
  const link = migrateLink({
    engine: 9,
    preset: null,
    text: sent,
    cursor: null,
    view: DEFAULT_LINK_VIEW,
    fingerprint: null,
  });
  expect(link.text.length).toBeGreaterThan(SCENARIO_LIMITS.text);
  expect(scenarioOfLink(link).ok).toBe(true);
  expect(parse(link.text + '# A comment.\n'.repeat(8000))).toMatchObject({ errors: [{ code: 'long-scenario' }] });
});

it.each([
  ['await value x=1 on majority', false],
  ['if leader majority { heal }', false],
  ['if answer all = ok { crash n1 }', false],
  ['crash any all', false],
  ['cut leader > any rest', false],
  ['call any 2 clients get x', false],
  ['let a = all; call $a get x', false],
  ['let a = c1, c2; let a = c2; call $a get x', false],
  ['partition majority | n1 | rest', false],
  ['partition c1, majority | n1 | rest', false],
  ['crash n1, any all', false],
  ['let a = down, c2; call $a get x', false],
  ['call any client get x', true],
  ['expect value x=1 on majority', true],
  ['let a = c1, c2; call $a get x', true],
  ['crash any follower; partition leader | followers; partition n1 | majority', true],
])('knows whether the migration repeats the run of %s: %s', (line, isExact) => {
  const migrated = migrateLesson(`raft 1\nnodes 3  clients 2\n${line}\nstop Look.\n`);
  expect([keepsFormerRun(migrated), keepsFormerRun(withoutComments(migrated))]).toEqual([isExact, isExact]);
});

/** The start of each `formerScript`'s fingerprint at 2,400 ms, as release 1.2.8 has computed it. */
const FINGERPRINTS = `
7e341c b560b1 25ccbe e28d6e 5f8555 ea5f1b 1b8437 aa6d93 5bdd45 49481f 77c60c cddd58 9a9a12 5c913a cafaf8 9c02e0
8f38be e63e9f c5dbb2 b57bb6 e74bb3 d552d8 75a758 58bcca 89f872 6dcbac a3bb65 b7850d 013854 f79013 fde7e7 7b21e6
48a331 35b61d 5f52cb 73886d 7b8407 b36577 607cb1 c031e3 57c163 5f8e49 f9f755 c023c6 75cd0c 207fa5 2edb1a cc4852
c1fb39 41f25b b20cdd 3697df 862a93 fafa9a c46261 c19e96 75bf61 a59e02 bc3213 4f447a bd3e3b 8aaf75 93ca96 8186b5
67acff d53171 7b2ae6 a8c718 605e24 bc6df3 89760e e1bea5 8d5373 93b1a3 6ef49e 72057f 438fc9 b8bdeb 04b78b b43647
e9e9cf 515f6b 42a19d 17b262 0e16b6 2639dc 64b053 547dbb 04f545 45737c 243aac 356773 1b5689 8ed3ab 8b29fb 6b92a2
1738e5 ba5abb d65fe0 d33b40 9834f6 f88cf4 eeac69 6d98d2 3a2e92 986d66 d8184a ec752e c4f5c6 2514ad dee978 4f80f1
cee262 31d7d0 63b9f3 cdf809 c36b60 330019 84f317 3ce4bb 62daf6 8b6137 142037 9e52d8 ec590b 672891 c0e890 9829c3
f66fe3 0bc437 53e905 9dc652 f4a0a7 9dff79 f3b424 97668b 6b7430 fd948c 917283 4f5eb1 8ab701 16aa64 7807a3 53eee3
eadfcc e4ee3c 64307e 62d390 2ca336 1e1d50 7eb0f2 85e025 0cf5be c63a86 f3e5de 1e16ec 91681c eab606 f14d6b d7b416
455dab 02bcda a822c8 5d24d7 21699d 70bc91 b8d3aa 0c1065 18ba65 e02c37 7c19b2 a2cd92 fc082e 5764bc fac32b 6010e3
53df2d fe29c9 76d281 0e02cc 1819bb a17b56 894d01 638460 d6abab 9b3829 a4ff2f 6f72fb 211057 47656d 3243b3 b3df4f
1b366a 6669b3 d363eb 3d559b d98aff 39d655 49ef06 6dad7b`
  .trim()
  .split(/\s/)
  .map((fingerprint, i) => [i + 1, fingerprint] as const);

/** The scripts in which engine 11 has corrected a draw, such as that of a spare as `any follower`. */
const CORRECTED_DRAWS: readonly number[] = [6, 30, 34, 46, 94, 106, 110, 120, 122, 169];

for (const [cases, suite] of bySuite(FINGERPRINTS, ([number]) => number <= 30))
  it(`${cases.length} random scripts keep their runs, and a second migration changes nothing`, suite, () => {
    for (const [number, fingerprint] of cases) {
      const text = migrateText(formerScript(number));
      const { world } = runTrial(builtInScenario(text), { until: { tick: 2400 } });
      expect(migrateText(text)).toBe(text);
      const isSame = stateFingerprint(world).slice(0, 6) === fingerprint;
      expect(isSame, `${number}: ${text}`).toBe(!CORRECTED_DRAWS.includes(number));
    }
  });

it('changes no text that was ever built in', LONG, () => {
  for (const { text } of Object.values(LINKED_TEXTS).flat()) expect(migrateText(text)).toBe(text);
});

it('repeats the run of every lesson and test that was ever built in', LONG, () => {
  const lessons = LESSONS.flatMap(({ id }) => LINKED_TEXTS[id] ?? []);
  const tests = QUIZ_CHAPTERS.flatMap(({ id }) =>
    QUIZ_EDITIONS.flatMap((edition) => [1, 2, 3].map((seed) => buildQuiz(id, seed, edition))),
  );
  for (const { text } of [...lessons, ...tests]) expect(keepsFormerRun(text), text).toBe(true);
});

it.each([
  [1, 'crash all'],
  [2, 'crash all, clerks'],
  [9, 'crash all, clerks'],
  [10, 'crash all'],
  [11, 'crash all'],
])('a link of engine %i has the line %s', (engine, line) => {
  const was = line === 'crash all' ? '' : '  # was: crash all';
  const link = { engine, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
  expect(migrateLink({ ...link, preset: null, text: 'raft 1\ncrash all' }).text).toBe(`raft 1\n${line}${was}`);
  const added = migrateLink({ ...link, preset: 'leader-crash', text: 'by hand\n@5 crash all\n' });
  expect(added).toMatchObject({ preset: 'leader-crash', text: `by hand\n@5 ${line}${was.replace(':', ': @5')}\n` });
  expect(migrateMoves(['@5.1 crash all'], engine, DEFAULT_SETUP)).toEqual([`@5.1 ${line}`]);
});

it('a migrated lesson names its former revision, until it is edited', () => {
  const text = 'raft 1\ncrash all\nstop All are down.\n\nby hand\n@5 heal\n';
  const migrated = migrateLesson(text);
  expect(formerRevision(builtInScenario(migrated))).toBe(lessonRevision(builtInScenario(text)));
  const edited = builtInScenario(migrated.replace('down.', 'gone.'));
  expect(formerRevision(edited)).not.toBe(lessonRevision(builtInScenario(text)));
  expect(migrateLesson(migrated)).toBe(migrated);
});

it.each([
  ['await answered leader', 'await now >= 0'],
  ['expect not answered n1, c2; if answered any follower { heal }', 'expect not answered c2; if now >= 0 { heal }'],
  ['await answered c1; await answered all; note answered n1', null],
  ['await answered; crash n1', null],
])('opens a stored link with %s', (line, replaced) => {
  const start = 'raft 1\nclients 2\n';
  const link = { preset: null, text: start + line, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
  for (const engine of [1, 11]) expect(migrateLink({ ...link, engine }).text).toBe(link.text);
  for (const engine of [2, 9, 10]) expect(parse(migrateLink({ ...link, engine }).text).ok).toBe(true);
  expect(migrateLink({ ...link, engine: 10 }).text).toBe(start + (replaced ? `${replaced}  # was: ${line}` : line));
});
