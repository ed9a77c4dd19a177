// Describes a milestone (a notable event on the timeline) as a phrase: `n3 crashes`.

import type { Event } from '../../model/event.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import type { Milestone } from '../../model/timeline.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { recordedFindingTitle } from '../problems/recordedFinding.ts';
import { scriptProblemText } from '../problems/scriptProblem.ts';
import { invariantName } from '../rules/invariants.ts';
import { commandEventText, withCaveat } from '../scenario/commandText.ts';
import { opText } from '../text/op.ts';
import { sentences } from '../text/richText.ts';
import { correctDecisionText } from './wrongDecision.ts';

export function milestoneText({ kind, node, term, text, command, caveat, event }: Milestone): string {
  if (command) return withCaveat(commandEventText(command, node), caveat);
  if (kind === 'wrong' && event) return sentences(t`${node ?? ''} decides wrongly.`, correctDecisionText(event));
  if (event) return eventText(event);
  const who = node ?? '';
  switch (kind) {
    case 'candidate':
      return t`${who} starts an election in term ${term}`;
    case 'leader':
      return t`${who} leads term ${term}`;
    case 'stepdown':
      return t`${who} steps down`;
    case 'return':
      return t`${who} gets its answer`;
    case 'crash':
      return t`${who} crashes [as event]`;
    case 'restart':
      return t`${who} restarts [as event]`;
    case 'violation':
      return t`Broken: ${invariantName(text)}`;
    default:
      return scenarioText(text);
  }
}

function eventText(event: Event): string {
  switch (event.type) {
    case 'CommitAdvanced':
      return t`${event.node} commits index ${event.to}`;
    case 'OperationCalled':
      return t`${event.operation.clerk} sends ${opText(event.operation.op)}`;
    case 'SnapshotTaken':
    case 'SnapshotInstalled':
      return t`${event.node}: snapshot through index ${event.lastIncludedIndex}`;
    case 'ResultAccepted':
      return t`${taskName(event.task)} completed [as task]`;
    case 'TaskTimedOut':
      return t`${taskName(event.task)} is late`;
    case 'MapsEnded':
      return t`maps are done`;
    case 'JobEnded':
      return t`the job is done`;
    case 'MistakeFound': {
      const findingTitle = recordedFindingTitle(event.finding);
      return event.finding.kind === 'rule' ? t`Broken: ${findingTitle}` : findingTitle;
    }
    case 'RuleFailed':
      return scriptProblemText({ code: 'own-rule', ownRule: event.ownRule, fault: event.fault });
    case 'ExpectationFailed':
      return t`expectation failed: ${scriptProblemText(event.problem)}`;
    case 'ScenarioEnded':
      return event.isEarly ? t`the scenario ends early` : t`the scenario ends`;
    default:
      return '';
  }
}
