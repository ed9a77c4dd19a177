// The page's main areas (Learn, Play, ...). The top bar, the command palette, links and saved visits all use this table.
import { later, type Untranslated } from '../../translations/translate.ts';

interface Area {
  readonly id: string;
  readonly label: Untranslated;
  /** The area's entry in the command palette. */
  readonly command: Untranslated;
  readonly about: Untranslated;
  /** False if the area shows no run. The previous area's run then stays loaded. */
  readonly hasRun?: false;
}

/** The areas in top bar order. `about` describes an area in tooltips. */
export const PAGE_AREAS = [
  {
    id: 'learn',
    label: later`Learn [as area]`,
    command: later`Go to Learn`,
    about: later`Raft from the beginning, one idea at a time`,
  },
  {
    id: 'play',
    label: later`Play [as area]`,
    command: later`Go to Play`,
    about: later`A free cluster and many scenarios to break`,
  },
  {
    id: 'build',
    label: later`Build [as area]`,
    command: later`Go to Build`,
    about: later`Write Raft rule by rule, run MIT’s lab tests, or search for bugs`,
    hasRun: false,
  },
  {
    id: 'debug',
    label: later`Debug my Raft`,
    command: later`Go to Debug my Raft`,
    about: later`Open a recording of your own Raft`,
  },
] as const satisfies readonly Area[];

type ListedArea = (typeof PAGE_AREAS)[number];

/** The name of an area in the page's state, in links and in the browser's memory. `test` is the part of Build with `TEST_TABS`. */
export type AreaId = ListedArea['id'] | 'test';

export const AREA_IDS: readonly AreaId[] = [...PAGE_AREAS.map(({ id }) => id), 'test'];

/** Returns the area that the top bar marks while `open` is open. */
export const listedArea = (open: AreaId): ListedArea =>
  PAGE_AREAS.find(({ id }) => id === (open === 'test' ? 'build' : open)) ?? PAGE_AREAS[0];

export const areaHasRun = (area: AreaId): boolean => !('hasRun' in listedArea(area));

/** Whether an untrusted value, such as a word from a link, is an area's id. */
export const isArea = (word: unknown): word is AreaId => AREA_IDS.some((id) => id === word);

/** Build's tabs beside the exercises. `command` is the tab's entry in the command palette. */
export const TEST_TABS = [
  { id: 'labs', label: later`MIT’s lab tests`, command: later`Show MIT’s lab tests` },
  { id: 'search', label: later`Search for bugs`, command: later`Search for bugs` },
] as const;

export type TestTabId = (typeof TEST_TABS)[number]['id'];
