// Makes a story one Tab stop. Its buttons are out of the Tab order, and ↑ and ↓ go through them.
import type { KeyboardEvent } from 'react';

const DIRECTIONS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };

/** From the story itself, the first press goes to the chosen row, or else to the current one. */
export function moveBetweenRows(press: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget: story, target, altKey, ctrlKey, metaKey } = press;
  // The browser then goes on from the story's start, and so leaves it with one press.
  if (key === 'Tab' && press.shiftKey) story.focus({ preventScroll: true });
  const direction = DIRECTIONS[key];
  if (!direction || altKey || ctrlKey || metaKey) return;
  press.preventDefault();
  const buttons = [...story.querySelectorAll('button')].filter((button) => button.offsetParent !== null);
  const index = buttons.indexOf(target as HTMLButtonElement);
  const start =
    story.querySelector<HTMLElement>('button[aria-current]') ?? story.querySelector('.story-current button');
  (index < 0 ? (start ?? buttons[0]) : buttons[index + direction])?.focus();
}
