// Formats the result of a scenario: as text for people, and as JSON for programs.

import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { createLineFinder } from '../../engine/lines/linesWithoutEffect.ts';
import type { Counterexample } from '../../engine/search/findBugs.ts';
import { createArrivalAdviser } from '../../engine/trials/arrivalAdvice.ts';
import { counterexampleToScenario, failureTitle } from '../../export/foundScenario.ts';
import { printable, printableLines } from '../../files/printable.ts';
import { encodeLink, linkSource } from '../../links/link.ts';
import { toArray } from '../../model/base/list.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import { addsText } from '../../model/kv/opTraits.ts';
import type { Condition } from '../../model/scenario/scenario.ts';
import { type ServerNode, serversOf, totalsOf, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { print } from '../../scenario/print.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { eventLine } from '../../wording/line.ts';
import { missingInputLine, scriptProblemLine } from '../../wording/problemLine.ts';
import { fateText, missAdviceText } from '../../wording/scenario/fateText.ts';
import { noEffectText } from '../../wording/scenario/noEffectText.ts';
import { remarkText } from '../../wording/scenario/remarkText.ts';
import { vacuityText } from '../../wording/scenario/vacuityText.ts';
import { keyOrValueText, opText } from '../../wording/text/op.ts';
import { opResultText } from '../../wording/text/opResult.ts';
import { secondsText, sentences } from '../../wording/text/richText.ts';
import { failedLineOf } from './failureReason.ts';
import { type HeadlessResult, runHeadless } from './headless.ts';
import { codeNotRunText } from './userCode.ts';

const LINEARIZABLE = { linearizable: true, illegal: false, unknown: 'unknown' } as const;

/** Returns the `--json` output of a run. `name` is the scenario's name on the command line. */
export function scenarioResultJson(name: string, outcome: HeadlessResult): object {
  const { scenario, world, ok, failures, violations, history } = outcome;
  const notes = notesOf(outcome);
  const vacuousChecks = outcome.vacuousChecks.map(({ line, vacuity }) => ({ line, reason: vacuity.code }));
  const remarks = outcome.remarks.map(({ line, remark }) => ({ line, reason: remark.code }));
  return {
    scenario: name,
    seed: scenario.setup.seed,
    engine: ENGINE_VERSION,
    now: world.now,
    steps: world.step,
    fingerprint: stateFingerprint(world),
    ok,
    failures: failures.map(({ place, line, problem, step, at }) => ({
      place,
      line,
      message: scriptProblemLine(problem),
      step,
      at,
    })),
    violations: violations.map((one) => ({
      invariant: one.invariant,
      step: one.step,
      at: one.at,
      detail: violationText(one),
    })),
    linesWithoutEffect: outcome.linesWithoutEffect,
    ...(outcome.missedFaults.length > 0 && { missedFaults: outcome.missedFaults }),
    ...(vacuousChecks.length > 0 && { vacuousChecks }),
    ...(remarks.length > 0 && { remarks }),
    ...(notes.length > 0 && { notes }),
    servers: Object.fromEntries(serversOf(world).map((server) => [server.id, jsonServer(server)])),
    operations: toArray(world.operations),
    linearizable: LINEARIZABLE[history.verdict],
    counters: counted(world),
    ...(world.job && {
      job: {
        missing: world.job.missing && missingInputLine(world.job.missing),
        splits: world.job.splits.length,
        ...world.tally,
      },
    }),
  };
}

function notesOf({ annotations }: HeadlessResult): { line: number; at: number; text: string }[] {
  return annotations.flatMap(({ line, tick, action }) =>
    action.do === 'note' ? { line, at: tick, text: action.text } : [],
  );
}

/** Lists the notes after `by hand` that the run has reached. */
export function noteLines(outcome: HeadlessResult): string[] {
  return notesOf(outcome).map(({ at, text }) => printable(`  note at ${at} ms: ${text}`));
}

/** Counts and names the lines without effect. They don't fail a run, but its situation may not have happened. */
export function withoutEffectLines({ linesWithoutEffect: lines }: HeadlessResult): string[] {
  if (lines.length === 0) return [];
  const start = lines.length === 1 ? '1 line had no effect: line' : `${lines.length} lines had no effect: lines`;
  return [`  ${start} ${lines.join(', ')}`];
}

/**
 * Explains the lines without effect or with a remark, the faults that missed and the vacuous checks. `triesAdvice`
 * allows further runs to find advice.
 */
export function warningLines(outcome: HeadlessResult, triesAdvice: boolean): string[] {
  const { scenario, data, idleRepairs, refusals, nextCommands, missedFaults, vacuousChecks } = outcome;
  const findLine = createLineFinder(scenario);
  const adviser = createArrivalAdviser(scenario, outcome, data);
  if (triesAdvice) adviser.run();
  const idle = outcome.commandsWithoutEffect.flatMap((origin) => {
    const line = findLine(origin);
    const needed = idleRepairs.find((repair) => repair.origin === origin)?.needed;
    // A remark names the repair that works in the whole network.
    if (needed && outcome.remarks.some((remarked) => remarked.line === line)) return [];
    const isByHand = typeof origin === 'number';
    return line === undefined ? [] : warningLine(line, noEffectText(refusals.get(origin) ?? null, needed, isByHand));
  });
  const faults = missedFaults.flatMap(({ line, miss }) => {
    const hit = nextCommands.find((command) => command.hit && findLine(command.origin) === line)?.hit;
    if (!hit) return [];
    const what = fateText(hit) || `The message is dropped at ${secondsText(hit.at)} s.`;
    return warningLine(line, sentences(what, missAdviceText(miss, hit, adviser.byLine.get(line))));
  });
  const remarks = outcome.remarks.map(({ line, remark }) => warningLine(line, remarkText(remark)));
  return [...idle, ...remarks, ...faults, ...vacuousChecks.map((check) => warningLine(check.line, vacuityText(check)))];
}

export const warningLine = (line: number, text: string): string => `  warning: line ${line}: ${text}`;

function counted(world: World): object {
  const { messages, bytes, elections, commits, snapshots } = totalsOf(world);
  return { messages, bytes, elections, commits, snapshots };
}

function jsonServer({ group, health, raft, machine }: ServerNode): object {
  const { role, currentTerm, votedFor, commitIndex, lastApplied, log, snapshot } = raft;
  return {
    group,
    health,
    role: role.kind,
    currentTerm,
    votedFor,
    commitIndex,
    lastApplied,
    logLength: log.base + log.entries.size,
    log: toArray(log.entries).map(({ index, term, op }) => ({ index, term, op })),
    snapshot: snapshot && {
      lastIncludedIndex: snapshot.lastIncludedIndex,
      lastIncludedTerm: snapshot.lastIncludedTerm,
    },
    machine,
  };
}

/** Formats a line such as `ok  figure-8  seed 1  5230 ms  1204 steps ...`. */
export function scenarioSummaryLine(
  name: string,
  { scenario, world, ok }: HeadlessResult,
  verdict = ok ? 'ok    ' : 'FAILED',
): string {
  const { messages, elections, commits } = totalsOf(world);
  return [
    `${verdict} ${name}`,
    `seed ${scenario.setup.seed}`,
    `${world.now} ms`,
    `${world.step} steps`,
    `${messages} messages`,
    `${elections} elections`,
    `${commits} commits`,
    `fingerprint ${stateFingerprint(world)}`,
  ].join('  ');
}

/** Describes the first failure: the scenario line, the event, its reason, and a link to that moment. Empty if nothing failed. */
export function firstFailureLines(outcome: HeadlessResult, preset: string | null = null, reason = ''): string[] {
  const { fault: event, scenario, data } = outcome;
  if (event === null) return [];
  const line = failedLineOf(outcome) ?? 0;
  const written = (scenario.source ?? print(scenario)).split('\n')[line - 1]?.trim().replaceAll('\t', ' ');
  const { world } = runHeadless(scenario, { until: { step: event.step }, data });
  const link = encodeLink({
    engine: ENGINE_VERSION,
    ...linkSource(scenario, preset, world.job),
    cursor: { step: event.step, tick: event.at },
    view: { tab: null, speed: null, selection: null },
    fingerprint: stateFingerprint(world),
  });
  return [
    ...(written ? [`  line ${line}: ${written}`] : []),
    `  ${eventLine(event)}`,
    ...(reason ? [`  ${reason}`] : []),
    `  link: #${link}`,
  ].map(printable);
}

/** An append's answer has the key's earlier value, and that is what can contradict the other answers. */
function answerText(op: Op, result: OpResult): string {
  const text = opResultText(op, result);
  if (!addsText(op) || !result.ok || result.lacks) return text;
  return `${text}, and ${keyOrValueText(op.key)} was ${opResultText({ type: 'get' }, result)} before`;
}

/** Lists the operations that contradict each other, if the clients' history isn't linearizable. */
export function nonLinearizableLines({ history }: HeadlessResult): string[] {
  if (history.verdict !== 'illegal') return [];
  const operations = history.piece.map(({ clerk, op, calledAt, returnedAt, result }) => {
    const answer = returnedAt === null || result === null ? 'no answer' : `${answerText(op, result)} @${returnedAt}`;
    return `    @${calledAt} ${clerk} ${opText(op)} = ${answer}`;
  });
  return [`  not linearizable, key ${history.key}:`, ...operations];
}

/** Describes a run that the search found: what happened, a link to that moment, and the scenario text. */
export function searchFindingLines(finding: Counterexample, goal: Condition | null = null): string[] {
  const text = print(counterexampleToScenario(finding, goal));
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`The text of a found run can’t be read: ${JSON.stringify(parsed.errors)}\n\n${text}`);
  const steps = finding.run.length;
  const outcome = runHeadless(parsed.scenario, { until: null });
  return [
    `${failureTitle(finding.failure, goal)} (${steps} ${steps === 1 ? 'step' : 'steps'})`,
    ...firstFailureLines(outcome),
    '',
    printableLines(text),
  ];
}

/** Returns the JSON and text output for a run that has no verdict because the user's code in it wasn't run. */
export function uncheckedReport(name: string, outcome: HeadlessResult, code: readonly string[]) {
  return {
    json: { ...scenarioResultJson(name, outcome), ok: false, codeNotRun: code },
    lines: [scenarioSummaryLine(name, outcome, 'UNCHECKED'), `  ${codeNotRunText(code)}`],
  };
}

/** Formats a line such as `3 passed, 1 failed`. */
export function passedFailedLine(passed: number, failed: number, unchecked: number): string {
  return `${passed} passed, ${failed} failed${unchecked > 0 ? `, ${unchecked} unchecked` : ''}`;
}
