// Lets a student give up a question or goal that counts, and says what that costs.
import { t } from '../../../translations/translate.ts';
import { goOnOrGiveUp, selectIsHeldBack } from '../../lessons/lessonControl.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { usePage } from '../../store/store.ts';

export function GiveUp({ isQuestion }: { readonly isQuestion: boolean }) {
  const isHeldBack = usePageAtStop(selectIsHeldBack);
  const first = usePage(({ firstTry }) => firstTry);
  const isLost = first === 'given up';
  if (!isHeldBack && !isLost) return null;
  const showLabel = isQuestion ? t`Show the answer` : t`Show me`;
  const giveUpLabel = isQuestion ? t`Give up and see the answer (0 points)` : t`Give up and see a solution (0 points)`;
  return (
    <p className="lesson-note">
      {isLost ? t`You gave this up, so you get no point for it.` : isQuestion && t`Your first answer counts.`}{' '}
      {isHeldBack && (
        // The second click of a double click was meant for what stood here before.
        <button type="button" className="text-button" onClick={({ detail }) => void (detail < 2 && goOnOrGiveUp())}>
          {first ? showLabel : giveUpLabel}
        </button>
      )}
    </p>
  );
}
