// A script acts on messages that it cannot name yet: the next AppendEntries from one server to another.

import { expect, it } from 'vitest';
import { parseErrorsOf } from '../../scenario/errors.fixture.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

/** n1 leads, and nothing is on its way but heartbeats. */
const CALM = `nodes 3  latency 10
    timeout n1
    await leader n1
    await n3.commitIndex = 1
    wait 30`;

it.each([
  [
    'one that is sent later is dropped, and the entry arrives when the leader tries again',
    `${CALM}
    drop next AppendEntries n1 > n3
    wait 200
    start n1 a
    wait 15
    expect n2.lastIndex = 2
    expect n3.lastIndex = 1
    await n3.lastIndex = 2`,
  ],
  [
    'so is one that is on its way',
    `${CALM}
    start leader a
    drop next AppendEntries leader > followers
    drop next AppendEntries leader > followers
    wait 15
    expect count of servers with entry 2 = 1
    start leader b
    await applied 3 on 3`,
  ],
  [
    'each command takes one message',
    `${CALM}
    drop next heartbeat n1 > n3
    drop next heartbeat n1 > n3
    let m = messages to n3
    let t = messages to n2
    wait 200
    expect messages to n2 - $t - messages to n3 + $m = 2`,
  ],
  [
    'it can be late, or arrive at once',
    `${CALM}
    delay next AppendEntries n1 > n2 30
    deliver next AppendEntries n1 > n3
    start n1 a
    expect n3.lastIndex = 2
    wait 35
    expect n2.lastIndex = 1
    wait 10
    expect n2.lastIndex = 2`,
  ],
  [
    'it can arrive twice',
    `${CALM}
    let m = messages to n3
    let t = messages to n2
    duplicate next heartbeat n1 > n3
    wait 200
    expect messages to n3 - $m - messages to n2 + $t = 1`,
  ],
  [
    'what a leader knows of a follower can be asked, and of nobody else',
    `${CALM}
    expect n1.matchIndex for n3 = 1
    drop next AppendEntries n1 > n3
    start n1 a
    wait 25
    expect leader.matchIndex for n2 = n1.lastIndex
    expect leader.matchIndex for n3 = 1
    expect leader.nextIndex for n3 = 2
    await leader.nextIndex for n3 - leader.matchIndex for n3 = 1`,
  ],
])('%s', (_, script) => {
  expect(scenarioFailures(script)).toEqual([]);
});

it('a server that does not lead has no nextIndex, and the failure says so', () => {
  expect(scenarioFailures(`${CALM}\nexpect n2.nextIndex for n3 >= 0`)).toEqual([
    'line 7: expected “n2.nextIndex for n3 >= 0”, but only a leader has a nextIndex and a matchIndex for the others',
  ]);
});

it.each([
  ['drop next Append n1 > n3', 'Expected the kind of message, but found "Append".'],
  ['drop next heartbeat n1 n3', '">" and the receiver'],
  ['drop n1 > n3', 'write "next message n1 > n3"'],
  ['expect n1.nextIndex = 3', 'Expected "for", but found "=".'],
])('a mistake in “%s” is explained', (line, message) => {
  expect(parseErrorsOf(`raft 1\n${line}`)[0]?.message).toContain(message);
});
