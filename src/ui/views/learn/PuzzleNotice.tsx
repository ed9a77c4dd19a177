// Says that a puzzle's goal is out of reach, what a near miss lacks, or how to get new messages.

import { type ReactNode, useEffect, useRef } from 'react';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { progressText } from '../../../wording/puzzle/progressText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { undoLosingMove } from '../../lessons/puzzleControl.ts';
import { Button } from '../../widgets/Button.tsx';

export function PuzzleNotice({ world }: { readonly world: World }): ReactNode {
  const { stop } = world.director;
  const lost = stop?.progress?.lost;
  const text = progressText(world);
  const notice = useRef<HTMLDivElement>(null);
  useAnnouncement(text !== '' && text);
  useEffect(() => {
    if (text !== '') scrollIntoSight(notice.current);
  }, [text]);
  if (!stop || text === '') return null;
  const number = lost ? lost.step - stop.step : null;
  return (
    <div className="puzzle-notice" data-lost={number !== null || undefined} ref={notice}>
      <p>{text}</p>
      {number !== null && (
        <Button
          className="small solid"
          onClick={() => void undoLosingMove()}
        >{t`Go back to before move ${number}`}</Button>
      )}
    </div>
  );
}
