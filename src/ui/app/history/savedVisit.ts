// The format in which a browser tab saves its run, so that Back, Forward and reload can restore the run.

import * as v from 'valibot';
import type { StepIndex } from '../../../model/base/ids.ts';
import { tryParseJson } from '../../../model/base/tryParseJson.ts';
import type { BranchState } from '../../session/restore.ts';
import { AREA_IDS, type AreaId, TEST_TABS } from '../../store/areas.ts';
import { readSaved } from '../../store/saved/saved.ts';
import { objectOrEmpty, SAVED_VERSION } from '../../store/saved/savedFormat.ts';
import {
  isUnsaved,
  readBrowserStorage,
  STORAGE_KEYS,
  type StorageKey,
  storedVisitKeys,
  writeMemoryOnly,
  writeStorage,
} from '../../store/saved/storage.ts';
import type { SharedMoment } from '../../store/sharedMoment.ts';
import type { PageState } from '../../store/store.ts';
import { SavedSharedMoment } from './savedTexts.ts';

/** A file's name, and its bytes in base64. */
export interface KeptFile {
  readonly name: string;
  readonly bytes: string;
}

/** The saved page state of one browser history entry. */
export interface Visit {
  readonly area: AreaId;
  readonly testTab: PageState['testTab'];
  /** True if the lesson editor was open. It reopens with the current draft. */
  readonly isPreview: boolean;
  /** The moment as a link; null for a recording, whose file can't be saved. */
  readonly link: string | null;
  /** The id of the question whose answer the run was opened from. */
  readonly question?: string | undefined;
  /** The logs of a real cluster, if they are small. */
  readonly logs?: readonly KeptFile[] | undefined;
  /** The step shown in a recording, or the step from which the simulator continued it. */
  readonly recordedStep: StepIndex | null;
  /** All branches of the run, and how far each has got. Null if the link has all of the run. */
  readonly futures: BranchState | null;
  readonly shared?: SharedMoment | undefined;
  /** The history of the scenario's text, from `packTexts`. */
  readonly texts?: string | undefined;
}

const Head = { headStep: v.number(), headTick: v.number() };

/** The stored key for a branch's user commands is `hands`. The engine validates the commands. */
const SavedBranch = v.pipe(
  v.looseObject({ ...Head, id: v.number(), hands: v.array(v.looseObject({})) }),
  v.transform(({ hands, ...branch }) => ({ ...branch, userCommands: hands })),
);

const SavedFutures = v.pipe(
  v.looseObject({ ...Head, branch: v.number(), branches: v.array(SavedBranch) }),
  v.transform((futures) => futures as unknown as BranchState),
);

const toSaved = (futures: BranchState): object => ({
  ...futures,
  branches: futures.branches.map(({ userCommands, ...branch }) => ({ ...branch, hands: userCommands })),
});

/** Only `link` must be valid. Every other field falls back to a default. */
const SavedVisit = v.object({
  link: v.nullable(v.string()),
  area: v.fallback(v.picklist(AREA_IDS), 'play'),
  testTab: v.fallback(v.picklist(TEST_TABS.map(({ id }) => id)), TEST_TABS[0].id),
  isPreview: v.fallback(v.boolean(), false),
  question: v.fallback(v.optional(v.string()), undefined),
  logs: v.fallback(
    v.optional(v.array(v.object({ name: v.string(), bytes: v.pipe(v.string(), v.base64()) }))),
    undefined,
  ),
  recordedStep: v.fallback(v.nullable(v.number()), null),
  futures: v.fallback(v.nullable(SavedFutures), null),
  shared: v.fallback(v.optional(SavedSharedMoment), undefined),
  texts: v.fallback(v.optional(v.string()), undefined),
});

/** Returns the saved visit, or null if it is missing or damaged. */
export function readVisit(slot: StorageKey): Visit | null {
  const read = v.safeParse(SavedVisit, readSaved(slot));
  return read.success ? read.output : null;
}

/** If the storage is full, the other visits lose their histories of texts, oldest first, and then this one does. */
export function writeVisit(slot: StorageKey, visit: Visit | null): void {
  const text =
    visit && JSON.stringify({ version: SAVED_VERSION, ...visit, futures: visit.futures && toSaved(visit.futures) });
  writeStorage(slot, text);
  if (!isUnsaved(slot)) return;
  for (const other of storedVisitKeys()) {
    if (other.key === slot.key || !dropTexts(other)) continue;
    writeStorage(slot, text);
    if (!isUnsaved(slot)) return;
  }
  dropTexts(slot);
  if (isUnsaved(slot)) markAsOld(slot);
  writeMemoryOnly(slot, text); // Back still finds the run and its history, until a reload.
}

/** Notes in the stored visit that a later state didn't fit. The note takes the room of `testTab`, which has a default. */
function markAsOld(slot: StorageKey): void {
  const { testTab: _, ...old } = objectOrEmpty(tryParseJson(readBrowserStorage(slot) ?? '{}'));
  writeStorage(slot, JSON.stringify({ ...old, isOld: true }));
}

/** Whether the run went on after it was last stored here. */
export const isOldVisit = (slot: StorageKey): boolean => readSaved(slot).isOld === true;

/** Stores a visit without its history of texts. Returns whether it had one. */
function dropTexts(slot: StorageKey): boolean {
  const { texts, ...run } = readSaved(slot);
  if (texts !== undefined) writeStorage(slot, JSON.stringify(run));
  return texts !== undefined;
}

/** Reads the single run that the first release saved, if it was saved for this URL fragment. */
export const firstReleaseVisit = (hash: string): Visit | null =>
  readSaved(STORAGE_KEYS.firstRun).hash === hash ? readVisit(STORAGE_KEYS.firstRun) : null;
