// The slider that drags a picture back and forth.
import { RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { releaseFocus } from '../../browser/keepFocus.ts';
import './slider.css';

interface Props {
  readonly value: number;
  readonly length: number;
  readonly valueText: string;
  readonly onDrag: (value: number) => void;
}

export function MotionSlider({ value, length, valueText, onDrag }: Props): ReactNode {
  return (
    <label className="lesson-slider" title={t`Drag to see it again`}>
      <RotateCcw aria-hidden />
      <span>{t`Drag to see it again`}</span>
      <input
        type="range"
        aria-label={t`Drag to see it again`}
        aria-valuetext={valueText}
        max={length}
        value={value}
        disabled={length === 0}
        style={{ '--share': length === 0 ? 0 : value / length }}
        onChange={({ target }) => onDrag(target.valueAsNumber)}
        // After a drag, the arrow keys and a presenter's remote control go through the lesson again.
        onPointerUp={releaseFocus}
      />
    </label>
  );
}
