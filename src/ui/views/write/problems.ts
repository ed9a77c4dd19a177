// Finds the problems in a lesson's text or run. Each problem has a line and says what to do.

import { lessonRevision } from '../../../links/studentLink.ts';
import { countStops } from '../../../model/scenario/director.ts';
import type { GoalWarning } from '../../../model/scenario/lessonReview.ts';
import type { Statement } from '../../../model/scenario/scenario.ts';
import { SYNTAX_LIMITS } from '../../../scenario/bounds.ts';
import { textsOfAction } from '../../../scenario/readerTexts.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import type { TrialReply } from '../../../wire/protocol.ts';
import { scriptProblemText } from '../../../wording/problems/scriptProblem.ts';
import { syntaxErrorText } from '../../../wording/scenario/errors.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { wordsIn } from '../../lessons/lessonWords.ts';
import type { FinishedCheck, ScriptCheck } from '../../script/checker.ts';
import { type LineNote, lineNotes, type Review, type Verdict, verdictOf } from '../../script/marks.ts';
import type { DraftVerdict } from '../../store/draftVerdict.ts';
import { gradingNotes, lessonMarks } from './gradingMarks.ts';
import { lessonStopsIn } from './lessonText.ts';
import { pictureWarnings } from './pictureWarnings.ts';

export interface LessonProblem {
  readonly line: number;
  readonly message: string;
  /** How to fix the problem; '' if the message already says so. */
  readonly advice: string;
}

/** Returns the editor's marks, notes and verdict for a lesson that has run. */
export function reviewLesson(check: FinishedCheck, goalWarnings: readonly GoalWarning[] = []): Review {
  const { text, scenario, run } = check;
  const problems = lessonRunProblems(text, scenario.script, run.trial)
    .filter((one, i, all) => all.findIndex(({ line }) => line === one.line) === i)
    .map(({ line, message, advice }): LineNote => ({ line, tone: 'failed', text: sentences(message, advice) }));
  const warnings = pictureWarnings(scenario.script, run.trial).filter(({ line }) =>
    problems.every((problem) => problem.line !== line),
  );
  const others = lineNotes(check).filter(({ tone }) => tone !== 'failed');
  return {
    marks: lessonMarks(check, goalWarnings),
    notes: [...problems, ...gradingNotes(check, goalWarnings), ...warnings, ...others],
    verdict: lessonVerdict(check, problems, goalWarnings),
  };
}

function lessonVerdict(
  { scenario, run }: FinishedCheck,
  problems: readonly LineNote[],
  goalWarnings: readonly GoalWarning[],
): Verdict {
  const [first] = [...problems, ...goalWarnings, ...run.lines.filter(({ vacuous, remark }) => vacuous || remark)];
  if (!first) return { tone: 'passed', text: t`It runs to its end, in ${count(countStops(scenario.script), 'step')}.` };
  const { line } = first;
  return problems.length > 0
    ? { tone: 'failed', line, text: t`Line ${line} needs a change` }
    : { tone: 'warning', line, text: t`It runs to its end, but line ${line} has a warning` };
}

/** Says whether students may get the text. `check` is null until this text has one, and `review` until it has run. */
export function judgeDraft(check: ScriptCheck | null, review: Review | null): DraftVerdict {
  if (check === null || check.kind === 'running') return { kind: 'checking' };
  const { tone, text: reason } = review?.verdict ?? verdictOf(check);
  if (check.kind === 'ran' && tone !== 'failed') return { kind: 'accepted', revision: lessonRevision(check.scenario) };
  return { kind: 'refused', text: check.text, reason };
}

/** Replaces the syntax errors of a pasted link with one message. A link for students has the answers, so it is never opened here. */
export function withLinkRefused(check: ScriptCheck): ScriptCheck {
  if (check.kind !== 'errors') return check;
  const { text, errors } = check;
  const lines = text.split('\n');
  const hasLink = /^\s*#v=\S+\s*$/.test(text) || errors.some(({ line }) => /:\/\/\S*#v=/.test(lines[line - 1] ?? ''));
  if (!hasLink) return check;
  const reason = t`The editor doesn’t open links, so undo this paste. Your own questions and drafts are in the menu, under “Save or load your work”.`;
  return { text, kind: 'refused', reason };
}

/** Advice for each kind of script statement that can fail. */
const ADVICE: Readonly<Partial<Record<Statement['action']['do'], Untranslated>>> = {
  await: later`Change the lines above so that it happens, or wait for something else.`,
  reveal: later`Exactly one “if” of the question must be true here. Change them, or let more happen before “reveal”.`,
  goal: later`The commands after “solve” must make every “reach” true.`,
};

function adviceFor(failed: Statement | undefined): string {
  if (failed?.action.do === 'goal' && failed.action.puzzle)
    return t`Win the puzzle in the preview. One click then writes your moves as “solve” lines.`;
  const advice = failed && ADVICE[failed.action.do];
  return advice ? t(advice) : '';
}

export function lessonRunProblems(text: string, script: readonly Statement[], run: TrialReply): LessonProblem[] {
  const lines = text.split('\n');
  const at = (line: number, message: string): LessonProblem => ({
    line: Math.max(1, line),
    message,
    advice: adviceFor(script.find((one) => one.line === line)),
  });
  const stops = lessonStopsIn(script);
  if (stops.length === 0) return [at(1, t`Nothing waits for the student yet. Add a stop, a question or a goal.`)];
  const unsolved = stops[run.stops.length - 1];
  if (run.failures.length === 1 && unsolved?.action.do === 'goal' && unsolved.action.solution.length === 0)
    return [at(unsolved.line, t`This puzzle has no solution yet.`)];
  if (run.failures.length > 0) return run.failures.map(({ line, problem }) => at(line, scriptProblemText(problem)));
  const missed = stops[run.stops.length];
  if (!missed) return stops.flatMap((stop) => longTexts(stop, lines));
  // The rest of a solution counts as the reader's own commands, which end a lesson.
  const advice = t`Look for an “end” above it, or a goal that is reached before its last “solve” line.`;
  return [{ ...at(missed.line, t`Students never get here.`), advice }];
}

/**
 * Finds texts that are too long in Chinese. The parser only counts spaces, and can't be stricter because shared links must still
 * open.
 */
function longTexts(stop: Statement, lines: readonly string[]): LessonProblem[] {
  const { action } = stop;
  const reasons = action.do === 'question' ? action.choices.map(({ because }) => because) : [];
  return textsOfAction(action).flatMap((text) => {
    const words = wordsIn(text);
    const most = reasons.includes(text) ? SYNTAX_LIMITS.reasonWords : SYNTAX_LIMITS.words;
    if (words <= most) return [];
    const line = Math.max(stop.line, lines.findIndex((one, i) => i + 1 >= stop.line && one.includes(text)) + 1);
    const message = syntaxErrorText({ code: 'many-words', most, count: words });
    const advice = t`Two Chinese characters count as one word.`;
    return [{ line, message, advice }];
  });
}
