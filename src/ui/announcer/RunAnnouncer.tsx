// Watches the page's state, and announces the news of the run shown.

import { useEffect } from 'react';
import { pendingNavigation } from '../app/history/navigationQueue.ts';
import { loadBugTitles } from '../app/loadBugTitles.ts';
import { session } from '../app/pageSession.ts';
import { hasStory } from '../store/freePlay.ts';
import { pageStore } from '../store/store.ts';
import { announce } from './announce.ts';
import { type Heard, nextNews, type StoryTeller, withEndedStory } from './news.ts';

/** A paused run must rest this long, so the moments that a link, a drag or a held key passes aren't announced. */
const LOOK_AFTER_MS = 120;

function watchRun(): () => void {
  let heard: Heard | null = null;
  let timer: number | undefined;
  let teller: StoryTeller | null = null;
  let isWatching = true;
  /** If the download fails, the next change of the page tries again. */
  async function loadTeller(): Promise<void> {
    teller = await import('./storyNews.ts').catch(() => null);
    if (teller && isWatching) lookSoon();
  }
  async function addBugTitles(loaded: StoryTeller): Promise<void> {
    teller = { ...loaded, bugTitle: await loadBugTitles() };
    if (isWatching) lookSoon();
  }
  function lookSoon(): void {
    clearTimeout(timer);
    timer = window.setTimeout(look, LOOK_AFTER_MS);
  }
  function look(): void {
    timer = undefined;
    const state = pageStore.getState();
    // While an area opens, the store still has the run of the last area.
    if (pendingNavigation() || (!state.playing && session.settled())) return lookSoon();
    if (!teller && hasStory(state)) return void loadTeller();
    const namesBug = state.story?.actions.some(({ command }) => command.type === 'bug');
    if (teller && !teller.bugTitle && namesBug) return void addBugTitles(teller);
    const news = nextNews(heard, state, performance.now(), teller);
    heard = news.heard;
    // The editor announces the line that the reader has stepped to.
    if (document.querySelector('.script-editor[data-at-line]:is(:focus-within, [data-chosen])')) return;
    for (const text of news.texts) announce(text);
  }
  lookSoon();
  const stop = pageStore.subscribe((state, before) => {
    if (teller && state.story?.step !== before.story?.step)
      heard = withEndedStory(heard, before, performance.now(), teller);
    if (timer === undefined || (!state.playing && state.shownAt !== before.shownAt)) lookSoon();
  });
  return () => {
    isWatching = false;
    stop();
    clearTimeout(timer);
  };
}

export default function RunAnnouncer(): null {
  useEffect(() => watchRun(), []);
  return null;
}
