// A searchable, sortable table of a MapReduce job's output. Only the visible rows are rendered.

import { Search } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { JobFileCounts } from '../../../model/jobs/jobFileCounts.ts';
import { countText } from '../../../translations/formats.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { count, joinWithCommas } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import {
  defaultSortOrder,
  filterAndSortRows,
  nextSortOrder,
  outputRows,
  type SortOrder,
  visibleRowRange,
} from './outputRows.ts';

/** At the default font size. */
const ROW_HEIGHT_PX = 24;

const COLUMNS: readonly { readonly by: SortOrder['by']; readonly label: Untranslated }[] = [
  { by: 'key', label: later`Key` },
  { by: 'value', label: later`Value` },
  { by: 'reduce', label: later`Reduce` },
];

function noOutputText({ outputs, outputsThere }: JobFileCounts): string {
  if (outputsThere === 0) return t`No output yet. It appears when the first reduce task is done.`;
  return outputsThere < outputs.length ? t`The files written so far are empty.` : t`The output is empty.`;
}

/** Shows the output that has been written so far. */
export function OutputTable({ files }: { readonly files: JobFileCounts }) {
  const reduces = files.outputs.length;
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState<SortOrder | null>(null);
  const rows = useMemo(() => outputRows(files.outputFiles), [files.outputFiles]);
  const order = chosen ?? defaultSortOrder(rows);
  const { by, down } = order;
  const found = useMemo(() => filterAndSortRows(rows, text, { by, down }), [rows, text, by, down]);
  const maxAmount = useMemo(() => found.reduce((max, { amount }) => Math.max(max, amount ?? 0), 0), [found]);
  const [scroll, size] = useSize<HTMLDivElement>();
  const [scrolled, setScrolled] = useState(0);
  const row = ROW_HEIGHT_PX * rootFontScale();
  const { from, to } = visibleRowRange(found.length, scrolled, size.height, row);
  // Margins stand in for the rows that aren't rendered. The table's header is sticky.
  const room = { '--row': `${row}px`, marginTop: from * row, marginBottom: (found.length - to) * row };
  const lines = count(found.length, 'line');
  const status = joinWithCommas(
    text === '' ? lines : t`${lines} of ${countText(rows.length)} [as lines found]`,
    files.outputsThere !== reduces && t`${files.outputsThere} of ${count(reduces, 'file')} written`,
  );
  useAnnouncement(text !== '' && status);
  return (
    <section className="job-part job-output" aria-label={t`Output`}>
      <div className="job-search">
        <label>
          <Search aria-hidden="true" />
          <input
            type="search"
            className="field"
            aria-label={t`Search the output`}
            placeholder={t`Search`}
            value={text}
            spellCheck={false}
            autoCapitalize="off"
            onChange={(change) => setText(change.target.value)}
          />
        </label>
        <p className="muted number">{status}</p>
      </div>
      <div
        className="job-rows"
        ref={scroll}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
        tabIndex={0}
        onScroll={({ currentTarget }) => setScrolled(Math.floor(currentTarget.scrollTop / row) * row)}
      >
        <table aria-rowcount={found.length + 1} style={room}>
          <thead>
            <tr aria-rowindex={1}>
              {COLUMNS.map((column) => (
                <th
                  key={column.by}
                  scope="col"
                  aria-sort={column.by === by ? (down ? 'descending' : 'ascending') : undefined}
                >
                  <button type="button" className="job-sort" onClick={() => setChosen(nextSortOrder(order, column.by))}>
                    {t(column.label)}
                    <span aria-hidden="true">{column.by === by ? (down ? ' ↓' : ' ↑') : ''}</span>
                  </button>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {found.slice(from, to).map(({ key, value, amount, reduce }, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a row is its place
              <tr key={from + i} aria-rowindex={from + i + 2}>
                <td className="code" title={key}>
                  {key}
                </td>
                <td className={amount === null ? 'code' : 'code number amount'} title={value}>
                  {amount === null ? null : (
                    <span className="job-amount" style={{ transform: `scaleX(${amount / Math.max(1, maxAmount)})` }} />
                  )}
                  {value}
                </td>
                <td className="number faint">{reduce}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {found.length === 0 && (
          <p className="empty">{rows.length > 0 ? t`No line matches your search.` : noOutputText(files)}</p>
        )}
      </div>
    </section>
  );
}
