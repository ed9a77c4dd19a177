// The Guarantees tab: lists the invariants of this run and shows whether each has held so far.

import { Check, Minus, TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import type { StepIndex } from '../../../model/base/ids.ts';
import type { Violation } from '../../../model/ghost.ts';
import { brokenRules } from '../../../model/raft/invariants.ts';
import { failuresBeforeUserCommand, type ScriptFailure } from '../../../model/scenario/director.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { violationText } from '../../../wording/breaches/violation.ts';
import { progressWarnings } from '../../../wording/captions/progressWarnings.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../wording/events/wrongDecision.ts';
import { scriptProblemText } from '../../../wording/problems/scriptProblem.ts';
import { type InvariantText, invariantName, invariantsForSetup } from '../../../wording/rules/invariants.ts';
import { count, plural, secondsText, sentences, toPlainText } from '../../../wording/text/richText.ts';
import { explainEvent } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { selectIsRecording, selectWorld } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { setSelection } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich } from '../../widgets/Rich.tsx';
import './checks.css';

export default function Checks() {
  const world = useThrottled('tab', selectWorld);
  const isRecording = usePage(selectIsRecording);
  if (!world) return null;
  const { ghost, director, setup } = world;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a list without buttons must be scrolled by keyboard, too
    <section className="checks" aria-label={t`Guarantees`} tabIndex={0}>
      <p className={ghost.violations.length > 0 ? 'checks-summary broken' : 'checks-summary'}>
        {isRecording ? recordingSummary(ghost.violations) : checksSummary(world)}
      </p>
      {isRecording ? null : <Warnings texts={progressWarnings(world)} />}
      <FirstWrongDecision step={world.step} />
      <Failures failures={failuresBeforeUserCommand(director)} />
      <VerdictList violations={ghost.violations} setup={setup} isSure={!isRecording} />
    </section>
  );
}

/** Memoized: renders again only when there is a new violation. */
const VerdictList = memo(function VerdictList({
  violations,
  setup,
  isSure,
}: Pick<World['ghost'], 'violations'> & Pick<World, 'setup'> & { readonly isSure: boolean }) {
  return (
    <ul className="promises">
      {invariantVerdicts(violations, setup).map((verdict) => (
        <VerdictLine key={verdict.invariant.id} verdict={verdict} isSure={isSure} />
      ))}
    </ul>
  );
});

/** `isSure`: every invariant is fully checked, so an invariant without a violation holds. False for recordings. */
function VerdictLine({ verdict, isSure }: { readonly verdict: InvariantVerdict; readonly isSure: boolean }) {
  const { invariant, first, count: violationCount } = verdict;
  const { id, name, statement, source } = invariant;
  const go = () => {
    if (!first) return;
    void session.seek({ step: first.step });
    const [node] = first.nodes;
    if (node) setSelection({ kind: 'node', id: node });
  };
  return (
    <li className={first ? 'promise broken' : 'promise'}>
      {first ? (
        <TriangleAlert aria-label={t`Broken [as guarantee]`} />
      ) : isSure ? (
        <Check aria-label={t`Holds`} />
      ) : (
        <Minus aria-label={t`Not found broken`} />
      )}
      <p>
        <b>{t(name)}</b> <span className="promise-id">{id}</span>
        <span className="promise-statement">{t(statement)}</span>
        {first ? <span className="promise-detail">{violationText(first)}</span> : null}
      </p>
      <p className="promise-end">
        {first ? <Button className="small" onClick={go}>{t`Broken at ${secondsText(first.at)} s`}</Button> : null}
        {violationCount > 1 ? <span>{count(violationCount - 1, 'more time')}</span> : null}
        <span>{shortSource(t(source))}</span>
      </p>
    </li>
  );
}

/** Removes the prefix "Raft paper," from a citation, because most guarantees come from that paper. */
function shortSource(source: string): string {
  const paper = t`Raft paper`;
  return source.startsWith(paper) ? source.slice(paper.length).replace(/^[,\uff0c]?\s*/, '') : source;
}

/** Shows warnings that the cluster makes no progress. These are not violations. */
function Warnings({ texts }: { readonly texts: readonly string[] }) {
  return texts.map((text) => (
    <p key={text} className="checks-warning">
      {rich`<b>No progress.</b> ${text} This breaks no guarantee.`}
    </p>
  ));
}

/** Leads to the first wrong decision up to `step`. Some bugs break no guarantee, so nothing else here would. */
function FirstWrongDecision({ step }: { readonly step: StepIndex }) {
  const event = usePage(selectFirstWrongDecision);
  if (!event || event.step > step) return null;
  const explain = () => explainEvent({ step: event.step, n: event.n });
  return (
    <ul className="promises failures">
      <li className="promise broken">
        <TriangleAlert aria-hidden />
        <p>
          <b>{t`The first wrong decision, at ${secondsText(event.at)} s`}</b>
          <span className="promise-detail">
            {sentences(toPlainText(describeEvent(event)), correctDecisionText(event))}
          </span>
        </p>
        <p className="promise-end">
          <Button className="small" onClick={explain}>{t`Why?`}</Button>
        </p>
      </li>
    </ul>
  );
}

const selectFirstWrongDecision = ({ milestones }: PageState) => milestones.find(({ kind }) => kind === 'wrong')?.event;

function Failures({ failures }: { readonly failures: readonly ScriptFailure[] }) {
  if (failures.length === 0) return null;
  return (
    <ul className="promises failures">
      {failures.map(({ place, line, problem, step, at }) => (
        <li key={`${place} ${step}`} className="promise broken">
          <TriangleAlert aria-label={t`Failed`} />
          <p>
            <b>{t`Line ${line} of the scenario`}</b>
            <span className="promise-detail">{scriptProblemText(problem)}</span>
          </p>
          <p className="promise-end">
            <Button
              className="small"
              onClick={() => void session.seek({ step })}
            >{t`Failed at ${secondsText(at)} s`}</Button>
          </p>
        </li>
      ))}
    </ul>
  );
}

/** An invariant and its violations up to the shown step. */
interface InvariantVerdict {
  readonly invariant: InvariantText;
  /** The first violation; null if the invariant holds. */
  readonly first: Violation | null;
  /** The number of violations. */
  readonly count: number;
}

/** Returns a verdict for each invariant: broken invariants first, most serious at the top, then the rest in catalogue order. */
export function invariantVerdicts(violations: readonly Violation[], setup: Setup): InvariantVerdict[] {
  const ids = brokenRules(violations);
  const all = invariantsForSetup(setup);
  const broken = ids.flatMap((id) => all.filter((invariant) => invariant.id === id));
  return [...broken, ...all.filter(({ id }) => !ids.includes(id))].map((invariant) => {
    const matching = violations.filter((violation) => violation.invariant === invariant.id);
    return { invariant, first: matching[0] ?? null, count: matching.length };
  });
}

/** Returns a short text that says how many invariants hold. */
export function checksSummary({
  ghost,
  step,
  director,
  setup,
}: Pick<World, 'ghost' | 'step' | 'director' | 'setup'>): string {
  const all = invariantsForSetup(setup).length;
  const ids = brokenRules(ghost.violations);
  if (step === 0) return t`${all} guarantees will be checked after every step.`;
  const [worst] = ids;
  const failed = failuresBeforeUserCommand(director).length;
  return sentences(
    holdText(ids.length, all, step),
    worst && ids.length > 1 && t`The most serious one is ${invariantName(worst)}.`,
    failed > 0 &&
      plural(failed, t`1 expectation of the scenario failed.`, t`${failed} expectations of the scenario failed.`),
  );
}

function holdText(broken: number, all: number, step: number): string {
  if (broken === 0) {
    return step === 1
      ? t`All ${all} guarantees hold, checked after the first step.`
      : t`All ${all} guarantees hold, checked after each of ${step} steps.`;
  }
  if (broken === 1) {
    return step === 1
      ? t`1 of ${all} guarantees is broken, checked after the first step.`
      : t`1 of ${all} guarantees is broken, checked after each of ${step} steps.`;
  }
  return step === 1
    ? t`${broken} of ${all} guarantees are broken, checked after the first step.`
    : t`${broken} of ${all} guarantees are broken, checked after each of ${step} steps.`;
}

function recordingSummary(violations: readonly Violation[]): string {
  return sentences(
    violations.length === 0
      ? t`None of these guarantees was found broken up to this moment.`
      : t`The guarantees with a warning sign were found broken up to this moment.`,
    t`A dash means “not found broken”: not everything can be checked in a recording. The view Findings also has the decisions of single servers.`,
  );
}
