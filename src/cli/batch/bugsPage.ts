// docs/reference/bugs.md: every bug, the check that notices it, and the tests that find it.
import { type DetectingTest, LAB_SEEDS, RANDOM_RUNS } from '../../content/bugs/found.ts';
import { JOB_BUG_IDS } from '../../model/jobs/mapreduce.ts';
import { BUG_IDS, type BugId } from '../../model/scenario/setup.ts';
import { t } from '../../translations/translate.ts';
import { KVRAFTDB_URL } from '../../wording/bugs/bugReports.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { invariantById } from '../../wording/rules/invariants.ts';

const HEAD = `# Bugs

This page lists the bugs that you can switch on in the simulator. Each bug replaces one rule of Raft, of the sharded
store or of MapReduce with a wrong version. In a [scenario](scenario.md), write a line such as \`bug vote-twice\`. In the
web app, **Add a bug** explains the correct rule, and **Show me** runs an example. A few bugs
[can't act under every profile](#bugs-that-a-profile-keeps-from-acting).

- **Found in** links to real code that had the mistake. [KVRaftDB](${KVRAFTDB_URL}) is the
  solution of MIT's 2018 labs that this project started from.
- **Broken guarantee** names the [invariant](guarantees.md) whose check detects the bug, if there is such a check.
- **Lab tests** is the number of MIT's lab tests that detect the bug when each test is simulated with ${LAB_SEEDS} seeds.
- **Random runs** is the number of runs with random faults that it took to detect the bug. "None" means that ${RANDOM_RUNS}
  runs didn't detect it.

\`npm run -s bugs\` generates this page.

| bug | found in | broken guarantee | lab tests | random runs |
|---|---|---|---|---|
`;

/** A bug that changes no run under some setups. */
interface InertBug {
  readonly bug: BugId;
  /** Each is a line of a scenario. */
  readonly setups: readonly string[];
  readonly reason: string;
}

const OWN_FLOW_CONTROL = "etcd's flow control never calls the rule that the bug replaces.";

export const INERT_BUGS: readonly InertBug[] = [
  {
    bug: 'old-leader-accepted',
    setups: ['profile etcd prevote off check-quorum off'],
    reason:
      "A server drops an old leader's messages before it calls the rule that the bug replaces, unless it's a witness. With `prevote` or `check-quorum`, which this profile switches on, the bug acts.",
  },
  {
    bug: 'leader-unseated',
    setups: ['profile etcd check-quorum off'],
    reason: 'In etcd, only CheckQuorum makes a server ignore candidates while it hears from a leader.',
  },
  {
    bug: 'match-goes-back',
    setups: ['profile etcd'],
    reason: "etcd's own rule is the same, and its flow control ignores a reply with a lower index.",
  },
  { bug: 'answers-each-refusal', setups: ['profile etcd'], reason: OWN_FLOW_CONTROL },
  { bug: 'full-window', setups: ['profile etcd'], reason: OWN_FLOW_CONTROL },
  {
    bug: 'campaign-before-apply',
    setups: ['profile paper', 'profile labs'],
    reason: "A configuration counts as soon as it's in the log, so none waits to be applied.",
  },
];

const INERT_SECTION = `
## Bugs that a profile keeps from acting

Under these setups, the bug changes nothing, so a run that passes says nothing about it. Under any profile, some bugs also
need an option that their example sets, as \`full-window\` and \`answers-each-refusal\` need a \`window\` of 2 or more.

| bug | setup | why |
|---|---|---|
${INERT_BUGS.map(({ bug, setups, reason }) => `| \`${bug}\` | \`${setups.join('`, `')}\` | ${reason} |\n`).join('')}`;

export function bugsPageMarkdown(found: ReadonlyMap<BugId, readonly DetectingTest[] | null>): string {
  return HEAD + BUG_IDS.map((bug) => `| ${row(bug, found.get(bug)).join(' | ')} |\n`).join('') + INERT_SECTION;
}

const isOfJob = (bug: BugId) => JOB_BUG_IDS.some((id) => id === bug);

function row(bug: BugId, found: readonly DetectingTest[] | null = null): string[] {
  const { title, seen, alarm } = BUG_TEXTS[bug];
  const sources = seen.map(({ where, source }) => `[${t(where)}](${source})`).join(', ');
  const invariant = invariantById(alarm ?? '');
  const about = [`${t(title)}<br>\`${bug}\``, sources, invariant ? `${alarm}: ${t(invariant.name)}` : ''];
  if (!found) return [...about, '?', '?'];
  const labs = found.filter(({ test }) => test !== 'random');
  const random = isOfJob(bug) ? '' : (found.find(({ test }) => test === 'random')?.seeds ?? 'none');
  return [...about, String(labs.length), String(random)];
}
