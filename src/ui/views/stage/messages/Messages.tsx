// Draws the messages in flight in SVG. This is the only layer of the stage that is laid out in every frame. Of the messages
// that the canvas paints (canvasShare.ts), only selected, hovered and focused ones are drawn here.

import { memo, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { linkId, type MessageId, type StepIndex } from '../../../../model/base/ids.ts';
import { type Envelope, messageId } from '../../../../model/network/message.ts';
import { isLostAtCut } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { type Box, round } from '../../../figures/geometry.ts';
import { MessageFigure, messageStyle } from '../../../figures/MessageFigure.tsx';
import { messageAppearance, messageAriaLabel, messageLabel } from '../../../figures/messageAppearance.ts';
import { messageColors } from '../../../figures/messageShape.ts';
import { flightProgress } from '../../../figures/motion.ts';
import { heldTime, moveMotion } from '../../../lessons/heldMessages.ts';
import { isPlainPicture } from '../../../lessons/plainPicture.ts';
import { followedRequestOf } from '../../../store/followedRequest.ts';
import { isHovered } from '../../../store/hover.ts';
import {
  selectHover,
  selectIsInPuzzle,
  selectIsLesson,
  selectPlaying,
  selectSelection,
  selectShownTime,
} from '../../../store/selectors.ts';
import { type Selection, usePage } from '../../../store/store.ts';
import { ARROW_KEY_GROUP } from '../arrowKeyGroup.ts';
import { hasSpaceForMessageLabels, messageScale } from '../layout/layoutStage.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { type PlacedMessage, placeMessage, routesOf } from '../layout/routes.ts';
import type { StageFocus } from '../lessonFocus.ts';
import type { NetworkState } from '../network/sides.ts';
import { paintsMessage, useCanvasShare } from './canvasShare.ts';
import { FollowedLabels } from './FollowedLabels.tsx';
import { isOfPickedRequest, isSelectedOrHovered } from './MessageCanvas.tsx';
import {
  type Figure,
  type LabelCandidate,
  labelObstacles,
  labelOffset,
  messagesWithLabelSpace,
} from './messageLabels.ts';
import './message.css';

/** In a lesson, a shard in flight is larger than other messages. */
const LESSON_SHARD_SCALE = 1.5;
/** With more messages than this, labels would overlap, so only a selected or hovered message has a label. */
const MAX_LABELS_PAUSED = 14;
const MAX_LABELS_PLAYING = 8;
/** The gap between a message and its highlight ring. */
const HIGHLIGHT_GAP = 4.5;
const FADED_OPACITY = 0.35;

interface Props {
  readonly bus: readonly Envelope[];
  readonly wiring: NetworkState;
  readonly layout: StageLayout;
  /** The message that the Tab key focuses. Null means the first message. */
  readonly focused: string | null;
  /** The boxes of the verdicts, which no label may cover. */
  readonly taken: readonly Box[];
  readonly about: StageFocus | null;
  /** The step that the picture marks. The messages of earlier steps fade, and have no labels. */
  readonly markedStep: StepIndex | null;
}

export function MessagesInFlight({ bus, wiring, layout, focused, taken, about, markedStep }: Props) {
  const [hasFocus, setHasFocus] = useState(false);
  const playing = usePage(selectPlaying);
  const selection = usePage(selectSelection);
  const hover = usePage(selectHover);
  const world = usePage((state) => (state.selection?.kind === 'operation' ? state.world : null));
  const share = useCanvasShare();
  const routeOf = useMemo(() => routesOf(layout), [layout]);
  const followed = usePage((state) => followedRequestOf(state)?.clerk.pending?.op);
  const few =
    !followed && hasSpaceForMessageLabels(layout) && bus.length <= (playing ? MAX_LABELS_PLAYING : MAX_LABELS_PAUSED);
  const labelKeys = useMemo(() => (few ? labelKeysOf(bus, playing) : NO_LABELS), [bus, few, playing]);
  const tabbed = useMemo(
    () =>
      (focused === null ? undefined : bus.find((e) => messageId(e) === focused)) ??
      bus.find((e) => !paintsMessage(share, e)),
    [bus, focused, share],
  );
  const marked = useMemo(
    () =>
      bus.filter(
        (e) =>
          !paintsMessage(share, e) ||
          e === tabbed ||
          isSelectedOrHovered(e, { selection, hover }) ||
          isOfPickedRequest(e, { selection, world }),
      ),
    [bus, share, tabbed, selection, hover, world],
  );
  // With no message to draw, the component doesn't follow the time, and so doesn't render in every frame.
  const shownAt = usePage(marked.length > 0 ? selectShownTime : selectNoInstant);
  const held = usePage((state) => (selectIsInPuzzle(state) ? state.world : null));
  const motion = useStore(moveMotion);
  const isLesson = usePage(selectIsLesson);
  const hasLabels = usePage((state) => state.world === null || !isPlainPicture(state.world));
  const scaleOf = ({ message }: Envelope) =>
    isLesson && !layout.narrow && message.type === 'InstallShard' ? LESSON_SHARD_SCALE : messageScale(layout);
  const isNamed = (envelope: Envelope) =>
    isOfPickedRequest(envelope, { selection, world }) ||
    (about?.kind === 'messages' &&
      (about.from?.includes(envelope.from) ?? true) &&
      (about.to?.includes(envelope.to) ?? true));
  const mine = (kind: Selection | null, id: MessageId) => kind?.kind === 'message' && kind.id === id;
  const shown = marked.flatMap((envelope) => {
    const route = routeOf(envelope);
    if (!route) return [];
    const id = messageId(envelope);
    const isCut = !held && isLostAtCut(wiring, envelope);
    const placed = placeMessage(route, envelope, held ? heldTime(held, envelope, motion) : shownAt, isCut);
    const isChosen = mine(selection, id) || isHovered(hover, { kind: 'message', id });
    // The message has reached the cut in its link.
    const isLost = isCut && flightProgress(envelope, shownAt) >= route.stopAt;
    const isOlder = markedStep !== null && envelope.cause.step !== markedStep;
    const isFaded = isOlder && !isChosen && !isNamed(envelope) && !(hasFocus && id === focused);
    return [
      {
        envelope,
        id,
        placed: isFaded ? { ...placed, opacity: Math.min(placed.opacity, FADED_OPACITY) } : placed,
        isFaded,
        isCut,
        isChosen,
        text: isLost && !isChosen ? t`lost [as label of a message]` : messageLabel(envelope),
      },
    ];
  });
  const candidates = shown
    .filter(
      ({ id, envelope, isChosen, isFaded }) =>
        isChosen || (hasLabels && !isFaded && labelKeys.has(id) && (about?.kind !== 'messages' || isNamed(envelope))),
    )
    .map(({ envelope, id, placed, isChosen, text }): LabelCandidate & { readonly rank: number } => {
      const { radius, light } = messageAppearance(envelope.message);
      const labelKey = isChosen ? id : (labelKeys.get(id) ?? id);
      const rank = isChosen ? 0 : light ? 2 : 1;
      return {
        id,
        labelKey,
        placed,
        text,
        radius: radius + (isChosen || isNamed(envelope) ? HIGHLIGHT_GAP : 0),
        scale: scaleOf(envelope),
        rank,
        isChosen,
      };
    })
    .sort((a, b) => a.rank - b.rank);
  const figures = shown.map(({ envelope, id, placed: { x, y } }): Figure => {
    return { id, x, y, radius: messageAppearance(envelope.message).radius * scaleOf(envelope) };
  });
  const labelled = messagesWithLabelSpace(candidates, [...labelObstacles(layout), ...taken], figures);
  // Messages that come and go would flood a screen reader. One that the keyboard is on must stay until it arrives.
  const isUnspoken = shown.length === 0 || (playing && !shown.some(({ id }) => id === focused));
  return (
    <g
      className="messages"
      {...ARROW_KEY_GROUP}
      aria-label={t`Messages in flight`}
      aria-hidden={isUnspoken}
      onFocus={() => setHasFocus(true)}
      onBlur={() => setHasFocus(false)}
    >
      {shown.map(({ envelope, id, placed, isCut, text }) => (
        <MessageMark
          key={id}
          pointed={isNamed(envelope) || isHovered(hover, { kind: 'message', id })}
          envelope={envelope}
          placed={placed}
          isCut={isCut}
          scale={scaleOf(envelope)}
          label={labelled.has(id) ? text : null}
          selected={mine(selection, id)}
          tabIndex={envelope === tabbed && !isUnspoken ? 0 : -1}
        />
      ))}
      {followed && <FollowedLabels op={followed} layout={layout} />}
    </g>
  );
}

const selectNoInstant = () => 0;

const NO_LABELS: ReadonlyMap<MessageId, string> = new Map();

/**
 * Maps each message that may get a label to a key. The copies of a broadcast share a key, and get one label. While the run plays,
 * each direction of a link has at most one label and heartbeats have none, so that labels don't jump.
 */
function labelKeysOf(bus: readonly Envelope[], playing: boolean): ReadonlyMap<MessageId, string> {
  const taken = new Set<string>();
  const chosen = new Map<MessageId, string>();
  for (const envelope of bus) {
    const { from, to, sentAt, message } = envelope;
    const labelKey = `${from}@${sentAt} ${messageLabel({ message })}`;
    if (playing) {
      if (messageAppearance(message).light || taken.has(labelKey) || taken.has(linkId(from, to))) continue;
      taken.add(labelKey).add(linkId(from, to));
    }
    chosen.set(messageId(envelope), labelKey);
  }
  return chosen;
}

interface MessageMarkProps {
  readonly envelope: Envelope;
  readonly placed: PlacedMessage;
  /** The message will be lost at a cut link. */
  readonly isCut: boolean;
  /** The size relative to the default size. */
  readonly scale: number;
  readonly label: string | null;
  /** A lesson highlights the message, or the pointer is over the message or its name. */
  readonly pointed: boolean;
  readonly selected: boolean;
  readonly tabIndex: 0 | -1;
}

/** Draws one message. paintMessage.ts must draw the same on the canvas. */
function MessageMark({ envelope, placed, isCut, scale, label, pointed, selected, tabIndex }: MessageMarkProps) {
  const { x, y, angle, travelled, opacity } = placed;
  return (
    <g transform={`translate(${x} ${y})${scale === 1 ? '' : ` scale(${scale})`}`} opacity={opacity}>
      <Glyph
        envelope={envelope}
        isCut={isCut}
        angle={angle}
        travelled={travelled}
        label={label}
        pointed={pointed}
        selected={selected}
        tabIndex={tabIndex}
      />
    </g>
  );
}

interface GlyphProps {
  readonly envelope: Envelope;
  readonly isCut: boolean;
  readonly angle: number;
  /** The length of the message's tail, in stage units. */
  readonly travelled: number;
  readonly label: string | null;
  /** A lesson highlights the message, or the pointer is over the message or its name. */
  readonly pointed: boolean;
  readonly selected: boolean;
  readonly tabIndex: 0 | -1;
}

const Glyph = memo(function Glyph({
  envelope,
  isCut,
  angle,
  travelled,
  label,
  pointed,
  selected,
  tabIndex,
}: GlyphProps) {
  const appearance = messageAppearance(envelope.message);
  const { radius } = appearance;
  const { tail } = messageColors(appearance);
  return (
    <g {...messageStyle(appearance)}>
      <path
        className="tail"
        d={`M0 ${-radius * 0.72}L${round(-Math.min(travelled, radius * 2 + 18))} 0L0 ${radius * 0.72}Z`}
        fill={`url(#tail-${tail})`}
        transform={`rotate(${angle})`}
      />
      {/* biome-ignore lint/a11y/useSemanticElements: a shape in a picture cannot be a <button> */}
      <g
        role="button"
        tabIndex={tabIndex}
        aria-label={messageAriaLabel(envelope, isCut)}
        aria-pressed={selected}
        data-message={messageId(envelope)}
      >
        <circle className="hit" r={10} />
        <circle className="focus-ring" r={radius + 6} />
        {pointed && <circle className="pointer" r={radius + HIGHLIGHT_GAP} />}
        {selected && <circle className="selected-ring" r={radius + 4.5} />}
        <MessageFigure appearance={appearance} />
      </g>
      {label !== null && <MessageLabel text={label} radius={radius + (pointed ? HIGHLIGHT_GAP : 0)} angle={angle} />}
    </g>
  );
});

function MessageLabel({ text, radius, angle }: { text: string; radius: number; angle: number }) {
  const { x, y, anchor } = labelOffset(radius, angle);
  return (
    <text className="message-label" x={x} y={y} textAnchor={anchor}>
      {text}
    </text>
  );
}
