// For tests: judges the actions of a whole story, and the remarks beside them, by a run's raw events and its last world.
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import { clerksOf, type World } from '../../model/world.ts';
import type { StoryBlock } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import { idsIn, isAnswerTrue, type ToldStep } from './storyFacts.fixture.ts';

type Performed = EventOf<'CommandPerformed'>;

/** The sentence of one of these names every process that the command has acted on. */
const VERBS: Partial<Record<CommandType, RegExp>> = {
  call: / (sent|queued) /,
  start: / proposed /,
  crash: / crashed /,
  restart: / restarted /,
  pause: / paused /,
  resume: / resumed /,
  timeout: / time out/,
  disconnect: / disconnected /,
  connect: / reconnected /,
};

function tells(text: string, { command: { type }, nodes, line }: Performed): boolean {
  if (/^\d+ random faults/.test(text)) return line < 0;
  const actor = line === 0 ? 'You ' : line < 0 ? 'A random fault ' : 'The scenario ';
  if (!['call', 'workload', 'give-up'].includes(type) && !text.startsWith(actor)) return false;
  const targets = type === 'call' ? nodes.slice(0, 1) : nodes;
  const verb = VERBS[type];
  return !verb || (verb.test(text) && (text.includes(' others') || targets.every((id) => idsIn(text).includes(id))));
}

/** Returns the request or the entry that a command has made. */
export function opOf({ command, nodes, step }: Performed, steps: readonly ToldStep[]): Op | null {
  const { world, events } = steps[step] as ToldStep;
  if (command.type === 'start') return events.find((one) => one.type === 'EntryProposed')?.entry.op ?? null;
  const clerk = clerksOf(world).find(({ id }) => command.type === 'call' && id === nodes[0]);
  const called = events.find((one) => one.type === 'OperationCalled')?.operation.op;
  return (clerk && (called ?? clerk.queue.at(-1)?.op)) ?? null;
}

function isRemarkTrue(remark: string, ops: readonly Op[], world: World, below: readonly StoryRow[]): boolean {
  const results = ops.map((op) => toArray(world.operations).find((one) => isEqual(one.op, op))?.result);
  const waits = clerksOf(world).some(({ pending, queue }) =>
    ops.some(
      (op, i) =>
        !results[i] &&
        [pending, ...queue].some((one) => isEqual(one?.op, op) || (one === pending && pending?.reconfiguration)),
    ),
  );
  const areAnswered = ops.length > 0 && results.every(Boolean);
  if (remark === 'committed') {
    const committed = Object.values(world.ghost.groups).flatMap((group) => toArray(group.committed));
    return ops.every((op) => committed.some(({ entry }) => isEqual(entry.op, op)));
  }
  if (remark === 'no answer yet') return waits;
  if (remark === '') return !waits && !areAnswered;
  if (remark === 'answered below') return areAnswered && below.some(({ text }) => / again, and /.test(text));
  if (remark === 'all answered') return areAnswered && ops.length > 1;
  return ops.length === 1 && areAnswered && isAnswerTrue(remark, results[0]);
}

/** `blocks` tell the run up to the last of `steps`, and end with the current one. */
export function actionProblems(blocks: readonly StoryBlock[], steps: readonly ToldStep[], seen: Set<string>): string[] {
  const { world } = steps.at(-1) as ToldStep;
  const untold = steps.flatMap(({ events }) => events.filter((one) => one.type === 'CommandPerformed'));
  const problems: string[] = [];
  for (const [i, { actions, rows }] of blocks.entries())
    for (const { text, step, remark = '', key } of actions) {
      if (key === 'start') continue;
      const end = untold.findIndex((one) => one.step > (step ?? 0) || !tells(text, one));
      const own = untold.splice(0, end < 0 ? untold.length : end);
      const count = /(\d+) (?:random faults|writes|reads|requests)/.exec(text)?.[1];
      if (own.length === 0 || (count && Number(count) !== own.length)) problems.push(`false “${text}”`);
      if (rows.length === 0 && remark === '' && !/^\d+ random/.test(text)) problems.push(`nothing follows “${text}”`);
      if (i === blocks.length - 1) continue;
      const ops = own.flatMap((one) => opOf(one, steps) ?? []);
      const below = blocks.slice(i + 1).flatMap((one) => one.rows);
      if (!isRemarkTrue(remark, ops, world, below)) problems.push(`false “${text} [${remark}]”`);
      seen.add(remark);
    }
  return [...problems, ...untold.map(({ command, step }) => `missing ${command.type} of step ${step}`)];
}
