// What is told of the runs of a lab.
import { describe, expect, it } from 'vitest';
import { loadJobBook } from '../../content/books/books.ts';
import type { Lab } from '../../content/labs/lab.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { LABS } from '../../content/labs/labs.ts';
import { decodeLink, scenarioOfLink } from '../../links/link.ts';
import { later } from '../../translations/translate.ts';
import { labResultLines, labTotalsLine, runLabTest } from './labRun.ts';

const lab = (text: string): Lab => ({ id: '0X/try', suite: 'Try', name: 'Try', what: later``, catches: later``, text });
const SOUND = lab('raft 1\nnodes 3\n\nawait leader\nend\n');
const FLAWED = lab('raft 1\nnodes 3\n\nawait leader\nexpect n1.currentTerm = 99\nend\n');

/** These stand in for the first lab of their suite, which is slow. */
const SHORT_LABS = [
  '1/few-keys',
  '2D/snapshot-init',
  '3A/unreliable-one-key',
  'KV4B/one-partition',
  '4B/challenge-2-partial',
  '5C/partition-controller-join',
];

// The stage `labs` of the long suite runs all of them.
it.each([...new Set(LABS.map(({ suite }) => suite))])('a lab of the suite %s passes with seed 1', async (name) => {
  const labs = LABS.filter(({ suite }) => suite === name);
  const chosen = labs.find(({ id }) => SHORT_LABS.includes(id)) ?? (labs[0] as Lab);
  const data = await loadJobBook(labScenario(chosen, 1).setup);
  expect(runLabTest(chosen, 1, data)).toMatchObject({ lab: chosen.id, ok: true, fault: [] });
});

describe('a lab', () => {
  it('that holds takes one line, with its steps, the labs’ statistics and both times', () => {
    const runs = [1, 2].map((seed) => runLabTest(SOUND, seed));
    expect(runs.map(({ ok, fault }) => ({ ok, fault }))).toEqual(Array(2).fill({ ok: true, fault: [] }));
    const rpcs = runs.reduce((sum, run) => sum + run.rpcs, 0);
    expect(rpcs).toBeGreaterThan(0);
    const steps = runs.reduce((sum, run) => sum + run.steps, 0);
    expect(labResultLines(SOUND, runs, 1234, 8).join('\n')).toMatch(
      new RegExp(`^ok {6}0X/try +2/2 +${steps} steps +${rpcs} RPCs +0 commits +1 s virtual +1\\.2 s$`),
    );
  });

  it('that fails tells the seed, the line, the event and a link to its moment', () => {
    const [head, seed, line, event, link] = labResultLines(FLAWED, [runLabTest(SOUND, 1), runLabTest(FLAWED, 7)], 0, 8);
    expect(head).toMatch(/^FAILED {2}0X\/try +1\/2 /);
    expect(seed).toBe('  seed 7');
    expect(line?.trim()).toBe('line 5: expect n1.currentTerm = 99');
    expect(event).toContain('FAILED expected “n1.currentTerm = 99”, but n1.currentTerm is');
    const decoded = decodeLink((link ?? '').replace(/^.*#/, ''));
    const opened = decoded.ok ? scenarioOfLink(decoded.link) : null;
    expect(opened?.ok && opened.scenario.setup.seed).toBe(7);
  });

  it('that fails often tells three seeds in full and names the others', () => {
    const lines = labResultLines(
      FLAWED,
      [1, 2, 3, 4, 5].map((seed) => runLabTest(FLAWED, seed)),
      0,
      8,
    );
    expect(lines.filter((text) => /^ {2}seed /.test(text))).toEqual(['  seed 1', '  seed 2', '  seed 3']);
    expect(lines.at(-1)).toBe('  and on seeds 4, 5');
  });

  it.each([
    [3, /link: /],
    [4, /^ {2}and on seed 1$/],
  ])('that fails %i times ends with %s', (times, last) => {
    expect(labResultLines(FLAWED, Array(times).fill(runLabTest(FLAWED, 1)), 0, 8).at(-1)).toMatch(last);
  });

  it('that never ends has failed', () => {
    const { ok, fault } = runLabTest(lab('raft 1\nnodes 3\n\nawait leader\n'), 1);
    expect({ ok, fault }).toEqual({ ok: false, fault: ['  it never finished'] });
  });

  it('that takes more than two minutes has failed', () => {
    const { ok, fault } = runLabTest(lab('raft 1\nnodes 3\n\nwait 120001\nend\n'), 1);
    expect({ ok, fault }).toEqual({ ok: false, fault: ['  it took 120001 ms, but the limit is 120000 ms'] });
  });

  it('may take the time that it says', () => {
    const slow = lab('raft 1\nnodes 3\n\nwait 120001\nend\n');
    expect(runLabTest({ ...slow, longest: 120_001 }, 1).ok).toBe(true);
    expect(runLabTest({ ...slow, longest: 120_000 }, 1).ok).toBe(false);
  });

  it('adds to the totals', () => {
    const runs = [runLabTest(SOUND, 1), runLabTest(FLAWED, 1)];
    expect(labTotalsLine(2, runs, 60_000, 8)).toMatch(
      /^2 labs: 1 passed, 1 failed +\d+ steps +\d+ RPCs +\d+ commits +\d+ s virtual +60\.0 s$/,
    );
  });
});
