// The calibration page: a fixed animation with the kinds of work that our page gives a browser, namely styles, layout, text and
// painting. From one machine to the next, their speed changes much less than that of the calibration loop.
import { inChromium } from './onPage.ts';
import { meanFrameCost } from './trace.ts';

const WARM_UP_MS = 500;
const MEASURE_MS = 2000;

/** Runs in the page. Every frame moves labelled circles, and replaces the cells of a grid. */
function animate(): void {
  const SHAPES = 100;
  document.body.innerHTML = `<svg width="800" height="400">${'<g><circle r="9"/><text/></g>'.repeat(SHAPES)}</svg><main></main>`;
  const shapes = [...document.querySelectorAll('g')];
  const grid = document.querySelector('main') as HTMLElement;
  grid.style.cssText = 'display: grid; grid-template-columns: repeat(20, auto)';
  let frame = 0;
  const draw = (): void => {
    frame++;
    for (const [i, shape] of shapes.entries()) {
      shape.setAttribute('transform', `translate(${(37 * i + frame) % 800} ${4 * i})`);
      (shape.lastChild as Node).textContent = `term ${(i + frame) % SHAPES}`;
    }
    grid.innerHTML = shapes.map((_, i) => `<b style="border: 1px solid">x = ${(i + frame) % SHAPES}</b>`).join('');
    requestAnimationFrame(draw);
  };
  draw();
}

/** Returns how many frames of the calibration page take one second of the main thread's processor time, on this machine, now. */
export function pageSpeed(): Promise<number> {
  return inChromium(async (browser) => {
    const page = await browser.newPage();
    await page.evaluate(animate);
    await page.waitForTimeout(WARM_UP_MS);
    return 1000 / (await meanFrameCost(page, MEASURE_MS)).value;
  });
}
