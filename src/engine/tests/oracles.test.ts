// The labs can fail: each of their oracles, shown by a lab that fails when the rule behind it is replaced. H1 to H8 are the
// checks that the labs' own harness makes; H9 are figures, which are reported and not judged.

import { afterEach, describe, expect, it, vi } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { runLabTest } from '../../cli/batch/labRun.ts';
import { type HeadlessResult, runHeadless } from '../../cli/scenarios/headless.ts';
import { loadJobBook } from '../../content/books/books.ts';
import type { Lab } from '../../content/labs/lab.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { findLab } from '../../content/labs/labs.ts';
import type { Event } from '../../model/event.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import type { ScriptFailure } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import { print } from '../../scenario/print.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';
import { PAPER_RULES } from '../raft/rules.ts';

const SEED = 1;

afterEach(() => {
  vi.restoreAllMocks();
});

/** What the labs with a job read. */
const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

interface Replaced {
  readonly outcome: HeadlessResult;
  readonly events: readonly Event[];
  /** Invariants that were broken, and the message of each. */
  readonly broken: readonly string[];
  readonly messages: readonly string[];
  /** Expectations that failed, but for `expect no violation`: the line as it is written, and what was the case instead. */
  readonly failed: readonly string[];
}

function labIn(id: string): Lab {
  const lab = findLab(id);
  if (!lab) throw new Error(`There is no lab ${id}`);
  return lab;
}

/** Ends a run early, at its first violation or at the expectation that fails like this. A broken cluster can be slow to run. */
type StopAt = 'violation' | RegExp;

/** Runs a lab with a rule replaced on every server. */
function withBug(id: string, bug: BugId, seed = SEED, stopAt?: StopAt): Replaced {
  return replaced(labScenario(labIn(id), seed, bug), stopAt);
}

function replaced(scenario: Scenario, stopAt?: StopAt): Replaced {
  const lines = print(scenario).split('\n');
  const textOf = ({ line, problem }: Pick<ScriptFailure, 'line' | 'problem'>) =>
    `${lines[line - 1]?.trim()}: ${scriptProblemLine(problem)}`;
  const isLast = (event: Event) =>
    stopAt === 'violation'
      ? event.type === 'InvariantViolated'
      : event.type === 'ExpectationFailed' && stopAt?.test(textOf(event));
  const events: Event[] = [];
  let isOver = false;
  const onEvents = (more: readonly Event[]) => {
    events.push(...more);
    isOver ||= more.some(isLast);
  };
  const outcome = runHeadless(scenario, { until: null, data: BOOKS, onEvents, hasTime: () => !isOver });
  const failed = outcome.failures.map(textOf);
  return {
    outcome,
    events,
    broken: [...new Set(outcome.violations.map(({ invariant }) => invariant))],
    messages: outcome.violations.map((one) => `${one.invariant}: ${violationText(one)}`),
    failed: failed.filter((text) => !text.startsWith('expect no violation')),
  };
}

describe('an oracle of the labs', () => {
  it('H1: what two servers apply at an index is the same', () => {
    const { broken, messages, failed } = withBug('scripted/figure-8', 'commit-old-term');
    expect(broken).toEqual(expect.arrayContaining(['I13', 'I5', 'I7', 'I6']));
    expect(messages).toContainEqual(
      expect.stringMatching(
        /^I6: n\d applied y \(term 3\) as entry 2, but the committed entry there was x \(term 2\)\.$/,
      ),
    );
    expect(failed[0]).toBe(
      'expect applied 2 on exactly 0: expected “applied 2 on exactly 0”, but 3 servers have applied entry 2',
    );
  });

  it('H2: a server applies every index once and in order, and after a restart from where its snapshot ends', () => {
    // Takes a log that was compacted for a whole one.
    vi.spyOn(PAPER_RULES, 'recallState').mockImplementation((persisted) =>
      persisted.snapshot === null
        ? persisted
        : { ...persisted, snapshot: null, log: { ...persisted.log, base: 0, baseTerm: 0 } },
    );
    const { messages, failed } = replaced(labScenario(labIn('2D/snapshot-init'), SEED));
    expect(messages).toContainEqual(expect.stringMatching(/^I38: n\d applied entry 11 before entry 1\.$/));
    expect(failed[0]).toMatch(/^expect n1\.snapshotIndex = 10: .* n1\.snapshotIndex is 0$/);
  });

  it('H2: a snapshot that comes late lets no index be applied again', () => {
    const { broken, events } = withBug('scripted/late-snapshot', 'stale-install');
    expect(broken).toEqual(['I10', 'I24']);
    const applied = events.flatMap((e) => (e.type === 'EntryApplied' && e.node === 'n3' ? [e.entry.index] : []));
    expect(applied.filter((index) => index === 6).length).toBeGreaterThan(1);
  });

  it('H3: a term has one leader', () => {
    expect(withBug('2A/re-election', 'half-quorum').broken).toContain('I1');
    expect(withBug('scripted/vote-and-restart', 'vote-not-durable').broken).toEqual(
      expect.arrayContaining(['I2', 'I1']),
    );
    expect(withBug('scripted/late-votes', 'stale-votes').broken).toEqual(expect.arrayContaining(['I20', 'I1']));
  });

  it('H4: a snapshot holds what was applied up to its index', () => {
    const { messages, failed } = withBug('2D/snapshot-init', 'snapshot-forgotten');
    expect(messages[0]).toMatch(
      /^I23: n\d had a snapshot up to entry 10 .*, but the committed entries produced? a different state\.$/,
    );
    expect(failed[0]).toMatch(/^expect appends once: .* "x\d+" is missing from k, although c1 was told/);
  });

  it('H5: a test takes no longer than two minutes', () => {
    const text = labIn('2A/initial-election').text.replace('wait 2000', 'wait 120000');
    expect(runLabTest({ ...labIn('2A/initial-election'), text }, SEED).fault.at(-1)).toMatch(/^ {2}it took 12\d+ ms/);
  });

  it('H6: every acknowledged piece is in the value, once', () => {
    expect(withBug('2C/unreliable-agree', 'no-dedup').failed[0]).toMatch(/^expect appends once: .*" twice$/);
    const { failed, broken } = withBug('scripted/index-reuse', 'answer-by-index');
    expect(broken).toEqual([]);
    expect(failed).toContainEqual(
      expect.stringMatching(/^expect appends once: .* "d" is missing from k, although c4 was told/),
    );
  });

  it('H7: what clients saw is linearizable', () => {
    const { failed, broken, outcome } = withBug('3A/one-partition', 'local-read');
    expect(broken).toEqual(['I31']);
    expect(failed).toContainEqual(expect.stringMatching(/^expect linearizable: /));
    expect(outcome.history.verdict).toBe('illegal');
  });

  it('H7: the same of versioned puts', () => {
    const { failed, broken, outcome } = withBug('KV4B/one-partition', 'answer-by-index');
    expect(broken).toEqual([]);
    expect(failed).toContainEqual(expect.stringMatching(/^expect linearizable: .* c2 vput 1 15 2, c1 vput 1 16 2$/));
    expect(outcome.history.verdict).toBe('illegal');
  });

  it('H8: logs stay within their bound', () => {
    const { failed, broken } = withBug('2D/snapshot-basic', 'leader-compacts-alone');
    expect(broken).toEqual([]);
    expect(failed[0]).toMatch(
      /^always state of servers < 2000: expected “state of servers < 2000” at all times, but it is 2\d\d\d, not less than 2000$/,
    );
  });

  it('H8: where no snapshot was asked for there is none', LONG, () => {
    const text = labIn('3A/speed').text.replace('retry 60000', 'snapshot 500  retry 60000');
    const { failed } = replaced(labScenario({ ...labIn('3A/speed'), text }, SEED));
    expect(failed[0]).toMatch(/^always snapshots = 0: expected “snapshots = 0” at all times, but it is 1, not 0$/);
  });
});

/** Bugs, each with a lab that fails with it, and the invariant that is broken first; null: an expectation alone. */
const CATCHERS: Readonly<Partial<Record<BugId, readonly [lab: string, alarm: string | null]>>> = {
  'commit-old-term': ['scripted/figure-8', 'I13'],
  'vote-twice': ['scripted/figure-8', 'I2'],
  'vote-not-durable': ['scripted/vote-and-restart', 'I2'],
  'no-log-check': ['2B/fail-agree', 'I5'],
  'truncate-always': ['2C/unreliable-churn', 'I14'],
  'ack-before-fsync': ['scripted/vote-before-disk', 'I22'],
  'half-quorum': ['2A/re-election', 'I19'],
  'stale-votes': ['scripted/late-votes', 'I20'],
  'commit-past-sent': ['scripted/commit-by-heartbeat', 'I7'],
  'stale-install': ['scripted/late-snapshot', 'I10'],
  'leader-compacts-alone': ['2D/snapshot-basic', null],
  'snapshot-forgotten': ['2D/snapshot-init', 'I23'],
  'no-dedup': ['2C/unreliable-agree', 'I32'],
  'answer-by-index': ['scripted/index-reuse', null],
  'local-read': ['3A/one-partition', 'I31'],
  'append-output': ['1/late-result', 'M2'],
  'never-reissue': ['1/one-failure', null],
  'hasty-reissue': ['1/job-count', 'M4'],
  'early-reduce': ['1/wc', 'M1'],
  'worker-leaves': ['1/early-exit', null],
  'coordinator-leaves': ['1/early-exit', null],
  'one-by-one': ['1/map-parallelism', null],
  'crowd-worker': ['1/parallel-basic', 'M5'],
  'count-twice': ['1/late-result', 'M3'],
  'no-empty-file': ['1/few-keys', 'M1'],
  'deal-anew': ['4A/minimal-again', 'I25'],
  'serve-anything': ['4B/rejection', null],
  'stand-still': ['4B/challenge-2-partial', null],
  'owner-on-arrival': ['4B/concurrent-2', 'I25'],
  'skip-configs': ['4B/concurrent-2', 'I36'],
  'sessions-stay': ['4B/concurrent-3', 'I25'],
  'stale-shard': ['4B/unreliable-2', 'I23'],
  'confirm-early': ['4B/snapshot', 'I35'],
  'delete-on-send': ['4B/join-leave', 'I35'],
  'no-announcement': ['5C/concurrent-reliable', 'I34'],
  'publish-first': ['5B/join-leave', null],
  'no-fence': ['5C/partition-controller-join', 'I25'],
  'keep-moved': ['5A/delete-basic', 'I23'],
};

/** For each lab of the sharded store a replaced rule with which an expectation of its own fails, and what then is the case. */
const FOUND_BY_EXPECTATION: readonly (readonly [lab: string, bug: BugId, failed: RegExp])[] = [
  ['4A/basic-minimal-joins', 'deal-anew', /^expect moved least: .* 6 shards moved and 3 had to$/],
  ['4A/basic-minimal-leaves', 'deal-anew', /^expect moved least: .* 8 shards moved and 2 had to$/],
  ['4A/multi-minimal-joins', 'deal-anew', /^expect moved least: .* 8 shards moved and 6 had to$/],
  ['4A/multi-minimal-leaves', 'deal-anew', /^expect moved least: .* 8 shards moved and 6 had to$/],
  ['4A/minimal-again', 'deal-anew', /^expect moved <= 4: .* it is 6, not at most 4$/],
  ['4B/static-shards', 'serve-anything', /^expect answer c1 = v0: .* the answer was none$/],
  ['4B/rejection', 'serve-anything', /^expect answers - \$before = 5: .* it is 10, not 5$/],
  ['4B/join-leave', 'owner-on-arrival', /^expect answer c1 = v7ab: .* the answer was v7a$/],
  ['4B/snapshot', 'owner-on-arrival', /^expect answer c1 = v19a: .* the answer was v19$/],
  ['4B/miss-change', 'skip-configs', /^await answered c1: waited 10000 ms for /],
  ['4B/concurrent-1', 'owner-on-arrival', /^expect appends once: .* "c\d+\.\d+;" is missing from /],
  ['4B/concurrent-2', 'owner-on-arrival', /^expect appends once: .* "c\d+\.\d+;" is missing from /],
  ['4B/concurrent-3', 'sessions-stay', /^expect appends once: .* has "c\d+\.\d+;" twice$/],
  ['4B/unreliable-1', 'stale-shard', /^expect answer c1 = v\da: .* the answer was v\d$/],
  ['4B/unreliable-2', 'sessions-stay', /^expect appends once: .* has "c\d+\.\d+;" twice$/],
  ['4B/unreliable-3', 'stale-shard', /^expect linearizable: .* no order of these requests /],
  [
    '4B/challenge-1-delete',
    'leader-compacts-alone',
    /^expect stored of group 100, .* <= 117000: .* it is \d+, not at most 117000$/,
  ],
  ['4B/challenge-2-unaffected', 'stand-still', /^await answered c1 within 5000: waited 5000 ms/],
  ['4B/challenge-2-partial', 'stand-still', /^await answered c1 within 5000: waited 5000 ms/],
  ['5A/delete-basic', 'keep-moved', /^expect snapshotSize of group 100 .* it is \d+, not at most \d+$/],
  ['5A/join-leave-basic', 'serve-anything', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5A/many-join-leave-reliable', 'serve-anything', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5A/many-join-leave-unreliable', 'serve-anything', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5A/shutdown', 'snapshot-forgotten', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5A/progress-join', 'deal-anew', /^expect owner \d = 10\d: .* it is 10\d, not 10\d$/],
  ['5A/one-concurrent-clerk-reliable', 'serve-anything', /^expect appends once: .* "c1\.\d+;" is missing from /],
  ['5A/many-concurrent-clerk-reliable', 'owner-on-arrival', /^expect appends once: .* "c\d+\.\d+;" is missing from /],
  ['5A/one-concurrent-clerk-unreliable', 'no-dedup', /^expect appends once: .* has "c1\.\d+;" twice$/],
  ['5A/many-concurrent-clerk-unreliable', 'sessions-stay', /^expect appends once: .* has "c\d+\.\d+;" twice$/],
  ['5B/join-leave', 'publish-first', /^expect config = 1: .* it is 2, not 1$/],
  ['5B/join-leave', 'stand-still', /^expect answers - \$before = 5: .* it is 0, not 5$/],
  ['5B/recover-ctrler', 'delete-on-send', /^expect answer c1 = v\d\w: .* the answer was none$/],
  [
    '5C/concurrent-reliable',
    'no-announcement',
    /^await settled: .* a client has started a configuration change and not finished it$/,
  ],
  ['5C/acquire-lock-concurrent-unreliable', 'no-announcement', /^expect config >= 9: .* it is \d, not at least 9$/],
  ['5C/partition-controller-join', 'no-fence', /^expect answer c1 = w0f: .* the answer was v0f$/],
  ['5C/partition-recovery-reliable-no-clerk', 'no-fence', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5C/partition-recovery-unreliable-no-clerk', 'stale-shard', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5C/partition-recovery-reliable-clerks', 'delete-on-send', /^expect answer c1 = v\d\w: .* the answer was none$/],
  ['5C/partition-recovery-unreliable-clerks', 'no-dedup', /^expect linearizable: .* no order of these requests /],
];

/** The first seed that finds it today, where that isn't the first one. A run takes seconds. */
const LUCKY_SEEDS: Readonly<Record<string, number>> = {
  '4B/miss-change': 2,
  '4B/concurrent-3': 5,
  '4B/unreliable-1': 6,
};

/** One short lab of each part. */
const QUICK_LABS = ['4A/minimal-again', '4B/static-shards', '5B/join-leave'];

describe('the figures of the labs of the sharded store', () => {
  for (const [cases, suite] of bySuite(FOUND_BY_EXPECTATION, ([id]) => QUICK_LABS.includes(id)))
    it.each(cases)('of %s are not kept with %s', suite, (id, bug, failed) => {
      // What a lab does at random meets some mistakes only on some seeds.
      for (let seed = LUCKY_SEEDS[id] ?? SEED; seed <= 12; seed++)
        if (withBug(id, bug, seed, failed).failed.some((text) => failed.test(text))) return;
      throw new Error('no seed up to 12 finds it');
    });
});

// The stage `labs` shows that each of these labs passes without the bug, on the same seed.
describe('a bug is caught by a lab', () => {
  for (const [cases, suite] of bySuite(Object.entries(CATCHERS), ([, [id]]) => /^scripted|few-keys/.test(id)))
    it.each(cases)('%s', suite, (bug, [id, alarm]) => {
      const { broken, outcome } = withBug(id, bug as BugId, SEED, 'violation');
      expect(outcome.ok).toBe(false);
      expect(broken[0] ?? null).toBe(alarm);
    });
});
