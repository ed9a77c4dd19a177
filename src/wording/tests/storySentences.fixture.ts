// For tests: a rule for each kind of sentence in a story, which judges its English by the run.
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import type { Op } from '../../model/kv/kv.ts';
import { targetShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { invariantName } from '../rules/invariants.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import { opTextInQuotes, truncatedOpText } from '../text/op.ts';
import { changesNothing } from './storyActions.fixture.ts';
import { type Candidacy, explainsDefeat, isSplit, type ToldDefeat } from './storyElections.fixture.ts';
import { type Fate, isInherited } from './storyEntries.fixture.ts';
import { endOf, idsIn, isAnswerTrue, leads, serverAt, type ToldStep, voterLists } from './storyFacts.fixture.ts';
import { answerers, getsQuorum } from './storyProbe.fixture.ts';
import {
  arrivals,
  hasLagged,
  isAttemptTrue,
  isStandingTrue,
  isWaitTrue,
  wasSentAgain,
} from './storyReasons.fixture.ts';

export interface Fact {
  readonly step: number;
  readonly text: string;
}

/** What has happened in a whole run. */
export interface Run {
  readonly steps: readonly ToldStep[];
  readonly events: readonly Event[];
  readonly facts: readonly Fact[];
  /** The requests and entries of actions. */
  readonly ops: readonly Op[];
  readonly candidacies: readonly Candidacy[];
  readonly fates: readonly Fate[];
}

/** The kinds of a line's sentences, what is false in them, and what they tell. */
export interface Verdict {
  readonly kinds: string[];
  readonly problems: string[];
  readonly facts: Fact[];
  readonly fates: Fate[];
  readonly defeats: ToldDefeat[];
}

/** What a sentence is judged by. */
interface Evidence {
  readonly run: Run;
  /** The first and the last step of the episode under which it stands. */
  readonly from: number;
  readonly to: number;
  readonly verdict: Verdict;
  /** The processes that it names first. */
  readonly who: readonly string[];
  readonly sentence: string;
  /** The worlds since the action. */
  readonly worlds: readonly World[];
  /** The world of the line's own step, and all events up to there. */
  readonly world: World;
  readonly events: readonly Event[];
  /** The steps since the action that have a fact with these words, with the world before each. */
  readonly stepsOf: (words: string) => { readonly before: World; readonly events: readonly Event[] }[];
  /** The requests and entries of actions that have this text. */
  readonly opsOf: (text?: string) => Op[];
  /** Whether a fact since the action begins with these words. All such facts count as told. */
  readonly saw: (words: string) => boolean;
  readonly ever: (words: string) => boolean;
}

const shardsIn = (text = ''): number[] =>
  [...text.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i),
  );

type Rule = readonly [RegExp, (said: (string | undefined)[], evidence: Evidence) => boolean];
const each = (pattern: RegExp, fact: (said: (string | undefined)[]) => string): Rule => [
  pattern,
  (said, { who, saw }) => who.every((id) => saw(`${id} ${fact(said)}`)),
];
const ofShards = (pattern: RegExp, phase: string): Rule => [
  pattern,
  ([group, shards], { saw }) =>
    group ? shardsIn(shards).every((shard) => saw(`shard ${phase} ${group} ${shard}`)) : saw(`shard ${phase}`),
];
const hadTask = (id = '', task = '', { worlds }: Evidence): boolean =>
  toArray((worlds.at(-1) as World).ghost.attempts).some(
    (one) => one.worker === id && taskName(one.task).includes(task),
  );
const TASK = '((?:map|reduce)[a-z ]* \\d+)';

const committedIn = ({ ghost }: World) => Object.values(ghost.groups).flatMap(({ committed }) => toArray(committed));

/** `answer` is the text after the colon. */
function wasAnswered(
  text: string | undefined,
  answer: string,
  isAgain: boolean,
  evidence: Evidence,
  server?: string,
): boolean {
  const { who, events, saw } = evidence;
  const own = events.filter(({ step }) => step === evidence.world.step);
  const { op, result } = own.find((one) => one.type === 'OperationReturned')?.operation ?? {};
  return (
    op !== undefined &&
    saw(`${who[0]} answered ${text}`) &&
    isAnswerTrue(answer, result) &&
    (!('key' in op) || wasSentAgain(events, op) === isAgain) &&
    (!server || arrivals(own).some(({ from }) => from === server))
  );
}

function isDeletionTrue(
  [from, to = from, op = '', committed = 'none', leader, how]: (string | undefined)[],
  evidence: Evidence,
): boolean {
  return evidence.who.every((id) => {
    // "From 3 on" gives no end.
    const words = to === 'on' ? `${id} deleted ${from}` : `${id} deleted ${from} ${to} ${committed} ${op}`;
    const hasCause = evidence.stepsOf(words).some(({ before, events }) => {
      const own = toArray((nodeOf(before, id) as ServerNode).raft.log.entries).find(
        ({ index }) => index === Number(from),
      );
      return arrivals(events).some(
        ({ from: sender, message }) =>
          sender === leader &&
          (how === '’s snapshot'
            ? message.type === 'InstallSnapshot'
            : message.type === 'AppendEntries' &&
              message.entries.some(({ index, term }) => index === own?.index && term !== own.term)),
      );
    });
    // Only a bug deletes entries without a reason.
    return evidence.saw(words) && (leader ? hasCause : committed !== 'none' || evidence.world.setup.bugs.length > 0);
  });
}

/** Returns the candidacies that the sentence can mean. None is won, however long the run goes on. */
function fittingDefeats({ run, world, who, sentence }: Evidence, term?: string): Candidacy[] {
  return run.candidacies
    .filter(({ server, start }) => (who.includes(server.id) || /\d others lost/.test(sentence)) && start <= world.step)
    .filter(({ isPreVote, ending }) => isPreVote === sentence.includes('pre-vote') && (isPreVote || ending !== 'won'))
    .filter(
      (candidacy) =>
        (!term || candidacy.term === Number(term)) && explainsDefeat(run.steps, candidacy, world.step, sentence),
    );
}

function isDefeatTrue([term, count]: (string | undefined)[], evidence: Evidence): boolean {
  const { who, verdict, sentence } = evidence;
  const fitting = fittingDefeats(evidence, term);
  const times = Number(count ?? 1);
  // The sentence after a count repeats its last defeat.
  if (verdict.defeats.length === 0 && !sentence.includes('pre-vote'))
    for (let i = 0; i < times * who.length; i++) verdict.defeats.push({ fitting, isOptional: i >= times });
  return fitting.length >= times && who.every((id) => fitting.some(({ server }) => server.id === id));
}

/** Whether an entry with this index and text, or any, passes the test. All such entries count as told. */
function sawFate(
  { run, verdict }: Evidence,
  [index, text]: (string | undefined)[],
  test: (fate: Fate) => boolean,
): boolean {
  const fates = run.fates
    .filter(({ entry }) => !index || `${entry.index} ${truncatedOpText(entry.op)}` === `${index} ${text}`)
    .filter(test);
  verdict.fates.push(...fates);
  return fates.length > 0;
}

/** A rule for a sentence that counts the facts of its servers. A long list of servers can't be counted. */
const counted = (pattern: RegExp, verb: string): Rule => [
  pattern,
  ([times], { who, saw, verdict, sentence }) =>
    who.every((id) => saw(`${id} ${verb}`)) &&
    (/\d others/.test(sentence) || verdict.facts.length === Number(times ?? who.length)),
];

const RULES = {
  inherited: [
    /committed (?:(?:its|(\w+)’s) entry (\d+) \((.*)\)(?: from term (\d+))?|entries from earlier terms)/,
    ([leader, index, text, term], evidence) =>
      evidence.who.every((id) =>
        sawFate(evidence, [index, text], (fate) => {
          const { commit, server, entry } = fate;
          if (!isInherited(fate) || commit?.server.id !== id) return false;
          if (!index) return commit.step >= evidence.from && commit.step <= evidence.world.step;
          return (
            commit.step === evidence.world.step &&
            server.id === (leader ?? id) &&
            (!term || entry.term === Number(term))
          );
        }),
      ),
  ],
  entryLost: [
    /’s entry (\d+) \((.*)\) was lost|^Uncommitted entries of/,
    (said, evidence) =>
      idsIn(evidence.sentence.split('’')[0]).every((id) =>
        sawFate(
          evidence,
          said,
          ({ server, loss, entry }) =>
            server.id === id &&
            loss !== undefined &&
            loss.step <= evidence.world.step &&
            loss.server.raft.currentTerm > entry.term,
        ),
      ),
  ],
  transferFailed: [
    /gave up handing (?:the lead to (\w+))?/,
    ([to], { who, run, worlds }) =>
      who.every((id) =>
        worlds.some(({ step }) => {
          const [was, is] = [step - 1, step].map((at) => serverAt(run.steps, Math.max(0, at), id).raft.role);
          return (
            was?.kind === 'leader' &&
            was.transferTo &&
            was.transferTo === (to ?? was.transferTo) &&
            !(is?.kind === 'leader' && is.transferTo === was.transferTo)
          );
        }),
      ),
  ],
  wentTo: [
    /^“(.*)” went to/,
    ([text], { run, world, opsOf, sentence }) =>
      opsOf(text).some((op) => isAttemptTrue(run.steps.slice(0, world.step + 1), op, sentence)),
  ],
  standing: [
    /^(?:Leader \w+ (?:reached|could).*|No server led\.|\d+ of \d+ (?:groups|workers) .*)/,
    (_, { world, sentence }) => isStandingTrue(world, sentence),
  ],
  waited: [
    /^(?=.*(?:” waited|” got no answer|couldn’t commit|in place of|No log had)).*“(.*)”/,
    // It's about the moment before the client's retry, or before the next action.
    ([text], { run, world, to, opsOf, sentence }) =>
      opsOf(text).some((op) => [world.step - 1, to].some((step) => isWaitTrue(run.steps[step]!.world, op, sentence))),
  ],
  waitedOften: [/^(\d+) requests had to wait/, ([count], { opsOf }) => opsOf().length >= Number(count)],
  committed: [
    /^“(.*)” was committed\./,
    ([text], { world }) => committedIn(world).some(({ entry }) => opTextInQuotes(entry.op) === text),
  ],
  committedCopy: [
    /^“(.*)” was sent again, and is committed as entry (\d+)/,
    ([text, index], { world, events }) =>
      committedIn(world).some(
        ({ entry }) =>
          `${entry.index} ${truncatedOpText(entry.op)}` === `${index} ${text}` && wasSentAgain(events, entry.op),
      ),
  ],
  earlierCopy: [
    /^“(.*)” has an earlier copy, which is committed as entry (\d+)/,
    ([text, index], { world }) =>
      committedIn(world).some(({ entry }) => `${entry.index} ${truncatedOpText(entry.op)}` === `${index} ${text}`),
  ],
  ignored: [
    /had no effect/,
    (_, { world, run: { steps } }) =>
      steps[world.step]!.events.some(
        (event) =>
          event.type === 'CommandIgnored' || (event.type === 'CommandPerformed' && changesNothing(event, steps)),
      ),
  ],
  campaigned: each(/ran for leader(?: in term (\d+))?\./, ([term = '']) => `campaigned ${term}`),
  failedInJoint: [/lost (?:term (\d+)|(\d+) elections) with .* voters:/, isDefeatTrue],
  failedByVotes: [/lost (?:term (\d+)|(\d+) elections) with/, isDefeatTrue],
  failed: [/lost (?:term (\d+)|(\d+) elections)/, isDefeatTrue],
  failedPreVote: [/too few pre-votes|lost its pre-vote/, isDefeatTrue],
  split: [
    /vote in term (\d+) was split/,
    ([term], evidence) => {
      const { run, world, who, verdict } = evidence;
      const rivals = fittingDefeats(evidence, term);
      if (verdict.defeats.length === 0)
        verdict.defeats.push(...rivals.map((rival) => ({ fitting: [rival], isOptional: false })));
      return rivals.length === who.length && isSplit(run.steps, rivals, world.step);
    },
  ],
  elected: [
    /^(\w+) won term (\d+)(.*)/,
    ([id, term, rest], { saw, ever }) =>
      saw(`${id} won ${term}`) && idsIn(rest).every((voter) => ever(`${voter} voted ${term} ${id}`)),
  ],
  electedOften: counted(/won (?:an|(\d+)) election/, 'won'),
  deposed: [
    /heard of term (\d+) from (\w+), and stepped down/,
    ([term, sender], { who, saw, stepsOf }) =>
      who.every(
        (id) =>
          saw(`${id} steppedDown ${term}`) &&
          stepsOf(`${id} steppedDown ${term}`).some(({ events }) =>
            arrivals(events).some(
              ({ from, to, message }) =>
                from === sender && to === id && 'term' in message && message.term === Number(term),
            ),
          ),
      ),
  ],
  steppedDown: each(/stepped down/, () => 'steppedDown'),
  cameBack: [
    /came back(?:, and followed (\w+) in term (\d+))?/,
    ([leader, term], { who, events }) =>
      who.every((id) => {
        const restart = events.findIndex((one) => one.type === 'NodeRestarted' && one.node === id);
        const isFromLeader = ({ from, to, message }: ReturnType<typeof arrivals>[number]) =>
          to === id && (!leader || (from === leader && 'term' in message && message.term === Number(term)));
        return restart >= 0 && arrivals(events.slice(restart)).some(isFromLeader);
      }),
  ],
  compacted: each(/replaced the entries up to (\d+) with/, ([index]) => `compacted ${index}`),
  majority: [
    /a majority was (\d+) of (\d+)/,
    ([needed, all], { world }) =>
      Number(needed) === Math.floor(Number(all) / 2) + 1 &&
      committedIn(world).some(
        ({ entry: { op }, step }) => step === world.step && op.type === 'config' && op.voters.length === Number(all),
      ),
  ],
  stopped: each(/stopped(?: after|\.)/, () => 'stopped'),
  lostUnwritten: each(/lost (\d*) ?entr/, ([count]) => `forgot ${count}`),
  deleted: [
    /deleted (?:the uncommitted )?entr\w+ (?:from )?(\d+)(?: (?:and |to )?(\d+|on))?(?: \((?:copies of )?(.*)\))?(?:, although entry (\d+))?(?:, because (\w+)(’s snapshot)?)?/,
    isDeletionTrue,
  ],
  deletedOften: each(/deleted entries\./, () => 'deleted'),
  installed: each(/installed (\w+)’s snapshot, up to entry (\d+)/, ([from, index]) => `installed ${from} ${index}`),
  installedOften: counted(/installed (\d+) snapshots/, 'installed'),
  compactedOften: counted(/took (\d+) snapshots/, 'compacted'),
  caughtUp: [
    /caught up(?: with (\w+))?/,
    ([leader], { who, saw, events, stepsOf }) =>
      who.every(
        (id) =>
          saw(`${id} has ${leader ?? ''}`) &&
          stepsOf(`${id} has ${leader ?? ''}`).some(({ before }) =>
            hasLagged(
              events.filter(({ step }) => step <= before.step),
              id,
              leader,
            ),
          ),
      ),
  ],
  joint: [/a joint configuration/, (_, { saw }) => saw('joint')],
  member: each(/became (?:a )?(voter|learner|witness)/, ([kind]) => `is ${kind}`),
  removed: each(/removed from the cluster/, () => 'is none'),
  memberOften: each(/The membership of/, () => 'is'),
  answered: [
    /got its answer to “(.*)”: (.*)\./,
    ([op, answer = ''], evidence) => wasAnswered(op, answer, false, evidence),
  ],
  answeredWithoutEntry: [
    /got its answer to “(.*)” from (\w+), without an entry: (.*)\./,
    ([op, server, answer = ''], evidence) =>
      wasAnswered(op, answer, false, evidence, server) &&
      evidence
        .opsOf(op)
        .some((read) => !evidence.events.some((one) => one.type === 'EntryProposed' && isEqual(one.entry.op, read))),
  ],
  broken: [
    /^(?:The guarantee|Guarantees were broken:) “([^”]*)”/,
    ([name], { world }) => world.ghost.violations.some(({ invariant }) => invariantName(invariant) === name),
  ],
  retried: [
    /sent “(.*)” again, and (\w+) answered: (.*)\./,
    ([op, server, answer = ''], evidence) => wasAnswered(op, answer, true, evidence, server),
  ],
  answeredOften: [
    /got (\d+) answers|(\d+) requests again, and got/,
    ([plain, again], { who, saw, verdict }) =>
      who.every((id) => saw(`${id} answered`)) && verdict.facts.length >= Number(plain ?? again),
  ],
  skipped: [
    /(?:Entry (\d+), a copy|copies) of .* skipped/,
    ([index], { worlds }) =>
      Object.values((worlds.at(-1) as World).ghost.groups).some(({ committed }) =>
        toArray(committed).some(({ entry, repeated }) => repeated && (!index || entry.index === Number(index))),
      ),
  ],
  shardAssigned: [
    /Configuration (\d+) gave (.*) to group (\d+)|Shards got new owners/,
    ([number, shards, group], { worlds }) =>
      worlds
        .map(targetShardConfig)
        .some(
          (one) =>
            !number || (one.num === Number(number) && shardsIn(shards).every((n) => one.shards[n] === Number(group))),
        ),
  ],
  shardFrozen: ofShards(/Group (\d+) froze (.*)|Old owners froze/, 'leaving'),
  shardServed: ofShards(/Group (\d+) (?:installed|took on) (.*)|New owners took/, 'serving'),
  shardDeleted: ofShards(/Group (\d+) deleted its copy of (.*)|Old owners deleted/, 'gone'),
  taskRepeated: each(new RegExp(`got (?:${TASK}|tasks to do)`), ([task = '']) => `got ${task}`),
  task: [
    new RegExp(`(?:left|finished|stopped waiting|ignored)(?:.*? ${TASK})?`),
    ([task], evidence) => evidence.who.every((id) => hadTask(id, task, evidence)),
  ],
  phaseEnded: [/The last (?:map|reduce) task ended/, (_, { worlds }) => worlds.some(({ job }) => job)],
  wasIdle: [
    /had no task/,
    (_, { who, worlds }) =>
      who.every((id) => worlds.some((world) => nodeOf(world, id)?.health === 'down') || !hasTask(worlds, id)),
  ],
  keptMajority: [
    /kept (?:a majority: (\d+) of (\d+)|their)/,
    ([reached, all], { who, world }) =>
      who.every((id) => {
        const leader = nodeOf(world, id) as ServerNode;
        const voters = new Set(voterLists(leader).flat());
        const near = answerers(world, leader).length + Number(voters.has(id));
        return (
          leads(leader) && getsQuorum(world, leader) && (!reached || `${near} ${voters.size}` === `${reached} ${all}`)
        );
      }),
  ],
  missedNothing: [
    /had missed no entry/,
    (_, { who, worlds }) =>
      who.every((id) =>
        worlds.some((world) => {
          const { raft, group } = nodeOf(world, id) as ServerNode;
          return endOf(raft.log) >= (world.ghost.groups[group]?.committed.size ?? 0);
        }),
      ),
  ],
} satisfies Record<string, Rule>;

const hasTask = (worlds: readonly World[], id: string): boolean =>
  worlds.every(({ ghost }) => toArray(ghost.attempts).some((one) => one.worker === id && one.outcome === 'running'));

export const begins = (fact: string, words: string): boolean => `${fact} `.startsWith(`${words.trim()} `);

export const subjectsIn = (sentence: string): string[] =>
  idsIn(sentence.split(/ (?:installed|caught|won|deleted|got its|got too|lost|heard|came|sent|committed|gave) /)[0]);

/** Judges a line that stands under the action of step `from`. The next action comes after step `to`. */
export function judgeLine(run: Run, row: StoryRow, from: number, to: number): Verdict {
  const { steps, facts, ops } = run;
  const now = row.step ?? to;
  const verdict: Verdict = { kinds: [], problems: [], facts: [], fates: [], defeats: [] };
  const recent = (words: string) =>
    facts.filter(({ step, text }) => step >= from && step <= now && begins(text, words));
  const evidence = {
    run,
    from,
    to,
    verdict,
    world: steps[now]!.world,
    worlds: steps.slice(from, now + 1).map(({ world }) => world),
    events: run.events.filter(({ step }) => step <= now),
    saw: (words: string) => verdict.facts.push(...recent(words)) > 0 && recent(words).length > 0,
    stepsOf: (words: string) =>
      recent(words).map(({ step }) => ({ before: steps[step - 1]!.world, events: steps[step]!.events })),
    opsOf: (text?: string) => ops.filter((op) => text === undefined || opTextInQuotes(op) === text),
    ever: (words: string) => facts.some(({ step, text }) => step <= now && begins(text, words)),
  };
  for (const sentence of row.text
    .replace(/^(Meanwhile: )?(Group \d+: |The shard controller: )?/, '')
    .split(/(?<=\.) /)) {
    const [kind = '', rule] = Object.entries<Rule>(RULES).find(([, [pattern]]) => pattern.test(sentence)) ?? [];
    if (!rule?.[1](rule[0].exec(sentence)?.slice(1) ?? [], { ...evidence, who: subjectsIn(sentence), sentence }))
      verdict.problems.push(`false “${sentence}”`);
    verdict.kinds.push(kind);
  }
  if (now > to) verdict.kinds.push('moved');
  return verdict;
}
