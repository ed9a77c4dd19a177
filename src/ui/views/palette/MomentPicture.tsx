// A still picture of a moment of a lesson, a preset or a bug.
import type { ReactNode } from 'react';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { worldCaption } from '../../../wording/captions/caption.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { BugNote } from '../../answers/AnswerParts.tsx';
import { isAboutLogs } from '../../lessons/guessedScenes.ts';
import { lessonSceneAt, lessonScenes } from '../../lessons/scene.ts';
import { findMoment, type MomentName } from '../../sideRuns/moments.ts';
import { type Still, StillPicture } from './StillPicture.tsx';

interface Props {
  readonly moment: MomentName;
  /** False if the text above the picture is the run's own caption. */
  readonly hasCaption: boolean;
}

async function stillOf({ moment, hasCaption }: Props): Promise<Still | string> {
  const found = await findMoment(moment);
  if (typeof found === 'string') return found;
  const { scenario, world } = found;
  const bugs = new Set(world.nodes.flatMap((node) => ('bugs' in node ? node.bugs : [])));
  const scene = lessonSceneAt(lessonScenes(scenario.script), world, false);
  return {
    state: { scenario, world, step: world.step, shownAt: world.now },
    // The terms along time need the run's past, which a single world lacks.
    scene: scene.shown === 'neither' && scene.figures?.includes('timeline') ? { ...scene, shown: 'servers' } : scene,
    prefersLogs: isAboutLogs(world.director.caption ?? ''),
    caption: (
      <>
        {hasCaption && (
          <p>
            <b>{scenarioText(scenario.title)}</b> · {scriptCaption(world) ?? worldCaption(world, world.now).title}
          </p>
        )}
        <BugNote bugs={[...bugs].map((bug) => t(BUG_TEXTS[bug].title))} />
      </>
    ),
  };
}

export const MomentPicture = (props: Props): ReactNode => <StillPicture load={() => stillOf(props)} />;
