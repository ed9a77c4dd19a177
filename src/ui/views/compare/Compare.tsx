// The run as it is and the same run by the original rules, side by side on one clock, with the first difference.

import { Pause, Play } from 'lucide-react';
import { type CSSProperties, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Event } from '../../../model/event.ts';
import type { Tick } from '../../../model/ids.ts';
import type { Cursor } from '../../../model/scenario.ts';
import type { Setup } from '../../../model/setup.ts';
import { HIDDEN_FIELDS, hiddenValueText } from '../../../wording/hiddenDifference.ts';
import { plain, sentence } from '../../../wording/sentence.ts';
import { secondsText } from '../../../wording/timeText.ts';
import { Slot, Stage } from '../../LazyViews.tsx';
import { session } from '../../session/pageSession.ts';
import {
  bothSides,
  type Comparison,
  endComparison,
  seekTick,
  showDifference,
  startComparison,
  togglePlay,
  useComparison,
} from '../../sideRuns/comparison.ts';
import { selectScenario, selectShownAt } from '../../store/selectors.ts';
import { type PageStore, StoreContext, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import './compare.css';

const selectAll = (comparison: Comparison) => comparison;

type FirstDifference = NonNullable<Comparison['difference']>;

export default function Compare() {
  const { state, difference, problem } = useComparison(selectAll);
  const { setup } = usePage(selectScenario);
  useEffect(() => {
    void startComparison();
    return endComparison;
  }, []);
  const found = state === 'found' ? difference : null;
  const rules = rulesOf(setup);
  return (
    <Dialog
      title="Compare without bugs"
      className="compare"
      onClose={() => openDialog(null)}
      foot={found && <Clock difference={found} />}
    >
      {found ? (
        <Runs difference={found} rules={rules} />
      ) : (
        <p role="status">
          {state === 'searching' && 'Looking for the first difference…'}
          {state === 'none' &&
            `By ${rules}, the same happens, also in the next 60 s. Crash a server or cut a link, and compare again.`}
          {problem}
        </p>
      )}
    </Dialog>
  );
}

/** What the rules without bugs are called. No paper is about moving shards. */
function rulesOf({ profile, shards }: Setup): string {
  if (shards > 0) return 'the correct rules';
  return profile === 'etcd' ? 'etcd’s rules' : 'the paper’s rules';
}

function Runs({ difference, rules }: { readonly difference: FirstDifference; readonly rules: string }) {
  const { at, runs, cause } = difference;
  const [one, two] = bothSides();
  return (
    <>
      <p role="status">
        The first difference{cause && ' that you can see'} is at <Instant tick={at} />.{' '}
        <OpenMoment cursor={runs[0].event ? { step: runs[0].step } : { tick: at }} />
      </p>
      {cause && (
        <p>
          Its cause is earlier, at <Instant tick={cause.at} />: from then on, {cause.node}’s {HIDDEN_FIELDS[cause.what]}{' '}
          is <b>{hiddenValueText(cause.values[0])}</b> in this run, but <b>{hiddenValueText(cause.values[1])}</b> by{' '}
          {rules}. <OpenMoment cursor={{ step: cause.step }} />
        </p>
      )}
      <div className="compare-runs">
        <Run title="This run" store={one.store} at={at} text={doneOrNot(runs[0].event, runs[1].event)} />
        <Run title={`By ${rules}`} store={two.store} at={at} text={doneOrNot(runs[1].event, runs[0].event)} />
      </div>
    </>
  );
}

/** What one run does at the difference. */
function doneOrNot(event: Event | null, other: Event | null): string {
  if (event) return plain(sentence(event));
  return other ? 'What happens in the other run doesn’t happen here.' : 'Nothing happens.';
}

const Instant = ({ tick }: { readonly tick: Tick }) => <b className="number">{secondsText(tick)}&nbsp;s</b>;

/** Shows the page's run at this moment. */
function OpenMoment({ cursor }: { readonly cursor: Cursor }) {
  const open = () => {
    openDialog(null);
    void session.seek(cursor);
  };
  return (
    <button type="button" className="text-button" onClick={open}>
      Open this moment
    </button>
  );
}

function Run(props: { readonly title: string; readonly store: PageStore; readonly at: Tick; readonly text: string }) {
  const { title, store, at, text } = props;
  return (
    <section className="compare-run" aria-label={title}>
      <h3>{title}</h3>
      <p>
        At {secondsText(at)}&nbsp;s: {text}
      </p>
      {/* Only to look at: what can be done on a stage is done to the page's run. */}
      <div className="compare-stage" inert>
        <StoreContext value={store}>
          <Slot name="The stage" view={Stage} />
        </StoreContext>
      </div>
    </section>
  );
}

/** Moves both runs. */
function Clock({ difference }: { readonly difference: FirstDifference }) {
  const { isPlaying, end } = useComparison(selectAll);
  const shownAt = useStore(bothSides()[0].store, selectShownAt);
  const play = useRef<HTMLButtonElement>(null);
  useEffect(() => play.current?.focus(), []);
  const Sign = isPlaying ? Pause : Play;
  return (
    <div className="compare-clock">
      <button
        ref={play}
        type="button"
        className="button icon solid"
        aria-label={isPlaying ? 'Pause' : 'Play'}
        onClick={() => void togglePlay()}
      >
        <Sign aria-hidden fill="currentColor" />
      </button>
      <div className="compare-time" style={{ '--at': difference.at / end } as CSSProperties}>
        <input
          type="range"
          aria-label="Time in both runs, in milliseconds"
          aria-valuetext={`${secondsText(shownAt)} seconds`}
          min={0}
          max={end}
          value={Math.floor(shownAt)}
          onChange={(change) => void seekTick(Number(change.target.value))}
        />
        <i className="compare-mark" aria-hidden />
      </div>
      <span className="number">{secondsText(shownAt)} s</span>
      <button type="button" className="button" onClick={() => void showDifference(difference)}>
        First difference
      </button>
    </div>
  );
}
