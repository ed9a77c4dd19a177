// The sentences at the top of the story: a run's bugs, and its unusual settings.
import { isEqual } from '../../../model/base/isEqual.ts';
import { type BugId, DEFAULT_SETUP, SETUP_FIELDS, type Setup, type SetupField } from '../../../model/scenario/setup.ts';
import { printSetup } from '../../../scenario/setupLines.ts';
import { t } from '../../../translations/translate.ts';
import { isPlainRaft } from '../../actions/plainEntry.ts';
import { QUIET_CLUSTER } from '../../app/openDefaultRun.ts';

export function setupRemarks(setup: Setup, bugTitle: (bug: BugId) => string): string[] {
  const settings = unusualSettings(setup).join(', ');
  const remarks = setup.bugs.map(({ bug, node: where }) => {
    const title = bugTitle(bug);
    return where === '*' ? t`Started with the bug “${title}”.` : t`Started ${where} with the bug “${title}”.`;
  });
  if (settings) remarks.push(t`Settings: ${settings}.`);
  return remarks;
}

/** The picture shows these, or they change no rule. */
const PLAIN_FIELDS: readonly SetupField[] = [
  'seed',
  'servers',
  'clerks',
  'spares',
  'hiddenSpares',
  'groups',
  'shards',
  'controllers',
];

/** Returns the options that a new cluster doesn't have, as a script has them. */
function unusualSettings(setup: Setup): string[] {
  const isUsual = (field: SetupField): boolean =>
    PLAIN_FIELDS.includes(field) ||
    (field === 'noop' && isPlainRaft(setup)) ||
    [DEFAULT_SETUP, QUIET_CLUSTER.setup].some((usual) => isEqual(usual[field], setup[field]));
  return SETUP_FIELDS.filter((field) => !isUsual(field)).flatMap((field) => printSetup(setup, [field]).slice(0, 1));
}
