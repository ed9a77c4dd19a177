// Opens what the search has found, and names the moment that pictures it.

import { FAILURE_PAGES } from '../../content/labs/failures.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { findLab } from '../../content/labs/labs.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import type { ToolId } from '../../content/questions/question.ts';
import type { Target } from '../../faq/entry.ts';
import { targetLink } from '../../faq/targetLink.ts';
import { encodeLink } from '../../links/link.ts';
import { momentLink } from '../../links/questionLink.ts';
import { t } from '../../translations/translate.ts';
import { notifyUnavailable } from '../actions/ActionButton.tsx';
import { type Action, runAction } from '../actions/action.ts';
import { DRAW_LOGS_ACTION, PRESENTATION_ACTION, SHARE_ACTION, WRITE_LESSON_ACTION } from '../actions/pageActions.ts';
import { openLesson } from '../lessons/openLesson.ts';
import { notify } from '../session/notices.ts';
import { findMoment, type MomentName } from '../sideRuns/moments.ts';
import { selectIsRunVisible } from '../store/selectors.ts';
import { isSingleFile } from '../store/singleFile.ts';
import { pageStore } from '../store/store.ts';
import { openDialog, setPresenting, showArea, writeScript } from '../store/view.ts';
import { openArea, openTests } from './areas.ts';
import { showDebugStart } from './debugArea.ts';
import { loadPreset } from './loadPreset.ts';
import { sheetOfQuestion } from './openAnswer.ts';
import { openMeasurement } from './openChart.ts';
import { openSheet } from './openSheet.ts';
import { session } from './pageSession.ts';
import { type LinkError, openLink } from './permalink.ts';

const isLesson = (id: string): boolean => LESSONS.some((lesson) => lesson.id === id);

/** Returns the moment that shows a target, if there is one. */
export function momentOf(target: Target): MomentName | undefined {
  if ('scenario' in target || 'bug' in target) return target;
  const bug = 'failure' in target ? FAILURE_PAGES[target.failure].bugs[0] : undefined;
  return bug && { bug };
}

export async function openTarget(target: Target): Promise<void> {
  if ('question' in target) return openAnswer(target.question);
  if ('tool' in target) return TOOL_OPENERS[target.tool]();
  if ('measurement' in target) return openMeasurement(target.measurement);
  if ('exercise' in target) {
    pageStore.setState({ sought: target });
    return openArea('build');
  }
  if ('failure' in target) {
    // The page on a failure is a static page, which needs the network and the whole site.
    if (navigator.onLine && !isSingleFile) return void open(targetLink(target), '_blank');
    const { bugs, lab = '' } = FAILURE_PAGES[target.failure];
    return openTarget(bugs[0] ? { bug: bugs[0] } : { lab });
  }
  if ('bug' in target || ('at' in target && target.stop === undefined)) return report(await openMoment(target));
  if ('lab' in target) return watchLab(target.lab);
  if ('quiz' in target) return void (await openLesson(target.quiz));
  if (!isLesson(target.scenario)) return loadPreset(target.scenario);
  await openLesson(target.scenario, 'at' in target ? target.stop : 0);
}

async function openAnswer(question: string): Promise<void> {
  const sheet = await sheetOfQuestion(question);
  if (sheet) openSheet(sheet);
}

/** Opens a moment in Play, paused. */
async function openMoment(name: MomentName): Promise<LinkError | null> {
  const found = await findMoment(name);
  if (typeof found === 'string') return { message: () => found, text: null };
  setPresenting(false);
  const link = momentLink(name, found.scenario, found);
  // A link with a tab opens in Play, even if its run is a lesson.
  const tab = found.scenario.setup.job ? 'mapreduce' : 'logs';
  pageStore.setState({ large: null });
  return openLink(session, encodeLink({ ...link, view: { ...link.view, tab } }));
}

function report(error: LinkError | null): void {
  if (error) notify(pageStore, { tone: 'error', title: t`That didn’t work`, detail: error.message(), action: null });
}

async function watchLab(id: string): Promise<void> {
  const lab = findLab(id);
  if (!lab) return;
  showArea('play');
  await session.load(labScenario(lab, 1), { autoplay: true });
}

const run = (action: Action): void => notifyUnavailable(t(action.label), runAction(action));

/** Runs an action that needs a simulated run. If none is shown, it opens Play first. */
async function runWithRun(action: Action): Promise<void> {
  const state = pageStore.getState();
  if (!selectIsRunVisible(state) || state.recording) await openArea('play');
  run(action);
}

async function openDebugStart(): Promise<void> {
  await openArea('debug');
  showDebugStart(true);
}

const TOOL_OPENERS: Readonly<Record<ToolId, () => void | Promise<void>>> = {
  lessons: () => openArea('learn'),
  play: () => openArea('play'),
  exercises: () => openArea('build'),
  'drawn-logs': () => run(DRAW_LOGS_ACTION),
  'lab-tests': () => openTests('labs'),
  'find-bugs': () => openTests('search'),
  'write-scenario': () => openArea('play').then(writeScript),
  'write-lesson': () => run(WRITE_LESSON_ACTION),
  homework: () => run(WRITE_LESSON_ACTION),
  grade: () => openDialog('grade'),
  present: () => runWithRun(PRESENTATION_ACTION),
  embed: () => runWithRun(SHARE_ACTION),
  record: openDebugStart,
  'any-language': openDebugStart,
  'cluster-logs': openDebugStart,
};
