// Makes a clip: a run of its own goes through the frames' instants, and the slide is painted at each.
import { flushSync } from 'react-dom';
import { later, t } from '../../../translations/translate.ts';
import { createSideRun, type SideRun } from '../../sideRuns/sideRun.ts';
import { withUserCommands } from '../../store/selectors.ts';
import type { PageState, PageStore } from '../../store/store.ts';
import { paintSlide, SLIDE } from './picture.ts';

export const NO_VIDEO = later`this browser can’t encode video here. Use a current Chrome, Edge, Firefox or Safari, over https`;

/** WebCodecs is missing in old browsers, and in pages that are served over plain http. */
export const hasVideoEncoder = (): boolean => typeof VideoEncoder !== 'undefined';

/** The page's state as a slide shows it: without what the user has selected, and without the stage's own words. */
export const forSlide = (state: PageState): PageState => ({
  ...state,
  area: 'learn',
  playing: false,
  selection: null,
  hover: null,
});

let problem: string | null = null;
/** Created with the first clip, and kept. */
let run: SideRun | null = null;

/** `slide` shows `store`. The last of `instants` is the moment of `state`. If the slide leaves the page, the work ends. */
export async function recordClip(
  { slide, store }: { readonly slide: HTMLElement; readonly store: PageStore },
  state: PageState,
  instants: readonly number[],
  onProgress: (share: number) => void,
): Promise<Blob> {
  const { encodeVideo } = await import('./video.ts');
  problem = null;
  run ??= createSideRun((why) => {
    problem = why;
  });
  const { load, runTo, store: ofRun } = run;
  const show = (shown: PageState) => flushSync(() => store.setState(forSlide(shown), true));
  const canvas = new OffscreenCanvas(SLIDE.width, SLIDE.height);
  const moving = instants.indexOf(state.shownAt);
  const paint = async (frame: number) => {
    if (frame > moving) return;
    const shownAt = instants[frame] ?? state.shownAt;
    if (frame < moving) await runTo(shownAt, () => slide.isConnected);
    if (problem !== null || !slide.isConnected) throw new Error(problem ?? t`The clip wasn’t saved.`);
    show(frame < moving ? { ...ofRun.getState(), speed: state.speed } : state);
    await paintSlide(slide, canvas);
    onProgress(frame / moving);
  };
  try {
    await load(withUserCommands(state));
    const video = await encodeVideo(canvas, instants.length, paint);
    if (video === null) throw new Error(t`No clip was saved: ${t(NO_VIDEO)}.`);
    return video;
  } finally {
    show(state);
  }
}
