// A server that the page adds to a run appears only from then on, and on the larger side of a split.
import { describe, expect, it } from 'vitest';
import { rand, randomInRange } from '../../engine/base/rand.ts';
import { leaderOf } from '../../model/raft/group.ts';
import type { Command } from '../../model/scenario/command.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { hasCuts, isCut, serversOf, type World } from '../../model/world.ts';
import { worldCaption } from '../../wording/captions/caption.ts';
import { eventLine } from '../../wording/line.ts';
import { earlierBlocks } from '../../wording/story/blocks.ts';
import { blockTexts, storyOfPage, wholeStory } from '../../wording/tests/toldStory.fixture.ts';
import { CLUSTER_MENU } from '../actions/clusterActions.ts';
import { ADD_SERVER_ACTION } from '../actions/memberActions.ts';
import { crashTool, healTool, partitionTool, type ToolbarTool, writeTool } from '../actions/tools.ts';
import { pictureSource } from '../figures/pictureSource.ts';
import { describePicture } from '../frame/describePicture.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { overviewFacts } from '../views/inspector/overviewFacts.ts';
import { partitionCommand } from '../views/stage/gestures/gestureCommands.ts';
import { layoutStage } from '../views/stage/layout/layoutStage.ts';

type Move = (world: World) => readonly Command[];

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const LAYOUT = layoutStage([{ group: MAIN_GROUP, ids: SERVERS }], ['c1'], { width: 964, height: 400 });
const MENU = CLUSTER_MENU.flatMap(({ actions }) => [...actions]);

const tool =
  (press: ToolbarTool): Move =>
  (world) => {
    const result = press(world, null);
    return 'commands' in result ? result.commands : [];
  };

const menu =
  (id: (typeof MENU)[number]['id']): Move =>
  (world) => {
    const offer = MENU.find((action) => action.id === id)?.offer(world);
    return offer && offer.unavailable === null ? [offer.command] : [];
  };

const SPLITS: Record<string, Move> = {
  'the tool': tool(partitionTool),
  'the menu': menu('split'),
  'cutting off the leader': menu('cut-leader'),
  'putting the leader in a minority': menu('leader-in-minority'),
  'a small lasso': () => [partitionCommand(LAYOUT, ['n4', 'n5'])],
  'a large lasso': () => [partitionCommand(LAYOUT, ['n2', 'n3', 'n4', 'c1'])],
};

async function openRun(setup = '', tick = 200) {
  const { session, state } = testSession();
  await session.load(read(`raft 1\n${setup}\ntimeout n1\n`), { cursor: { tick } });
  const world = () => state().world as World;
  /** The steps of the commands so far. */
  const steps: number[] = [];
  return {
    steps,
    session,
    state,
    world,
    servers: () => serversOf(world()).map(({ id }) => id),
    wait: (ms: number) => session.seek({ tick: state().shownAt + ms }),
    add: () => ADD_SERVER_ACTION.run(session, state()),
    async make(move: Move) {
      for (const command of move(world())) {
        await session.perform(command);
        steps.push(state().step);
      }
    },
    story: async () => wholeStory(await storyOfPage(session)),
    earlierEpisodes: async () => earlierBlocks(await storyOfPage(session), new Set(), Infinity).map(blockTexts),
  };
}

type Run = Awaited<ReturnType<typeof openRun>>;

/** Returns what the page says at a step. */
async function textsAt({ session, state, world, story }: Run, step: number) {
  await session.seek({ step });
  return {
    story: await story(),
    events: state()
      .events.filter((event) => event.step === step)
      .map(eventLine),
    picture: describePicture(pictureSource(state(), world(), null)),
    caption: worldCaption(world(), world().now),
    overview: overviewFacts(world()),
  };
}

describe('an added server', () => {
  const moves = [
    ...Object.values(SPLITS),
    ...MENU.map(({ id }) => menu(id)),
    ...[crashTool, healTool, writeTool].map(tool),
  ];

  it.each([1, 2, 3, 4, 5, 6])('leaves the past of a random run as it was, with seed %i', async (seed) => {
    const run = await openRun(`seed ${seed}  clerks ${1 + (seed % 2)}  spares ${seed % 3 === 0 ? 1 : 0}`);
    for (let i = 0; i < 5; i++) {
      await run.make(moves[randomInRange(rand(seed, 'move', i), 0, moves.length - 1)] as Move);
      await run.wait(200);
    }
    await run.make(tool(healTool));
    await run.wait(1500);
    await run.make(() => [{ type: 'pause', nodes: [{ kind: 'clerks' }] }]); // ends the last episode
    const steps = [...run.steps, run.state().step];
    const past = [];
    for (const step of steps) past.push(await textsAt(run, step));
    const episodes = await run.earlierEpisodes();

    for (let i = 0; i < 2; i++) {
      await run.add();
      await run.wait(300);
    }
    expect(run.servers()).toEqual([...SERVERS, 'n6', 'n7']);
    expect((await run.earlierEpisodes()).slice(0, episodes.length)).toEqual(episodes);
    for (const [i, step] of steps.entries()) expect(await textsAt(run, step)).toEqual(past[i]);
  });

  it.each(Object.entries(SPLITS))('is on the larger side of a split by %s', async (_, split) => {
    const run = await openRun();
    await run.make(split);
    await run.wait(1000);
    await run.add();
    await run.wait(300);
    const reached = SERVERS.filter((id) => !isCut(run.world(), id, 'n6'));
    expect(reached.length).toBeOneOf([3, 4]);
    const { members, commitIndex } = leaderOf(run.world(), MAIN_GROUP)?.raft ?? {};
    expect(members?.voters).toContain('n6');
    expect(commitIndex).toBe(members?.index);
  });

  it('stays in the picture when a new leader overwrites its entry, and can be added again', async () => {
    const run = await openRun();
    await run.make(tool(partitionTool));
    await run.add();
    await run.wait(1000);
    await run.make(tool(healTool));
    await run.wait(500);
    expect(serversOf(run.world()).flatMap(({ raft }) => raft.members.voters)).not.toContain('n6');
    expect(run.servers()).toEqual([...SERVERS, 'n6']);
    await run.add();
    expect(leaderOf(run.world(), MAIN_GROUP)?.raft.members.voters).toEqual([...SERVERS, 'n6']);
  });

  it('isn’t shown after a refusal or on a branch without it, and is the next one to be added', async () => {
    const run = await openRun('latency 10', 25);
    await run.add();
    expect(run.state().notices).toHaveLength(1);
    expect(run.servers()).toEqual(SERVERS);
    await run.wait(200);
    await run.add();
    expect(run.servers()).toEqual([...SERVERS, 'n6']);
    await run.session.seek({ tick: 100 });
    await run.make(tool(writeTool));
    await run.wait(300);
    expect(run.servers()).toEqual(SERVERS);
    await run.add();
    expect(run.servers()).toEqual([...SERVERS, 'n6']);
    expect(run.state().scenario.setup).toMatchObject({ spares: 1, hiddenSpares: 1 });
  });

  it('has no cut links until it is added, unlike a spare that isn’t hidden', async () => {
    const run = await openRun('spares 2  hidden-spares 1\ncut n1 <> n7');
    expect(run.servers()).toEqual([...SERVERS, 'n6']);
    expect(hasCuts(run.world())).toBe(false);
  });
});
