// Loads and shows the context menu.
import { collectKeys, takeKeys } from '../actions/pendingKeys.ts';
import type { Target } from '../actions/targets.ts';
import type { Point } from '../figures/geometry.ts';

/** `at`: in the window, in CSS px. Keys pressed while it's loading don't get to the page. */
export async function showMenu(target: Target, at: Point): Promise<void> {
  collectKeys('menu');
  try {
    const { openMenu } = await import('./openMenu.ts');
    openMenu(target, at.x, at.y);
  } catch (error) {
    takeKeys(); // nothing can handle them
    throw error;
  }
}
