// "What if this one is lost?" makes a branch that a scenario reproduces, and says what has changed.
import { expect, it } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { simulatedSource } from '../../../engine/timeline/source.ts';
import { createTimeline, seek } from '../../../engine/timeline/timeline.ts';
import { performUserCommand } from '../../../engine/timeline/userCommands.ts';
import { loseMessage } from '../../../engine/timeline/whatIf.ts';
import { explain, originOf } from '../../../engine/timeline/why.ts';
import type { Event } from '../../../model/event.ts';
import { leadersOf } from '../../../model/raft/group.ts';
import type { ServerNode } from '../../../model/world.ts';
import { parse } from '../../../scenario/parse.ts';
import type { Explanation, OtherFuture, WhySubject } from '../../../wire/why.ts';
import { pictureOf } from './picture.ts';
import { comparisonRows, verdictText } from './verdict.ts';

function run(script: string, setup = 'nodes 5') {
  const parsed = parse(`raft 1\n${setup}  clerks 1  seed 1\n${script}\n`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const timeline = createTimeline(simulatedSource(parsed.scenario));
  seek(timeline, { tick: 1000 });
  const about = (matches: (event: Event) => boolean) =>
    explain(timeline, timeline.window.events.findLast(matches) as Event) as Explanation;
  /** Loses the last message that led to the event. */
  const lose = (why: Explanation) =>
    loseMessage(timeline, why.event, pictureOf(why).arrows.at(-1)?.id ?? '') as OtherFuture;
  return { scenario: parsed.scenario, timeline, about, lose };
}

const WRITE = 'await leader\nwait 200\ncall c1 put x 1 via leader';
const isCommit = (event: Event) => event.type === 'CommitAdvanced' && event.holders.length > 0;
const typesOf = ({ causes }: Explanation) => causes.map(({ event }) => event.type);

it('a commit without its last reply goes through another server, as the branch’s scenario shows', () => {
  const { scenario, timeline, about, lose } = run(WRITE);
  const why = about(isCommit);
  const future = lose(why);
  const again = createTimeline(simulatedSource({ ...scenario, userCommands: future.userCommands }));
  seek(again, { tick: 1000 });
  const commit = again.window.events.findLast(isCommit);
  expect(commit).toEqual(future.outcome);
  if (commit?.type !== 'CommitAdvanced' || why.event.type !== 'CommitAdvanced') throw new Error('no commit');
  const { holders, at } = why.event;
  const other = commit.holders.filter((id) => !holders.includes(id));
  expect(verdictText(why, future)).toBe(
    `${commit.node} commits entry 2, but ${commit.at - at} ms later. It goes through ${other} instead.`,
  );
  expect([timeline.branch.id, timeline.tick]).toEqual([0, 1000]);
  expect(lose(why)).toEqual(future);
  expect(timeline.branches.map(({ id }) => id)).toEqual([0, future.branch]);
});

it('names the first decision that differs, and ends each future as its own run does', () => {
  const { scenario, about, lose } = run('crash n2, n3');
  const why = about(({ type }) => type === 'BecameLeader');
  const future = lose(why);
  const at = future.until + 1000;
  const [arrives, lost] = [[], future.userCommands].map((userCommands) => {
    const again = createTimeline(simulatedSource({ ...scenario, userCommands }));
    seek(again, { tick: at });
    const [{ id, raft }] = leadersOf(again.place.world) as [ServerNode];
    return `${id} leads term ${raft.currentTerm} with commit index ${raft.commitIndex}`;
  });
  expect(future.difference).toMatchObject({ isLost: false, event: { type: 'VoteCounted', step: why.event.step } });
  expect(comparisonRows(future)[1]).toEqual([
    `The end, at ${(at / 1000).toFixed(3)} s.`,
    `If it arrives, ${arrives}. If it’s lost, ${lost}.`,
  ]);
});

it('doesn’t look beyond the outcome in a lesson', () => {
  const { about, lose } = run(`${WRITE}\nwait 200\nstop Look.`);
  const future = lose(about(isCommit));
  expect(future.ends?.at).toBe(future.outcome?.at);
});

it('the other future keeps the user’s later commands', () => {
  const { timeline, about, lose } = run(WRITE);
  performUserCommand(timeline, { type: 'crash', nodes: [{ kind: 'all' }] }, 1000);
  expect(lose(about(isCommit)).userCommands.map(({ command }) => command.type)).toEqual(['drop', 'crash']);
});

it('an election that needs every vote is lost with one', () => {
  const { about, lose } = run('crash n2, n3');
  const why = about(({ type }) => type === 'BecameLeader');
  expect(verdictText(why, lose(why))).toMatch(
    /^Then n\d doesn’t win term 1\. n\d becomes the leader of term [2-9], at /,
  );
});

it('says so if the event never happens', () => {
  const { about, lose } = run('');
  const why = about((event) => event.type === 'VoteCounted' && event.voter !== event.node);
  expect(verdictText(why, lose(why))).toMatch(/^Then it doesn’t happen/);
});

it('says so if nothing changes, because a copy arrives in the same millisecond', () => {
  const { about, lose } = run(
    `${WRITE}\nwait 12\nduplicate next AppendEntriesReply followers > leader`,
    'nodes 2  latency 5..5',
  );
  const why = about(isCommit);
  expect(verdictText(why, lose(why))).toBe('Nothing changes: it happens at the same time.');
  expect(comparisonRows(lose(why)).map(([, text]) => text)).toEqual([
    'Every decision is the same.',
    expect.stringMatching(/^In both, n\d leads term \d with commit index 2\.$/),
  ]);
});

it('refuses a message that isn’t among the causes, and adds no branch', () => {
  const { timeline, about } = run(WRITE);
  expect(loseMessage(timeline, about(isCommit).event, 'n1>n2@999999')).toBeNull();
  expect(timeline.branches).toHaveLength(1);
});

it('a delayed reply’s arrival has both its sending and its delay among its causes', () => {
  const { about } = run(
    `${WRITE}\nwait 12\ndelay next AppendEntriesReply followers > leader 20`,
    'nodes 2  latency 5..5',
  );
  expect(typesOf(about(isCommit))).toEqual(expect.arrayContaining(['AppendAccepted', 'MessageDelayed']));
});

it('a leader, a follower’s entry and its value are each explained by a majority, long afterwards', LONG, () => {
  const { timeline } = run(WRITE);
  seek(timeline, { tick: 20_000 });
  const idOf = (kind: string) =>
    timeline.place.world.nodes.find((node) => node.kind === 'server' && node.raft.role.kind === kind)?.id ?? '';
  const why = (subject: WhySubject) =>
    typesOf(explain(timeline, originOf(timeline, subject) ?? { step: 0, n: 0 }) as Explanation);
  const count = (types: string[], type: string) => types.filter((one) => one === type).length;
  const node = idOf('follower');
  expect(count(why({ kind: 'leader', node: idOf('leader') }), 'VoteGranted')).toBe(2);
  expect(count(why({ kind: 'entry', node, index: 2 }), 'MatchAdvanced')).toBe(2);
  expect(why({ kind: 'value', node, key: 'x' })).toEqual(expect.arrayContaining(['OperationCalled', 'MatchAdvanced']));
  expect(originOf(timeline, { kind: 'value', node, key: 'y' })).toBeNull();
});
