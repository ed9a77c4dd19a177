// The button beside the server or link that the user points at. It's a part of the drawing, below the messages, so a stroke
// can begin on it. The keyboard and screen readers have the same actions in the menus.
import { Link2, RotateCw, Scissors, Zap } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { Command } from '../../../../model/scenario/command.ts';
import type { World } from '../../../../model/world.ts';
import { later, t } from '../../../../translations/translate.ts';
import { inspectSelection } from '../../../actions/inspect.ts';
import { session } from '../../../app/pageSession.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../../../browser/useMedia.ts';
import { round } from '../../../figures/geometry.ts';
import { usePage } from '../../../store/store.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { messageSpace } from '../messages/messageSpace.ts';
import { handleAction, placeHandle } from './handleLayout.ts';
import { anchorOf, type Pointed, type PointedStage, useFingerSpace, usePointing } from './usePointing.ts';
import './handle.css';

/** The two looks of a handle have the same size, so that it stays under the pointer after a click. */
const LOOKS = {
  node: [
    { id: 'crash', label: later`Crash`, Icon: Zap },
    { id: 'restart', label: later`Restart`, Icon: RotateCw },
  ],
  link: [
    { id: 'cut-both', label: later`Cut [as a link]`, Icon: Scissors },
    { id: 'mend', label: later`Restore [as a link]`, Icon: Link2 },
  ],
} as const;

/** In stage units. */
const FONT_SIZE = 13;
const ICON = 14;
const GAP = 5;
const PADDING = 9;
const HEIGHT = { mouse: 26, touch: 30 };

const contentWidth = (label: string): number => ICON + GAP + textWidth(label, FONT_SIZE, { weight: 600 });

interface Props extends PointedStage {
  readonly world: World;
  /** Gets the link whose handle is shown, as `n1>n2`, or else an empty text. */
  readonly onLink: (link: string) => void;
}

/** On a phone, the tap that showed the handle has also opened the inspector, which would cover the result. */
function perform(command: Command): void {
  if (matchesMedia(ONE_PANEL_QUERY)) inspectSelection(null);
  void session.perform(command);
}

export default function Handle({ world, onLink, ...stage }: Props): ReactNode {
  const { layout } = stage;
  const layer = useRef<SVGGElement>(null);
  const [pointed, setPointed] = useState<Pointed | null>(null);
  // While the run plays, the handle stays still, and messages pass above it.
  const pausedAt = usePage(({ playing, shownAt }) => (playing || !pointed ? null : shownAt));
  const pausedWorld = pausedAt === null ? null : world;
  const finger = useFingerSpace(layer, stage, pointed);
  const placed = useMemo(() => {
    const anchor = pointed && anchorOf(layout, pointed);
    if (!anchor) return null;
    const width = 2 * PADDING + Math.max(...LOOKS[pointed.target.kind].map(({ label }) => contentWidth(t(label))));
    const size = { width, height: HEIGHT[pointed.isTouch ? 'touch' : 'mouse'] };
    const messages = pausedWorld && pausedAt !== null ? messageSpace(pausedWorld, layout, pausedAt) : [];
    const box = placeHandle(layout, anchor, size, finger ? [...messages, finger] : messages, pointed.texts);
    return box && { target: pointed.target, anchor, box };
  }, [pointed, layout, pausedWorld, pausedAt, finger]);
  usePointing(layer, stage, placed, setPointed);

  const action = pointed && handleAction(world, pointed.target);
  const look = pointed && LOOKS[pointed.target.kind].find(({ id }) => id === action?.id);
  const link = look && placed?.target.kind === 'link' ? `${placed.target.from}>${placed.target.to}` : '';
  useEffect(() => {
    onLink(link);
    return () => onLink('');
  }, [link, onLink]);
  if (!placed || !action || !look) return <g ref={layer} />;
  const { x, y, width, height } = placed.box;
  const left = round((width - contentWidth(t(look.label))) / 2);
  return (
    <g ref={layer}>
      <g
        key={action.id}
        className="stage-handle"
        aria-hidden
        transform={`translate(${round(x)} ${round(y)})`}
        data-once
        onClick={() => perform(action.command)}
      >
        <rect width={round(width)} height={height} rx={height / 2}>
          <title>{action.fullLabel}</title>
        </rect>
        <look.Icon x={left} y={(height - ICON) / 2} size={ICON} />
        <text x={left + ICON + GAP} y={height / 2} fontSize={FONT_SIZE}>
          {t(look.label)}
        </text>
      </g>
    </g>
  );
}
