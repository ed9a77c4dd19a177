// The printed pages of the open lesson. Each stop becomes the SVG that Share would save, so paper can't change its layout.

import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { t } from '../../../translations/translate.ts';
import { fetchJobData } from '../../app/pageSession.ts';
import { printedStops } from '../../lessons/printedStops.ts';
import { lessonScenes } from '../../lessons/scene.ts';
import { createSession } from '../../session/session.ts';
import { createPageStore, type PageState, pageStore, StoreContext } from '../../store/store.ts';
import { createEngineConnection } from '../../workers/remote.ts';
import { closeDialogWhilePrinting } from './closeDialogWhilePrinting.ts';
import { Handout, type StopPicture } from './Handout.tsx';
import { slideLoaded, slideSvg } from './picture.ts';
import { LessonContent } from './Slide.tsx';
import { altText, slideText } from './textAlternative.ts';
import './print.css';

export type PrintFormat = 'handout' | 'slides';

/** Draws the pages, says how far it is, and opens the browser's print dialog. */
export function Paper({ format }: { readonly format: PrintFormat }): ReactNode {
  const paper = useRef<HTMLDivElement>(null);
  const [content, setContent] = useState<ReactNode>(null);
  const [status, setStatus] = useState(t`One moment…`);
  useEffect(closeDialogWhilePrinting, []);
  useEffect(() => {
    const pictures: StopPicture[] = [];
    async function drawAndPrint(element: HTMLElement): Promise<void> {
      const page = pageStore.getState();
      for (const state of await runLesson(page)) {
        flushSync(() => setContent(slideOf(state)));
        const part = element.querySelector<HTMLElement>(format === 'slides' ? '.slide' : '.slide-picture');
        const stop = state.world?.director.stop;
        if (!stop || !part?.isConnected) return;
        const story = await storyOf(state);
        pictures.push({ stop, story, url: await pictureUrl(part), alt: altText(slideText(part)) });
      }
      const slides = pictures.map(({ url, alt, story }) => (
        <Fragment key={url}>
          {story}
          <img src={url} alt={alt} />
        </Fragment>
      ));
      flushSync(() => setContent(format === 'slides' ? slides : <Handout page={page} pictures={pictures} />));
      await Promise.all([...element.querySelectorAll('img')].map((image) => image.decode()));
      flushSync(() => setStatus(''));
      if (element.isConnected) print();
    }
    if (paper.current) drawAndPrint(paper.current).catch((error: Error) => setStatus(error.message));
    return () => {
      for (const { url } of pictures) URL.revokeObjectURL(url);
    };
  }, [format]);
  return (
    <>
      <p className="muted" role="status">
        {status}
      </p>
      {createPortal(
        <div ref={paper} className={`paper as-${format}${status === '' ? ' ready' : ''}`}>
          {content}
        </div>,
        document.body,
      )}
    </>
  );
}

/** Uses an engine of its own, so the reader's run and first tries stay as they are. */
async function runLesson(page: PageState): Promise<readonly PageState[]> {
  const remote = createEngineConnection();
  const states = await printedStops(page, createSession({ store: createPageStore(), remote, jobData: fetchJobData }));
  remote.close();
  if (states === null)
    throw new Error(t`Nothing was printed, because the run doesn’t reach every stop. The lesson editor shows why.`);
  return states;
}

async function storyOf(state: PageState): Promise<ReactNode> {
  const scene = lessonScenes(state.scenario.script)[(state.world?.director.stop?.number ?? 0) - 1];
  return scene?.showsStory ? (await import('./PrintedStory.tsx')).printedStory(state) : null;
}

function slideOf(state: PageState): ReactNode {
  const store = createPageStore();
  store.setState(state, true);
  return (
    <div key={state.step} className="slide of-lesson" inert>
      <StoreContext value={store}>{state.world && <LessonContent last={state.world} />}</StoreContext>
    </div>
  );
}

async function pictureUrl(part: HTMLElement): Promise<string> {
  await slideLoaded(part);
  await document.fonts.ready;
  // A view that has changed its size is measured in the first frame, and drawn by the second.
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  return URL.createObjectURL(new Blob([await slideSvg(part)], { type: 'image/svg+xml' }));
}
