// The axis of time: a lane for each member that led, and one for the times without a leader.
import type { CSSProperties, KeyboardEvent } from 'react';
import { groupBy } from '../../../model/base/groupBy.ts';
import { t } from '../../../translations/translate.ts';
import { termBackgroundColor, termColor } from '../../../ui/theme/termColor.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import { memberNameLookup } from '../electionTexts.ts';
import type { LoggedCluster } from '../report.ts';
import { type AxisSpan, axisSpans, longDurationText } from './axisSpans.ts';
import { timeText } from './Evidence.tsx';

interface Props {
  readonly cluster: LoggedCluster;
  /** The index of the open election. */
  readonly chosen: number | null;
  readonly choose: (election: number) => void;
}

export function TimeAxis({ cluster, chosen, choose }: Props) {
  const spans = axisSpans(cluster);
  const [from, to] = [cluster.status.periods[0]?.from, cluster.status.periods.at(-1)?.to];
  if (spans.length === 0 || !from || !to) return null;
  const nameOf = memberNameLookup(cluster);
  const leaderless = spans.filter(({ period }) => period.leadership === 'none');
  const led = groupBy(
    spans.filter((span) => span.period.leadership === 'leader'),
    ({ period }) => period.leader,
  );
  const lanes = [
    ...[...led]
      .map(([id, own]) => ({ key: `leader ${id}`, name: id === null ? t`a leader` : nameOf(id), own }))
      .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
    ...(leaderless.length > 0 ? [{ key: 'none', name: t`No leader`, own: leaderless }] : []),
  ];
  const lost = longDurationText(leaderless.reduce((sum, { ms }) => sum + ms, 0));
  // The axis is one stop for Tab. The arrow keys go from one election to the next.
  const pickable = spans.filter(({ election }) => election !== null);
  const tabStop = pickable.findLast(({ election }) => election === chosen) ?? pickable.at(-1);
  return (
    <figure className="time-axis">
      <figcaption>
        <h3>{t`Who led when`}</h3>
        {leaderless.length > 0 && <span className="muted">{t`Members missed a leader for ${lost} in all`}</span>}
      </figcaption>
      <div className="time-lanes" role="toolbar" aria-label={t`Who led when`} onKeyDown={moveFocus}>
        {lanes.map(({ key, name, own }) => (
          <div key={key} className="time-lane">
            <span title={name}>{name}</span>
            <div>
              {own.map((span) => (
                <Span
                  key={span.start}
                  {...{ cluster, span, name, chosen, choose }}
                  order={spans.indexOf(span)}
                  isTabStop={span === tabStop}
                />
              ))}
            </div>
          </div>
        ))}
        <p className="time-ends muted">
          <span>{timeText(cluster, from.text)}</span>
          <span>{timeText(cluster, to.text)}</span>
        </p>
      </div>
    </figure>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
  if (step === 0) return;
  event.preventDefault();
  const buttons = [...event.currentTarget.querySelectorAll('button')].sort(
    (a, b) => Number(a.dataset.order) - Number(b.dataset.order),
  );
  buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus();
}

interface SpanProps extends Props {
  readonly span: AxisSpan;
  readonly name: string;
  /** Its place in time among all spans. */
  readonly order: number;
  readonly isTabStop: boolean;
}

function Span({
  span: { period, ms, start, length, election },
  name,
  order,
  isTabStop,
  cluster,
  chosen,
  choose,
}: SpanProps) {
  const { leadership, term, from } = period;
  const termText = term === null ? null : t`term ${term}`;
  // A period without length only marks a win. The logs don't show how long that leader led.
  const label = joinWithCommas(name, termText, timeText(cluster, from.text), ms > 0 && longDurationText(ms));
  const look = {
    className: `time-span ${leadership}`,
    title: label,
    style: {
      '--start': `${100 * start}%`,
      '--length': `${100 * length}%`,
      '--ink': termColor(term ?? 0),
      '--ground': termBackgroundColor(term ?? 0),
    } as CSSProperties,
    children:
      leadership === 'none' ? (
        <span className="long">{longDurationText(ms)}</span>
      ) : (
        <>
          <span className="long">{termText}</span>
          <span className="short">{term}</span>
        </>
      ),
  };
  if (election === null) return <div role="img" aria-label={label} {...look} />;
  return (
    <button
      type="button"
      aria-label={label}
      aria-pressed={election === chosen}
      tabIndex={isTabStop ? 0 : -1}
      data-order={order}
      onClick={() => choose(election)}
      {...look}
    />
  );
}
