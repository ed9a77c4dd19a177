// Turns the check of a script into what the editor shows: a mark beside each line, notes below some, and the verdict.

import type { ScriptProblem } from '../../model/problems/scriptProblem.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { SYNTAX_LIMITS } from '../../scenario/bounds.ts';
import type { Correction } from '../../scenario/correction.ts';
import { countText } from '../../translations/formats.ts';
import { t } from '../../translations/translate.ts';
import type { LateMessages, LineOutcome, LineResult, LineVisit, Rounds } from '../../wire/lines.ts';
import type { LinesReply } from '../../wire/protocol.ts';
import { commandRefusalText } from '../../wording/problems/commandRefusal.ts';
import { foundInsteadText, scriptProblemText } from '../../wording/problems/scriptProblem.ts';
import { invariantName } from '../../wording/rules/invariants.ts';
import { adviceOn } from '../../wording/scenario/advice.ts';
import { failureReasonText } from '../../wording/scenario/failureReason.ts';
import { missText } from '../../wording/scenario/fateText.ts';
import { noEffectText } from '../../wording/scenario/noEffectText.ts';
import { remarkedLineText, remarkText } from '../../wording/scenario/remarkText.ts';
import { vacuityText, vacuousLineText } from '../../wording/scenario/vacuityText.ts';
import { count, plural, secondsText, sentences } from '../../wording/text/richText.ts';
import type { FinishedCheck, ScriptCheck } from './checker.ts';
import { breachText, hitsText } from './effectText.ts';
import { fateMoment, hasFailed } from './visits.ts';

export type Tone = 'plain' | 'passed' | 'warning' | 'failed';

export interface LineMark {
  readonly line: number;
  readonly tone: Tone;
  readonly text: string;
  /** The line has no result, or none yet. */
  readonly isPending?: boolean;
}

/** A sentence below a line. */
export interface LineNote extends LineMark {
  readonly correction?: Correction | null;
}

/** `line` is where to look, if the verdict is about a line. */
export interface Verdict {
  readonly tone: Tone;
  readonly text: string;
  readonly line?: number;
}

/** All that the editor says about a text that has run. */
export interface Review {
  readonly marks: readonly LineMark[];
  readonly notes: readonly LineNote[];
  readonly verdict: Verdict;
}

const TONES: Readonly<Record<LineOutcome['kind'], Tone>> = {
  done: 'plain',
  skipped: 'plain',
  silenced: 'plain',
  ignored: 'warning',
  passed: 'passed',
  failed: 'failed',
  spoiled: 'failed',
};

export const TONE_SIGNS: Readonly<Record<Tone, string>> = { plain: '', passed: '✓', warning: '', failed: '✗' };

/** More names would push the line's own text aside. */
const MAX_NAMES = 4;

/**
 * A line in a loop is marked with its most telling visit, unless the picture is at another one, `shown`. `waiting` is the line that
 * hasn't finished at the moment shown.
 */
export function lineMarks(check: FinishedCheck, shown?: LineVisit, waiting: number | null = null): LineMark[] {
  const { lines, visits } = check.run;
  const written = check.text.split('\n');
  const mark = ({
    line,
    visit: telling,
    rounds: counted,
    hits,
    miss,
    vacuous,
    remark,
    hadNoEffect,
  }: LineResult): LineMark => {
    if (!telling && hadNoEffect) return { line, tone: 'warning', text: t`no effect` };
    if (!telling) return { line, tone: 'plain', text: t`not reached`, isPending: true };
    if (line === waiting) return { line, tone: 'plain', text: t`waiting here`, isPending: true };
    const isShown = shown?.line === line && visits.includes(shown);
    const { outcome, round, at: doneAt } = isShown ? shown : telling;
    const at = hits && !isShown && outcome.kind === 'done' ? fateMoment(hits).at : doneAt;
    const isAlways = 'problem' in telling.outcome && telling.outcome.problem.code === 'always';
    const rounds = isAlways ? '' : isShown ? (round ? `${round.nth}/${round.all}` : '') : roundsText(counted);
    const isWarned = ((miss || remark) && outcome.kind === 'done') || (vacuous && outcome.kind === 'passed');
    const tone = isWarned ? 'warning' : TONES[outcome.kind];
    const what = !isShown && counted?.isVaried ? '' : outcomeText(outcome, written[line - 1] ?? '');
    const parts = [TONE_SIGNS[tone], what, rounds, secondsText(at)];
    return { line, tone, text: parts.filter((part) => part !== '').join(' ') };
  };
  return lines.map(mark);
}

function roundsText(rounds: Rounds | undefined): string {
  if (!rounds) return '';
  const [alike, all] = [countText(rounds.alike), countText(rounds.all)];
  return rounds.alike === rounds.all ? `×${all}` : `${t`×${alike} of ${all}`} ·`;
}

/** Leaves out the processes that the line names itself. */
function outcomeText(outcome: LineOutcome, written: string): string {
  if (outcome.kind === 'skipped') return t`skipped [as line of a script]`;
  if (outcome.kind === 'silenced') return t`not shown`;
  if (outcome.kind === 'ignored') return t`no effect`;
  if ('value' in outcome && outcome.value !== undefined) return `= ${outcome.value} ·`;
  const words = written.replace(/#.*/, '').split(/\W+/);
  const nodes = (('nodes' in outcome && outcome.nodes) || []).filter((id) => !words.includes(id));
  const [first = '', others] = [nodes[0], nodes.length - 1];
  return nodes.length > MAX_NAMES ? t`${first} and ${others} more` : nodes.join(' ');
}

export function lineNotes(check: ScriptCheck): LineNote[] {
  if (check.kind === 'errors') {
    return adviceOn(check.text, check.errors, check.findExamples).map(({ error, message, correction }) => ({
      line: error.line,
      tone: 'warning',
      text: message,
      correction,
    }));
  }
  if (check.kind !== 'ran') return [];
  const firstSilenced = check.run.lines.find(({ visit }) => visit?.outcome.kind === 'silenced')?.line;
  return check.run.lines.flatMap((result): LineNote[] => {
    const { line, visit, late, hits, miss, breach, vacuous, remark } = result;
    if (!visit && result.hadNoEffect)
      return [{ line, tone: 'warning', text: commandRefusalText({ code: 'below-end' }) }];
    if (line === firstSilenced)
      return [{ line, tone: 'plain', text: t`After a command by hand, only the notes below “by hand” are shown.` }];
    // The text of the hits counts the tries that found no message.
    const isCounted = hits && visit?.outcome.kind === 'ignored' && !visit.outcome.refusal && !visit.outcome.needed;
    // A remark names the repair that works in the whole network.
    const isRemarked = remark && visit?.outcome.kind === 'ignored' && visit.outcome.needed;
    const reason = visit && !isCounted && !isRemarked && reasonText(check, visit);
    const text = sentences(
      reason,
      remark && remarkText(remark),
      vacuous && vacuityText(vacuous),
      hitsText(result),
      late && lateText(late),
      breach && breachText(breach),
    );
    const isWarned = miss || vacuous || remark || isCounted;
    const tone = visit && reason ? TONES[visit.outcome.kind] : isWarned ? 'warning' : 'plain';
    // A guarantee that the script expects to break is no failure.
    const isFault = breach !== undefined && breach.at === check.run.trial.fault?.at;
    return text === '' ? [] : [{ line, tone: isFault ? 'failed' : tone, text }];
  });
}

export function lateText({ total, first: { type, from, to, at } }: LateMessages): string {
  const time = secondsText(at);
  return plural(
    total,
    t`A message sent during the fault still arrives: ${type} from ${from} reaches ${to} at ${time} s.`,
    t`${total} messages sent during the fault still arrive. First, ${type} from ${from} reaches ${to} at ${time} s.`,
  );
}

/** Says why a line failed or had no effect. */
export function reasonText({ scenario, run }: FinishedCheck, { line, step, outcome }: LineVisit): string | null {
  if (outcome.kind === 'ignored') return noEffectText(outcome.refusal, outcome.needed, outcome.isByHand ?? false);
  if (!('problem' in outcome)) return null;
  const advice = run.lines.find((one) => one.line === line && one.visit?.step === step)?.advice;
  return sentences(
    outcome.kind === 'spoiled' && t`This fails after a command by hand.`,
    actualText(outcome.problem),
    failureReasonText(outcome, advice, scenario, line),
  );
}

/** The condition stands right above, so the note only says what is true instead. */
function actualText(problem: ScriptProblem): string {
  const isCheck = problem.code === 'expect' || problem.code === 'always';
  return isCheck ? foundInsteadText(problem) : scriptProblemText(problem);
}

/** `check` is null until the text that is shown has one. */
export function verdictOf(check: ScriptCheck | null): Verdict {
  if (check === null) return { tone: 'plain', text: t`Checking…` };
  switch (check.kind) {
    case 'errors': {
      const { length } = check.errors;
      const [line, errors] = [check.errors[0]?.line ?? 1, count(length, 'error')];
      const several = length < SYNTAX_LIMITS.errors ? t`Not run: ${errors}` : t`Not run: ${errors} or more`;
      return { tone: 'warning', line, text: length === 1 ? t`Not run: error in line ${line}` : several };
    }
    case 'code':
      return { tone: 'warning', text: t`This text has rules in JavaScript.` };
    case 'running': {
      const seconds = countText(Math.floor(check.progress.at / 1000));
      return { tone: 'plain', text: t`Running… ${seconds} s so far` };
    }
    case 'refused':
      return { tone: 'warning', text: check.reason };
    case 'ran':
      return withWarnings(check.run.trial.ok ? passedVerdict(check.run) : failedVerdict(check.run), check.run);
  }
}

/** A pass proves little if a line hasn't done what was meant. The verdict then warns, and leads to that line. */
function withWarnings(verdict: Verdict, { lines }: LinesReply): Verdict {
  const first = lines.find(({ hadNoEffect, miss, vacuous, remark }) => hadNoEffect || miss || vacuous || remark);
  if (!first) return verdict;
  const total = lines.filter(({ hadNoEffect }) => hadNoEffect).length;
  const idle = total > 0 ? [plural(total, t`1 line had no effect`, t`${total} lines had no effect`)] : [];
  // The verdict has room for one other warning. The other lines have their notes.
  const others = lines
    .filter(({ miss, vacuous, remark }) => miss || vacuous || remark)
    .slice(0, 1)
    .map(({ line, miss, remark }) =>
      miss ? missText(miss, line) : remark ? remarkedLineText(line) : vacuousLineText(line),
    );
  const text = [verdict.text, ...idle, ...others].join(' · ');
  return verdict.tone === 'failed' ? { ...verdict, text } : { tone: 'warning', line: first.line, text };
}

function passedVerdict({ lines, visits }: LinesReply): Verdict {
  if (lines.length === 0) return { tone: 'plain', text: t`Add a line, such as “await leader”.` };
  // A check can share its line with a command without effect, whose visit then stands for the line.
  const all = [...visits, ...lines.flatMap(({ visit }) => visit ?? [])];
  const checks = new Set(all.flatMap(({ line, outcome }) => (outcome.kind === 'passed' ? line : []))).size;
  if (checks === 0) return { tone: 'plain', text: t`No line checks anything` };
  return { tone: 'passed', text: plural(checks, t`1 check passes`, t`${checks} checks pass`) };
}

function failedVerdict({ lines, trial }: LinesReply): Verdict {
  const failed = lines.flatMap(({ visit }) => (visit && hasFailed(visit) ? visit : []));
  const [first] = failed.toSorted((a, b) => a.step - b.step);
  const [violation] = sortBySeverity(trial.violations.filter(({ step }) => step === trial.fault?.step));
  if (violation && violation.step !== first?.step) {
    const guarantee = invariantName(violation.invariant);
    return { tone: 'failed', text: t`Broken: ${guarantee}` };
  }
  if (!first)
    return {
      tone: 'failed',
      text: sentences(...trial.failures.slice(0, 1).map(({ problem }) => scriptProblemText(problem))),
    };
  const [{ line }, others] = [first, failed.length - 1];
  return { tone: 'failed', line, text: others === 0 ? t`Line ${line} fails` : t`Line ${line} and ${others} more fail` };
}
