// Lists the run's events as sentences, newest first. A click on an event shows its causes.

import { ChevronDown, ChevronRight, ListFilter } from 'lucide-react';
import { type KeyboardEvent, memo, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import type { EventRef } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../wording/events/wrongDecision.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { secondsText, spanText, type TextSpan } from '../../../wording/text/richText.ts';
import { explainEvent } from '../../actions/inspect.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { translateAttribute } from '../../browser/translateAttribute.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { selectEvents, selectIsResting, selectMarkedEvent, selectScenario } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button } from '../../widgets/Button.tsx';
import { useUnspokenWhileBusy } from '../../widgets/useUnspokenWhileBusy.ts';
import {
  EMPTY_EVENT_LIST,
  earlierPageStart,
  isEvent,
  newestFirst,
  newestPageStart,
  rowAfterKeyPress,
  updateEventList,
} from './eventList.ts';
import { foldText, type Row } from './folds.ts';
import { availableTopics, DEFAULT_TOPICS, EVENT_TOPICS, type EventTopic, eventRowStyle } from './topics.ts';
import { useEarlierEvents } from './useEarlierEvents.ts';
import './events.css';

/** The step of the caption now shown above the cluster, or -1. The event list leaves that caption out. */
const selectCaptionStep = ({ world }: PageState): number =>
  world && scriptCaption(world) !== null ? world.director.captionStep : -1;

const selectExplainedEvent = ({ selection }: PageState): EventRef | null =>
  selection?.kind === 'event' ? selection.ref : null;

export default function Events() {
  const [topics, setTopics] = useState<readonly EventTopic[]>(DEFAULT_TOPICS);
  const { events, loadMore } = useEarlierEvents(useThrottled('events', selectEvents), topics);
  const listing = useRef(EMPTY_EVENT_LIST);
  const marked = useThrottled('events', selectMarkedEvent);
  listing.current = updateEventList(listing.current, events, topics, marked);
  const { rows } = listing.current;
  const captionStep = useThrottled('events', selectCaptionStep);
  const isResting = usePage(selectIsResting);
  const earlierText = isResting ? t`Looking for earlier events…` : t`Pause to see earlier events.`;

  const [panel, { height }] = useSize<HTMLElement>();
  const selected = usePage(selectExplainedEvent);
  // The index of the oldest rendered row; null while the list is scrolled to the top and follows new events.
  const [oldest, setOldest] = useState<number | null>(null);
  const newest = newestPageStart(rows.length, height / rootFontScale());
  const markedRow = marked ? rows.findLastIndex((row) => isEvent(marked, row.events[0])) : -1;
  const first = Math.min(oldest ?? newest, newest, markedRow < 0 ? newest : markedRow);

  // How many rows the list had when the user last scrolled to its end.
  const [rowsAtEnd, setRowsAtEnd] = useState(0);
  const wantsMore = isResting && height > 0 && first === 0 && (oldest === null || rowsAtEnd === rows.length);
  useEffect(() => {
    if (wantsMore) loadMore?.();
  }, [wantsMore, loadMore]);

  const shown = newestFirst(rows, first).filter(
    ({ events: [event] }) => event.type !== 'NoteShown' || event.step !== captionStep || isEvent(marked, event),
  );

  const onScroll = ({ currentTarget: list }: { readonly currentTarget: HTMLElement }) => {
    if (list.scrollTop < 8) setOldest(null);
    else if (list.scrollTop + list.clientHeight > list.scrollHeight - 200) {
      setOldest((at) => earlierPageStart(at ?? first));
      setRowsAtEnd(rows.length);
    } else setOldest((at) => at ?? first);
  };

  return (
    <section className="panel events" aria-label={t`Events`} ref={panel}>
      <header className="events-head tab-tools">
        <p>{t`Pick one to see why`}</p>
        <Filter topics={topics} onChange={setTopics} />
      </header>
      {shown.length === 0 ? (
        <p className="empty">
          {!loadMore && (topics === DEFAULT_TOPICS ? t`Nothing has happened yet.` : t`No events of this kind yet.`)}
          {loadMore && earlierText}
        </p>
      ) : (
        <EventRows onScroll={onScroll} areNewest={oldest === null && first > 0 && markedRow < 0}>
          {shown.map((row) => (
            <ListRow
              key={keyOf(row.events[0])}
              row={row}
              selected={selected}
              isMarked={isEvent(marked, row.events[0])}
            />
          ))}
          {first === 0 && loadMore && (
            <p className="empty" aria-hidden>
              {earlierText}
            </p>
          )}
        </EventRows>
      )}
    </section>
  );
}

/** The list is a single tab stop. The arrow keys move the focus between its events. */
function EventRows(props: {
  readonly onScroll: (scroll: { readonly currentTarget: HTMLElement }) => void;
  /** True if the list is scrolled to the top and has more rows than fit. */
  readonly areNewest: boolean;
  readonly children: ReactNode;
}) {
  const unspoken = useUnspokenWhileBusy();
  return (
    <div
      {...unspoken}
      className="event-rows"
      role="listbox"
      title={t`Pick one to see why`}
      aria-label={t`Events, newest first`}
      tabIndex={0}
      onScroll={props.onScroll}
      onKeyDown={moveFocus}
    >
      <div className={props.areNewest ? 'event-newest' : undefined}>{props.children}</div>
    </div>
  );
}

function moveFocus(press: KeyboardEvent<HTMLElement>): void {
  if (press.shiftKey || press.altKey || press.ctrlKey || press.metaKey) return;
  const rows = [...press.currentTarget.querySelectorAll<HTMLElement>('.event')];
  const here = rows.indexOf(document.activeElement as HTMLElement);
  const there = rowAfterKeyPress(press.key, here, rows.length);
  if (there === null) return;
  press.preventDefault();
  rows[there]?.focus();
}

const keyOf = ({ step, n }: Event): string => `${step}.${n}`;

/** Picking a row of several events lists them below it. */
const ListRow = memo(function ListRow(props: {
  readonly row: Row;
  readonly selected: EventRef | null;
  readonly isMarked: boolean;
}) {
  const { row, selected, isMarked } = props;
  const [first] = row.events;
  const [isOpen, setOpen] = useState(false);
  const isFold = row.events.length > 1;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  // "Why?" goes back in time, which can shrink a fold to its first event. That event keeps its element, and so the focus.
  return (
    <>
      {isFold && (
        <Option event={first} className="event-fold" selected={false} onPick={() => setOpen(!isOpen)}>
          {sentenceNodes(foldText(row))} <Chevron aria-label={isOpen ? t`Less` : t`More`} />
        </Option>
      )}
      {(isOpen || !isFold) && (
        <div className={isFold ? 'event-unfolded' : undefined}>
          {row.events.toReversed().map((event) => (
            <EventRow key={keyOf(event)} event={event} selected={isEvent(selected, event)} isMarked={isMarked} />
          ))}
        </div>
      )}
    </>
  );
});

function scrollToRow(part: HTMLElement | null): void {
  scrollIntoSight(part?.closest('.event'));
}

const EventRow = memo(function EventRow(props: {
  readonly event: Event;
  readonly selected: boolean;
  readonly isMarked: boolean;
}) {
  const { event, selected, isMarked } = props;
  const { step, n } = event;
  return (
    <Option
      event={event}
      className={eventRowStyle(event)}
      selected={selected || isMarked}
      onPick={() => explainEvent({ step, n })}
    >
      {event.wrong && <b className="event-wrong">{t`Wrong decision.`} </b>}
      {sentenceNodes(describeEvent(event).text)}
      {event.wrong && <span className="event-correct"> {correctDecisionText(event)}</span>}
      {/* It only looks like a button, because the whole row is the control. */}
      {isMarked && (
        <span className="event-why" ref={scrollToRow}>
          {' '}
          <span className="button small">{t`Why?`}</span>
        </span>
      )}
    </Option>
  );
});

/** A row of the list, with the time of its event. */
function Option(props: {
  readonly event: Event;
  readonly className: string;
  readonly selected: boolean;
  readonly onPick: () => void;
  readonly children: ReactNode;
}) {
  const { event, className, selected, onPick, children } = props;
  const { at, step } = event;
  return (
    <div
      className={`event ${className}${selected ? ' selected' : ''}`}
      role="option"
      tabIndex={-1}
      aria-selected={selected}
      data-step={step}
      onClick={onPick}
      onKeyDown={(press) => {
        if (press.key !== 'Enter' && press.key !== ' ') return;
        press.preventDefault();
        onPick();
      }}
    >
      <time className="event-time number" title={t`Step ${countText(step)}`}>
        {secondsText(at)}
      </time>
      <span>{children}</span>
    </div>
  );
}

/** Only a sentence's first emphasis is bold, so that the list can be skimmed. Names aren't links, because the row is one click target. */
function sentenceNodes(text: readonly TextSpan[]): ReactNode {
  const bold = text.findIndex((span) => typeof span !== 'string' && 'strong' in span);
  return text.map((span, place) => spanNode(span, place, place === bold));
}

function spanNode(span: TextSpan, place: number, isBold: boolean): ReactNode {
  if (typeof span === 'string') return noBreakBeforeUnits(span);
  const Tag = isBold ? 'b' : 'span';
  return (
    <Tag key={place} translate={translateAttribute(spanText(span))}>
      {spanText(span)}
    </Tag>
  );
}

/** A menu to choose which topics of events are listed. */
const Filter = memo(function Filter(props: {
  readonly topics: readonly EventTopic[];
  readonly onChange: (topics: readonly EventTopic[]) => void;
}) {
  const { topics, onChange } = props;
  const { setup } = usePage(selectScenario);
  const menuId = useId();
  const offered = availableTopics(setup);
  const isAll = offered.every(({ id }) => topics.includes(id));
  return (
    <>
      <Button className="bare small icon" aria-label={t`Filter events`} title={t`Filter events`} popoverTarget={menuId}>
        <ListFilter aria-hidden />
      </Button>
      <fieldset id={menuId} popover="auto" className="menu topics" aria-label={t`Kinds of event`}>
        {offered.map(({ id, label, about }) => (
          <label key={id} className="menu-item" title={t(about)}>
            <input
              type="checkbox"
              checked={topics.includes(id)}
              onChange={({ target }) => onChange(target.checked ? [...topics, id] : topics.filter((one) => one !== id))}
            />
            {t(label)}
          </label>
        ))}
        <hr className="menu-line" />
        <button
          type="button"
          className="menu-item"
          onClick={() => onChange(isAll ? DEFAULT_TOPICS : EVENT_TOPICS.map(({ id }) => id))}
        >
          {isAll ? t`Show only the important events` : t`Show all events`}
        </button>
      </fieldset>
    </>
  );
});
