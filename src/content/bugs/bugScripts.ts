// For each bug, the shortest run that shows it. With the bug, a check fails. Without it, nothing does.
import type { BugId } from '../../model/setup.ts';
import type { Untranslated } from '../../translations/translate.ts';
import { CLIENT_SCRIPTS } from './clients.ts';
import { ELECTION_SCRIPTS } from './elections.ts';
import { FLOW_SCRIPTS } from './flow.ts';
import { JOB_SCRIPTS } from './jobs.ts';
import { MEMBER_SCRIPTS } from './members.ts';
import { PERSISTENCE_SCRIPTS } from './persistence.ts';
import { READ_SCRIPTS } from './reads.ts';
import { REPLICATION_SCRIPTS } from './replication.ts';
import { SHARD_SCRIPTS } from './shards.ts';
import { SNAPSHOT_SCRIPTS } from './snapshots.ts';

/** Each is the setup, an empty line and the script. If a bug has no script yet, the compiler names it here: write one. */
const SCRIPTS: Readonly<Record<BugId, string>> = {
  ...ELECTION_SCRIPTS,
  ...REPLICATION_SCRIPTS,
  ...PERSISTENCE_SCRIPTS,
  ...SNAPSHOT_SCRIPTS,
  ...CLIENT_SCRIPTS,
  ...FLOW_SCRIPTS,
  ...READ_SCRIPTS,
  ...SHARD_SCRIPTS,
  ...MEMBER_SCRIPTS,
  ...JOB_SCRIPTS,
};

/** In English, like every text of a scenario. */
interface BugWords {
  /** What the bug does. */
  readonly title: string | Untranslated;
  /** The rule that it breaks, for the caption. */
  readonly right: string | Untranslated;
}

/** The text of the scenario that shows a bug. */
export function bugScenario(bug: BugId, { title, right }: BugWords): string {
  const script = SCRIPTS[bug].replace(
    '\n\n',
    `\nbug ${bug}\n\nnote One rule isn’t followed here. The rule: ${right}\n`,
  );
  return `raft 1\ntitle ${title}\n${script}\nend\n`;
}
