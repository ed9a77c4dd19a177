import { describe, expect, it } from 'vitest';
import { parse, parseCondition } from './parse.ts';
import { parseTrigger } from './triggers.ts';

const parsed = parse('raft 1\nnodes 3\nawait leader\n\nrepeat 2 {\n  wait 5\n}\n');
if (!parsed.ok) throw new Error('bad scenario');
const { scenario } = parsed;

function read(text: string) {
  const result = parseTrigger(text, scenario);
  if (!result.ok) throw new Error(`${text}: ${JSON.stringify(result.error)}`);
  return result;
}
function is(text: string) {
  const result = parseCondition(text, scenario.setup);
  if (!result.ok) throw new Error(text);
  return { kind: 'condition', condition: result.condition };
}
const id = (name: string) => ({ kind: 'id', id: name });
const does = (name: string, verb: string) => ({ kind: 'does', node: id(name), verb });
const changes = (name: string, field: string) => ({ kind: 'changes', node: id(name), field });
const and = (...parts: unknown[]) => ({ kind: 'and', parts });
const or = (...parts: unknown[]) => ({ kind: 'or', parts });
const not = (part: unknown) => ({ kind: 'not', part });
const anyServer = (of: (name: string) => unknown) => or(...['n1', 'n2', 'n3'].map(of));
const message = (kind: string, event = 'Delivered', from: unknown = null, to: unknown = null) => ({
  kind: 'message',
  message: kind,
  event: `Message${event}`,
  from,
  to,
});

describe('a typed condition', () => {
  it.each([
    [
      'n2.currentTerm > 2',
      [
        'n2.term > 2',
        'N2.TERM>2',
        'ｎ２。term ＞ ２。',
        'n2.term 》 2',
        'n2 term > 2',
        'n2’s term > 2',
        '（n2.current_term > 2）',
      ],
    ],
    ['n2.currentTerm = 2', ['n2.term == 2', 'n2.term === 2;', 'n2.term ＝＝ 2', 'n2.term is 2']],
    ['n2.lastIndex >= 2', ['n2.log.length => 2', 'n2.lastLogIndex ≥ 2']],
    ['n2.votedFor != none', ['n2.vote !== null', 'n2.votedFor is not nil', 'n2.votedFor <> none']],
    [
      'n3.role = leader',
      [
        'n3 is leader',
        'n3 is the Leader',
        'n3.state == LEADER',
        'n3 == leader',
        'n3.state === "leader"',
        "n3.role == 'Leader'",
      ],
    ],
    ['leader.role != down', ['leader != down']],
    ['leader n1', ['leader == n1', 'the leader is n1']],
    ['leader.commitIndex > n1.commitIndex + 1', ['leader.commit > n1.commit + 1']],
    ['committed a=B on 2', ['committed a == B on 2']],
    ['committed and on 2', ['committed and on 2']],
    ['now > 500', ['t > 500ms', 'time > 0.5 s', 'now > 500 ms']],
    ['count of up < count of majority', ['count of up < count of majority']],
    ['n1.commitIndex >= 2', ['commitIndex of n1 reaches 2', 'n1.commit reaches 2']],
    ['count of leaders >= 2', ['two leaders at once', 'There are two leaders']],
    ['answers = 3', ['answers == 3']],
    ['count of leaders = 2', ['count of leaders == 2']],
    ['not linearizable', ['(not linearizable)']],
  ])('means %s', (meant, texts) => {
    for (const text of texts) expect(read(text).trigger, text).toEqual(is(meant));
  });

  it.each([
    ['n2 votes', does('n2', 'votes')],
    ['n2 votes for n1', { ...does('n2', 'votes'), candidate: id('n1') }],
    ['n3 rejects AppendEntries', does('n3', 'refuses AppendEntries')],
    ['a == B', anyServer((name) => is(`value a=B on ${name}`))],
    ['N1 Crashes', does('n1', 'crashes')],
    ['n3 becomes the leader', does('n3', 'becomes leader')],
    ['n3 is elected', does('n3', 'becomes leader')],
    ['n3 gets elected as leader', does('n3', 'becomes leader')],
    ['candidate becomes leader', { kind: 'does', node: { kind: 'servers' }, verb: 'becomes leader' }],
    ['a candidate starts a new election', { kind: 'does', node: { kind: 'servers' }, verb: 'becomes candidate' }],
    ['a candidate reverts to follower', { kind: 'does', node: { kind: 'candidates' }, verb: 'steps down' }],
    ['candidate sends RequestVote', message('RequestVote', 'Sent')],
    ['n3 steps down', does('n3', 'steps down')],
    ['n3 steps', does('n3', 'steps')],
    ['the leader crashes', { kind: 'does', node: { kind: 'leaders' }, verb: 'crashes' }],
    ['any follower times out', { kind: 'does', node: { kind: 'followers' }, verb: 'times out' }],
    ['a server restarts', anyServer((name) => does(name, 'restarts'))],
    ['new leader', anyServer((name) => does(name, 'becomes leader'))],
    ['a new leader is elected', anyServer((name) => does(name, 'becomes leader'))],
    ['a follower truncates its log', { kind: 'does', node: { kind: 'followers' }, verb: 'truncates' }],
    ['the term of n2 changes', changes('n2', 'currentTerm')],
    ['leader changes', anyServer((name) => does(name, 'becomes leader'))],
    ['n2.currentTerm changes', changes('n2', 'currentTerm')],
    ['n2’s log changed', changes('n2', 'log')],
    ['term changes', anyServer((name) => changes(name, 'currentTerm'))],
    ['commitIndex >= 3', anyServer((name) => is(`${name}.commitIndex >= 3`))],
    ['applied > 3', anyServer((name) => is(`${name}.lastApplied > 3`))],
    ['rf.commitIndex > lastApplied', anyServer((name) => is(`${name}.commitIndex > ${name}.lastApplied`))],
    [
      'term > 2 && state == leader',
      anyServer((name) => and(is(`${name}.currentTerm > 2`), is(`${name}.role = leader`))),
    ],
    ['requestvote', message('RequestVote')],
    ['ClientRequest', message('ClerkRequest')],
    ['any Heartbeat arrives', message('heartbeat')],
    ['PreVote sent', message('PreVote', 'Sent')],
    ['n1 sends a RequestVote to n2', message('RequestVote', 'Sent', id('n1'), id('n2'))],
    ['n2 receives AppendEntries', message('AppendEntries', 'Delivered', null, id('n2'))],
    ['message from n3 is lost', message('message', 'Lost', id('n3'))],
    ['Bug', { kind: 'wrong decision' }],
    ['line 3', { kind: 'line', line: 3 }],
    ['Line：6', { kind: 'line', line: 6 }],
    ['leader or n1 votes AND joint', or(is('leader'), and(does('n1', 'votes'), is('joint')))],
    ['(leader||n1 votes)＆＆！joint', and(or(is('leader'), does('n1', 'votes')), not(is('joint')))],
    ['not leader n1, n2 and joint', and(not(is('leader n1, n2')), is('joint'))],
  ])('reads "%s"', (text, trigger) => expect(read(text).trigger).toEqual(trigger));

  it.each([
    ['L3', 'line 3'],
    ['N2 term changes', 'n2.currentTerm changes'],
    [' n2\tvotes ', 'n2 votes'],
  ])('lists "%s" as "%s"', (text, listed) => expect(read(text).text).toBe(listed));

  const FIELDS = { wanted: 'field', words: expect.arrayContaining(['currentTerm', 'commitIndex']) };
  it.each([
    ['n2.colour == 2', 1, FIELDS],
    ['leader && colour > 2', 11, FIELDS],
    ['n2.colour changes', 1, FIELDS],
    ['n2 dances', 4, { found: 'dances', words: expect.arrayContaining(['votes']) }],
    ['n2 crashes for n1', 4, { code: 'unexpected' }],
    ['n1 votes or n9 votes', 13, { code: 'missing-process' }],
    ['n1.term >> 5', 9, { code: 'bad-comparison' }],
    ['n1.term ==', 11, { found: null }],
    ['comitIndex == 2', 1, FIELDS],
    ['majority crashes', 1, { code: 'random-breakpoint' }],
    ['value x=1 on minority', 14, { code: 'random-breakpoint' }],
    ['n1.term == any 2 followers.term', 12, { code: 'random-breakpoint' }],
    ['any server.term > any follower.term', 19, { code: 'random-breakpoint' }],
    ['line 4', 6, { code: 'no-statement' }],
    ['RequestVote soon', 13, { found: 'soon' }],
    ['RequestVote from', 17, { wanted: 'selector' }],
    ['n1 eats RequestVote', 4, { found: 'eats' }],
    ['(leader', 8, { found: null }],
    ['leader)', 7, { wanted: 'end-of-text' }],
    ['leader and', 11, { wanted: 'condition' }],
    ['', 1, { wanted: 'condition' }],
    ['('.repeat(200), 201, { wanted: 'condition' }],
    ['('.repeat(201), 201, { code: 'long-condition' }],
  ])('refuses "%s" at column %i', (text, column, error) => {
    expect(parseTrigger(text, scenario)).toMatchObject({ ok: false, error: { column, ...error } });
  });
});
