// The values that a picture of a run is drawn from. Its description reads the same ones.
import type { GroupId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { MissingData } from '../../model/recordedRun.ts';
import type { LessonStop } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import type { LessonSceneSpec } from '../lessons/sceneSpec.ts';
import { selectCheckedKey } from '../store/checkedKey.ts';
import { selectGroupInFocus, selectLessonGroup } from '../store/groupInFocus.ts';
import { selectKeepsSessions } from '../store/keepsSessions.ts';
import { type ReplacedEntries, selectReplacedEntries } from '../store/replacedEntries.ts';
import {
  selectIsLesson,
  selectIsRecording,
  selectIsStepMarked,
  selectLessonFocus,
  selectMissingData,
} from '../store/selectors.ts';
import { type SkippedEntries, selectSkippedEntries } from '../store/skippedEntries.ts';
import type { PageState, Selection } from '../store/store.ts';

export interface PictureSource {
  readonly world: World;
  readonly events: readonly Event[];
  readonly shownAt: number;
  /** Null for Play's picture, which hides nothing, and has whole stores. */
  readonly scene: LessonSceneSpec | null;
  /** What a lesson's stop highlights. */
  readonly about: LessonStop['about'];
  readonly selection: Selection | null;
  readonly checkedKey: string | null;
  /** The group of a sharded store whose logs are shown. */
  readonly group: GroupId | null;
  readonly isPlaying: boolean;
  readonly isStepMarked?: boolean;
  readonly isLesson: boolean;
  readonly isRecording: boolean;
  readonly missing: readonly MissingData[];
  readonly keepsSessions: boolean;
  readonly replaced: ReplacedEntries | undefined;
  readonly skipped?: SkippedEntries;
}

export function pictureSource(state: PageState, world: World, scene: LessonSceneSpec | null): PictureSource {
  return {
    world,
    scene,
    checkedKey: selectCheckedKey(state),
    events: state.events,
    shownAt: state.shownAt,
    about: scene && selectLessonFocus(state),
    selection: state.selection,
    group: scene ? selectLessonGroup(state) : selectGroupInFocus(state),
    isPlaying: state.playing,
    isStepMarked: scene === null && selectIsStepMarked(state),
    isLesson: selectIsLesson(state),
    isRecording: selectIsRecording(state),
    missing: selectMissingData(state),
    keepsSessions: selectKeepsSessions(state),
    replaced: selectReplacedEntries(state),
    skipped: selectSkippedEntries(state),
  };
}
