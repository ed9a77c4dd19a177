// What has become of labs that were run: tallies, failures, and the link to the moment of each. Pure.

import type { Lab } from '../../content/labs/lab.ts';
import { LONGEST_LAB } from '../../content/labs/labScenario.ts';
import { textOf } from '../../language/text.ts';
import { encodeLink, type Link } from '../../links/link.ts';
import type { Tick } from '../../model/ids.ts';
import { bySeverity } from '../../model/invariants.ts';
import type { Scenario } from '../../model/scenario.ts';
import { ENGINE_VERSION } from '../../model/version.ts';
import type { TrialReply } from '../../wire/protocol.ts';
import { count } from '../../wording/amounts.ts';
import { invariantOf } from '../../wording/invariants.ts';
import { scriptProblemText } from '../../wording/scriptProblem.ts';
import { violationText } from '../../wording/violation.ts';

/** A run of a lab that did not pass. */
export interface LabFailure {
  readonly seed: number;
  /** What failed: a line of the scenario, or a broken rule. */
  readonly where: string;
  readonly message: string;
  /** It was an invariant that was broken. */
  readonly alarm: boolean;
  /** The address of the very moment, with its `#`; null: there is none. */
  readonly link: string | null;
}

/** The runs of one lab. */
export interface LabResult {
  /** Runs that were asked for. */
  readonly wanted: number;
  readonly passed: number;
  readonly failed: number;
  /** Wall time of the runs together, in ms. */
  readonly wallMs: number;
  /** The failures, in order. */
  readonly failures: readonly LabFailure[];
}

/** A lab of which so many runs have been asked for, and none has been made. */
export function noRuns(wanted: number): LabResult {
  return { wanted, passed: 0, failed: 0, wallMs: 0, failures: [] };
}

/** The result with one run more; `failure` null: it passed. */
export function withRun(result: LabResult, failure: LabFailure | null, wallMs: number): LabResult {
  const timed = { ...result, wallMs: result.wallMs + wallMs };
  if (failure === null) return { ...timed, passed: result.passed + 1 };
  return { ...timed, failed: result.failed + 1, failures: [...result.failures, failure] };
}

/** The figures of several results as one; labs that were not run count nothing. */
export function total(results: readonly (LabResult | undefined)[]): LabResult {
  return results.reduce<LabResult>(
    (sum, result) =>
      result === undefined
        ? sum
        : {
            wanted: sum.wanted + result.wanted,
            passed: sum.passed + result.passed,
            failed: sum.failed + result.failed,
            wallMs: sum.wallMs + result.wallMs,
            failures: [],
          },
    noRuns(0),
  );
}

/** `20 passed`, `18 passed, 2 failed, 40 to go`; '' where nothing was asked for. */
export function tallyText({ wanted, passed, failed }: LabResult): string {
  const left = wanted - passed - failed;
  const parts = [
    `${passed} passed`,
    ...(failed > 0 ? [`${failed} failed`] : []),
    ...(left > 0 ? [`${left} left`] : []),
  ];
  return wanted === 0 ? '' : parts.join(', ');
}

/** `14 seeds per second`; '' before the first run is over. */
export function rateText({ passed, failed, wallMs }: LabResult): string {
  const runs = passed + failed;
  if (runs === 0 || wallMs <= 0) return '';
  const rate = (runs * 1000) / wallMs;
  return rate < 10 ? `${rate.toFixed(1)} seeds per second` : `${count(Math.round(rate), 'seed')} per second`;
}

/** The suites, in order, each with its labs. */
export function suitesOf(labs: readonly Lab[]): { readonly suite: string; readonly labs: readonly Lab[] }[] {
  const suites = [...new Set(labs.map(({ suite }) => suite))];
  return suites.map((suite) => ({ suite, labs: labs.filter((lab) => lab.suite === suite) }));
}

/**
 * Why a run did not pass; null: it did. A text instead of a reply: why it could not even be run. `longest`: how long the lab
 * may take, in ms.
 */
export function failureOf(
  scenario: Scenario,
  reply: TrialReply | string,
  longest: Tick = LONGEST_LAB,
): LabFailure | null {
  const { seed } = scenario.setup;
  if (typeof reply === 'string') return { seed, where: 'not run', message: reply, alarm: false, link: null };
  const isInTime = reply.endedAt <= longest;
  if (reply.ok && reply.ended && isInTime) return null;
  const { fault } = reply;
  const text = textOf(scenario);
  const place = fault ?? { step: reply.steps, at: reply.endedAt };
  const link = linkTo(text, { step: place.step, tick: place.at });

  const failure = reply.failures.find(({ step }) => step === fault?.step);
  if (failure)
    return {
      seed,
      where: failure.line > 0 ? `line ${failure.line}` : 'your code',
      message: scriptProblemText(failure.problem),
      alarm: false,
      link,
    };
  const broken = bySeverity(reply.violations).find(({ step }) => step === fault?.step);
  if (!broken) {
    const late = `It took ${reply.endedAt} ms, but only ${longest} ms are allowed.`;
    const message = reply.ended ? late : 'It never finished.';
    return { seed, where: 'end', message, alarm: false, link };
  }
  const where = `Broken rule: ${invariantOf(broken.invariant)?.name ?? broken.invariant}`;
  return { seed, where, message: violationText(broken), alarm: true, link };
}

/** What failed and why, in one line. */
export const failureText = ({ where, message, alarm }: LabFailure): string => `${where}${alarm ? '.' : ':'} ${message}`;

/** The address of a moment of a scenario, with its `#`. */
function linkTo(text: string, cursor: Link['cursor']): string {
  const view = { tab: null, speed: null, selection: null };
  return `#${encodeLink({ engine: ENGINE_VERSION, preset: null, text, cursor, view, fingerprint: null })}`;
}

/** The address of a scenario's beginning, with its `#`. */
export const linkToStart = (scenario: Scenario): string => linkTo(textOf(scenario), null);
