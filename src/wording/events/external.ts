// Sentences for events from outside the protocol: the user's commands, the script, random faults and failed checks.

import type { ProcessKind } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import { singleTarget, withTargets } from '../../model/scenario/commandTargets.ts';
import { NEMESIS_LINE, TEST_COMMAND_LINE, USER_LINE } from '../../model/scenario/scriptEvent.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { violationText } from '../breaches/violation.ts';
import { commandRefusalText } from '../problems/commandRefusal.ts';
import { recordedFindingDetail, recordedFindingTitle } from '../problems/recordedFinding.ts';
import { ruleFaultText } from '../problems/ruleFault.ts';
import { scriptProblemText } from '../problems/scriptProblem.ts';
import { invariantById, invariantName } from '../rules/invariants.ts';
import { decisionSentence, RULE_REASONS } from '../rules/ruleReasons.ts';
import { commandText, idsNamedInCommand, withCaveat } from '../scenario/commandText.ts';
import {
  type EventSentence,
  factSentence,
  nodeLinks,
  paragraph,
  plural,
  type TextSpan,
  write,
} from '../text/richText.ts';
import { persistedText } from './io.ts';

export type ExternalEvent = EventOf<
  | 'NodeCrashed'
  | 'NodeRestarted'
  | 'NodePaused'
  | 'NodeResumed'
  | 'CommandPerformed'
  | 'CommandIgnored'
  | 'NoteShown'
  | 'StopReached'
  | 'AnswerShown'
  | 'GoalReached'
  | 'AwaitEnded'
  | 'ExpectationHeld'
  | 'RuleFailed'
  | 'ExpectationFailed'
  | 'ExpectationOutdated'
  | 'ScenarioEnded'
  | 'InvariantViolated'
  | 'MistakeFound'
  | 'LinePrinted'
>;

export function externalSentence(event: ExternalEvent): EventSentence {
  switch (event.type) {
    case 'NodeCrashed':
      if (event.isRemoved)
        return factSentence(write`${{ node: event.node }} is **stopped**, because its removal is committed.`);
      return factSentence(paragraph(write`${{ node: event.node }} **crashes**.`, lossText(event)));
    case 'NodeRestarted':
      return restarted(event);
    case 'NodePaused':
      return factSentence(write`${{ node: event.node }} is paused. Messages to it have to wait.`);
    case 'NodeResumed':
      return factSentence(write`${{ node: event.node }} resumes. Messages that were waiting for it arrive now.`);
    case 'CommandPerformed':
      return performed(event);
    case 'CommandIgnored': {
      const command = commandText(event.command);
      return factSentence(
        paragraph(
          write`${issuerText(event.line)}: ${command}. **Nothing happened**.`,
          commandRefusalText(event.refusal),
        ),
      );
    }
    case 'RuleFailed':
      return factSentence(
        paragraph(
          write`**Your code failed** in ${event.ownRule}.`,
          ruleFaultText(event.fault),
          write`${{ node: event.node }} goes on with the paper’s rule.`,
        ),
      );
    case 'NoteShown':
      return factSentence(event.text === '' ? write`The caption is removed.` : write`${scenarioText(event.text)}`);
    case 'StopReached':
      return factSentence(write`${scenarioText(event.text)}`);
    case 'AnswerShown':
      return factSentence(write`The answer is: ${scenarioText(event.text)}`);
    case 'GoalReached':
      return factSentence(write`**Goal reached**: ${scenarioText(event.text)}`);
    case 'AwaitEnded':
      return factSentence(write`Line ${event.line}: done waiting for “${event.text}”.`);
    case 'ExpectationHeld':
      return factSentence(write`Line ${event.line}: as expected, “${event.text}”.`);
    case 'ExpectationFailed':
      return factSentence(write`Line ${event.line} **failed**: ${scriptProblemText(event.problem)}`);
    case 'ExpectationOutdated':
      return factSentence(
        paragraph(
          write`Line ${event.line}: ${scriptProblemText(event.problem)}`,
          t`That’s fine, because you changed the run.`,
        ),
      );
    case 'ScenarioEnded':
      return factSentence(
        event.isEarly
          ? write`The scenario ends early, at line ${event.line}, because the rest of it no longer fits the run.`
          : write`The scenario ends at line ${event.line}.`,
      );
    case 'InvariantViolated':
      return violated(event);
    case 'MistakeFound': {
      const { kind, rule } = event.finding;
      const [title, detail] = [recordedFindingTitle(event.finding), recordedFindingDetail(event.finding)];
      const text = paragraph(
        kind === 'rule' ? write`**Wrong decision: ${title}**.` : write`**Hint: ${title}**.`,
        detail,
      );
      return rule === null ? factSentence(text) : decisionSentence(text, rule, RULE_REASONS[rule]);
    }
    case 'LinePrinted':
      return factSentence(
        event.node === null ? write`Printed: ${event.text}` : write`${{ node: event.node }} printed: ${event.text}`,
      );
  }
}

/** Describes what a process loses in a crash. */
function lossText({
  nodeKind,
  lostEntries: lost,
  undeleted = 0,
  unkept,
  snapshotIndex,
}: EventOf<'NodeCrashed'>): string | readonly TextSpan[] {
  const other = nodeKind && NON_SERVER_TEXTS[nodeKind];
  if (other) return t(other.crash);
  if (lost === null) return t`It loses its memory.`;
  if (unkept === 0)
    return write`Its **disk had lied**: it had reported a newer term or vote as written, and now it is gone.`;
  if (unkept !== undefined) {
    return plural(
      unkept,
      write`Its **disk had lied**: it had reported 1 log entry as written, and now it is gone.`,
      write`Its **disk had lied**: it had reported ${unkept} log entries as written, and now they are gone.`,
    );
  }
  if (lost === 0 && undeleted === 0)
    return snapshotIndex === undefined
      ? t`It loses its memory, but its whole log is on disk.`
      : t`It loses its memory, but its snapshot up to entry ${snapshotIndex} and the rest of its log are on disk.`;
  return paragraph(
    lost === 0
      ? t`It loses its memory.`
      : plural(
          lost,
          t`It loses its memory and 1 log entry that wasn’t on disk yet.`,
          t`It loses its memory and ${lost} log entries that weren’t on disk yet.`,
        ),
    undeleted > 0 &&
      plural(
        undeleted,
        t`1 entry that it had deleted is back, because the disk still had it.`,
        t`${undeleted} entries that it had deleted are back, because the disk still had them.`,
      ),
  );
}

function restarted(event: EventOf<'NodeRestarted'>): EventSentence {
  const { node, nodeKind, term, lastIndex, snapshotIndex } = event;
  const other = nodeKind && NON_SERVER_TEXTS[nodeKind];
  if (other) return factSentence(paragraph(write`${{ node }} **restarts**.`, t(other.restart)));
  const restarts = write`${{ node }} **restarts** as a follower.`;
  if (lastIndex === null) return factSentence(restarts);
  const found =
    term === 0 && lastIndex === 0 ? t`Its disk is empty.` : t`It reads ${persistedText(term, lastIndex)} from disk.`;
  return decisionSentence(
    forgetfulRestart(event) ??
      (snapshotIndex === undefined
        ? paragraph(restarts, found, t`It has to learn again what is committed.`)
        : paragraph(restarts, loadedSnapshotText(term, snapshotIndex, lastIndex))),
    'recallState',
    RULE_REASONS.recallState,
  );
}

function loadedSnapshotText(term: number, snapshotIndex: number, last: number): readonly TextSpan[] {
  const first = snapshotIndex + 1;
  return paragraph(
    t`It loads term ${term} and its snapshot up to entry ${snapshotIndex} from disk.`,
    last >= first &&
      plural(
        last - snapshotIndex,
        t`It also has entry ${first}, and applies it once it knows that it is committed.`,
        t`It also has entries ${first} to ${last}, and applies them once it knows that they are committed.`,
      ),
  );
}

/** Names what a bug has made a server forget. Null if it has forgotten nothing. */
function forgetfulRestart({ node, wrong }: EventOf<'NodeRestarted'>): EventSentence['text'] | null {
  if (wrong?.kind === 'machine')
    return wrong.part === 'sessions'
      ? write`${{ node }} **restarts without its sessions**.`
      : write`${{ node }} **restarts without its data**.`;
  if (wrong?.kind !== 'value') return null;
  if (wrong.field === 'currentTerm' && wrong.actual === 0) return write`${{ node }} **restarts without its term**.`;
  return wrong.field === 'votedFor' && wrong.actual === null ? write`${{ node }} **restarts without its vote**.` : null;
}

/** Describes a crash and a restart for each kind of process that is not a Raft server. */
const NON_SERVER_TEXTS: Partial<Record<ProcessKind, { readonly crash: Untranslated; readonly restart: Untranslated }>> =
  {
    clerk: {
      crash: later`If it was waiting for an answer, it won’t get it.`,
      restart: later`Its request numbers continue where they left off.`,
    },
    worker: {
      crash: later`It forgets everything, and nobody is told.`,
      restart: later`It has no task and asks for one.`,
    },
    coordinator: {
      crash: later`Its list of tasks was only in memory and is lost.`,
      restart: later`It starts the job over. The files written so far are still there.`,
    },
    store: {
      crash: later`Its files are safe, but a write in progress stays unfinished.`,
      restart: later`It still has its files.`,
    },
  };

/** Names the source of a command. */
function issuerText(line: number): string {
  if (line === TEST_COMMAND_LINE) return t`The test`;
  if (line === NEMESIS_LINE) return t`Random faults`;
  return line === USER_LINE ? t`By hand` : t`Line ${line} of the scenario`;
}

function performed({ command, nodes: ids, line, caveat }: EventOf<'CommandPerformed'>): EventSentence {
  const next = command.type === 'transfer' ? singleTarget(command, ids) : null;
  // A script variable (`let old = leader`) means nothing to the reader, so the server's id replaces it.
  const isNamed =
    'nodes' in command && command.type !== 'replace' && command.nodes?.every(({ kind }) => kind === 'name');
  const targets = isNamed ? ids : next ? [next] : null;
  const resolved = targets ? withTargets(command, targets) : command;
  // List the affected processes that the command doesn't name. Partitions and message ids need no such list.
  const isComplete =
    next || resolved.type === 'partition' || ('message' in resolved && typeof resolved.message === 'string');
  const named = idsNamedInCommand(resolved);
  const unnamed = isComplete ? [] : ids.filter((id) => !named.includes(id));
  // After a command with two sides, a list in brackets would seem to name only the second side.
  if (unnamed.length > 0 && ('from' in resolved || resolved.type === 'replace'))
    return factSentence(write`${issuerText(line)}: ${commandText(resolved)}. This involves ${nodeLinks(ids)}.`);
  return factSentence(
    unnamed.length === 0
      ? write`${issuerText(line)}: ${withCaveat(commandText(resolved), caveat)}.`
      : write`${issuerText(line)}: ${commandText(resolved)} (${nodeLinks(unnamed)}).`,
  );
}

function violated({ violation }: EventOf<'InvariantViolated'>): EventSentence {
  const { invariant: id, index, breach } = violation;
  const invariant = invariantById(id);
  // A recording's problem has the same name here as in the findings.
  const name = breach.code === 'recorded' ? recordedFindingTitle(breach.finding) : invariantName(id);
  const title =
    index === null ? write`**Broken guarantee: ${name}**.` : write`**Broken guarantee: ${name}** at index ${index}.`;
  const text = paragraph(title, violationText(violation));
  if (!invariant) return factSentence(text);
  return { text, why: t`The guarantee says: ${t(invariant.statement)}`, rule: null };
}
