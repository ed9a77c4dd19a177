// Shows the compared runs side by side, with one play button and time slider for both.
import { Pause, Play } from 'lucide-react';
import type { Ref } from 'react';
import { useStore } from 'zustand';
import type { Tick } from '../../../model/base/ids.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { splitSentences } from '../../../translations/spacing.ts';
import { t } from '../../../translations/translate.ts';
import type { RunDifference } from '../../../wire/protocol.ts';
import { violationText } from '../../../wording/breaches/violation.ts';
import { worldCaption } from '../../../wording/captions/caption.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { secondsText, sentences, toPlainText } from '../../../wording/text/richText.ts';
import { LogBoard, PictureText, Stage, type View, ViewSlot } from '../../lazy/LazyViews.tsx';
import type { LessonLayout, LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { differenceFraction, type RunComparison } from '../../sideRuns/comparison.ts';
import { selectShownTime, selectWorld } from '../../store/selectors.ts';
import { type PageState, type PageStore, pageStore, StoreContext } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import './compare.css';

interface Props {
  readonly comparison: RunComparison;
  /** One title for each run. */
  readonly titles: readonly string[];
  /** Whether to draw the servers, the logs or both. */
  readonly shown?: LessonLayout;
  /** The time at which the first run breaks an invariant; null if none is known. */
  readonly brokenAt?: Tick | null;
}

export default function ComparedRuns({ comparison, titles, shown = 'servers', brokenAt = null }: Props) {
  return (
    <>
      <ComparedStages comparison={comparison} titles={titles} shown={shown} />
      <ComparisonPlayer comparison={comparison} brokenAt={brokenAt} />
    </>
  );
}

export function ComparedStages({ comparison, titles, shown = 'servers' }: Props) {
  const { runs, difference } = useStore(comparison.store);
  return (
    <div className="compare-runs">
      {runs.map(({ store }, i) => (
        <Run
          key={titles[i]}
          title={titles[i] ?? ''}
          store={store}
          shown={shown}
          textOf={(state) => captionOf(state, difference, i)}
        />
      ))}
    </div>
  );
}

/** Returns the caption of one run. The scenario's own captions assume correct rules, so they stop at the first difference. */
function captionOf({ world, shownAt }: PageState, difference: RunDifference | null, offset: number): string {
  const now = Math.floor(shownAt);
  if (world === null) return '';
  if (difference === null || now < difference.at) return scriptCaption(world) ?? headline(world, now);
  if (now > difference.at) return headline(world, now);
  const [event, other] = [difference.runs[offset]?.event, difference.runs[1 - offset]?.event];
  if (event) return toPlainText(describeEvent(event));
  if (world.ghost.violations.at(-1)?.at === now) return headline(world, now);
  return other ? t`What happens in the other run doesn’t happen here.` : t`Nothing happens.`;
}

/** Describes the cluster's state. A violation is also explained, because its name alone means little to a learner. */
function headline(world: World, now: Tick): string {
  const { title, violation } = worldCaption(world, now);
  return sentences(title, violation && splitSentences(violationText(violation))[0]);
}

interface RunProps {
  readonly title: string;
  readonly store: PageStore;
  readonly shown: LessonLayout;
  readonly textOf: (state: PageState) => string;
}

/** Selects the compact log view that is used below a stage. */
const SMALL_LOGS: LessonSceneSpec = { shown: 'both', hides: [], named: [] };

function Run({ title, store, shown, textOf }: RunProps) {
  const world = useStore(store, selectWorld);
  const text = useStore(store, textOf);
  return (
    <section className="compare-run" aria-label={title}>
      <h3>{title}</h3>
      <p>{text}</p>
      <StoreContext value={store}>
        <PictureText scene={{ ...SMALL_LOGS, shown }} isNested />
      </StoreContext>
      {/* Inert, because actions on a stage would change the main run, not this run. */}
      <div className="compare-stage" inert>
        <StoreContext value={store}>
          {shown !== 'logs' && <ViewSlot name={t`The stage`} view={LessonStage} />}
          {shown !== 'servers' && world && (
            <div className="compare-logs" style={{ '--rows': serversOf(world).length }}>
              <LogBoard world={world} scene={SMALL_LOGS} />
            </div>
          )}
        </StoreContext>
      </div>
    </section>
  );
}

/** `playButton` is a ref that lets a dialog focus the play button. */
export function ComparisonPlayer(props: Omit<Props, 'titles'> & { readonly playButton?: Ref<HTMLButtonElement> }) {
  const { comparison, brokenAt = null, playButton } = props;
  const { runs, isPlaying, end, difference } = useStore(comparison.store);
  const shownAt = useStore(runs[0]?.store ?? pageStore, selectShownTime);
  if (runs.length === 0) return null;
  const Icon = isPlaying ? Pause : Play;
  return (
    <div className="compare-clock">
      <Button
        ref={playButton}
        className="icon solid"
        aria-label={isPlaying ? t`Pause` : t`Play`}
        onClick={() => void comparison.togglePlay()}
      >
        <Icon aria-hidden fill="currentColor" />
      </Button>
      <div className="compare-time" style={{ '--at': differenceFraction({ difference, end }) }}>
        <input
          type="range"
          aria-label={t`Time, in milliseconds`}
          aria-valuetext={t`${secondsText(shownAt)} seconds`}
          min={0}
          max={end}
          value={Math.floor(shownAt)}
          onChange={(change) => void comparison.seekTick(Number(change.target.value))}
        />
        {difference && <i className="compare-mark" aria-hidden />}
      </div>
      <span className="number">{secondsText(shownAt)} s</span>
      {difference && <Button onClick={() => void comparison.showDifference(difference)}>{t`First difference`}</Button>}
      {brokenAt !== null && <Button onClick={() => void comparison.seekTick(brokenAt)}>{t`What it breaks`}</Button>}
    </div>
  );
}

const LessonStage: View = () => <Stage mode="lesson" />;
