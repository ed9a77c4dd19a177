// The two pictures of this view: the causes of an event with their sentences, and two futures side by side.
import { useMemo, useState } from 'react';
import type { EventRef, MessageId } from '../../../model/base/ids.ts';
import { messageId } from '../../../model/network/message.ts';
import { serversOf } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import type { Explanation, OtherFuture } from '../../../wire/why.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { whyQuestion } from '../../../wording/events/whyQuestion.ts';
import { reasonWithBugs } from '../../../wording/rules/reasonWithBugs.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { messageText } from '../../../wording/text/message.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { selectIsRecording } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { markColors } from './colors.ts';
import { Diagram, type Stepping } from './Diagram.tsx';
import { EventText, KeyEventNotes, WrongDecisionNote } from './Notes.tsx';
import { type Mark, pictureOf, withSameLanes } from './picture.ts';
import { comparisonRows } from './verdict.ts';
import './why.css';
import './keyEvents.css';

interface CausesProps {
  readonly explanation: Explanation;
  /** The sentences stand below the picture, not beside it. */
  readonly isNarrow?: boolean;
  readonly onLose?: ((message: MessageId) => void) | undefined;
  readonly onAsk?: (event: EventRef) => void;
  readonly stepping?: Stepping | undefined;
}

export function Causes({ explanation, isNarrow = false, onLose, onAsk, stepping }: CausesProps) {
  const picture = useMemo(() => pictureOf(explanation), [explanation]);
  const { event, causes } = explanation;
  const isRecording = usePage(selectIsRecording);
  const node = 'node' in event ? event.node : null;
  const reason = usePage(({ world }) => reasonWithBugs(describeEvent(event), node, world ? serversOf(world) : []));
  // Key events leave their other sentences to the panel of the step.
  if (explanation.keyEvents && stepping) {
    const notes = (mark: Mark) => <KeyEventNotes mark={mark} isBelow={isNarrow} />;
    return (
      <Diagram
        picture={picture}
        {...(isNarrow ? { below: notes } : { beside: notes })}
        onLose={onLose}
        stepping={stepping}
      />
    );
  }
  const sentence = (mark: Mark) => (
    <Sentence mark={mark} onAsk={onAsk} reason={mark.number === picture.asked ? reason : null} />
  );
  return (
    <>
      <Diagram picture={picture} beside={isNarrow ? undefined : sentence} onLose={onLose} stepping={stepping} />
      {isNarrow && (
        <ol className="why-sentences">
          {picture.marks.map((mark) => (
            <li
              key={mark.number}
              className={mark.number === picture.asked ? 'asked' : undefined}
              style={markColors(mark)}
            >
              {sentence(mark)}
            </li>
          ))}
        </ol>
      )}
      {causes.length === 1 && (
        <p className="why-note">
          {event.type === 'ExpectationFailed'
            ? t`The events before it show what led to it.`
            : isRecording
              ? t`The recording doesn’t say what led to it.`
              : t`Nothing earlier caused it.`}
        </p>
      )}
    </>
  );
}

/** `reason` says why Raft has the rule that decided. */
function Sentence(props: {
  readonly mark: Mark;
  readonly reason: string | null;
  readonly onAsk: CausesProps['onAsk'];
}) {
  const { mark, reason, onAsk } = props;
  const { number, described, open } = mark;
  return (
    <div className="why-sentence">
      <span className="why-number" aria-hidden>
        {number}
      </span>
      <div>
        {described.map((event) => (
          <p key={`${event.step}.${event.n}`}>
            <EventText event={event} />
            {open && onAsk && event === described[0] && (
              <>
                {' '}
                <button type="button" className="text-button" onClick={() => onAsk(open)}>{t`Why?`}</button>
              </>
            )}
          </p>
        ))}
        {described.map((event) => event.wrong && <WrongDecisionNote key={event.n} event={event} />)}
        {reason && <p className="why-reason">{reason}</p>}
      </div>
    </div>
  );
}

export const futureTitles = (): readonly string[] => [t`It arrives`, t`It’s lost`];

interface FuturesProps {
  readonly explanation: Explanation;
  readonly future: OtherFuture;
  /** Shows one future at a time, first the one with the loss. The two titles are buttons that switch between them. */
  readonly showsOne?: boolean;
}

export function Futures({ explanation, future, showsOne = false }: FuturesProps) {
  const [shown, setShown] = useState(1);
  const sides = useMemo(() => withSameLanes([explanation, future.explanation].map(pictureOf)), [explanation, future]);
  const endings = [explanation.event, future.outcome];
  const titles = endings.map((ending, i) => (
    <>
      {futureTitles()[i]}
      {ending && <span className="number">{secondsText(ending.at)} s</span>}
    </>
  ));
  const buttons = futureTitles().map((title, i) => (
    <button key={title} type="button" className="button" aria-pressed={i === shown} onClick={() => setShown(i)}>
      {titles[i]}
    </button>
  ));
  return (
    <div className="why-futures">
      {sides.flatMap((picture, i) => {
        if (showsOne && i !== shown) return [];
        const [title, ending] = [futureTitles()[i], endings[i]];
        return (
          <section key={showsOne ? 'one' : title} aria-label={title}>
            <h3>{showsOne ? buttons : titles[i]}</h3>
            <Diagram picture={picture} stressed={messageId(future.loss.envelope)} />
            {!ending && <p>{t`It doesn’t happen.`}</p>}
          </section>
        );
      })}
    </div>
  );
}

export function FuturesSummary({ future }: { readonly future: OtherFuture }) {
  return (
    <div className="why-summary">
      {comparisonRows(future).map(([label, text]) => (
        <p key={label}>
          <b>{noBreakBeforeUnits(label)}</b> {noBreakBeforeUnits(text)}
        </p>
      ))}
    </div>
  );
}

/** Returns the heading: the question about the event, or about the lost message. */
export function headingText({ event }: Explanation, future: OtherFuture | null): string {
  if (!future) return whyQuestion(event);
  const { from, to, message } = future.loss.envelope;
  return t`What if “${messageText(message).short}” from ${from} to ${to} is lost?`;
}
