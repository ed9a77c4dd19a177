// For tests: plays runs step by step, and makes seeded ones whose faults strike during writes and elections.
import { type RandomInt, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, stepCursor } from '../../engine/timeline/timeline.ts';
import { performUserCommand } from '../../engine/timeline/userCommands.ts';
import { NEVER } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import type { Command } from '../../model/scenario/command.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { clerksOf, serversOf, type World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { isCandidate, leads, type ToldStep } from './storyFacts.fixture.ts';
import { carries } from './storyProbe.fixture.ts';
import { toldStep } from './toldStory.fixture.ts';

/** Returns the commands that a user gives now. */
type User = (world: World, draw: RandomInt) => readonly Command[];

export function play(text: string, seed: number, length: number, user: User = () => []) {
  const timeline = createTimeline(simulatedSource(read(text)));
  const steps: ToldStep[] = [];
  const commands: Command[] = [];
  for (let n = 0; n < length; n++) {
    const { world } = timeline.place;
    steps[world.step] = toldStep(timeline);
    if (commands.length === 0) commands.push(...user(world, seededRandomInt(`user ${seed}`, n)));
    const command = commands.shift();
    if (command) performUserCommand(timeline, command, world.now);
    else if (timeline.source.nextAt(world) !== NEVER) stepCursor(timeline);
  }
  return { text, timeline, steps };
}

const isWriting = (world: World): boolean =>
  serversOf(world)
    .filter(leads)
    .some(({ raft }) =>
      toArray(raft.log.entries).some(({ index, op }) => index > raft.commitIndex && op.type === 'put'),
    );

const isElecting = ({ bus }: World): boolean => bus.some(({ message }) => message.type.includes('Vote'));

const OPTIONS = [
  '',
  'read-index on',
  'network labrpc  read-index on',
  'prevote on  check-quorum on',
  'disk 5..30',
  'noop off',
  'network labrpc unreliable',
];

/** Returns a script's line with a request, a fault or a repair, or ''. */
function randomLine(world: World, draw: RandomInt): string {
  const pick = (what: string, options: readonly string[]) => options[draw(what, options.length || 1)] ?? '';
  const servers = serversOf(world);
  const ids = servers.map(({ id }) => id);
  const active = servers.filter((server) => leads(server) || isCandidate(server, false));
  const main =
    pick(
      'main',
      active.map(({ id }) => id),
    ) || 'n1';
  const rest = ids.filter((id) => id !== main);
  const other = pick('other', rest);
  const some = rest.filter((id) => id === other || draw(id, 3) > 0).join(', ');
  const loss = world.labrpc
    ? []
    : [`link ${some} ${pick('way', ['>', '<>'])} ${main} loss 100%`, `link ${main} > ${some}, c1 loss 100%`];
  if (draw('repair', 110) === 0)
    return `heal; restart down; resume all${world.labrpc ? '' : '; link all <> all loss 0%'}`;
  if (draw('fault', isWriting(world) || isElecting(world) ? 35 : 120) === 0)
    return pick('kind', [
      ...['crash', 'pause', 'disconnect'].flatMap((verb) => [`${verb} ${main}`, `${verb} ${other}`]),
      ...loss,
      `restart ${main}`,
      `cut ${some} > ${main}`,
      `cut ${main} > ${some}`,
      `cut ${pick('way', [`c1 > ${main}`, `${main} > c1`])}`,
      `partition ${main}, c1 | rest`,
      `timeout ${other}`,
      `transfer ${other}`,
      `drop next answer ${main} > c1`,
    ]);
  if (draw('members', 120) === 0) {
    const voters = servers.find(leads)?.raft.members.voters ?? [];
    const spares = ids.filter((id) => !voters.includes(id));
    return spares.length === 2 ? `replace ${voters.slice(-2).join(', ')} by ${spares.join(', ')}` : '';
  }
  const client = pick(
    'client',
    clerksOf(world)
      .filter(({ pending }) => !pending)
      .map(({ id }) => id),
  );
  if (!client || draw('request', 20) > 0) return '';
  return `call ${client} ${draw('read', 3) === 0 ? 'get x' : `put x ${world.step}`}`;
}

export function faultyRun(seed: number, length: number) {
  const text = `raft 1\nnodes ${3 + (seed % 3)}  spares ${2 * (seed % 2)}  clerks 2  snapshot 350  seed ${seed}  ${OPTIONS[seed % OPTIONS.length]}`;
  return play(text, seed, length, (world, draw) => {
    const line = randomLine(world, draw);
    return line ? read(`${text}\n${line}`).script.flatMap(({ action }) => actionCommands(action)) : [];
  });
}

/** What the runs must contain. Each test gets a step, and the world before it. */
const HAZARDS: Record<string, (step: ToldStep, before: World) => boolean> = {
  'a fault during a write': (step, before) => isFault(step) && isWriting(before),
  'a fault during an election': (step, before) => isFault(step) && isElecting(before),
  'a one-way cut': (step) => losses(step, 'cut').some(({ from, to }) => carries(step.world, to, from)),
  'total loss': (step) => losses(step, 'loss').some(({ from, to }) => !carries(step.world, from, to)),
  'a pause': ({ events }) => events.some(({ type }) => type === 'MessageHeld'),
  ReadIndex: ({ world, events }) =>
    Boolean(world.setup.readIndex) &&
    events.some((event) => event.type === 'OperationReturned' && event.operation.op.type === 'get'),
  'an election in joint consensus': ({ world }) =>
    serversOf(world).some((server) => isCandidate(server, false) && server.raft.members.outgoing),
  'a cut in the labs’ network': (step) => step.world.labrpc !== null && losses(step, 'cut').length > 0,
};

const isFault = ({ events }: ToldStep): boolean =>
  events.some(
    (event) =>
      event.type === 'CommandPerformed' && ['crash', 'pause', 'cut', 'disconnect'].includes(event.command.type),
  );

const losses = ({ events }: ToldStep, reason: string) =>
  events
    .filter((event) => event.type === 'MessageLost')
    .filter((event) => event.reason === reason)
    .map(({ envelope }) => envelope);

export const ALL_HAZARDS = Object.keys(HAZARDS);

export const findHazards = (steps: readonly ToldStep[]): string[] =>
  ALL_HAZARDS.filter((name) => steps.slice(1).some((step, i) => HAZARDS[name]!(step, steps[i]!.world)));
