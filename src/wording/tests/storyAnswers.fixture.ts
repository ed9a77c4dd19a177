// For tests: plays a user's actions, and finds the answers that the story tells too early. What an answer needed comes
// from a run without that action, and where it's told from the rows' English.
import { seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, seek } from '../../engine/timeline/timeline.ts';
import { performUserCommand } from '../../engine/timeline/userCommands.ts';
import { nextStepAt, step } from '../../engine/world/step.ts';
import { toArray } from '../../model/base/list.ts';
import type { ClientOp } from '../../model/kv/kv.ts';
import { isAnswered, isSameRequest } from '../../model/kv/requestTrail.ts';
import type { Command } from '../../model/scenario/command.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { clerksOf, serversOf, type World } from '../../model/world.ts';
import { crashTool, healTool, partitionTool, writeTool } from '../../ui/actions/tools.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { currentBlock, earlierBlocks } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import { hasAnswer } from './storyActions.fixture.ts';
import { leads } from './storyFacts.fixture.ts';
import { sourceOf } from './toldStory.fixture.ts';

const PATIENCE_MS = 2000;

type Move = { waitMs: number; commands: (world: World) => readonly Command[] };
type Run = ReturnType<typeof playMoves>;

function playMoves(setup: string, moves: readonly Move[]) {
  const timeline = createTimeline(simulatedSource(read(`raft 1\n${setup}`)));
  const actions: { step: number; before: World; command: Command; op: ClientOp | undefined }[] = [];
  seek(timeline, { tick: setup.includes('shards') ? 1200 : 300 });
  // A last action shrinks the block before it, which then gets its remarks.
  const last = { waitMs: PATIENCE_MS, commands: () => commandsOf(setup, 'pause n1') };
  for (const { waitMs, commands } of [...moves, last]) {
    seek(timeline, { tick: timeline.tick + waitMs });
    for (const command of commands(timeline.place.world)) {
      const before = timeline.place.world;
      if (performUserCommand(timeline, command, timeline.tick)) continue;
      const { world } = timeline.place;
      const clerk = clerksOf(world).find((node) => command.type === 'call' && !before.nodes.includes(node));
      const op = clerk && (clerk.queue.at(-1) ?? toArray(world.operations).findLast((o) => o.clerk === clerk.id))?.op;
      actions.push({ step: world.step, before, command, op });
    }
  }
  return { source: sourceOf(timeline), actions };
}

const commandsOf = (setup: string, line: string) =>
  read(`raft 1\n${setup.split('\n')[0]}\n${line}`).script.flatMap(({ action }) => actionCommands(action));

const TOOLS = { W: writeTool, C: crashTool, P: partitionTool, H: healTool };

/** Returns all sequences of presses, such as "CCWWP", with a letter for each tool. */
export const pressSequences = (length: number): string[] =>
  length === 0 ? [''] : pressSequences(length - 1).flatMap((start) => Object.keys(TOOLS).map((tool) => start + tool));

export function pressedRun(setup: string, presses: string, waitMs: number): Run {
  const moves = [...presses].map((letter) => ({
    waitMs,
    commands(world: World) {
      const result = TOOLS[letter as keyof typeof TOOLS](world, null);
      return 'commands' in result ? result.commands : [];
    },
  }));
  return playMoves(`${setup}\ntimeout n1`, moves);
}

const SETUPS = [
  'nodes 3',
  'nodes 5 read-index on',
  'shards 4 groups 2\ncall c3 join 100',
  'nodes 3 follower-reads on',
  'nodes 3 lease-reads on latency 30',
  'nodes 3 network labrpc',
  'nodes 3 disk 5..30 retry 1000',
  'shards 4 groups 2',
];

export function mixedRun(seed: number): Run {
  const setup = `clerks 3 seed ${seed} ${SETUPS[seed % SETUPS.length]}`;
  const repair = 'heal; restart down; resume all';
  const moves = Array.from({ length: 12 }, (_, n) => {
    const draw = seededRandomInt(`answers ${seed}`, n);
    const pick = <T>(what: string, options: readonly T[]) => options[draw(what, options.length)]!;
    function line(world: World) {
      const servers = serversOf(world);
      const server = pick('server', [...servers, ...servers.filter(leads)]).id;
      const client = pick('client', ['c1', 'c1', 'c2']);
      const rare = world.setup.shards > 0 ? 'join 101' : `get x via ${server}`;
      if (draw('request', 2) === 0) return `call ${client} ${pick('op', [`put x ${n}`, `put y ${n}`, 'get x', rare])}`;
      const target = pick('target', [server, server, 'followers', client]);
      const slow = ['disk servers 5000', 'disk servers 1; sync servers'];
      return pick('action', [
        `pause ${target}`,
        `pause ${server}`,
        `crash ${target}`,
        `disconnect ${target}`,
        repair,
        repair,
        pick('slow', slow),
      ]);
    }
    return {
      waitMs: pick('wait', [0, 5, 20, 60, 60, 120, 400]),
      commands: (world: World) => commandsOf(setup, n === 11 ? repair : line(world)),
    };
  });
  return playMoves(setup, moves);
}

function comesByItself(op: ClientOp, start: World): boolean {
  let world = start;
  while (!isAnswered(world, op) && nextStepAt(world) <= start.now + PATIENCE_MS) world = step(world).world;
  return isAnswered(world, op);
}

/** Reads the story shrunk and opened. `needy` counts the answers that needed a later action. */
export function judgeAnswers({ source, actions }: Run): { problems: string[]; needy: number } {
  const { world } = source;
  const answers = toArray(world.operations)
    .map(({ op, result, returnedStep }) => ({
      op,
      result,
      end: returnedStep!,
      call: actions.find((action) => action.op && isSameRequest(op, action.op))!,
    }))
    .filter(({ result, call }) => result && call)
    .map(({ op, call, end }) => ({
      op,
      call,
      // That is the last action before which the answer wasn't yet sure to come.
      needed: actions.findLast(
        (action) => action.step > call.step && action.step < end && !comesByItself(op, action.before),
      ),
    }));
  const shrunk = earlierBlocks(source, new Set(), Infinity);
  const opened = earlierBlocks(source, new Set(shrunk.map((block) => block.step)), Infinity);
  const problems: string[] = [];
  for (const blocks of [shrunk, opened]) {
    // An opened series repeats its actions among its rows.
    const rows = [...blocks, currentBlock(source)].flatMap((block) =>
      block.rows[0]?.kind === 'action' ? block.rows : [...block.actions, ...block.rows],
    );
    const rowOfAction = (at: number) => rows.findIndex((row) => row.kind === 'action' && row.step! >= at);
    const lastPlaces = new Map<string, number>();
    for (const [own, { remark }] of rows.entries()) {
      if (!remark?.endsWith(' below')) continue;
      const next = rows.findIndex((row, i) => i > own && row.kind === 'action');
      const sent = answers.filter(({ call }) => rowOfAction(call.step) === own);
      const below = sent.filter(({ op }) => hasAnswer(rows.slice(next), op, world, true)).length;
      if (below < Number(/(\d+) (?:of them )?below/.exec(remark)?.[1] ?? 1)) problems.push(`false “${remark}”`);
    }
    for (const { op, call, needed } of answers) {
      const name = `${op.clientId}’s request of step ${call.step}`;
      const own = rowOfAction(call.step);
      const line = rows.findIndex((row, i) => i > own && hasAnswer([row], op, world, false));
      const counted = rows.findIndex((row, i) => i > own && hasAnswer([row], op, world, true));
      if (counted < 0 && /(see|answered) below$/.test(rows[own]!.remark ?? ''))
        problems.push(`${name} isn’t answered below`);
      const exact = givesAnswer(rows[own]!) ? own : line;
      const place = exact < 0 ? counted : exact;
      if (needed && place < rowOfAction(needed.step))
        problems.push(`${name} is answered above the ${needed.command.type} of step ${needed.step}`);
      // "All answered" only sums up the answers that have their own lines.
      const told = Math.max(exact, line);
      if (told < 0) continue;
      if (told < (lastPlaces.get(op.clientId) ?? 0)) problems.push(`${name} is answered above an earlier one`);
      lastPlaces.set(op.clientId, told);
    }
  }
  return { problems, needy: answers.filter(({ needed }) => needed).length };
}

const givesAnswer = ({ remark }: StoryRow) => Boolean(remark) && !remark!.endsWith(' below');
