// The canvas of the space-time diagram. A worker paints it, because a thousand arrows take half of a frame's time.
import { useLayoutEffect, useRef } from 'react';
import { useMedia } from '../../browser/useMedia.ts';
import { rootFontScale } from '../../browser/useSize.ts';
import { type AppearanceIds, createAppearanceIds } from '../../figures/appearanceIds.ts';
import { resolveColors } from '../../figures/resolveColors.ts';
import { selectSelection, selectTheme } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import type { Diagram } from './layout.ts';
import { buildPaintData, type PainterMessage } from './painting.ts';
import { type DiagramItem, isItemSelected } from './pick.ts';

interface Props {
  readonly diagram: Diagram;
  readonly pointed: DiagramItem | null;
  readonly isVertical: boolean;
  /** The size in CSS px along the time axis (`length`) and across all lanes (`breadth`). */
  readonly length: number;
  readonly breadth: number;
  /** The distance between two lanes, in CSS px. */
  readonly spacing: number;
}

/** Spacetime.tsx provides the text for screen readers. */
export function DiagramCanvas({ diagram, pointed, isVertical, length, breadth, spacing }: Props) {
  const container = useRef<HTMLDivElement>(null);
  const numbers = useRef<AppearanceIds | null>(null);
  const theme = usePage(selectTheme);
  const dark = useMedia('(prefers-color-scheme: dark)');
  const selection = usePage(selectSelection);

  useLayoutEffect(() => {
    // A canvas can be transferred to a worker only once, so each mount creates a new canvas.
    const canvas = document.createElement('canvas');
    container.current?.append(canvas);
    const transferred = canvas.transferControlToOffscreen();
    postToPainter({ canvas: transferred }, [transferred]);
    numbers.current = createAppearanceIds();
    return () => canvas.remove();
  }, []);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another theme has other colours
  useLayoutEffect(() => {
    if (!container.current) return;
    postToPainter({ colours: resolveColors(container.current, EXTRA_COLORS) });
  }, [theme, dark]);

  useLayoutEffect(() => {
    if (!numbers.current) return;
    const unit = rootFontScale();
    const figure = Math.min(1, Math.max(0.62 * unit, spacing / 42));
    const sheet = { scale: devicePixelRatio, isVertical, length, breadth, spacing, unit, figure };
    const emphasis = { pointed, picked: (item: DiagramItem) => isItemSelected(item, selection) };
    postToPainter(buildPaintData(diagram, emphasis, sheet, numbers.current));
  }, [diagram, pointed, selection, isVertical, length, breadth, spacing]);
  return <div ref={container} className="spacetime-picture" />;
}

/** The colours that the diagram needs besides the message colours. */
const EXTRA_COLORS = ['var(--line-text)', 'var(--alarm)', 'var(--text-faint)'];

let worker: Worker | null = null;

/** Sends a message to the painting worker, and starts the worker on first use. */
function postToPainter(message: PainterMessage, transferred: Transferable[] = []): void {
  worker ??= new Worker(new URL('./spacetimePainter.ts', import.meta.url), { type: 'module', name: 'space-time' });
  worker.postMessage(message, transferred);
}
