// The syntax tree of a scenario: setup, script and conditions. Lessons, tests, links and counterexamples are all scenarios.

import type { GroupId, NodeId, ShardId, StepIndex, Tick } from '../base/ids.ts';
import type { Drawing } from '../drawing/drawing.ts';
import type { TaskKind } from '../jobs/mapreduce.ts';
import { type Command, MEMBER_LISTS, type MemberList, type Selector, type SelectorList } from './command.ts';
import type { HarmKind } from './harm.ts';
import type { AllowedMove } from './puzzle.ts';
import type { Setup } from './setup.ts';
import type { ShownPart } from './shownPart.ts';

/** When a statement runs: at a time (`@900`; at once if that has passed), or after a delay from the previous line (`+200`). */
export type StatementTime =
  /** `after`: as in an `ExactTime`, and written `@900ms.2`. Absent if it's 0. */
  | { readonly kind: 'at'; readonly tick: Tick; readonly after?: number }
  | { readonly kind: 'after'; readonly ticks: Tick };

export type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** An integer that can be read from a world. Sizes are in simulated bytes, and times in virtual ms. */
export type Quantity =
  | { readonly kind: 'number'; readonly value: number }
  /** The value of a variable that `let` defined. */
  | { readonly kind: 'name'; readonly name: string }
  /** Totals for the whole run so far. `requests` are the messages that expect a reply (the labs' RPCs). */
  | { readonly kind: 'messages' | 'requests' | 'bytes' | 'elections' | 'commits' | 'snapshots' | 'now' }
  /** The total that the selected processes have sent. The next kind is the total that they have received. */
  | { readonly kind: 'sent'; readonly what: 'messages' | 'requests' | 'bytes'; readonly nodes: SelectorList }
  | { readonly kind: 'received'; readonly what: 'messages' | 'requests'; readonly nodes: SelectorList }
  /** The messages in the network: all, or those of or to the selected processes. */
  | { readonly kind: 'in-flight'; readonly end: { readonly word: 'of' | 'to'; readonly nodes: SelectorList } | null }
  /** The logs and the messages in the network that have an entry at `index`, of `term` unless that is null. `on`: only these logs. */
  | { readonly kind: 'copies'; readonly index: number; readonly term: number | null; readonly on?: SelectorList }
  /** The number of calls of these clerks (null: all clerks) that were made, are answered, or are still open. */
  | { readonly kind: 'calls' | 'answers' | 'open'; readonly clerks: SelectorList | null }
  /** The number of processes that the selectors match. */
  | { readonly kind: 'count'; readonly nodes: SelectorList }
  /** A numeric field of one server. */
  | { readonly kind: 'field'; readonly node: Selector; readonly field: ServerField }
  /** A leader's nextIndex or matchIndex for `peer`. It has no value if `node` isn't a leader. */
  | { readonly kind: 'progress'; readonly node: Selector; readonly field: ProgressField; readonly peer: Selector }
  /** `state`, `snapshotSize`: the largest persistent state or snapshot among these servers. `stored`: the sum of both over all. */
  | { readonly kind: 'state' | 'snapshotSize' | 'stored'; readonly nodes: SelectorList }
  /** `config`: the number of the newest shard configuration. `moved`: how many shards changed owner in it. */
  | { readonly kind: 'config' | 'moved' }
  /** How many shards a group owns in the newest configuration. */
  | { readonly kind: 'owned'; readonly gid: GroupId }
  /** The group that owns a shard in the newest configuration; 0 if none does. */
  | { readonly kind: 'owner'; readonly shard: ShardId }
  /** Counts a job's map or reduce tasks: assigned, completed, the peak number running at once, or running now. */
  | { readonly kind: 'attempts' | 'completed' | 'parallel' | 'running'; readonly task: TaskKind }
  /** The number of tasks that these workers have finished. */
  | { readonly kind: 'tasks'; readonly nodes: SelectorList }
  /** The number of processes that exited on their own. */
  | { readonly kind: 'exits' };

/** A sum of quantities, each multiplied by its `factor`. */
export type Amount = readonly { readonly factor: number; readonly quantity: Quantity }[];

/** A condition of `await`, `expect`, `always` or `if`. */
export type Condition =
  /** A running server (one of `nodes`, if given) is the only leader of the highest term. */
  | { readonly kind: 'leader'; readonly nodes: SelectorList | null }
  /** There is a leader, and it's none of `nodes`. */
  | { readonly kind: 'leader !='; readonly nodes: SelectorList }
  /** There is a leader, and it has followed the `old leader`. */
  | { readonly kind: 'new leader' }
  /** `condition` is false. Make it with `negated`. */
  | { readonly kind: 'not'; readonly condition: Condition }
  /** No running server is a leader. */
  | { readonly kind: 'no leader' }
  /** At least `servers` servers have committed this plain value. */
  | { readonly kind: 'committed'; readonly key: null; readonly value: string; readonly servers: number }
  /** They have committed a write of `value` to `key`. A null `value` means a delete, or a write of the text "none". */
  | { readonly kind: 'committed'; readonly key: string; readonly value: string | null; readonly servers: number }
  /** Each of these servers has `value` under `key` in its state machine. A null `value` means that the key doesn't exist. */
  | { readonly kind: 'value'; readonly nodes: SelectorList; readonly key: string; readonly value: string | null }
  /** Compares a server's field with a number or, for role and votedFor, with a word. */
  | {
      readonly kind: 'field';
      readonly node: Selector;
      readonly field: ServerField;
      readonly op: ComparisonOperator;
      readonly value: number | string;
    }
  /** Compares two amounts: `messages - $m <= 42`. */
  | { readonly kind: 'amounts'; readonly left: Amount; readonly op: ComparisonOperator; readonly right: Amount }
  /** At least (or exactly) `servers` servers have applied the entry at `index`. */
  | { readonly kind: 'applied'; readonly index: Amount; readonly servers: number; readonly exactly: boolean }
  /** The leader's committed configuration has exactly these voters, learners or witnesses, and no change is in progress. */
  | { readonly kind: MemberList; readonly nodes: SelectorList }
  /** Compares a server's own view of the members or the leader with `nodes`. An empty list is written `none`. */
  | {
      readonly kind: 'view';
      readonly node: Selector;
      readonly field: ServerListField;
      readonly op: '=' | '!=';
      readonly nodes: SelectorList;
    }
  /** The leader is in joint consensus. */
  | { readonly kind: 'joint' }
  /** All connected servers have the same currentTerm. */
  | { readonly kind: 'terms agree' }
  /** All running members of each group have the same log. */
  | { readonly kind: 'logs agree' }
  /** Every acknowledged append is in its key's value exactly once, and each clerk's appends are in order. */
  | { readonly kind: 'appends once' }
  /** Every call of these clerks (all when null) has been answered. */
  | { readonly kind: 'answered'; readonly clerks: SelectorList | null }
  /** The clerk's latest answer is `value`: the value read, null for a missing key, or `ok` for a write. */
  | { readonly kind: 'answer'; readonly clerk: Selector; readonly value: string | null }
  /** The cluster shows this harm, in any term and with any value. `isStrict`: a leader's belief alone doesn't lose an entry. */
  | { readonly kind: 'harm'; readonly harm: HarmKind; readonly isStrict?: true }
  /** No invariant has been violated. */
  | { readonly kind: 'no violation' }
  /** The given invariant has been violated, or any invariant if it is null. */
  | { readonly kind: 'violation'; readonly invariant: string | null }
  /** The clients' history so far is linearizable, or isn't. If the check gives up, both conditions are false. */
  | { readonly kind: 'linearizable' | 'not linearizable' }
  /** The group `gid` serves the shard. */
  | { readonly kind: 'shard'; readonly shard: ShardId; readonly gid: GroupId }
  /** Every group has a leader with the newest configuration, and no shard is being moved. */
  | { readonly kind: 'settled' }
  /** The newest configuration has exactly these groups, and their shard counts differ by at most one. */
  | { readonly kind: 'balanced'; readonly gids: readonly GroupId[] }
  /** A group of the newest configuration has exactly these servers, in this order. */
  | { readonly kind: 'members'; readonly gid: GroupId; readonly servers: readonly NodeId[] }
  /** The newest configuration moved no more shards than were needed for balance. */
  | { readonly kind: 'moved least' }
  /** All queries for the same configuration number got the same answer. */
  | { readonly kind: 'queries agree' }
  /** The last reduce of the MapReduce job is done. */
  | { readonly kind: 'job done' }
  /** The job's output equals the output of a sequential run over the whole input. */
  | { readonly kind: 'output matches' };

/** The fields of a server that a condition can read. */
export const SERVER_FIELDS = [
  'role',
  'currentTerm',
  'votedFor',
  'commitIndex',
  'lastApplied',
  'lastIndex',
  'snapshotIndex',
  'config',
] as const;
export type ServerField = (typeof SERVER_FIELDS)[number];

/** The fields of a server whose values are servers: the lists of its configuration, all members, and its known leader. */
export const SERVER_LIST_FIELDS = [...MEMBER_LISTS, 'members', 'leader'] as const;
export type ServerListField = (typeof SERVER_LIST_FIELDS)[number];

/** The values that `role` can be compared with. The last three describe membership, so a learner is also a follower. */
export const ROLE_WORDS = ['follower', 'candidate', 'leader', 'down', 'voter', 'learner', 'witness'] as const;

/** Returns the opposite of a condition. Those that decide which violations a scenario expects have an opposite of their own. */
export function negated(condition: Condition): Condition {
  if (condition.kind === 'not') return condition.condition;
  if (condition.kind === 'linearizable') return { kind: 'not linearizable' };
  if (condition.kind === 'not linearizable') return { kind: 'linearizable' };
  if (condition.kind === 'no violation') return { kind: 'violation', invariant: null };
  if (condition.kind === 'violation' && condition.invariant === null) return { kind: 'no violation' };
  return { kind: 'not', condition };
}

export const withoutNot = (condition: Condition): Condition =>
  condition.kind === 'not' ? condition.condition : condition;

/** Whether a condition reads the whole client history, which is too slow to do after every step. */
export function needsWholeHistory(condition: Condition): boolean {
  const { kind } = withoutNot(condition);
  return kind === 'linearizable' || kind === 'not linearizable' || kind === 'appends once' || kind === 'harm';
}

/** The fields that a leader keeps for each follower. */
export const PROGRESS_FIELDS = ['nextIndex', 'matchIndex'] as const;
export type ProgressField = (typeof PROGRESS_FIELDS)[number];

/**
 * The objects that the page highlights for a lesson's text: sets of processes, an entry, logs, a link, or messages in flight. A
 * scenario gives selectors. A running world has ids and a numeric index instead.
 */
export type LessonFocus<Nodes = SelectorList, Index = number | string> =
  | {
      readonly kind: 'nodes';
      readonly sets: readonly Nodes[];
      /** One for each set, and empty for a set without a label. Absent if no set has one. */
      readonly labels?: readonly string[];
    }
  | { readonly kind: 'entry'; readonly index: Index; readonly nodes: Nodes }
  | { readonly kind: 'log'; readonly nodes: Nodes }
  | { readonly kind: 'link'; readonly from: Nodes; readonly to: Nodes }
  | { readonly kind: 'messages'; readonly from: Nodes | null; readonly to: Nodes | null };

/** One answer to a question. It is right if it is marked `correct`, or if its condition holds at the `reveal`. */
export interface QuestionChoice {
  readonly text: string;
  readonly condition: Condition | null;
  /** Marks the right answer. If it is set, no choice of the question has a condition. */
  readonly isCorrect?: true;
  /** The explanation of why this answer is right or wrong. It may be empty if a choice is marked as correct. */
  readonly because: string;
}

/** A command in a goal's solution. It runs `after` ms after the previous command, or after the goal's start. */
export interface SolutionStep {
  readonly after: Tick;
  readonly command: Command;
}

/** A `lost` or `remark` line. It applies while all its conditions hold. */
export interface PuzzleRemark {
  readonly kind: 'lost' | 'remark';
  readonly text: string;
  readonly conditions: readonly Condition[];
  /** It doesn't apply if one of these holds, or would hold after one delivery. Absent without an `unless` line. */
  readonly unless?: readonly Condition[];
}

/** An `until` line. `hint` counts the goal's hints from 0. */
export interface HintEnd {
  readonly hint: number;
  readonly condition: Condition;
}

export interface Puzzle {
  readonly allowed: readonly AllowedMove[];
  /** What the reader should learn. It's shown after a win. */
  readonly because: string | null;
  readonly remarks: readonly PuzzleRemark[];
  readonly hintEnds: readonly HintEnd[];
  /** The replay of a win takes any command, so that it can switch the bugs off between two moves. No text can set this. */
  readonly isReplay?: true;
}

/** What every stop has. The `about` and `show` lines belong to the next stop, so they take no step of the run. */
interface StopBasics {
  readonly about: LessonFocus | null;
  /** Absent unless a `show` line stands between the previous stop and this one. */
  readonly show?: readonly ShownPart[];
  readonly text: string;
}

/** A statement that pauses a lesson: a text, a question, or a goal that the user must reach. */
export type StopAction = StopBasics & StopBody;

type StopBody =
  | { readonly do: 'stop' }
  /** A multiple-choice question. The next `reveal` in the same block shows the answer. */
  | {
      readonly do: 'question';
      readonly choices: readonly QuestionChoice[];
      /** The picture of the stop before it shows no verdicts. */
      readonly hidesVerdicts?: true;
    }
  /** The script waits, without a timeout, until all conditions in `reach` hold at once. */
  | {
      readonly do: 'goal';
      readonly reach: readonly Condition[];
      readonly hints: readonly string[];
      readonly solution: readonly SolutionStep[];
      /** The label of a button that performs the solution. A puzzle has none. */
      readonly button?: string;
      /** Absent unless the goal has `allow` lines. */
      readonly puzzle?: Puzzle;
    };

/** What a statement of the script does. */
export type ScriptAction =
  | StopAction
  /** Shows the right choice of the previous question. Fails unless exactly one choice is right. */
  | { readonly do: 'reveal' }
  | { readonly do: 'command'; readonly command: Command }
  /** Waits until the condition holds. The scenario fails if that takes more than `within` ms (default 10,000). */
  | { readonly do: 'await'; readonly condition: Condition; readonly within: Tick }
  | { readonly do: 'expect'; readonly condition: Condition }
  /** The condition must hold now and after every later step. Only its first failure is reported. */
  | { readonly do: 'always'; readonly condition: Condition }
  /** Shows a caption until the next caption replaces it. */
  | { readonly do: 'note'; readonly text: string }
  /** Waits for a random time in the range `ticks`, in ms. */
  | { readonly do: 'wait'; readonly ticks: readonly [Tick, Tick] }
  | { readonly do: 'repeat'; readonly times: number; readonly body: readonly Statement[] }
  /** The `logs` line, which can only be the first statement. The parser plans `body`, a history that ends in the drawn logs. */
  | { readonly do: 'logs'; readonly drawing: Drawing; readonly body: readonly Statement[] }
  /** Runs the block if the condition holds now. */
  | { readonly do: 'if'; readonly condition: Condition; readonly body: readonly Statement[] }
  /** Runs one block, chosen at random. Weights are percentages; if their sum is below 100, no block may run. */
  | {
      readonly do: 'choose';
      readonly options: readonly { readonly weight: number; readonly body: readonly Statement[] }[];
    }
  /** Stores an amount or the selected processes in a variable. `isMeasured`: the line is a `measure`, which also reports it. */
  | {
      readonly do: 'let';
      readonly name: string;
      readonly amount: Amount | null;
      readonly nodes: SelectorList | null;
      readonly isMeasured?: true;
    }
  /**
   * The labs' agreement test: a connected leader accepts the value, and `servers` servers must apply it within 2 s. With `retry`,
   * the value is submitted again, for up to 10 s. The variable `as` gets the log index.
   */
  | {
      readonly do: 'agree';
      readonly value: string;
      readonly servers: number;
      readonly retry: boolean;
      readonly as: string | null;
    }
  /** Ends the scenario. A run without the page stops here. */
  | { readonly do: 'end' };

export const isStopAction = (action: ScriptAction): action is StopAction =>
  action.do === 'stop' || action.do === 'question' || action.do === 'goal';

/** One statement of a script. `line` starts at 1, and is 0 for a statement that the page created. */
export interface Statement {
  readonly line: number;
  readonly when: StatementTime | null;
  readonly action: ScriptAction;
}

/** `@400.2`: at the time `tick`, after `after` steps of that millisecond. */
export interface ExactTime {
  readonly tick: Tick;
  readonly after: number;
}

/** A command that the user gave in the page. */
export interface UserCommand extends ExactTime {
  readonly command: Command;
}

export type AnnotationAction = Extract<ScriptAction, { readonly do: 'expect' | 'note' }>;

/** An `expect` or `note` after `by hand`. It takes no step and isn't part of the world, so it can't change the run. */
export interface Annotation extends ExactTime {
  /** How many user commands with exactly the same time stand above it, and so run first. Absent if none does. */
  readonly commandsAbove?: number;
  /** 0 if the page has added it. */
  readonly line: number;
  readonly action: AnnotationAction;
}

/** One part of a `vary` line. */
export interface VariedRow {
  /** The part's text, with two spaces between its options, or `none`. */
  readonly label: string;
  /** The keywords of the options that the part sets. */
  readonly keywords: readonly string[];
  /** The whole setup with this part. */
  readonly setup: Setup;
}

/** A parsed scenario. `parse(print(s))` equals `s`, except for line numbers and `source`. */
export interface Scenario {
  /**
   * The original text, with comments and layout; absent for a generated scenario. It doesn't include later changes;
   * `scenarioSourceText` returns the current text.
   */
  readonly source?: string;
  /** The version of the text format. */
  readonly version: 1;
  readonly title: string;
  readonly setup: Setup;
  /** The parts of the `vary` line, if there is one. `setup` is then that of the first. */
  readonly rows?: readonly VariedRow[];
  readonly script: readonly Statement[];
  readonly userCommands: readonly UserCommand[];
  /** In the order of their times. Absent if there are none. */
  readonly annotations?: readonly Annotation[];
}

/** A position in a run, given as a step or as a virtual time. */
export type Cursor = { readonly step: StepIndex } | { readonly tick: Tick };
