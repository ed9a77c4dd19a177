// Everything about what's selected: its panel, the answer to "why?", and what the last step changed.
import type { Event } from '../../../model/event.ts';
import { nodeOf, type World } from '../../../model/world.ts';
import { listed } from '../../../wording/richText.ts';
import { countText, secondsText } from '../../../wording/timeText.ts';
import { selectEvents, selectIsRecording, selectPlaying } from '../../store/selectors.ts';
import type { Selection } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { EntryPanel } from './EntryPanel.tsx';
import { Head } from './Facts.tsx';
import { JobPanel } from './JobPanels.tsx';
import { LinkPanel } from './LinkPanel.tsx';
import { MessagePanel } from './MessagePanel.tsx';
import { ClerkPanel, OperationPanel } from './OperationPanel.tsx';
import { MachinePart, ServerPanel } from './ServerPanel.tsx';
import { WhatChanged } from './WhatChanged.tsx';
import { Why } from './Why.tsx';
import { decisionAbout, placeOf } from './why.ts';

interface Props {
  readonly selection: Selection;
  readonly world: World;
  readonly before: World | null;
}

export default function Selected({ selection, world, before }: Props) {
  const events = useThrottled('inspector', selectEvents);
  const playing = useThrottled('inspector', selectPlaying);
  // No recording tells what its service has made of the log.
  const hasMachine = !useThrottled('inspector', selectIsRecording);
  const explained = decisionAbout(events, selection, world);
  const node = selection.kind === 'node' ? nodeOf(world, selection.id) : undefined;
  return (
    <>
      <SelectedHead selection={selection} world={world} before={before} />
      {explained ? <Why event={explained} playing={playing} /> : null}
      {node?.kind === 'server' && hasMachine ? <MachinePart server={node} before={before} /> : null}
      <WhatChanged />
    </>
  );
}

function SelectedHead({ selection, world, before }: Props) {
  const events = useThrottled('inspector', selectEvents);
  switch (selection.kind) {
    case 'node': {
      const node = nodeOf(world, selection.id);
      if (!node) return <p className="secondary">There’s no {selection.id} in this run.</p>;
      if (node.kind === 'server') return <ServerPanel server={node} world={world} before={before} />;
      if (node.kind === 'clerk') return <ClerkPanel clerk={node} world={world} before={before} />;
      return <JobPanel node={node} world={world} before={before} />;
    }
    case 'message':
      return <MessagePanel id={selection.id} world={world} />;
    case 'entry':
      return <EntryPanel node={selection.node} index={selection.index} world={world} />;
    case 'operation':
      return <OperationPanel offset={selection.offset} world={world} />;
    case 'link':
      return <LinkPanel from={selection.from} to={selection.to} world={world} before={before} />;
    case 'event':
      return <EventPanel event={decisionAbout(events, selection, world)} isLater={selection.ref.step > world.step} />;
  }
}

/** Null: the event isn't known at this moment. */
function EventPanel({ event, isLater }: { readonly event: Event | null; readonly isLater: boolean }) {
  if (!event) {
    return (
      <>
        <Head name="Event" phrase="" />
        <p className="secondary">
          {isLater ? 'It hasn’t happened yet at this moment.' : 'It was long ago. Go back in time to see it.'}
        </p>
      </>
    );
  }
  const place = event.type === 'InvariantViolated' ? listed(event.violation.nodes) : placeOf(event);
  const phrase = [place, `step ${countText(event.step)}`].filter(Boolean).join(', ');
  return <Head name={`${secondsText(event.at)} s`} phrase={phrase} />;
}
