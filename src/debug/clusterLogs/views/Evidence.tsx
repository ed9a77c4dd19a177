// Shows log lines as evidence: each message with its time, and on request the raw line among its neighbours.

import { useEffect, useRef, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { scrollIntoSight } from '../../../ui/browser/scrollIntoSight.ts';
import { TextButton } from '../../../ui/widgets/Button.tsx';
import { recordings } from '../../page/openRecording.ts';
import { logMessageText, memberNameLookup } from '../electionTexts.ts';
import type { LogExcerpt, LoggedCluster, LogLine } from '../report.ts';

const HALF_DAY_MS = 12 * 3_600_000;

/** Shortens a timestamp to its time of day, unless the logs are so long that the date matters. */
export function timeText({ status: { periods } }: LoggedCluster, timestamp: string): string {
  const isLong = (periods.at(-1)?.to.ms ?? 0) - (periods[0]?.from.ms ?? 0) > HALF_DAY_MS;
  return (isLong ? /^.*?\d\d:\d\d:\d\d/ : /\d\d:\d\d:\d\d/).exec(timestamp)?.[0] ?? timestamp;
}

export function Evidence({ cluster, lines }: { readonly cluster: LoggedCluster; readonly lines: readonly LogLine[] }) {
  return lines.map((line) => <Line key={`${line.line} ${line.file}`} cluster={cluster} shown={line} />);
}

function Line({ cluster, shown }: { readonly cluster: LoggedCluster; readonly shown: LogLine }) {
  const { file, line, member, text, time } = shown;
  const [excerpt, setExcerpt] = useState<LogExcerpt | null>(null);
  const item = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (excerpt) scrollIntoSight(item.current);
  }, [excerpt]);
  const toggle = async () =>
    setExcerpt(excerpt ? null : ((await recordings.logExcerpt(file, line)) ?? { first: line, lines: [text] }));
  return (
    <div ref={item} className="evidence">
      <p className="muted">
        {time !== null && <span title={time}>{timeText(cluster, time)}</span>}
        {member !== file && <span>{memberNameLookup(cluster)(member)}</span>}
        <TextButton
          title={t`Show the raw line, and the lines around it`}
          aria-expanded={excerpt !== null}
          onClick={toggle}
        >
          {t`${file}, line ${line}`}
        </TextButton>
      </p>
      <code className="evidence-message">{logMessageText(shown)}</code>
      {excerpt && (
        <div className="evidence-lines">
          {excerpt.lines
            .map((content, i) => ({ content, number: excerpt.first + i }))
            .map(({ content, number }) => (
              <code key={number} aria-current={number === line ? 'location' : undefined}>
                {content}
              </code>
            ))}
        </div>
      )}
    </div>
  );
}
