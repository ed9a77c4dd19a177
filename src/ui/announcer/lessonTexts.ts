// What a lesson says at one moment: its text, question, verdict, goal or hints.
import { countStops, type LessonStop } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { choiceText, scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import { selectCountedTryNote, selectFirstAnswerVerdict, selectRightChoice } from '../lessons/countedTry.ts';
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
  const { hints } = selectLessonHelp(state);
  const firstTry = selectCountedTryNote(state);
  if (phase === 'ask') return [text, state.playing ? '' : firstTry];
  if (phase === 'answered') return [verdictText(state, stop), firstTry, state.playing ? note : ''];
  if (phase === 'reached') return [t`Done!`, firstTry, note];
  if (action.do !== 'goal') return [note || text];
  const shown = action.hints.slice(0, hints).map((hint, i) => (isHintSkipped(state, i) ? '' : scenarioText(hint)));
  return [withTouchWording(t`Your turn: ${text}`), firstTry, note, ...shown.map(withTouchWording)];
}

function verdictText(state: PageState, { action, right }: LessonStop): string {
  if (action.do !== 'question') return '';
  const correct = action.choices[selectRightChoice(state) ?? -1];
  const own = action.choices[selectLessonHelp(state).choice ?? -1];
  if (!correct) return '';
  const answer = choiceText(correct.text, action.text).replace(/[.。]$/, '');
  const isRightInThisRun = correct === action.choices[right ?? -1];
  return sentences(
    own && (selectFirstAnswerVerdict(state) ?? (own === correct ? t`Right!` : t`Not quite.`)),
    own && own.because !== correct.because && scenarioText(own.because),
    isRightInThisRun && t`The answer is “${answer}”.`,
    scenarioText(correct.because),
  );
}
