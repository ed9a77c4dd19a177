// A failed run as a scenario that a person can read: one command for each step, with a caption that says what it leads to.
// Its title and captions are in the reader's language.
import { printCondition } from '../../language/printCondition.ts';
import type { Command, NextMessage } from '../../model/command.ts';
import type { Event, EventType } from '../../model/event.ts';
import type { MessageId, NodeId, Tick } from '../../model/ids.ts';
import { type Envelope, messageId } from '../../model/message.ts';
import { kindOf } from '../../model/messageTraits.ts';
import type { OwnRuleId } from '../../model/ownRule.ts';
import type { Action, Condition, Scenario, Statement, UserCommand } from '../../model/scenario.ts';
import type { World } from '../../model/world.ts';
import { faultsEndText, foundTitle, stuckText } from '../../wording/foundRun.ts';
import { plain, sentence } from '../../wording/sentence.ts';
import { violationText } from '../../wording/violation.ts';
import { checkedPerform } from '../check/checkedStep.ts';
import type { Failure } from './failure.ts';
import type { Finding } from './findBugs.ts';
import { commandOf, happen, nextValue, type Occurrence, placeOf } from './occurrence.ts';
import { recovered } from './recover.ts';

/** Time between two steps of a scenario, in virtual ms: enough to read a caption at the page's slowest speed. */
const PACE: Tick = 150;

/** What a step is remembered for, if it happens in it. Otherwise, it's the last decision. */
const TELLING: readonly EventType[] = [
  'BecameLeader',
  'BecameCandidate',
  'NodeCrashed',
  'NodeRestarted',
  'OperationReturned',
];
/** Events that say less than the others of their step. */
const MINOR: readonly EventType[] = [
  'CommandPerformed',
  'MessageSent',
  'MessageDuplicated',
  'TimerFired',
  'WriteStarted',
  'EntryApplied',
  'TermAdopted',
  'InvariantViolated',
];

const named = (id: NodeId) => ({ kind: 'id', id }) as const;

/** The message as a scenario names it: by what it is or, if there are earlier ones, by its coordinates. */
function messageAt({ bus }: World, place: number): MessageId | NextMessage {
  const envelope = bus[place] as Envelope;
  const next = kindOf(envelope.message);
  const first = bus.find(
    ({ from, to, message }) =>
      from === envelope.from && to === envelope.to && (next === 'message' || kindOf(message) === next),
  );
  if (first !== envelope) return messageId(envelope);
  return { next, from: [named(envelope.from)], to: [named(envelope.to)] };
}

/** The commands that let this happen. `letter` is for an entry that no client asked for. */
function commandsFor(world: World, { kind, node, from }: Occurrence, place: number, letter: string): Command[] {
  switch (kind) {
    case 'deliver':
    case 'drop':
      return [{ type: kind, message: messageAt(world, place) }];
    case 'duplicate': {
      const message = messageAt(world, place);
      return [
        { type: 'duplicate', message },
        { type: 'deliver', message },
      ];
    }
    case 'start':
      return [{ type: 'start', nodes: [named(node)], value: letter }];
    case 'put':
    case 'append':
    case 'get': {
      const call = { type: kind, key: 'x', value: kind === 'get' ? '' : nextValue(world), expected: null };
      return [{ type: 'call', clerk: named(from as NodeId), call, via: named(node) }];
    }
    default:
      return [commandOf(world, kind, node)];
  }
}

/** What a step means, in a sentence; null: nothing worth telling. */
function captionOf(events: readonly Event[]): string | null {
  const told = events.filter(({ type }) => !MINOR.includes(type));
  const event = told.find(({ type }) => TELLING.includes(type)) ?? told.findLast((e) => 'rule' in e) ?? told.at(-1);
  return event ? plain(sentence(event)) : null;
}

/** One step of a run: what is to be done, when, and what it leads to. */
interface Step {
  readonly tick: Tick;
  /** So many things have happened at this instant before. */
  readonly after: number;
  readonly commands: readonly Command[];
  readonly caption: string | null;
}

/** Carries out the run with the commands of the scenario language, at this pace. */
function stepsOf({ start, run, failure }: Finding, pace: Tick): Step[] {
  let world = start;
  let started = 0;
  return run.map((occurrence, i) => {
    const place = placeOf(world, occurrence);
    if (place < 0) throw new Error(`Search: step ${i + 1} of a shrunk run can’t happen`);
    const letter = String.fromCharCode(97 + (started % 26));
    if (occurrence.kind === 'start') started++;
    const commands = commandsFor(world, occurrence, place, letter);
    const tick = start.now + (i + 1) * pace;
    const after = pace > 0 ? 0 : world.after;
    const events = commands.flatMap((command) => {
      const done = checkedPerform(world, command, tick, 0);
      ({ world } = done);
      return done.events;
    });
    const broken = world.ghost.violations.find(({ invariant }) => invariant === failure);
    return { tick, after, commands, caption: broken ? violationText(broken) : captionOf(events) };
  });
}

/**
 * The run as a scenario of its own. It ends with the failure, or where `goal` becomes true. Only for runs that begin at the
 * beginning.
 */
export function toScenario(finding: Finding, goal: Condition | null = null): Scenario {
  const { start, run, failure, faults = run.length } = finding;
  const script: Statement[] = [];
  const say = (action: Action, isNext: boolean) =>
    script.push({ line: script.length + 1, when: isNext ? { kind: 'after', ticks: PACE } : null, action });
  const own = start.nodes.find((node) => node.kind === 'server')?.ownRules ?? {};
  for (const [rule, code] of Object.entries(own))
    say({ do: 'command', command: { type: 'rule', rule: rule as OwnRuleId, code } }, false);
  stepsOf(finding, PACE).forEach(({ commands, caption }, i) => {
    const isRecovery = i === faults;
    if (isRecovery) say({ do: 'note', text: faultsEndText() }, true);
    for (const command of commands) say({ do: 'command', command }, !isRecovery && command === commands[0]);
    // It tells what the step has led to, so it comes after it.
    if (i < faults && caption !== null) say({ do: 'note', text: caption }, false);
  });
  if (failure === 'linearizable') say({ do: 'expect', condition: { kind: 'linearizable' } }, false);
  if (goal !== null) say({ do: 'expect', condition: goal }, false);
  if (failure === 'stuck') {
    say({ do: 'note', text: stuckText() }, false);
    const end = run.reduce((world, one) => happen(world, one.kind, placeOf(world, one)), start);
    say({ do: 'expect', condition: recovered(end) }, false);
  }
  say({ do: 'end' }, false);
  const clerks = run.some(({ kind }) => /^(put|append|get)$/.test(kind)) ? start.setup.clerks : 0;
  // Messages move, but none arrives before the end unless the script says so.
  const late = (run.length + 2) * PACE;
  const setup = { ...start.setup, clerks, latency: [late, late] as const };
  return { version: 1, title: titleOf(failure, goal), setup, script, userCommands: [] };
}

/** The run as commands by hand that go on from where it began. They all happen at one instant, so nothing comes between them. */
export function toUserCommands(finding: Finding): UserCommand[] {
  return stepsOf(finding, 0).flatMap(({ tick, after, commands }) =>
    commands.map((command, i) => ({ tick, after: after + i, command })),
  );
}

/** What went wrong, in a few words. `goal`: the condition that was searched for. */
export function titleOf(failure: Failure, goal: Condition | null = null): string {
  return foundTitle(failure, goal && printCondition(goal));
}
