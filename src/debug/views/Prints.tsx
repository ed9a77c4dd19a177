// Shows what the recorded program has printed up to the moment shown, in a column for each server.

import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { printable } from '../../files/printable.ts';
import type { StepIndex } from '../../model/base/ids.ts';
import { t } from '../../translations/translate.ts';
import { session } from '../../ui/app/pageSession.ts';
import { selectStep } from '../../ui/store/selectors.ts';
import { usePage } from '../../ui/store/store.ts';
import { useThrottled } from '../../ui/store/throttle.ts';
import { TextButton } from '../../ui/widgets/Button.tsx';
import { secondsText } from '../../wording/text/richText.ts';
import { selectRecording } from '../page/debugState.ts';
import type { RecordingInfo } from '../recording/recording.ts';
import { addPrints, type LoadedPrints, nextPrintsToLoad, printTable } from './printTable.ts';
import './debug.css';

/** The rows shown at first, and added on each request. More rows than this would slow down playback. */
const PAGE_ROWS = 200;

export default function Prints() {
  const recording = usePage(selectRecording);
  const step = useThrottled('tab', selectStep);
  const [expanded, setExpanded] = useState({ step, rows: PAGE_ROWS });
  const rows = expanded.step === step ? expanded.rows : PAGE_ROWS;
  const loaded = usePrints(recording, step, rows);
  const shown = loaded && printTable(loaded, step, rows, recording?.servers ?? []);
  const table = useRef<HTMLTableElement>(null);
  /** The distance from the end of the list that earlier prints must not change. */
  const fromEnd = useRef(0);
  const [oldest, newest] = [shown?.prints[0], shown?.prints.at(-1)];
  // biome-ignore lint/correctness/useExhaustiveDependencies: these change the height of the list
  useLayoutEffect(() => {
    const panel = table.current?.parentElement;
    panel?.scrollTo({ top: panel.scrollHeight - (rows > PAGE_ROWS ? fromEnd.current : 0) });
  }, [oldest, newest, rows]);
  function showEarlier(): void {
    const panel = table.current?.parentElement;
    fromEnd.current = panel ? panel.scrollHeight - panel.scrollTop : 0;
    setExpanded({ step, rows: rows + PAGE_ROWS });
  }
  if (!shown || (!newest && shown.hasEarlier)) return null;
  if (!newest) {
    return (
      <p className="muted prints-empty">{t`No prints so far. What your code prints with fmt or log appears here, up to the moment shown.`}</p>
    );
  }
  const { columns, prints, hasEarlier } = shown;
  return (
    <table ref={table} className="prints">
      <thead>
        <tr>
          <th scope="col">{t`Time`}</th>
          {columns.map((node) => (
            <th key={node} scope="col">
              {node ?? t`Others`}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {hasEarlier && (
          <tr>
            <td colSpan={columns.length + 1} className="prints-earlier">
              <TextButton onClick={showEarlier}>{t`Show earlier prints`}</TextButton>
            </td>
          </tr>
        )}
        {prints.map(({ step: printedIn, n, at, node, text }) => (
          <tr key={`${printedIn} ${n}`}>
            <th scope="row">
              <TextButton onClick={() => void session.seek({ step: printedIn })}>{secondsText(at)}</TextButton>
            </th>
            {columns.map((column) => (
              <td key={column} translate="no">
                {column === node && text.split('\n').map(printable).join('\n')}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Loads one segment after the other, until the last `rows` prints up to `step` are there. */
function usePrints(recording: RecordingInfo | null, step: StepIndex, rows: number): LoadedPrints | null {
  const [known, setKnown] = useState<{ readonly of: RecordingInfo | null; readonly prints: LoadedPrints } | null>(null);
  const loaded = known?.of === recording ? known.prints : null;
  const after = nextPrintsToLoad(loaded, step, rows);
  useEffect(() => {
    if (after === null) return;
    let isWanted = true;
    void session.segmentAfter({ after: { step: after }, kinds: ['LinePrinted'] }).then((segment) => {
      if (isWanted && segment) setKnown({ of: recording, prints: addPrints(loaded, segment) });
    });
    return () => {
      isWanted = false;
    };
  }, [recording, loaded, after]);
  return loaded;
}
