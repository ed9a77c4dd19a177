// Runs two versions of a scenario side by side, and finds the first event in which they differ.

import type { Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Scenario, UserCommand } from '../../model/scenario/scenario.ts';
import type { CompareRequest, RunDifference } from '../../wire/protocol.ts';
import { advanceRun, nextStepTick, type StepResult, sortUserCommands } from '../timeline/advance.ts';
import { CHECKED_STEPPER, MARKING_STEPPER, simulatedSource } from '../timeline/source.ts';
import { firstDifferentPair, isSameEvent } from '../timeline/wrongDecisions.ts';

/**
 * Returns the first difference between the events of two runs up to `until`, or null. The scenarios may differ only in their
 * rules (see `withoutBugs`).
 */
export function firstRunDifference({
  scenario,
  other,
  until,
  data,
}: Omit<CompareRequest, 'type'>): RunDifference | null {
  const [one, two] = [begin(scenario, data), begin(other, data)];
  let cause: Event | null = null;
  for (;;) {
    const at = Math.min(nextStepTime(one), nextStepTime(two));
    if (at > until) return null;
    for (const run of [one, two]) run.next = advanceRun(run.place, run.userCommands, MARKING_STEPPER);
    cause ??= one.next.events.find(({ wrong }) => wrong) ?? null;
    const pair = firstDifferentPair(one.next.events, two.next.events, looksSame);
    if (pair) return { at, runs: [sideOf(one, pair[0], at), sideOf(two, pair[1], at)], cause };
    for (const run of [one, two]) run.place = run.next;
  }
}

/** One of the two compared runs. `next` is one step after `place`. */
interface Run {
  readonly userCommands: readonly UserCommand[];
  place: StepResult;
  next: StepResult;
}

function begin(scenario: Scenario, data: JobData | undefined): Run {
  const start = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0, events: [] };
  return { userCommands: sortUserCommands(scenario.userCommands), place: start, next: start };
}

const nextStepTime = ({ place, userCommands }: Run): Tick => nextStepTick(place, userCommands, CHECKED_STEPPER);

/** A follower's matchIndex isn't in the sentence about its decision, but in that about its reply. */
function looksSame(a: Event, b: Event): boolean {
  if (a.type === 'AppendAccepted' && b.type === a.type) return isSameEvent(a, { ...b, matchIndex: a.matchIndex });
  return (isSwitch(a) && isSwitch(b)) || isSameEvent(a, b);
}

/** Whether the event is a command that replaces or restores a rule. The command alone is no difference. */
const isSwitch = (event: Event) =>
  event.type === 'CommandPerformed' && (event.command.type === 'bug' || event.command.type === 'rule');

/** Returns a run's event and step at the difference. The event is null if the run's next step comes later. */
function sideOf({ place, next }: Run, event: Event | undefined, at: Tick): RunDifference['runs'][0] {
  const isNow = next.world !== place.world && next.world.now === at;
  return { event: (isNow && event) || null, step: (isNow ? next : place).world.step };
}
