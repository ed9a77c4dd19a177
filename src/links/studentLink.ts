// The link that a lecturer gives to students, and the version of a lesson that their homework files name.

import { ENGINE_VERSION } from '../model/base/version.ts';
import { withoutLinesByHand } from '../model/scenario/byHand.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE, isForStudents } from '../scenario/forStudents.ts';
import { scenarioSourceText, withoutComments } from '../scenario/sourceText.ts';
import { type Link, linkSource, revisionOf } from './link.ts';

/** Builds a link that opens a lesson at its first stop. It omits the author's commands, comments and view. */
export function firstStopLink(scenario: Scenario, preset: string | null = null): Link {
  const source = linkSource(withoutLinesByHand(withoutAuthorsComments(scenario)), preset);
  return {
    engine: ENGINE_VERSION,
    ...source,
    // A built-in lesson has the same links, whether or not it was opened for a lecture.
    ...(source.text.trim() === FOR_LECTURE_LINE && { text: '' }),
    cursor: null,
    stop: 1,
    view: { tab: null, speed: null, selection: null },
    fingerprint: null,
  };
}

/** Like `firstStopLink`, but the page doesn't offer the lesson's text, and ends with Hand in. */
export function studentLink(scenario: Scenario, preset: string | null = null): Link {
  const link = firstStopLink(scenario, preset);
  if (isForStudents(scenario)) return link;
  return { ...link, text: `${link.text.trimEnd()}\n${FOR_STUDENTS_LINE}\n`.trimStart() };
}

/** A lesson's revision today, and the one that files and tries from before engine 10 name. */
interface Revisions {
  readonly now: string;
  readonly former: string;
}

/** The mark of a lesson whose text was rewritten. It names both revisions, so that it stops counting after an edit. */
const REVISION_MARKS = /^# raft-playground: revision ([\w-]{4}) was ([\w-]{4})$/gm;

/** The mark of a rewritten lesson that runs as its original did, and so keeps that revision until it's edited. */
const KEPT_REVISION_MARKS = /^# raft-playground: revision ([\w-]{4}) is ([\w-]{4})$/gm;

/** They cost two parses, and the page asks for them at every stop. */
const knownRevisions = new WeakMap<Scenario, Revisions>();

function findRevisions(scenario: Scenario): Revisions {
  const known = knownRevisions.get(scenario);
  if (known) return known;
  const text = scenarioSourceText(withoutLinesByHand(scenario));
  const findMarked = (marks: RegExp, revision: string): string | undefined =>
    [...text.matchAll(marks)].findLast(([, named]) => named === revision)?.[2];
  const written = textRevision(withoutComments(text));
  const kept = findMarked(KEPT_REVISION_MARKS, written);
  const now = kept ?? written;
  const revisions = { now, former: findMarked(REVISION_MARKS, now) ?? kept ?? textRevision(text) };
  knownRevisions.set(scenario, revisions);
  return revisions;
}

/** Identifies a version of a lesson. Users' commands, indentation, empty lines and comments don't count. */
export const lessonRevision = (scenario: Scenario): string => findRevisions(scenario).now;

/** Returns the lesson's revision before engine 10. That was of the text as written, with the comments after its commands. */
export const formerRevision = (scenario: Scenario): string => findRevisions(scenario).former;

/** Returns the checksum of a text without indentation, empty lines and lines that begin with `#`. */
export function textRevision(text: string): string {
  const lines = text.split('\n').map((line) => line.trim());
  return revisionOf(lines.filter((line) => line !== '' && !line.startsWith('#')).join('\n'));
}

/** Gives a rewritten lesson the `formerRevision` of its original. */
export function withFormerRevision(lesson: Scenario, former: string): Scenario {
  if (formerRevision(lesson) === former) return lesson;
  const mark = `# raft-playground: revision ${lessonRevision(lesson)} was ${former}`;
  return { ...lesson, source: `${lesson.source?.trimEnd()}\n${mark}\n` };
}

/** Returns the text of a rewritten lesson, with the mark that gives it the revision of its original. */
export const withKeptRevision = (lesson: Scenario, revision: string): string =>
  `${lesson.source?.trimEnd()}\n# raft-playground: revision ${lessonRevision(lesson)} is ${revision}\n`;

/** Returns a lesson as its readers get it. It's the same homework. */
export function withoutAuthorsComments(lesson: Scenario): Scenario {
  if (lesson.source === undefined) return lesson;
  const source = withoutComments(lesson.source);
  return source === lesson.source ? lesson : withFormerRevision({ ...lesson, source }, formerRevision(lesson));
}
