// How many of the texts in Play's caption stand long enough to be read.
import { FRAME_MS, freePlay, type PlayedFrame } from '../src/ui/session/freePlay.fixture.ts';
import { createPlayPace } from '../src/ui/session/playPace.ts';
import { stageCaption } from '../src/wording/captions/stageCaption.ts';
import { currentBlock } from '../src/wording/story/blocks.ts';
import type { Benchmark } from './row.ts';

const SEEDS = 50;
/** Five words a second. */
const MS_PER_WORD = 200;

const PARTS = ['headline', 'reason', 'action', 'line', 'step'] as const;

interface Text {
  readonly part: (typeof PARTS)[number];
  readonly text: string;
}
type Shown = Text & { ms: number };

function textsOf({ world, milestones, shownAt, story, episodes }: PlayedFrame): Text[] {
  const { title, detail } = stageCaption({ world, milestones, at: Math.floor(shownAt), isPaused: false });
  const block = story && currentBlock({ story, episodes, lastEpisode: null, world, notes: [] });
  const rows = block ? [...block.actions, ...block.rows] : [];
  const textsOfKind = (wanted: string): string[] => rows.flatMap(({ kind, text }) => (kind === wanted ? text : []));
  const texts = {
    headline: [title],
    reason: [detail],
    action: textsOfKind('action'),
    line: textsOfKind('line'),
    step: textsOfKind('step'),
  };
  return PARTS.flatMap((part) => texts[part].filter(Boolean).map((text) => ({ part, text })));
}

/** Any change of a word begins a new text, which must be read whole. */
function shownIn(seed: number): Shown[] {
  const all = new Set<Shown>();
  let standing: Shown[] = [];
  let world: PlayedFrame['world'] | undefined;
  for (const frame of freePlay(seed, createPlayPace())) {
    const before = standing;
    // During playback, only a step changes a text.
    if (frame.world !== world)
      standing = textsOf(frame).map(
        (one) => before.find(({ part, text }) => part === one.part && text === one.text) ?? { ...one, ms: 0 },
      );
    world = frame.world;
    for (const one of new Set(standing)) {
      one.ms += FRAME_MS;
      all.add(one);
    }
  }
  return [...all];
}

const readablePercent = (shown: readonly Shown[]): number =>
  (100 * shown.filter(({ text, ms }) => ms >= MS_PER_WORD * text.split(/\s+/).length).length) / shown.length;

export const readable: Benchmark = {
  name: 'texts of the caption in free play that stand long enough to be read',
  budget: 80,
  unit: '%',
  isGain: true,
  async run() {
    const shown = Array.from({ length: SEEDS }, (_, i) => shownIn(i + 1)).flat();
    const parts = PARTS.map((part) => {
      const own = shown.filter((one) => one.part === part);
      return `${readablePercent(own).toFixed(0)} % of ${own.length} ${part}s`;
    });
    return { value: readablePercent(shown), detail: parts.join(', ') };
  },
};
