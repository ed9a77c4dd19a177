// Bugs that only show with a certain setup, by what they need.

/** The replaced rules that only a sharded store can break. */
export const SHARD_BUGS = [
  'deal-anew',
  'serve-anything',
  'stand-still',
  'owner-on-arrival',
  'skip-configs',
  'sessions-stay',
  'stale-shard',
  'served-empty',
  'confirm-early',
  'delete-on-send',
] as const;

/** Those that only a store can break whose shards are handed over by clerks. */
export const CARRIER_BUGS = [
  'no-announcement',
  'publish-first',
  'no-fence',
  'installed-twice',
  'frozen-once',
  'keep-moved',
] as const;

/** Those that only reads beside the log can break. */
export const READ_BUGS = [
  'read-too-early',
  'same-round',
  'read-before-apply',
  'lease-from-answer',
  'lease-after-transfer',
] as const;

/** Those that need a change of the members. */
export const MEMBER_BUGS = [
  'early-change',
  'overlapping-changes',
  'direct-change',
  'joint-union',
  'leave-joint-early',
  'removed-leader-counts',
] as const;

/** Those that only flow control can break: a window, or snapshots in parts. */
export const FLOW_BUGS = ['answers-each-refusal', 'full-window', 'parts-go-on'] as const;

/** A bug of a sharded store, whoever hands its shards over. */
export type ShardBugId = (typeof SHARD_BUGS | typeof CARRIER_BUGS)[number];
