// How many of Play's captions stand long enough to be read.
import { FRAME_MS, freePlay } from '../src/ui/session/freePlay.fixture.ts';
import { createRequestPace } from '../src/ui/session/requestPace.ts';
import { pausedCaption } from '../src/wording/captions/pausedCaption.ts';
import { playingCaption } from '../src/wording/captions/playingCaption.ts';
import type { Benchmark } from './row.ts';

const SEEDS = 50;
/** Five words a second. */
const MS_PER_WORD = 200;

/** Any change of a word begins a new caption, which must be read whole. Only a countdown doesn't. */
function readablePercent(captionOf: typeof playingCaption, createPace: typeof createRequestPace): number {
  const shown: { readonly text: string; ms: number }[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    for (const { world, milestones, shownAt } of freePlay(seed, createPace())) {
      const { title, detail, steps = [] } = captionOf(world, milestones, Math.floor(shownAt));
      const text = [title, detail, ...steps.map((step) => step.text)].join(' ').replace(/\d+ ms/g, '0 ms');
      const last = shown.at(-1);
      if (last?.text === text) last.ms += FRAME_MS;
      else shown.push({ text, ms: FRAME_MS });
    }
  }
  const readable = shown.filter(({ text, ms }) => ms >= MS_PER_WORD * text.trim().split(/\s+/).length);
  return (100 * readable.length) / shown.length;
}

export const readable: Benchmark = {
  name: 'captions in free play that stand long enough to be read',
  budget: 80,
  unit: '%',
  isGain: true,
  run: async () => ({
    value: readablePercent(playingCaption, createRequestPace),
    detail: `${readablePercent(pausedCaption, () => () => 1).toFixed(1)} % with the full text at a constant speed`,
  }),
};
