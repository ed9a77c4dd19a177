// A scene: what the picture of a lesson or an answer draws.
import {
  columnsOfParts,
  HIDDEN_FEATURES,
  type HiddenFeature,
  SHOWN_FIGURES,
  type ShownColumn,
  type ShownFigure,
  type ShownPart,
  viewsOfParts,
} from '../../model/scenario/shownPart.ts';
import type { MentionTarget } from './mentions.ts';

/** Whether the picture has the ring of servers, and the logs. With `neither`, the scene's figures fill it. */
export type LessonLayout = 'servers' | 'logs' | 'both' | 'neither';

export interface LessonSceneSpec {
  readonly shown: LessonLayout;
  readonly hides: readonly HiddenFeature[];
  /** Absent if there are none. */
  readonly figures?: readonly ShownFigure[];
  /** The logs show these in place of each server's data. Absent if there are none. */
  readonly columns?: readonly ShownColumn[];
  /** The logs show each request's number. */
  readonly showsRequests?: true;
  /** The run's story stands beside the text. */
  readonly showsStory?: true;
  /** The servers, terms and entries that the stop's text and choices mention. */
  readonly named: readonly MentionTarget[];
  /** The text has no `show` line. */
  readonly isGuess?: true;
}

export const hasServers = ({ shown }: LessonSceneSpec): boolean => shown === 'servers' || shown === 'both';
export const hasLogs = ({ shown }: LessonSceneSpec): boolean => shown === 'logs' || shown === 'both';

/** Returns the scene of a `show` line. */
export function sceneOfParts(parts: readonly ShownPart[], named: readonly MentionTarget[]): LessonSceneSpec {
  const has = (part: ShownPart): boolean => parts.includes(part);
  const figures = SHOWN_FIGURES.filter(has);
  const columns = columnsOfParts(parts);
  const { servers, logs } = viewsOfParts(parts);
  return {
    shown: servers ? (logs ? 'both' : 'servers') : logs ? 'logs' : 'neither',
    hides: HIDDEN_FEATURES.filter((part) => !has(part)),
    named,
    ...(figures.length > 0 && { figures }),
    ...(columns.length > 0 && { columns }),
    ...(columns.includes('requests') && { showsRequests: true }),
    ...(has('story') && { showsStory: true }),
  };
}

/** Messages fly between stops, whatever the stops show. */
export const withMessages = (scene: LessonSceneSpec): LessonSceneSpec => ({
  ...scene,
  hides: scene.hides.filter((what) => what !== 'messages'),
});
