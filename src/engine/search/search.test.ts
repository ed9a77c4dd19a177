// Real bugs are found, shrunk, and shown by the ordinary engine; the correct engine raises no alarm.

import { describe, expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { counterexampleToScenario } from '../../export/foundScenario.ts';
import { toArray } from '../../model/base/list.ts';
import { type BugId, DEFAULT_SETUP, type Setup } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { print } from '../../scenario/print.ts';
import { checkedStep } from '../check/checkedStep.ts';
import { runTrial } from '../trials/trial.ts';
import { createWorld } from '../world/create.ts';
import { createFailureTest } from './failure.ts';
import {
  type BugSearchOptions,
  type BugSearchProgress,
  type Counterexample,
  findBugs,
  searchStartWorlds,
} from './findBugs.ts';
import { randomRun } from './randomSearch.ts';
import type { SearchAction } from './searchAction.ts';
import { replayUntilFailure, shrinkActions } from './shrink.ts';
import { counterexampleToCommands } from './toCommands.ts';

const withBug = (bug: BugId): Setup => ({ ...DEFAULT_SETUP, bugs: [{ bug, node: '*' }] });

const ETCD_WITH_SPARE = { profile: 'etcd', servers: 3, spares: 1 } as const;

/** Searches for at most so many runs, or until something is found. */
function search(
  options: Partial<BugSearchOptions> & Pick<BugSearchOptions, 'starts'>,
  most: number,
): BugSearchProgress {
  const whole = { seed: 1, goal: null, shard: { index: 0, count: 1 }, ...options };
  for (const progress of findBugs(whole)) {
    if (progress.findings.length > 0 || progress.runs >= most) return progress;
  }
  throw new Error('a search never ends');
}

/** The run as the ordinary engine shows it, from its text. */
function shown(finding: Counterexample) {
  const text = print(counterexampleToScenario(finding));
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`${JSON.stringify(parsed.errors)}\n\n${text}`);
  return runTrial(parsed.scenario, { until: null });
}

describe('a random search', () => {
  const BUGS = [
    'commit-old-term',
    'vote-twice',
    'vote-not-durable',
    'no-log-check',
    'truncate-always',
    'ack-before-fsync',
    'half-quorum',
    'stale-votes',
    'snapshot-forgotten',
    'no-dedup',
    'local-read',
  ] as const;

  it('finds bugs without a hint, and a run of a few steps that the ordinary engine fails, too', LONG, () => {
    const lengths = BUGS.map((bug) => {
      const [finding] = search({ starts: searchStartWorlds(withBug(bug)) }, 4000).findings;
      if (!finding) throw new Error(`${bug} isn’t found`);
      const { failures, violations } = shown(finding);
      const broken = [...violations.map((v) => v.invariant), ...failures.map(() => 'linearizable')];
      expect([bug, broken]).toEqual([bug, expect.arrayContaining([finding.failure])]);
      return finding.run.length;
    });
    lengths.sort((a, b) => a - b);
    expect(lengths[lengths.length >> 1]).toBeLessThanOrEqual(12);
  });

  it.for([
    ['snapshot-at-commit', 'I23', {}],
    ['apply-after-install', 'I38', {}],
    ['campaign-before-apply', 'I28', ETCD_WITH_SPARE],
  ] as const)('finds %s, which needs slow applying', LONG, ([bug, alarm, options]) => {
    const { findings } = search({ starts: searchStartWorlds({ ...withBug(bug), ...options }) }, 20_000);
    expect(findings.flatMap((one) => shown(one).violations.map(({ invariant }) => invariant))).toContain(alarm);
  });

  const OPTIONS = [
    {},
    { prevote: true, leaseReads: true, followerReads: true },
    { noop: false },
    { spares: 2 },
    { ...ETCD_WITH_SPARE, apply: [1, 1] as const },
  ];
  for (const [cases, suite] of bySuite(OPTIONS, (_, i) => i === 0))
    it.each(cases)('finds nothing wrong with the paper’s rules and the options %j', suite, (options) => {
      const starts = searchStartWorlds({ ...DEFAULT_SETUP, ...options });
      expect(search({ starts }, 300)).toMatchObject({ findings: [], failed: 0 });
    });

  it('can be shared: the parts do different runs, and together all of them', LONG, () => {
    const starts = searchStartWorlds(withBug('stale-votes'));
    const failed = (index: number, count: number, runs: number) => {
      for (const progress of findBugs({ starts, seed: 3, goal: null, shard: { index, count } }))
        if (progress.runs >= runs) return progress.failed;
      return 0;
    };
    const whole = failed(0, 1, 400);
    expect(whole).toBeGreaterThan(0);
    expect(failed(0, 2, 200) + failed(1, 2, 200)).toBe(whole);
  });

  it('goes on from any moment, and its run follows by hand', LONG, () => {
    const scenario = {
      version: 1,
      title: '',
      setup: withBug('vote-not-durable'),
      script: [],
      userCommands: [],
    } as const;
    let world = createWorld(scenario);
    while (world.now < 700) ({ world } = checkedStep(world));
    const [finding] = search({ starts: [world] }, 4000).findings as [Counterexample];
    const trial = runTrial({ ...scenario, userCommands: counterexampleToCommands(finding) }, { until: null });
    expect(trial.violations[0]).toMatchObject({ invariant: 'I2', at: world.now });
  });

  it('finds a cluster that doesn’t recover, and shows what is missing', LONG, () => {
    const [finding] = search({ starts: searchStartWorlds(withBug('leader-stays')) }, 1000).findings as [Counterexample];
    expect(finding.failure).toBe('stuck');
    const { failures, violations, world } = shown(finding);
    expect([violations, failures.length]).toEqual([[], 1]);
    expect(world.director.caption).toContain('no new entry gets committed on all servers');
  });

  it('lets disk writes fail, and changes the members if there are spare servers', LONG, () => {
    const kinds = (setup: Setup) => {
      const seen = new Set<string>();
      for (let run = 0; run < 40; run++)
        for (const start of searchStartWorlds(setup)) randomRun(start, 1, run, null, ({ kind }) => seen.add(kind));
      return seen;
    };
    const plain = kinds(DEFAULT_SETUP);
    expect([plain.has('failing'), plain.has('add'), plain.has('replace')]).toEqual([true, false, false]);
    expect([...kinds({ ...DEFAULT_SETUP, spares: 2 })]).toEqual(
      expect.arrayContaining(['add', 'remove', 'replace', 'learner', 'witness', 'transfer']),
    );
    const [finding] = search({ starts: searchStartWorlds(withBug('ignore-fsync-error')) }, 4000).findings as [
      Counterexample,
    ];
    expect(shown(finding).violations.map(({ invariant }) => invariant)).toContain(finding.failure);
  });

  it('stops at what it’s asked for', () => {
    const two = ({ nodes }: World) =>
      nodes.filter((node) => node.kind === 'server' && node.raft.role.kind === 'leader').length === 2;
    const [finding] = search({ starts: searchStartWorlds(DEFAULT_SETUP), goal: two }, 4000).findings as [
      Counterexample,
    ];
    expect(two(shown(finding).world)).toBe(true);
  });

  it('goes on until a goal becomes true that was true at first', LONG, () => {
    const none = ({ nodes }: World) =>
      nodes.every((node) => node.kind !== 'server' || node.health === 'down' || node.raft.role.kind !== 'leader');
    const starts = searchStartWorlds(DEFAULT_SETUP);
    expect(starts.every(none)).toBe(true);
    const [finding] = search({ starts, goal: none }, 4000).findings as [Counterexample];
    const { world } = shown(finding);
    expect(none(world)).toBe(true);
    const terms = Object.values(world.ghost.groups).flatMap((group) => toArray(group.terms));
    expect(terms.some(({ leader }) => leader !== null)).toBe(true);
  });
});

describe('a shrunk run', () => {
  const server = (kind: SearchAction['kind'], node: string): SearchAction => ({
    kind,
    node,
    from: null,
    message: null,
    which: 0,
  });
  const vote = (from: string, node: string): SearchAction => ({
    kind: 'deliver',
    node,
    from,
    message: 'RequestVote',
    which: 0,
  });
  const [start] = searchStartWorlds({ ...withBug('vote-twice'), servers: 3 }) as [World];
  const fails = createFailureTest(start, 'I2', null);

  it('goes over the run again when taking one thing out has made a later one superfluous', () => {
    const down = ({ nodes }: World) => nodes.flatMap(({ id, health }) => (health === 'down' ? [id] : [])).join();
    const failsAtEnd = (world: World, _before: World, isEnd: boolean) =>
      isEnd && ['n1,n2,n3', 'n2,n3', 'n2'].includes(down(world));
    const long = ['n1', 'n2', 'n3'].map((id) => server('crash', id));
    expect(shrinkActions(start, long, failsAtEnd)).toEqual([server('crash', 'n2')]);
  });

  it('has nothing left that could be taken out', () => {
    const long = [
      server('crash', 'n3'),
      server('timeout', 'n1'),
      server('restart', 'n3'),
      vote('n1', 'n3'),
      server('timeout', 'n2'),
      server('snapshot', 'n1'),
      vote('n1', 'n2'),
      server('crash', 'n3'),
    ];
    const short = shrinkActions(start, long, fails);
    expect(short).toEqual([server('timeout', 'n1'), server('timeout', 'n2'), vote('n1', 'n2')]);
    for (const one of short)
      expect(
        replayUntilFailure(
          start,
          short.filter((o) => o !== one),
          fails,
        ),
      ).toBeNull();
  });

  it('has no message arrive twice that need not', () => {
    const long = [
      server('timeout', 'n1'),
      server('timeout', 'n2'),
      { ...vote('n1', 'n2'), kind: 'duplicate' } as const,
    ];
    expect(shrinkActions(start, long, fails).at(-1)).toEqual(vote('n1', 'n2'));
  });

  it('leaves a message on its way rather than losing it', () => {
    const long = [
      server('timeout', 'n1'),
      { ...vote('n1', 'n2'), kind: 'drop' } as const,
      server('timeout', 'n1'),
      server('timeout', 'n2'),
      server('timeout', 'n2'),
      vote('n1', 'n2'),
    ];
    expect(shrinkActions(start, long, fails).some(({ kind }) => kind === 'drop')).toBe(false);
  });
});
