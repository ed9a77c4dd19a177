// Says which try counts for a question or goal, and lets a student give it up.
import { t } from '../../../translations/translate.ts';
import { selectCountedTryNote } from '../../lessons/countedTry.ts';
import { goOnOrGiveUp, selectIsHeldBack } from '../../lessons/lessonControl.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { usePage } from '../../store/store.ts';

export function GiveUp({ isQuestion }: { readonly isQuestion: boolean }) {
  const isHeldBack = usePageAtStop(selectIsHeldBack);
  const first = usePage(({ firstTry }) => firstTry);
  const note = usePageAtStop(selectCountedTryNote);
  const isUnread = usePage(({ triesStatus }) => triesStatus === 'unread');
  if (isUnread || (!isHeldBack && !note)) return null;
  const showLabel = isQuestion ? t`Show the answer` : t`Show me`;
  const giveUpLabel = isQuestion ? t`Give up and see the answer (0 points)` : t`Give up and see a solution (0 points)`;
  return (
    <p className="lesson-note">
      {note || (isQuestion && t`Your first answer counts.`)}{' '}
      {isHeldBack && (
        <button type="button" className="text-button" onClick={() => void goOnOrGiveUp()}>
          {first ? showLabel : giveUpLabel}
        </button>
      )}
    </p>
  );
}
