// Finds layout faults: texts that overlap, are too small, or are cut off.
import { expect, type Page, test } from '@playwright/test';
import { findUnseen } from './unseen.ts';

/** Pairs of things that cover each other. Messages pass over everything, and entries slide into a new snapshot. */
export function findOverlaps(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const common = (a: DOMRect, b: DOMRect) => {
      const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
      const [right, bottom] = [Math.min(a.right, b.right), Math.min(a.bottom, b.bottom)];
      return new DOMRect(x, y, Math.max(0, right - x), Math.max(0, bottom - y));
    };
    // A menu, a field's suggestions, a dialog, a phone's opened story or a lesson's inspector lies above the page on purpose. So do the fixed rows that a picture of causes, a job's table or the logs scroll under.
    const layerOf = (element: Element) =>
      element.closest(
        '.menu, .request-help, .lesson-selected, .caption.open, [role=dialog], dialog, .tooltip, .why-offer, .why-lanes, .why-futures h3, .job-data :is(thead, .pinned), .log-head, .log-row.pinned',
      );
    const seen: { element: Element; text: string | null; box: DOMRect }[] = [];
    const rooms = new Map<Element, DOMRect>();
    /** Returns the rectangle that the element and its ancestors don't clip. */
    const roomIn = (element: Element | null): DOMRect => {
      if (!element) return new DOMRect(-1e6, -1e6, 2e6, 2e6);
      let room = rooms.get(element);
      if (!room) {
        const { display, overflow } = getComputedStyle(element);
        // Inside an SVG, `checkVisibility` doesn't notice "display: none".
        room = display === 'none' ? new DOMRect() : roomIn(element.parentElement);
        if (overflow !== 'visible') room = common(room, element.getBoundingClientRect());
        rooms.set(element, room);
      }
      return room;
    };
    const add = (element: Element, text: string | null, whole: DOMRect) => {
      const box = common(whole, roomIn(element));
      if (box.width <= 1 || box.height <= 1) return;
      if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return;
      if (element.closest('.unseen, .messages, .effects, .folding, .fading, [data-card=moving]')) return;
      seen.push({ element, text, box });
    };
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement, textContent } = texts.currentNode;
      if (!parentElement || !textContent?.trim()) continue;
      const range = new Range();
      range.selectNode(texts.currentNode);
      // A line is higher than its letters.
      for (const { x, y, width, height } of range.getClientRects())
        add(parentElement, textContent, new DOMRect(x, y + height * 0.2, width, height * 0.6));
    }
    for (const button of document.querySelectorAll('.button:not(.bare)'))
      add(button, button.textContent, button.getBoundingClientRect());
    return seen.flatMap((one, i) =>
      seen.slice(0, i).flatMap((other) => {
        const { width, height } = common(one.box, other.box);
        if (width <= 1 || height <= 1) return [];
        const isApart = one.element.contains(other.element) || layerOf(one.element) !== layerOf(other.element);
        return isApart ? [] : `${one.text} / ${other.text}`;
      }),
    );
  });
}

/** Returns the visible texts that are smaller than `minPx`, and the texts that their box or button cuts off. */
export function findUnreadableTexts(page: Page, minPx = 12) {
  return page.evaluate((smallest) => {
    const [small, cut]: [string[], string[]] = [[], []];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = texts.currentNode.textContent?.trim();
      const element = texts.currentNode.parentElement as Element | null;
      if (!text || !element?.checkVisibility({ visibilityProperty: true }) || element.closest('.unseen')) continue;
      const style = getComputedStyle(element);
      if (style.clipPath === 'inset(50%)') continue; // only for screen readers
      const scale = element instanceof SVGGraphicsElement ? Math.abs(element.getScreenCTM()?.a ?? 1) : 1;
      const size = Number.parseFloat(style.fontSize) * scale;
      if (size > 0 && size < smallest - 0.05) small.push(`${text}: ${size}px`);
      const isLine = style.whiteSpace.startsWith('nowrap') || style.whiteSpace === 'pre';
      const isCut = isLine && style.overflowY !== 'visible' && element.scrollHeight > element.clientHeight;
      const button = element.closest('button');
      const isClipped = button && getComputedStyle(button).overflowX !== 'visible' && !button.title;
      if (isCut || (isClipped && button.scrollWidth > button.clientWidth + 1)) cut.push(text);
    }
    return { small, cut };
  }, minPx);
}

/** Returns the texts that an edge runs through: of the screen, of a box that can't scroll, of a row's outline, or a partition's wall. */
export function findCrossedTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const lines = [...document.querySelectorAll('.wall')].map((wall) => wall.getBoundingClientRect());
    for (const row of document.querySelectorAll('tr.pointed')) {
      const { x, width, top, bottom } = row.getBoundingClientRect();
      const outline = getComputedStyle(row, '::after');
      if (outline.display === 'none') continue;
      if (row.matches('.top')) lines.push(new DOMRect(x, top + Number.parseFloat(outline.top), width, 2));
      if (row.matches('.bottom')) lines.push(new DOMRect(x, bottom - Number.parseFloat(outline.bottom) - 2, width, 2));
    }
    const isClipped = (element: Element, text: DOMRect, axis: 'X' | 'Y'): boolean => {
      const [start, end] = axis === 'X' ? (['left', 'right'] as const) : (['top', 'bottom'] as const);
      for (let box: Element | null = element; box; box = box.parentElement) {
        const style = getComputedStyle(box);
        const overflow = style[`overflow${axis}`];
        const hasEllipsis = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
        if (hasEllipsis || style.maskImage !== 'none' || style.clipPath !== 'none') return false;
        if (overflow === 'visible') continue;
        // A lesson's picture has to be seen without scrolling, except for logs that are unfolded or in a cramped window.
        if (/auto|scroll/.test(overflow) && !box.matches('.board, .page')) return false;
        if (axis === 'X' && box.matches('.board:has(> [data-scrolls])')) return false;
        const edges = box.getBoundingClientRect();
        if (text[start] < edges[start] - 1 || text[end] > edges[end] + 1) return true;
      }
      return false;
    };
    const crossed: string[] = [];
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement: element, textContent } = texts.currentNode;
      if (!textContent?.trim() || !element?.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
        continue;
      if (element.closest('.unseen, select, .messages, .effects, .folding, .fading, .main-actions')) continue;
      const range = new Range();
      range.selectNode(texts.currentNode);
      for (const { x, y, width, height } of range.getClientRects()) {
        if (width < 1) continue;
        const text = new DOMRect(x, y + height * 0.2, width, height * 0.6);
        const meets = (line: DOMRect): boolean =>
          line.left < text.right - 1 && line.right > text.left + 1 && line.top < text.bottom && line.bottom > text.top;
        // A verdict has a background, which hides the line. The lines that a caption or the story has scrolled away lie on the picture.
        if (!element.closest('.ring-verdict, .caption, .story-list') && lines.some(meets))
          crossed.push(`on a line: ${textContent}`);
        if (isClipped(element, text, 'X') || isClipped(element, text, 'Y')) crossed.push(`cut: ${textContent}`);
      }
    }
    return crossed;
  });
}

/** Returns all that `expectCleanLayout` finds at this moment. */
export async function findLayoutFaults(page: Page): Promise<string[]> {
  const [overlaps, crossed, { small, cut }, unseen] = await Promise.all([
    findOverlaps(page),
    findCrossedTexts(page),
    findUnreadableTexts(page),
    findUnseen(page),
  ]);
  // The number on a shard is as small as its square.
  return [...overlaps, ...crossed, ...small.filter((text) => !/^\d+:/.test(text)), ...cut, ...unseen];
}

/** Spoils the layout with a style sheet, which replaces the one added before. The page's policy would refuse a `<style>`. */
export function addStyle(page: Page, rules: string): Promise<void> {
  return page.evaluate((text) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(text);
    document.adoptedStyleSheets = [sheet];
  }, rules);
}

/** A view may have to be loaded and measured before it has its layout. */
const SETTLE_TIMEOUT_MS = Number(process.env.LAYOUT_TIMEOUT_MS ?? 5000);

function missingSnapshots(page: Page): Promise<string[]> {
  return page
    .locator('.board [data-compacted]:not(:has(.snapshot-box))')
    .evaluateAll((rows) => rows.map((row) => `the snapshot of ${row.getAttribute('data-row')} isn’t drawn`));
}

/**
 * The check of a screen: no text is tiny, cut, crossed by a line, or on another text, and nothing on Play's stage or in its logs is hidden.
 * Saves a picture of a fault, and goes on.
 */
export async function expectCleanLayout(page: Page, name: string): Promise<void> {
  const deadline = Date.now() + SETTLE_TIMEOUT_MS;
  let faults: string[];
  do {
    await page.evaluate(() => new Promise(requestAnimationFrame));
    faults = [...(await findLayoutFaults(page)), ...(await missingSnapshots(page))];
  } while (faults.length > 0 && Date.now() < deadline);
  if (faults.length === 0) return;
  const place = `${name} at ${page.viewportSize()?.width}`;
  await page.screenshot({ path: test.info().outputPath(`${place.replace(/\W+/g, '-')}.jpg`), scale: 'css' });
  expect.soft(faults, `${place} px: ${faults.join(' | ')}`).toEqual([]);
}
