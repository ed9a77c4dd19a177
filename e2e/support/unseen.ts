// Finds what must be seen in Play, and isn't: the texts of the caption and the story, a shared run's buttons, the processes, and the cells of the logs.
import type { Page } from '@playwright/test';

/** A text counts as seen if a user can scroll to it. Only menus, dialogs and the like may cover anything. */
export function findUnseen(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    // These put the whole stage out of reach, on purpose.
    if (document.querySelector('dialog[open], .why-main, [data-large=view], [data-large=side]')) return [];
    const LAYERS = '.menu, .request-help, [role=dialog], .tooltip, .notices, .pane-size, .skip';
    const isOpaque = (element: Element): boolean => {
      const [, alpha = '1'] = /(?:rgba.*,|\/) ([\d.]+)\)/.exec(getComputedStyle(element).backgroundColor) ?? [];
      return Number(alpha) > 0.5 && element.checkVisibility({ opacityProperty: true });
    };
    const faultAt = (element: Element, box: DOMRect | undefined): string | null => {
      if (!box || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return 'hidden';
      const stack = document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      const depth = stack.findIndex((one) => element.contains(one));
      if (depth < 0) return 'out of sight';
      return stack.slice(0, depth).some((one) => isOpaque(one) && !one.closest(LAYERS)) ? 'covered' : null;
    };
    /** Scrolls the boxes that a user can scroll, looks, and scrolls back. */
    const faultOf = (element: Element, place: () => DOMRect | undefined): string | null => {
      if (faultAt(element, place()) === null) return null;
      const scrolled = new Map<Element, number>();
      for (let box = element.parentElement; box; box = box.parentElement) {
        if (!/auto|scroll/.test(getComputedStyle(box).overflowY)) continue;
        const scroller = box === document.body && box.scrollHeight <= box.clientHeight ? document.documentElement : box;
        scrolled.set(scroller, scroller.scrollTop);
        scroller.scrollTop += (place()?.top ?? 0) - Math.max(0, box.getBoundingClientRect().top);
      }
      const fault = faultAt(element, place());
      for (const [box, top] of scrolled) box.scrollTop = top;
      return fault;
    };

    // A box that lets the pointer through hides things all the same.
    const solid = new CSSStyleSheet();
    solid.replaceSync('* { pointer-events: visible !important }');
    document.adoptedStyleSheets.push(solid);
    const faults = new Set<string>();
    for (const caption of document.querySelectorAll('.stage-frame .caption, .panel .story-list')) {
      // The side column gives way to a large stage.
      if (caption.closest('[data-large=stage] .panel')) continue;
      const texts = document.createTreeWalker(caption, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const { parentElement: element, textContent: text } = texts.currentNode;
        if (!element || !text) continue;
        // A narrow stage shows a button with the newest line in place of the story, and a wide one has no such button.
        const hasButton = caption.querySelector('.story-newest[aria-expanded=false]')?.checkVisibility();
        if (element.closest(hasButton ? '.story > :not(.story-newest)' : '.story-newest')) continue;
        // The stage leaves out the rows for which it has no room. layout/newestLine.spec.ts checks which stay.
        if (element.closest('.story.short li[hidden]')) continue;
        // Whatever cuts a text takes its first or its last letter.
        for (const { index, 0: letter } of text.matchAll(/(?<=^\s*)\S|\S(?=\s*$)/gu)) {
          const range = new Range();
          range.setStart(texts.currentNode, index);
          range.setEnd(texts.currentNode, index + letter.length);
          const fault = faultOf(element, () => range.getClientRects()[0]);
          if (fault) faults.add(`${fault}: ${text.trim()}`);
        }
      }
    }
    for (const part of document.querySelectorAll('.stage-frame .ring [data-node], .tour-buttons > button')) {
      const fault = faultOf(part, () => (part.querySelector('.hit, .card') ?? part).getClientRects()[0]);
      if (fault) faults.add(`${fault}: ${part.getAttribute('data-node') ?? part.textContent}`);
    }
    // The rows scroll, so a log must be in sight wherever its server's name is.
    for (const row of document.querySelectorAll('.log-row, .strip-row')) {
      const name = row.querySelector('b');
      if (!name || faultAt(name, name.getClientRects()[0])) continue;
      for (const cell of row.querySelectorAll('.entry:not(.folding) .entry-box, .snapshot-box')) {
        const fault = faultAt(cell, cell.getClientRects()[0]);
        if (fault) faults.add(`${fault}: a cell in the log of ${name.textContent}`);
      }
    }
    document.adoptedStyleSheets.pop();
    return [...faults];
  });
}
