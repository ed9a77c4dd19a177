// Shows statistics of the run at the current moment.

import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { selectIsRecording, selectPlaying, selectPreviousWorld, selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { FactList, fact, PanelSection } from './Facts.tsx';
import { overviewFacts, overviewTitle } from './overviewFacts.ts';
import './inspector.css';
import './overview.css';

export default function Overview() {
  const world = useThrottled('inspector', selectWorld);
  const before = useThrottled('inspector', selectPreviousWorld);
  const isPlaying = usePage(selectPlaying);
  const isRecording = usePage(selectIsRecording);
  if (!world) return null;
  const step = fact(t`step [as label]`, countText(world.step));
  const seed = fact(t`seed`, world.setup.seed, t`The seed decides all random choices in the run`);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section className="overview" aria-label={t`Overview`} tabIndex={0}>
      <PanelSection title={overviewTitle(world)}>
        <FactList
          facts={[step, ...(isRecording ? [] : [seed]), ...overviewFacts(world, isPlaying)]}
          before={before && before !== world && !isPlaying ? overviewFacts(before) : null}
        />
      </PanelSection>
    </section>
  );
}
