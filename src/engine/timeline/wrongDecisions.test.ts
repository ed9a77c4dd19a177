// The marks on wrong decisions: every bug has one, and a correct run has none.
import { describe, expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import type { Event } from '../../model/event.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import { nextStatement } from '../../model/scenario/director.ts';
import { BUG_IDS, type BugId } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { withoutBugs } from '../../scenario/withoutBugs.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { correctDecisionText } from '../../wording/events/wrongDecision.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { firstRunDifference } from '../trials/compare.ts';
import { createWorld } from '../world/create.ts';
import { CHECKED_STEPPER, MARKING_STEPPER, simulatedSource } from './source.ts';
import { createTimeline, seek } from './timeline.ts';
import { markWrongDecisions } from './wrongDecisions.ts';

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

function scenarioOf(text: string) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

const isRunning = ({ director, script, ghost, step }: World) =>
  nextStatement(director, script) !== undefined &&
  director.failures.length + ghost.violations.length === 0 &&
  step < 5000;

/** Runs a script up to its end, or to the first violation or failure. */
function run(text: string, stepper = MARKING_STEPPER) {
  let world = createWorld(scenarioOf(text), BOOKS);
  const marked: Event[] = [];
  while (isRunning(world)) {
    const next = stepper.step(world);
    if (next.world === world) break;
    marked.push(...next.events.filter(({ wrong }) => wrong));
    world = next.world;
  }
  return { world, marked };
}

const textOf = (bug: BugId) => bugScenario(bug, BUG_TEXTS[bug]);

describe('a bug’s own scenario', () => {
  for (const [cases, suite] of bySuite(BUG_IDS, (_, i) => i % 10 === 0))
    it.each(cases)('%s has a wrong decision, and Compare names the same one', suite, (bug) => {
      const { world, marked } = run(textOf(bug));
      expect(marked.length).toBeGreaterThan(0);
      for (const event of marked)
        expect(correctDecisionText(event)).not.toMatch(/other values|(this|message|entry|entry \d+) now/);
      for (const violation of world.ghost.violations) expect(violationText(violation)).not.toMatch(/\bI\d+\b|\d\(t\d/);
      const scenario = scenarioOf(textOf(bug));
      const difference = firstRunDifference({
        scenario,
        other: withoutBugs(scenario),
        until: world.now + 5000,
        data: BOOKS,
      });
      expect(difference?.cause).toEqual(marked[0]);
      expect(marked[0]?.step).toBeLessThanOrEqual(difference?.runs[0].step ?? -1);
      expect(world).toEqual(run(textOf(bug), CHECKED_STEPPER).world);
    });

  for (const [cases, suite] of bySuite(BUG_IDS, (_, i) => i % 10 === 0))
    it.each(cases)('%s has none with a bug that decides nothing there', suite, (bug) => {
      const scenario = scenarioOf(textOf(bug));
      const bugs = [{ bug: scenario.setup.job ? 'keep-moved' : 'one-by-one', node: '*' }] as const;
      let world = createWorld({ ...scenario, setup: { ...scenario.setup, bugs } }, BOOKS);
      while (isRunning(world) && world.step < 200) {
        const next = MARKING_STEPPER.step(world);
        expect(next.events.find(({ wrong }) => wrong)).toBeUndefined();
        if (next.world === world) break;
        world = next.world;
      }
    });

  it.each([
    ['vote-not-durable', 'n2 restarts without its vote.'],
    ['term-not-durable', 'n1 restarts without its term.'],
    ['snapshot-forgotten', 'n2 restarts without its data.'],
    ['sessions-not-saved', 'n2 restarts without its sessions.'],
    ['log-not-durable', 'an empty log'],
  ] as const)('%s says what the restart has lost', (bug, text) => {
    expect(toPlainText(describeEvent(run(textOf(bug)).marked[0] as Event))).toContain(text);
  });

  it('has its first wrong decision on the event that shows it best', LONG, () => {
    const bugs: BugId[] = [
      'vote-twice',
      'half-quorum',
      'waits-for-anyone',
      'leader-stays',
      'truncate-always',
      'conflicts-stay',
      'confirms-all',
      'sent-is-stored',
      'match-goes-back',
      'half-commits',
      'ack-before-fsync',
      'count-before-fsync',
      'block-on-fsync',
      'log-before-term',
      'vote-not-durable',
      'term-not-durable',
      'log-not-durable',
      'snapshot-forgotten',
      'sessions-not-saved',
      'leader-compacts-alone',
      'answers-each-refusal',
      'lease-after-transfer',
      'deal-anew',
      'sessions-stay',
      'confirm-early',
      'no-announcement',
      'keep-moved',
      'early-change',
      'never-reissue',
      'worker-leaves',
    ];
    const lines = bugs.map((bug) => {
      const first = run(textOf(bug)).marked[0] as Event;
      return `${bug}: ${first.type}, ${first.wrong?.kind}. ${correctDecisionText(first)?.replace(/^.*?: /, '')}`;
    });
    expect(lines.join('\n')).toMatchInlineSnapshot(`
      "vote-twice: VoteGranted, different. n2 doesn’t vote for n1 in term 1: it has already voted for itself.
      half-quorum: BecameLeader, extra. n1 becomes leader only with the votes of a majority.
      waits-for-anyone: VoteRefused, value. n2’s election timer fires at 0.260 s, not at 0.466 s.
      leader-stays: MessageDelivered, missing. n1 learns about term 2 from n2 and leaves term 1.
      truncate-always: EntriesTruncated, extra. n2 deletes nothing, because no entry conflicts with the leader’s.
      conflicts-stay: AppendAccepted, missing. n1 deletes entry 1: it is from term 1, but the leader’s is from term 2.
      confirms-all: AppendAccepted, different. n1 confirms no entry.
      sent-is-stored: MatchAdvanced, extra. n1 leaves matchIndex for n2 at 1 until n2 confirms more.
      match-goes-back: MessageDelivered, value. n1’s matchIndex for n2 is 2, not 0.
      half-commits: CommitAdvanced, extra. n1 commits entry 1 only when 3 of the 4 voters have it.
      ack-before-fsync: MessageSent, extra. n1 asks for votes only when its new term and its own vote are on disk.
      count-before-fsync: EntryProposed, value. n1 doesn’t count its own copy of entry 2 until it’s on disk.
      block-on-fsync: EntryProposed, missing. n1 sends n2 entry 2 (sent in term 1, after entry 1 from term 1, commit index 1).
      log-before-term: NodeRestarted, value. n3 writes term 1 to disk no later than the entries of that term.
      vote-not-durable: NodeRestarted, value. n2 remembers that it has voted for n1.
      term-not-durable: NodeRestarted, value. n1 is in term 1, not 0.
      log-not-durable: NodeRestarted, value. n1 has its log up to entry 2.
      snapshot-forgotten: NodeRestarted, machine. n2 has all the data of the entries that it has applied.
      sessions-not-saved: NodeRestarted, machine. n2 remembers which requests have already been executed.
      leader-compacts-alone: EntryApplied, missing. n2 takes a snapshot up to entry 1 (term 1).
      answers-each-refusal: MessageSent, extra. n1 sends n3 nothing more now. After a refusal, it sends one message and waits for the answer.
      lease-after-transfer: TransferStarted, value. n1 has no lease.
      deal-anew: EntryApplied, machine. s1 moves as few shards as possible.
      sessions-stay: EntryApplied, machine. n2 remembers which requests have already been executed.
      confirm-early: MessageSent, extra. n5 confirms shard 1 only when its group has committed the shard’s data.
      no-announcement: MessageSent, different. c1 sends s1 request 3 (get next).
      keep-moved: EntryApplied, machine. n1 keeps only the shards that its group still needs.
      early-change: EntryProposed, different. n1 must first commit an entry from its own term.
      never-reissue: TaskAssigned, value. m1 waits for the result only until 10.010 s. Then another worker can get the task.
      worker-leaves: ProcessEnded, extra. w2 keeps running until the job is done."
    `);
  });
});

const THREE = 'raft 1\nnodes 3  latency 10  election 500..900  noop off\n';

describe('wrong decisions', () => {
  it('are marked for each server of a step, but not for a server without the bug', () => {
    const { marked } = run(`${THREE}bug vote-not-durable on n1, n2\ntimeout n1\n@15 restart n1, n2, n3\n`);
    expect(marked.map(({ wrong }) => wrong)).toEqual([
      { node: 'n1', kind: 'value', field: 'votedFor', actual: null, correct: 'n1' },
      { node: 'n2', kind: 'value', field: 'votedFor', actual: null, correct: 'n1' },
    ]);
  });

  it('are milestones, also when a user’s command switches the bug on and causes them', () => {
    const scenario = scenarioOf(`${THREE}timeout n1\n`);
    const { script } = scenarioOf(`${THREE}bug on vote-not-durable\nrestart n2\n`);
    const userCommands = script.flatMap(({ action }, i) =>
      action.do === 'command' ? { tick: 15 + i, after: 0, command: action.command } : [],
    );
    const timeline = createTimeline(simulatedSource({ ...scenario, userCommands }, MARKING_STEPPER));
    seek(timeline, { tick: 100 });
    expect(timeline.branch.milestones.list.filter(({ kind }) => kind === 'wrong')).toMatchObject([
      { at: 16, node: 'n2', event: { type: 'NodeRestarted' } },
    ]);
  });

  it('aren’t looked for while no rule is replaced', () => {
    const world = createWorld(scenarioOf(`${THREE}timeout n1\n`));
    const done = CHECKED_STEPPER.step(world);
    expect(markWrongDecisions(world, done, () => expect.unreachable())).toBe(done);
  });
});

it('names the whole files that a correct worker would rename', () => {
  let world = createWorld(scenarioOf(PRESETS.find(({ id }) => id === 'appended-output')?.text ?? ''), BOOKS);
  const marked: Event[] = [];
  while (world.tally.doneAt === null && world.step < 5000) {
    const next = MARKING_STEPPER.step(world);
    marked.push(...next.events.filter(({ wrong }) => wrong));
    world = next.world;
  }
  const texts = marked.map((event) => correctDecisionText(event)).join();
  expect(texts).toContain('rename to mr-1-0, mr-1-1 and mr-1-2');
  expect(texts).toContain('rename to mr-out-2');
});
