// The messages in the network while the run is paused, so that one can be picked out of a crowd.
import { type ReactNode, useState } from 'react';
import { type Envelope, messageId } from '../../../model/network/message.ts';
import { isLostAtCut, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { selectIsRecording } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import { type MessageButton, MessageList, messageDescription } from '../../widgets/MessageList.tsx';

/** A large cluster has thousands of messages in flight. */
const PAGE_SIZE = 50;

const selectPausedWorld = ({ playing, world }: PageState): World | null => (playing ? null : world);

export default function MessagesTab(): ReactNode {
  const world = usePage(selectPausedWorld);
  const isRecording = usePage(selectIsRecording);
  const [limit, setLimit] = useState(PAGE_SIZE);
  if (!world)
    return <p className="empty">{t`Pause to see the messages in the network, and to deliver or drop one.`}</p>;

  const inOrder = world.bus.toSorted((a, b) => a.deliverAt - b.deliverAt || a.seq - b.seq);
  const textOf = (envelope: Envelope): string => {
    const message = messageDescription(envelope);
    return isLostAtCut(world, envelope) ? t`${message}. Its link is cut.` : message;
  };
  const buttonsOf = (envelope: Envelope): MessageButton[] => {
    const message = messageId(envelope);
    const details = { label: t`Details`, run: (): void => inspectSelection({ kind: 'message', id: message }) };
    if (isRecording) return [details];
    return [
      { label: t`Deliver`, run: () => void session.perform({ type: 'deliver', message }) },
      { label: t`Drop`, run: () => void session.perform({ type: 'drop', message }) },
      details,
    ];
  };
  const left = inOrder.length - limit;
  return (
    <div>
      <MessageList envelopes={inOrder.slice(0, limit)} buttonsOf={buttonsOf} textOf={textOf} />
      {left > 0 && (
        <p className="empty">
          <Button className="small" onClick={() => setLimit(limit + PAGE_SIZE)}>{t`Show more (${left} left)`}</Button>
        </p>
      )}
    </div>
  );
}
