// Works out how to apply changed settings: with commands in the current run, or with a new run.

import { isEqual } from '../../../model/base/isEqual.ts';
import type { Command, SelectorList } from '../../../model/scenario/command.ts';
import { CHANGEABLE_OPTIONS, SWITCHABLE_OPTIONS } from '../../../model/scenario/runtimeOptions.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { BUG_IDS, SETUP_FIELDS, SETUP_OPTIONS, type Setup, type SetupField } from '../../../model/scenario/setup.ts';
import type { SetupOption } from '../../../model/scenario/setupOption.ts';
import { reparse } from '../../../scenario/sourceText.ts';
import { syntaxErrorText } from '../../../wording/scenario/errors.ts';
import { optionName } from '../../../wording/scenario/optionNames.ts';
import { bugTarget } from './draft.ts';

/** Returns the display names of the changed options that need a new run. */
export function changesNeedingNewRun(running: Setup, next: Setup): string[] {
  return SETUP_FIELDS.flatMap((field) => {
    const { changedBy }: SetupOption = SETUP_OPTIONS[field];
    return changedBy !== undefined || isEqual(running[field], next[field]) ? [] : [optionName(field)];
  });
}

/** The options that the command `link` changes. */
type ChangedByLink = {
  [F in SetupField]: (typeof SETUP_OPTIONS)[F] extends { readonly changedBy: 'link' } ? F : never;
}[SetupField];

const ALL: SelectorList = [{ kind: 'all' }];
const SERVERS: SelectorList = [{ kind: 'servers' }];

/** Returns the commands that change a running cluster to the new setup. Options that need a new run are skipped. */
export function setupChangeCommands(running: Setup, next: Setup): Command[] {
  const ifChanged = <F extends SetupField>(field: F) => (isEqual(running[field], next[field]) ? null : next[field]);
  const link: { readonly [F in ChangedByLink]: Setup[F] | null } = {
    loss: ifChanged('loss'),
    duplicate: ifChanged('duplicate'),
    latency: ifChanged('latency'),
  };
  const commands: Command[] = [];
  if (Object.values(link).some((value) => value !== null))
    commands.push({ type: 'link', from: ALL, to: ALL, both: true, ...link });
  const [disk, apply] = [ifChanged('disk'), ifChanged('apply')];
  if (disk !== null) commands.push({ type: 'disk', nodes: SERVERS, delay: disk });
  if (apply !== null) commands.push({ type: 'apply', nodes: SERVERS, delay: apply });
  for (const option of CHANGEABLE_OPTIONS) {
    const value = ifChanged(option);
    if (value !== null) commands.push({ type: 'change', option, value });
  }
  for (const option of SWITCHABLE_OPTIONS) {
    const on = ifChanged(option);
    if (on !== null) commands.push({ type: 'switch', option, on });
  }
  for (const bug of BUG_IDS) {
    const [before, after] = [bugTarget(running.bugs, bug), bugTarget(next.bugs, bug)];
    if (before === after) continue;
    if (before !== '') commands.push({ type: 'bug', bug, nodes: selectionOfBugTarget(before), on: false });
    if (after !== '') commands.push({ type: 'bug', bug, nodes: selectionOfBugTarget(after), on: true });
  }
  return commands;
}

/** Turns a bug's target (a server id, or '*') into a selection; null means all servers. */
export function selectionOfBugTarget(place: string): SelectorList | null {
  return place === '*' ? null : [{ kind: 'id', id: place }];
}

/** Returns the setup for rerunning the script: the script's own changes are undone, and the user's changes are kept. */
export function withoutScriptChanges(start: Setup, running: Setup, next: Setup): Setup {
  const untouched = SETUP_FIELDS.filter((field) => isEqual(running[field], next[field]));
  const bugs = isEqual(running.bugs, next.bugs) ? start.bugs : next.bugs;
  return { ...next, ...Object.fromEntries(untouched.map((field) => [field, start[field]])), bugs };
}

/** Returns the scenario with a new setup, or the reason why its script doesn't fit. Dropping the script also drops the title and the checks. */
export function scenarioWithSetup(
  scenario: Scenario,
  setup: Setup,
  withScript: boolean,
): { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly reason: string } {
  const base =
    withScript || scenario.script.length === 0 ? scenario : { ...scenario, script: [], title: '', annotations: [] };
  const read = reparse({ ...base, setup, userCommands: [] });
  if (read.ok) return read;
  return { ok: false, reason: syntaxErrorText(read.errors[0]) };
}
