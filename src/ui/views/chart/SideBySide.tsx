// A dialog that plays one seed under the settings of two rows.
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { DotName } from '../../../model/measure/measurement.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { dotScenario } from '../../../scenario/rows.ts';
import { t } from '../../../translations/translate.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { ComparedRuns } from '../../lazy/LazyScreens.tsx';
import { createComparison } from '../../sideRuns/comparison.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import type { ChartMeasure } from './chartInfo.ts';
import { dotHeadline } from './dotText.ts';
import { rowNames } from './settingsText.ts';

/** Playback takes about this long, in wall ms, but is never slower than `MIN_SPEED`. */
const PLAYBACK_MS = 20_000;
const MIN_SPEED = 1 / 20;

const comparison = createComparison((): number => Math.max(MIN_SPEED, comparison.store.getState().end / PLAYBACK_MS));

interface Props {
  readonly scenario: Scenario;
  readonly measure: ChartMeasure;
  readonly picked: DotName;
  readonly onClose: () => void;
}

export default function SideBySide({ scenario, measure, picked: { row, seed }, onClose }: Props) {
  const labels = rowNames(scenario);
  const [other, setOther] = useState(row === 0 ? 1 : row - 1);
  const [titles, setTitles] = useState<readonly string[]>([]);
  const { runs, problem } = useStore(comparison.store);
  const [failure, setFailure] = useState('');
  useEffect(() => {
    let isWanted = true;
    const rows = [row, other];
    const scenarios = rows.map((one) => dotScenario(scenario, one, seed));
    void Promise.all(scenarios.map(backgroundEngine.dotDetails)).then((results) => {
      if (!isWanted) return;
      const details = results.filter((result) => typeof result !== 'string');
      setFailure(results.find((result) => typeof result === 'string') ?? '');
      if (details.length < rows.length) return;
      setTitles(
        details.map(({ dot }, i) => joinWithCommas(rowNames(scenario)[rows[i] ?? 0], dotHeadline(dot, measure))),
      );
      void comparison.showRuns(scenarios, Math.max(...details.map(({ endedAt }) => endedAt)));
    });
    return () => {
      isWanted = false;
      comparison.clear();
    };
  }, [scenario, measure, row, other, seed]);
  return (
    <Dialog title={t`Seed ${seed} under two settings`} className="compare chart-pair growing" onClose={onClose}>
      <div className="chart-form">
        <label>
          <span>{t`Compare with`}</span>
          <select className="field" value={other} onChange={({ target }) => setOther(Number(target.value))}>
            {[...labels.keys()]
              .filter((i) => i !== row)
              .map((i) => (
                <option key={i} value={i}>
                  {labels[i]}
                </option>
              ))}
          </select>
        </label>
      </div>
      {runs.length === 0 && <p role="status">{failure || problem || t`One moment…`}</p>}
      <ComparedRuns comparison={comparison} titles={titles} />
    </Dialog>
  );
}
