// Whether the picture of a lesson shows something so that it can be read.
import type { Page } from '@playwright/test';

/** A text that the picture has to show: the source of a regular expression, and a selector for where it may stand. */
export interface Wanted {
  readonly name: string;
  readonly pattern: string;
  readonly within?: string;
}

/**
 * Goes to a stop of the open lesson. Returns its sentence, and for each wanted text that can't be read there, why not. The sentence,
 * its choices, their explanations and each part of the picture are always wanted. With a `minPx` of 0, it only goes there.
 */
export function lookAtStop(page: Page, stop: number, wanted: readonly Wanted[], minPx: number) {
  return page.evaluate(
    async ({ stop, wanted, least: minPx }) => {
      const frame = () => new Promise(requestAnimationFrame);
      const dot = () => document.querySelector<HTMLElement>(`[aria-label^="Step ${stop} of"]`);
      if (!dot()?.ariaCurrent) dot()?.click();
      while (!dot()?.ariaCurrent) await frame();

      /** Whether an element hides what's behind it. */
      const paints = (element: Element) => {
        const { fill, fillOpacity, backgroundColor, opacity } = getComputedStyle(element);
        const isShape = element instanceof SVGGeometryElement;
        const colour = isShape ? fill : element instanceof SVGElement ? 'none' : backgroundColor;
        const isClear = /^none|^url|^rgba\(.*, 0(\.[0-4]\d*)?\)|\/ 0(\.[0-4]\d*)?\)/.test(colour);
        return !isClear && Number(opacity) * (isShape ? Number(fillOpacity) : 1) > 0.5;
      };
      const faultOf = (range: Range): string | null => {
        const element = range.startContainer.parentElement as Element;
        if (!element.checkVisibility({ visibilityProperty: true })) return 'hidden';
        let opacity = 1;
        for (let outer: Element | null = element; outer; outer = outer.parentElement)
          opacity *= Number(getComputedStyle(outer).opacity);
        if (opacity < 0.95) return 'faded';
        const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * Math.hypot(matrix?.a ?? 1, matrix?.b ?? 0);
        if (size < minPx - 0.05) return `only ${size.toFixed(1)} px`;
        const { left, right, top, height } = range.getBoundingClientRect();
        for (const x of [left + 1, (left + right) / 2, right - 1]) {
          for (const y of [top + height * 0.3, top + height * 0.7]) {
            const stack = document.elementsFromPoint(x, y);
            const depth = stack.findIndex(
              (one) => one === element || (one.localName === 'text' && one.contains(element)),
            );
            if (depth < 0) return 'cut off';
            const cover = stack.slice(0, depth).find(paints);
            if (cover) return `covered by ${cover.localName}.${cover.getAttribute('class')}`;
          }
        }
        return null;
      };
      /** The letters from one offset of an element's text to another. */
      const rangesOf = (element: Element, from: number, to: number) => {
        const ranges: Range[] = [];
        const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
        for (let at = 0; texts.nextNode(); at += (texts.currentNode as Text).length) {
          const text = texts.currentNode as Text;
          const range = new Range();
          range.setStart(text, Math.min(text.length, Math.max(0, from - at)));
          range.setEnd(text, Math.min(text.length, Math.max(0, to - at)));
          if (range.toString().trim() !== '') ranges.push(range);
        }
        return ranges;
      };
      const scrolledAway = () => {
        const room = document.querySelector('.lesson-body')?.getBoundingClientRect();
        // After a wrong answer, this label stays at the top, and the rest scrolls under it.
        const label = document.querySelector('.lesson-kind:has(~ .lesson-choices .wrong)')?.getBoundingClientRect();
        return [
          ...document.querySelectorAll('.lesson-body :is(.lesson-text, .lesson-choice, .lesson-because)'),
        ].flatMap((part) => {
          const { top, bottom, height } = part.getBoundingClientRect();
          const hidden = room && height > 0 ? Math.max((label?.bottom ?? room.top) - top, bottom - room.bottom) : 0;
          // A line is higher than its letters.
          return hidden > 3 ? [`“${part.textContent.slice(0, 30)}”: ${Math.round(hidden)} px out of sight`] : [];
        });
      };
      const coveredPictures = () =>
        [
          ...document.querySelectorAll(
            '.learn :is(.stage, .learn-logs, .learn-clients, .run-figures, .learn-words:has(table))',
          ),
        ].flatMap((part) => {
          const { left, top, width, height } = part.getBoundingClientRect();
          const isInSight = [0.05, 0.5, 0.95].every((share) => {
            const stack = document.elementsFromPoint(left + width / 2, top + height * share);
            const depth = stack.findIndex((one) => part.contains(one));
            return depth >= 0 && !stack.slice(0, depth).some(paints);
          });
          return isInSight ? [] : [`.${part.classList[0]}: covered or cut off`];
        });
      const faults = () =>
        wanted.flatMap(({ name, pattern, within = ':is(.stage, .learn-logs, .learn-clients, .learn-figures)' }) => {
          const search = new RegExp(pattern);
          const has = (element: Element) => search.test(element.textContent ?? '');
          const places = [...document.querySelectorAll(`${within} *`)].filter(
            (element) => has(element) && ![...element.children].some(has) && !element.closest('.unseen, title'),
          );
          const found = places.map((element) => {
            const { index, 0: text } = search.exec(element.textContent ?? '') as RegExpExecArray;
            return rangesOf(element, index, index + text.length).flatMap((range) => faultOf(range) ?? [])[0];
          });
          return found.includes(undefined) ? [] : [`${name}: ${[...new Set(found)].join(', ') || 'not there'}`];
        });

      // Without this, `elementsFromPoint` would skip elements that ignore the pointer.
      if (document.adoptedStyleSheets.length === 0) {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync('.learn * { pointer-events: auto !important }');
        document.adoptedStyleSheets = [sheet];
      }
      // A view is laid out after it has been measured, and may have to be loaded first.
      let wrong: string[] = [];
      for (let tries = 0; minPx > 0 && (tries === 0 || (wrong.length > 0 && tries < 15)); tries++) {
        await frame();
        await frame();
        wrong = [...faults(), ...scrolledAway(), ...coveredPictures()];
      }
      return { said: document.querySelector<HTMLElement>('.lesson-text')?.innerText ?? '', wrong };
    },
    { stop, wanted, least: minPx },
  );
}

/** These captions say what the picture shows without them. A low card has no room for them. `+1` stands for a whole card. */
const CAPTION = /^(\+\d+|new|before|must match|last entries|last entry of n\d+|n\d+ → n\d+)$/;

/** Lists the servers, the entries and the words of the decision that are on the screen. */
export async function partsInSight(page: Page): Promise<string[]> {
  const names = await page.locator('[data-node], .learn-logs [data-entry], .board-overlay text').evaluateAll((all) =>
    all
      .filter((one) => {
        const { left, right, top, bottom, width } = one.getBoundingClientRect();
        return width > 0 && left >= -1 && top >= -1 && right <= innerWidth + 1 && bottom <= innerHeight + 1;
      })
      .map((one) => one.getAttribute('data-entry') ?? one.getAttribute('data-node') ?? one.textContent),
  );
  // A small entry has `t2` for `term 2`, and `x=1` for `x = 1`.
  return names.filter((name) => !CAPTION.test(name)).map((name) => name.replace(/^term /, 't').replace(' = ', '='));
}
