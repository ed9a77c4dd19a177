// Requests that lead nowhere: those that a server never answers, those that it sends for ever, and operations that never return.

import type { Clue } from '../../model/clue.ts';
import type { Replies } from '../../model/clueFacts.ts';
import type { Stacks } from '../../model/codePlace.ts';
import type { NodeId, StepIndex } from '../../model/ids.ts';
import type { RecordedMessage, RecordedOperation, RecordedStep } from '../import/recording.ts';
import { textOfValue } from '../import/values.ts';
import { pointerOfMessage } from '../replay/pointers.ts';
import { cause, groupsOf, LONG, OFTEN, sending, symptom, WINDOW } from './clue.ts';
import type { Course, Mark } from './course.ts';
import { handlerOf, pointerTo, waiterOf } from './goroutines.ts';

/** What clients and services have asked up to the failure. */
export interface Calls {
  readonly requests: readonly RecordedMessage[];
  readonly operations: readonly (Mark & {
    readonly operation: RecordedOperation;
    readonly requests: RecordedMessage[];
  })[];
  readonly end: Mark;
}

export function callsIn(steps: readonly RecordedStep[], end: Mark): Calls {
  const requests: RecordedMessage[] = [];
  const operations = new Map<RecordedOperation, Calls['operations'][number]>();
  for (let step = 1; step <= end.step; step++) {
    const told = steps[step - 1] as RecordedStep;
    if (told.kind === 'began')
      operations.set(told.operation, { step, at: told.at, operation: told.operation, requests: [] });
    if (told.kind !== 'sent' || !told.message.service || told.message.answers) continue;
    const { operation } = told.message.service;
    requests.push(told.message);
    if (operation) operations.get(operation)?.requests.push(told.message);
  }
  return { requests, operations: [...operations.values()], end };
}

const isUnanswered = ({ arrivedAt, answer, isOneWay }: RecordedMessage, end: Mark) =>
  !isOneWay && answer === null && arrivedAt !== null && end.at - arrivedAt >= LONG;

function noAnswer(request: RecordedMessage, end: Mark, stacks: Stacks | undefined): Clue {
  const { to: node, from: sender, name } = request;
  const mark = { step: request.arrivedStep ?? end.step, at: request.arrivedAt ?? end.at };
  const handler = handlerOf(stacks, node, name);
  const facts = { code: 'no-answer', node, request: name, sender, span: end.at - mark.at } as const;
  if (!handler) return symptom({ ...facts, handler: null }, mark, [node, sender]);
  const make = handler.waits === 'lock' ? symptom : cause;
  return make({ ...facts, handler: waiterOf(handler) }, mark, [node, sender], [pointerTo(handler, mark)]);
}

/** The first server that has stopped answering Raft's requests. */
export function silentServer({ requests, connected, end }: Course, stacks: Stacks | undefined): Clue[] {
  const isOwed = ({ to, arrivedStep }: RecordedMessage) =>
    connected.some(({ id, booted }) => id === to && booted.step < (arrivedStep ?? 0));
  const first = requests.find((request) => isUnanswered(request, end) && isOwed(request));
  return first && requests.some(({ answer }) => answer) ? [noAnswer(first, end, stacks)] : [];
}

/** Most fields of a reply are empty. Those that tell why a request failed are kept even so. */
function fieldsOf({ answer }: RecordedMessage): Replies['fields'] {
  if (!answer) return null;
  return Object.entries(answer.service?.is ?? {})
    .filter(([name, value]) => /err|status/i.test(name) || value === true)
    .map(([name, value]) => [name, value === '' ? '""' : textOfValue(value)] as const);
}

/** Followers say "wrong leader" all the time, so the other replies come first. */
function repliesTo(requests: readonly RecordedMessage[]): { replies: Replies[]; telling: RecordedMessage | null } {
  const rank = (request: RecordedMessage) => {
    const fields = fieldsOf(request);
    if (!fields) return 2;
    return fields.some(([name, value]) => /err|status/i.test(name) && !/^""$|^ok$|leader/i.test(value))
      ? -1
      : Number(/leader/i.test(fields.join()));
  };
  const kinds = groupsOf(requests, (request) => JSON.stringify(fieldsOf(request))).sort(
    ([a], [b]) => rank(a) - rank(b),
  );
  const replies = kinds.slice(0, OFTEN).map((same) => ({ fields: fieldsOf(same[0]), count: same.length }));
  return { replies, telling: kinds[0]?.at(-1)?.answer ?? null };
}

function errorLine(reply: RecordedMessage | null) {
  const field = Object.keys(reply?.places ?? {}).find((name) => /err|status/i.test(name));
  const isSet = field !== undefined && reply?.service?.is[field] !== '';
  return reply && pointerOfMessage(reply, isSet ? field : undefined);
}

/** Whether a server has been running from a step to the end. */
function runsSince(courses: readonly Course[], id: NodeId, step: StepIndex): boolean {
  const server = courses.find(({ servers }) => servers.has(id))?.servers.get(id);
  return server?.isUp === true && server.booted.step < step;
}

const controllersIn = (courses: readonly Course[]) =>
  new Set(courses.flatMap(({ group }) => (group.serves === 'controller' ? group.servers : [])));

/** The oldest of the operations that have been under way for long. */
export function neverReturned(
  { operations, end }: Calls,
  stacks: Stacks | undefined,
  courses: readonly Course[],
): Clue[] {
  const open = operations.filter(
    ({ operation, at }) => (operation.end?.step ?? Infinity) > end.step && end.at - at >= LONG,
  );
  const [first] = open;
  if (!first) return [];
  const { operation, requests } = first;
  const { client, is } = operation;
  const last = requests.at(-1);
  const recent = requests.filter(({ sentAt }) => sentAt >= (last?.sentAt ?? 0) - WINDOW);
  // After each failure, a client of a sharded store asks for the configuration.
  const controllers = controllersIn(courses);
  const toGroups = recent.filter(({ to }) => !controllers.has(to));
  const { replies, telling } = repliesTo(toGroups.length > 0 ? toGroups : recent);
  const facts = {
    code: 'never-returned',
    count: open.length,
    client,
    type: typeof is.type === 'string' ? is.type : '',
    key: typeof is.key === 'string' ? is.key : null,
    span: end.at - first.at,
    quiet: end.at - (last?.sentAt ?? first.at),
    replies,
  } as const;
  const own = facts.quiet >= LONG ? stacks?.goroutines.find(({ node }) => node === client) : undefined;
  const code = [
    errorLine(telling),
    own ? pointerTo(own, first) : telling?.answers && pointerOfMessage(telling.answers),
  ];

  const held = open
    .map((one) => one.requests.at(-1))
    .find((one) => one && isUnanswered(one, end) && runsSince(courses, one.to, one.arrivedStep ?? 0));
  const nodes = telling ? [client, telling.from] : [client];
  return [...(held ? [noAnswer(held, end, stacks)] : []), symptom(facts, first, nodes, code)];
}

/** A server sends the same request of its service again and again, up to the end. It's normal to poll the controller. */
export function endlessCalls({ requests, end }: Calls, courses: readonly Course[]): Clue[] {
  const polled = controllersIn(courses);
  const own = requests.filter(({ from, to, sentStep }) => runsSince(courses, from, sentStep) && !polled.has(to));
  const loops = groupsOf(own, ({ from, name, service }) => `${from} ${name} ${JSON.stringify(service?.is)}`).filter(
    (same) => same.length >= 10 && same[0].sentAt <= end.at - 2 * LONG && (same.at(-1)?.sentAt ?? 0) >= end.at - LONG,
  );
  const [same] = loops.sort(([a], [b]) => a.sentStep - b.sentStep);
  if (!same) return [];
  const [first] = same;
  const { replies, telling } = repliesTo(same.filter(({ sentAt }) => sentAt >= end.at - WINDOW));
  const { from: node, name: request, sentAt } = first;
  const facts = { code: 'calls-again', node, request, times: same.length, span: end.at - sentAt, replies } as const;
  return [
    (telling ? cause : symptom)(facts, sending(first), [node, first.to], [errorLine(telling), pointerOfMessage(first)]),
  ];
}
