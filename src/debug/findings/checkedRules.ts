// Texts that say which rules were checked in a recording, and why the others were skipped.

import type { RecordingOutcome } from '../../model/recordedRun.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { andList, joinWithSemicolons, plural, sentences } from '../../wording/text/richText.ts';
import {
  type FieldMapping,
  isWrongCorrection,
  type Obstacle,
  type PersistentPart,
  type UncheckedRule,
} from '../recording/recording.ts';

type Rule = UncheckedRule['rule'];

const RULE_NAMES: Readonly<Record<Rule, Untranslated>> = {
  'replicas-agree': later`replicas hold the same data`,
  'applied-once': later`a request takes effect once`,
  'answer-after-commit': later`a write is confirmed after its commit`,
  'snapshot-complete': later`snapshots keep data and sessions`,
  'refusal-true': later`a refused put has no effect`,
  'shard-owner': later`only the group that has a shard serves it`,
  'query-answered': later`a query gets the configuration that it asks for`,
  'configs-in-order': later`groups apply configurations in order`,
  'moves-end': later`every shard move finishes`,
  'one-leader': later`one leader per term`,
  'one-vote': later`one vote per term`,
  terms: later`higher terms are adopted and older ones refused`,
  'term-kept': later`terms survive a restart`,
  'vote-up-to-date': later`no vote for an older log`,
  'vote-given': later`no vote is wrongly refused`,
  'election-majority': later`a majority elects`,
  'vote-saved': later`votes are saved`,
  'entries-saved': later`entries are saved`,
  restored: later`saved state is restored`,
  'log-matching': later`one command per index and term`,
  requests: later`requests describe their sender’s log`,
  append: later`only matching entries are accepted`,
  'append-taken': later`no entries are wrongly refused`,
  progress: later`nextIndex and matchIndex follow the replies`,
  snapshots: later`logs fit their snapshots`,
  'commit-current-term': later`entries of earlier terms aren’t committed by counting copies`,
  'commit-majority': later`a majority commits`,
  'follower-commit': later`followers commit no more than their leader`,
  'leader-completeness': later`leaders have all committed entries`,
  'start-index': later`Start returns the right index`,
  'same-commands': later`all apply the same commands`,
  'apply-in-order': later`commands are applied in order`,
  linearizable: later`clients get linearizable answers`,
};

const SKIP_REASON_TEXTS: Readonly<Record<UncheckedRule['code'], Untranslated>> = {
  'no-data': later`The services’ state is missing, or no field of it holds what the clients wrote.`,
  'no-entries': later`It isn’t known which log entry belongs to which operation.`,
  'no-configs': later`No field shows which configuration a group has reached.`,
  'no-shards': later`The configurations, or the shards of the keys, aren’t known.`,
  undecided: later`There are too many possible orders of the operations, so the search has given up.`,
  'no-state': later`The file has only printed lines, or what a test did.`,
  'no-terms': later`Some requests have no term that can be read.`,
  'no-votes': later`The servers’ terms and votes are missing, or no message confirms them.`,
  'no-logs': later`The servers’ terms and logs are missing, or no message confirms them.`,
  'no-commands': later`The recording doesn’t show which command is at which index.`,
  'no-commit-index': later`The servers’ commit indexes are missing, or no message confirms them.`,
  'no-progress': later`The leaders’ nextIndex and matchIndex are missing, or no message confirms them.`,
  'no-replies': later`The recording doesn’t show which request a reply answers.`,
  'no-saves': later`The recording doesn’t show when a server saves its state.`,
  'no-applied': later`The recording has no applied commands.`,
  'no-members': later`It isn’t known which servers have a vote.`,
  'no-clients': later`The recording has no checked history of the clients.`,
  gaps: later`Lines are missing or out of order.`,
  'no-case': later`The situation to check never occurs in the recording.`,
};

const namesOf = (rules: readonly Rule[]): string => joinWithSemicolons(rules.map((rule) => t(RULE_NAMES[rule])));

/** Says in one line why rules weren't checked. If the user can name a field, the line ends with a question. */
export function obstacleText({ code, rules, field }: Obstacle): string {
  if (field && code === 'gaps') return t`Lines are missing or out of order, so not every rule was checked.`;
  if (field && isWrongCorrection(field)) return wrongCorrectionText(field);
  if (field) return unreadFieldText(field, rules);
  return sentences(
    t(SKIP_REASON_TEXTS[code]),
    // Other rules may be unchecked for other reasons, so this isn't their total.
    plural(rules, t`For that reason, 1 rule wasn’t checked.`, t`For that reason, ${rules} rules weren’t checked.`),
  );
}

/** Returns the field that the user should name, or null if no choice of a field would help. */
export function fieldToName({ code, field }: Obstacle): FieldMapping | null {
  return field && code !== 'gaps' && field.choices.length > 0 ? field : null;
}

function wrongCorrectionText({ field, meaning, agreed, differed }: FieldMapping): string {
  const [name, cases] = [field ?? '', agreed + differed];
  return t`You named ${name} as ${meaning}, but the recording contradicts that in ${differed} of ${cases} cases. Is it the right field?`;
}

function remedyText({ place, meaning, choices, agreed }: FieldMapping): string {
  if (choices.length > 0) return place === 'entry' ? t`Which field is the term?` : t`Which field is it?`;
  if (meaning !== 'log') return t`Add it to the state that you report.`;
  // A list that had the entries of a request is the log, or its tail.
  return agreed === 0
    ? t`The state needs the whole log, as a list of entries.`
    : t`The entries’ positions don’t fit their indexes. Look for missing entries, unused slots, or a gap after a dummy entry.`;
}

function unreadFieldText(field: FieldMapping, rules: number): string {
  const { place, meaning } = field;
  const what = place === 'entry' ? t`Your log entries` : t`Your ${meaning} [as a field]`;
  return sentences(
    rules > 1
      ? t`${what} couldn’t be read, so ${rules} rules weren’t checked.`
      : t`${what} couldn’t be read, so not every rule was checked.`,
    remedyText(field),
  );
}

export function checkedRulesText(checked: readonly Rule[]): string {
  return checked.length === 0 ? t`No rule could be checked.` : t`Checked: ${namesOf(checked)}.`;
}

/** Returns one text for each reason why rules were skipped. */
export function uncheckedRulesTexts(unchecked: readonly UncheckedRule[]): string[] {
  return [...new Set(unchecked.map(({ code }) => code))].map((code) => {
    const rules = unchecked.filter((one) => one.code === code).map(({ rule }) => rule);
    return sentences(t`Not checked: ${namesOf(rules)}.`, t(SKIP_REASON_TEXTS[code]));
  });
}

export const RUN_OUTCOME_LABELS: Readonly<Record<RecordingOutcome, Untranslated>> = {
  ok: later`no broken rule`,
  fail: later`fails [as outcome of a run]`,
  part: later`incomplete [as outcome of a run]`,
  unchecked: later`not checked`,
  skipped: later`skipped [as outcome of a run]`,
};

export function failedRunCountText(runs: number, failed: number): string {
  if (failed === 0) return t`This file has ${runs} runs, and none fails.`;
  return plural(
    failed,
    t`This file has ${runs} runs, and 1 fails.`,
    t`This file has ${runs} runs, and ${failed} fail.`,
  );
}

const PERSISTENT_PART_NAMES = { terms: later`terms`, votes: later`votes [as saved state]`, logs: later`logs` } as const;

/** Lists parts of the servers' persistent state, such as `terms and votes`. */
export function persistentPartsText(parts: readonly PersistentPart[]): string {
  return andList(parts.map((part) => t(PERSISTENT_PART_NAMES[part])));
}
