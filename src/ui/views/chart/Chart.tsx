// The page of a measurement: its chart, and beside that the picked run.

import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { recipeOf } from '../../../content/measureRecipes.ts';
import type { Answer } from '../../../faq/answer.ts';
import { encodeSheetLink } from '../../../links/sheetLink.ts';
import type { ChartSheet } from '../../../model/drawing/sheet.ts';
import { type DotName, MEASURE_LIMITS, type Measure } from '../../../model/measure/measurement.ts';
import { rowStatistics, slowestDot } from '../../../model/measure/statistics.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { scenarioSourceText } from '../../../scenario/sourceText.ts';
import { countText } from '../../../translations/formats.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { usePageTitle } from '../../announcer/pageTitle.ts';
import { AnswerLinks, AnswerText } from '../../answers/AnswerParts.tsx';
import { useAnswer } from '../../answers/loadAnswer.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { type ChartState, chartRuns } from '../../sideRuns/chartRuns.ts';
import { replaceUrlFragment } from '../../store/saved/storage.ts';
import { selectOpenSheet } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openDialog, setSheet } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { CloseSheet } from '../../widgets/CloseSheet.tsx';
import { ChartFigure } from './ChartFigure.tsx';
import { ChartText } from './ChartText.tsx';
import { type ChartMeasure, chartInfo, chartMeasures, measureLabel, shownMeasure } from './chartInfo.ts';
import { PickedRun } from './PickedRun.tsx';
import { NoElections, RecipeForm } from './RecipeForm.tsx';

export default function Chart() {
  const sheet = usePage(selectOpenSheet);
  const answer = useAnswer(sheet?.kind === 'chart' ? sheet.question : undefined);
  return sheet?.kind === 'chart' && <OpenChart sheet={sheet} answer={answer} />;
}

const NO_ROWS: ChartState['rows'] = [];

export function OpenChart({ sheet, answer }: { readonly sheet: ChartSheet; readonly answer: Answer | null }) {
  const { scenario } = sheet;
  const { title, summary, runs } = chartInfo(sheet);
  usePageTitle(answer?.question ?? (title || t`The chart`));
  useLayoutEffect(() => {
    chartRuns.start(scenario, runs);
    return chartRuns.leave;
  }, [scenario, runs]);
  useEffect(() => replaceUrlFragment(`#${encodeSheetLink(sheet)}`), [sheet]);
  const state = useStore(chartRuns.store);
  const rows = state.scenario === scenario ? state.rows : NO_ROWS;
  const measures = useMemo(() => chartMeasures(scenario), [scenario]);
  const measure = shownMeasure(measures, sheet);
  const [isEditing, setEditing] = useState(false);
  const side = useRef<HTMLElement>(null);
  const recipe = useMemo(() => recipeOf(scenario.source ?? ''), [scenario]);
  const slowestOf = (row: number) => rowStatistics(rows[row] ?? [], measure.name)?.slowest.seed ?? 0;
  const dotOf = (name?: DotName | null) => name && rows[name.row]?.find(({ seed }) => seed === name.seed);
  // A link's dot may not have run yet, or not be in the chart at all.
  const picked =
    state.status === 'running' || dotOf(sheet.picked) ? (sheet.picked ?? null) : slowestDot(rows, measure.name);
  const dot = dotOf(picked);
  const isAllZero =
    state.status === 'done' && rows.length > 0 && rows.flat().every(({ values }) => values[measure.name] === 0);
  const pick = (name: DotName) => {
    setSheet({ ...sheet, picked: name });
    // On a narrow screen, the picked run is below the chart.
    requestAnimationFrame(() => scrollIntoSight(side.current?.querySelector('.chart-picked')));
  };
  return (
    <main className="page-main chart" data-status={state.status} data-question={sheet.question}>
      <div className="chart-layout">
        <div className="chart-main">
          <header className="chart-head">
            <h2 className={recipe ? 'unseen' : undefined}>{answer?.question ?? title}</h2>
            {answer && <AnswerText answer={answer} />}
            {recipe ? (
              <RecipeForm recipe={recipe} />
            ) : (
              summary && <p className="muted">{noBreakBeforeUnits(summary)}</p>
            )}
            {recipe?.subject === 'terms' && isAllZero && <NoElections recipe={recipe} />}
            {measures.length > 1 && <MeasureChoice measures={measures} sheet={sheet} />}
            <CloseSheet />
          </header>
          <ChartFigure {...{ sheet, rows, measure, picked }} onPick={pick} />
        </div>
        <aside className="chart-side" ref={side} aria-label={t`The runs`}>
          {picked && dot ? (
            <PickedRun
              {...{ scenario, title, measure, dot }}
              row={picked.row}
              isSlowest={dot.seed === slowestOf(picked.row)}
            />
          ) : (
            <p className="muted">{t`Each dot is a run with another seed. Pick one to see what happened in it.`}</p>
          )}
          <footer>
            {answer && <AnswerLinks answer={answer} />}
            <pre className="code muted">{textAroundMeasure(scenario, measure)}</pre>
            <Progress sheet={sheet} runs={runs} />
            <div className="chart-buttons">
              <Button onClick={() => setEditing(true)}>{t`Edit the text`}</Button>
              <Button onClick={() => openDialog('share')}>{t`Save or share`}</Button>
            </div>
          </footer>
        </aside>
      </div>
      {isEditing && <ChartText scenario={scenario} onClose={() => setEditing(false)} />}
    </main>
  );
}

/** The lines of the script that lead to a dot's value. */
const SHOWN_LINES = 4;

function textAroundMeasure(scenario: Scenario, { name }: Measure): string {
  const lines = scenarioSourceText(scenario)
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  const end = 1 + lines.findLastIndex((line) => line.includes(verbatim`measure ${name}`));
  return ['…', ...lines.slice(Math.max(0, end - SHOWN_LINES), end)].join('\n');
}

function MeasureChoice({
  measures,
  sheet,
}: {
  readonly measures: readonly ChartMeasure[];
  readonly sheet: ChartSheet;
}) {
  return (
    <div className="chart-buttons">
      {measures.map((measure) => (
        <Button
          key={measure.name}
          className="small"
          aria-pressed={measure === shownMeasure(measures, sheet)}
          onClick={() => setSheet({ ...sheet, measure: measure.name })}
        >
          {measureLabel(measure)}
        </Button>
      ))}
    </div>
  );
}

/** "More runs" goes to the next of these numbers of runs for each row. */
const RUN_COUNTS = [200, 1000, 3000, MEASURE_LIMITS.seeds];

function Progress({ sheet, runs }: { readonly sheet: ChartSheet; readonly runs: number }) {
  const { rows, status, problem } = useStore(chartRuns.store);
  const done = countText(rows.reduce((sum, dots) => sum + dots.length, 0));
  const all = countText(rows.length * runs);
  const text = problem || (status === 'done' ? t`${done} runs in all` : t`${done} of ${all} runs`);
  useAnnouncement(status !== 'running' && text);
  const more = RUN_COUNTS.find((count) => count > runs);
  const { label, run } = {
    running: { label: t`Stop`, run: chartRuns.stop },
    stopped: { label: t`Continue`, run: chartRuns.resume },
    done: { label: t`More runs`, run: more === undefined ? undefined : () => setSheet({ ...sheet, runs: more }) },
  }[status];
  return (
    <div className="chart-progress">
      <p className="muted number" aria-busy={status === 'running'}>
        {text}
      </p>
      <Button
        aria-disabled={!run}
        title={run ? undefined : t`A row can have at most ${countText(MEASURE_LIMITS.seeds)} runs.`}
        onClick={run}
      >
        {label}
      </Button>
    </div>
  );
}
