// The link that a lecturer gives to students, and the version of a lesson that their homework files name.

import { ENGINE_VERSION } from '../model/base/version.ts';
import { withoutLinesByHand } from '../model/scenario/byHand.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE, isForStudents } from '../scenario/forStudents.ts';
import { scenarioSourceText } from '../scenario/sourceText.ts';
import { type Link, linkSource, revisionOf } from './link.ts';

/** Builds a link that opens a lesson at its first stop. It omits the author's commands and view, so it reveals no answers. */
export function firstStopLink(scenario: Scenario, preset: string | null = null): Link {
  const source = linkSource(withoutLinesByHand(scenario), preset);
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

/** Identifies a version of a lesson. Users' commands, indentation, empty lines and lines with only a comment don't count. */
export function lessonRevision(scenario: Scenario): string {
  return textRevision(scenarioSourceText(withoutLinesByHand(scenario)));
}

/** The `lessonRevision` of a text without users' commands. */
export function textRevision(text: string): string {
  const lines = text.split('\n').map((line) => line.trim());
  return revisionOf(lines.filter((line) => line !== '' && !line.startsWith('#')).join('\n'));
}

/** The comment that a migrated lesson ends with. It names both revisions, so that it stops counting after an edit. */
const FORMER_REVISION = /\n# raft-playground: revision ([\w-]{4}) was ([\w-]{4})$/m;

const withoutByHand = (text: string): string => text.split(/^\s*by\s+hand\b/im)[0] ?? text;

/** Marks the text of a migrated lesson with the revision that it had as `former`. */
export function withFormerRevision(text: string, former: string): string {
  const now = textRevision(withoutByHand(text));
  const before = textRevision(withoutByHand(former));
  return now === before ? text : `${text.trimEnd()}\n# raft-playground: revision ${now} was ${before}\n`;
}

/** Returns the revision that a lesson had before its migration, or null if it hasn't been migrated. */
export function formerRevision(scenario: Scenario): string | null {
  const [, now, before] = FORMER_REVISION.exec(scenario.source ?? '') ?? [];
  return before !== undefined && now === lessonRevision(scenario) ? before : null;
}
