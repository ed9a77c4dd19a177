// The slider that drags the picture back and forth through the motion that led to a lesson's stop.
import { useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { draggableSpan, rewindTo } from '../../lessons/rewind.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { MotionSlider } from './MotionSlider.tsx';

const selectStart = (state: PageState) => draggableSpan(state)?.from.at ?? 0;
const selectEnd = (state: PageState) => draggableSpan(state)?.to.at ?? 0;
const selectShownTick = ({ playing, shownAt }: PageState) => (playing ? 0 : Math.floor(shownAt));

/** Without a motion to drag through, the slider is disabled and keeps its place. */
export function StopSlider() {
  const start = usePage(selectStart);
  const length = usePage(selectEnd) - start;
  const shown = usePage(selectShownTick) - start;
  // The knob follows the hand at once, and the picture follows when the engine has answered.
  const [wanted, setWanted] = useState<number | null>(null);
  const value = Math.min(wanted ?? Math.max(0, shown), length);
  async function drag(to: number): Promise<void> {
    setWanted(to);
    await rewindTo(session, start + to);
    setWanted((newest) => (newest === to ? null : newest));
  }
  const valueText = t`${value} of ${length} ms`;
  return <MotionSlider {...{ value, length, valueText }} onDrag={(to) => void drag(to)} />;
}
