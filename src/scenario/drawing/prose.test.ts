// Prose around clear rows is left out, unless a sentence only says that a server is down, or that there are more servers.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { readDrawing } from '../readDrawing.ts';

const ROWS = 'S1: 1 1 2\nS2: 1 1\nS3: 1';
const DRAWING = { term: null, servers: [[1, 1, 2], [1, 1], [1]].map((log) => ({ log, isDown: false })) };

it('a crash is refused as a whole sentence, and left out as a part of one', LONG, async () => {
  const subject = fc.constantFrom('S1', 'Server 2', 'The leader', 'S1 and S3');
  const verb = fc.constantFrom('crashes', 'has crashed', 'failed', 'is cut off', 'has been cut off', '挂了');
  const longer = fc.constantFrom('# and restarts. Who can win?', 'Who wins if #?', 'Nobody says that #');
  const property = fc.property(subject, verb, longer, (who, what, form) => {
    const crash = `${who} ${what}`;
    expect(readDrawing(`${ROWS}\n${crash}. Who can win?`)).toMatchObject({ error: { doubt: 'unused-down', line: 4 } });
    const text = form.replace('#', crash);
    for (const pasted of [`${ROWS}\n${text}`, `${text}\n${ROWS}`])
      expect(readDrawing(pasted)).toMatchObject({ ok: true, drawing: DRAWING, leftOut: [{ text }] });
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it.each([
  'There are five servers. Who wins?',
  'Our cluster has 5 nodes.',
  'A 5-node cluster',
  'Servers: 5',
  '集群共有五个节点。',
  'Question 3\nThere are 5 servers.',
  'S1 crashes\nWho can win?',
])('%j is refused', (prose) => {
  expect(readDrawing(`${prose}\n${ROWS}`)).toHaveProperty('error.code', 'doubt');
});

/** A release has answered each of these beside the rows, and was right. Never remove one. */
const ANSWERED = [
  'Who can win? Explain what would change if there were 5 servers.',
  'Would the answer change if we added servers to make a 5-server\ncluster?',
  'Explain what changes if there are 5 servers.',
  'Explain who can win if S1 crashes.',
  'Would this change with 5 servers?',
  'Say why a cluster of five servers tolerates two failures.',
  'Compare this with a 7-node cluster.',
  'Repeat the exercise for a cluster of 5.',
  'Hint: etcd recommends 5 servers.',
  'Explain why 4 servers tolerate no more failures than 3 servers.',
  '请解释如果有五个节点会怎样。',
  'S1 crashes and restarts. Who can win?',
  'Describe what happens when S1 is down.',
  'Show a run in which the leader crashes.',
  'Entry 3 is lost if S1 crashes before it replicates it.',
  'Who can win in term 4?',
  'If S1 crashes, who wins? Explain.',
  'Is S3 down?',
  'When S1 crashes, who wins?',
  'My code failed here',
  'A crashed leader can restart.',
  'S1 got 2/3 votes',
  '如果 S1 宕机，谁能当选？',
  'Write down who can win.',
  'No server has crashed.',
  'TestFigure8 failed',
  'Are entries 1, 2 committed?',
  'See pages 7-8',
  'Problem S4',
  'Break down your answer by server.',
  'It all comes down to the last term.',
  'Crash-recovery model, 3 nodes',
  'Without any crash, can S3 win?',
  'appendEntry: 4 5 5',
  'S1 nextIndex: 4 4',
];

function expectAnswerAndWarning(text: string): void {
  const read = readDrawing(text);
  expect(read, text).toMatchObject({ ok: true, drawing: DRAWING });
  expect(read, text).toHaveProperty('leftOut.0');
}

for (const [cases, suite] of bySuite(ANSWERED, (_, i) => i < 12)) {
  it.each(cases)('%j is left out', suite, (prose) => {
    expectAnswerAndWarning(`${ROWS}\n${prose}`);
    expectAnswerAndWarning(`${prose}\n${ROWS}`);
  });
}

it.each([
  'Explain what changes if there are 5 servers.',
  'Compare this with a 7-node cluster.',
  'Explain who can win if S1 crashes.',
  'Who can win if S1 crashes and then restarts?',
])('%j is left out wherever its line is wrapped', LONG, (prose) => {
  for (const { index } of prose.matchAll(/ /g))
    expectAnswerAndWarning(`${ROWS}\n${prose.slice(0, index)}\n${prose.slice(index + 1)}`);
});

it('a crash contradicts nothing if its server is known to be down', () => {
  const withS3Down = (prose: string) => readDrawing(`${ROWS} down\n${prose} Who can win?`).ok;
  expect(['S3 crashes.', 'The leader has crashed.', 'S1 and S3 failed.'].map(withS3Down)).toEqual([true, true, false]);
  expect(readDrawing(`${ROWS}\nS1 crashes.`, { isDownGiven: true }).ok).toBe(true);
  expect(readDrawing(`${ROWS}\nS1 crashes.\nThere are 5 servers.`, { isDownGiven: true }).ok).toBe(false);
});

it.each([
  ['A cluster of 2 servers', 2],
  ['A two-node cluster', 2],
  ['两个节点', 2],
  ['A cluster of 3 servers', 3],
  ['Two servers of my cluster', 3],
  ['It is stored on two servers', 3],
])('below %j, a leader and a follower are among %d servers', (heading, size) => {
  expect(readDrawing(`${heading}\nLeader: 1 1 2\nFollower: 1 1`)).toHaveProperty('drawing.servers.length', size);
});

it('aligned columns raise no doubt', async () => {
  const log = fc
    .array(fc.integer({ min: 9, max: 10 }), { minLength: 2, maxLength: 3 })
    .map((terms) => terms.sort((a, b) => a - b));
  const logs = fc.array(log, { minLength: 2, maxLength: 3 });
  const property = fc.property(
    logs,
    fc.constantFrom('padStart', 'padEnd'),
    fc.constantFrom(' ', ' | '),
    (all, pad, gap) => {
      const rows = all.map((terms, i) => `S${i + 1}: ${terms.map((term) => `${term}`[pad](2)).join(gap)}`);
      expect(readDrawing(rows.join('\n'))).toMatchObject({
        drawing: { servers: all.map((terms) => ({ log: terms })) },
      });
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 150 });
});
