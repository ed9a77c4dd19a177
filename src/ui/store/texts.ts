// The history of a scenario's text in Play, as the page's state holds it. `script/textHistory.ts` changes it.
import type { SharedMoment } from './sharedMoment.ts';

/** A run and the moment shown, to which Undo or Redo returns. */
export interface RunPlace {
  readonly step: number;
  readonly shownAt: number;
  readonly preset: string | null;
  readonly shared: SharedMoment | null;
  /** The run's text. It isn't that of the version if the version has an error, or had no time to run. */
  readonly text: string;
}

export interface TextVersion {
  readonly text: string;
  /** Where Redo arrives. */
  readonly reached?: RunPlace | undefined;
  /** Where Undo arrives: the place at which the next version was made. */
  readonly left?: RunPlace | undefined;
  /** For a typed version, the cursor's offsets in the previous text and in this one. */
  readonly cursor?: { readonly before: number; readonly after: number } | undefined;
}

export interface TextHistory {
  /** Changes when another scenario is opened. */
  readonly id: number;
  /** Oldest first. Empty until the first change, because the run's text takes the parser, which a first visit doesn't load. */
  readonly versions: readonly TextVersion[];
  /** The version that the editor shows, and that the run follows. */
  readonly index: number;
  /** A change of this group joins the newest version, as the letters of one line do. */
  readonly group: string | null;
  /** The text as it was last typed, until an action removes one of its lines. The draft or a backup has all its lines. */
  readonly typed: string | null;
  /** The checksums of the versions' runs for which a question was shown, latest last. Its words follow the edits. */
  readonly askedRuns: readonly string[];
}

/** A version of the text that is given to the run. */
export interface TextEdit {
  readonly text: string;
  readonly isUndo: boolean;
}

export const NO_TEXTS: TextHistory = { id: 0, versions: [], index: 0, group: null, typed: null, askedRuns: [] };

/** Returns the history that replaces `old` when another scenario is opened. */
export const nextHistory = (old: TextHistory, start: Partial<TextHistory> = {}): TextHistory => ({
  ...NO_TEXTS,
  ...start,
  id: old.id + 1,
});

export const currentVersion = ({ versions, index }: TextHistory): TextVersion | undefined => versions[index];
