// The kinds of input that the parser can expect, for its errors. The messages are in src/wording/scenario.

/** The kinds of text in a lesson. */
export type LessonTextKind =
  'stop-text' | 'question-text' | 'choice-text' | 'because-text' | 'goal-text' | 'hint-text' | 'button-text';

/** The places where the user can write any word or quoted string. */
export type FreeTextKind =
  | 'version'
  | 'title'
  | 'caption'
  | 'key'
  | 'value'
  | 'new-value'
  | 'old-value'
  | 'value-or-none'
  | 'answer-or-none'
  | 'committed'
  | LessonTextKind;

export type StatementBlockKind = 'if-block' | 'repeat-block' | 'choice-block';

/** The blocks that have their own keywords instead of statements. */
export type LessonBlockKind = 'question-block' | 'goal-block';

/** For these kinds, the error message lists the valid `words`. */
type Listed = 'one-of' | 'off-or-one-of' | 'disk-state' | 'comparison' | 'role';

export type ExpectedName =
  | FreeTextKind
  | StatementBlockKind
  | LessonBlockKind
  | Listed
  | 'end-of-line'
  | 'end-of-text'
  | 'setup-word'
  | 'setup-or-command'
  | 'command'
  | 'user-command'
  | 'user-command-time'
  | 'timed-action'
  | 'new-name'
  | 'choices'
  | 'request'
  | 'direction'
  | 'bug-switch'
  | 'bug'
  | 'rule'
  | 'code-or-paper'
  | 'code'
  | 'amount'
  | 'field'
  | 'condition'
  | 'invariant'
  | 'server-or-none'
  | 'selector'
  | 'server'
  | 'priorities'
  | 'server-name'
  | 'group'
  | 'job'
  | 'job-pattern'
  | 'job-code'
  | 'job-text'
  | 'job-input'
  | 'message'
  | 'receiver'
  | 'receiver-and-time'
  | 'message-kind'
  | 'next-receiver'
  | 'focus';

/** An expected integer, percentage (bounds in thousandths) or range of ms. */
export interface ExpectedNumber {
  readonly kind: 'whole' | 'percent' | 'range';
  readonly low: number;
  readonly high: number;
}

/** What the parser expected at an error: a named construct, a number, or one of some keywords. */
export type ExpectedSyntax =
  ExpectedName | ExpectedNumber | { readonly kind: 'keywords'; readonly keywords: readonly string[] };

export type NumberName =
  | 'version'
  | 'keys'
  | 'entry-index'
  | 'servers'
  | 'rounds'
  | 'config'
  | 'group'
  | 'shard'
  | 'splits'
  | 'reduces'
  | 'workers'
  | 'speed'
  | 'lifetime'
  | 'numbers'
  | 'time-limit'
  | 'delay'
  | 'workload-end'
  | 'faults-end'
  | 'task-timeout'
  | 'pause'
  | 'disk-write'
  | 'apply-time'
  | 'file-access'
  | 'sleep-time'
  | 'call-gap'
  | 'fault-gap'
  | 'latency'
  | 'clock-rate'
  | 'choice-chance'
  | 'exit-chance'
  | 'sleep-chance';

/** Names a number in an error message. `word` is the keyword before the number. */
export type NumberContext = NumberName | { readonly kind: 'option' | 'share' | 'link-chance'; readonly word: string };
