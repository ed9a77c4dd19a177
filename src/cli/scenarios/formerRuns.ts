// The released runs of questions that now have no clip, or one that breaks a guarantee. Scripts may name their links and expect
// the status 0, so the shell still runs these.
import { loadJobBook } from '../../content/books/books.ts';
import { scenarioOfRun } from '../../content/questions/runs.ts';
import { momentFinder } from '../../engine/trials/findMoment.ts';
import type { Link } from '../../links/link.ts';
import { momentLink } from '../../links/questionLink.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';

/** `at` are words of a stop or caption. */
export const FORMER_RUNS: Readonly<Record<string, { readonly scenario: string; readonly at: string }>> = {
  'random-timeouts': { scenario: 'split-votes', at: 'That’s why every server waits' },
  'choose-timeouts': { scenario: 'timeout-too-short', at: 'One leader stays' },
  'failover-time': { scenario: 'failover-time', at: 'The election itself took' },
  'lease-or-read-index': { scenario: 'leases', at: 'Remember: a lease saves time' },
  'byzantine-faults': { scenario: 'two-winners', at: 'One small mistake' },
  'why-persist-vote': { scenario: 'on-disk', at: 'Everything else can be found out again' },
  'without-fsync': { scenario: 'answer-before-disk', at: 'All three servers are back' },
  'lost-disk': { scenario: 'old-backup', at: 'n1 has crashed, too' },
  'restore-from-backup': { scenario: 'old-backup', at: 'The new value is gone' },
  'snapshot-contents': { scenario: 'snapshots', at: 'n3 has replaced its log by the snapshot' },
  'large-snapshots': { scenario: 'large-snapshot', at: 'n3 has the whole snapshot' },
  'read-from-leader': { scenario: 'stale-read', at: 'n1 told c1 that x is 1' },
  'read-waits-for-apply': { scenario: 'follower-reads', at: 'c1 was told that x is 2' },
  'lease-and-clocks': { scenario: 'slow-lease', at: 'x is 3, but c1 has been told' },
  'lease-and-transfer': { scenario: 'lease-handed-over', at: 'But n1 still trusts its lease' },
};

export async function formerRunLink(question: string): Promise<Link | null> {
  const run = FORMER_RUNS[question];
  if (!run) return null;
  const scenario = scenarioOfRun(run, BUG_TEXTS);
  const found = momentFinder(scenario, await loadJobBook(scenario.setup))(run.at);
  return found.ok ? momentLink(run, scenario, found.moment) : null;
}
