// Runs of the tutorial's Raft, inside this process.
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../../scripts/suites.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { print } from '../../scenario/print.ts';
import { AGREES, mockLaunch, scenarioIn } from './mock.fixture.ts';
import type { LaunchProgram } from './program.ts';
import { type RunPlan, scenarioFromCommands } from './runPlan.ts';
import { type FailedProgramRun, failureCodeOf, shrinkProgramRun } from './shrink.ts';
import { firstTraceDifference } from './traceDifference.ts';
import { runProgramTrial } from './trial.ts';
import {
  defaultPlan,
  firstFailure,
  inProcessLauncher,
  reportOnly,
  type SourceEdit,
  TUTORIAL_BUGS,
  tutorialRaftSource,
} from './tutorial.fixture.ts';
import { findUnsupportedFeatures } from './unsupportedFeatures.ts';

const raftWith = (...edits: SourceEdit[]) =>
  inProcessLauncher(tutorialRaftSource(join(import.meta.dirname, '../../..'), ...edits));
const correct = raftWith();
const NO_STATE = reportOnly([]);

const planOf = (scenario: Scenario): RunPlan => ({ ...defaultPlan(1), scenario, messageFaults: [] });
const scripted = (script: string) => planOf(scenarioIn(`raft 1\nnodes 3 clients 2\n${script}`));

describe('a correct Raft', () => {
  const KINDS: Parameters<typeof defaultPlan>[1][] = [
    {},
    { servers: 5 },
    { faults: ['partition', 'delay', 'kill', 'pause'] },
    { servers: 4, isExponential: true },
  ];

  for (const [first, last] of [
    [1, 2],
    [3, byBreadth({ sample: 14, full: 60 })],
  ] as const)
    it(`gets no alarm in short runs of the seeds ${first} to ${last}`, longUnless(first === 1), async () => {
      for (let seed = first; seed <= last; seed++) {
        const { info } = await runProgramTrial(
          correct,
          defaultPlan(seed, { limit: 5000, interval: 700, ...KINDS[seed % 4] }),
        );
        expect([seed, info.outcome, info.findings]).toEqual([seed, 'ok', []]);
      }
    });

  it('is checked by its messages alone', LONG, async () => {
    const { info, operations, succeeded } = await runProgramTrial(raftWith(NO_STATE), defaultPlan(1));
    const rules = [
      'vote-up-to-date',
      'append',
      'commit-majority',
      'commit-current-term',
      'leader-completeness',
      'linearizable',
    ];
    expect(info.checked).toEqual(expect.arrayContaining(rules));
    expect(info.remarks).toEqual([{ code: 'implied-logs' }]);
    expect(succeeded).toBeGreaterThan(operations / 3);
  });

  const STATE_FIELDS = ['currentTerm', 'votedFor', 'role', 'log', 'commitIndex', 'nextIndex', 'matchIndex'];

  // The multiples of 3 have every combination of any five fields.
  for (const [first, last] of [
    [0, 3],
    [6, 126],
  ] as const)
    it(
      `gets no alarm after restarts with every third subset of its state, from ${first} to ${last}`,
      longUnless(first === 0),
      async () => {
        for (let subset = first; subset <= last; subset += 3) {
          const fields = STATE_FIELDS.filter((_, bit) => (subset >> bit) & 1);
          const plan = defaultPlan(subset + 1, { limit: 5000, interval: 400, faults: ['partition', 'delay', 'kill'] });
          const { info } = await runProgramTrial(raftWith(reportOnly(fields)), plan);
          // A log can't be checked without the term, and the report asks for it.
          const outcome = fields.includes('log') && !fields.includes('currentTerm') ? 'part' : 'ok';
          expect.soft([fields, info.outcome, info.findings.map(({ facts }) => facts)]).toEqual([fields, outcome, []]);
        }
      },
    );

  it('keeps the entries that it has confirmed over a restart, if it reports no log', async () => {
    const script =
      'await leader\ncall c1 put 1 1\nawait answered\npartition leader | rest\ncall c1 put 1 2\nwait 1500\nheal\n' +
      'wait 500\ncall c2 put 1 3\nwait 1000\ncrash servers\nrestart servers\nwait 2000';
    const { info } = await runProgramTrial(raftWith(reportOnly(['currentTerm', 'votedFor', 'role'])), scripted(script));
    expect([info.outcome, info.findings]).toEqual(['ok', []]);
  });

  it('is checked by its state and its disk, if it reports them', async () => {
    const { info } = await runProgramTrial(
      raftWith(reportOnly(STATE_FIELDS)),
      defaultPlan(2, { limit: 10_000, faults: ['partition', 'kill'] }),
    );
    expect([info.outcome, info.findings, info.remarks]).toEqual(['ok', [], []]);
    expect(info.checked).toEqual(
      expect.arrayContaining(['vote-saved', 'entries-saved', 'follower-commit', 'progress']),
    );
  });

  it.each<[string, ...SourceEdit[]]>([
    [
      'names the candidate by a number',
      ['const last = { ', 'const last = { candidate: Number(me[1]), '],
      ['votedFor === request.src', "votedFor === 'n' + request.body.candidate"],
      ['votedFor = request.src', "votedFor = 'n' + request.body.candidate"],
    ],
    [
      'saves only whether it has voted',
      ['save({ currentTerm, votedFor,', "save({ currentTerm, votedFor: votedFor && 'yes',"],
    ],
  ])('keeps its vote if it %s', async (_, ...edits) => {
    const { info } = await runProgramTrial(
      raftWith(NO_STATE, ...edits),
      defaultPlan(1, { limit: 3000, faults: ['kill'] }),
    );
    expect([info.outcome, info.findings]).toEqual(['ok', []]);
  });

  it('is read by the term of its replies, not by the request’s term that they repeat', LONG, async () => {
    const faults = ['partition', 'cut', 'loss', 'duplicate', 'delay', 'kill', 'pause'] as const;
    const { info } = await runProgramTrial(
      raftWith(NO_STATE),
      defaultPlan(4, { limit: 15_000, interval: 700, faults }),
    );
    expect([info.outcome, info.findings]).toEqual(['ok', []]);
  });

  it('works alone', async () => {
    const { info, operations, succeeded } = await runProgramTrial(correct, defaultPlan(1, { servers: 1, limit: 5000 }));
    expect([info.outcome, succeeded > operations / 2]).toEqual(['ok', true]);
  });
});

describe('a Raft with other habits', () => {
  const LECTURE_NAMES = {
    append_entries_res: 'logResponse',
    append_entries: 'logRequest',
    prev_log_index: 'leaderPrefixLength',
    prev_log_term: 'leaderPrefixTerm',
    last_log_index: 'logLength',
    entries: 'suffix',
  };
  const lectured = (text: string) =>
    Object.entries(LECTURE_NAMES).reduce(
      (changed, [old, name]) =>
        changed.replace(new RegExp(`(?<!\\.)\\b${old}\\b|(?<=\\.\\.\\.|on\\.)${old}\\b`, 'g'), name),
      text,
    );
  const replacing =
    (...edits: SourceEdit[]) =>
    (text: string) =>
      edits.reduce((changed, [old, other]) => changed.replace(old, other), text);
  const HABITS = {
    'the names of Kleppmann’s lectures': lectured,
    'in_reply_to null in requests': replacing([
      'body: { ...body, msg_id',
      'body: { in_reply_to: null, ...body, msg_id',
    ]),
    'all messages under one type': replacing(
      [
        'body: { ...body, msg_id',
        "body: { ...(dest[0] === 'n' ? { type: 'raft', in_reply_to: body.in_reply_to, inner: body } : body), msg_id",
      ],
      ['  const { body } = message;', '  const body = Object.assign(message.body, message.body.inner);'],
    ),
    'replies that name no request': replacing([
      'in_reply_to: request.body.msg_id',
      "in_reply_to: request.src[0] === 'c' ? request.body.msg_id : undefined",
    ]),
    'one msg_id for all messages': replacing(['++sent', '1']),
  };

  for (const [name, habit] of Object.entries(HABITS))
    it(`is checked with ${name}`, longUnless(habit === lectured), async () => {
      const launch = (...edits: SourceEdit[]) =>
        inProcessLauncher(habit(tutorialRaftSource(join(import.meta.dirname, '../../..'), NO_STATE, ...edits)));
      const { info } = await runProgramTrial(launch(), defaultPlan(1, { limit: 6000 }));
      expect([info.outcome, info.findings]).toEqual(['ok', []]);
      expect(info.checked).toContain('commit-majority');
      const { trial } = await firstFailure(launch(TUTORIAL_BUGS['always-cuts']), (seed) =>
        defaultPlan(seed, { limit: 6000 }),
      );
      expect(failureCodeOf(trial)).toBe('confirmed-entry-cut');
    });
});

describe('a bug', () => {
  for (const [name, bug] of Object.entries(TUTORIAL_BUGS))
    it(`${name} is named within 20 seeds`, longUnless(name === 'no-log-check'), async () => {
      expect(failureCodeOf((await firstFailure(raftWith(NO_STATE, bug))).trial)).toBe(bug[2]);
      // A reported log shows the deletion itself, not only its effect.
      const code = name === 'always-cuts' ? 'deleted-without-conflict' : bug[2];
      const { findings } = (await firstFailure(raftWith(bug))).trial.info;
      expect(findings.map(({ facts }) => facts.code)).toContain(code);
    });

  it('in what is saved shows with restarts', LONG, async () => {
    const planFor = (seed: number) => defaultPlan(seed, { faults: ['kill'], interval: 500 });
    const { trial } = await firstFailure(
      raftWith(NO_STATE, ['votedFor, log } = saved', 'votedFor } = saved']),
      planFor,
    );
    expect(trial.info.firstWrong?.facts).toMatchObject({ code: 'confirmed-entry-gone', hasRestarted: true });
  });

  describe.each<[string, SourceEdit]>([
    ['isn’t saved', ['save({ currentTerm, votedFor, log })', 'save({ currentTerm, votedFor: null, log })']],
    ['is saved too early', ['votedFor = request.src;\n    persist();', 'votedFor = request.src;']],
    ['isn’t read back', ['votedFor, log } = saved', 'log } = saved']],
  ])('in a vote that %s', (_, bug) => {
    const planFor = (seed: number) => defaultPlan(seed, { limit: 4000, faults: ['kill'], interval: 500 });

    it('is found by the state', async () => {
      const { info } = await runProgramTrial(
        raftWith(bug),
        scripted('await leader\nwait 300\nrestart servers\nwait 2000'),
      );
      expect(info.firstWrong?.facts.code).toMatch(/^(not-restored|vote-not-saved)$/);
    });

    it('is found without the state, by a copy of the server', async () => {
      const { trouble, info } = await runProgramTrial(raftWith(NO_STATE, bug), planFor(1));
      expect([trouble?.code, info.outcome]).toEqual(['vote-forgotten', 'fail']);
    });
  });

  it('is shrunk to a scenario that shows it again', LONG, async () => {
    const launch = raftWith(NO_STATE, TUTORIAL_BUGS['always-cuts']);
    const failure = await firstFailure(launch);
    const small = (await shrinkProgramRun(failure, {
      run: (plan) => runProgramTrial(launch, plan),
      jobs: 1,
    })) as FailedProgramRun;
    const scenario = scenarioIn(print(small.plan.scenario));
    expect(scenario.script.length).toBeLessThan(8);
    expect(findUnsupportedFeatures(scenario)).toEqual([]);
    expect((await runProgramTrial(launch, planOf(scenario))).trace).toBe(small.trial.trace);
    expect(failureCodeOf(small.trial)).toBe('confirmed-entry-cut');
  });
});

describe('a run', () => {
  const plan = defaultPlan(7, {
    limit: 8000,
    faults: ['partition', 'cut', 'loss', 'delay', 'duplicate', 'kill', 'pause'],
    interval: 500,
  });

  it('is the same again, also from its faults and requests alone', async () => {
    const { trace, commands, endedAt } = await runProgramTrial(correct, plan);
    expect(firstTraceDifference(trace, (await runProgramTrial(correct, plan)).trace)).toBeNull();
    const again = await runProgramTrial(
      correct,
      planOf(scenarioIn(print(scenarioFromCommands(plan.scenario.setup, commands, endedAt)))),
    );
    expect(firstTraceDifference(trace, again.trace)).toBeNull();
  });

  it('differs where a program takes other random numbers', LONG, async () => {
    const launch = raftWith(NO_STATE, ['now + 400 + random()', 'now + 400 + Math.random()']);
    const difference = firstTraceDifference(
      (await runProgramTrial(launch, plan)).trace,
      (await runProgramTrial(launch, plan)).trace,
    );
    expect(`${difference?.first} ${difference?.second}`).toContain('request_vote');
  });

  it('fails if no operation succeeds, and if the cluster stays stuck', LONG, async () => {
    const idle = raftWith(['if (leader === null) return', 'return']);
    expect((await runProgramTrial(idle, defaultPlan(1))).trouble).toMatchObject({
      code: 'nothing-succeeded',
      commonest: 'error 11 no leader',
    });
    const { trouble, info } = await runProgramTrial(idle, scripted('wait 100'));
    expect([trouble?.code, info.outcome]).toEqual(['no-recovery', 'fail']);
  });

  it('fails if the store only ever says that there is no such key', LONG, async () => {
    const launch = raftWith(["type !== 'write' && !store.has(key)", 'true']);
    const { trouble, info } = await runProgramTrial(launch, defaultPlan(1, { limit: 3000 }));
    expect(trouble).toMatchObject({ code: 'no-recovery', request: 'write' });
    // A trace of `run` never tells what is applied.
    expect(info.explanation?.signs).toEqual([]);
  });
});

describe('a scenario', () => {
  const SPLIT =
    'await leader\ncall c1 put 1 10\nawait answered\npartition leader | rest\nwait 2000\ncall c2 get 1 via any follower\nawait answered';

  it('gives the faults and requests', async () => {
    const { info, commands } = await runProgramTrial(
      correct,
      scripted(`${SPLIT}\nheal\nwait 500\ncall c2 get 1\nawait answered\nexpect answer c2 = 10`),
    );
    expect(info.outcome).toBe('ok');
    expect(commands.map(({ command }) => command.type)).toEqual(['call', 'partition', 'call', 'heal', 'call']);
  });

  it('fails at a line that expects something else', async () => {
    const { trouble } = await runProgramTrial(
      correct,
      scripted('await leader\ncall c1 get 1\nawait answered\nexpect answer c1 = 10'),
    );
    expect(trouble).toMatchObject({ code: 'unmet', line: 6 });
  });
});

describe('a run of mock programs', () => {
  const reads = (count: number) => `repeat ${count} { call c1 get 1 }\nawait answered\n`;

  it('counts the operations before the final reads, and names itself in the trace', async () => {
    const launch = mockLaunch((body, node) => (node === 'n2' ? { type: 'error', code: 11 } : AGREES(body, node, 0)));
    const trial = await runProgramTrial(launch, scripted(`${reads(2)}call c2 get 1 via n2\n@300 end`));
    expect(trial).toMatchObject({ operations: 3, succeeded: 2, endedAt: 300, trouble: null, lateness: 0 });
    expect(JSON.parse(trial.trace.split('\n')[0] ?? '')).toEqual({
      t: 0,
      e: 'trace',
      version: 2,
      test: 'seed 1',
      seed: 1,
      by: 'run',
    });
  });

  it.each([
    [29, 0, null],
    [30, 0, { code: 'nothing-succeeded', operations: 30, commonest: 'error 11' }],
    [30, 1, null],
  ])('with %i operations, of which %i succeed, has the trouble %j', async (count, good, trouble) => {
    const launch = mockLaunch(({ msg_id }) => ({
      type: 'error',
      code: Number(msg_id) <= good || Number(msg_id) > count ? 20 : msg_id === 1 ? 13 : 11,
    }));
    expect((await runProgramTrial(launch, scripted(reads(count)))).trouble).toEqual(trouble);
  });

  it('ends every process, and starts no more after one has failed', async () => {
    const log: string[] = [];
    const launch: LaunchProgram = (node, isVirtual, listener) => {
      log.push(`start ${node}`);
      const program = { ...mockLaunch(AGREES)(node, isVirtual, listener), kill: () => log.push(`kill ${node}`) };
      return node === 'n1' ? { ...program, write: () => listener.line('oops') } : program;
    };
    const { trouble } = await runProgramTrial(launch, scripted('wait 100'));
    expect([trouble, log]).toMatchObject([{ node: 'n1' }, ['start n0', 'start n1', 'kill n1', 'kill n0']]);
  });

  it('in real time reports each second, and finds a server that hangs', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const times: number[] = [];
    const mute: LaunchProgram = (...given) => ({ ...mockLaunch(AGREES)(...given), write() {} });
    const plan = { ...scripted('wait 2500'), isVirtual: false };
    const trials = [runProgramTrial(mockLaunch(AGREES), plan, ({ at }) => times.push(at)), runProgramTrial(mute, plan)];
    await vi.advanceTimersByTimeAsync(11_000);
    expect(await Promise.all(trials)).toMatchObject([{ trouble: null }, { trouble: { what: { code: 'no-init-ok' } } }]);
    expect(times).toEqual([1000, 2000]);
  });

  it('in real time ends soon after a rule is broken', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const launch = mockLaunch(({ type }) => ({ type: `${type}_ok`, value: 99 }));
    const plan = scripted('@6000 call c1 put 1 5\ncall c1 get 1\n@60000 end');
    const trial = runProgramTrial(launch, { ...plan, isVirtual: false });
    await vi.advanceTimersByTimeAsync(61_000);
    expect(await trial).toMatchObject({ endedAt: 10_000, info: { outcome: 'fail' } });
  });

  it('has the faults of messages that its plan names', async () => {
    const { commands } = await runProgramTrial(correct, defaultPlan(1, { limit: 2000, rate: 0, faults: ['loss'] }));
    expect(new Set(commands.map(({ command }) => command.type))).toEqual(new Set(['drop']));
  });
});
