// For tests: reads the English of a run's stories, and judges it by the run's worlds and events. It never looks at a story's outcomes.
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import type { Op } from '../../model/kv/kv.ts';
import { targetShardConfig } from '../../model/kv/worldShardConfigs.ts';
import { allVoters, memberKindOf } from '../../model/raft/members.ts';
import { isCut, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { invariantName } from '../rules/invariants.ts';
import { currentBlock, earlierBlocks } from '../story/blocks.ts';
import { outcomeRows, type StoryRow } from '../story/episodeRows.ts';
import { requestSteps } from '../story/requestSteps.ts';
import { opTextInQuotes, truncatedOpText } from '../text/op.ts';
import { actionProblems, opOf } from './storyActions.fixture.ts';
import { ARRIVAL_LINE, areArrivalsTold, dueArrivals } from './storyArrivals.fixture.ts';
import { endOf, factsOf, idsIn, isAnswerTrue, leads, type ToldStep } from './storyFacts.fixture.ts';
import { arrivals, countDefeats, hasLagged, isStandingTrue, isWaitTrue, wasSentAgain } from './storyReasons.fixture.ts';

/** What a sentence is judged by. */
interface Evidence {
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
  /** Whether the server has campaigned in this term, or any, and doesn't win it, however long the run goes on. */
  readonly loses: (id: string, term?: string) => boolean;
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

const RULES = {
  standing: [
    /^(?:Leader \w+ (?:reached|could send).*|No server led\.|\d+ of \d+ (?:groups|workers) .*)/,
    (_, { world, sentence }) => isStandingTrue(world, sentence),
  ],
  waited: [
    /^(?=.*(?:” waited|” got no answer|” went to|couldn’t commit|in place of|No log had)).*“(.*)”/,
    ([text], { worlds, opsOf, sentence }) =>
      opsOf(text).some((op) => worlds.some((world) => isWaitTrue(world, op, sentence))),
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
    (_, { world, events }) => events.some(({ type, step }) => type === 'CommandIgnored' && step === world.step),
  ],
  hit: [
    /^(\w+)’s .* to (\w+) (?:was (?:delayed|dropped|duplicated)|arrived at once)|^Earlier commands hit/,
    ([from, to], { events }) =>
      events.some(
        (one) =>
          /^Message(Lost|Delayed|Duplicated|Delivered)$/.test(one.type) &&
          'envelope' in one &&
          (!from || (one.envelope.from === from && one.envelope.to === to)),
      ),
  ],
  campaigned: each(/ran for leader(?: in term (\d+))?\./, ([term = '']) => `campaigned ${term}`),
  failed: [
    /lost (?:term (\d+)|(\d+) elections)(?:: (.*)|\.)/,
    ([term, times = 1, reason], { who, loses, events }) =>
      who.every((id) => loses(id, term) && (!reason || countDefeats(events, id, term, reason, false) >= Number(times))),
  ],
  split: [
    /vote in term (\d+) was split/,
    ([term], { who, loses }) => who.length > 1 && who.every((id) => loses(id, term)),
  ],
  failedPreVote: [
    /too few pre-votes(?:: (.*))?/,
    ([reason], { who, ever, events }) =>
      who.every((id) => ever(`${id} polled`) && (!reason || countDefeats(events, id, undefined, reason, true) > 0)),
  ],
  elected: [
    /^(\w+) won term (\d+)(.*)/,
    ([id, term, rest], { saw, ever }) =>
      saw(`${id} won ${term}`) && idsIn(rest).every((voter) => ever(`${voter} voted ${term} ${id}`)),
  ],
  electedOften: each(/won (?:an|\d+) election/, () => 'won'),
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
  compacted: each(/replaced the entries up to (\d+) with|took \d+ snapshots/, ([index = '']) => `compacted ${index}`),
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
  installedOften: each(/installed \d+ snapshots/, () => 'installed'),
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
  answeredOften: each(/got \d+ answers|requests again, and got/, () => 'answered'),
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
    ([reached, all], { who, worlds }) =>
      who.every((id) =>
        worlds.some((world) => {
          const leader = nodeOf(world, id) as ServerNode;
          const voters = allVoters(leader.raft.members);
          const near = voters.filter(
            (one) => nodeOf(world, one)?.health === 'up' && (one === id || !isCut(world, id, one)),
          );
          return leads(leader) && (!reached || `${near.length} ${voters.length}` === `${reached} ${all}`);
        }),
      ),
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

const begins = (fact: string, words: string): boolean => `${fact} `.startsWith(`${words.trim()} `);

/** `steps[n]` is step n. Returns what is false or missing, and adds the kinds of sentences that it has met to `seen`. */
export function storyProblems(steps: readonly ToldStep[], seen: Set<string>): string[] {
  const facts = steps.flatMap(({ world, events }, step) => {
    const isRestart = events.some(({ type }) => /^Node(Crashed|Restarted)$|^ClusterRecovered$/.test(type));
    return step === 0 ? [] : factsOf(steps[step - 1]?.world as World, world, isRestart).map((text) => ({ step, text }));
  });
  const required = withMemberChanges(facts, steps[0]?.world as World);
  const problems: string[] = [];
  const losers = new Set<string>();
  const events = steps.flatMap((one) => one.events);
  const ops = events.flatMap((one) => (one.type === 'CommandPerformed' ? (opOf(one, steps) ?? []) : []));
  const due = dueArrivals(events);
  /** The lines that each episode had when it ended. */
  const ended = new Map<number, string[]>();
  let last: readonly StoryRow[] = [];
  for (const [step, { world, story }] of steps.entries()) {
    const next = steps[step + 1];
    const isEnd = next?.story.step !== story.step;
    if (story === steps[step - 1]?.story && !isEnd) continue;
    const closed = isEnd && next ? toArray(next.episodes).find((one) => one.step === story.step) : undefined;
    const rows = outcomeRows(closed ?? story, world, 'past');
    const lines = rows.map(({ text }) => text);
    if (isEnd) ended.set(story.step, lines.map(withoutAside));
    const report = (what: string): number => problems.push(`step ${step}, ${what}: ${lines.join(' | ')}`);
    const past = facts.filter((one) => one.step <= step);
    const recent = past.filter((one) => one.step >= story.step);
    const told: string[] = [];
    const evidence = {
      worlds: steps.slice(story.step, step + 1).map((one) => one.world),
      saw: (words: string) => told.push(words) > 0 && recent.some(({ text }) => begins(text, words)),
      stepsOf: (words: string) =>
        recent
          .filter(({ text }) => begins(text, words))
          .map((one) => ({ before: steps[one.step - 1]?.world as World, events: steps[one.step]?.events ?? [] })),
      opsOf: (text?: string) => ops.filter((op) => text === undefined || opTextInQuotes(op) === text),
      ever: (words: string) => past.some(({ text }) => begins(text, words)),
      loses: (id: string, term = '') => {
        const lost = past
          .filter(({ text }) => begins(text, `${id} campaigned ${term}`))
          .map(({ text }) => text.replace('campaigned', 'lost'))
          .filter((text) => {
            const next = facts.find(
              (one) => one.step >= step && [text, text.replace('lost', 'won')].includes(one.text),
            );
            return !next?.text.includes('won');
          });
        for (const text of lost) losers.add(text);
        return lost.length > 0;
      },
    };
    const arrived = lines.filter((line) => ARRIVAL_LINE.test(line));
    const dueHere = due.filter(({ event }) => event.step >= story.step && event.step <= step);
    if (!areArrivalsTold(arrived, dueHere)) report('wrong arrivals');
    for (const line of arrived) seen.add(/^\d/.test(line) ? 'arrivedOften' : 'arrived');
    for (const row of rows.filter(({ text }) => !arrived.includes(text))) {
      const at = {
        world: steps[row.step ?? step]?.world as World,
        events: events.filter((one) => one.step <= (row.step ?? step)),
      };
      for (const sentence of withoutAside(row.text)
        .replace(/^(Group \d+|The shard controller): /, '')
        .split(/(?<=\.) /)) {
        const [kind, rule] = Object.entries<Rule>(RULES).find(([, [pattern]]) => pattern.test(sentence)) ?? [];
        const who = subjectsIn(sentence);
        if (!kind || !rule?.[1](rule[0].exec(sentence)?.slice(1) ?? [], { ...evidence, ...at, who, sentence }))
          report(`false “${sentence}”`);
        seen.add(kind ?? '');
      }
    }
    const shown = outcomeRows(story, world, 'full');
    for (const problem of orderProblems(last, shown, recent)) report(problem);
    last = isEnd ? [] : shown;
    // ActionContext the whole run takes long, so only some of its moments are asked for it.
    if (isEnd && (!next || ended.size % 4 === 0))
      for (const problem of wholeProblems(steps.slice(0, step + 1), ended, seen)) report(problem);
    // A long list of servers ends with "4 others".
    if (!lines.some((line) => /\d others/.test(line)))
      for (const { text } of required.filter((one) => one.step >= story.step && one.step <= step))
        if (!told.some((words) => begins(text, words))) report(`missing “${text}”`);
    for (const problem of requestProblems(steps, step, seen)) report(problem);
  }
  const endsOf = (term: string, kind: string) => facts.filter(({ text }) => text.endsWith(` ${kind} ${term}`)).length;
  for (const { step, text } of facts) {
    const term = / lost (\d+)$/.exec(text)?.[1];
    const hasFailed = term && endsOf(term, 'lost') === endsOf(term, 'campaigned') && endsOf(term, 'won') === 0;
    if (hasFailed && !losers.has(text)) problems.push(`step ${step}, missing “${text}”`);
  }
  return problems;
}

const withoutAside = (line: string): string => line.replace(/^Meanwhile: /, '');
const subjectsIn = (sentence: string): string[] =>
  idsIn(sentence.split(/ (?:installed|caught|won|deleted|got its|got too|lost|heard|came|sent) /)[0]);

/** `last` are the rows of the moment before. `facts` are those since the action. */
function orderProblems(
  last: readonly StoryRow[],
  rows: readonly StoryRow[],
  facts: readonly { text: string }[],
): string[] {
  const places = last.map(({ key }) => rows.findIndex((row) => row.key === key)).filter((place) => place >= 0);
  const problems = places.some((place, i) => place < (places[i - 1] ?? 0)) ? ['lines have swapped'] : [];
  const placeOf = (id: string, words: string) =>
    rows.findIndex(({ text }) => text.includes(words) && subjectsIn(text).includes(id));
  for (const [i, { text }] of facts.entries()) {
    const [id = '', verb, term] = text.split(' ');
    const isAbove = (upper: string, lower: string) =>
      placeOf(id, upper) >= 0 && placeOf(id, upper) < placeOf(id, lower);
    if (verb === 'won' && isAbove(`won term ${term}`, `ran for leader in term ${term}.`))
      problems.push(`${id} wins before it runs`);
    const had = (what: string) => facts.slice(0, i).some((one) => begins(one.text, `${id} ${what}`));
    if (verb === 'deleted' && isAbove(' caught up', ' deleted ') && !had('has'))
      problems.push(`${id} catches up before it deletes`);
    if (verb === 'steppedDown' && isAbove(' deleted ', 'stepped down') && !had('deleted'))
      problems.push(`${id} deletes while it leads`);
  }
  return problems;
}

/** An earlier episode has only lines that were judged when it ended, in their order, and loses none that matters. */
function wholeProblems(steps: readonly ToldStep[], ended: ReadonlyMap<number, string[]>, seen: Set<string>): string[] {
  const source = steps.at(-1) as ToldStep;
  const blocks = [...earlierBlocks(source, new Set(), Number.POSITIVE_INFINITY), currentBlock(source)];
  const problems = blocks.slice(0, -1).flatMap(({ step, actions, rows }) => {
    if (/^\d+ random faults/.test(actions[0]?.text ?? '')) return [];
    const shown = rows.flatMap(({ kind, text }) => (kind === 'line' ? withoutAside(text) : []));
    const hasWinner = shown.some((line) => line.includes(' won '));
    const isRoutine = (line: string) =>
      hasWinner && /was split|voted for another|before it had enough votes/.test(line);
    const wanted = (ended.get(step) ?? []).filter(
      (line) => shown.includes(line) || (/won |lost |stepped down|deleted (the|entr)/.test(line) && !isRoutine(line)),
    );
    return isEqual(shown, wanted) ? [] : `the earlier step ${step} has “${shown.join(' | ')}”`;
  });
  return [...problems, ...actionProblems(blocks, steps, seen)];
}

/** Returns the facts that a story must tell. */
function withMemberChanges<T extends { text: string }>(facts: readonly T[], start: World): T[] {
  const first = serversOf(start)[0]?.raft.members;
  const kinds = new Map(serversOf(start).map(({ id }) => [id, first && memberKindOf(first, id)] as [string, unknown]));
  return facts.filter(({ text }) => {
    const [id = '', verb = '', kind] = text.split(' ');
    if (verb !== 'is') return ['won', 'steppedDown', 'deleted', 'installed', 'compacted'].includes(verb);
    const isChange = start.setup.shards === 0 && kinds.get(id) !== kind;
    kinds.set(id, kind);
    return isChange;
  });
}

function requestProblems(steps: readonly ToldStep[], now: number, seen: Set<string>): string[] {
  const {
    world,
    story: { request },
  } = steps[now] as ToldStep;
  if (!request) return [];
  const isOwn = ({ op }: { op: unknown }): boolean => isEqual(op, request.op);
  const operation = toArray(world.operations).find(isOwn);
  const commits = Object.values(world.ghost.groups).flatMap(({ committed }) =>
    toArray(committed).filter(({ entry }) => isOwn(entry)),
  );
  return requestSteps(request, world).flatMap(({ kind, text, ref }) => {
    if (ref) seen.add(kind);
    // An entry that is in a snapshot can't be told from another one.
    const holders = serversOf(steps[ref?.step ?? now]?.world as World).filter(
      ({ raft: { log } }) => toArray(log.entries).some(isOwn) || log.base >= (request.entry?.index ?? 0),
    );
    const isMajority = (voters: readonly string[]): boolean =>
      2 * holders.filter(({ id }) => voters.includes(id)).length > voters.length;
    const isTrue = {
      append: !ref || holders.some((one) => leads(one) && text.replace('’s log', '').endsWith(` ${one.id}`)),
      copy: !ref || holders.some(({ raft }) => isMajority(raft.members.voters)),
      commit: ref
        ? commits.some(({ step }) => step === ref.step)
        : commits.length === 0 || world.setup.shards > 0 || !operation,
      apply: !ref || commits.some(({ step }) => step <= ref.step) || world.ghost.violations.length > 0,
      answer: (ref?.step ?? null) === (operation?.returnedStep ?? null) && isAnswerTrue(text, operation?.result),
    }[kind];
    return isTrue ? [] : `step “${text}”`;
  });
}
