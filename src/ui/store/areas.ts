// The areas of the page: what people come for. The one table that the top bar, the palette, links and the next visit go by.
import { later, type Untranslated } from '../../translations/translate.ts';

interface Area {
  readonly id: string;
  readonly label: Untranslated;
  /** What the palette calls it. */
  readonly command: Untranslated;
  readonly about: Untranslated;
  /** False: it shows no run, and the one of the area before stays loaded. */
  readonly hasRun?: false;
}

/** In the order of the top bar. `about`: what one finds there, for the palette and tooltips. */
export const AREAS = [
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
  },
] as const satisfies readonly Area[];

/** The name of an area in the page's state, in links and in the browser's memory. */
export type AreaId = (typeof AREAS)[number]['id'];

/** Whether it shows a run of its own. */
export const hasRun = (area: AreaId): boolean => !AREAS.some((one) => one.id === area && 'hasRun' in one);

/** Whether a word, from a link say, names an area. */
export const isArea = (word: unknown): word is AreaId => AREAS.some(({ id }) => id === word);

/** What the area Find bugs shows. `command`: what the palette calls it. */
export const TEST_TABS = [
  { id: 'labs', label: later`MIT’s lab tests`, command: later`Show MIT’s lab tests` },
  { id: 'search', label: later`Search for bugs`, command: later`Search for bugs` },
] as const;

export type TestTabId = (typeof TEST_TABS)[number]['id'];
