// What the picture of a lesson or an answer can draw. A `show` line lists these parts.

/** Drawings of the whole run, which can stand alone or beside the servers and logs. */
export const SHOWN_FIGURES = ['roles', 'timeline', 'history'] as const;
export type ShownFigure = (typeof SHOWN_FIGURES)[number];

/** The variables of Figure 2 that a picture can show beside the logs. `disk` is the term and the vote on a server's disk. */
export const SHOWN_VARIABLES = ['votedFor', 'commitIndex', 'lastApplied', 'nextIndex', 'matchIndex', 'disk'] as const;
export type ShownVariable = (typeof SHOWN_VARIABLES)[number];

/** Details of the servers and logs, which a lesson can hide until it has explained them. */
export const HIDDEN_FEATURES = ['terms', 'timers', 'clients', 'messages'] as const;
export type HiddenFeature = (typeof HIDDEN_FEATURES)[number];

export const SHOWN_PARTS = [
  'servers',
  'logs',
  ...HIDDEN_FEATURES,
  'requests',
  ...SHOWN_FIGURES,
  ...SHOWN_VARIABLES,
  'story',
  'plain',
] as const;
export type ShownPart = (typeof SHOWN_PARTS)[number];

/** A part that has a column beside the logs, in place of each server's data. */
export type ShownColumn = ShownVariable | 'requests';
const SHOWN_COLUMNS: readonly ShownColumn[] = [...SHOWN_VARIABLES, 'requests'];

/** The columns that are drawn. A phone has room for two, or for `disk`, and all screens show the same. */
export function columnsOfParts(parts: readonly ShownPart[]): readonly ShownColumn[] {
  const asked = SHOWN_COLUMNS.filter((column) => parts.includes(column));
  return asked[0] === 'disk' ? ['disk'] : asked.filter((column) => column !== 'disk').slice(0, 2);
}

/** Which of the ring and the logs are drawn. A detail brings the view that draws it, such as the ring for `clients`. */
export function viewsOfParts(parts: readonly ShownPart[]): { readonly servers: boolean; readonly logs: boolean } {
  const has = (part: ShownPart): boolean => parts.includes(part);
  const logs = has('logs') || SHOWN_COLUMNS.some(has);
  return { logs, servers: has('servers') || has('clients') || has('timers') || (!logs && !SHOWN_FIGURES.some(has)) };
}

/** A part that the picture leaves out: the columns `drawn` take its room, or no view that is shown can draw it. */
export type LeftOutPart =
  | { readonly code: 'no-room'; readonly part: ShownColumn; readonly drawn: readonly ShownColumn[] }
  | { readonly code: 'no-view'; readonly part: HiddenFeature };

export function leftOutParts(parts: readonly ShownPart[]): readonly LeftOutPart[] {
  const has = (part: ShownPart): boolean => parts.includes(part);
  const drawn = columnsOfParts(parts);
  const { servers, logs } = viewsOfParts(parts);
  const viewless: readonly HiddenFeature[] =
    servers || logs ? [] : has('roles') || has('timeline') ? ['messages'] : ['terms', 'messages'];
  return [
    ...SHOWN_COLUMNS.filter((part) => has(part) && !drawn.includes(part)).map(
      (part): LeftOutPart => ({ code: 'no-room', part, drawn }),
    ),
    ...viewless.filter(has).map((part): LeftOutPart => ({ code: 'no-view', part })),
  ];
}
