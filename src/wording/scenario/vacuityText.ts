// Says what a vacuous check has judged, and what to write instead. For the editor and the CLI alike.
import { negated } from '../../model/scenario/scenario.ts';
import type { CheckAction, VacuousCheck } from '../../model/scenario/vacuousCheck.ts';
import { DEFAULT_AWAIT_MS } from '../../scenario/bounds.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { opText } from '../text/op.ts';
import { secondsText, sentences } from '../text/richText.ts';

export function vacuityText({ action, vacuity }: VacuousCheck): string {
  switch (vacuity.code) {
    case 'too-early': {
      const { commandLine: line, at, falseAt } = vacuity;
      const time = secondsText(falseAt);
      const seconds = Math.max(1, Math.ceil((falseAt - at) / 1000));
      const opposite = action.condition.kind === 'no leader' ? 'leader' : printCondition(negated(action.condition));
      return sentences(
        t`This is checked before the cluster can react to line ${line}. By ${time} s, it’s false.`,
        insteadText(verbatim`wait ${seconds}s; expect ${printCondition(action.condition)}`),
        t`If you mean only this moment, put “await ${opposite}” after it.`,
      );
    }
    case 'earlier-answer': {
      const judged = opText(vacuity.judged);
      const open = opText(vacuity.open);
      return sentences(
        t`This judges the answer to an earlier request, “${judged}”. The latest, “${open}”, has no answer.`,
        beforeText(awaitAnswered(vacuity.open.clientId)),
      );
    }
    case 'change-not-begun': {
      const open = opText(vacuity.open);
      return sentences(
        t`This judges the shards before “${open}”, which has no answer yet.`,
        beforeText(awaitAnswered(vacuity.open.clientId)),
      );
    }
    case 'in-no-log': {
      const open = opText(vacuity.open);
      return sentences(
        t`This compares the logs before “${open}” has reached one.`,
        beforeText(awaitAnswered(vacuity.open.clientId)),
      );
    }
    case 'leader-without-majority': {
      const { node, name, isNamed, group } = vacuity;
      const leader = group === null ? 'leader' : verbatim`leader of ${group}`;
      const wait = verbatim`await leader != $${name}${printLimit(action)}`;
      const naming = verbatim`let ${name} = ${leader}`;
      const lines = isNamed ? wait : `${naming}; ${wait}`;
      const same = verbatim`leader $${name}`;
      return sentences(
        t`This accepts ${node} as the leader, although it can’t exchange messages with a majority.`,
        t`To wait for another leader, write “${lines}” instead.`,
        isNamed
          ? t`If you mean this one, use “${same}”.`
          : t`If you mean this one, put “${naming}” before the fault, and use “${same}”.`,
      );
    }
    case 'still-leader': {
      const { node, name, isNamed } = vacuity;
      const server = isNamed ? `$${name}` : node;
      const line = verbatim`${action.do} ${server}.role != leader${printLimit(action)}`;
      return sentences(
        t`This passes although ${node} hasn’t stepped down. To check that it does, write “${line}” instead.`,
        t`To check that another server leads, use “leader != ${server}”.`,
      );
    }
    case 'true-before-fault':
      return sentences(
        t`This was already true before line ${vacuity.commandLine}, so it says nothing about that fault.`,
        t`To check for another leader, put “let l = leader” before the fault, and use “leader != $l”.`,
      );
    case 'no-leader':
      return sentences(
        t`This passes because nobody leads. If you mean that, use “no leader”.`,
        t`To check that the leader stays, put “await leader; let l = leader; always leader = $l” before the fault.`,
      );
    case 'earlier-election':
    case 'no-old-leader': {
      const naming = verbatim`let old = leader`;
      return sentences(
        vacuity.code === 'earlier-election'
          ? t`This accepts a leader that was elected before line ${vacuity.commandLine}.`
          : t`There is no old leader yet, so this says nothing about a change of leader.`,
        t`To mean an earlier leader, put “${naming}” above, and use “$old”.`,
      );
    }
    case 'no-answers': {
      const { client, isWaiting, hasWorkload, isOverdue } = vacuity;
      const isOfAppends = action.condition.kind === 'appends once';
      const call = isOfAppends ? verbatim`call ${client} append x a` : verbatim`call ${client} get x`;
      const request = isWaiting ? awaitAnswered(client) : `${call}; ${awaitAnswered(client)}`;
      // One answer would end the warning, and leave the workload untested. The `await` shows a fault that lasts.
      const forWorkload = isOverdue ? verbatim`${request}; wait 5s` : verbatim`wait 5s`;
      return sentences(
        isOfAppends
          ? t`No append has been answered, so this has no answer to judge.`
          : t`No read or write has been answered, so this has no answer to judge.`,
        beforeText(hasWorkload ? forWorkload : request),
        t`If a fault prevents the answer, let a request finish before that fault.`,
      );
    }
  }
}

const awaitAnswered = (client: string): string => verbatim`await answered ${client}`;

const printLimit = (action: CheckAction): string =>
  action.do === 'await' && action.within !== DEFAULT_AWAIT_MS ? verbatim` within ${action.within}` : '';

const insteadText = (lines: string): string => t`Write “${lines}” instead.`;

const beforeText = (lines: string): string => t`Put “${lines}” before this check.`;

/** A part of a verdict. */
export const vacuousLineText = (line: number): string => t`line ${line} may test nothing`;
