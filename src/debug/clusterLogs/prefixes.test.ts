// A prefix on every line changes no report's members, also on the lines that have no date.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ACTUAL_ELECTIONS, analyzeLogLines, sampleLogLines } from './logs.fixture.ts';

const PREFIXES: Record<string, (member: number) => string> = {
  stern: (member) => `agent-${member} agent `,
  'stern, quoted': (member) => `> agent-${member} agent `,
  'a padded column': (member) => `agent-${member}   `,
  compose: (member) => `agent-${member}  | `,
  kubectl: (member) => `[pod/agent-${member}/agent] `,
  grep: (member) => `m${member}.log:`,
};

const membersOf = (files: string[][]) =>
  analyzeLogLines(files).map(({ members }) => members.map(({ id }) => id).toSorted());

const withPrefix = (logs: string[][], prefix: (member: number) => string) =>
  logs.map((lines, member) => lines.map((line) => prefix(member) + line));

const address = (member: number) => `192.0.2.${member + 1}:4647`;
const logged = (second: number, text: string) => `    2026-03-02T08:00:0${second}.000Z ${text}`;
const role = (member: number) =>
  member === 0
    ? `[INFO]  nomad.raft: entering leader state: leader="Node at ${address(0)} [Leader]"`
    : `[INFO]  nomad.raft: entering follower state: follower="Node at ${address(member)} [Follower]" leader=`;

/** The parser knows each of these, and none has a date. */
const UNDATED = [
  '  | \t* failed to join 192.0.2.9:4648: dial tcp 192.0.2.9:4648: connect: connection refused',
  '\t* Failed to join 192.0.2.9: dial tcp 192.0.2.9:4648: i/o timeout',
  '* Vault is sealed',
  'panic: write raft.db: no space left on device',
];

it('the rest of an error belongs to the member of its first line', () => {
  const log = [logged(1, '[WARN]  agent.joiner: join failed:'), UNDATED[0]!, logged(5, role(0))];
  expect(membersOf(withPrefix([log], PREFIXES.stern!))).toEqual([[address(0)]]);
});

it('lines without a date add no member, wherever they stand, in files of one member or of all', async () => {
  const undated = fc.array(fc.constantFrom(...UNDATED), { maxLength: 2 });
  const logs = fc.array(fc.tuple(undated, undated), { minLength: 1, maxLength: 3 });
  const property = fc.property(logs, fc.constantFrom(...Object.values(PREFIXES)), (around, prefix) => {
    const plain = around.map(([before, after], member) => [...before, logged(5, role(member)), ...after]);
    const prefixed = withPrefix(plain, prefix);
    expect([membersOf(prefixed), membersOf([prefixed.flat()])]).toEqual([membersOf(plain), membersOf(plain)]);
  });
  await fc.assert(property, { numRuns: 60 });
});

it.each(Object.keys(ACTUAL_ELECTIONS))('the sample %s has the same members behind stern’s prefix', (sample) => {
  const logs = sampleLogLines(sample);
  expect(membersOf(withPrefix(logs, PREFIXES.stern!))).toEqual(membersOf(logs));
});
