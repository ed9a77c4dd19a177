// Runs a shared link in the shell, up to the moment that the page would show.

import { loadJobBook } from '../../content/books/books.ts';
import { measurementWithText } from '../../content/presets/measurements.ts';
import type { Question } from '../../content/questions/question.ts';
import { findQuestion } from '../../content/questions/questions.ts';
import { scenarioOfClip } from '../../content/questions/runs.ts';
import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { findClip } from '../../engine/trials/findClip.ts';
import { runTrial, type TrialOptions } from '../../engine/trials/trial.ts';
import { printable } from '../../files/printable.ts';
import { DEFAULT_LINK_VIEW, decodeLink, type Link, linkSource } from '../../links/link.ts';
import { LINKED_TEXTS } from '../../links/linkedTexts.ts';
import { findLinkMismatch } from '../../links/linkMoment.ts';
import { upgradeLink } from '../../links/linkTarget.ts';
import { migrateLink } from '../../links/migration.ts';
import { questionIdOfLink } from '../../links/questionLink.ts';
import { decodeSheetLink } from '../../links/sheetLink.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import type { Sheet } from '../../model/drawing/sheet.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { type LinkProblem, mayBeNewer } from '../../model/problems/linkProblem.ts';
import { clipResult } from '../../model/scenario/clip.ts';
import type { Cursor, Scenario } from '../../model/scenario/scenario.ts';
import { withoutCaptions } from '../../scenario/withoutStops.ts';
import { t } from '../../translations/translate.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { goneStopTexts, linkMismatchText, linkProblemText } from '../../wording/problems/linkProblem.ts';
import { sentences } from '../../wording/text/richText.ts';
import { UsageError } from '../shell/program.ts';
import { type HeadlessResult, runHeadless } from './headless.ts';

export function linkUsageError(problem: LinkProblem): UsageError {
  const text = linkProblemText(problem, 'Check that the link is complete, or update Raft Playground.');
  return new UsageError(printable(mayBeNewer(problem) ? text : `${text} In a shell, put a link in single quotes.`));
}

function sheetRefusal(sheet: Sheet): UsageError {
  const open = 'To see it, give the link to "raft-playground open".';
  const known = sheet.kind === 'chart' && measurementWithText(sheet.scenario.source);
  if (!known) return new UsageError(`This link opens a page of drawn logs, not a run. ${open}`);
  const command = `raft-playground scenario ${known.id} --seeds 1..${sheet.runs ?? known.runs}`;
  return new UsageError(`This link opens a chart, not a run. ${open} For its figures, run "${command}".`);
}

/** Decodes a link and upgrades it to the current version. Throws a UsageError if the link can't be opened. */
export function readLinkArgument(word: string): Link {
  const named = decodeSheetLink(word);
  if (named) throw named.ok ? sheetRefusal(named.sheet) : linkUsageError(named.error);
  const decoded = decodeLink(word);
  if (!decoded.ok) throw linkUsageError(decoded.error);
  const target = upgradeLink(decoded.link, LINKED_TEXTS);
  if (!target.ok) throw linkUsageError(target.error);
  if (target.isStopGone) {
    const { title, detail } = goneStopTexts();
    process.stderr.write(`${title}. ${detail}\n`);
  }
  return migrateLink(target.link);
}

/** Like `readLinkArgument`, but a question's link becomes the link to the moment that answers it. */
export async function readRunLink(word: string): Promise<Link> {
  const id = questionIdOfLink(word);
  if (id === null) return readLinkArgument(word);
  const { clip, answer } = knownQuestion(id);
  if (!clip) throw new UsageError(sentences(t`No run shows the answer to this question.`, t(answer)));
  const scenario = scenarioOfClip(clip, BUG_TEXTS);
  const { step, at: tick } = clipResult(findClip(scenario, clip, await loadJobBook(scenario.setup)));
  const link = { engine: ENGINE_VERSION, view: DEFAULT_LINK_VIEW, fingerprint: null };
  return { ...link, ...linkSource(withoutCaptions(scenario), null), cursor: { step, tick } };
}

/** Throws a UsageError if no question has the id that a link names. */
export function knownQuestion(id: string): Question {
  const question = findQuestion(id);
  if (!question) throw linkUsageError({ code: 'unknown-question', id });
  return question;
}

/** Returns the step that a link points to, or null if the scenario should run to its end. */
function cursorOf({ cursor, stop }: Link, scenario: Scenario, data: JobData | undefined): Cursor | null {
  if (stop === undefined) return cursor && { step: cursor.step };
  const steps = [0, ...runTrial(scenario, { until: null, data }).stops.map(({ step }) => step)];
  return { step: steps[stop] ?? (steps.at(-1) as number) };
}

/**
 * Runs to the link's moment, unless `until` is set. If `isAsShared` and the run doesn't reach exactly that moment, prints a
 * warning.
 */
export function runToLinkedMoment(
  link: Link,
  scenario: Scenario,
  options: TrialOptions,
  isAsShared: boolean,
): HeadlessResult {
  if (options.until !== null) return runHeadless(scenario, options);
  const outcome = runHeadless(scenario, { ...options, until: cursorOf(link, scenario, options.data) });
  const { world, nextAt } = outcome;
  const missed = findLinkMismatch(link, {
    step: world.step,
    now: world.now,
    nextAt,
    fingerprint: stateFingerprint(world),
  });
  if (isAsShared && missed !== null)
    process.stderr.write(`This isn’t exactly the shared moment. ${linkMismatchText(missed)}\n`);
  return outcome;
}
