// Saves the shown moment as an image, or the time before it as a video, with a preview.

import { useEffect, useId, useRef, useState } from 'react';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { selectIsAskingWhy } from '../../store/selectors.ts';
import { createPageStore, type PageState } from '../../store/store.ts';
import { rich } from '../../widgets/Rich.tsx';
import { CopyAltText } from './CopyAltText.tsx';
import { slidePng, slideSvg } from './picture.ts';
import { hasVideoEncoder, NO_VIDEO_ENCODER_TEXT, pageStateForSlide, recordVideo } from './recordVideo.ts';
import { SaveRow, useFileSaver } from './Saving.tsx';
import { Slide } from './Slide.tsx';
import { altText, slideText } from './textAlternative.ts';
import { VIDEO_FPS, videoFrameTimes } from './videoFrames.ts';

/** In virtual ms: long enough for an election. */
const DEFAULT_VIDEO_MS = 300;

/** `name` is the file name without its extension. */
export function ImageExport({
  state,
  world,
  name,
}: {
  readonly state: PageState;
  readonly world: World;
  readonly name: string;
}) {
  const [store] = useState(() => {
    const created = createPageStore();
    created.setState(pageStateForSlide(state), true);
    return created;
  });
  // The note can be edited while the preview is open.
  useEffect(() => store.setState(pageStateForSlide(state), true), [store, state]);
  const slide = useRef<HTMLDivElement>(null);
  const { status, setStatus, isBusy, save } = useFileSaver(name);
  const start = state.story?.opening?.tick ?? 0;
  const [length, setLength] = useState(`${Math.min(DEFAULT_VIDEO_MS, Math.floor(state.shownAt) - start)}`);
  const from = Math.max(start, Math.floor(state.shownAt) - Math.max(1, Number(length)));
  const frames = videoFrameTimes(from, state.shownAt, state.speed);
  const saveSlide = (make: (slide: HTMLElement) => Promise<Blob>) => () => {
    const shown = slide.current;
    if (shown)
      void save(
        () => make(shown),
        ({ type }) => EXTENSIONS[type] ?? '',
      );
  };
  const svg = async (shown: HTMLElement) => new Blob([await slideSvg(shown)], { type: 'image/svg+xml' });
  const video = (shown: HTMLElement) =>
    recordVideo({ slide: shown, store }, state, frames, (share) =>
      setStatus(t`Drawing the video: ${Math.floor(share * 100)} %`),
    );
  const isWhy = selectIsAskingWhy(state);
  const noVideo = !hasVideoEncoder()
    ? t(NO_VIDEO_ENCODER_TEXT)
    : state.shownAt < start + 1
      ? t`no time has passed yet. Let the run play first`
      : null;
  const lengthId = useId();
  const lengthField = (
    <input
      id={lengthId}
      className="field"
      type="number"
      min={1}
      max={Math.floor(state.shownAt) - start}
      value={length}
      onChange={({ target }) => setLength(target.value)}
      onBlur={() => setLength(`${Math.floor(state.shownAt) - from}`)}
    />
  );
  return (
    <>
      <Slide store={store} last={world} isWhy={isWhy} ref={slide} />
      <ul className="share-files">
        <SaveRow label="PNG" isBusy={isBusy} onSave={saveSlide(slidePng)}>{t`This picture, for slides`}</SaveRow>
        <SaveRow label="SVG" isBusy={isBusy} onSave={saveSlide(svg)}>{t`For print, at any size`}</SaveRow>
        {!isWhy && (
          <SaveRow label={t`Video`} isBusy={isBusy} unavailable={noVideo} onSave={saveSlide(video)}>
            <label
              htmlFor={lengthId}
            >{rich`The last ${lengthField} ms, as a video of ${Math.round(frames.length / VIDEO_FPS)} s`}</label>
          </SaveRow>
        )}
        {!isWhy && <CopyAltText text={() => (slide.current ? altText(slideText(slide.current)) : '')} />}
      </ul>
      <p className="muted">{status}</p>
    </>
  );
}

const EXTENSIONS: Readonly<Record<string, string>> = {
  'image/png': '.png',
  'image/svg+xml': '.svg',
  'video/mp4': '.mp4',
  'video/webm': '.webm',
};
