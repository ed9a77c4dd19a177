// A still picture of an answer's result, with its line.
import type { ReactNode } from 'react';
import type { AnswerClip } from '../../../faq/answer.ts';
import { BugNote } from '../../answers/AnswerParts.tsx';
import { pictureOf } from '../../answers/picture.ts';
import { scheduleOf, segmentAt } from '../../answers/schedule.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { type Still, StillPicture } from './StillPicture.tsx';

async function stillOf(clip: AnswerClip): Promise<Still | string> {
  const found = await backgroundEngine.findClip(clip);
  if (typeof found === 'string') return found;
  const { line = '', show } = clip.stops.at(-1) ?? {};
  const { scene, state } = pictureOf(clip, found, segmentAt(scheduleOf(found), Infinity));
  const caption = (
    <>
      <p>{line}</p>
      <BugNote bugs={clip.bugs} />
    </>
  );
  const prefersFigures = scene.figures?.some((figure) => figure === show?.[0]);
  return {
    scene: prefersFigures ? { ...scene, shown: 'neither' } : scene,
    state,
    caption,
    prefersLogs: show?.[0] === 'logs',
  };
}

export const ClipPicture = ({ clip }: { readonly clip: AnswerClip }): ReactNode => (
  <StillPicture load={() => stillOf(clip)} />
);
