// Layouts as people paste them. Each is read rightly, or gets a question or a reason.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { printDrawing } from '../printDrawing.ts';
import { readDrawing } from '../readDrawing.ts';

/** `logs ~ what is left out`, `doubt: reading or reading`, or `error@line:column`. */
function read(text: string): string {
  const result = readDrawing(text);
  if (result.ok) return [printDrawing(result.drawing), ...result.leftOut.map((piece) => piece.text)].join(' ~ ');
  const { error, readings } = result;
  if (error.code !== 'doubt') return `${error.code}@${error.line}:${error.column}`;
  return `${error.doubt}: ${readings.map(({ drawing }) => printDrawing(drawing)).join(' or ')}`;
}

const AB = 'A: 1 1 3 | B: 1';
const S12 = 'S1: 1 1 3 | S2: 1';

describe('An entry', () => {
  it.each([
    ['A 1,1  1,2  3,3\nB 1,1', AB],
    ['A: [1,1][2,1][3,3]\nB: [1,1]', AB],
    ['A: <1,1> <1,2> <3,3>\nB: <1,1>', AB],
    ['A: [[1,1],[1,2],[3,3]]\nB: [[1,1]]', AB],
    ['A: | (1,1) | (2,1) | (3,3) |\nB: | (1,1) |', AB],
    ['A | 1-1  1-2  3-3\nB | 1-1\n----1----2----3---> log index', AB],
    ['A: 1@1 2@1 3@3\nB: 1@1', AB],
    ['A: t1i1 t1i2 t3i3\nB: t1i1', AB],
    ['A: 1 (T1), 2 (T1), 3 (T3)\nB: 1 (T1)', AB],
    ['A: [term 1, term 1, term 3]\nB: [term 1]', AB],
    ['A: [idx=1 term=1] [idx=2 term=1] [idx=3 term=3]\nB: [idx=1 term=1]', AB],
    ['A: 113\nB: 1', AB],
    ['A: [0, 1, 1, 3]\nB: [0, 1]', `${AB} ~ 0 ~ 0`],
    ['A: [{1 100} {1 101} {3 102}]\nB: [{1 100}]', `${AB} ~ 100 ~ 101 ~ 102 ~ 100`],
    ['A: (1,1,x=3) (2,1,y←1) (3,3,put(x,1))\nB: (1,1,x=3)', `${AB} ~ x=3 ~ y←1 ~ put(x,1) ~ x=3`],
    ['A: (1,1,9) (2,1,7) (3,3,8)\nB: (1,1,9)', `${AB} ~ 9 ~ 7 ~ 8 ~ 9`],
    ['A: 1(a) 1(b) 3(c)\nB: 1(a)', `${AB} ~ a ~ b ~ c ~ a`],
    ['A: {term:1, v:5} {term:2, v:6}, currentTerm=3', 'A: 1 2 | term 3 ~ v:5 ~ v:6'],
    ['A: (3,2) (4,2)\nB: (3,2)', 'A: 2 2 2 2 | B: 2 2 2'],
    ['A: (0,1) (1,2)', 'A: 1 2'],
    ['A: (1,2) (2,3)', 'A: 2 3'],
    ['A: 21\nB: 12', 'A: 21 | B: 12'],
    ['12 | 12', '12 | 12'],
    ['A: 12\nB: 11', 'one-or-several: A: 12 | B: 11 or A: 1 2 | B: 1 1'],
    ['[1,1][2,1]', 'one-or-several: 1 1 | 2 1 or 1 1'],
    ['[1,1] [1,2]', '1 1 | 1 2'],
    ['A: (1,1,5) (2,1,7)', 'which-number: A: 1 1 or A: 5 7'],
    ['A: (3,2) (4,3)', 'which-number: A: 2 2 2 3 or A: 3 3 4'],
    ['A: [1,a=4] [2,b=7]\nB: [1,a=4]', 'index-or-term: A: 1 2 | B: 1'],
    ['A: 1: P, 2: Q\nB: 1: P, 2: Z', 'no-terms@1:10'],
    ['A: idx1 idx2', 'no-terms@1:4'],
    ['A: [idx=1 x] [idx=2 y]', 'no-terms@1:4'],
    ['A: (1,1) (2,1)\nB: (2,1)', 'gap-in-log@2:5'],
    ['A: ... 3 3\nB: 3', 'not-a-term@1:4'],
    ['A: [snapshot] 3 3\nB: 3', 'not-a-term@1:4'],
    ['A: [x:T1, y:T2]\nB: [x:T1, z:T1]', 'not-a-term@1:5'],
    ['T1 | T1 | T2', '1 | 1 | 2'],
    ['A = 1:1 2:1 3:3\nB = 1:1', AB],
    ['us-east: 1:1 2:3', 'us-east: 1 3'],
    ['A: (1,1,0,0,0,0) (2,3,0,0,0,0)', 'A: 1 3 ~ 0,0,0,0 ~ 0,0,0,0'],
    ['A: (1,1,0,0,0,0,0) (2,3,0,0,0,0,0)', 'not-a-term@1:4'],
    ['A: 0 1\nB: 1 1', 'bad-term@1:4'],
  ])('in %j is %s', (text, expected) => expect(read(text)).toBe(expected));
});

describe('A row', () => {
  it.each([
    ['S1: 1 1 3\nS2: 1\ncommitIndex: 2', `${S12} ~ commitIndex: 2`],
    ['S1: 1 1 3\nS2: 1\nwho wins if S2 is gone?', `${S12} ~ who wins if S2 is gone?`],
    ['Figure 8\nS1: 1 1 3\nS2: 1\nn = 5', `${S12} ~ Figure 8 ~ n = 5`],
    [
      '1. S1 leads in term 3\nS1: 1 1 3\nS2: 1\nS1 is down\nQ: why',
      'S1: 1 1 3 down | S2: 1 ~ 1. S1 leads in term 3 ~ Q: why',
    ],
    ['sep=,\nReplica,1,2,3\nS1,1,1,3\nS2,1,,\nCopies,2,1,1', `${S12} ~ sep ~ Replica ~ Copies,2,1,1`],
    ['节点\t1\t2\t3\nS1\t1\t1\t3\nS2\t1', `${S12} ~ 节点`],
    ['#     1  2  3\n# S1: [1][1][3]\n# S2: [1]', S12],
    ['{"S1": [1,1,3], "S2": [1]}', S12],
    ['S1: 1 1 | 3\nS2: 1', S12],
    ['S1: 1 1 (new leader) 3\nS2: 1 <- slow', `${S12} ~ new leader ~ slow`],
    ['S1: 1 1 3\nS2: 1 <- 2 is lost', `${S12} ~ 2 is lost`],
    ['S1: 1 1 3 commit 2\nS2: 1 (slow)', `${S12} ~ commit 2 ~ slow`],
    ['S1: term=4, log=[1,1,3], commit=2\nS2: term=2, log=[1]', `${S12} | term 4 ~ commit=2 ~ term=2`],
    ['S1:\n- log: [1, 1, 3]\n- commit: 2\nS2:\n- log: [1]', `${S12} ~ commit: 2`],
    ['S1\n index: 1 2 3\n term: 1 1 3\nS2\n index: 1\n term: 1', S12],
    [
      'Name|Term|Log|State\nS1|3|1 1 3|up\nS2|3|1|down',
      `${S12} down ~ Name|Term|Log|State ~ Term: 3 ~ State: up ~ Term: 3`,
    ],
    ['|  |1|2|3|commit|\n|S1|1|1|3|2|\n|S2|1| | |1|', `${S12} ~ commit ~ commit: 2 ~ commit: 1`],
    ['The logs here: S1: 1 1 3; S2: 1', `${S12} ~ The logs here`],
    ['Date: 2019-12-08\nserver,1,2,3\nS1,1,1,3\nS2,1', `${S12} ~ Date: 2019-12-08 ~ server`],
    ['Wer 1 2 3\nAl 1 1 3\nBo 1', 'server-or-not: Wer: 1 2 3 | Al: 1 1 3 | Bo: 1 or Al: 1 1 3 | Bo: 1'],
    ['Al 1 1\nBo 1 2 3\nCy 1 1', 'Al: 1 1 | Bo: 1 2 3 | Cy: 1 1'],
    ['S1:\n1\n3\nS2:\n1', 'not-in-rows@3:1'],
    ['S1: 1 1 3\nS2: 1\nleader: S1\ncandidate S2\nHint: S2 lags', `${S12} ~ leader: S1 ~ candidate S2 ~ Hint: S2 lags`],
    ['S1: 1 1 3\nS2: 1\n提交索引: 2', `${S12} ~ 提交索引: 2`],
    ['S1 - 1 1 3\nS2 - 1', S12],
    ['S1: 1 1   1 2\nS2: 1     1 1', 'two-drawings@1:1'],
    ['S1: 1 1   1 2\nS2: 1 1', 'S1: 1 1 1 2 | S2: 1 1'],
    ['<p>S1 1 1 3\n<p>S2 1', 'not-in-rows@1:1'],
    ['{:S1 [1 1 3]\n :S2 [1]}', '1 1 3 | 1 ~ S1 ~ S2'],
    ['S1: 1 1 3\nS2: 1\nThey differ at index 2', `${S12} ~ They differ at index 2`],
    ['S1: 1 1 3\nS2: 1\nindex 2', `${S12} ~ index 2`],
    ['S1: 1\nS2: 3\nThey differ at index 2', 'S1: 1 | S2: 3 ~ They differ at index 2'],
    ['log index 2\nS1: 1\nS2: 3', 'S1: 1 1 | S2: 1 3'],
    ['index 1 2 3\n1 2 3\n1 3', '1 2 3 | 1 3'],
    ['leader 1 2\n1 2 3', 'server-or-not: leader: 1 2 | 1 2 3 or leader: 1 2'],
    ['2 3 4\nS2: 1\n1 2', '2 3 4 | S2: 1 | 1 2'],
    ['  1 2 3\nus-east: []', 'us-east: -'],
    ['old leader: 1 | next leader: 1 2', 'old leader: 1 | next leader: 1 2'],
    ['S1: 1 1 3\nS2: 1\nlastTerm: 3', `${S12} ~ lastTerm: 3`],
    ['leader 1 -> 3', 'leader: 1 3'],
    ['leader 1 2 | follower 1 [1,2]', 'leader: 1 2 | follower 1: 1 2 | ?'],
    ['leader 1 2 | follower 1 ?', 'leader: 1 2 | follower 1: ? | ?'],
    ['leader 1 2 | follower 1 2', 'leader: 1 2 | follower: 1 2 | ?'],
    ['follower 1  2', 'name-or-entry: follower 1: 2 or follower: 1 2'],
    ['follower 1 1 2 | follower 2 1', 'follower 1: 1 2 | follower 2: 1'],
    ['Server 1 2 | S2 2', 'Server 1: 2 | S2: 2'],
    ['Server 1 -', 'Server 1: -'],
    ['- 0 1 2\n- 1 1 3\n- 1', '1 1 3 | 1'],
    ['1 2 3\n1 1 3\n1', 'server-or-not: 1 2 3 | 1 1 3 | 1 or 1 1 3 | 1'],
    ['1 2 3\n1 1 3 3', '1 2 3 | 1 1 3 3'],
    [
      'old leader: 1\nfollower: 1\nsent: 2',
      'server-or-not: old leader: 1 | follower: 1 | sent: 2 or old leader: 1 | follower: 1 | ?',
    ],
    ['leader: 1 1\nother: 1 1 ...', 'not-a-term@2:12'],
    ['S1: 1 1 3\nS2: 1\n?', `${S12} | ?`],
    ['S1: 1 1 3\nS2: 1\nL: 1 1', `${S12} | L: 1 1`],
    ['Logs:\nAlice: 1 2\nBob:\nThere are 2 servers', 'Alice: 1 2 | Bob: - ~ Logs ~ There are 2 servers'],
    ['Peer 1 2\nalpha 1 1\nbeta 1', 'alpha: 1 1 | beta: 1 ~ Peer'],
    ['1 1\n1\n1\n3 servers, who wins', '1 1 | 1 | 1 ~ 3 servers, who wins'],
    ['1 1\n1\n3 servers, who wins', '1 1 | 1 ~ 3 servers, who wins'],
    ['leader 1 2\nS2 1', 'leader: 1 2 | S2: 1'],
    ['leader 1 2\nfollower 1 2\nfollower 1 3', 'leader: 1 2 | follower: 1 2 | follower: 1 3'],
    ['follower 1  1 2\nfollower 2  1', 'follower 1: 1 2 | follower 2: 1'],
    ['log[0] = [1, 2]\nlog[1] = [1]', 'log[0]: 1 2 | log[1]: 1'],
    ['follower 1 2\nfollower 2 2', 'name-or-entry: follower 1: 2 | follower 2: 2 or follower: 1 2 | follower: 2 2'],
    ['1 1\n2 1\n3 1', 'name-or-entry: 1 1 | 2 1 | 3 1 or 1: 1 | 2: 1 | 3: 1'],
    ['S1: 1 1 3\nS2: 1\nBob: 1', `server-or-not: ${S12} | Bob: 1 or ${S12}`],
    ['S1: 1 1 3\nS2: 1\nS1: 1', `server-or-not: ${S12} | S1: 1 or ${S12}`],
    ['S1 3 [1,1,3]\nS2 3 [1]', `in-log: S1: 3 1 1 3 | S2: 3 1 or ${S12}`],
    ['S1: 1 1\nS2: same as S1', 'not-a-term@2:5'],
    ['S1: 1 1\nS2: 1 then 2', 'not-a-term@2:7'],
    ['    1 2\nS1: 1 1\nS2:   1', 'gap-in-log@3:7'],
    ['S1\t1\t1\t1\nS2\t1\t\t1', 'gap-in-log@2:5'],
    ['S1: 1 1\nS2, S3: 1', 'not-in-rows@2:1'],
    ['index S1 S2\n1 1 1\n2 1', 'not-in-rows@1:1'],
    ['Name|lastIndex|lastTerm\nS1|5|3\nS2|4|3', 'not-in-rows@1:1'],
    ['S1: 2 3    2 2\nS2: 2 5 or 2 5', 'two-drawings@1:1'],
    ['S1: 1\nS2: 1\nLater:\nS1: 1 2\nS2: 1', 'two-drawings@4:1'],
  ])('in %j is %s', (text, expected) => expect(read(text)).toBe(expected));

  it('keeps roles and remarks as labels', () => {
    expect(readDrawing('S1 (commit=2): 1\nS2: 1 <- follower\nLeader: 1\nFollower: 1')).toMatchObject({
      labels: ['commit=2', 'follower', 'Leader'],
    });
  });
});

describe('A remark', () => {
  const named = (name: string) => ['1 2', '1 2', '1 3'].map((log, i) => name.replace('#', String(i + 1)) + log);
  const layouts = ['S#: ', 'Server #: ', 'Server #  ', ''].map(named);
  /** The remark above, between and below the rows. */
  const around = (rows: string[], remark: string) =>
    [0, 1, 3].map((at) => read(rows.toSpliced(at, 0, remark).join('\n')));

  it.each([
    'S2 is the leader',
    'Server 2 is the leader',
    'leader: S1',
    'Followers = S2, S3',
    'Leader is server 1',
    'The leader is 2',
    'Q: who can win?',
    'S3 was down',
    'S3 is not down',
    'Question 2b',
    'Is S3 down?',
    'If S3 is down',
    'S3 failed to vote',
    'Crashed: S2, S3',
  ])('%j is only listed', (remark) => {
    for (const rows of layouts)
      expect(around(rows, remark)).toEqual(Array(3).fill(`${read(rows.join('\n'))} ~ ${remark}`));
  });

  it('is no server if it’s a numbered heading among names without colons', () => {
    const rows = ['Alice -> 1 2', 'Bob -> 1 2', 'Carol -> 3'];
    const logs = 'Alice: 1 2 | Bob: 1 2 | Carol: 3';
    for (const heading of ['Question 3', 'Exercise 2', 'Figure 8', 'Question 3 (10 points)', 'Spring 2019 exam'])
      expect(around(rows, heading)).toEqual(Array(3).fill(`${logs} ~ ${heading}`));
  });

  it.each(['S1, S2 crashed', 'S3 is cut off'])('%j is a doubt', (remark) => {
    for (const rows of layouts)
      expect(around(rows, remark)).toEqual(Array(3).fill(`unused-down: ${read(rows.join('\n'))}`));
  });

  it.each(['S3 is down', 'Server 3 has crashed.', 'S3 宕机', 'down: S3'])(
    '%j is used if a row has that name',
    (remark) => {
      for (const rows of layouts) {
        const logs = read(rows.join('\n'));
        const withoutNames = remark === 'down: S3' ? `${logs} ~ ${remark}` : `unused-down: ${logs}`;
        expect(around(rows, remark)).toEqual(Array(3).fill(rows[0] === '1 2' ? withoutNames : `${logs} down`));
      }
    },
  );

  it.each([
    ['A: 1 1 3\nB: 1\nQ: who can win?\nA: the answer is B', `${AB} ~ Q: who can win? ~ A: the answer is B`],
    ['A: 1 1 3\nB: 1\nQ: 谁能当选', `${AB} ~ Q: 谁能当选`],
    ['A: 1 1 3\nB: 1\nC: same as B', 'not-a-term@3:4'],
    ['A: 1 1 3\nB: 1\nC: x 2', 'not-a-term@3:4'],
    ['S1: 1 1 3\nS2: 1\nS3: has no entries', 'not-a-term@3:5'],
    ['S1: 1 1 3\nS2: 1\nS3 crashed', `server-or-not: ${S12} | S3: - down or ${S12}`],
    ['S1: 1 1 3\nS2: 1\nS3: down', `${S12} | S3: - down`],
    ['S1: 1 1 3\nS2: 1\nS2 down?', `${S12} ~ S2 down?`],
    ['S1: 1 1 3\nS2: 1\nS2 is down. currentTerm = 4', `${S12} down | term 4`],
    ['S1 1 1 3 | S2 1 | S3 down', `${S12} | S3: - down`],
    ['S1 1 1 3 | S2 1 | S2 is down', `${S12} down`],
    ['S1: 1 1 3\nServer 1: 1\nserver1 is down', 'unused-down: S1: 1 1 3 | Server 1: 1'],
    ['Server 1: 1\nServer 2: 1\nS4 crashed', 'unused-down: Server 1: 1 | Server 2: 1'],
    ['1 2\n1\nS3: -', '1 2 | 1 | S3: -'],
    ['old server 1\nnew server 1 2', 'old server: 1 | new server: 1 2'],
    ['S1: 1 1 3\nS2: 1\nleader: 2', `server-or-not: ${S12} | leader: 2 or ${S12}`],
    ['S1: 1 1 3\nS2: 1\nfailed: 2', `server-or-not: ${S12} | 2 down or ${S12}`],
    ['S1: 1 1 3\nS2: 1\nleader: 1 2', `${S12} | leader: 1 2`],
    ['S1: 1 1 3 | S2: 1 | leader: 2', `${S12} | leader: 2`],
    ['leader: 2\nS2: 1', 'leader: 2 | S2: 1'],
    ['1 2\n1\nS3 - down', '1 2 | 1 ~ S3 - down'],
    ['1 2\n1\nS3: - down', '1 2 | 1 | S3: - down'],
    ['1 2 | 1 | S3 - down', '1 2 | 1 | S3: - down'],
    ['A: 1 1 3\nB: 1\nC: - not started yet', `${AB} | C: - ~ not started yet`],
    ['S1 (stepped down): 1 1 3\nS2: 1', `${S12} ~ stepped down`],
    ['S1: 1 1 3\nS2: 1 (old leader, crashed)', `${S12} down ~ old leader`],
    ['S1 (stepped down):\nlog: [1,1,3]\nS2 (down):\nlog: [1]', `${S12} down ~ stepped down`],
    ['S1: 1 1 3\nS2: 1\nS1 leads in term 4', `${S12} ~ S1 leads in term 4`],
    ['Name|Term|Log\nS1|4|1 1 3\nS2|4|1', `${S12} ~ Name|Term|Log ~ Term: 4 ~ Term: 4`],
    ['S1: 1 1 3\nS2: 1\nFollower that voted: 1', `${S12} ~ Follower that voted: 1`],
    ['S1: 1 1 3\nS2: 1\nMajority: 1 1', `${S12} ~ Majority: 1 1`],
    ['S1: 1 1 3\nS2: 1\nS3 has only 1', `${S12} ~ S3 has only 1`],
    ['S1: 1 1 3\nS2: 1 (and S3)', `${S12} ~ and S3`],
    ['Figure 8 server logs\nS1: 1 1 3\nS2: 1', `${S12} ~ Figure 8 server logs`],
    ['S1: 1 1 3\nS2: 1 (cut off)', `${S12} ~ cut off`],
    ['S1 (partitioned): 1 1 3\nS2: 1', `${S12} ~ partitioned`],
    ['S1: 1 1 3\nS2: 1\nNow the leader dies', `unused-down: ${S12}`],
    ['After a crash\nS1: 1 1 3\nS2: 1', `${S12} ~ After a crash`],
    ['S1: 1 1 3\nS2(已宕机): 1', `${S12} down`],
    ['S1: 1 1 3\nS2: 1 has crashed', `${S12} down`],
    ['S1: 1 1, 3 behind\nS2: 1', `entry-or-remark: ${S12}`],
    ['1 1 3\n1 was slow\n1', 'server-or-not: 1 1 3 | 1'],
    ['S1: 1 | 1 3\nS2: 1', `side-by-side: ${S12}`],
    ['S1,1,1 3\nS2,1,1', `side-by-side: ${S12} 1`],
    ['| |Before|After|\n|S1|1|2|\n|S2|1|1|', 'S1: 1 2 | S2: 1 1 ~ Before|After'],
    [
      '(a) Lacks 2 entries: [1]\n(b) Differs at index 2: [1,2]',
      '(a): 1 | (b): 1 2 ~ Lacks 2 entries ~ Differs at index 2',
    ],
    ['(a) slow: 1\n(b) extra entry: 1 2', '(a) slow: 1 | (b) extra entry: 1 2'],
    ['S1: [1][2]   [1][2][4]\nS2: [1]', 'two-drawings@1:15'],
    ['S1: [1]   [1][2]\nS2: [1]   [1]', 'two-drawings@1:12'],
    ['|S1|1 2|1 2 4|\n|S2|1|1 3|', 'two-drawings@1:9'],
    ['Figure 8\nS1 1\nS2 3', 'S1: 1 | S2: 3 ~ Figure 8'],
    ['S1: 1 1 3 (3 entries)\nS2: 1', `${S12} ~ 3 entries`],
    ['S1: 1 1 3 (5 entries)\nS2: 1', `${S12} ~ 5 entries`],
    ['S1:\nS2:', 'S1: - | S2: -'],
  ])('in %j is %s', (text, expected) => expect(read(text)).toBe(expected));
});

it.each([
  ['60 lines', `A: 1 1 3\nB: 1${'\n---'.repeat(58)}`, AB],
  ['61 lines', `A: 1 1 3\nB: 1${'\n---'.repeat(59)}`, 'many-rows@61:1'],
  ['61 rows on one line', '1;'.repeat(61), 'many-rows@1:121'],
  ['a row of 1,000 characters', `${'A: 1 1 3'.padEnd(1000)}\nB: 1`, AB],
  ['a row of 1,001 characters', `${'A: 1 1 3'.padEnd(1001)}\nB: 1`, 'long-row@1:1'],
])('The limits decide on a text with %s', (_, text, expected) => expect(read(text)).toBe(expected));

it('Every word of a text is used, or is listed as left out', LONG, async () => {
  const log = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 2, maxLength: 4 }).map((terms) => terms.sort());
  const entryForms: ((term: number, index: number) => string)[] = [
    (term) => `${term}`,
    (term) => `[${term}]`,
    (term, index) => `(${index},${term})`,
    (term, index) => `${term}-${index}`,
    (term, index) => `{${index} ${term} zebra}`,
  ];
  const strangers = ['Figure 8', 'commitIndex: 7', 'who wins here?', 'Total 9 9', 'Bob: 6 6', 'see page 77'];
  const remarks = ['', '', ' (new boss)', ' // slow since May', ' commit=5', ' lagging', ' x'];
  const texts = fc.record({
    rows: fc.array(fc.tuple(log, fc.constantFrom(...remarks)), { minLength: 2, maxLength: 5 }),
    form: fc.constantFrom(...entryForms),
    colon: fc.constantFrom(': ', '  ', ' | '),
    others: fc.uniqueArray(fc.tuple(fc.nat(5), fc.constantFrom(...strangers)), {
      maxLength: 3,
      selector: (one) => one[1],
    }),
  });
  const wordsIn = (text: string) => text.match(/[\p{L}\d]+/gu) ?? [];
  let answers = 0;
  const property = fc.property(texts, ({ rows, form, colon, others }) => {
    const entries = (terms: readonly number[]) => terms.map((term, i) => form(term, i + 1)).join(' ');
    const lines = rows.map(([terms, remark], i) => `S${i + 1}${colon}${entries(terms)}${remark}`);
    for (const [at, line] of others) lines.splice(at, 0, line);
    const result = readDrawing(lines.join('\n'));
    if (!result.ok) return;
    answers++;
    const { drawing, leftOut } = result;
    expect(drawing.servers).toEqual(rows.map(([terms], i) => ({ name: `S${i + 1}`, log: terms, isDown: false })));
    const used = drawing.servers.flatMap(({ name, log }) =>
      wordsIn(`${name} ${entries(log!).replaceAll('zebra', '')}`),
    );
    expect([...used, ...leftOut.flatMap(({ text }) => wordsIn(text))].sort()).toEqual(wordsIn(lines.join('\n')).sort());
  });
  await fc.assert(property, { seed: 1, numRuns: 400 });
  expect(answers).toBeGreaterThan(150);
});

it('A remark added to a row changes nothing, or gets no answer', LONG, async () => {
  const remark = fc.constantFrom(
    'stepped down',
    'old leader, stepped down',
    'crashed, then restarted',
    'crashed; restarted',
    "isn't down",
    '未宕机',
    '2nd',
    '50ms late',
    'was very slow',
    'AppendEntries failed',
    'tail of a dead leader',
    'S1 is down',
    'vote: failed',
    'down?',
    'never heard of term 7',
    '2 behind',
    'missing 3, 4',
    'slow',
    'T3 leader',
    'voted for S1',
    'commit 2',
    'the right one',
    'lags / slow',
    'not down',
  );
  const place = fc.constantFrom('N (R): L', 'N R: L', 'N: L (R)', 'N: L # R', 'N: L  <- R', 'N: L   R');
  const log = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1, maxLength: 4 }).map((terms) => terms.sort());
  const rows = fc.array(log, { minLength: 3, maxLength: 5 });
  let answers = 0;
  const style = fc.record({ isList: fc.boolean(), isNamed: fc.boolean() });
  const property = fc.property(rows, fc.nat(2), remark, place, style, (logs, at, words, form, { isList, isNamed }) => {
    const lines = logs.map((terms, i) =>
      (i === at ? form : 'N: L')
        .replace('N: ', isNamed || !form.startsWith('N:') ? '$&' : '')
        .replace('N', `S${i + 1}`)
        .replace('L', isList ? `[${terms}]` : terms.join(' '))
        .replace('R', words),
    );
    const result = readDrawing(lines.join('\n'));
    if (!result.ok) return;
    answers++;
    expect(result.drawing).toMatchObject({ term: null, servers: logs.map((terms) => ({ log: terms, isDown: false })) });
  });
  await fc.assert(property, { seed: 1, numRuns: 1200 });
  expect(answers).toBeGreaterThan(200);
});
