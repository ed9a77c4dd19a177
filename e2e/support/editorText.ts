// What the tests of typing look at: an editor's text, and whatever covers the page.
import type { Page } from '@playwright/test';

export const textOf = (page: Page) => page.locator('[data-editor] .cm-content');
export const typingHint = (page: Page) => page.locator('.notice', { hasText: 'Click the text to type' });
export const layers = (page: Page) =>
  page.locator('dialog[open], [role=dialog], [role=menu], :popover-open').filter({ visible: true });

/** The editor draws only the lines in sight, so this reads its state. */
export const wholeText = (page: Page) =>
  textOf(page).evaluate((text): string => Reflect.get(text, 'cmTile').root.view.state.doc.toString());
