// Practice without end: the reader marks who can win or what is safe, and each mistake gets its reason and its replay.

import { ArrowRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { Drawing } from '../../../model/drawing/drawing.ts';
import { t } from '../../../translations/translate.ts';
import { winnersText } from '../../../wording/drawing/answers.ts';
import { answersLegend, safeEntriesText } from '../../../wording/drawing/boardTexts.ts';
import { serverName } from '../../../wording/drawing/impossible.ts';
import { PRACTICE_ACTION } from '../../actions/pageActions.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { openDrawing } from '../../app/openSheet.ts';
import { setSheet } from '../../store/view.ts';
import { askAboutDrawing } from '../../workers/planner.ts';
import { CandidacyRemark, Election, EntryFate } from './Answers.tsx';
import { Board, BoardLegend } from './Board.tsx';
import { Layout } from './Layout.tsx';
import { type PracticeQuestion, practiceQuestion } from './practiceQuestion.ts';
import { useReplay } from './Replay.tsx';

async function ask(drawing: Drawing) {
  const result = await askAboutDrawing(drawing);
  if (typeof result === 'string') throw new Error(result);
  return result;
}

/** The last question stays until the next is ready, so that the page doesn't flicker. */
export function Practice({ seed }: { readonly seed: number }) {
  const [shown, setShown] = useState<{ readonly seed: number; readonly question: PracticeQuestion } | string | null>(
    null,
  );
  const [streak, setStreak] = useState(0);
  useEffect(() => {
    let isWanted = true;
    practiceQuestion(seed, ask).then(
      (question) => isWanted && setShown({ seed, question }),
      ({ message }: Error) => isWanted && setShown(message),
    );
    return () => {
      isWanted = false;
    };
  }, [seed]);
  if (shown === null || typeof shown === 'string') return <p className="empty">{shown ?? t`One moment…`}</p>;
  return <Question {...shown} streak={streak} onChecked={(isRight) => setStreak(isRight ? streak + 1 : 0)} />;
}

interface Props {
  readonly seed: number;
  readonly question: PracticeQuestion;
  /** The number of right answers in a row. */
  readonly streak: number;
  readonly onChecked: (isRight: boolean) => void;
}

function Question({ seed, question, streak, onChecked }: Props) {
  const { kind, drawing, answers, solution } = question;
  const blank = { question, marks: solution.map(() => false), isChecked: false };
  const [attempt, setAttempt] = useState(blank);
  const { marks, isChecked } = attempt.question === question ? attempt : blank;
  const [replay, showReplay] = useReplay(drawing, { backLabel: t`Back to the question` });
  const mistakes = isChecked ? solution.flatMap((isRight, i) => (isRight === marks[i] ? [] : [i])) : [];
  // Entries before a safe entry are safe too, so only the last one that was missed needs its reason.
  const explained = mistakes.filter((i) => kind === 'winners' || marks[i] || i === mistakes.findLast((j) => !marks[j]));
  const mistakeChip = (i: number) => (
    <span className="chip alarm">{marks[i] ? t`you marked it` : t`you missed it`}</span>
  );
  const toggle = (i: number) => setAttempt({ question, marks: marks.with(i, !marks[i]), isChecked: false });
  const entryAt = (index: number, term: number | null) =>
    answers.entries.findIndex((one) => one.index === index && one.term === term);
  const forward = () => {
    if (isChecked) return setSheet({ kind: 'practice', seed: seed + 1 });
    setAttempt({ question, marks, isChecked: true });
    onChecked(solution.every((isRight, i) => isRight === marks[i]));
  };
  const serverRemark = (server: number) => {
    const candidacy = answers.candidacies[server];
    if (isChecked && candidacy) {
      return (
        <span className="drawn-checked">
          <CandidacyRemark drawing={drawing} candidacy={candidacy} />
          {mistakes.includes(server) && mistakeChip(server)}
        </span>
      );
    }
    return (
      <label className="drawn-choice">
        <input
          type="checkbox"
          aria-label={t`${serverName(drawing, server)} can win`}
          checked={marks[server]}
          onChange={() => toggle(server)}
        />
        {t`can win`}
      </label>
    );
  };
  const spoken = useAnnouncedContent<HTMLDivElement>();
  return (
    <>
      {replay}
      <Layout
        isInLearn
        isHidden={replay !== null}
        title={t(PRACTICE_ACTION.label)}
        board={
          kind === 'winners' ? (
            <Board drawing={drawing} remarkOf={serverRemark} />
          ) : (
            <Board
              drawing={drawing}
              lookOf={({ index }, term) => {
                const i = entryAt(index, term);
                return {
                  fate: isChecked ? answers.entries[i]?.fate : marks[i] ? 'safe' : 'open',
                  ring: mistakes.includes(i) && 'alarm',
                };
              }}
              controlOf={({ server, index }, term) => {
                const i = entryAt(index, term);
                if (isChecked || term === null) return null;
                return (
                  <input
                    type="checkbox"
                    className="drawn-control"
                    aria-label={t`Entry ${index} from term ${term} is safe`}
                    tabIndex={answers.entries[i]?.holders[0] === server ? 0 : -1}
                    checked={marks[i]}
                    onChange={() => toggle(i)}
                  />
                );
              }}
            />
          )
        }
        foot={
          kind === 'safe' && isChecked ? (
            <BoardLegend items={answersLegend(answers)} />
          ) : (
            <p className="drawn-note">{t`Each box is an entry with its term. All servers are running.`}</p>
          )
        }
        buttons={
          <>
            {isChecked && (
              <button type="button" className="button bare" onClick={() => openDrawing(drawing)}>
                {t`Change these logs`}
              </button>
            )}
            <button type="button" className="button solid at-end" onClick={forward}>
              {isChecked ? t`New logs` : t`Check my answer`}
              {isChecked && <ArrowRight aria-hidden />}
            </button>
          </>
        }
      >
        <div className="drawn-answer" ref={spoken}>
          <p className="drawn-kind">
            {isChecked ? (mistakes.length === 0 ? t`Right!` : t`Not quite`) : t`What do you think?`}{' '}
            {streak > 0 && <span>{t`${streak} right in a row`}</span>}
          </p>
          <h3 className="drawn-verdict">
            {isChecked
              ? kind === 'winners'
                ? winnersText(drawing, answers)
                : safeEntriesText(answers)
              : kind === 'winners'
                ? t`Who can win the next election? Mark each server that can.`
                : t`Which entries are safe? Mark each entry that can never be lost.`}
          </h3>
        </div>
        {explained.map((i) => {
          const entry = answers.entries[i];
          return (
            <div key={i} className="drawn-answer">
              {kind === 'safe' && mistakeChip(i)}
              {kind === 'winners' ? (
                <Election drawing={drawing} answers={answers} server={i} onReplay={showReplay} />
              ) : (
                entry && <EntryFate drawing={drawing} answers={answers} entry={entry} onReplay={showReplay} />
              )}
            </div>
          );
        })}
      </Layout>
    </>
  );
}
