// After a win: the harm in the reader's run, or the decision with which correct Raft prevents it.
import type { ReactNode } from 'react';
import type { CorrectReplay } from '../../../model/scenario/puzzleReview.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import {
  contrastTexts,
  harmText,
  impossibleMovesText,
  replayTitle,
  staleReadText,
} from '../../../wording/puzzle/puzzleTexts.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { chooseRun } from '../../lessons/puzzleControl.ts';
import type { PuzzleWin } from '../../lessons/puzzleWin.ts';
import { Button } from '../../widgets/Button.tsx';
import { PuzzleHistory } from './PuzzleHistory.tsx';

interface Props {
  readonly world: World;
  readonly win: PuzzleWin;
  /** The scenario's texts, untranslated. */
  readonly goal: string;
  readonly because: string | null;
}

export function PuzzleResult({ world, win, goal, because }: Props): ReactNode {
  const { review, problem, correct, isExplained } = win;
  const { harms = [], replay } = review ?? {};
  const result = useAnnouncedContent<HTMLDivElement>();
  const lesson = because && <p>{scenarioText(because)}</p>;
  return (
    <>
      {replay && (correct || isExplained) ? (
        <p className="puzzle-runs">
          <Button
            className="small"
            aria-pressed={!correct}
            onClick={() => void chooseRun('own')}
          >{t`With the bug`}</Button>
          <Button
            className="small"
            aria-pressed={correct !== null}
            onClick={() => void chooseRun('correct')}
          >{t`Correct Raft`}</Button>
        </p>
      ) : (
        <p className="lesson-kind">{t`Done!`}</p>
      )}
      <div className="puzzle-result" ref={result}>
        {!correct && (review || problem) && (
          <>
            <p className="lesson-text">{sentences(...harms.map(harmText)) || scenarioText(goal)}</p>
            {replay ? <p className="lesson-note">{t`How would correct Raft prevent this?`}</p> : lesson}
          </>
        )}
        {correct && !isExplained && replay && <p className="lesson-text">{replayTitle(replay)}</p>}
        {correct && isExplained && replay && <Prevention world={world} replay={replay} lesson={lesson} />}
        {problem && <p className="lesson-note">{problem}</p>}
      </div>
      <PuzzleHistory world={world} win={win} className="puzzle-history below" />
    </>
  );
}

function Prevention(props: {
  readonly world: World;
  readonly replay: CorrectReplay;
  readonly lesson: ReactNode;
}): ReactNode {
  const { world, replay, lesson } = props;
  const move = replay.moves[replay.decisive];
  const { own, correct } = contrastTexts(move?.own ?? [], move?.correct ?? []);
  const number = replay.decisive + 1;
  const later = impossibleMovesText(replay);
  const bugs = new Set(serversOf(world).flatMap((server) => server.bugs));
  const rules = replay.staleRead ? [staleReadText(replay.staleRead)] : [...bugs].map((bug) => t(BUG_TEXTS[bug].right));
  return (
    <>
      <p className="lesson-text">{t`Move ${number}: ${correct}`}</p>
      {later && <p>{later}</p>}
      <div className="puzzle-rule">
        {rules.map((rule) => (
          <strong key={rule}>{rule}</strong>
        ))}
        {lesson}
      </div>
      <p className="lesson-note">{t`With the bug: ${own}`}</p>
    </>
  );
}
