// Shows the terms of the picked dot's run, and opens that run.

import { useEffect, useMemo, useState } from 'react';
import type { Dot, DotDetails } from '../../../model/measure/measurement.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { dotScenario } from '../../../scenario/rows.ts';
import { t } from '../../../translations/translate.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { openDot } from '../../app/openChart.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { useSize } from '../../browser/useSize.ts';
import { layoutTrackSegments } from '../../figures/leaderPeriods.ts';
import { Ruler } from '../../figures/Ruler.tsx';
import { TermBar, TermHatches } from '../../figures/TermBar.tsx';
import { rulerMarks, timeScale } from '../../figures/timeWindow.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { Button } from '../../widgets/Button.tsx';
import type { ChartMeasure } from './chartInfo.ts';
import { dotHeadline, electionLabels, termPeriods, termsText, unfinishedText } from './dotText.ts';
import { rowNames } from './settingsText.ts';

const SideBySide = lazyView(() => import('./SideBySide.tsx'));

interface Props {
  readonly scenario: Scenario;
  /** The chart's title. A run without a title gets it. */
  readonly title: string;
  readonly measure: ChartMeasure;
  readonly row: number;
  readonly dot: Dot;
  readonly isSlowest: boolean;
}

export function PickedRun({ scenario, title, measure, row, dot, isSlowest }: Props) {
  const { seed, broken } = dot;
  const run = useMemo(() => dotScenario(scenario, row, seed), [scenario, row, seed]);
  const result = useDetails(run);
  const details = typeof result === 'string' ? null : result;
  const [isComparing, setComparing] = useState(false);
  const labels = rowNames(scenario);
  const hasOneGroup = run.setup.shards === 0 && run.setup.servers > 0;
  const open = () =>
    void openDot(
      run.title ? run : { ...run, title },
      dot.measuredAt[measure.name] ?? dot.steps,
      dotHeadline(dot, measure),
    );
  const spoken = useAnnouncedContent<HTMLElement>();
  return (
    <section className="chart-picked" aria-label={t`The picked run`}>
      <header ref={spoken}>
        <h3>{noBreakBeforeUnits(dotHeadline(dot, measure))}</h3>
        <p className="muted">
          {isSlowest
            ? measure.isTime
              ? t`Seed ${seed}, the slowest of its row`
              : t`Seed ${seed}, the highest of its row`
            : t`Seed ${seed}`}
        </p>
        <code className="muted">{labels[row]?.replaceAll('  ', '\n')}</code>
      </header>
      {hasOneGroup && <Terms details={details} />}
      <p className="chart-story">
        {typeof result === 'string'
          ? result
          : sentences(hasOneGroup && details && termsText(details), unfinishedText(dot))}
      </p>
      {broken !== null && <p className="chart-alarm">{t`This run breaks a guarantee.`}</p>}
      <div className="chart-buttons">
        <Button className="solid" onClick={open}>{t`Open this run`}</Button>
        {labels.length > 1 && <Button onClick={() => setComparing(true)}>{t`Side by side`}</Button>}
      </div>
      {isComparing && (
        <SideBySide {...{ scenario, measure }} picked={{ row, seed }} onClose={() => setComparing(false)} />
      )}
    </section>
  );
}

/** Null until they have come. A string is an error message. */
function useDetails(run: Scenario): DotDetails | string | null {
  const [found, setFound] = useState<{ readonly of: Scenario; readonly result: DotDetails | string } | null>(null);
  useEffect(() => {
    let isWanted = true;
    void backgroundEngine.dotDetails(run).then((result) => isWanted && setFound({ of: run, result }));
    return () => {
      isWanted = false;
    };
  }, [run]);
  return found?.of === run ? found.result : null;
}

const BARS = { top: 18, height: 30 };
/** A ruler label closer than this to the right edge would be cut off. */
const RULER_LABEL_PX = 48;

function Terms({ details }: { readonly details: DotDetails | null }) {
  const [room, { width }] = useSize<HTMLDivElement>();
  const endedAt = details?.endedAt ?? 0;
  // A run often ends with a victory. The extra time gives that leader's bar some width.
  const window = { from: 0, to: Math.max(1, 1.04 * endedAt) };
  const segments = details ? layoutTrackSegments(termPeriods(details), window, width, window.to) : [];
  const crash = details?.crashes.at(-1);
  const crashX = timeScale(window, width)(crash?.at ?? 0);
  const marks = rulerMarks(window, width, 56).filter(({ x }) => x < width - RULER_LABEL_PX);
  return (
    <div className="chart-terms" ref={room}>
      <svg width={width} height={BARS.top + BARS.height} aria-hidden="true">
        <TermHatches />
        <rect className="chart-terms-ground" y={BARS.top} width={width} height={BARS.height} rx={4} />
        {segments.map((segment) => (
          <TermBar
            key={`${segment.term} ${segment.kind}`}
            segment={segment}
            {...BARS}
            labelY={BARS.top + BARS.height / 2}
          />
        ))}
        {electionLabels(segments).map(({ x, text }) => (
          <text key={x} className="chart-election" x={x} y={BARS.top + BARS.height / 2} dy="0.35em" textAnchor="middle">
            {text}
          </text>
        ))}
        {crash && (
          <>
            <path className="chart-p95" d={`M${crashX} ${BARS.top - 4}v${BARS.height + 4}`} />
            <text x={crashX} y={10} textAnchor={crashX < 24 ? 'start' : crashX > width - 24 ? 'end' : 'middle'}>
              {t`crash [as a mark in time]`}
            </text>
          </>
        )}
      </svg>
      {details && <Ruler marks={marks.map(({ x, text }) => ({ x, text: `${text} s` }))} />}
    </div>
  );
}
