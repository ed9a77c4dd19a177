// Which files and translated texts belong to each part of the page.
import type { Rolldown } from 'vite';
import { type Catalogue, splitAtPlaceholders } from '../../src/translations/catalogue.ts';
import type { PartId } from '../../src/ui/firstVisit/plan.ts';

/** The modules that start each part, by the ends of their paths. A part also has all that they import statically. */
export const PARTS: Readonly<Record<PartId, readonly string[]>> = {
  screen: ['store/saved/preferences.ts', 'actions/Keys.tsx', 'stage/Stage.tsx'],
  captions: ['captions/situation.ts'],
  learn: ['learn/Learn.tsx', 'logs/board/LogBoard.tsx'],
  engine: ['src/worker/thread.ts'],
  verdicts: ['stage/verdicts/Verdicts.tsx', 'logs/Decisions.tsx', 'announcer/RunAnnouncer.tsx'],
  answer: ['learn/AnswerPage.tsx', 'worker/clip.ts'],
  links: ['app/permalink.ts', 'ui/frame/PhonePanels.tsx'],
  visits: ['app/openAnswer.ts'],
  lessons: ['lessons/openLesson.ts'],
  embed: ['app/embed/embed.ts', 'embed/FullPageLink.tsx', 'workers/workersWithoutOrigin.ts'],
  play: [
    'timeline/Timeline.tsx',
    'tools/ClusterToolbar.tsx',
    'checks/RulesState.tsx',
    'stage/Caption.tsx',
    'story/TourButtons.tsx',
    'announcer/storyNews.ts',
    'stage/clients/RequestCell.tsx',
  ],
  details: ['inspector/Inspector.tsx', 'logs/Logs.tsx', 'logs/table/LogStrip.tsx'],
  wide: ['ui/frame/WidePanels.tsx'],
  job: ['stage/job/JobStage.tsx', 'mapreduce/WordTable.tsx'],
  figures: ['runFigures/RunFigures.tsx'],
  chart: ['chart/Chart.tsx', 'worker/tools.ts'],
};

export const PART_IDS = Object.keys(PARTS) as PartId[];

/**
 * Each file has these modules, and those of their imports that no earlier file has. With only one file for each part, a moment takes
 * about 30 % longer to open on a slow connection. e2e/loading/firstVisit.spec.ts fails if a module is missing here.
 */
export const SHARED_FILES: Readonly<Record<string, readonly string[]>> = {
  // What links share with the views. The engine runs a link while those are still on their way.
  common: [
    'icons/arrow-left.mjs',
    'icons/chevron-up.mjs',
    'model/drawing/history.ts',
    'model/kv/opTraits.ts',
    'model/network/message.ts',
    'model/raft/invariants.ts',
    'model/raft/quorum.ts',
    'model/scenario/breakpoint.ts',
    'model/scenario/commandTargets.ts',
    'model/scenario/oneClick.ts',
    'model/scenario/processes.ts',
    'model/scenario/shownPart.ts',
    'scenario/bounds.ts',
    'scenario/forStudents.ts',
    'ui/lessons/countedTry.ts',
    'ui/lessons/lesson.ts',
    'ui/lessons/outsideMove.ts',
    'ui/lessons/replay.ts',
    'ui/lessons/rewind.ts',
    'ui/store/saved/preferences.ts',
    'ui/store/saved/progress.ts',
    'ui/store/problem.ts',
    'ui/widgets/story/Notes.tsx',
  ],
  // With these modules in `learn`, Play's controls would wait for that.
  screen: [
    ...PARTS.screen,
    'icons/bug.mjs',
    'icons/check.mjs',
    'icons/chevron-down.mjs',
    'icons/pause.mjs',
    'icons/play.mjs',
    'icons/rotate-ccw.mjs',
    'browser/guest.ts', // in `play`, it would hold up the panels of a wide screen
    'captions/scriptCaption.ts',
    'figures/hiddenVerdicts.ts',
    'figures/sceneStart.ts',
    'lessons/deviceWords.ts',
    'model/raft/sameEntry.ts',
    'store/throttle.ts',
    'widgets/CaptionsEnded.tsx',
    'widgets/StageNotes.tsx',
  ],
  // Lessons and Play's controls both need these, but the first screen and a moment's picture don't.
  captions: PARTS.captions,
  learn: PARTS.learn,
  // Without the decisions in the logs, which need `learn`.
  verdicts: ['stage/verdicts/Verdicts.tsx', 'announcer/RunAnnouncer.tsx'],
  parse: ['src/scenario/parse.ts', 'src/scenario/sourceText.ts'],
  // What keeps the user's work comes with what opens it, so that no failed download leaves one without the other.
  permalink: [
    'app/permalink.ts',
    'app/work/keepWork.ts',
    'lessons/bookmark.ts',
    'learn/MeasurementOffer.tsx', // in a file of its own, it would come late and move the lesson's text
    'store/phoneDetails.ts',
    'store/storyPlace.ts',
  ],
  // These come last, so that a shared lesson doesn't load them for a module that they share with links.
  play: PARTS.play,
  details: PARTS.details,
};

/** A few files that compress well, in place of one for every set of views that share a module. */
export const CHUNK_GROUPS: Rolldown.CodeSplittingGroup[] = [
  { name: 'page', tags: ['$initial'] },
  ...Object.entries(SHARED_FILES).map(([name, ends]) => ({
    name,
    test: (id: string): boolean => ends.some((end) => id.endsWith(end)),
  })),
];

type Chunk = Pick<Rolldown.RenderedChunk, 'fileName' | 'imports' | 'moduleIds' | 'facadeModuleId'>;

/** Returns the chunks and all that they import statically, imported ones first. */
export function withImports<C extends Chunk>(roots: readonly C[], all: readonly C[], seen = new Set<C>()): C[] {
  return roots.flatMap((chunk) => {
    if (seen.has(chunk)) return [];
    seen.add(chunk);
    const imported = chunk.imports.flatMap((name) => all.find(({ fileName }) => fileName === name) ?? []);
    return [...withImports(imported, all, seen), chunk];
  });
}

export function chunksOfPart<C extends Chunk>(part: PartId, all: readonly C[]): C[] {
  const isRoot = (id: string | null): boolean => PARTS[part].some((end) => id?.endsWith(end));
  const roots = all.filter(({ moduleIds, facadeModuleId }) => [...moduleIds, facadeModuleId].some(isRoot));
  return withImports(roots, all);
}

/** A chunk's texts belong to the first part that has the chunk. A chart shows texts of scenarios, so it waits for all. */
export function ownersOfChunks<C extends Chunk>(all: readonly C[]): Map<C, PartId> {
  return new Map(
    PART_IDS.filter((part) => part !== 'chart')
      .reverse()
      .flatMap((part) => chunksOfPart(part, all).map((chunk) => [chunk, part] as const)),
  );
}

const TEMPLATE_MARKS = /[`{}$\\]/;

/** `count(n, 'entry', 'entries')` makes such a text without a template. */
const AMOUNT = /^\{n\}( [\w/-]+){1,3}$/;

/**
 * Returns the texts that this code may show. A catalogue lists a text under only one of its files, so the code is searched for the
 * pieces of each text. That is much faster than parsing it, and a text too many does no harm.
 */
export function textsInCode(code: string, catalogues: readonly Catalogue[]): Catalogue[string] {
  const unescaped = code.replace(/\\(?:u([\da-fA-F]{4})|x([\da-fA-F]{2})|(n)|(.))/gs, (_, long, short, n, other) =>
    n ? '\n' : (other ?? String.fromCharCode(Number.parseInt(long ?? short, 16))),
  );
  const pieces = new Set(['', ...unescaped.split(TEMPLATE_MARKS)]);
  const isThere = (words: string): boolean => words.split(TEMPLATE_MARKS).every((piece) => pieces.has(piece));
  const all = catalogues.flatMap((catalogue) => Object.values(catalogue).flatMap((texts) => Object.entries(texts)));
  return Object.fromEntries(
    all.filter(([english]) => AMOUNT.test(english) || splitAtPlaceholders(english).words.every(isThere)),
  );
}
