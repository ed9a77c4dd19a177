// What the parser can look for at a place. An error names it, and src/wording/scenario has the sentences.

/** A text that a lesson shows. */
export type LessonText = 'stop-text' | 'question-text' | 'choice-text' | 'because-text' | 'goal-text' | 'hint-text';

/** A word or a quoted text that the writer is free to choose. */
export type FreeText =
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
  | LessonText;

/** A block of statements. */
export type StatementBlock = 'if-block' | 'repeat-block' | 'choice-block';

/** A block whose lines begin with words of their own. */
export type LessonBlock = 'question-block' | 'goal-block';

/** One of the `words` of the error, which its sentence lists. */
type Listed = 'one-of' | 'off-or-one-of' | 'disk-state' | 'comparison' | 'role';

export type WantedName =
  | FreeText
  | StatementBlock
  | LessonBlock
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
  | 'linearizable'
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

/** A whole number, a percentage (its bounds are in thousandths) or a range of ms. */
export interface WantedNumber {
  readonly kind: 'whole' | 'percent' | 'range';
  readonly low: number;
  readonly high: number;
}

/** `keywords`: one of these words or marks, exactly. */
export type Wanted = WantedName | WantedNumber | { readonly kind: 'keywords'; readonly keywords: readonly string[] };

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
  | 'file-access'
  | 'sleep-time'
  | 'call-gap'
  | 'fault-gap'
  | 'latency'
  | 'clock-rate'
  | 'choice-chance'
  | 'exit-chance'
  | 'sleep-chance';

/** What a number stands for. `word` is the keyword before it: an option, a request of a workload, or a fault of a link. */
export type NumberUse = NumberName | { readonly kind: 'option' | 'share' | 'link-chance'; readonly word: string };
