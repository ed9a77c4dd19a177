// What the user, the scenario and random faults did, and what the checks found, in sentences.

import type { EventOf } from '../model/event.ts';
import type { ProcessKind } from '../model/ids.ts';
import { onlyMeant, withNodes } from '../model/meant.ts';
import { commandSentence } from './command.ts';
import { findingDetail, findingTitle } from './findings.ts';
import { invariantOf } from './invariants.ts';
import { capital, count, nodes, report, type Sentence, stopped, uncapital, write } from './richText.ts';
import { decision, WHY } from './why.ts';

/** The events that come from outside the protocol. */
export type CommandEvent = EventOf<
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

export function commandEventSentence(event: CommandEvent): Sentence {
  switch (event.type) {
    case 'NodeCrashed':
      return crashed(event);
    case 'NodeRestarted':
      return restarted(event);
    case 'NodePaused':
      return report(write`${{ node: event.node }} is paused. Messages to it have to wait.`);
    case 'NodeResumed':
      return report(write`${{ node: event.node }} resumes. Messages that were waiting for it arrive now.`);
    case 'CommandPerformed':
      return performed(event);
    case 'CommandIgnored': {
      const command = uncapital(commandSentence(event.command));
      return report(
        write`${by(event.line)}: ${command}. ${{ strong: 'Nothing happened' }}, because ${stopped(event.reason)}`,
      );
    }
    case 'RuleFailed':
      return report(
        write`${{ strong: 'Your code failed' }}: in ${event.ownRule}, ${stopped(event.message)} ${{ node: event.node }} goes on with the paper’s rule.`,
      );
    case 'NoteShown':
      return report(write`${event.text === '' ? 'The caption is removed.' : stopped(event.text)}`);
    case 'StopReached':
      return report(write`${stopped(event.text)}`);
    case 'AnswerShown':
      return report(write`The answer is: ${stopped(event.text)}`);
    case 'GoalReached':
      return report(write`${{ strong: 'Goal reached' }}: ${stopped(event.text)}`);
    case 'AwaitEnded':
      return report(write`Line ${event.line}: done waiting for “${event.text}”.`);
    case 'ExpectationHeld':
      return report(write`Line ${event.line}: as expected, “${event.text}”.`);
    case 'ExpectationFailed':
      return report(write`Line ${event.line} ${{ strong: 'failed' }}: ${stopped(event.message)}`);
    case 'ExpectationOutdated':
      return report(write`Line ${event.line}: ${stopped(event.message)} That’s fine, because you changed the run.`);
    case 'ScenarioEnded':
      return report(
        event.isEarly
          ? write`The scenario ends early, at line ${event.line}, because the rest of it no longer fits the run.`
          : write`The scenario ends at line ${event.line}.`,
      );
    case 'InvariantViolated':
      return violated(event);
    case 'MistakeFound': {
      const { kind, facts, rule } = event.finding;
      const [title, detail] = [findingTitle(facts.code), findingDetail(event.finding)];
      const text = write`${{ strong: `${kind === 'rule' ? 'Wrong decision' : 'Hint'}: ${title}` }}. ${stopped(detail)}`;
      return rule === null ? report(text) : decision(text, rule, WHY[rule]);
    }
    case 'LinePrinted':
      return report(write`${event.node === null ? 'The test' : { node: event.node }} printed: ${stopped(event.text)}`);
  }
}

function crashed({ node, nodeKind, lostEntries: lost, undeleted = 0, unkept }: EventOf<'NodeCrashed'>): Sentence {
  const job = nodeKind && JOB_PROCESSES[nodeKind];
  if (job) return report(write`${{ node }} ${{ strong: 'crashes' }}. ${job.crash}.`);
  if (nodeKind === 'clerk')
    return report(write`${{ node }} ${{ strong: 'crashes' }}. If it was waiting for an answer, it won’t get it.`);
  if (lost === null) return report(write`${{ node }} ${{ strong: 'crashes' }}. It loses its memory.`);
  if (unkept !== undefined) {
    const what = unkept === 0 ? 'a newer term or vote' : count(unkept, 'log entry', 'log entries');
    return report(
      write`${{ node }} ${{ strong: 'crashes' }}. Its ${{ strong: 'disk had lied' }}: it had reported ${what} as written, and now ${unkept > 1 ? 'they are' : 'it is'} gone.`,
    );
  }
  const memory =
    lost === 0
      ? `It loses its memory${undeleted === 0 ? ', but its whole log is on disk' : ''}`
      : `It loses its memory and ${count(lost, 'log entry', 'log entries')} that ${lost === 1 ? 'wasn’t' : 'weren’t'} on disk yet`;
  const [are, they] = undeleted === 1 ? ['is', 'it'] : ['are', 'them'];
  const back = `${count(undeleted, 'entry', 'entries')} that it had deleted ${are} back, because the disk still had ${they}`;
  return report(write`${{ node }} ${{ strong: 'crashes' }}. ${memory}.${undeleted === 0 ? '' : ` ${back}.`}`);
}

function restarted({ node, nodeKind, term, lastIndex }: EventOf<'NodeRestarted'>): Sentence {
  const job = nodeKind && JOB_PROCESSES[nodeKind];
  if (job) return report(write`${{ node }} ${{ strong: 'restarts' }}. ${job.restart}.`);
  if (nodeKind === 'clerk') {
    return report(write`${{ node }} ${{ strong: 'restarts' }}. Its request numbers continue where they left off.`);
  }
  if (lastIndex === null) return report(write`${{ node }} ${{ strong: 'restarts' }} as a follower.`);
  const blank = term === 0 && lastIndex === 0;
  const log = lastIndex === 0 ? 'an empty log' : `its log up to entry ${lastIndex}`;
  const found = blank ? 'Its disk is empty' : `It reads term ${term} and ${log} from disk`;
  const text = write`${{ node }} ${{ strong: 'restarts' }} as a follower. ${found}. A leader will tell it what is committed.`;
  return decision(text, 'recallState', WHY.recallState);
}

/** What the crash and the restart of a job's processes mean. */
const JOB_PROCESSES: Partial<Record<ProcessKind, { readonly crash: string; readonly restart: string }>> = {
  worker: { crash: 'It forgets everything, and nobody is told', restart: 'It has no task and asks for one' },
  coordinator: {
    crash: 'Its list of tasks was only in memory and is lost',
    restart: 'It starts the job over. The files written so far are still there',
  },
  store: {
    crash: 'Its files are safe, but a write in progress stays unfinished',
    restart: 'It still has its files',
  },
};

/** Who gave a command. */
function by(line: number): string {
  if (line < 0) return line === -2 ? 'The test' : 'Random faults';
  return line === 0 ? 'You' : `Line ${line} of the scenario`;
}

function performed({ command, nodes: ids, line }: EventOf<'CommandPerformed'>): Sentence {
  const next = command.type === 'transfer' ? onlyMeant(command, ids) : null;
  // A name of the script (`let old = leader`) says nothing without the script.
  const isNamed =
    'nodes' in command && command.type !== 'replace' && command.nodes?.every(({ kind }) => kind === 'name');
  const meant = isNamed ? ids : next ? [next] : null;
  const text = uncapital(commandSentence(meant ? withNodes(command, meant) : command));
  // The processes that the words don't name. A partition is easier to see than to read.
  const words = text.split(/[^\w]+/);
  const unnamed = next || command.type === 'partition' ? [] : ids.filter((id) => !words.includes(id));
  return report(write`${by(line)}: ${text}${unnamed.length === 0 ? '' : write` (${nodes(unnamed)})`}.`);
}

function violated({ violation }: EventOf<'InvariantViolated'>): Sentence {
  const { invariant: id, detail, index } = violation;
  const invariant = invariantOf(id);
  const where = index === null ? '' : ` at index ${index}`;
  const text = write`${{ strong: `Broken rule: ${capital(invariant?.name ?? id)}` }}${where}. ${stopped(detail)}`;
  if (!invariant) return report(text);
  return { text, why: `The rule (${id}) says: ${invariant.statement}`, rule: null };
}
