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
  /** The top bar names the area only while it's open. The search and Build lead to it. */
  readonly isUnlisted?: true;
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
    about: later`Write Raft yourself, rule by rule`,
    hasRun: false,
  },
  {
    id: 'debug',
    label: later`Debug my Raft`,
    command: later`Go to Debug my Raft`,
    about: later`Open a recording of your own Raft`,
  },
  {
    id: 'test',
    label: later`Find bugs`,
    command: later`Go to Find bugs`,
    about: later`Run MIT’s lab tests, or search for a run that goes wrong`,
    hasRun: false,
    isUnlisted: true,
  },
] as const satisfies readonly Area[];

/** The name of an area in the page's state, in links and in the browser's memory. */
export type AreaId = (typeof PAGE_AREAS)[number]['id'];

/** The areas that the top bar names while `open` is open. */
export const listedAreas = (open: AreaId): readonly (typeof PAGE_AREAS)[number][] =>
  PAGE_AREAS.filter((one) => one.id === open || !('isUnlisted' in one));

export const areaHasRun = (area: AreaId): boolean => !PAGE_AREAS.some((one) => one.id === area && 'hasRun' in one);

/** Whether an untrusted value, such as a word from a link, is an area's id. */
export const isArea = (word: unknown): word is AreaId => PAGE_AREAS.some(({ id }) => id === word);

/** The tabs of the Find bugs area. `command` is the tab's entry in the command palette. */
export const TEST_TABS = [
  { id: 'labs', label: later`MIT’s lab tests`, command: later`Show MIT’s lab tests` },
  { id: 'search', label: later`Search for bugs`, command: later`Search for bugs` },
] as const;

export type TestTabId = (typeof TEST_TABS)[number]['id'];
