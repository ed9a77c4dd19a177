// The rows of a step's card: got, changed, sent and rule. An empty row is left out.

import { Fragment, type ReactNode, useState } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { type Envelope, messageId } from '../../../../model/network/message.ts';
import { t } from '../../../../translations/translate.ts';
import { inspectSelection, leaveWhy } from '../../../actions/inspect.ts';
import { translateAttribute } from '../../../browser/translateAttribute.ts';
import { selectIsAskingWhy } from '../../../store/selectors.ts';
import { pageStore } from '../../../store/store.ts';
import { revealTab } from '../../../store/view.ts';
import { ChangeDot } from '../../../widgets/breakpoints/BreakpointDot.tsx';
import type { StepRule } from '../../../widgets/figure2/stepFacts.ts';
import { rich } from '../../../widgets/Rich.tsx';
import { type Fact, PartValue } from '../Facts.tsx';
import { focusMessageEnd, type MessageEndName } from '../MessageEnds.tsx';
import type { StepCard } from './stepCard.ts';
import { isProgress } from './stepChanges.ts';
import type { MessageGroup } from './stepMessages.ts';

export function StepRows({ card, rule }: { readonly card: StepCard; readonly rule: StepRule | null }): ReactNode {
  const { actor, occasion, changed, events } = card;
  const messageRow = (row: 'got' | 'held' | 'sent' | 'lost', label: string): ReactNode =>
    card[row].length > 0 && (
      <Row id={row} label={label}>
        {card[row].map((group) => (
          <MessageLine
            key={`${group.from} ${group.name}`}
            group={group}
            actor={actor}
            otherEnd={row === 'sent' || row === 'held' ? 'arrival' : 'sending'}
          />
        ))}
      </Row>
    );
  return (
    <dl className="step-rows">
      {occasion && (
        <Row id="occasion" label={occasion.label}>
          {occasion.isCode ? <code translate="no">{occasion.text}</code> : occasion.text}
        </Row>
      )}
      {messageRow('got', t`got [as label]`)}
      {messageRow('held', t`held [as label]`)}
      {changed.length > 0 && (
        <Row id="changed" label={t`changed [as label]`}>
          {changed.map(({ id, facts }) => (
            <p key={id} className="step-changes">
              {(id !== actor || events.length === 0) && <b translate="no">{id} </b>}
              {facts.map((fact) => (
                <span key={fact.label} className="step-change">
                  {changed.length === 1 && <ChangeDot id={id} field={fact.label} />}
                  <Field fact={fact} />{' '}
                </span>
              ))}
            </p>
          ))}
        </Row>
      )}
      {messageRow('sent', t`sent [as label of messages]`)}
      {messageRow('lost', t`lost [as label of messages]`)}
      {rule && (
        <Row id="rule" label={<RuleLink />}>
          {rule.isBroken && <b>{t`Not followed:`} </b>}
          {t(rule.line.text)}
        </Row>
      )}
    </dl>
  );
}

function Row(props: { readonly id: string; readonly label: ReactNode; readonly children: ReactNode }): ReactNode {
  return (
    <div data-row={props.id}>
      <dt>{props.label}</dt>
      <dd>{props.children}</dd>
    </div>
  );
}

/** A leader's value for a follower is written as in the paper: `nextIndex[n2]`. */
function Field({ fact }: { readonly fact: Fact }): ReactNode {
  const { label, parts, about } = fact;
  return (
    <span className="step-field">
      <span className="step-label" translate={translateAttribute(label)} title={about ?? undefined}>
        {label}
      </span>
      {parts.map((part, position) => {
        const isIndexed = isProgress(fact) && part.name !== null;
        return (
          <Fragment key={part.name ?? ''}>
            {(position > 0 || !isIndexed) && ' '}
            <PartValue part={isIndexed ? { ...part, name: `[${part.name}]` } : part} />
          </Fragment>
        );
      })}
    </span>
  );
}

interface LinkProps {
  /** The end of the message that isn't this step. */
  readonly otherEnd: MessageEndName;
}

/** The name of a single message opens its details. Of several messages, each receiver does. */
function MessageLine({
  group,
  actor,
  otherEnd,
}: LinkProps & { readonly group: MessageGroup; readonly actor: NodeId | null }): ReactNode {
  const { name, from, envelopes, fields } = group;
  const only = envelopes.length === 1 ? envelopes[0] : undefined;
  const kind = only ? (
    <MessageLink envelope={only} text={name} otherEnd={otherEnd} />
  ) : (
    <span translate="no">{name}</span>
  );
  const to = only?.to ?? <Receivers key={envelopes[0]?.seq} envelopes={envelopes} otherEnd={otherEnd} />;
  const route = (): ReactNode => {
    if (from === actor) return rich`${kind} to ${to} [as message]`;
    return to === actor ? rich`${kind} from ${from} [as message]` : rich`${kind} from ${from} to ${to} [as message]`;
  };
  return (
    <p className="step-message">
      <span>{route()} </span>
      {fields.map((field) => (
        <Fragment key={field.label}>
          <Field fact={field} />{' '}
        </Fragment>
      ))}
    </p>
  );
}

/** A longer list would push the rule out of the card, so it's cut short until the reader asks for the rest. */
const MAX_RECEIVERS = 8;
const RECEIVERS_WHEN_CUT = 3;

function Receivers({ envelopes, otherEnd }: LinkProps & { readonly envelopes: readonly Envelope[] }): ReactNode {
  const [wantsAll, setWantsAll] = useState(false);
  const listed = wantsAll || envelopes.length <= MAX_RECEIVERS ? envelopes : envelopes.slice(0, RECEIVERS_WHEN_CUT);
  const left = envelopes.length - listed.length;
  return (
    <span className="step-receivers">
      {listed.map((envelope) => (
        <Fragment key={envelope.seq}>
          <MessageLink envelope={envelope} text={envelope.to} otherEnd={otherEnd} />{' '}
        </Fragment>
      ))}
      {left > 0 && (
        <button type="button" className="mention" onClick={() => setWantsAll(true)}>
          {t`${left} more [as the rest]`}
        </button>
      )}
    </span>
  );
}

function MessageLink({
  envelope,
  text,
  otherEnd,
}: LinkProps & { readonly envelope: Envelope; readonly text: string }): ReactNode {
  return (
    <button
      type="button"
      className="mention"
      translate="no"
      title={t`Show this message`}
      onClick={({ detail: clicks }) => {
        inspectSelection({ kind: 'message', id: messageId(envelope) });
        // A key presses a button without a click.
        if (clicks === 0) void focusMessageEnd(otherEnd);
      }}
    >
      {text}
    </button>
  );
}

function RuleLink(): ReactNode {
  const showFigure2 = (): void => {
    if (selectIsAskingWhy(pageStore.getState())) leaveWhy();
    revealTab('figure2');
  };
  return (
    <button type="button" className="mention" title={t`Show Figure 2`} onClick={showFigure2}>
      {t`rule [as label]`}
    </button>
  );
}
