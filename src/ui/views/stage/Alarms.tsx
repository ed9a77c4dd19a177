// The alarms in the caption: broken invariants, and a history that isn't linearizable.
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Event } from '../../../model/event.ts';
import type { Violation } from '../../../model/ghost.ts';
import { brokenRules, sortBySeverity } from '../../../model/raft/invariants.ts';
import type { UserRules } from '../../../model/raft/userRule.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { violationText } from '../../../wording/breaches/violation.ts';
import { invariantName } from '../../../wording/rules/invariants.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectIllegalVerdict } from '../../session/historyVerdict.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { openTab } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { replacedRules } from './servers/serverTexts.ts';

// Loaded only when a run has a bug or a user's rule.

const ReplacedRules = lazyView(() => import('./ReplacedRules.tsx'));

interface AlarmsProps {
  /** The violations that the caption doesn't mention. */
  readonly violations: World['ghost']['violations'];
  readonly step: World['step'];
}

interface RuleChangesProps {
  /** The processes whose rules can be replaced by a bug or by user code. */
  readonly processes: readonly (Parameters<typeof replacedRules>[0][number] & { readonly ownRules?: UserRules })[];
}

/** Names the bugs that are switched on, and the user's own rules. */
export function RuleChanges({ processes }: RuleChangesProps): ReactNode {
  const rules = replacedRules(processes);
  const own = new Set(processes.flatMap(({ ownRules }) => Object.keys(ownRules ?? {})));
  return rules.length + own.size > 0 && <ReplacedRules rules={rules} own={[...own]} />;
}

export function Alarms({ violations, step }: AlarmsProps): ReactNode {
  const [worst] = sortBySeverity(violations);
  // If the worst invariant was broken again in this step, shows this violation instead of the first.
  const first = violations.find((one) => one.step === step && one.invariant === worst?.invariant) ?? worst;
  // On a phone, a second line would push the headline out of sight.
  const isShort = useMedia(ONE_PANEL_QUERY);
  const judgement = usePage(selectIllegalVerdict);
  return (
    <>
      {first ? <Alarm violation={first} others={brokenRules(violations).length - 1} isShort={isShort} /> : null}
      {judgement?.verdict === 'illegal' ? <HistoryAlarm step={judgement.at} /> : null}
    </>
  );
}

function HistoryAlarm({ step }: { readonly step: number }) {
  const show = () => {
    openTab('history');
    void session.seek({ step });
  };
  return (
    <div className="alarm-line" role="alert">
      <TriangleAlert aria-hidden="true" />
      <h2>{t`History not linearizable`}</h2>
      <Button className="small" onClick={show}>{t`Show`}</Button>
    </div>
  );
}

function isOf(event: Event, { invariant, key }: Violation): boolean {
  return event.type === 'InvariantViolated' && event.violation.invariant === invariant && event.violation.key === key;
}

interface AlarmProps {
  readonly violation: Violation;
  /** How many other guarantees are broken. */
  readonly others?: number;
  readonly isShort?: boolean;
}

export function Alarm({ violation, others = 0, isShort }: AlarmProps) {
  const name = invariantName(violation.invariant);
  const whole = others > 0 ? t`Broken guarantee: ${name} and ${others} more` : t`Broken guarantee: ${name}`;
  const show = async () => {
    await session.seek({ step: violation.step });
    const broke = pageStore.getState().events.findLast((event) => isOf(event, violation));
    if (broke) inspectSelection({ kind: 'event', ref: { step: broke.step, n: broke.n } });
  };
  return (
    <div className="alarm-line" role="alert" title={violationText(violation)}>
      <TriangleAlert aria-hidden="true" />
      <h2>{isShort ? t`Broken: ${name}` : whole}</h2>
      <Button className="small" onClick={show}>{t`Show`}</Button>
    </div>
  );
}
