// A quick reference of the scenario language, with one example of each construct in the parser's order.

import type { CommandType } from '../../model/scenario/command.ts';
import { BUG_IDS, DEFAULT_SETUP, SETUP_FIELDS, SETUP_OPTIONS, type SetupField } from '../../model/scenario/setup.ts';
import { COMMAND_WORDS } from '../../scenario/commands.ts';
import { SELECTOR_WORDS } from '../../scenario/selectors.ts';
import { printAllOptions } from '../../scenario/setupLines.ts';
import type { STATEMENT_KEYWORDS } from '../../scenario/statements.ts';
import { perLanguage, t, verbatim } from '../../translations/translate.ts';
import { BUG_TEXTS } from '../bugs/bugTexts.ts';
import { sentences } from '../text/richText.ts';
import { OPTION_NAMES } from './optionNames.ts';
import { SETUP_OPTION_TEXTS } from './setupOptions.ts';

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
  goal: t`goal Crash the leader. { reach no leader; hint Click it.; solve crash leader }`,
  wait: 'wait 100..300',
  repeat: t`repeat 3 { crash any up; wait 500 }  # a loop`,
  if: verbatim`if no leader { restart down }`,
  choose: 'choose { 50% { heal } }',
  let: t`let old = leader  # then: crash $old`,
  measure: t`measure took = now  # reports and prints the value`,
  agree: 'agree 101 on 3',
  end: 'end',
});

const commandExamples = (): { readonly [W in CommandType]: string } => ({
  call: t`call c1 put x 1  # or get, append, delete and cas`,
  'give-up': t`give-up c1  # stops retrying its request`,
  start: 'start leader 101',
  workload: t`workload  # clients keep sending`,
  nemesis: t`nemesis  # random faults`,
  crash: 'crash leader',
  restart: t`restart down  # all that have crashed`,
  pause: t`pause n1  # stalls a server or a worker`,
  resume: 'resume n1',
  timeout: t`timeout any follower  # it starts an election`,
  heartbeat: t`heartbeat leader  # sends one now`,
  sync: t`sync n2  # its disk write is done now`,
  transfer: t`transfer n3  # n3 becomes the leader`,
  add: t`add n6  # or: add n6 as learner`,
  remove: t`remove n2  # from the members`,
  promote: t`promote n6  # a learner gets a vote`,
  demote: t`demote n3  # a voter becomes a learner`,
  replace: t`replace n2, n3 by n6, n7  # reconfigures the members in one change`,
  recover: t`recover n1  # by force: n1 becomes the only member`,
  switch: verbatim`switch prevote on`,
  change: 'change window 8',
  snapshot: t`snapshot n2  # compacts its log now`,
  wipe: t`wipe n1  # loses its disk`,
  backup: t`backup n1  # copies its disk`,
  restore: t`restore n1  # its disk is as it was then`,
  disk: t`disk followers 5..10  # a slow disk: ms for each write`,
  apply: t`apply n3 500  # ms for each entry`,
  clock: t`clock n3 50%  # a server or a worker runs slow or fast`,
  cut: t`cut leader <> n2  # blocks a link, or with > one direction`,
  mend: t`mend leader <> n2  # unblocks that link`,
  link: t`link n1 <> n2 loss 10%  # loses a share of the messages`,
  partition: t`partition n1, n2 | rest  # splits the network`,
  heal: t`heal  # ends or undoes all cuts and partitions`,
  disconnect: 'disconnect leader',
  connect: t`connect disconnected  # they rejoin the network`,
  network: 'network unreliable',
  drop: t`drop next AppendEntries leader > n3  # loses one message`,
  duplicate: 'duplicate next RequestVoteReply n3 > n1',
  deliver: t`deliver next RequestVote n1 > n3  # releases one message at once`,
  delay: t`delay next AppendEntries n1 > n3 50  # holds one message back`,
  bug: verbatim`bug on vote-twice on n3`,
  rule: 'rule electionQuorum {\n  return Math.floor(servers / 2) + 1;\n}',
});

const commandLines = (): string[] => [
  ...COMMAND_WORDS.map((word) => commandExamples()[word]),
  t`call c1 get x via n2  # reads from this server only`,
  t`call c1 cas x 1 2  # compare and swap: from 1 to 2`,
  t`link all latency 100..200  # a slow network delays and reorders messages`,
  t`drop next answer servers > c1  # the client’s reply is lost`,
  t`call c1 join 100  # with shards: groups start at 100`,
  verbatim`call c1 leave 100`,
  t`call c1 move 3 to 101  # moves shard 3 to group 101`,
  t`crash leader of 100  # of this group, with shards`,
  t`crash leader of 0  # of the shard controller`,
];

/** Each can follow `await`. Those about shards or a job need such a setup. */
export const conditionExamples = (): string[] => [
  t`leader  # one has won an election, and is alive`,
  verbatim`leader != n3`,
  t`new leader  # of a later term, whichever server it is`,
  verbatim`no leader`,
  t`count of leaders = 1  # how many servers lead`,
  t`committed x=1 on 3  # by at least 3 servers`,
  t`applied 4 on 3  # entry 4, by at least 3 servers`,
  t`value x=1 on n2  # its store has this key and value`,
  verbatim`value x=1 on majority`,
  t`value x=none on servers  # the key is missing or deleted`,
  t`n3.role = candidate  # its state, such as follower or down`,
  t`n3.role = voter  # or learner, or witness`,
  t`any server.currentTerm > 5  # a term has increased`,
  t`n3.votedFor = n1  # whom it has voted for`,
  verbatim`n3.commitIndex >= 5`,
  t`n3.lastApplied = leader.commitIndex  # it has caught up, and is up to date`,
  t`n3.lastIndex - n3.snapshotIndex < 20  # the length or size of its log`,
  t`n3.snapshotIndex > 0  # it has taken or installed a snapshot`,
  verbatim`leader.nextIndex for n3 = 5`,
  t`leader.matchIndex for n3 >= 5  # what is replicated there`,
  t`messages <= 42  # how many were sent`,
  t`requests of c1 > 1  # a client has retried`,
  t`elections <= 2  # how many have started`,
  t`now < 2000  # the time in ms`,
  t`answered  # all requests are done`,
  t`not answered  # a request is pending, or has timed out`,
  t`answer c1 = 5  # the client’s last result`,
  t`answer c1 = ok  # a write has succeeded; a failed cas is refused`,
  t`no violation  # safety: no guarantee is broken`,
  t`violation  # any guarantee is broken`,
  t`violation I2  # Election Safety is broken`,
  t`linearizable  # the history is consistent`,
  t`not linearizable  # as after a stale read`,
  t`terms agree  # all are the same`,
  t`logs agree  # all have converged, and are the same`,
  t`voters = n1, n2, n4  # the cluster’s members`,
  verbatim`learners = n3`,
  verbatim`witnesses = none`,
  verbatim`n3.voters = n1, n2`,
  verbatim`n3.learners = none`,
  verbatim`n3.witnesses = none`,
  t`n3.members = n1, n2, n3  # in its own configuration`,
  t`n3.leader = n1  # the leader that it knows`,
  t`joint  # a joint consensus is under way`,
  t`appends once  # no duplicate was executed`,
  verbatim`harm two-leaders`,
  t`harm lost-write  # confirmed data is lost`,
  t`shard 3 at 100  # this group owns and serves it`,
  t`settled  # all shards have migrated, and are rebalanced`,
  t`balanced 100  # the shards are spread evenly`,
  verbatim`members 100 = n1 n2`,
  verbatim`moved least`,
  verbatim`queries agree`,
  t`n3.config = 2  # its shard configuration`,
  t`job done  # MapReduce has finished`,
  t`output matches  # the job’s result is correct`,
  t`completed of map = 3  # how many tasks are done`,
  t`attempts of map > 3  # a task was reassigned or retried`,
];

/** No condition says these by itself. */
const comparisonExamples = (): string[] => [
  t`await leader; let l = leader; always leader = $l  # from here on, the same leader stays, unchanged`,
  t`await leader; let l = leader; crash $l; await leader != $l  # it has changed to another, different server`,
  t`if answer c1 = ok { expect answer c2 = refused }  # compares two clients’ answers`,
];

/** A value other than the default, for each option. */
const OPTION_VALUES: Readonly<Record<SetupField, string>> = {
  servers: '3',
  spares: '2',
  hiddenSpares: '0',
  shards: '10',
  groups: '2',
  controllers: '1',
  handover: 'clerk',
  clerks: '2',
  seed: '7',
  profile: 'etcd',
  latency: '50..100',
  loss: '10%',
  duplicate: '10%',
  bandwidth: '100',
  election: '300..600',
  heartbeat: '100',
  network: 'labrpc',
  disk: '5..10',
  apply: '5',
  snapshot: '1000',
  snapshotEvery: '10',
  snapshotKeep: '5',
  batch: '10',
  window: '8',
  chunk: '100',
  retry: '500',
  noop: 'off',
  conflictHints: 'off',
  prevote: 'on',
  checkQuorum: 'on',
  readIndex: 'on',
  leaseReads: 'on',
  followerReads: 'on',
  priorities: 'on',
};

function optionExample(field: SetupField): Example {
  const { label, hint } = SETUP_OPTION_TEXTS[field];
  const { name } = OPTION_NAMES[field];
  const value = OPTION_VALUES[field];
  // The label of a switch says what it does when it's on.
  const line = `${SETUP_OPTIONS[field].keyword} ${value}  # ${t(value === 'on' ? label : name)}`;
  return { kind: 'statement', line, about: sentences(t(name), hint && t(hint)) };
}

const setupExamples = (): Example[] => [
  ...SETUP_FIELDS.map(optionExample),
  { kind: 'statement', line: t`job wordcount workers 3 splits 8 reduces 2  # a MapReduce job with 8 map tasks` },
];

const bugExamples = (): string[] => BUG_IDS.map((bug) => `bug ${bug}  # ${t(BUG_TEXTS[bug].title)}`);

/** A line of the reference that an error can show. `about` has further words by which it's found. */
export interface Example {
  readonly kind: 'statement' | 'condition' | 'bug';
  readonly line: string;
  readonly about?: string;
}

/** The examples of lessons and of code are left out, because they are too long for a message. */
export const listExamples = perLanguage((): readonly Example[] => {
  const { show, stop, question, goal, ...statements } = statementExamples();
  const ofKind = (kind: Example['kind'], lines: string[]): Example[] => lines.map((line) => ({ kind, line }));
  return [
    ...ofKind(
      'statement',
      [...commandLines(), ...Object.values(statements)].filter((line) => !line.includes('\n')),
    ),
    ...setupExamples(),
    ...ofKind('condition', [...conditionExamples(), ...comparisonExamples()]),
    ...ofKind('bug', bugExamples()),
  ];
});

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
      'call c1 put x 1',
      'wait 200ms',
      t`expect value x=1 on n2  # checks now`,
      'crash leader',
      'restart down',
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
    lines: commandLines(),
  },
  {
    title: t`Waiting, checking and repeating`,
    lines: [
      ...Object.values(statementExamples()),
      ...comparisonExamples(),
      t`@900 heal  # at 900 ms`,
      t`+200 heal  # 200 ms later`,
    ],
  },
  {
    title: t`Conditions, after await, expect, always or if`,
    lines: conditionExamples(),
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
  { title: t`Setup, with other values`, lines: setupExamples().map(({ line }) => line) },
  { title: t`Bugs, for the setup`, lines: bugExamples() },
]);

/** Returns the example lines that begin with the word, or else one line that contains it. */
export function keywordExamples(word: string): readonly string[] {
  // The last two sections would repeat an option, or list every bug.
  const examples = scenarioReference()
    .slice(0, -2)
    .flatMap(({ lines }) => lines);
  const own = examples.filter((line) => line.startsWith(`${word} `));
  return own.length > 0
    ? own
    : examples
        .filter(
          (line) =>
            line !== word &&
            line
              .replace(/#.*/, '')
              .split(/[\s,]+/)
              .includes(word),
        )
        .slice(0, 1);
}
