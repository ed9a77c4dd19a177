// For tests: judges the actions of a whole story, and the remarks beside them, by a run's raw events and its last world.
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { EventOf } from '../../model/event.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { Envelope } from '../../model/network/message.ts';
import type { CommandType } from '../../model/scenario/command.ts';
import { clerksOf, hasActiveWorkload, linkRule, type World } from '../../model/world.ts';
import type { StoryBlock } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import { idsIn, isAnswerTrue, type ToldStep } from './storyFacts.fixture.ts';

/** A command that has hit a message has its `envelope`, and the step of the hit. */
type Performed = EventOf<'CommandPerformed'> & { readonly envelope?: Envelope };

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

function tells(text: string, { command: { type }, nodes, line, envelope }: Performed): boolean {
  if (/^\d+ random faults/.test(text)) return line < 0;
  const actor = line === 0 ? 'You ' : line < 0 ? 'A random fault ' : 'The scenario ';
  if (!['call', 'workload', 'give-up'].includes(type) && !text.startsWith(actor)) return false;
  if (envelope) return new RegExp(` ${envelope.from}’s .* to ${envelope.to}\\b`).test(text);
  if (['drop', 'delay', 'duplicate', 'deliver'].includes(type)) return text.includes(' chose to ');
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

/** Whether a command for links has left each of them as it was, or one for a workload has found none to stop. */
export function changesNothing({ command, nodes, step, at }: Performed, steps: readonly ToldStep[]): boolean {
  const before = steps[step - 1]!.world;
  if (command.type === 'workload')
    return !command.load && !clerksOf(before).some((clerk) => nodes.includes(clerk.id) && hasActiveWorkload(clerk, at));
  const ids = before.nodes.map(({ id }) => id);
  const network = ({ link, links, unplugged }: World) =>
    ids.map((from) => [
      unplugged.includes(from),
      ids.filter((to) => to !== from).map((to) => linkRule({ link, links }, from, to)),
    ]);
  return (
    /^(heal|mend|cut|(dis)?connect|partition|link)$/.test(command.type) &&
    isEqual(network(before), network(steps[step]!.world))
  );
}

/** Returns the commands that must be told as actions, in their order. */
function dueActions(steps: readonly ToldStep[]): Performed[] {
  const events = steps.flatMap((step) => step.events);
  return events
    .filter((event) => event.type === 'CommandPerformed')
    .filter((event) => !changesNothing(event, steps))
    .map((event) => {
      const hit =
        'message' in event.command &&
        events.find((other) => 'envelope' in other && other.cause?.step === event.step && other.cause.n === event.n);
      return hit && 'envelope' in hit ? { ...event, step: hit.step, n: hit.n, envelope: hit.envelope } : event;
    })
    .sort((a, b) => a.step - b.step || a.n - b.n);
}

const ANSWER = /got its answer| again, and \w+ answered|^(“.*”: )?Answer /;
const COUNTED_ANSWERS = /got (\d+|their) answers/;

/** Whether one of the rows gives the answer to a request. With `mayCount`, a line that counts answers will do. */
export function hasAnswer(rows: readonly StoryRow[], op: Op, world: World, mayCount: boolean): boolean {
  const { returnedStep, clerk = '' } = toArray(world.operations).find((operation) => isEqual(operation.op, op)) ?? {};
  return rows.some(
    ({ text, step }) =>
      step &&
      returnedStep &&
      (ANSWER.test(text)
        ? step === returnedStep
        : mayCount && COUNTED_ANSWERS.test(text) && text.includes(clerk) && step >= returnedStep),
  );
}

/** An answer stands once: in the remark, in the action's own `rows`, or in those `below` a later action. */
function isRemarkTrue(
  remark: string,
  ops: readonly Op[],
  world: World,
  rows: readonly StoryRow[],
  below: readonly StoryRow[] | null,
): boolean {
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
  const answered = results.filter(Boolean).length;
  if (remark === 'no answer yet') return waits && answered === 0;
  const withLine = ops.filter((op) => hasAnswer([...rows, ...(below ?? [])], op, world, true)).length;
  if (remark.endsWith(' below') && withLine === 0) return false;
  if (/(see|answered) below$/.test(remark) && withLine < answered) return false;
  const [, here, later] =
    /^(?:(\d+) answered here|all answered), (\d+) (?:of them )?below$/.exec(remark)?.map(Number) ?? [];
  if (later) {
    const inLaterBlocks = ops.filter((op) => hasAnswer(below ?? [], op, world, false)).length;
    return areAnswered && (!here || here + later === ops.length) && inLaterBlocks <= later && later <= withLine;
  }
  if (/^\d+ of /.test(remark))
    return waits && answered > 0 && remark.startsWith(`${answered} of ${ops.length} answered`);
  if (remark === '') return areAnswered ? ops.every((op) => hasAnswer(rows, op, world, true)) : !waits || !below;
  if (remark === 'answered below') return areAnswered;
  if (ops.every((op) => hasAnswer([...rows, ...(below ?? [])], op, world, false))) return false;
  if (remark === 'all answered') return areAnswered && ops.length > 1;
  return ops.length === 1 && areAnswered && isAnswerTrue(remark, results[0]);
}

type Section = { readonly actions: StoryRow[]; readonly rows: StoryRow[] };

/** Divides an opened series into its episodes, whose actions stand among its rows. */
function sections({ actions, rows }: StoryBlock): Section[] {
  if (rows[0]?.kind !== 'action') return [{ actions: [...actions], rows: [...rows] }];
  const all: Section[] = [];
  for (const [i, row] of rows.entries()) {
    if (row.kind === 'action' && rows[i - 1]?.kind !== 'action') all.push({ actions: [], rows: [] });
    all.at(-1)?.[row.kind === 'action' ? 'actions' : 'rows'].push(row);
  }
  return all;
}

/** `story` has the blocks of the run up to the last of `steps`, and ends with the current one. */
export function actionProblems(story: readonly StoryBlock[], steps: readonly ToldStep[], seen: Set<string>): string[] {
  const { world } = steps.at(-1) as ToldStep;
  const untold = dueActions(steps);
  const blocks = story.flatMap(sections);
  const answers = blocks.flatMap(({ rows }) => rows).filter(({ text }) => ANSWER.test(text));
  const problems = answers
    .filter((row) => answers.find(({ step }) => step === row.step) !== row)
    .map(({ text }) => `twice “${text}”`);
  for (const [i, { actions, rows }] of blocks.entries())
    for (const { text, step, remark = '', key } of actions) {
      if (key === 'start') continue;
      const end = untold.findIndex((due, n) => due.step > (step ?? 0) || !tells(text, due) || (n > 0 && due.envelope));
      const own = untold.splice(0, end < 0 ? untold.length : end);
      const count = /(\d+) (?:random faults|writes|reads|requests)/.exec(text)?.[1];
      if (own.length === 0 || (count && Number(count) !== own.length)) problems.push(`false “${text}”`);
      // A hit is itself what has followed its command.
      if (rows.length === 0 && remark === '' && !own[0]?.envelope && !/^\d+ random/.test(text))
        problems.push(`nothing follows “${text}”`);
      const ops = own.flatMap((one) => opOf(one, steps) ?? []);
      // The current block has no remarks, and nothing below it.
      const below = i === blocks.length - 1 ? null : blocks.slice(i + 1).flatMap((one) => one.rows);
      if (!isRemarkTrue(remark, ops, world, rows, below)) problems.push(`false “${text} [${remark}]”`);
      seen.add(remark);
    }
  return [...problems, ...untold.map(({ command, step }) => `missing ${command.type} of step ${step}`)];
}
