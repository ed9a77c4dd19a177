// The lesson in which the reader changes logs until a given server can win.

import { ArrowLeft, ArrowRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import { DRAW_LESSON_ID, DRAWING_TASKS, type DrawingTask, isTaskSolved } from '../../../content/drawings.ts';
import { type Drawing, drawingProblem } from '../../../model/drawing/drawing.ts';
import { t } from '../../../translations/translate.ts';
import { impossibleAssumptionsText } from '../../../wording/drawing/answers.ts';
import { refusalText } from '../../../wording/drawing/boardTexts.ts';
import { impossibleText, serverName } from '../../../wording/drawing/impossible.ts';
import { DRAW_LESSON_ACTION } from '../../actions/pageActions.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { openPractice } from '../../app/openSheet.ts';
import { readLessonProgress, saveLessonProgress } from '../../store/saved/progress.ts';
import { setSheet } from '../../store/view.ts';
import { CandidacyRemark, Election, ReplayButton } from './Answers.tsx';
import { Board } from './Board.tsx';
import { useCellInputs } from './CellInputs.tsx';
import { Layout } from './Layout.tsx';
import { useReplay } from './Replay.tsx';
import { useAnswers } from './useAnswers.ts';

const TOTAL = DRAWING_TASKS.length;

/** `number` counts from 1. A link can name any number, and gets the nearest task. */
export function DrawLesson(props: { readonly number: number }) {
  const number = Math.max(1, Math.min(props.number, TOTAL));
  const task = DRAWING_TASKS[number - 1] as DrawingTask;
  const { candidate, locked, maxEntries = Infinity } = task;
  const [latest, setLatest] = useState(task.start);
  const [hasHint, setHasHint] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const { drawing, answers, error } = useAnswers(latest);
  const [replay, showReplay] = useReplay(drawing, { backLabel: t`Back to the lesson` });
  const isSolved = answers !== null && isTaskSolved(task, answers);
  const name = serverName(drawing, candidate);
  useEffect(() => {
    if (isSolved && number === TOTAL) saveLessonProgress({ ...readLessonProgress(), finished: [DRAW_LESSON_ID] });
  }, [isSolved, number]);

  function change(next: Drawing): boolean {
    if (next.servers.some(({ log }) => log === null)) return false;
    const problem = drawingProblem(next);
    const isTooLong = (next.servers[candidate]?.log?.length ?? 0) > maxEntries;
    const text = isTooLong ? t`${name} may have only ${maxEntries} entries.` : problem && refusalText(problem);
    setRefusal(text);
    if (text === null) setLatest(next);
    return text === null;
  }

  const controlOf = useCellInputs({ drawing: latest, onChange: change, locked });
  const goTo = (next: number) => setSheet({ kind: 'lesson', task: next });
  const forward = () => {
    if (isSolved) return number < TOTAL ? goTo(number + 1) : openPractice();
    return hasHint ? change(task.solution) : setHasHint(true);
  };
  const candidacy = answers?.impossible === null && answers.candidacies[candidate];
  const spoken = useAnnouncedContent<HTMLDivElement>();
  return (
    <>
      {replay}
      <Layout
        isInLearn
        isHidden={replay !== null}
        title={t(DRAW_LESSON_ACTION.label)}
        board={
          <Board
            drawing={drawing}
            selected={candidate}
            controlOf={controlOf}
            lookOf={({ server, index }) => ({
              ring: answers?.impossible?.cells.some((cell) => cell.server === server && cell.index === index)
                ? 'alarm'
                : false,
            })}
            remarkOf={(server) =>
              server === candidate && candidacy && <CandidacyRemark drawing={drawing} candidacy={candidacy} />
            }
          />
        }
        foot={
          <p className={refusal ? 'drawn-note drawn-refusal' : 'drawn-note'} role="status">
            {refusal ?? t`Each box is an entry with its term. Choose a box in a row with a +, and type a term.`}
          </p>
        }
        buttons={
          <>
            <button type="button" className="button bare" disabled={number === 1} onClick={() => goTo(number - 1)}>
              <ArrowLeft aria-hidden /> {t`Back [as in a lesson]`}
            </button>
            {latest !== task.start && (
              <button type="button" className="button bare" onClick={() => change(task.start)}>{t`Start again`}</button>
            )}
            <button type="button" className={isSolved ? 'button solid at-end' : 'button at-end'} onClick={forward}>
              {isSolved
                ? number < TOTAL
                  ? t`Continue [as in a lesson]`
                  : t`Practise`
                : hasHint
                  ? t`Show me`
                  : t`Hint`}
              {isSolved && <ArrowRight aria-hidden />}
            </button>
          </>
        }
      >
        <div className="drawn-answer" ref={spoken}>
          <p className="drawn-kind">
            {isSolved ? t`Done!` : t`Your turn`} <span>{t`Step ${number} of ${TOTAL}`}</span>
          </p>
          <h3 className="drawn-verdict">{t(isSolved ? task.moral : task.text)}</h3>
          {hasHint && !isSolved && <p>{t(task.hint)}</p>}
        </div>
        <div className="drawn-answer">
          {error}
          {answers?.impossible && (
            <p className="drawn-refusal">
              {impossibleText(drawing, { ...answers.impossible, possibleInTerm: null, possibleWithServers: null })}
            </p>
          )}
          {answers?.impossible && <p className="drawn-note">{impossibleAssumptionsText(answers)}</p>}
          {answers?.impossible === null && <Election drawing={drawing} answers={answers} server={candidate} />}
          {isSolved && (
            <ReplayButton
              onClick={() => showReplay({ kind: 'election', server: candidate })}
            >{t`Show the election`}</ReplayButton>
          )}
        </div>
      </Layout>
    </>
  );
}
