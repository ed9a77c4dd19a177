// The chart itself. It's a table, so a screen reader gets its figures, and the keyboard reaches their runs.
import { useMemo } from 'react';
import type { ChartSheet } from '../../../model/drawing/sheet.ts';
import type { Dot, DotName } from '../../../model/measure/measurement.ts';
import { type RankedRun, rowStatistics } from '../../../model/measure/statistics.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { simulationNotes } from '../../../wording/measure/measureText.ts';
import { plural, sentences } from '../../../wording/text/richText.ts';
import { useSize } from '../../browser/useSize.ts';
import { Ruler } from '../../figures/Ruler.tsx';
import { type ChartMeasure, chartInfo, measureLabel } from './chartInfo.ts';
import { axisMarks, type ChartAxis, chartAxis, rowHeadings, valueText } from './chartLayout.ts';
import { RowPlot } from './RowPlot.tsx';
import { rowNames, sharedSettingsText } from './settingsText.ts';
import './chart.css';

interface Props {
  readonly sheet: ChartSheet;
  readonly rows: readonly (readonly Dot[])[];
  readonly measure: ChartMeasure;
  readonly picked: DotName | null;
  readonly onPick: (dot: DotName) => void;
}

export function ChartFigure({ sheet, rows, measure, picked, onPick }: Props) {
  const { name, isTime } = measure;
  const { published: source, note } = useMemo(() => chartInfo(sheet), [sheet]);
  const published = source?.measure === name ? source : null;
  const { heading, labels } = rowHeadings(rowNames(sheet.scenario));
  const axis = useMemo(
    () =>
      chartAxis(
        [
          ...rows.flat().map(({ values }) => values[name] ?? null),
          ...(published?.values ?? []).filter((value) => value !== undefined),
        ],
        isTime,
      ),
    [rows, name, isTime, published],
  );
  const statistics = useMemo(() => rows.map((dots) => rowStatistics(dots, name)), [rows, name]);
  const title = measureLabel(measure);
  const columns = { median: t`median`, p95: '95 %', slowest: isTime ? t`slowest` : t`highest` };
  const hasBroken = rows.some((dots) => dots.some(({ broken }) => broken !== null));
  const longest = Math.max(...labels.flatMap((label) => label.split('  ')).map(({ length }) => length));
  return (
    <div className="chart-figure" style={{ '--rows': labels.length, '--label': longest }}>
      <table aria-label={t`${title} in each row`}>
        <thead>
          <tr>
            <th scope="col">{heading || <span className="unseen">{t`Setting`}</span>}</th>
            <th scope="col" className="chart-runs">{t`${title}, one dot for each run`}</th>
            {Object.values(columns).map((column) => (
              <th key={column} scope="col" className="chart-number">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {labels.map((label, row) => {
            const [dots = NO_DOTS, figures = null] = [rows[row], statistics[row]];
            const value = published?.values[row];
            const pick = (seed: number) => onPick({ row, seed });
            return (
              // biome-ignore lint/suspicious/noArrayIndexKey: two rows may have the same label
              <tr key={row}>
                <th scope="row">
                  <code>{label.split('  ').join('\n')}</code>
                  <RunCounts dots={dots} />
                </th>
                <td className="chart-runs">
                  <RowPlot
                    {...{ dots, axis }}
                    measure={name}
                    statistics={figures}
                    published={value}
                    picked={picked?.row === row ? picked.seed : null}
                    onPick={pick}
                  />
                </td>
                {(['median', 'p95', 'slowest'] as const).map((column) => (
                  <td key={column} className={`chart-number ${column}`}>
                    {figures && (
                      <RunButton run={figures[column]} isTime={isTime} column={columns[column]} onPick={pick} />
                    )}
                    {column === 'median' && value !== undefined && published?.statistic === 'median' && (
                      <small>{t`paper ${valueText(value, isTime)}`}</small>
                    )}
                    {column === 'median' && value !== undefined && published?.statistic === 'mean' && figures?.mean && (
                      <small>
                        {t`mean ${valueText(figures.mean, isTime)}`}
                        <br />
                        {t`source ${valueText(value, isTime)}`}
                      </small>
                    )}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
        <tfoot aria-hidden="true">
          <tr>
            <td className="chart-runs">
              <Axis axis={axis} />
            </td>
          </tr>
        </tfoot>
      </table>
      <ul className="chart-legend" aria-hidden="true">
        <Key look="chart-median" d="M7 1v12">
          {columns.median}
        </Key>
        <Key look="chart-p95" d="M7 1v12">
          {columns.p95}
        </Key>
        {published && (
          <Key look="chart-published" d="M7 3l5 8h-10z">
            {published.label}
          </Key>
        )}
        {axis.hasRings && (
          <Key
            look="chart-published"
            d="M4.5 7a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0"
          >{t`no value, counted as the slowest`}</Key>
        )}
        {hasBroken && <Key look="chart-broken" d="M4 4l6 6m0-6l-6 6">{t`unsafe: breaks a guarantee`}</Key>}
        {axis.isLog && <li>{t`logarithmic axis`}</li>}
      </ul>
      <p className="chart-notes">
        {sentences(sharedSettingsText(sheet.scenario), ...simulationNotes(sheet.scenario), note)}
      </p>
    </div>
  );
}

const NO_DOTS: readonly Dot[] = [];

function RunCounts({ dots }: { readonly dots: readonly Dot[] }) {
  const runs = countText(dots.length);
  const unfinished = dots.filter((dot) => dot.unfinished).length;
  const broken = dots.filter((dot) => dot.broken !== null).length;
  return (
    <>
      <small>{plural(dots.length, t`1 run`, t`${runs} runs`)}</small>
      {unfinished > 0 && <small>{t`${countText(unfinished)} unfinished`}</small>}
      {broken > 0 && <small className="chart-alarm">{t`${countText(broken)} unsafe`}</small>}
    </>
  );
}

function RunButton(props: {
  readonly run: RankedRun;
  readonly isTime: boolean;
  readonly column: string;
  readonly onPick: (seed: number) => void;
}) {
  const { run, isTime, column, onPick } = props;
  const text = run.value === null ? t`none [as a value]` : valueText(run.value, isTime);
  return (
    <button type="button" aria-label={t`${text}, ${column}: pick this run`} onClick={() => onPick(run.seed)}>
      {text}
    </button>
  );
}

function Axis({ axis }: { readonly axis: ChartAxis }) {
  const [room, { width }] = useSize<HTMLDivElement>();
  return (
    <div className="chart-axis" ref={room}>
      <Ruler marks={axisMarks(axis, width)} isCentred />
    </div>
  );
}

function Key({ look, d, children }: { readonly look: string; readonly d: string; readonly children: string }) {
  return (
    <li>
      <svg width={14} height={14} aria-hidden="true">
        <path className={look} d={d} />
      </svg>
      {children}
    </li>
  );
}
