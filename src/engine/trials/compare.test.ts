// The first difference between a run with a bug and the same run without it.
import { describe, expect, it } from 'vitest';
import { parse } from '../../scenario/parse.ts';
import { withoutBugs } from '../../scenario/withoutBugs.ts';
import type { RunDifference } from '../../wire/protocol.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { firstRunDifference } from './compare.ts';

function differenceIn(text: string): RunDifference | null {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return firstRunDifference({ scenario: parsed.scenario, other: withoutBugs(parsed.scenario), until: 3000 });
}

const describeDifference = (difference: RunDifference | null) =>
  difference && [difference.at, ...difference.runs.map(({ event }) => event && toPlainText(describeEvent(event)))];

const TWO_CANDIDATES = 'raft 1\nnodes 3  latency 10  election 500..900\n';

describe('the first difference between two runs', () => {
  it('is the decision that the bug changes', () => {
    const difference = differenceIn(`${TWO_CANDIDATES}bug vote-twice\ntimeout n1, n2\n`);
    expect(describeDifference(difference)).toEqual([
      10,
      'n2 votes for n1 in term 1, although it has already voted for itself. That’s a bug: it should refuse.',
      'n2 doesn’t vote for n1 in term 1: it has already voted for itself.',
    ]);
  });

  it('comes after the command that switches the bug on, not with it', () => {
    const difference = differenceIn(`${TWO_CANDIDATES}timeout n1, n2\n@5 bug on vote-twice on n2\n`);
    expect(describeDifference(difference)?.slice(0, 2)).toEqual([
      10,
      'n2 votes for n1 in term 1, although it has already voted for itself. That’s a bug: it should refuse.',
    ]);
  });

  it('is something that only one run does, while the other does nothing', () => {
    const difference = differenceIn(`${TWO_CANDIDATES}bug commits-alone\ntimeout n1\nawait leader n1\nstart n1 a\n`);
    expect(describeDifference(difference)).toEqual([
      20,
      'n1 commits entry 1. By its count, the entry is on at least 1 of 3 servers (n1). That’s a bug: it takes more than half.',
      null,
    ]);
  });

  it('comes with its cause, if a server had decided something before that nobody saw', () => {
    const difference = differenceIn(
      `${TWO_CANDIDATES}noop off\nbug vote-not-durable\nlink n3 > n2 latency 50\ntimeout n1, n3\n@25 restart n2\n`,
    );
    expect(describeDifference(difference)?.slice(0, 2)).toEqual([
      50,
      'n2 votes for n3 in term 1. Both logs were empty when n3 asked.',
    ]);
    expect(difference?.cause).toMatchObject({
      at: 25,
      wrong: { node: 'n2', field: 'votedFor', actual: null, correct: 'n1' },
    });
  });

  it('is itself the wrong decision, if the servers were alike until then', () => {
    const difference = differenceIn(`${TWO_CANDIDATES}bug vote-twice\ntimeout n1, n2\n`);
    expect(difference?.cause).toMatchObject({ type: 'VoteGranted', wrong: { node: 'n2' } });
    expect(difference?.cause).toBe(difference?.runs[0].event);
  });

  it('isn’t there while the bug changes nothing', () => {
    expect(differenceIn(`${TWO_CANDIDATES}bug vote-twice\ntimeout n1\n`)).toBeNull();
  });
});

describe('a scenario without its bugs', () => {
  it('follows the original rules wherever a rule was replaced', () => {
    const text = `${TWO_CANDIDATES}bug vote-twice on n1\nrepeat 2 {\n  bug on no-dedup\n}\nif leader {\n  bug on half-quorum\n}\n`;
    const parsed = parse(text);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
    const { userCommands } = {
      userCommands: [{ tick: 5, after: 0, command: { type: 'rule', rule: 'vote', code: 'x' } as never }],
    };
    const clean = withoutBugs({ ...parsed.scenario, userCommands });
    expect(JSON.stringify(parsed.scenario)).toContain('"on":true');
    expect(JSON.stringify(clean)).not.toContain('"on":true');
    expect(clean.setup.bugs).toEqual([]);
    expect(clean.userCommands[0]?.command).toMatchObject({ type: 'rule', code: null });
  });
});
