// The ids of the questions that links may name. Add the new ones before a release, and never remove one.

export const RELEASED_QUESTIONS: readonly string[] = `
add-a-server all-servers-restart answer-before-commit append-entries-fields applied-on-a-majority applied-out-of-range
apply-error apply-out-of-order bootstrap byzantine-faults candidate-hears-leader cap-theorem change-members-offline
change-undone check-heartbeats check-quorum choose-timeouts clocks cluster-backups cluster-id-mismatch command-fails
commit-index-decreases commit-index-not-persisted committed-and-applied common-mistakes configurations-in-order
consistency-check coordinator-crashes corrupt-disk crash-after-commit crash-during-shard-move crash-during-snapshot
crash-during-write crash-in-joint-consensus cross-shard-transactions dead-servers-still-count deaf-leader debug-my-lab
deleting-a-moved-shard deterministic-commands disk-space disk-write-fails election-test-fails embed-a-run
entries-kept-after-snapshot entry-at-my-index etcd-and-the-paper etcd-quota etcd-request-timed-out etcd-slow-warnings
etcd-timeouts exactly-once exam-logs failed-to-contact-quorum failed-to-reach-agreement failover-time fast-backup
figure-7 figure-8 figure-8-unreliable-fails find-the-leader first-index flaky-lab-test flexible-quorums flp
follower-commit-limit follower-crashes follower-lags follower-reads followers-apply-reads followers-learn-commit
forced-recovery forced-recovery-loses-data frequent-elections grade-homework heartbeats higher-term how-elections-work
how-many-failures how-read-index-works how-replication-works implement-raft incremental-snapshots job-on-the-leader
kv-lab-not-linearizable kv-lab-too-slow lab-deadlock lab-snapshot-errors large-entries large-snapshots late-replies
late-shard-message late-votes leader-append-only leader-completeness leader-crashes leader-dies-before-answer
leader-in-minority leader-stickiness leader-writes-in-parallel leadership-transfer learn-raft learner-caught-up
learner-elections lease-and-clocks lease-and-transfer lease-or-read-index log-after-install log-matching log-repair
lost-disk lost-messages majority-down mapreduce-lab-fails match-and-commit-index messages-from-non-members more-servers
moving-a-shard multi-raft network-partition new-leader-reads next-and-match no-cluster-leader no-gaps no-op odd-number
old-leader-messages old-leader-new-term old-leader-restarts one-group-down one-number-per-client one-server-at-a-time
outdated-snapshot overlapping-changes partial-partition partition-heals paused-leader pipeline-stalls pipelining
preferred-leader present-raft prevote proof raft-and-paxos raft-and-primary-backup raft-and-two-phase-commit
raft-and-zab raft-name random-timeouts read-from-leader read-waits-for-apply reads-in-the-log reads-without-majority
rebalancing-shards reduce-waits-for-maps remove-a-server remove-the-leader removed-server-disrupts repeated-put
replace-dead-server replay-after-restart replicated-state-machine request-timed-out requests-during-election
required-parts reset-voted-for restart-with-snapshot restore-from-backup returns-with-high-term reuse-server-id roles
rolling-restart safety-properties server-variables session-expiry sessions-in-snapshots sessions-move-with-shard
set-homework shard-controller shuffle side-effects single-server-change-bug slow-disk-elections slow-follower
snapshot-as-large-as-log snapshot-contents snapshot-in-background snapshot-uncommitted split-brain split-vote
stale-follower stragglers task-runs-twice term-after-lost-election term-overflow test-backup-fails test-my-raft
three-parts throughput timeout-too-short timer-reset too-many-rpcs trigger-a-snapshot try-a-what-if two-data-centres
two-leaders-in-a-term two-servers uncommitted-entries up-to-date-log update-match-index wait-for-all-votes weaknesses
what-is-a-learner what-is-a-lease what-is-a-majority what-is-a-snapshot what-is-a-term what-is-a-witness
what-is-consensus what-is-joint-consensus what-is-linearizable what-is-mapreduce what-is-raft what-is-the-log
what-to-persist when-change-takes-effect when-committed when-install-snapshot when-leader-steps-down when-lease-starts
when-to-fsync when-to-snapshot when-to-truncate when-to-vote which-heartbeats-confirm which-messages
which-servers-are-down who-can-win who-takes-snapshots who-uses-raft why-a-leader why-a-log why-majorities
why-persist-term why-persist-vote wide-area without-fsync witness-has-newest-log worker-crashes write-a-lesson
write-to-follower wrong-group
`
  .trim()
  .split(/\s+/);
