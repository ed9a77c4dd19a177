// The screen after a lesson's last step: a quiz score, the end of a learning path, or the end of a custom lesson.

import { ArrowLeft, ArrowRight, Check, Ellipsis, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { LearningPath } from '../../../content/lessons/lesson.ts';
import { chapterOfQuiz, LESSONS, MAIN_PATH, PATHS } from '../../../content/lessons/lessons.ts';
import { namedQuiz } from '../../../links/namedQuiz.ts';
import { lessonRevision } from '../../../links/studentLink.ts';
import { lessonTasks } from '../../../model/scenario/director.ts';
import { isForLecture, isForStudents } from '../../../scenario/forStudents.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { openArea } from '../../app/areas.ts';
import { FIRST_LESSON } from '../../app/firstScenario.ts';
import { goOnInPlay } from '../../app/goOnInPlay.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import {
  attemptAt,
  countDone,
  isHomework,
  isQuizPassed,
  type OpenLesson,
  type QuestionResult,
  questionResults,
  tryAt,
} from '../../lessons/firstTries.ts';
import type { LessonEndingKind as Kind } from '../../lessons/lessonAttempt.ts';
import { goBack, goForward, restartLesson } from '../../lessons/lessonControl.ts';
import { openLesson, tryQuizAgain } from '../../lessons/openLesson.ts';
import { currentLessonId, lessonIdsOfPath, pathOfLesson } from '../../lessons/route.ts';
import { untriedTasks } from '../../lessons/storedQuiz.ts';
import type { AreaId } from '../../store/areas.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { readLessonProgress } from '../../store/saved/progress.ts';
import { selectScenario } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import { richWith } from '../../widgets/Rich.tsx';
import './ending.css';

export default function LessonEnding({ kind }: { readonly kind: Kind }) {
  const scenario = usePage(selectScenario);
  const id = usePage(currentLessonId);
  const path = pathOfLesson(id);
  const open = { ...pageStore.getState(), scenario };
  if (id === null || !path || isForStudents(scenario)) return <LessonEnd open={open} />;
  if (id === FIRST_LESSON.id) return <TwoWaysOn />;
  return kind === 'score' ? <Score id={id} open={open} /> : <PathEnd path={path} />;
}

function TwoWaysOn() {
  return (
    <Frame kind={t`The end`} headline={t`That was Raft. Where next?`} buttons={null}>
      <ul className="ending-offers" aria-label={t`Where to go on`}>
        <Offer
          title={later`Go on in Play`}
          summary={later`Try your own ideas on this cluster.`}
          onClick={() => void goOnInPlay(true)}
        />
        <Offer
          title={later`Take the course`}
          summary={later`Find out why each step works.`}
          onClick={() => void goForward()}
        />
      </ul>
      <p className="lesson-note">{t`Diego Ongaro and John Ousterhout published Raft in 2014.`}</p>
    </Frame>
  );
}

function Score({ id, open }: { readonly id: string; readonly open: OpenLesson }) {
  const { results, noScore } = useResults(open);
  const chapter = chapterOfQuiz(id);
  const quiz =
    chapter && namedQuiz(chapter, { seed: open.scenario.setup.seed, revision: lessonRevision(open.scenario) });
  // A long list scrolls, so what is left to learn comes first.
  const missedFirst = results
    .map((result, i) => ({ ...result, lesson: quiz?.lessons[i] }))
    .sort((a, b) => Number(a.isRight) - Number(b.isRight));
  const hasPassed = isQuizPassed(results);
  const [skipped] = untriedTasks(open.scenario, attemptAt(open));
  const verdict = hasPassed ? t`Passed` : skipped ? t`Not finished yet` : t`Not passed yet`;
  const buttons = (
    <>
      <Button
        className={hasPassed || noScore ? '' : 'solid'}
        onClick={() => void tryQuizAgain(id)}
      >{t`Try again [as a test]`}</Button>
      <Button className={hasPassed ? 'solid' : ''} onClick={() => void goForward()}>
        {t`Next [as in a lesson]`} <ArrowRight aria-hidden />
      </Button>
    </>
  );
  return (
    <Frame kind={noScore ? t`The end` : verdict} headline={noScore ?? scoreText(results)} buttons={buttons}>
      <p className="lesson-note">
        {sentences(
          hasPassed ? t`You’ve earned the tick.` : t`Get all answers right to earn the tick.`,
          t`Each try has other numbers.`,
        )}
      </p>
      {skipped && (
        <p className="lesson-note">
          {t`You have skipped a question.`}{' '}
          <TextButton onClick={() => void restartLesson(skipped.stop)}>{t`Answer it now`}</TextButton>
        </p>
      )}
      <p className="lesson-note">
        {t`Is this homework?`} <TextButton onClick={handIn}>{t`Hand in…`}</TextButton>
      </p>
      <AnswerResults results={missedFirst} />
    </Frame>
  );
}

const handIn = () => openDialog('handIn');

/** Follows the questions' results. While a verdict is missing, `noScore` is the text that stands in for the score. */
function useResults(open: OpenLesson): { results: readonly QuestionResult[]; noScore: string | null } {
  const status = usePage(({ triesStatus }) => triesStatus);
  usePage(({ loadedTries }) => loadedTries);
  // A lecture passes its questions without an answer, which isn't a wrong one.
  const isCounted = ({ stop }: QuestionResult) =>
    !isForLecture(open.scenario) || tryAt(attemptAt(open), stop)?.choice !== undefined;
  const results = questionResults(open).filter(isCounted);
  if (results.every(({ isRight }) => isRight !== null)) return { results, noScore: null };
  const noScore = status === 'failed' ? t`Some answers couldn’t be checked here.` : t`Checking your answers…`;
  return { results, noScore };
}

function scoreText(marks: readonly QuestionResult[]): string {
  const right = marks.filter(({ isRight }) => isRight).length;
  return t`${right} of ${marks.length} right`;
}

interface ListedResult extends QuestionResult {
  /** The id of the lesson that teaches the answer. */
  readonly lesson?: string | undefined;
}

function AnswerResults({ results }: { readonly results: readonly ListedResult[] }) {
  return (
    <ol className="marks">
      {results.map(({ stop, text, isRight, lesson }) => (
        <li key={stop} className={isRight ? 'right' : ''}>
          <Mark isRight={isRight} />{' '}
          <div>
            <p className="marks-question">{scenarioText(text)}</p>
            {isRight === false && <ReadAgain id={lesson} />}
          </div>
        </li>
      ))}
    </ol>
  );
}

function Mark({ isRight }: Pick<QuestionResult, 'isRight'>): ReactNode {
  if (isRight === null) return <Ellipsis aria-label={t`Not checked yet`} />;
  return isRight ? <Check aria-label={t`Right [as correct]`} /> : <X aria-label={t`Not right`} />;
}

function ReadAgain({ id }: { readonly id: string | undefined }) {
  const lesson = LESSONS.find((one) => one.id === id);
  if (!lesson) return null;
  return (
    <p className="marks-again">
      {t`Read again:`} <TextButton onClick={() => void openLesson(lesson.id)}>{scenarioText(lesson.title)}</TextButton>
    </p>
  );
}

function PathEnd({ path }: { readonly path: LearningPath }) {
  const { finished } = readLessonProgress();
  const leftOf = (one: LearningPath) => lessonIdsOfPath(one).filter((id) => !finished.includes(id));
  const open = (one: LearningPath) => void openLesson(leftOf(one)[0] ?? lessonIdsOfPath(one)[0] ?? '');
  const all = lessonIdsOfPath(path).length;
  const left = leftOf(path).length;
  const play = !isEmbedded && (
    <Button className="solid" onClick={() => void openArea('play')}>
      {t`Go and play`} <ArrowRight aria-hidden />
    </Button>
  );
  return (
    <Frame kind={t`The end of this path`} headline={t(path.ending)} buttons={play}>
      <p className="lesson-note">
        {left === 0 ? t`You have all ${all} ticks.` : t`You have ${all - left} of ${all} ticks.`}
        {left > 0 && (
          <>
            {' '}
            <TextButton onClick={() => open(path)}>{t`Get the next one`}</TextButton>
          </>
        )}
      </p>
      {!isEmbedded && (
        <p className="lesson-note">
          {richWith({
            build: areaLink('build'),
            debug: areaLink('debug'),
          })`Write Raft yourself in <build>Build</build>, or look into a run of your own code in <debug>Debug my Raft</debug>.`}
        </p>
      )}
      <ul className="ending-offers" aria-label={t`Other paths`}>
        {PATHS.filter((one) => one !== path).map((one) => (
          <Offer key={t(one.title)} {...one} isFinished={leftOf(one).length === 0} onClick={() => open(one)} />
        ))}
      </ul>
    </Frame>
  );
}

const areaLink = (id: AreaId) => (label: ReactNode) => (
  <TextButton onClick={() => void openArea(id)}>{label}</TextButton>
);

/** The last screen of a lesson that a user wrote, or gave to students. */
function LessonEnd({ open }: { readonly open: OpenLesson }) {
  const { scenario } = open;
  const { results, noScore } = useResults(open);
  const hasQuestions = results.length > 0;
  const goals = countDone(open, 'goal');
  const canHandIn = isHomework(open) && lessonTasks(scenario.script).length > 0;
  const mayLearn = !(canHandIn && isForStudents(scenario));
  // Play can't repeat every goal, such as the moves of a puzzle.
  const mayPlay = !isEmbedded && !open.isPreview && goals.all === 0;
  const buttons = (
    <>
      <Button onClick={() => void restartLesson()}>{t`Start again`}</Button>
      {canHandIn && <Button className="solid" onClick={handIn}>{t`Hand in…`}</Button>}
    </>
  );
  return (
    <Frame
      kind={t`The end`}
      headline={noScore ?? (hasQuestions ? t`Questions: ${scoreText(results)}` : scenarioText(scenario.title))}
      buttons={buttons}
    >
      {hasQuestions && <AnswerResults results={results} />}
      {goals.all > 0 && canHandIn && (
        <p className="lesson-note">
          {sentences(
            t`Goals reached: ${goals.done} of ${goals.all}.`,
            t`Each right answer and each reached goal is one point.`,
          )}
        </p>
      )}
      {hasQuestions && canHandIn && (
        <p className="lesson-note">{t`Your first answers count, even if you start again.`}</p>
      )}
      {(mayPlay || mayLearn) && (
        <ul className="ending-offers" aria-label={t`Where to go on`}>
          {mayPlay && (
            <Offer
              title={later`Go on in Play`}
              summary={later`Try your own ideas on this cluster. Your answers stay in Learn.`}
              onClick={() => void goOnInPlay()}
            />
          )}
          {mayLearn && (
            <Offer
              {...MAIN_PATH}
              title={later`Learn Raft`}
              onClick={() => void openLesson(lessonIdsOfPath(MAIN_PATH)[0] ?? '')}
            />
          )}
        </ul>
      )}
    </Frame>
  );
}

interface OfferProps {
  readonly title: Untranslated;
  readonly summary: Untranslated;
  readonly isFinished?: boolean;
  readonly onClick: () => void;
}

function Offer({ title, summary, isFinished = false, onClick }: OfferProps) {
  return (
    <li>
      <button type="button" className="lesson-choice" onClick={onClick}>
        <span>
          {t(title)} <small>{t(summary)}</small>
        </span>
        {isFinished ? <Check aria-label={t`Finished [as a lesson]`} /> : <ArrowRight aria-hidden />}
      </button>
    </li>
  );
}

interface FrameProps {
  readonly kind: string;
  readonly headline: string;
  readonly buttons: ReactNode;
  readonly children: ReactNode;
}

/** Has the same layout as a lesson step. The headline takes the focus, because the clicked button is gone. */
function Frame({ kind, headline, buttons, children }: FrameProps) {
  useAnnouncement(kind);
  // A screen reader reads the first headline with the focus, but would miss a score that comes later.
  const [firstHeadline] = useState(headline);
  useAnnouncement(headline !== firstHeadline && headline);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => moveFocus(heading.current), []);
  return (
    <>
      <div className="lesson-body more-below ending">
        <p className="lesson-kind">{kind}</p>
        <h3 className="lesson-text" ref={heading} tabIndex={-1}>
          {headline}
        </h3>
        {children}
      </div>
      <footer className="lesson-controls">
        <div className="lesson-buttons ending-buttons">
          <Button className="bare lesson-back" aria-label={t`Back [as in a lesson]`} onClick={() => void goBack()}>
            <ArrowLeft aria-hidden /> <span>{t`Back [as in a lesson]`}</span>
          </Button>
          {buttons}
        </div>
      </footer>
    </>
  );
}
