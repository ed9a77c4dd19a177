// For tests and the benchmark: a seeded user presses Play's four tools, and watches at the default speed. Real time is counted in
// frames, so the result is the same on every machine.
import { seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import type { World } from '../../model/world.ts';
import { crashTool, healTool, partitionTool, writeTool } from '../actions/tools.ts';
import type { PageState } from '../store/store.ts';
import { pageOf, read } from './page.fixture.ts';
import { advancePlayhead } from './player.ts';

export const FRAME_MS = 20;

export type PlayedFrame = PageState & { readonly world: World };
type Pace = (state: PageState) => number;
type Page = ReturnType<typeof pageOf>;

export function openPage(text: string): Page {
  const scenario = read(`raft 1\n${text}`);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  return page;
}

/** Plays from one virtual time to another. */
export function* playFrames(page: Page, from: number, until: number, pace: Pace): Generator<PlayedFrame> {
  for (let shownAt = from; shownAt < until;) {
    if (shownAt >= page.state().nextAt)
      page.ask({ type: 'seek', cursor: { tick: Math.floor(shownAt) }, budgetMs: 10_000 });
    const frame = { ...page.state(), shownAt, playing: true } as PlayedFrame;
    yield frame;
    shownAt = advancePlayhead({ ...frame, speed: frame.speed * pace(frame) }, FRAME_MS).shownAt;
  }
  page.ask({ type: 'seek', cursor: { tick: until }, budgetMs: 10_000 });
}

const TOOLS = [writeTool, writeTool, writeTool, crashTool, partitionTool, healTool, healTool];
const PRESSES = 20;

/** The presses are 100 to 500 virtual ms apart, so a seed gives the same run at every pace. */
export function* freePlay(seed: number, pace: Pace, options = ''): Generator<PlayedFrame> {
  const page = openPage(`clerks 2  snapshot 350  seed ${seed}  ${options}`);
  let tick = 0;
  for (let press = 0; press <= PRESSES; press++) {
    const draw = seededRandomInt(`free play ${seed}`, press);
    const offers = TOOLS.map((tool) => tool(page.state().world as World, null)).filter((one) => 'commands' in one);
    const commands = press === 0 ? [] : (offers[draw('tool', offers.length)]?.commands ?? []);
    for (const command of commands) page.ask({ type: 'perform', command, tick });
    const until = tick + 100 + draw('wait', 401);
    yield* playFrames(page, tick, until, pace);
    tick = until;
  }
}
