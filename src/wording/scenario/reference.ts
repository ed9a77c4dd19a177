// A quick reference of the scenario language, with one example of each construct in the parser's order.

import type { CommandType } from '../../model/scenario/command.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import { COMMAND_WORDS } from '../../scenario/commands.ts';
import { SELECTOR_WORDS } from '../../scenario/selectors.ts';
import { printAllOptions } from '../../scenario/setupLines.ts';
import type { STATEMENT_KEYWORDS } from '../../scenario/statements.ts';
import { perLanguage, t, verbatim } from '../../translations/translate.ts';

/** These keywords need no example, because the examples of other keywords include them. */
type CoveredKeyword = 'about' | 'reveal';

/**
 * One example for each keyword. The compiler finds missing ones, and a test parses them all. Only captions and comments are
 * translated.
 */
const statementExamples = (): {
  readonly [W in Exclude<(typeof STATEMENT_KEYWORDS)[number], CoveredKeyword>]: string;
} => ({
  await: verbatim`await leader within 500`,
  expect: verbatim`expect no violation`,
  always: 'always n1.currentTerm < 100',
  note: t`note A caption`,
  show: t`show servers, logs, terms; stop All have the entry.`,
  stop: t`about leader; stop It sends heartbeats.`,
  question: t`question How many of three may crash? { choice One; correct; because Two remain; choice Two; because One is too few }; reveal`,
  goal: t`goal Crash the leader. { reach no leader; hint Press X.; solve crash leader }`,
  wait: 'wait 100..300',
  repeat: verbatim`repeat 3 { crash any up; wait 500 }`,
  if: verbatim`if no leader { restart down }`,
  choose: 'choose { 50% { heal } }',
  let: t`let old = leader  # then: crash $old`,
  measure: t`measure took = now  # reports the value`,
  agree: 'agree 101 on 3',
  end: 'end',
});

const commandExamples = (): { readonly [W in CommandType]: string } => ({
  call: 'call c1 put x 1',
  'give-up': 'give-up c1',
  start: 'start leader 101',
  workload: t`workload  # clients keep sending`,
  nemesis: t`nemesis  # random faults`,
  crash: 'crash leader',
  restart: 'restart down',
  pause: 'pause n1',
  resume: 'resume n1',
  timeout: verbatim`timeout any follower`,
  heartbeat: t`heartbeat leader  # sends one now`,
  sync: t`sync n2  # its disk write is done now`,
  transfer: t`transfer n3  # n3 becomes the leader`,
  add: t`add n6  # or: add n6 as learner`,
  remove: 'remove n2',
  promote: t`promote n6  # a learner gets a vote`,
  demote: t`demote n3  # a voter becomes a learner`,
  replace: 'replace n2, n3 by n6, n7',
  recover: t`recover n1  # by force: n1 becomes the only member`,
  switch: verbatim`switch prevote on`,
  change: 'change window 8',
  snapshot: 'snapshot n2',
  wipe: t`wipe n1  # loses its disk`,
  backup: t`backup n1  # copies its disk`,
  restore: t`restore n1  # its disk is as it was then`,
  disk: 'disk followers 5..10',
  apply: t`apply n3 500  # ms for each entry`,
  clock: 'clock n3 50%',
  cut: 'cut leader <> n2',
  mend: 'mend leader <> n2',
  link: 'link n1 <> n2 loss 10%',
  partition: 'partition n1, n2 | rest',
  heal: t`heal  # ends all cuts`,
  disconnect: 'disconnect leader',
  connect: 'connect disconnected',
  network: 'network unreliable',
  drop: 'drop next AppendEntries leader > n3',
  duplicate: 'duplicate next RequestVoteReply n3 > n1',
  deliver: 'deliver next RequestVote n1 > n3',
  delay: 'delay next AppendEntries n1 > n3 50',
  bug: verbatim`bug on vote-twice on n3`,
  rule: 'rule electionQuorum {\n  return Math.floor(servers / 2) + 1;\n}',
});

/** Example conditions that work in any cluster. */
export const CONDITION_EXAMPLES = [
  'leader',
  'leader != n3',
  verbatim`new leader`,
  'no leader',
  'committed x=1 on 3',
  'applied 4 on 3',
  'value x=1 on n2',
  'value x=1 on majority',
  'n3.commitIndex >= 5',
  'leader.nextIndex for n3 = 5',
  'messages <= 42',
  'answered',
  'not answered',
  'answer c1 = 5',
  'no violation',
  'violation',
  'linearizable',
  'not linearizable',
  'terms agree',
  verbatim`logs agree`,
  'voters = n1, n2, n4',
  'learners = n3',
  'witnesses = none',
  'n3.voters = n1, n2',
  'n3.leader = n1',
  'joint',
  'appends once',
  'harm two-leaders',
];
export const SHARD_CONDITION_EXAMPLES = [
  'shard 3 at 100',
  'settled',
  'balanced 100',
  'members 100 = n1 n2',
  'moved least',
  'queries agree',
];
export const JOB_CONDITION_EXAMPLES = ['job done', 'output matches'];

interface ReferenceSection {
  readonly title: string;
  readonly lines: readonly string[];
}

/** What most scripts need. It stands above the full reference, of which only a few lines are in sight. */
export const essentialReference = (): readonly ReferenceSection[] => [
  {
    title: t`Most used`,
    lines: [
      t`await leader  # waits until it’s true`,
      commandExamples().call,
      'wait 200ms',
      t`expect value x=1 on n2  # checks now`,
      commandExamples().crash,
      commandExamples().restart,
    ],
  },
  {
    title: t`Lines with a fixed time`,
    lines: [
      verbatim`by hand`,
      t`@400 crash n3  # at 400 ms`,
      t`@400.2 heal  # after 2 steps of that ms`,
      verbatim`@900 expect leader`,
    ],
  },
];

/** Explains the two options whose 0 says nothing about their unit. */
function withUnit(option: string): string {
  if (option.startsWith('snapshot ')) return t`${option}  # bytes of log; 0 is never`;
  return option.startsWith('snapshot-every ') ? t`${option}  # entries; 0 is never` : option;
}

export const scenarioReference = perLanguage((): readonly ReferenceSection[] => [
  {
    title: t`Commands [as part of the scenario language]`,
    lines: [
      ...COMMAND_WORDS.map((word) => commandExamples()[word]),
      t`call c1 join 100  # with shards: groups start at 100`,
      verbatim`call c1 leave 100`,
    ],
  },
  {
    title: t`Waiting, checking and repeating`,
    lines: [...Object.values(statementExamples()), t`@900 heal  # at 900 ms`, t`+200 heal  # 200 ms later`],
  },
  {
    title: t`Conditions, after await, expect, always or if`,
    lines: [...CONDITION_EXAMPLES, ...SHARD_CONDITION_EXAMPLES, ...JOB_CONDITION_EXAMPLES],
  },
  {
    title: t`Who a command is for`,
    lines: [
      'n3',
      'c1',
      'any follower',
      'any 2 followers',
      ...SELECTOR_WORDS,
      t`leader of 100  # of this group, with shards`,
    ],
  },
  {
    title: t`Setup, with default values`,
    lines: [
      'raft 1',
      t`title My scenario`,
      ...printAllOptions(DEFAULT_SETUP).map(withUnit),
      'bug no-dedup on n3',
      'job wordcount',
      verbatim`vary none | bug vote-twice`,
    ],
  },
]);
