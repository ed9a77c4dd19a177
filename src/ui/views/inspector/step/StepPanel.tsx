// The card of the step shown: a sentence on what happened, and then the rows "got", "changed", "sent" and "rule".

import { X } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import type { Event } from '../../../../model/event.ts';
import { sortBySeverity } from '../../../../model/raft/invariants.ts';
import { countText } from '../../../../translations/formats.ts';
import { t } from '../../../../translations/translate.ts';
import { correctDecisionText } from '../../../../wording/events/wrongDecision.ts';
import { invariantName } from '../../../../wording/rules/invariants.ts';
import { ActionButton } from '../../../actions/ActionButton.tsx';
import { BREAKPOINTS_ACTION, serverStepAction, serverStepLabel } from '../../../actions/breakpointActions.ts';
import { explainEvent } from '../../../actions/inspect.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../../browser/useMedia.ts';
import { selectIsRecording, selectPlaying } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { setStepOpen } from '../../../store/view.ts';
import { mainEventOfStep, ruleOfStep } from '../../../widgets/figure2/stepFacts.ts';
import { useLastStep } from '../useLastStep.ts';
import { StepRows } from './StepRows.tsx';
import { buildStepCard, type StepCard } from './stepCard.ts';
import { type StepHeadline, stepHeadline } from './stepHeadline.ts';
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
  // A phone has only a few rows in sight, so there the facts come before the buttons.
  const isPhone = useMedia(ONE_PANEL_QUERY);
  const head = (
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
  );
  return (
    <section className="step-panel more-below" ref={panel} aria-label={t`This step`}>
      {!isPhone && head}
      {isPlaying && <p className="secondary">{t`Pause to see it`}</p>}
      {step?.world.step === 0 && <p className="step-event">{t`The run starts here.`}</p>}
      {card && <StepDetails card={card} />}
      {isPhone && head}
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
        {main && <Headline {...stepHeadline(events)} main={main} />}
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

/** "Why?" explains the step's main event. */
function Headline({ beforeWhy, afterWhy, main }: StepHeadline & { readonly main: Event }): ReactNode {
  const { step, n, cause } = main;
  return (
    <p className="step-headline">
      <span>{beforeWhy}</span>{' '}
      {cause !== null && (
        <button type="button" className="mention ask" onClick={() => explainEvent({ step, n })}>{t`Why?`}</button>
      )}{' '}
      {afterWhy && <span>{afterWhy}</span>}
    </p>
  );
}
