// Prose around clear rows is left out, unless a sentence only says that a server is down, or states a larger cluster.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { readDrawing } from '../readDrawing.ts';

const ROWS = 'S1: 1 1 2\nS2: 1 1\nS3: 1';
const DRAWING = { term: null, servers: [[1, 1, 2], [1, 1], [1]].map((log) => ({ log, isDown: false })) };

it('a crash is refused as a whole sentence, and left out as a part of one', LONG, () => {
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
  fc.assert(property, { seed: 1, numRuns: 60 });
});

it('a larger cluster is refused if it’s stated, and left out if it’s asked about', () => {
  expect(readDrawing(`There are five servers. Who wins?\n${ROWS}`)).toHaveProperty('error.doubt', 'more-servers');
  expect(readDrawing(`${ROWS}\nWould this change with 5 servers?`)).toMatchObject({ ok: true, drawing: DRAWING });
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

it('aligned columns raise no doubt', () => {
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
  fc.assert(property, { seed: 1, numRuns: 150 });
});
