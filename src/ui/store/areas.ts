// The areas of the page: what people come for. The one table that the top bar, the palette, links and the next visit go by.

interface Area {
  readonly id: string;
  readonly label: string;
  readonly about: string;
  /** False: it shows no run, and the one of the area before stays loaded. */
  readonly hasRun?: false;
}

/** In the order of the top bar. `about`: what one finds there, for the palette and tooltips. */
export const AREAS = [
  { id: 'learn', label: 'Learn', about: 'Raft from the beginning, one idea at a time' },
  { id: 'play', label: 'Play', about: 'A free cluster and many scenarios to break' },
  { id: 'build', label: 'Build', about: 'Write Raft yourself, rule by rule', hasRun: false },
  { id: 'debug', label: 'Debug my Raft', about: 'Open a recording of your own Raft' },
  { id: 'test', label: 'Find bugs', about: 'Run MIT’s lab tests, or search for a run that goes wrong', hasRun: false },
] as const satisfies readonly Area[];

/** The name of an area in the page's state, in links and in the browser's memory. */
export type AreaId = (typeof AREAS)[number]['id'];

/** Whether it shows a run of its own. */
export const hasRun = (area: AreaId): boolean => !AREAS.some((one) => one.id === area && 'hasRun' in one);

/** Whether a word, from a link say, names an area. */
export const isArea = (word: unknown): word is AreaId => AREAS.some(({ id }) => id === word);

/** What the area Find bugs shows. `command`: what the palette calls it. */
export const TEST_TABS = [
  { id: 'labs', label: 'MIT’s lab tests', command: 'Show MIT’s lab tests' },
  { id: 'search', label: 'Search for bugs', command: 'Search for bugs' },
] as const;

export type TestTabId = (typeof TEST_TABS)[number]['id'];
