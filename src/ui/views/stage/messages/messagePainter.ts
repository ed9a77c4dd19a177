// The worker that paints the message canvas (see MessageCanvas.tsx), so that the main thread stays free.

import type { MessageAppearance } from '../../../figures/messageAppearance.ts';
import { loadFonts } from '../../../figures/painterFonts.ts';
import { type CanvasStyles, createCanvasStyles, paintMessage } from '../../../figures/paintMessage.ts';
import { canvasSettings } from './canvasSettings.ts';
import {
  type MessageCanvasFrame,
  type MessageCanvasSetup,
  NUMBERS_PER_MESSAGE,
  type PaintedShape,
} from './messageFrame.ts';

interface Surface extends MessageCanvasSetup {
  readonly context: OffscreenCanvasRenderingContext2D;
  readonly styles: CanvasStyles;
  readonly appearances: MessageAppearance[];
}

let surface: Surface | null = null;

self.onmessage = ({ data }: MessageEvent<MessageCanvasSetup | MessageCanvasFrame>) => {
  if ('canvas' in data) {
    const context = data.canvas.getContext('2d', canvasSettings(navigator.userAgent));
    surface = context && {
      ...data,
      context,
      styles: createCanvasStyles(context, data.colors, data.font),
      appearances: [],
    };
    if (surface) self.postMessage('ready');
  } else if (surface) {
    surface.appearances.push(...data.appearances);
    paint(surface, data);
  }
};

// No repaint is needed when a font loads, because the next frame uses it.
loadFonts(() => undefined);

function paint(surface: Surface, { timers, messages, effects }: MessageCanvasFrame): void {
  const { canvas, context, styles, appearances, scale, size } = surface;
  context.setTransform(1, 0, 0, 1, 0, 0);
  context.clearRect(0, 0, canvas.width, canvas.height);
  context.lineCap = 'butt';
  paintShapes(surface, timers);
  for (let i = 0; i < messages.length; i += NUMBERS_PER_MESSAGE) {
    const [number = -1, x = 0, y = 0, angle = 0, travelled = 0, opacity = 0] = messages.subarray(
      i,
      i + NUMBERS_PER_MESSAGE,
    );
    const appearance = appearances[number];
    if (!appearance) continue;
    context.setTransform(size, 0, 0, size, x * scale, y * scale);
    paintMessage(context, styles, appearance, { angle, travelled, opacity });
  }
  context.lineCap = 'round';
  paintShapes(surface, effects);
}

function paintShapes({ context, styles, scale }: Surface, shapes: readonly PaintedShape[]): void {
  for (const { x, y, line, dashes = [], path, color, opacity } of shapes) {
    context.setTransform(scale, 0, 0, scale, x * scale, y * scale);
    context.globalAlpha = opacity;
    context.fillStyle = styles.color(color);
    context.strokeStyle = styles.color(color);
    context.lineWidth = line ?? 0;
    context.setLineDash([...dashes]);
    if (line === null) context.fill(new Path2D(path));
    else context.stroke(new Path2D(path));
  }
  context.setLineDash([]);
}
