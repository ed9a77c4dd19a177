// Breakpoints stop at the same steps in both directions, and those are the steps that a plain loop over the run finds.
import { describe, expect, it } from 'vitest';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { parse, parseCondition } from '../../scenario/parse.ts';
import { parseTrigger } from '../../scenario/triggers.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { advanceRun } from './advance.ts';
import { MARKING_STEPPER, simulatedSource } from './source.ts';
import { createTimeline, saveCursor, seek, type Timeline } from './timeline.ts';
import { isHit, type Step } from './triggers.ts';
import { type BreakpointResult, runBackToBreakpoint, runToBreakpoint } from './until.ts';
import { performUserCommand } from './userCommands.ts';

function scenarioOf(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

const BUSY = scenarioOf(`raft 1
nodes 3
seed 5
workload gap 20..40
timeout n1
await leader
repeat 2 {
  wait 100
}
crash n1
timeout n3
await leader
restart n1
`);
const BUGGY = scenarioOf(findPresetOrLesson('two-leaders')?.text ?? '');
const LIMIT = 1_700;

function triggersOf(scenario: Scenario, ...texts: string[]) {
  return texts.map((text) => {
    const read = parseTrigger(text, scenario);
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    return read.trigger;
  });
}

const always = () => true;
const never = () => false;
const timelineOf = (scenario: Scenario) => createTimeline(simulatedSource(scenario, MARKING_STEPPER));
const stepNow = (timeline: Timeline) => timeline.place.world.step;

function allSteps(scenario: Scenario, limit: number): Step[] {
  const steps: Step[] = [];
  for (let { place } = timelineOf(scenario); ;) {
    const next = advanceRun(place, scenario.userCommands, MARKING_STEPPER);
    if (next.world.now > limit) return steps;
    steps.push({ before: place.world, world: next.world, events: next.events });
    place = next;
  }
}

/** Returns the steps at which the search stops, forwards and then backwards. It's interrupted as often as it can be. */
function stops(scenario: Scenario, text: string, limit: number): [number[], number[]] {
  const timeline = timelineOf(scenario);
  const triggers = triggersOf(scenario, text);
  const collect = (search: (goesOn: boolean) => BreakpointResult) => {
    const found: number[] = [];
    for (let result = search(false); result !== 'never'; result = search(result === 'further'))
      if (result === 0) found.push(stepNow(timeline));
    return found;
  };
  const forwards = collect(() => runToBreakpoint(timeline, triggers, limit, never));
  seek(timeline, { step: stepNow(timeline) + 1 });
  return [forwards, collect((goesOn) => runBackToBreakpoint(timeline, triggers, goesOn, never)).reverse()];
}

type Test = (step: Step) => boolean;
const raft = (world: World, id: string) => (nodeOf(world, id) as ServerNode).raft;
function holds(world: World, text: string): boolean {
  const read = parseCondition(text, BUSY.setup);
  return read.ok && evaluateCondition(world, read.condition).holds;
}
const onset =
  (text: string): Test =>
  ({ before, world }) =>
    !holds(before, text) && holds(world, text);
const has =
  (type: string, fields: object = {}): Test =>
  ({ events }) =>
    events.some((event) => {
      const all = { ...event, ...('envelope' in event && { ...event.envelope, kind: event.envelope.message.type }) };
      return event.type === type && Object.entries(fields).every(([key, value]) => Reflect.get(all, key) === value);
    });
const differs =
  (value: (world: World) => unknown): Test =>
  ({ before, world }) =>
    value(before) !== value(world);
const matchIndexes = (world: World) => {
  const { role } = raft(world, 'n3');
  return role.kind === 'leader' && role.peers.map(({ matchIndex }) => matchIndex).join();
};

describe('a breakpoint stops at every step that hits it', () => {
  const busySteps = allSteps(BUSY, LIMIT);
  function check(scenario: Scenario, steps: Step[], limit: number, text: string, test: Test) {
    const expected = steps.filter(test).map(({ world }) => world.step);
    expect(expected.length).toBeGreaterThan(0);
    expect(stops(scenario, text, limit)).toEqual([expected, expected]);
  }

  it('in a run with several checkpoints', () => expect(busySteps.length).toBeGreaterThan(256));

  it.each<[string, Test]>([
    ['leader', onset('leader')],
    ['not leader', onset('no leader')],
    ['answers >= 3', onset('answers >= 3')],
    ['commitIndex >= 3', (step) => ['n1', 'n2', 'n3'].some((id) => onset(`${id}.commitIndex >= 3`)(step))],
    ['n2.term changes', differs((world) => raft(world, 'n2').currentTerm)],
    ['n2.log changes', differs((world) => raft(world, 'n2').log.entries.size)],
    ['n3.matchIndex changes', differs(matchIndexes)],
    ['n2 votes', has('VoteGranted', { node: 'n2' })],
    ['n2 votes for n3', has('VoteGranted', { node: 'n2', candidate: 'n3' })],
    ['n2 votes and n2.term > 1', has('VoteGranted', { node: 'n2', term: 2 })],
    ['n2 votes and not (n2.term > 1 or joint)', has('VoteGranted', { node: 'n2', term: 1 })],
    ['leader and n2.term > 1', has('BecameLeader', { node: 'n3' })],
    ['n2.term > 0 or n1 restarts', (step) => onset('n2.currentTerm > 0')(step) || has('NodeRestarted')(step)],
    ['leader crashes', has('NodeCrashed')],
    ['n1 times out', has('BecameCandidate', { node: 'n1' })],
    ['election', has('BecameCandidate')],
    ['n3 becomes leader', has('BecameLeader', { node: 'n3' })],
    ['n2 commits', has('CommitAdvanced', { node: 'n2' })],
    ['n2 applies', has('EntryApplied', { node: 'n2' })],
    ['RequestVote', has('MessageDelivered', { kind: 'RequestVote' })],
    ['n3 sends RequestVote', has('MessageSent', { kind: 'RequestVote', from: 'n3' })],
    ['message to n1 lost', has('MessageLost', { to: 'n1' })],
    ['line 6', has('AwaitEnded', { line: 6 })],
    ['line 8', ({ before, world }) => world.director.lineAt === before.director.lineAt + 100],
    ['line 10', has('NodeCrashed')],
    [
      'n1 steps',
      (step) =>
        ['TimerFired', 'BecameCandidate', 'WriteDone', 'NodeCrashed', 'NodeRestarted'].some((type) =>
          has(type, { node: 'n1' })(step),
        ) || has('MessageDelivered', { to: 'n1' })(step),
    ],
  ])('%s', (text, test) => check(BUSY, busySteps, LIMIT, text, test));

  it.each<[string, Test]>([
    ['violation', differs((world) => world.ghost.violations.length)],
    ['violation I1', differs((world) => world.ghost.violations.filter(({ invariant }) => invariant === 'I1').length)],
    ['bug', ({ events }) => events.some(({ wrong }) => wrong)],
  ])('%s', (text, test) => check(BUGGY, allSteps(BUGGY, 1_500), 1_500, text, test));

  it('not linearizable, at the answer of a stale read', () => {
    const stale = scenarioOf(findPresetOrLesson('stale-read')?.text ?? '');
    const triggers = triggersOf(stale, 'not linearizable');
    const hits = allSteps(stale, 1_500).filter((step) => triggers.some((trigger) => isHit(trigger, step)));
    expect(hits.map(has('OperationReturned'))).toEqual([true]);
  });
});

describe('a search', () => {
  it('says which trigger was hit', () => {
    const timeline = timelineOf(BUSY);
    const triggers = triggersOf(BUSY, 'n1 crashes', 'leader');
    const forward = () => runToBreakpoint(timeline, triggers, LIMIT, always);
    expect([forward(), forward(), forward()]).toEqual([1, 0, 1]);
    expect(runBackToBreakpoint(timeline, triggers, false, always)).toBe(0);
  });

  it('goes back to the step shown, if time has passed since', () => {
    const scenario = scenarioOf('raft 1\nnodes 1\n@5 crash n1\n');
    const timeline = timelineOf(scenario);
    seek(timeline, { tick: 6 });
    expect(runBackToBreakpoint(timeline, triggersOf(scenario, 'n1 crashes'), false, always)).toBe(0);
    expect(timeline.tick).toBe(5);
  });

  it.each([
    ['n1.term > 50', 64],
    ['not linearizable', 1],
    ['joint and not (appends once)', 1],
  ])('for "%s" can be stopped after %i steps', (text, steps) => {
    const timeline = timelineOf(BUSY);
    const triggers = triggersOf(BUSY, 'n2 crashes', text);
    expect([runToBreakpoint(timeline, triggers, LIMIT, never), stepNow(timeline)]).toEqual(['further', steps]);
    seek(timeline, { step: 100 });
    expect([runBackToBreakpoint(timeline, triggers, true, never), stepNow(timeline)]).toEqual(['further', 100 - steps]);
  });

  it('looks through what has been run before, with the commands given by hand there', () => {
    const scenario = scenarioOf('raft 1\nseed 5\n');
    const timeline = timelineOf(scenario);
    const triggers = triggersOf(scenario, 'n2.role = down');
    seek(timeline, { tick: 1_000 });
    performUserCommand(timeline, { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] }, 1_000);
    const crashed = stepNow(timeline);
    seek(timeline, { tick: 2_000 });
    expect([runBackToBreakpoint(timeline, triggers, false, always), stepNow(timeline)]).toEqual([0, crashed]);
    seek(timeline, { step: 3 });
    expect(runToBreakpoint(timeline, triggers, 60_000, always)).toBe(0);
    expect([stepNow(timeline), timeline.branches.length]).toEqual([crashed, 1]);
  });

  it('that finds nothing can go back to where it began', () => {
    const scenario = scenarioOf('raft 1\nseed 5\n');
    const timeline = timelineOf(scenario);
    seek(timeline, { tick: 1_234 });
    const at = stepNow(timeline);
    const goBack = saveCursor(timeline);
    expect(runToBreakpoint(timeline, triggersOf(scenario, 'leader'), 3_000, always)).toBe('never');
    expect(timeline.branch.headTick).toBeGreaterThan(2_000);
    goBack();
    expect([stepNow(timeline), timeline.tick, timeline.branch.headTick]).toEqual([at, 1_234, 1_234]);
  });

  it('ends where nothing will ever happen again', () => {
    const scenario = scenarioOf('raft 1\nnodes 1\ncrash n1\n');
    expect(runToBreakpoint(timelineOf(scenario), triggersOf(scenario, 'leader'), 1e9, always)).toBe('never');
  });
});
