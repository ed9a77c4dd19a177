// Finds the buttons that solve a puzzle, and starts its replay.
import type { Locator, Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { runTrial } from '../../src/engine/trials/trial.ts';
import type { Event } from '../../src/model/event.ts';
import { MESSAGE_MOVES } from '../../src/model/scenario/puzzle.ts';

/** The buttons are found by their places, so that this works in every language. */
export function solutionButtons(page: Page, text: string): Locator[] {
  const events: Event[] = [];
  runTrial(builtInScenario(text), { until: null, onEvents: (more) => events.push(...more) });
  const groups = [...text.matchAll(/allow (?!duplicate)(.*)/g)].map(([, move = '']) => move);
  return events.flatMap((event) => {
    if (event.type !== 'CommandPerformed' || event.line !== 0) return [];
    const { command, nodes } = event;
    if ('message' in command && command.type !== 'delay')
      return page.locator(`.puzzle [data-listed="${command.message}"] button`).nth(MESSAGE_MOVES.indexOf(command.type));
    const group = groups.findIndex((one) =>
      one.startsWith(command.type === 'call' ? `call ${nodes[0]}` : command.type),
    );
    return page
      .locator('.puzzle-servers p')
      .nth(group)
      .locator('button', { hasText: nodes.at(-1) ?? '' });
  });
}

export async function pauseReplayAtOnce(page: Page): Promise<void> {
  // The page itself presses Pause, so that a slow test can't miss the replay.
  await page.getByRole('button', { name: 'Try correct Raft' }).evaluate(async (start: HTMLElement) => {
    const pause = () => document.querySelector<HTMLElement>('.lesson-pause');
    start.click();
    while (!pause()) await new Promise(requestAnimationFrame);
    pause()?.click();
  });
}
