// Where a bug has been found in real code, with the source that says so.
import { later, type Untranslated } from '../translations/translate.ts';

/** A claim that somebody made a mistake. The source must show this very mistake, not one with the same effect. */
export interface Sighting {
  /** Continues "Found in". */
  readonly where: Untranslated;
  readonly source: `https://${string}`;
}

/** The mistakes that a teaching assistant of MIT's course saw again and again. */
export const IN_STUDENTS_GUIDE: Sighting = {
  where: later`student solutions`,
  source: 'https://thesquareplanet.com/blog/students-guide-to-raft/',
};

/** The Go solution of MIT's 2018 labs that this project started from. */
export const KVRAFTDB = 'https://github.com/yetingsky/KVRaftDB';

/** `lines`: a file and its lines, such as `raft/raft.go#L1-L9`. The link names a commit, so that the lines stay right. */
export function inKvRaftDb(lines: string): Sighting {
  return { where: later`KVRaftDB`, source: `${KVRAFTDB}/blob/0f65e3c337f9c90c0d5d8a92d6fbbe9be401e5c4/${lines}` };
}
