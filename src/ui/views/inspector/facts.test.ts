import { describe, expect, it } from 'vitest';
import { listOf, toArray } from '../../../model/base/list.ts';
import { EMPTY_GHOST } from '../../../model/ghost.ts';
import { DEFAULT_SETUP } from '../../../model/scenario/setup.ts';
import type { Milestone } from '../../../model/timeline.ts';
import type { ServerNode, World } from '../../../model/world.ts';
import { leaderLackingEntry } from '../../../wording/captions/lostEntries.ts';
import { pageOf, read } from '../../session/page.fixture.ts';
import { clerk, entry, envelope, HEARTBEAT, logOf, put, server, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { deadlinesOf, fractionLeft } from './Countdowns.tsx';
import { findCommit, findEarlierDuplicate, replicasOfEntry } from './EntryPanel.tsx';
import { type Fact, fact, multiValueFact, withPreviousValues } from './Facts.tsx';
import { valueText } from './KeyList.tsx';
import { linkFacts } from './LinkPanel.tsx';
import { messageFacts, predictDelivery } from './MessagePanel.tsx';
import { clerkPanelFacts } from './OperationPanel.tsx';
import { overviewFacts } from './overviewFacts.ts';
import { serverFacts, serverProcessFacts } from './ServerPanel.tsx';
import { serverStatusText } from './statusText.ts';

const NO_LIMIT = { snapshot: 0 };
/** The facts as one text each: `nextIndex: n2 7 n3 5`. */
const textsOf = (facts: readonly Fact[]) =>
  Object.fromEntries(
    facts.map(({ label, parts }) => [
      label,
      parts.map(({ name, text }) => [name, text].filter((t) => t !== null).join(' ')).join(' '),
    ]),
  );
const timer = (armedAt: number, firesAt: number) => ({ armedAt, firesAt, cause: null });

const isChanged = ({ parts }: Fact) => parts.some((part) => part.was !== null);

describe('facts', () => {
  it('say what they were before, part by part', () => {
    const then = [
      fact('commitIndex', 5),
      multiValueFact('matchIndex', [
        ['n2', 5],
        ['n3', 4],
      ]),
    ];
    const now = [
      fact('commitIndex', 6),
      multiValueFact('matchIndex', [
        ['n2', 5],
        ['n3', 6],
      ]),
    ];
    const [commit, match] = withPreviousValues(now, then);
    expect(commit?.parts[0]?.was).toBe('5');
    expect(match?.parts.map((part) => part.was)).toEqual([null, '4']);
    expect(withPreviousValues(now, then).map(isChanged)).toEqual([true, true]);
  });
  it('do not call a field changed that was not there before', () => {
    expect(withPreviousValues([fact('nextIndex', 1)], [fact('votedFor', 'n1')]).some(isChanged)).toBe(false);
    expect(
      withPreviousValues([multiValueFact('votes', [['n2', 'yes']])], [multiValueFact('votes', [])]).some(isChanged),
    ).toBe(false);
    expect(withPreviousValues([fact('log', 1)], null).some(isChanged)).toBe(false);
  });
});

describe('the facts of a server', () => {
  const progress = (id: string, nextIndex: number, inFlight = 0) => ({
    id,
    nextIndex,
    matchIndex: nextIndex - 1,
    inFlight,
    silentBeats: 0,
    refusals: 0,
  });

  it('are every field of Figure 2 of a leader', () => {
    const leader = server('n1', {
      currentTerm: 3,
      votedFor: 'n1',
      log: logOf(1, 2, 3),
      commitIndex: 2,
      lastApplied: 2,
      role: { kind: 'leader', peers: [progress('n2', 4, 3), progress('n3', 2, 3)] },
    });
    expect(textsOf(serverFacts(leader, { snapshot: 1000 }))).toEqual({
      currentTerm: '3',
      votedFor: 'n1',
      commitIndex: '2',
      lastApplied: '2',
      log: 'entries 3 size 92 B of 1\u202f000 B',
      nextIndex: 'n2 4 n3 2',
      matchIndex: 'n2 3 n3 1',
      unanswered: 'n2 n3 up to entry 3',
    });
  });
  it('are how a leader with a window sends to each follower', () => {
    const unanswered = [3, 4];
    const peers = [
      { ...progress('n2', 5), matchIndex: 2, flow: { state: 'replicate', unanswered } as const },
      progress('n3', 2, 3),
    ];
    const leader = server('n1', { log: logOf(1, 2, 3, 4), role: { kind: 'leader', peers } });
    expect(textsOf(serverFacts(leader, { snapshot: 0, window: 8 }))).toMatchObject({
      sending: 'n2 replicate n3 probe',
      unanswered: 'n2 2 batches up to entry 4 n3 up to entry 3',
    });
  });
  it('are the votes of a candidate and the leader of a follower', () => {
    expect(
      textsOf(
        serverFacts(server('n1', { role: { kind: 'candidate', votes: { n1: true, n2: false }, needed: 3 } }), NO_LIMIT),
      ),
    ).toMatchObject({ votes: 'n1 yes n2 no' });
    expect(textsOf(serverFacts(server('n1', { role: { kind: 'follower', leaderId: 'n3' } }), NO_LIMIT))).toMatchObject({
      leader: 'n3',
    });
  });
  it('are of a crashed server what its disk holds, and nothing of its memory', () => {
    const disk = { ...server('n1').disk, durable: { currentTerm: 2, votedFor: 'n2', log: logOf(1), snapshot: null } };
    const crashed = server('n1', { currentTerm: 9, log: logOf(1, 1, 1), commitIndex: 3 }, { health: 'down', disk });
    expect(textsOf(serverFacts(crashed, NO_LIMIT))).toEqual({
      currentTerm: '2',
      votedFor: 'n2',
      log: 'entries 1 size 52 B',
    });
  });
  it('speak of the disk only where it can be behind', () => {
    const plain = server('n1', { log: logOf(1, 1), durableIndex: 1 });
    const slow: ServerNode = { ...plain, disk: { ...plain.disk, delay: [5, 9] } };
    expect(textsOf(serverFacts(slow, NO_LIMIT))).toMatchObject({ 'on disk': '1 of 2 entries' });
    const voter = server('n1', { log: logOf() });
    const writing = { persisted: voter.disk.durable, startedAt: 0, doneAt: 5, held: [], cause: null };
    const saving = { ...voter, disk: { ...voter.disk, writing } };
    expect(textsOf(serverFacts(saving, NO_LIMIT))).toMatchObject({ 'on disk': 'still writing' });
    expect(textsOf(serverFacts(server('n1', { log: logOf(1) }), NO_LIMIT))).not.toHaveProperty('on disk');
  });
  it('are silent about a process that has run undisturbed', () => {
    const setup = { ...DEFAULT_SETUP, servers: 3 };
    expect(serverProcessFacts(server('n1'), setup)).toEqual([]);
    const odd = server(
      'n1',
      {},
      { rate: 500, incarnation: 2, waiters: [{ index: 6, term: 3, clerk: 'c1', requestId: 7 }] },
    );
    expect(textsOf(serverProcessFacts(odd, setup))).toEqual({
      waiting: 'entry 6 c1',
      clock: '0.5× speed',
      started: '2 times',
    });
  });
  it('give a range only if it is one', () => {
    const onDisk = (...delay: [number, number]) => server('n1', {}, { disk: { ...server('n1').disk, delay } });
    const told = (...delay: [number, number]) =>
      textsOf(serverProcessFacts(onDisk(...delay), DEFAULT_SETUP))['disk delay'];
    expect([told(900, 900), told(5, 10)]).toEqual(['900 ms', '5 to 10 ms']);
    const load = { keys: 1, gap: [20, 20], mix: { get: 1, put: 0, append: 0, cas: 0 }, until: null } as const;
    expect(textsOf(clerkPanelFacts(clerk('c1', { load }))).load).toBe('get on 1 key, every 20 ms');
  });
  it('tell an empty value from a missing key', () => {
    const machine = { kind: 'kv', data: { b: '', a: '1' }, sessions: {} } as const;
    expect(['a', 'b', 'toString'].map((key) => valueText(machine.data, key))).toEqual(['1', '""', 'no such key']);
  });
});

describe('how a server stands', () => {
  const led: Milestone = { kind: 'leader', step: 9, at: 1820, node: 'n1', term: 3, text: '', by: 'world' };
  const leader = server('n1', { currentTerm: 3, role: { kind: 'leader', peers: [] } });
  it('is told with since when, but not from the future', () => {
    expect(serverStatusText(leader, [led], 9)).toBe('leader since 1.820 s');
    expect(serverStatusText(leader, [led], 8)).toBe('leader');
    expect(serverStatusText(leader, [{ ...led, term: 2 }], 9)).toBe('leader');
  });
  it('says of a leader when another leads a later term', () => {
    const later = { ...led, node: 'n2', term: 4, step: 12, at: 2100 };
    expect(serverStatusText(leader, [led, later], 11)).toBe('leader since 1.820 s');
    expect(serverStatusText(leader, [led, later], 12)).toBe('leader since 1.820 s, replaced at 2.100 s');
    const latest = { ...later, node: 'n3', term: 5, step: 15, at: 3000 };
    expect(serverStatusText(leader, [led, later, latest], 15), 'by the first').toMatch(/at 2.100 s$/);
  });
  it('says that a follower thinks so only if it is wrong or out of date', () => {
    const text = (leaderId: string, currentTerm: number, milestones = [led]) =>
      serverStatusText(
        server('n3', { currentTerm, role: { kind: 'follower', leaderId } }),
        milestones,
        9,
        'voter',
        leader,
      );
    expect(text('n1', 3)).toBe('follower of n1');
    expect(text('n2', 2)).toBe('follower, thinks that n2 leads');
    expect(text('n1', 1)).toBe('follower, thinks that n1 leads');
    expect(text('n1', 3, [led, { ...led, node: 'n2', term: 4 }])).toBe('follower, thinks that n1 leads');
  });
  it('counts the votes that a candidate needs', () => {
    expect(
      serverStatusText(server('n1', { role: { kind: 'candidate', votes: { n1: true, n2: false }, needed: 2 } }), [], 0),
    ).toBe('candidate, has 1 of the 2 votes it needs');
  });
  it('says that it is no voter, in the words of the stage', () => {
    const follower = (leaderId: string | null) => server('n1', { role: { kind: 'follower', leaderId } });
    expect(serverStatusText(follower(null), [], 0)).toBe('follower, knows no leader');
    expect(serverStatusText(follower(null), [], 0, 'none')).toBe('not a member');
    expect(serverStatusText(follower('n2'), [], 0, 'learner')).toBe('learner, follower, thinks that n2 leads');
    expect(serverStatusText(leader, [], 0, 'none'), 'until its removal is committed').toBe('leader');
  });
  it('says when it is paused or down', () => {
    expect(serverStatusText({ ...leader, health: 'paused' }, [], 0)).toBe('paused, leader');
    expect(serverStatusText({ ...leader, health: 'down' }, [{ ...led, kind: 'crash' }], 9)).toBe('crashed at 1.820 s');
  });
});

describe('countdowns', () => {
  it('are soonest first, and none on a crashed process', () => {
    const busy = server('n1', {}, { electionTimer: timer(100, 300), heartbeatTimer: timer(100, 150) });
    expect(deadlinesOf(busy).map(({ label, at }) => [label, at])).toEqual([
      ['heartbeat', 150],
      ['election timer', 300],
    ]);
    expect(deadlinesOf({ ...busy, health: 'down' })).toEqual([]);
    expect(deadlinesOf(clerk('c1', { retryTimer: timer(0, 300) })).map(({ label }) => label)).toEqual(['retry']);
  });
  it('of elections are as long as the arcs on the stage', () => {
    const [due] = deadlinesOf(server('n1', {}, { electionTimer: timer(100, 250) }), 300);
    expect(due && fractionLeft(due, 100)).toBe(0.5);
  });
  it('run from whole to nothing', () => {
    const due = { from: 100, at: 300 };
    expect([50, 100, 200, 300, 400].map((now) => fractionLeft(due, now))).toEqual([1, 1, 0.5, 0, 0]);
    expect(fractionLeft({ from: 5, at: 5 }, 5)).toBe(0);
  });
});

describe('the facts of an entry', () => {
  const snapshot = {
    lastIncludedIndex: 3,
    lastIncludedTerm: 2,
    members: { voters: [], index: 0 },
    machine: { kind: 'kv', data: {}, sessions: {} },
    bytes: 0,
  } as const;
  const world = worldOf([
    server('n1', { log: logOf(1, 2, 2), commitIndex: 3, lastApplied: 3 }),
    server('n2', { log: logOf(1, 2, 2), commitIndex: 3, lastApplied: 2 }),
    server('n3', { log: logOf(1, 2, 2), durableIndex: 2 }),
    server('n4', { log: logOf(1, 2, 1) }),
    server('n5', { log: logOf(1) }),
    server('n6', { log: { ...logOf(), base: 3, baseTerm: 2 }, snapshot }),
  ]);
  it('tell what each server has at its place', () => {
    expect(replicasOfEntry(world, 1, entry(3, 2)).map(({ holding }) => holding)).toEqual([
      'applied',
      'committed',
      'stored',
      'other',
      'missing',
      'compacted',
    ]);
    expect(replicasOfEntry(world, 1, entry(3, 2)).map(({ durable }) => durable)).toEqual([
      true,
      true,
      false,
      true,
      false,
      true,
    ]);
  });
  it('don’t take another entry of the same term for this one', () => {
    const other = entry(3, 2, put('x', 'other', 9));
    expect(replicasOfEntry(world, 1, other).map(({ holding }) => holding)[0]).toBe('other');
  });
  it('agree with the server’s own facts about a disk that lies', () => {
    const raft = { log: logOf(1, 1, 1) };
    const plain = server('n1', raft);
    const kept = { ...plain.disk.durable, log: logOf(1) };
    const liar = server('n1', raft, { disk: { ...plain.disk, fault: { kind: 'lying', kept } } });
    expect(textsOf(serverFacts(liar, NO_LIMIT))).toMatchObject({ 'on disk': '1 of 3 entries' });
    const durable = (index: number) =>
      replicasOfEntry(worldOf([liar]), 1, entry(index, 1)).map((holder) => holder.durable);
    expect([durable(1), durable(2)]).toEqual([[true], [false]]);
  });
  it('say that a server doesn’t know of a commitment only where there is one', () => {
    const committed = {
      size: 3,
      depth: 0,
      root: [1, 2, 3].map((index) => ({ entry: entry(index, 2), commitTerm: 2 })),
    };
    const known = { ...world, ghost: { ...EMPTY_GHOST, groups: { 1: { committed } } } } as never;
    expect(replicasOfEntry(known, 1, entry(3, 2)).map(({ holding }) => holding)[2]).toBe('unaware');
  });
  it('don’t promise an entry to every later leader when one leads without it', () => {
    const members = { voters: ['n1', 'n2', 'n3'], index: 0 };
    const role = { kind: 'leader', peers: [] } as const;
    const led = (log: ReturnType<typeof logOf>) =>
      worldOf([server('n1', { currentTerm: 3, role, members, log }), server('n2'), server('n3', { log: logOf(1, 2) })]);
    const known = { entry: entry(2, 2), commitTerm: 2 };
    expect(leaderLackingEntry(led(logOf(1, 3)), 1, known)?.id).toBe('n1');
    expect(leaderLackingEntry(led(logOf(1, 2, 3)), 1, known)).toBeNull();
  });
  it('tell in which entry the same request was before', () => {
    const entries = listOf([
      entry(1, 1, put('x', '1', 1)),
      entry(2, 1, put('x', '1', 1, 'c2')),
      entry(3, 2, put('x', '1', 1)),
    ]);
    const one = server('n1', { log: { base: 0, baseTerm: 0, entries, bytes: 60 } });
    expect(toArray(entries).map((e) => findEarlierDuplicate(one, e))).toEqual([null, null, 1]);
  });
  it('tell whether it is committed, or another entry at its place', () => {
    const e = entry(1, 2);
    const history = (term: number) =>
      ({
        1: {
          committed: { size: 1, depth: 0, root: [{ entry: entry(1, term), commitTerm: 4, step: 77, repeated: false }] },
        },
      }) as never;
    const ghost = (term: number) => ({ ghost: { ...EMPTY_GHOST, groups: history(term) } });
    expect(findCommit(ghost(2), 1, e)).toEqual({ step: 77, term: 4 });
    expect(findCommit(ghost(3), 1, e)).toBe('other');
    expect(findCommit(worldOf(), 1, e)).toBeNull();
  });
});

describe('the facts of messages, links and clerks', () => {
  it('promise no arrival where a message is going to be lost', () => {
    const sent = envelope('n1', 'n2', 100, HEARTBEAT);
    const of = (world: World) => predictDelivery(world, sent, 104).join(' ');
    expect(of(worldOf())).toBe('arrives in 16 ms');
    expect(of(worldOf([], { unplugged: ['n1'] }))).toBe('will be lost in 16 ms: the link is cut');
    expect(of(worldOf([server('n1'), server('n2', {}, { health: 'down' })]))).toBe(
      'will be lost in 16 ms: n2 has crashed',
    );
    expect(of(worldOf([server('n1'), server('n2', {}, { health: 'paused' })]))).toBe(
      'arrives in 16 ms, but n2 is paused',
    );
  });
  it('are under the paper’s names', () => {
    expect(
      textsOf(
        messageFacts({
          type: 'AppendEntries',
          term: 3,
          leaderId: 'n1',
          prevLogIndex: 5,
          prevLogTerm: 2,
          entries: [],
          leaderCommit: 4,
          refusals: 0,
        }),
      ),
    ).toEqual({
      term: '3',
      leaderId: 'n1',
      prevLogIndex: '5',
      prevLogTerm: '2',
      entries: 'none: a heartbeat',
      leaderCommit: '4',
    });
  });
  it('tell the directions of a link apart only where they differ', () => {
    const cut = { cut: true, loss: 0, duplicate: 0, latency: [10, 30] as const };
    const message = envelope('n2', 'n1', 5, { type: 'ClerkReply', requestId: 1, result: null, leaderId: null });
    expect(textsOf(linkFacts(worldOf([], { links: { 'n1>n2': cut }, bus: [message] }), 'n1', 'n2'))).toMatchObject({
      cut: 'n1 → n2 yes n2 → n1 no',
      latency: '10 to 30 ms',
      'in flight': '1',
    });
  });
  it('tell what a clerk is busy with', () => {
    const pending = {
      op: put('x', '2', 7),
      operation: 0,
      server: 'n1',
      group: 1,
      via: null,
      attempts: 3,
      askedHere: 3,
      sweeps: {},
      mayHaveRun: true,
      reconfiguration: null,
      backingOff: 'not-leader' as const,
    };
    expect(textsOf(clerkPanelFacts(clerk('c1', { pending })))).toMatchObject({
      'busy with': 'put x 2',
      'asks next': 'n1',
      tries: '3',
    });
  });
});

describe('the overview', () => {
  const leader = (id: string, currentTerm: number) => server(id, { currentTerm, role: { kind: 'leader', peers: [] } });
  it('names the leader of the highest term, and who still believes to lead', () => {
    const young = server('n3', { currentTerm: 3 });
    expect(textsOf(overviewFacts(worldOf([leader('n1', 2), leader('n2', 3), young])))).toMatchObject({
      leader: 'n2, term 3. n1 still thinks it is, in term 2',
    });
    // Two clusters by mistake: neither has replaced the other.
    expect(textsOf(overviewFacts(worldOf([leader('n1', 3), server('n2'), leader('n3', 3)])))).toMatchObject({
      leader: 'n1 and n3, term 3',
    });
    expect(textsOf(overviewFacts(worldOf([server('n1', { currentTerm: 4 })])))).toMatchObject({
      leader: 'none',
      'highest term': '4',
      'in flight': 'nothing',
    });
    expect(textsOf(overviewFacts(worldOf()))).not.toHaveProperty('highest term');
  });
  it('tells of a crashed server before the numbers, which a low panel hides', () => {
    const labels = overviewFacts(worldOf([leader('n1', 1), server('n2', {}, { health: 'down' })])).map((f) => f.label);
    expect(labels).toEqual(['leader', 'not running', 'committed', 'in flight']);
  });
  it('counts a cut link once, as it is drawn, whichever directions are cut', () => {
    const cut = { cut: true, loss: 0, duplicate: 0, latency: [10, 30] as const };
    const links = { 'n1>n2': cut, 'n2>n1': cut, 'n3>n1': cut, 'n2>n3': { ...cut, cut: false }, 'c1>c2': cut };
    expect(textsOf(overviewFacts(worldOf([], { links, setup: { ...worldOf().setup, clerks: 2 } })))).toMatchObject({
      'cut links': '2',
    });
  });
  it('says that the script waits, once the user has taken the run another way', () => {
    const { ask, perform, state } = pageOf(read('raft 1\nawait value x=1 on servers\nend'));
    ask({ type: 'load', scenario: state().scenario, cursor: { tick: 50 } });
    const scenario = () => state().world && textsOf(overviewFacts(state().world as World)).scenario;
    expect(scenario()).toBeUndefined();
    perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n1' }] });
    expect(scenario()).toMatch(/^waits until x is 1 on all servers\. If not, it ends at [\d.]+\ss$/);
  });
});
