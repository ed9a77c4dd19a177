// What a lesson says at one moment: its text, question, verdict, goal or hints.
import { countStops, type LessonStop } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { choiceText, scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import { withTouchWording } from '../lessons/deviceWords.ts';
import { lessonState } from '../lessons/lesson.ts';
import { isHintSkipped, selectLessonHelp } from '../lessons/lessonHelp.ts';
import type { PageState } from '../store/store.ts';

export function lessonTexts(state: PageState, world: World): string[] {
  const { isOver } = lessonState(world, countStops(state.scenario.script));
  // A chapter's test ends on its score.
  const isFinished = isOver && !state.preset?.startsWith('quiz-');
  return [...stopTexts(state, world), isFinished ? t`The lesson is finished.` : ''];
}

/** Playback shows the text of the coming stop. That isn't true yet, so it's left out. */
function stopTexts(state: PageState, world: World): string[] {
  const { phase, stop } = lessonState(world, countStops(state.scenario.script));
  if (phase === 'left') return [t`This is your own run now. The lesson waits where you left it.`];
  const { caption } = world.director;
  const note = caption === null || caption === stop?.action.text ? '' : scenarioText(caption);
  if (stop === null) return [note];
  const { action } = stop;
  const text = scenarioText(action.text);
  const { choice, hints } = selectLessonHelp(state);
  if (phase === 'ask') return [text];
  if (phase === 'answered') return [verdictText(stop, choice), state.playing ? note : ''];
  if (phase === 'reached') return [t`Done!`, note];
  if (action.do !== 'goal') return [note || text];
  const shown = action.hints.slice(0, hints).map((hint, i) => (isHintSkipped(state, i) ? '' : scenarioText(hint)));
  return [withTouchWording(t`Your turn: ${text}`), note, ...shown.map(withTouchWording)];
}

function verdictText({ action, right }: LessonStop, picked: number | null): string {
  if (action.do !== 'question') return '';
  const [correct, own] = [action.choices[right ?? -1], action.choices[picked ?? -1]];
  if (!correct) return '';
  const answer = choiceText(correct.text, action.text).replace(/[.。]$/, '');
  return sentences(
    own && (own === correct ? t`Right!` : t`Not quite.`),
    own && own.because !== correct.because && scenarioText(own.because),
    t`The answer is “${answer}”.`,
    scenarioText(correct.because),
  );
}
