// The buttons that lead from a message to its two ends: the step that sent it, and the step of its arrival or loss.
import { ArrowLeftToLine, ArrowRightToLine } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Envelope } from '../../../model/network/message.ts';
import { countStops } from '../../../model/scenario/director.ts';
import { t } from '../../../translations/translate.ts';
import type { MessageEnd } from '../../../wire/messageEnd.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { restFocusOn } from '../../browser/keepFocus.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../../browser/useMedia.ts';
import { pendingViews } from '../../lazy/lazyView.ts';
import { notify } from '../../session/notices.ts';
import { revealStep } from '../../session/revealStep.ts';
import { selectHasProblem } from '../../store/problem.ts';
import { selectHasPanels } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { revealTab, setSelection } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';

/** A jump would pass the stops of a lesson, question or puzzle, and give their answers away. */
const selectOffersEnds = (state: PageState): boolean =>
  selectHasPanels(state) && countStops(state.scenario.script) === 0;

export function MessageEnds({ envelope }: { readonly envelope: Envelope }): ReactNode {
  if (!usePage(selectOffersEnds)) return null;
  return (
    <div className="action-row">
      <Button
        className="small"
        data-message-end="sending"
        title={t`Go to the step that sent it`}
        onClick={() => void goToSending(envelope)}
      >
        <ArrowLeftToLine aria-hidden />
        {t`To sending`}
      </Button>
      <Button
        className="small"
        data-message-end="arrival"
        title={t`Go to the step in which it arrives or is lost`}
        onClick={() => void goToEnd(envelope)}
      >
        {t`To arrival or loss`}
        <ArrowRightToLine aria-hidden />
      </Button>
    </div>
  );
}

/** A duplicate leads to the sending of its original. */
async function goToSending({ cause: { step } }: Envelope): Promise<void> {
  await session.seek({ step });
  if (pageStore.getState().step === step) await showStep();
}

async function goToEnd({ to, cause, copy }: Envelope): Promise<void> {
  const end = await session.seekMessageEnd({ to, cause, copy });
  if (end?.kind === 'step') await showStep();
  else if (end)
    notify(pageStore, { tone: 'info', title: t`Nothing more found`, detail: notFoundText(end, to), action: null });
}

function notFoundText(end: Exclude<MessageEnd, { kind: 'step' }>, receiver: string): string {
  if (end.kind === 'untold') return t`The recording doesn’t say whether this message arrived.`;
  const time = secondsText(end.until);
  return end.kind === 'held'
    ? t`The search ended at ${time} s, with ${receiver} still paused. Resume it, so that it handles this message.`
    : t`The search ended at ${time} s, with this message still in flight.`;
}

/** Waits for a panel that may have to load and render first. */
async function waitForViews(): Promise<void> {
  do await new Promise(requestAnimationFrame);
  while (pendingViews.size > 0);
}

export type MessageEndName = 'sending' | 'arrival';

/**
 * Focuses the button for one end of the message that has just been selected, or else the one that closes its details.
 * Anywhere else, Enter would deliver the message by hand, so one that comes too early is kept for the button.
 */
export async function focusMessageEnd(end: MessageEndName): Promise<void> {
  let isPressed = false;
  function keepEnter(press: KeyboardEvent): void {
    if (press.key !== 'Enter') return;
    isPressed = true;
    press.preventDefault();
  }
  addEventListener('keydown', keepEnter, true);
  await waitForViews();
  removeEventListener('keydown', keepEnter, true);
  const button =
    document.querySelector<HTMLElement>(`[data-message-end=${end}]`) ??
    document.querySelector<HTMLElement>('.inspector-head > button');
  button?.focus();
  if (isPressed) button?.click();
}

/** Shows the step in place of the message, and gives it the focus, so that Tab leads on to the step's messages. */
async function showStep(): Promise<void> {
  setSelection(null);
  // On a phone, and beside a recording's findings, the step is one of the views.
  if (matchesMedia(ONE_PANEL_QUERY) || selectHasProblem(pageStore.getState())) revealTab('step');
  else revealStep();
  await waitForViews();
  restFocusOn(document.querySelector<HTMLElement>('.step-panel'));
}
