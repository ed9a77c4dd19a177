// Lists messages in plain words, each with its buttons. The cluster marks the one under the pointer or with the focus.
import { type ReactNode, useEffect, useState } from 'react';
import { type Envelope, messageId } from '../../model/network/message.ts';
import { t } from '../../translations/translate.ts';
import { messageText } from '../../wording/text/message.ts';
import { capitalize } from '../../wording/text/richText.ts';
import { useAnnouncement } from '../announcer/announce.ts';
import { type FocusedRow, followRow, rowKey } from '../browser/focusedRow.ts';
import { focusSource } from '../browser/focusSource.ts';
import { setHover } from '../store/view.ts';
import { Button, ButtonGroup } from './Button.tsx';
import './messageList.css';

export interface MessageButton {
  readonly label: string;
  readonly run: () => void;
}

interface Props {
  readonly envelopes: readonly Envelope[];
  readonly buttonsOf: (envelope: Envelope) => readonly MessageButton[];
  /** Replaces the usual description of a message. */
  readonly textOf?: (envelope: Envelope) => string;
}

export const messageDescription = ({ message }: Envelope): string => capitalize(messageText(message).detail);

export function MessageList({ envelopes, buttonsOf, textOf = messageDescription }: Props): ReactNode {
  useEffect(() => unmark, []);
  const [lastFocused, setFocused] = useState<FocusedRow | null>(null);
  const focused = followRow(lastFocused, envelopes.map(messageId), hasKeyboardFocus());
  if (focused !== lastFocused) setFocused(focused);

  const heir = focused?.isInherited ? envelopes[focused.index] : undefined;
  const heirId = heir && messageId(heir);
  useAnnouncement(heir && t`Next message, from ${heir.from} to ${heir.to}: ${textOf(heir)}`, heirId);
  useEffect(() => {
    if (heirId !== undefined) mark(heirId);
  }, [heirId]);

  return (
    <section className="message-list" aria-label={t`Messages in the network`}>
      {envelopes.length === 0 && <p className="empty">{t`No message is on its way.`}</p>}
      <ul>
        {envelopes.map((envelope, index) => {
          const { from, to } = envelope;
          const id = messageId(envelope);
          const key = rowKey(id, focused);
          const text = textOf(envelope);
          const setRow = (): void => setFocused({ id, index, key, isInherited: false });
          return (
            <li
              key={key}
              data-listed={id}
              onPointerEnter={() => mark(id)}
              onPointerLeave={unmark}
              onFocus={() => {
                setRow();
                mark(id);
              }}
              onBlur={() => {
                setRow();
                unmark();
              }}
            >
              <b translate="no">{`${from} → ${to}`}</b>
              <span className="message-list-text">{text}</span>
              {/* The group names the message. A screen reader would say a focused button's new description at once. */}
              <ButtonGroup className="message-list-buttons" label={t`From ${from} to ${to}: ${text}`}>
                {buttonsOf(envelope).map(({ label, run }) => (
                  <Button key={label} className="small" data-once onClick={run}>
                    {label}
                  </Button>
                ))}
              </ButtonGroup>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function hasKeyboardFocus(): boolean {
  return focusSource() !== 'pointer' && document.activeElement?.matches('[data-listed] button') === true;
}

function mark(id: string): void {
  setHover({ kind: 'message', id });
}

function unmark(): void {
  setHover(null);
}
