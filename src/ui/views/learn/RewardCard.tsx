// Shown when the user breaks Raft in a lesson: their moves, the broken rule, and a link to the replay.
import { useMemo } from 'react';
import { t } from '../../../translations/translate.ts';
import { count } from '../../../wording/text/richText.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { urlWithFragment } from '../../app/permalink.ts';
import { useScrollToNewest } from '../../browser/useScrollToNewest.ts';
import { restartLesson } from '../../lessons/lessonControl.ts';
import { isLessonReplay } from '../../lessons/replay.ts';
import { violationRewardOf } from '../../lessons/reward.ts';
import { stateAtStop } from '../../lessons/rewind.ts';
import { playgroundUrl } from '../../store/saved/storage.ts';
import { usePage } from '../../store/store.ts';
import { TextButton } from '../../widgets/Button.tsx';
import { CopyButton } from '../../widgets/CopyButton.tsx';
import { rich } from '../../widgets/Rich.tsx';
import './ending.css';

/** A longer list would push the button out of view. The replay has all moves. */
const MAX_LISTED_MOVES = 4;

/** `isOwn`: the user broke the rule without asking for the solution. */
export default function RewardCard({ isOwn }: { readonly isOwn: boolean }) {
  const page = usePage((all) => all);
  const state = useMemo(() => stateAtStop(page), [page]);
  const reward = useMemo(() => violationRewardOf(state), [state]);
  const card = useScrollToNewest<HTMLElement>(1);
  const heading = useAnnouncedContent<HTMLHeadingElement>();
  const guarantee = useAnnouncedContent<HTMLParagraphElement>();
  if (reward === null) return null;
  const { moves, broken, link } = reward;
  const isShared = isLessonReplay(state);
  const amount = count(moves.length, 'move');
  return (
    <section className="reward" ref={card} aria-label={t`Replay`}>
      <h3 ref={heading}>
        {isShared
          ? t`This replay broke Raft in ${amount}`
          : isOwn
            ? t`You broke Raft in ${amount}`
            : t`The solution broke Raft in ${amount}`}
      </h3>
      <ol>
        {moves.slice(0, MAX_LISTED_MOVES).map((move, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the moves never change their order
          <li key={i}>{i === MAX_LISTED_MOVES - 1 && moves.length > MAX_LISTED_MOVES ? t`${move}, and more` : move}</li>
        ))}
      </ol>
      <p ref={guarantee}>{rich`Broken: <strong>${t(broken.name)}</strong>. “${t(broken.statement)}”`}</p>
      <div className="reward-buttons">
        <CopyButton label={t`Copy a link to the replay`} text={() => urlWithFragment(link)} />
        {isShared ? (
          <TextButton
            onClick={() => void restartLesson(state.world?.director.stop?.number)}
          >{t`Try it yourself`}</TextButton>
        ) : (
          <a
            className="text-button"
            href={playgroundUrl() + link}
            target="_blank"
            rel="noreferrer"
          >{t`Watch it [as a replay]`}</a>
        )}
      </div>
    </section>
  );
}
