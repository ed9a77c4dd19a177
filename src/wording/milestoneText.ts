// What happened at a milestone, as a phrase: `n3 crashes`.

import type { Event } from '../model/event.ts';
import { taskName } from '../model/mapreduce.ts';
import type { Milestone } from '../model/timeline.ts';
import { commandEvent } from './commandEvent.ts';
import { findingTitle } from './findings.ts';
import { invariantOf } from './invariants.ts';
import { opText } from './op.ts';
import { scriptProblemText } from './scriptProblem.ts';

export function milestoneText({ kind, node, term, text, command, event }: Milestone): string {
  if (command) return commandEvent(command, node);
  if (event) return eventText(event);
  switch (kind) {
    case 'candidate':
      return `${node} starts an election in term ${term}`;
    case 'leader':
      return `${node} leads term ${term}`;
    case 'stepdown':
      return `${node} steps down`;
    case 'return':
      return `${node} gets its answer`;
    case 'crash':
      return `${node} crashes`;
    case 'restart':
      return `${node} restarts`;
    case 'violation':
      return `Broken: ${invariantOf(text)?.name ?? text}`;
    default:
      return text;
  }
}

function eventText(event: Event): string {
  switch (event.type) {
    case 'CommitAdvanced':
      return `${event.node} commits index ${event.to}`;
    case 'OperationCalled':
      return `${event.operation.clerk} sends ${opText(event.operation.op)}`;
    case 'SnapshotTaken':
    case 'SnapshotInstalled':
      return `${event.node}: snapshot through index ${event.lastIncludedIndex}`;
    case 'ResultAccepted':
      return `${taskName(event.task)} completed`;
    case 'TaskTimedOut':
      return `${taskName(event.task)} is late`;
    case 'MapsEnded':
      return 'maps are done';
    case 'JobEnded':
      return 'the job is done';
    case 'MistakeFound': {
      const { kind, facts } = event.finding;
      return kind === 'rule' ? `Broken: ${findingTitle(facts.code)}` : findingTitle(facts.code);
    }
    case 'RuleFailed':
      return scriptProblemText({ code: 'own-rule', ownRule: event.ownRule, fault: event.fault });
    case 'ExpectationFailed':
      return `expectation failed: ${scriptProblemText(event.problem)}`;
    case 'ScenarioEnded':
      return event.isEarly ? 'the scenario ends early' : 'the scenario ends';
    default:
      return '';
  }
}
