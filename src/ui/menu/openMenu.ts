// Shows the context menu. `showMenu` loads this file when it's first needed.
import { createElement } from 'react';
import type { MenuTarget } from '../actions/targets.ts';
import { session } from '../app/pageSession.ts';
import { catchUpWithGoal } from '../lessons/lessonControl.ts';
import { selectArea } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { Menu } from './Menu.tsx';

let opened = 0;

/** Playback pauses while the menu of a message is open. Otherwise, the message would arrive before the user has chosen. */
export function openMenu(target: MenuTarget, x: number, y: number): void {
  const { activeElement } = document;
  if (selectArea(pageStore.getState()) === 'learn') void catchUpWithGoal();
  const resumes = target.kind === 'message' && pageStore.getState().playing;
  if (resumes) session.pause();
  const close = (returnsFocus: boolean) => {
    pageStore.setState({ contextMenu: null });
    if (returnsFocus && (activeElement instanceof HTMLElement || activeElement instanceof SVGElement))
      activeElement.focus();
    if (resumes) session.play();
  };
  opened++;
  pageStore.setState({ contextMenu: createElement(Menu, { key: opened, target, x, y, close }) });
}
