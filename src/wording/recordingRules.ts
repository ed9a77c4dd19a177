// The rules that a recording is checked against: which were checked, and why the others weren't.

import type { Violation } from '../model/ghost.ts';
import type { Outcome, Unchecked } from '../model/recording.ts';
import { plural } from './richText.ts';
import { SERVICE_LACK_TEXTS, SERVICE_RULE_NAMES } from './serviceFindings.ts';
import { violationText } from './violation.ts';

type Rule = Unchecked['rule'];

export const RULE_NAMES: Readonly<Record<Rule, string>> = {
  ...SERVICE_RULE_NAMES,
  'one-leader': 'one leader per term',
  'one-vote': 'one vote per term',
  terms: 'higher terms are taken and older ones refused',
  'term-kept': 'terms survive a restart',
  'vote-up-to-date': 'no vote for an older log',
  'vote-given': 'no vote is wrongly refused',
  'election-majority': 'a majority elects',
  'vote-saved': 'votes are saved',
  'entries-saved': 'entries are saved',
  restored: 'saved state is restored',
  'log-matching': 'one command per index and term',
  requests: 'requests describe their sender’s log',
  append: 'only matching entries are taken',
  'append-taken': 'no entries are wrongly refused',
  progress: 'nextIndex and matchIndex follow the replies',
  snapshots: 'logs fit their snapshots',
  'commit-current-term': 'no old term is committed by counting',
  'commit-majority': 'a majority commits',
  'follower-commit': 'followers commit no more than their leader',
  'leader-completeness': 'leaders have all committed entries',
  'start-index': 'Start returns the right index',
  'same-commands': 'all apply the same commands',
  'apply-in-order': 'commands are applied in order',
  linearizable: 'clients get linearizable answers',
};

const LACK_TEXTS: Readonly<Record<Unchecked['code'], string>> = {
  ...SERVICE_LACK_TEXTS,
  'no-state': 'The file has only printed lines, or what a test did.',
  'no-terms': 'Some requests have no term that can be read.',
  'no-votes': 'The servers’ terms and votes are missing, or no message confirms them.',
  'no-logs': 'The servers’ terms and logs are missing, or no message confirms them.',
  'no-commands': 'The recording doesn’t tell which command is at which index.',
  'no-commit-index': 'The servers’ commit indexes are missing, or no message confirms them.',
  'no-progress': 'The leaders’ nextIndex and matchIndex are missing, or no message confirms them.',
  'no-replies': 'The recording doesn’t tell which request a reply answers.',
  'no-saves': 'The recording doesn’t tell when a server saves its state.',
  'no-applied': 'The recording has no applied commands.',
  'no-members': 'It isn’t known which servers have a vote.',
  'no-clients': 'The recording has no checked history of the clients.',
  gaps: 'Lines are missing or out of order.',
  'no-case': 'The recording has no such case.',
};

const namesOf = (rules: readonly Rule[]): string => rules.map((rule) => RULE_NAMES[rule]).join('; ');

export function checkedCount(checked: readonly Rule[], unchecked: readonly Unchecked[]): string {
  return `${checked.length} of ${checked.length + unchecked.length} rules were checked`;
}

export function checkedText(checked: readonly Rule[]): string {
  return checked.length === 0 ? 'No rule could be checked.' : `Checked: ${namesOf(checked)}.`;
}

/** One text for each reason. */
export function uncheckedTexts(unchecked: readonly Unchecked[]): string[] {
  return [...new Set(unchecked.map(({ code }) => code))].map((code) => {
    const rules = unchecked.filter((one) => one.code === code).map(({ rule }) => rule);
    return `Not checked: ${namesOf(rules)}. ${LACK_TEXTS[code]}`;
  });
}

export const OUTCOME_WORDS: Readonly<Record<Outcome, string>> = {
  ok: 'no broken rule',
  fail: 'fails',
  part: 'incomplete',
  unchecked: 'not checked',
};

export function runsText(runs: number, failed: number): string {
  if (failed === 0) return `This file has ${runs} runs, and none fails.`;
  return plural(failed, `This file has ${runs} runs, and 1 fails.`, `This file has ${runs} runs, and ${failed} fail.`);
}

/** What an exported trace says of a rule that the simulator saw broken. */
export function violationSaid(violation: Violation): string {
  return `The simulator’s check ${violation.invariant} failed. ${violationText(violation)}`;
}
