// The timeline's menu for the playback speed and for jumps.
import { ChevronDown } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { t } from '../../../translations/translate.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import type { Action } from '../../actions/action.ts';
import { BREAKPOINTS_ACTION } from '../../actions/breakpointActions.ts';
import { shortcutOf } from '../../actions/registry.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { JUMP_TO_START_ACTION, NEXT_KEY_EVENT_ACTION } from '../../actions/timeActions.ts';
import { session } from '../../app/pageSession.ts';
import { PLAYBACK_SPEEDS, speedText } from '../../session/speed.ts';
import { selectSpeed } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import { richWith } from '../../widgets/Rich.tsx';

/** Maps a speed to the logarithmic slider: 0 is 1/1000 and 300 is 1, with 100 for each power of ten. */
const positionOf = (speed: number) => Math.round(300 + Math.log10(speed) * 100);
const speedAt = (position: number) => {
  const speed = 10 ** ((position - 300) / 100);
  const stop = PLAYBACK_SPEEDS.find((one) => Math.abs(positionOf(one) - position) <= 4);
  return stop ?? speed;
};

const LABELLED: ReadonlySet<number> = new Set([1, 1 / 10, 1 / 100, 1 / 1000]);

const TIME = { time: (words: ReactNode) => <strong className="number">{words}</strong> };

/** The menu with the jump actions and the speed slider. The slider snaps to the preset speeds. */
export function SpeedAndJumps() {
  const speed = usePage(selectSpeed);
  const id = useId();
  return (
    <>
      <Button className="bare speed" popoverTarget={id}>
        <span className="named-value">
          <small>{t`Speed and jumps`}</small>{' '}
          <span>
            {speedText(speed)}
            <ChevronDown aria-hidden />
          </span>
        </span>
      </Button>
      <div id={id} popover="auto" className="menu speed-menu">
        {/* biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the clicks are those of its buttons */}
        <div onClick={() => document.getElementById(id)?.hidePopover()}>
          {[JUMP_TO_START_ACTION, NEXT_KEY_EVENT_ACTION, BREAKPOINTS_ACTION].map((action) => (
            <ActionButton key={action.id} action={action} className="menu-item" showsLabel>
              {t(action.label)}
              <Shortcut action={action} />
            </ActionButton>
          ))}
        </div>
        <hr className="menu-line" />
        <label className="speed-label">
          <span>{richWith(
            TIME,
          )`One real second is <time>${speed >= 1 ? '1 s' : `${formatMs(speed * 1000)} ms`}</time> in the cluster`}</span>
          <input
            type="range"
            min={0}
            max={300}
            value={positionOf(speed)}
            aria-valuetext={speedText(speed)}
            list={`${id}-stops`}
            onChange={(change) => session.setSpeed(speedAt(Number(change.target.value)))}
          />
        </label>
        <div className="speed-stops" aria-hidden>
          {PLAYBACK_SPEEDS.filter((stop) => LABELLED.has(stop)).map((stop) => (
            <Button
              key={stop}
              tabIndex={-1}
              className="bare small"
              style={{ insetInlineStart: `${positionOf(stop) / 3}%` }}
              onClick={() => session.setSpeed(stop)}
            >
              {speedText(stop)}
            </Button>
          ))}
        </div>
        <p className="speed-note">{t`Long waits pass faster.`}</p>
      </div>
    </>
  );
}

function formatMs(ms: number): string {
  return ms >= 10 ? String(Math.round(ms)) : ms.toFixed(1);
}

function Shortcut({ action }: { readonly action: Action }): ReactNode {
  const key = usePage((state) => shortcutOf(action, state));
  return key && <kbd aria-hidden>{shortcutText(key)}</kbd>;
}
