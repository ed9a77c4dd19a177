// The answer to "Why?": a picture of an event's causes, which covers the run's panels until it is closed.

import { ChevronLeft, X } from 'lucide-react';
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { MessageId, StepIndex } from '../../../model/base/ids.ts';
import { messageId } from '../../../model/network/message.ts';
import { t } from '../../../translations/translate.ts';
import type { Explanation } from '../../../wire/why.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import { messageText } from '../../../wording/text/message.ts';
import { closeWhy, explainEvent, leaveWhy } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import { useMedia } from '../../browser/useMedia.ts';
import { selectArea, selectIsRecording, selectSelection, selectStep } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { setSelection } from '../../store/view.ts';
import { upToWidth } from '../../theme/sizes.ts';
import { Notes, useNotes } from '../../widgets/story/Notes.tsx';
import { answerStore, fetchAnswer, NO_ANSWER, type Question } from './answer.ts';
import { BothClusters } from './BothClusters.tsx';
import { Causes, Futures, FuturesSummary, headingText } from './Causes.tsx';
import { verdictText } from './verdict.ts';

/** Below this width, the sentences don't fit beside the picture. */
const NARROW_QUERY = upToWidth('medium');
/** Below this width, the panel of the step stands below the picture, not beside it. */
const STACKED_QUERY = upToWidth('wide');
/** Below this width, two futures don't fit side by side (why.css). */
const PHONE_QUERY = upToWidth('narrow');

interface Props {
  /** The panel of the present step. Without it, as in a lesson, the picture doesn't move the run. */
  readonly stepPanel: ReactNode;
  /** The page's notices. */
  readonly foot: ReactNode;
}

const goTo = (step: StepIndex) => void session.seek({ step });

export default function Why({ stepPanel, foot }: Props) {
  const selection = usePage(selectSelection);
  const asked = selection?.kind === 'event' ? selection : null;
  const { question, explanation, future, problem } = useStore(answerStore);
  const isNarrow = useMedia(NARROW_QUERY);
  const isStacked = useMedia(STACKED_QUERY);
  const step = usePage(selectStep);
  const canLose = !usePage(selectIsRecording);
  const notes = useNotes();
  const heading = useRef<HTMLHeadingElement>(null);
  useOpenQuestion(asked);
  useLayoutEffect(() => {
    if (question) moveFocus(heading.current);
  }, [question]);
  if (!question) return null;
  const ask = (lost?: MessageId) => setSelection({ kind: 'event', ref: question.ref, ...(lost && { lost }) });
  const panel = stepPanel && explanation && !future && <div className="why-step">{stepPanel}</div>;
  const leave = panel && (
    <button type="button" className="button" onClick={leaveWhy}>{t`Show the cluster here`}</button>
  );
  return (
    <main className="why-main" data-focus-layer>
      <section className={panel && !isStacked ? 'why-view with-step' : 'why-view'} aria-label={t`Why?`}>
        <header>
          {future && (
            <button type="button" className="button bare icon" aria-label={t`Back to the causes`} onClick={() => ask()}>
              <ChevronLeft aria-hidden />
            </button>
          )}
          <div>
            {notes.length > 0 && <Notes texts={notes} />}
            <h2 ref={heading} tabIndex={-1}>
              {explanation ? headingText(explanation, future) : t`Why?`}
            </h2>
            <p role="status" className={future ? 'why-verdict' : undefined}>
              {problem ?? (explanation && future && verdictText(explanation, future))}
            </p>
            {explanation?.measuredMs !== undefined && !future ? (
              <p>
                {t`The measured time is ${durationText(explanation.measuredMs)}.`}{' '}
                {hasEarlierTerms(explanation) && t`Each earlier term shows only its first candidate.`}
              </p>
            ) : panel && explanation.keyEvents ? (
              <p>{t`Pick a number to go to that step.`}</p>
            ) : (
              canLose && explanation && !future && !problem && <Offer explanation={explanation} onLose={ask} />
            )}
          </div>
          {!isStacked && leave}
          <button type="button" className="button bare icon" aria-label={t`Close`} onClick={closeWhy}>
            <X aria-hidden />
          </button>
        </header>
        {explanation && future ? (
          <WhatIf key={question.lost} explanation={explanation} future={future} />
        ) : (
          <Scrolling key={`${question.ref.step}.${question.ref.n}`} opensAtTop={explanation?.measuredMs !== undefined}>
            {explanation && (
              <Causes
                explanation={explanation}
                isNarrow={isNarrow}
                onLose={canLose ? ask : undefined}
                onAsk={explainEvent}
                stepping={panel ? { step, goTo } : undefined}
              />
            )}
            {isStacked && leave}
            {isStacked && panel}
          </Scrolling>
        )}
        {!isStacked && panel}
        {foot}
      </section>
    </main>
  );
}

const hasEarlierTerms = ({ event, causes }: Explanation): boolean =>
  event.type === 'BecameLeader' &&
  causes.some(({ event: cause }) => cause.type === 'BecameCandidate' && cause.term < event.term);

/** Offers to lose the last message that arrived. The other messages make the same offer when the pointer is on them. */
function Offer({
  explanation,
  onLose,
}: {
  readonly explanation: Explanation;
  readonly onLose: (id: MessageId) => void;
}) {
  const arrivals = explanation.causes.flatMap(({ event }) => (event.type === 'MessageDelivered' ? event.envelope : []));
  const last = arrivals.at(-1);
  if (!last) return null;
  const { from, to, message } = last;
  const { short } = messageText(message);
  return (
    <p>
      {t`“${short}” from ${from} to ${to}:`}{' '}
      <button type="button" className="text-button" onClick={() => onLose(messageId(last))}>
        {t`What if this one is lost?`}
      </button>{' '}
      {arrivals.length > 1 && t`Or pick another message.`}
    </p>
  );
}

/** A long picture opens at its last answer. Two futures differ there, too. */
function scrollToAnswer(body: HTMLElement | null): void {
  const answer = [...(body?.querySelectorAll('.why-row.asked') ?? [])].at(-1);
  if (!body || !answer) return;
  const end = answer.closest('.why-futures > section') ?? answer;
  body.scrollBy(
    0,
    Math.max(0, end.getBoundingClientRect().bottom - body.getBoundingClientRect().bottom + MORE_BELOW_PX),
  );
}

/** The height of the arrow that says that there is more below. */
const MORE_BELOW_PX = 24;

function Scrolling({ children, opensAtTop }: { readonly children: ReactNode; readonly opensAtTop?: boolean }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <div className="why-body more-below" tabIndex={0} ref={opensAtTop ? null : scrollToAnswer}>
      {children}
    </div>
  );
}

/** A run that continues a recording has no scenario, so its clusters can't be played a second time. */
const selectCanReplay = ({ recording }: PageState): boolean => recording === null;

function WhatIf({ explanation, future }: Parameters<typeof Futures>[0]) {
  const [isWatching, setWatching] = useState(false);
  const canReplay = usePage(selectCanReplay);
  const isLesson = usePage(selectArea) === 'learn';
  const isPhone = useMedia(PHONE_QUERY);
  const goOn = () => {
    leaveWhy();
    void session.switchBranch(future.branch, { step: (future.outcome ?? future.loss).step });
  };
  return (
    <>
      <Scrolling key={`${isWatching}`}>
        {isWatching ? (
          <BothClusters asked={explanation.event} future={future} />
        ) : (
          <Futures explanation={explanation} future={future} showsOne={isPhone} />
        )}
      </Scrolling>
      {!isWatching && <FuturesSummary future={future} />}
      <div className="why-actions">
        {canReplay && (
          <button type="button" className="button" onClick={() => setWatching(!isWatching)}>
            {isWatching ? t`Show the causes` : t`Watch both`}
          </button>
        )}
        {!isLesson && <button type="button" className="button" onClick={goOn}>{t`Continue without it`}</button>}
      </div>
    </>
  );
}

/** Fetches the answer, closes the view when the user plays or leaves the branch, and gives the focus back afterwards. */
function useOpenQuestion(question: Question | null): void {
  useEffect(() => {
    if (!question) return;
    void fetchAnswer(question);
    return pageStore.subscribe((now, before) => {
      const hasLessonMoved = selectArea(now) === 'learn' && now.step !== before.step && now.step !== question.ref.step;
      const isElsewhere =
        now.playing || hasLessonMoved || now.branch !== before.branch || selectArea(now) !== selectArea(before);
      if (isElsewhere && now.selection === question) leaveWhy();
    });
  }, [question]);
  useEffect(() => {
    const opener = document.activeElement;
    return () => {
      answerStore.setState(NO_ANSWER);
      if (opener instanceof HTMLElement) moveFocus(opener);
    };
  }, []);
}
