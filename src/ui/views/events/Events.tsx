// What happened, in plain sentences, newest first. A click asks "why?", a double click goes there.

import { type KeyboardEvent, memo, type ReactNode, useCallback, useRef, useState } from 'react';
import type { Event } from '../../../model/event.ts';
import { sentence } from '../../../wording/sentence.ts';
import { countText, secondsText } from '../../../wording/timeText.ts';
import { inspect } from '../../actions/inspect.ts';
import { session } from '../../session/pageSession.ts';
import { selectEvents, selectScenario, selectSelection } from '../../store/selectors.ts';
import { type Selection, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { SentenceText } from '../../widgets/SentenceText.tsx';
import { pageUnit, useSize } from '../../widgets/useSize.ts';
import {
  EMPTY_LISTING,
  earlierPage,
  FIRST_TOPICS,
  headPage,
  lineStyle,
  listEvents,
  newestFirst,
  rowFor,
  TOPICS,
  type Topic,
  topicsIn,
} from './listing.ts';
import './events.css';

/** The list of events. */
export default function Events() {
  const events = useThrottled('events', selectEvents);
  const [topics, setTopics] = useState<readonly Topic[]>(FIRST_TOPICS);
  const listing = useRef(EMPTY_LISTING);
  listing.current = listEvents(listing.current, events, topics);
  const { rows } = listing.current;
  const hasEarlier = (events[0]?.step ?? 0) > 1;

  const [panel, { height }] = useSize<HTMLElement>();
  const selected = usePage(selectSelection);
  // Null: the reader looks at the newest events, and the list follows them.
  const [oldest, setOldest] = useState<number | null>(null);
  const newest = headPage(rows.length, height / pageUnit());
  const first = Math.min(oldest ?? newest, newest);

  const onScroll = useCallback(
    ({ currentTarget: list }: { readonly currentTarget: HTMLElement }) => {
      if (list.scrollTop < 8) setOldest(null);
      else if (list.scrollTop + list.clientHeight > list.scrollHeight - 200)
        setOldest((at) => earlierPage(at ?? first));
      else setOldest((at) => at ?? first);
    },
    [first],
  );

  return (
    <section className="panel events" aria-label="Events" ref={panel}>
      <header className="events-head">
        <h2 className="heading">Events</h2>
        <TopicChips topics={topics} onChange={setTopics} />
      </header>
      {rows.length === 0 ? (
        <p className="empty">
          {events.length === 0 && 'Nothing has happened yet.'}
          {events.length > 0 && !hasEarlier && 'No events of this kind yet.'}
          {hasEarlier && 'No events of this kind lately. Go back in time to see earlier ones.'}
        </p>
      ) : (
        <EventRows onScroll={onScroll} areNewest={oldest === null && first > 0}>
          {newestFirst(rows, first).map(({ event, count }) => (
            <EventRow key={`${event.step}.${event.n}`} event={event} count={count} selected={isOf(selected, event)} />
          ))}
          {first === 0 && hasEarlier && (
            <p className="empty">Earlier events aren’t listed here. Go back in time to see them.</p>
          )}
        </EventRows>
      )}
    </section>
  );
}

/**
 * A log that is read on demand: it does not speak up while time runs (the page's own voice does, when stepping). For the Tab
 * key it is one place; within it the arrow keys go from event to event.
 */
function EventRows(props: {
  readonly onScroll: (scroll: { readonly currentTarget: HTMLElement }) => void;
  /** Whether the reader looks at the newest rows, and there are more of them than fit. */
  readonly areNewest: boolean;
  readonly children: ReactNode;
}) {
  return (
    <div
      className="event-rows"
      role="log"
      aria-live="off"
      aria-label="Events, newest first"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      onScroll={props.onScroll}
      onKeyDown={walk}
    >
      <div className={props.areNewest ? 'event-newest' : undefined}>{props.children}</div>
    </div>
  );
}

function walk(press: KeyboardEvent<HTMLElement>): void {
  if (press.shiftKey || press.altKey || press.ctrlKey || press.metaKey) return;
  const times = [...press.currentTarget.querySelectorAll<HTMLElement>('.event-time')];
  const here = times.indexOf(document.activeElement as HTMLElement);
  const there = rowFor(press.key, here, times.length);
  if (there === null) return;
  press.preventDefault();
  times[there]?.focus();
}

function isOf(selection: Selection | null, { step, n }: Event): boolean {
  return selection?.kind === 'event' && selection.ref.step === step && selection.ref.n === n;
}

const EventRow = memo(function EventRow(props: {
  readonly event: Event;
  readonly count: number;
  readonly selected: boolean;
}) {
  const { event, count, selected } = props;
  const { at, step, n } = event;
  const choose = () => inspect({ kind: 'event', ref: { step, n } });
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the time is a button that does the same by keyboard
    // biome-ignore lint/a11y/noStaticElementInteractions: the whole row is a bigger target for the pointer only
    <div
      className={`event ${lineStyle(event)}${selected ? ' selected' : ''}`}
      data-step={step}
      onClick={choose}
      onDoubleClick={() => void session.seek({ step })}
    >
      <button
        type="button"
        className="event-time number"
        tabIndex={-1}
        aria-pressed={selected}
        title={`Step ${countText(step)}. Click to see why, double-click to go there.`}
        onClick={choose}
      >
        {secondsText(at)}
      </button>
      <span>
        <SentenceText text={sentence(event).text} skipped />
        {count > 1 ? <span className="event-count"> {count - 1} more like this.</span> : null}
      </span>
    </div>
  );
});

// The chips over the event list: the decisions in sight, the traffic that carries them on request.

interface TopicChipsProps {
  readonly topics: readonly Topic[];
  readonly onChange: (topics: readonly Topic[]) => void;
}

/** One chip for each interest; those that are off at first stand behind "more", with one for everything. */
function TopicChips({ topics, onChange }: TopicChipsProps) {
  const [open, setOpen] = useState(false);
  const { setup } = usePage(selectScenario);
  const offered = topicsIn(setup);
  const hidden = offered.filter(({ id }) => !FIRST_TOPICS.includes(id));
  const isAll = offered.every(({ id }) => topics.includes(id));
  const wanted = open || hidden.some(({ id }) => topics.includes(id));
  const shown = wanted ? offered : offered.filter(({ id }) => FIRST_TOPICS.includes(id));
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset would bring a border and a legend
    <div className="topics" role="group" aria-label="Filter events">
      {shown.map(({ id }) => (
        <Chip key={id} id={id} topics={topics} onChange={onChange} />
      ))}
      {wanted ? (
        <button
          type="button"
          className="topic"
          aria-pressed={isAll}
          title={isAll ? 'Show only the important events' : 'Show all events'}
          onClick={() => {
            setOpen(!isAll);
            onChange(isAll ? FIRST_TOPICS : TOPICS.map(({ id }) => id));
          }}
        >
          All
        </button>
      ) : (
        <button
          type="button"
          className="topic"
          aria-expanded={false}
          title={hidden.map(({ label }) => label).join(', ')}
          onClick={() => setOpen(true)}
        >
          More…
        </button>
      )}
    </div>
  );
}

function Chip({ id, topics, onChange }: TopicChipsProps & { readonly id: Topic }) {
  const topic = TOPICS.find((one) => one.id === id);
  const isOn = topics.includes(id);
  return (
    <button
      type="button"
      className="topic"
      aria-pressed={isOn}
      title={topic?.about}
      onClick={() => onChange(isOn ? topics.filter((t) => t !== id) : [...topics, id])}
    >
      {topic?.label}
    </button>
  );
}
