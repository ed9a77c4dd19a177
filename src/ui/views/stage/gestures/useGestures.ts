// Handles pointer and keyboard input on the stage: select, drag between processes, draw a line or lasso, and open a menu. A gesture is local
// state until it finishes and becomes a command (gestureCommands.ts).
import { type KeyboardEvent, type MouseEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import type { GroupId, NodeId, ShardId } from '../../../../model/base/ids.ts';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import { t } from '../../../../translations/translate.ts';
import { moveShardOffer } from '../../../actions/groupActions.ts';
import { inspectSelection } from '../../../actions/inspect.ts';
import { announce } from '../../../announcer/announce.ts';
import { session } from '../../../app/pageSession.ts';
import { isStrayRepeat } from '../../../browser/doubleClick.ts';
import type { Point } from '../../../figures/geometry.ts';
import { catchUpWithGoal, handleGoalClick } from '../../../lessons/lessonControl.ts';
import { showMenu } from '../../../menu/showMenu.ts';
import { selectArea } from '../../../store/selectors.ts';
import { pageStore, type Selection } from '../../../store/store.ts';
import { setHover } from '../../../store/view.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { selectWantedShare } from '../messages/canvasShare.ts';
import { canvasMessageAt } from '../messages/MessageCanvas.tsx';
import type { NetworkState } from '../network/sides.ts';
import {
  dragProposal,
  type Gesture,
  groupAt,
  isLine,
  partitionCommand,
  processAt,
  processesBesideLine,
  processesInLasso,
} from './gestureCommands.ts';
import { ignoreSecondClick, ignoreStrayClick } from './strayClick.ts';

const IDLE: Gesture = { kind: 'none' };
/** A press that moves this far is a drag, not a click. */
const MAX_CLICK_MOVE_PX = 6;
export const LONG_PRESS_MS = 500;

interface Press {
  readonly pointerId: number;
  readonly client: Point;
  readonly start: Point;
  readonly process: NodeId | null;
  readonly target: Selection | null;
  readonly isOnHandle: boolean;
  readonly timer: ReturnType<typeof setTimeout> | null;
}

/** Returns the current gesture and the event handlers for the stage's SVG element. `unit` is CSS px per stage unit. */
export function useGestures(layout: StageLayout | null, network: NetworkState | null, unit: number) {
  const [shown, setShown] = useState<Gesture>(IDLE);
  // A busy page gets the next pointer event before it has rendered the last move.
  const latest = useRef(shown);
  const setGesture = (next: Gesture): void => {
    latest.current = next;
    setShown(next);
  };
  const press = useRef<Press | null>(null);

  const place = (event: MouseEvent<SVGSVGElement>): Point => {
    const box = event.currentTarget.getBoundingClientRect();
    return { x: (event.clientX - box.left) / unit, y: (event.clientY - box.top) / unit };
  };
  const targetUnder = (event: MouseEvent<SVGSVGElement>): Selection | null => {
    if (isOnHandle(event.target)) return null;
    const target = selectionFromElement(event.target);
    if (target?.kind === 'message' || !layout || selectWantedShare(pageStore.getState()) === 'nothing') return target;
    // A heartbeat that passes over a server doesn't take the click.
    if (target?.kind === 'node' || target?.kind === 'shard') return target;
    return canvasMessageAt(layout, place(event)) ?? target;
  };
  const endPress = () => {
    if (press.current?.timer) clearTimeout(press.current.timer);
    press.current = null;
  };
  const cancel = () => {
    endPress();
    setGesture(IDLE);
  };
  const confirm = () => {
    if (layout && shown.kind === 'ask') void session.perform(partitionCommand(layout, shown.side));
    setGesture(IDLE);
  };

  // Enter and Escape answer the partition question, wherever the focus is.
  const answer = useRef({ confirm, cancel });
  answer.current = { confirm, cancel };
  const asking = shown.kind === 'ask';
  const idle = shown.kind === 'none';
  useEffect(() => {
    if (idle) return;
    const onKey = (event: globalThis.KeyboardEvent) => {
      // If one of the question's buttons has the focus, the button handles Enter.
      if (event.key === 'Enter' && event.target instanceof Element && event.target.closest('.question')) return;
      if (event.key === 'Escape') answer.current.cancel();
      else if (event.key === 'Enter' && asking) answer.current.confirm();
      else return;
      event.preventDefault();
      event.stopPropagation();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [idle, asking]);

  const handlers = {
    onPointerDown(event: PointerEvent<SVGSVGElement>) {
      if (event.button !== 0 || !layout) return;
      endPress();
      setGesture(IDLE);
      const target = targetUnder(event);
      const client = { x: event.clientX, y: event.clientY };
      const timer =
        event.pointerType === 'mouse' || !target
          ? null
          : setTimeout(() => {
              endPress();
              void showMenu(target, client);
            }, LONG_PRESS_MS);
      press.current = {
        pointerId: event.pointerId,
        client,
        start: place(event),
        process: target?.kind === 'node' ? target.id : null,
        target,
        isOnHandle: isOnHandle(event.target),
        timer,
      };
    },
    onPointerMove(event: PointerEvent<SVGSVGElement>) {
      const held = press.current;
      if (!layout || !held || held.pointerId !== event.pointerId) {
        if (event.pointerType === 'mouse' && !held) setHover(targetUnder(event));
        return;
      }
      const at = place(event);
      const gesture = latest.current;
      if (gesture.kind === 'none') {
        if (Math.hypot(event.clientX - held.client.x, event.clientY - held.client.y) < MAX_CLICK_MOVE_PX) return;
        if (held.timer) clearTimeout(held.timer);
        event.currentTarget.setPointerCapture(event.pointerId);
        setHover(null);
      }
      if (held.target?.kind === 'shard') {
        setGesture({ ...held.target, at, to: groupAt(layout, at) });
      } else if (held.process) {
        const over = processAt(layout, at);
        setGesture({ kind: 'link', from: held.process, at, to: over === held.process ? null : over });
      } else {
        const points = gesture.kind === 'lasso' ? [...gesture.points, at] : [held.start, at];
        setGesture({
          kind: 'lasso',
          points,
          inside: (isLine(points) ? processesBesideLine : processesInLasso)(layout, points),
        });
      }
    },
    onPointerUp(event: PointerEvent<SVGSVGElement>) {
      const held = press.current;
      const gesture = latest.current;
      endPress();
      if (!held || held.pointerId !== event.pointerId || !layout || !network) return;
      ignoreStrayClick(event.nativeEvent);
      if (gesture.kind === 'none' && held.isOnHandle) return;
      if (gesture.kind === 'none' && held.target && isInLesson()) ignoreSecondClick(event.nativeEvent);
      if (gesture.kind === 'none') return pick(held.target, held.client, processAt(layout, held.start));
      if (gesture.kind === 'shard') {
        setGesture(IDLE);
        if (gesture.to !== null) dropShard(gesture.shard, gesture.to);
      } else if (gesture.kind === 'link') {
        setGesture(IDLE);
        if (gesture.to) void session.perform(dragProposal(network, gesture.from, gesture.to).command);
      } else if (gesture.kind === 'lasso') {
        const everybody = layout.servers.length + layout.cards.length;
        const { inside, points } = gesture;
        const splits = inside.length > 0 && inside.length < everybody;
        // A finger's line is confirmed first, because it may have been meant to scroll.
        const asks = splits && (!isLine(points) || event.pointerType === 'touch');
        if (splits && !asks) void session.perform(partitionCommand(layout, inside));
        setGesture(asks ? { kind: 'ask', side: inside, points, at: place(event) } : IDLE);
      }
    },
    // The picture acts on the release, before the click.
    onMouseDown({ nativeEvent }: MouseEvent<SVGSVGElement>) {
      if (isStrayRepeat(nativeEvent)) cancel();
    },
    onPointerCancel: cancel,
    onPointerLeave() {
      if (!press.current) setHover(null);
    },
    onContextMenu(event: MouseEvent<SVGSVGElement>) {
      const target = targetUnder(event);
      event.preventDefault();
      cancel();
      if (target) void showMenu(target, menuPlace(event));
    },
    onDoubleClick(event: MouseEvent<SVGSVGElement>) {
      const target = targetUnder(event);
      if (target && !isInLesson()) void showMenu(target, menuPlace(event));
    },
    onKeyDown(event: KeyboardEvent<SVGSVGElement>) {
      const target = selectionFromElement(event.target);
      if (!target || !(event.target instanceof Element)) return;
      if (event.key === 'Enter' || event.key === ' ') {
        // On an item that is already selected, Enter and Space keep their page-wide meaning (deliver the message, play).
        if (isSelected(event.target)) return;
        if (event.key === ' ' && isInLesson()) return; // Space continues the lesson
        pick(target, middleOf(event.target), target.kind === 'node' ? target.id : null);
        if (target.kind === 'node' && !isInLesson())
          announce(t`Showing the details of ${target.id}. Shift+F10 opens its menu.`);
      } else if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
        void showMenu(target, middleOf(event.target));
      } else return;
      event.preventDefault();
      event.stopPropagation();
    },
  };
  return { gesture: shown, handlers, confirm, cancel };
}

/**
 * Handles a click, tap or Enter. In a lesson it works towards the goal or opens the menu. Elsewhere it shows details. `process`
 * is the process at that point, even if a message covers it.
 */
function pick(target: Selection | null, at: Point, process: NodeId | null): void {
  const caughtUp = target && isInLesson() ? catchUpWithGoal() : null;
  if (caughtUp) return void caughtUp.then(() => pick(target, at, process));
  if ((process || target) && isInLesson() && handleGoalClick(process)) return;
  if (target && isInLesson()) void showMenu(target, at);
  else inspectSelection(target);
}

function dropShard(shard: ShardId, gid: GroupId): void {
  const { world } = pageStore.getState();
  const offer = world && !world.ghost.services ? moveShardOffer(world, shard, gid) : null;
  if (offer?.unavailable === null) void session.perform(offer.command);
}

const isInLesson = () => selectArea(pageStore.getState()) === 'learn';

function isSelected(element: Element): boolean {
  return element.getAttribute('aria-pressed') === 'true';
}

/** The handle (Handle.tsx) takes its own clicks. */
export const isOnHandle = (element: EventTarget | null): boolean =>
  element instanceof Element && element.closest('.stage-handle') !== null;

/** Returns the selectable item that a DOM element belongs to, or null for the background. */
export function selectionFromElement(element: EventTarget | null): Selection | null {
  const marked =
    element instanceof Element
      ? element.closest('[data-node], [data-message], [data-link], [data-shard], [data-owners]')
      : null;
  if (!(marked instanceof SVGElement)) return null;
  const { node, message, link, shard, owners } = marked.dataset;
  if (shard) return { kind: 'shard', shard: Number(shard) };
  if (owners) return { kind: 'group', group: CONTROLLER_GROUP };
  if (node) return { kind: 'node', id: node };
  if (message) return { kind: 'message', id: message };
  const [from, to] = (link ?? '').split('>');
  return from && to ? { kind: 'link', from, to } : null;
}

/** A context menu opened by keyboard has no pointer position, so it opens at the centre of the focused element. */
function menuPlace(event: MouseEvent): Point {
  const byKey = event.clientX === 0 && event.clientY === 0;
  return byKey && event.target instanceof Element ? middleOf(event.target) : { x: event.clientX, y: event.clientY };
}

function middleOf(element: Element): Point {
  const box = element.getBoundingClientRect();
  return { x: box.left + box.width / 2, y: box.top + box.height / 2 };
}
