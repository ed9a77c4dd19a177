// The search on everything that the playground has.
import { afterEach, expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { QUESTIONS } from '../content/questions/questions.ts';
import { decodeLink, scenarioOfLink } from '../links/link.ts';
import { BUG_IDS } from '../model/scenario/setup.ts';
import { ENGLISH } from '../translations/catalogue.ts';
import { LANGUAGES } from '../translations/languages.ts';
import { loadTranslation } from '../translations/load.ts';
import { setTranslation } from '../translations/translate.ts';
import { BUG_TEXTS } from '../wording/bugs/bugTexts.ts';
import { allEntries, entryOfRelatedItem } from './entries.ts';
import { entryKey } from './entry.ts';
import { languageOfQuestion, loadFaq } from './faq.ts';
import { loadQuestionWordings } from './questionWordings.ts';
import { targetLink } from './targetLink.ts';

const ask = async (typed: string) => (await loadFaq(languageOfQuestion(typed))).ask(typed);

afterEach(() => setTranslation(ENGLISH));

it('answers in the reader’s language, whatever that of the question', async () => {
  setTranslation(await loadTranslation('zh-Hans'));
  expect((await ask('What is a term?')).entries[0]?.title).toMatch(/任期/);
});

it.each(['en', 'zh-Hans'] as const)('finds each question first by its own words, in %s', LONG, async (language) => {
  const faq = await loadFaq(language);
  setTranslation(await loadTranslation(language));
  const questions = allEntries().filter(({ kind }) => kind === 'question');
  expect(questions.map(({ title }) => faq.ask(title).entries[0]?.id)).toEqual(QUESTIONS.map(({ id }) => id));
});

it('leads from “puzzles” to the warm-up', async () => {
  expect((await ask('puzzles')).entries.map(entryKey)[0]).toBe('lesson puzzle-warm-up');
});

it.each(['KVRaftDB', 'kvraftdb', 'bugs in KVRaftDB', 'PySyncObj', 'LogCabin', 'ScyllaDB', 'TiKV'])(
  'leads from “%s” to all bugs that were found in that project',
  async (typed) => {
    const project = new RegExp(`github.com/[^/]+/${typed.replace('bugs in ', '')}/`, 'i');
    const bugs = BUG_IDS.filter((bug) => BUG_TEXTS[bug].seen.some(({ source }) => project.test(source)));
    expect(bugs).not.toEqual([]);
    expect((await ask(typed)).entries.map(({ id }) => id)).toEqual(expect.arrayContaining(bugs));
  },
);

it('leads from each figure of the paper to the answer that is nearest to it', async () => {
  const nearest =
    `replicated-state-machine server-variables safety-properties roles what-is-a-term what-is-the-log figure-7
    figure-8 leader-completeness one-server-at-a-time what-is-joint-consensus what-is-a-snapshot when-install-snapshot
    raft-and-paxos raft-and-paxos measure-randomness`.split(/\s+/);
  for (const [i, id] of nearest.entries())
    for (const form of i % 2 ? ['figure N', '图 N'] : ['Fig. N in the Raft paper', 'Raft 论文的图N']) {
      const { entries, isSure } = await ask(form.replace('N', `${i + 1}`));
      expect([entries[0]?.id, isSure], `${form}, ${i + 1}`).toEqual([id, true]);
    }
});

it.each([
  ['one request along time', 'guide why'],
  ['state diagram of the roles', 'question roles'],
  ['in Raft, why can the master not commit logs of a previous term?', 'question figure-8'],
  ['etcd: is it OK to read from replicas', 'question follower-reads'],
  ['randomised elcetion timeouts', 'question random-timeouts'],
  ['请问 raft 怎么防止脑裂', 'question split-brain'],
  ['leader挂了以后会怎样', 'question leader-crashes'],
  ['My TestFigure8Unreliable fails', 'question figure-8-unreliable-fails'],
  ['config.go:475: one(8230) failed to reach agreement', 'failure no-agreement'],
  ['A leader can be replaced without noticing', 'stop safe-reads/4'],
  ['Which philosophy underpins the idea of Raft?', 'question what-is-raft'],
  ['inconsitences in Figure 7', 'question figure-7'],
  ['What is a quorum in a consensus system?', 'question what-is-a-majority'],
  ['how can an election end with no one elected', 'question split-vote'],
  ['test my Rust implementation', 'tool any-language'],
  ['homework', 'tool homework'],
  ['Reading the latest value', 'lesson safe-reads'],
  ['electionQuorum', 'exercise electionQuorum'],
  ['forgets its vote when it restarts', 'bug vote-not-durable'],
])('“%s” has %s among its first three answers', async (typed, key) => {
  expect((await ask(typed)).entries.slice(0, 3).map(entryKey)).toContain(key);
});

it.each([
  'How many partitions should my Kafka topic have?',
  'How does Zab elect a leader?',
  'How do I use React hooks?',
  'What’s the weather like today?',
  'How do I undo a git rebase?',
  'Why is MySQL not using my index?',
  'How do I partition a disk in Ubuntu?',
  'How does consistent hashing work?',
  'How to write a good commit message',
  'Who won the election in 2020?',
  '今天天气怎么样',
  'Redis 缓存穿透怎么解决',
])('has no answer to “%s”', async (typed) => expect((await ask(typed)).isSure).toBe(false));

it.each([
  ['does raft survive a treacherous node', false],
  ['can a candidate blackmail the leader', false],
  ['raft 节点叛变了怎么办', false],
  ['how on earth is a leader elected', true],
  ['what if the poor leader crashes after a commit', true],
])('has a good match for “%s” only if its unknown word is an aside: %s', async (typed, isAside) => {
  const { entries, hasGoodMatch } = await ask(typed);
  expect([entries.length > 0, hasGoodMatch]).toEqual([true, isAside]);
});

it.each(LANGUAGES)('has wordings in %s for every question, and for nothing else', async (language) => {
  const wordings = (await loadQuestionWordings(language))[language];
  expect(Object.keys(wordings ?? {})).toEqual(QUESTIONS.map(({ id }) => id));
});

it.each([
  ['who picks the leader', 'how-elections-work'],
  ['谁来选 Leader', 'how-elections-work'],
  ['how big can the log get', 'what-is-a-snapshot'],
  ['can I lose data', 'when-committed'],
  ['lying disk', 'without-fsync'],
  ['my disk lies about fsync', 'without-fsync'],
  ['磁盘撒谎怎么办', 'without-fsync'],
  ['节点被黑了会怎样', 'byzantine-faults'],
  ['the leader is evil', 'byzantine-faults'],
  ['[WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down', 'failed-to-contact-quorum'],
  ['etcdmain: member 8e9e05c52164694d has already been bootstrapped', 'cluster-id-mismatch'],
  ['--- FAIL: TestBackup2B (31.2s) config.go:475: one(8230) failed to reach agreement', 'test-backup-fails'],
])('is sure that “%s” is answered by %s', async (typed, id) => {
  const { entries, isSure } = await ask(typed);
  expect([entries[0]?.id, isSure]).toEqual([id, true]);
});

it.each([
  ['why cant the old leader just keep going after being cut off', 'leader-in-minority'],
  ['why do we need a majority', 'why-majorities'],
])('lists “%s” as close to %s', async (typed, id) => {
  const { entries, isSure } = await ask(typed);
  expect(entries.slice(0, 2).map((entry) => entry.id)).toContain(id);
  expect(isSure).toBe(false);
});

it('has a title for every item that an answer leads to', () => {
  expect(QUESTIONS.flatMap(({ related = [] }) => related).filter((item) => !entryOfRelatedItem(item))).toEqual([]);
});

it('counts a lesson’s questions and goals as stops, as links do', () => {
  const stop = allEntries().find(({ answer }) => answer.startsWith('A leader can be replaced without noticing.'));
  expect(stop?.target && targetLink(stop.target)).toBe('#v=1&p=safe-reads&stop=4');
});

it.each([
  [{ question: 'no-op' }, '#v=1&q=no-op'],
  [{ scenario: 'figure-8' }, '#v=1&p=figure-8'],
  [{ failure: 'hang' }, 'en/failure-hang.html'],
  [{ quiz: 'quiz-elections' }, '?area=learn'],
  [{ tool: 'record' }, '?area=debug'],
  [{ exercise: 'grantVote' }, '?area=build'],
] as const)('links %o as %s', (target, link) => expect(targetLink(target)).toBe(link));

it.each([
  [{ bug: 'vote-twice' }, { setup: { bugs: [{ bug: 'vote-twice' }] } }],
  [{ lab: '2A/initial-election' }, { title: 'Raft 2A: initial election' }],
] as const)('links %o to its scenario', (target, scenario) => {
  const decoded = decodeLink(targetLink(target));
  expect(decoded.ok && scenarioOfLink(decoded.link)).toMatchObject({ scenario });
});
