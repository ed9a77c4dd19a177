// Reads the source files that a trace names. A trace may come from anybody, so only the Go files of a lab can be reached.
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { type FoundLine, findLine, LARGEST_SOURCE, linesOfSource } from '../files/sourceLines.ts';
import type { CodePlace } from '../model/codePlace.ts';
import { explainedBy, isClue, type RecordingInfo } from '../model/recording.ts';

export interface SourceFile {
  readonly lines: readonly string[];
}

/** null: there is no such file. */
export type FindSource = (place: CodePlace) => FoundLine<SourceFile> | null;

interface Lab {
  /** What the names in a trace start from. */
  readonly root: string;
  /** No file outside of it is read. */
  readonly folder: string;
}

/** What a file or folder can't tell, because it's missing or closed to us, counts as nothing. */
function attempt<T>(ask: () => T): T | null {
  try {
    return ask();
  } catch {
    return null;
  }
}

const hasLabrpc = (folder: string) => attempt(() => statSync(join(folder, 'labrpc')).isDirectory()) === true;

/** The lab that a folder is in, or whose repository it is. Without labrpc, a folder with Go tests is a lab by itself. */
function labAround(start: string): Lab | null {
  for (let folder = start; ; folder = dirname(folder)) {
    const root = [folder, ...(folder === start ? [join(folder, 'src')] : [])].find(hasLabrpc);
    if (root) return { root, folder: root };
    if (folder === dirname(folder)) break;
  }
  const hasTests = (folder: string) => attempt(() => readdirSync(folder).some((name) => name.endsWith('_test.go')));
  const folder = [start, dirname(start)].find(hasTests);
  return folder ? { root: dirname(folder), folder } : null;
}

function read({ root, folder }: Lab, file: string): SourceFile | null {
  // Before the disk is asked: on Windows, a path can lead to another computer.
  if (!file.endsWith('.go') || file.split('/').some((part) => /^\.*$|[\\:]/.test(part))) return null;
  return attempt(() => {
    const path = realpathSync(join(root, file));
    const stats = statSync(path);
    const isAllowed = path.startsWith(realpathSync(folder) + sep) && path.endsWith('.go');
    const isSource = isAllowed && stats.isFile() && stats.size <= LARGEST_SOURCE;
    return isSource ? { lines: linesOfSource(readFileSync(path, 'utf8')) } : null;
  });
}

/** Looks in the labs around these folders. */
export function sourceIn(folders: readonly string[]): FindSource {
  return (place) => {
    const labs = folders.flatMap((folder) => labAround(resolve(folder)) ?? []);
    const files = labs.flatMap((lab) => read(lab, place.file) ?? []);
    return findLine(place, files);
  };
}

/** Looks around a trace, and where the user is. `npm run` has left that folder. */
export const sourceNear = (trace: string): FindSource => sourceIn([dirname(trace), process.env.INIT_CWD ?? '.']);

const withCallers = (place: CodePlace | null): CodePlace[] => (place ? [place, ...withCallers(place.from)] : []);

/** The text of each file that the findings of these runs point to, by the name that the trace gives it. */
export function sourcesOfFindings(runs: readonly RecordingInfo[], find: FindSource): Record<string, string> {
  const places = runs
    .flatMap(({ findings, explanation }) => [...findings, ...explainedBy(explanation)])
    .flatMap((reason) => [reason, ...(isClue(reason) ? [] : reason.later)])
    .flatMap(({ code }) => code.flatMap(({ place }) => withCallers(place)));
  const files = new Map(places.map((place) => [place.file, place]));
  return Object.fromEntries(
    [...files].flatMap(([file, place]) => {
      const found = find(place);
      return found ? [[file, found.source.lines.join('\n')]] : [];
    }),
  );
}
