// The page of a lesson: the playground, at the lesson's first stop.

import { loadJobBook } from '../content/books/books.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import type { Lesson } from '../content/lessons/lesson.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { encodeLink } from '../links/link.ts';
import { lessonPath } from '../links/staticPages.ts';
import { firstStopLink } from '../links/studentLink.ts';
import type { Event } from '../model/event.ts';
import { allActions } from '../model/scenario/walkScript.ts';
import { serversOf, type World } from '../model/world.ts';
import { scenarioText } from '../translations/scenarioText.ts';
import { t } from '../translations/translate.ts';
import { lessonSceneAt, lessonScenes } from '../ui/lessons/scene.ts';
import { applyFrame } from '../ui/session/applyFrame.ts';
import { createPageStore, type PageState } from '../ui/store/store.ts';
import Learn from '../ui/views/learn/Learn.tsx';
import { createRunHandler } from '../worker/run.ts';
import type { LinkItem } from './Parts.tsx';
import type { PlayerPage } from './page.ts';

export const lessonLinkItem = ({ id, title, summary }: Lesson): LinkItem => ({
  title: scenarioText(title),
  href: lessonPath(id),
  about: t(summary),
});

/** The least height of `.lesson` on a phone, in px. */
const TEXT_HEIGHT = 208;

async function stateAtFirstStop({ id, text }: Lesson): Promise<PageState> {
  const scenario = builtInScenario(text);
  const data = await loadJobBook(scenario.setup);
  const stops: number[] = [];
  const onEvents = (events: readonly Event[], after: World): void => {
    if (events.some(({ type }) => type === 'StopReached')) stops.push(after.step);
  };
  runTrial(scenario, { until: null, data, onEvents });
  const reply = createRunHandler().handle({ type: 'load', scenario, cursor: { step: stops[0] ?? 0 }, data });
  if (reply.type !== 'frame' || !reply.reached) throw new Error(`The lesson ${id} doesn’t reach its first stop.`);
  const blank = createPageStore().getState();
  return { ...blank, ...applyFrame(blank, reply), scenario, preset: id, screen: { kind: 'lesson' } };
}

/** Runs the lesson, and returns a function that builds its page in the current language. */
export async function lessonPage(lesson: Lesson): Promise<() => PlayerPage> {
  const state = await stateAtFirstStop(lesson);
  const { scenario, world } = state;
  const scene = world && lessonSceneAt(lessonScenes(scenario.script), world, false);
  const logRows = world && scene?.shown === 'both' ? serversOf(world).length : 0;
  const texts = allActions(scenario.script).flatMap((action) =>
    action.do === 'stop' || action.do === 'question' || action.do === 'goal' ? [action.text] : [],
  );
  return () => {
    const title = scenarioText(lesson.title);
    return {
      path: lessonPath(lesson.id),
      title: t`${title}: an interactive lesson`,
      description: t(lesson.summary),
      link: encodeLink(firstStopLink(scenario, lesson.id)),
      parts: ['links', scenario.setup.job ? 'job' : 'verdicts', ...(scene?.figures ? (['figures'] as const) : [])],
      screen: { state, view: <Learn />, logRows, textHeight: TEXT_HEIGHT },
      lines: [...new Set(texts)].map(scenarioText),
    };
  };
}
