// The card of the step shown: a sentence on what happened, and then the rows "got", "changed", "sent" and "rule".
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import type { Event } from '../../../../model/event.ts';
import { sortBySeverity } from '../../../../model/raft/invariants.ts';
import { countText } from '../../../../translations/formats.ts';
import { splitSentences } from '../../../../translations/spacing.ts';
import { t } from '../../../../translations/translate.ts';
import { describeEvent } from '../../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../../wording/events/wrongDecision.ts';
import { invariantName } from '../../../../wording/rules/invariants.ts';
import { toPlainText } from '../../../../wording/text/richText.ts';
import { ActionButton } from '../../../actions/ActionButton.tsx';
import { BREAKPOINTS_ACTION, serverStepAction, serverStepLabel } from '../../../actions/breakpointActions.ts';
import { explainEvent } from '../../../actions/inspect.ts';
import { selectIsRecording, selectPlaying } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { setStepOpen } from '../../../store/view.ts';
import { mainEventOfStep, ruleOfStep } from '../../../widgets/figure2/stepFacts.ts';
import { useLastStep } from '../useLastStep.ts';
import { StepRows } from './StepRows.tsx';
import { buildStepCard, type StepCard } from './stepCard.ts';
import '../inspector.css';
import './step.css';

export default function StepPanel(): ReactNode {
  const step = useLastStep();
  const isPlaying = usePage(selectPlaying);
  const recording = usePage((state) => (selectIsRecording(state) ? state.recording : null));
  const card = useMemo(() => step && buildStepCard(step, recording), [step, recording]);
  const panel = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step is read from its start
  useEffect(() => {
    panel.current?.scrollTo(0, 0);
  }, [step]);
  return (
    <section className="step-panel more-below" ref={panel} aria-label={t`This step`}>
      <header className="step-head">
        <h2>{step ? t`Step ${countText(step.world.step)}` : t`This step`}</h2>
        {card?.actor && (
          <ActionButton
            action={serverStepAction(card.actor, true)}
            className="button small bare"
            label={serverStepLabel(card.actor, true)}
          />
        )}
        <ActionButton action={BREAKPOINTS_ACTION} className="button small bare" label={t`Breakpoints`} />
        <button
          type="button"
          className="button small bare icon step-close"
          aria-label={t`Hide this step`}
          title={t`Hide this step`}
          onClick={() => setStepOpen(false)}
        >
          <X aria-hidden />
        </button>
      </header>
      {isPlaying && <p className="secondary">{t`Pause to see it`}</p>}
      {step?.world.step === 0 && <p className="step-event">{t`The run starts here.`}</p>}
      {card && <StepDetails card={card} />}
    </section>
  );
}

function StepDetails({ card }: { readonly card: StepCard }): ReactNode {
  const { events } = card;
  const main = mainEventOfStep(events);
  const rule = ruleOfStep(events);
  const broken = events.filter((event) => event.type === 'InvariantViolated').map(({ violation }) => violation);
  const isCaption = events.some(({ type }) => type === 'NoteShown');
  const [worst] = sortBySeverity(broken);
  return (
    <>
      <div className={main?.wrong || worst ? 'step-event step-wrong' : 'step-event'}>
        {main && <EventLine event={main} />}
        {!main && card.occasion && (
          <p className="step-headline">{isCaption ? t`The script changes the caption.` : t`The script runs a line.`}</p>
        )}
        {main?.wrong && !rule && <p className="step-correction">{correctDecisionText(main)}</p>}
        {worst && <strong className="step-broken">{t`Broken guarantee: ${invariantName(worst.invariant)}`}</strong>}
      </div>
      <StepRows card={card} rule={rule} />
    </>
  );
}

/** The first sentence about these events doesn't give the reason. */
const PROBLEMS: readonly Event['type'][] = ['CommandIgnored', 'RuleFailed', 'ExpectationFailed', 'MessageLost'];

/** Says what happened. The values, the rule and "Why?" have the rest. */
function EventLine({ event }: { readonly event: Event }): ReactNode {
  const { step, n, cause, type } = event;
  const text = toPlainText(describeEvent(event));
  return (
    <p className="step-headline">
      {PROBLEMS.includes(type) ? text : splitSentences(text)[0]}{' '}
      {cause !== null && (
        <button type="button" className="mention ask" onClick={() => explainEvent({ step, n })}>{t`Why?`}</button>
      )}
    </p>
  );
}
