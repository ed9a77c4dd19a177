// Covers the page until the next key or click. A modal dialog keeps that from the page's shortcuts.
import { focusSource } from '../browser/focusSource.ts';
import { releaseFocus } from '../browser/keepFocus.ts';
import './blankScreen.css';

export function blankScreen(label: string): void {
  // The key may have been pressed again while this code loaded.
  if (document.querySelector('.blank-screen[open]')) return;
  // A clicked button would get the focus back as if by keyboard, and then take Space.
  if (focusSource() === 'pointer') releaseFocus();
  const cover = document.body.appendChild(document.createElement('dialog'));
  cover.className = 'blank-screen';
  cover.ariaLabel = label;
  cover.onclose = () => cover.remove();
  cover.onclick = () => cover.close();
  cover.onkeydown = (press) => {
    press.preventDefault();
    press.stopPropagation();
    if (!press.repeat) cover.close();
  };
  cover.showModal();
}
