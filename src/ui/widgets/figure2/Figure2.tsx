// Shows Figure 2 of the Raft paper in plain words. The line that applied last is marked. A click on a line seeks to the next
// moment at which the line applies.

import { useEffect, useRef } from 'react';
import type { Event } from '../../../model/event.ts';
import { eventsOfStep } from '../../../model/stepEvents.ts';
import { t } from '../../../translations/translate.ts';
import { glossaryDefinition } from '../../../wording/glossary.ts';
import { FIGURE2_SECTIONS, FIGURE2_STATE } from '../../../wording/rules/figure2.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import { EDIT_RULE_ACTION } from '../../actions/pageActions.ts';
import { session } from '../../app/pageSession.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { selectArea, selectEvents } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { mainEventOfStep, ruleOfStep, type StepRule } from './stepFacts.ts';
import './figure2.css';

/** How many recent events are searched for a Figure 2 line. Heartbeats cause many events that match no line. */
const LOOKBACK_EVENTS = 200;

/** Returns the latest step that has a line of Figure 2, with the line that the step's card quotes. */
function findLastRule(events: readonly Event[]): (StepRule & { readonly event: Event }) | null {
  const steps = new Set(events.slice(-LOOKBACK_EVENTS).map(({ step }) => step));
  for (const step of [...steps].reverse()) {
    const ofStep = eventsOfStep(events, step);
    const event = mainEventOfStep(ofStep);
    const rule = ruleOfStep(ofStep);
    if (event && rule) return { ...rule, event };
  }
  return null;
}

/** Formats the event's server and time: `n3, 0.492 s`. */
function placeText(event: Event): string {
  const time = `${secondsText(event.at)} s`;
  return 'node' in event && event.node !== null ? t`${event.node}, ${time}` : time;
}

export default function Figure2() {
  const rule = findLastRule(useThrottled('tab', selectEvents));
  const last = rule?.line.id;
  const list = useRef<HTMLDivElement>(null);
  const isPlay = usePage(selectArea) === 'play';
  useEffect(() => {
    if (!last) return;
    scrollIntoSight(list.current?.querySelector('[aria-current]'));
  }, [last]);
  return (
    <div className="figure2" ref={list}>
      {isPlay && (
        <ActionButton action={EDIT_RULE_ACTION} className="button small" label={t`Change a rule in JavaScript`} />
      )}
      {FIGURE2_SECTIONS.map(({ title, lines }) => (
        <section key={t(title)}>
          <h3 className="heading">{t(title)}</h3>
          <ul>
            {lines.map(({ id, text }) => (
              <li key={id}>
                <button
                  type="button"
                  title={t`Go to the next moment at which this applies`}
                  aria-current={id === last ? 'step' : undefined}
                  onClick={() => void session.jumpToLine(id)}
                >
                  {id === last && rule?.isBroken && <b>{t`Not followed:`} </b>}
                  {t(text)}
                  {rule && id === last && <span className="figure2-place"> {placeText(rule.event)}</span>}
                </button>
              </li>
            ))}
          </ul>
        </section>
      ))}
      {FIGURE2_STATE.map(({ title, fields }) => (
        <section key={t(title)}>
          <h3 className="heading">{t(title)}</h3>
          <dl>
            {fields.map((field) => (
              <div key={field}>
                <dt className="code">{field}</dt>
                <dd>{glossaryDefinition(field)}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </div>
  );
}
