// Resolves the page's CSS colour variables to values that a canvas accepts.

import { FIRST_SHARD_GROUP } from '../../model/kv/shard.ts';
import { GROUP_COLOR_COUNT, groupBorderColor, groupColor } from '../theme/groupColor.ts';
import { TERM_COLOR_COUNT, termColor, termContrastColor } from '../theme/termColor.ts';
import { FONTS } from '../theme/textWidth.ts';

/** The `rgb(...)` value of each CSS name such as `var(--text)`, and the font of the number inside a message. */
export interface PainterColors {
  readonly colors: Readonly<Record<string, string>>;
  readonly font: string;
}

/** Returns the current values of the message colours and of the CSS colours in `more`. */
export function resolveColors(element: HTMLElement, more: readonly string[] = []): PainterColors {
  const hues = Array.from({ length: TERM_COLOR_COUNT + 1 }, (_, hue) => [
    termColor(hue),
    termContrastColor(hue),
  ]).flat();
  const style = getComputedStyle(element);
  const colors: Record<string, string> = {};
  const gids = Array.from({ length: GROUP_COLOR_COUNT }, (_, i) => FIRST_SHARD_GROUP + i);
  const groups = gids.flatMap((gid) => [groupColor(gid), groupBorderColor(gid)]);
  const tasks = ['map', 'reduce'].flatMap((kind) => [`var(--${kind})`, `var(--${kind}-ink)`]);
  const others = ['var(--text)', 'var(--text-muted)', 'var(--surface)', ...more];
  for (const css of [...hues, ...groups, ...tasks, ...others]) {
    element.style.color = css;
    colors[css] = style.color;
  }
  element.style.color = '';
  return { colors, font: `700 12px ${FONTS.text}` };
}
