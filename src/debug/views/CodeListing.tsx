// Shows the code that led to a problem. The user steps through its lines, and the run follows.

import { ArrowDown, ArrowLeft, ArrowUp } from 'lucide-react';
import { type ChangeEvent, Fragment, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { printable } from '../../files/printable.ts';
import { t } from '../../translations/translate.ts';
import { session } from '../../ui/app/pageSession.ts';
import { NO_CONTROL } from '../../ui/browser/keepFocus.ts';
import { scrollIntoSight } from '../../ui/browser/scrollIntoSight.ts';
import { Button } from '../../ui/widgets/Button.tsx';
import { richWith } from '../../ui/widgets/Rich.tsx';
import { plural } from '../../wording/text/richText.ts';
import {
  codeListing,
  codeOfWriter,
  type ListedCode,
  type ListedValue,
  type ListingLine,
  listedLocations,
  numberingText,
  type RecordedLine,
  type SourceFinder,
  withoutFirstLines,
} from '../codePaths/codeListing.ts';
import { LINE_CHANGED_TEXT, lineMovedText } from '../codePaths/locationText.ts';
import { addSourceFiles, findSourceLine, sourceFileStore } from '../page/sourceFiles.ts';
import type { FindingOrClue } from '../recording/recording.ts';
import type { SourceLocation } from '../recording/sourceLocation.ts';
import { exampleSources } from './example.ts';
import { newValues } from './newValues.ts';
import { useFoldedLines } from './useFoldedLines.ts';

/** A listing, and the user's place in it. */
interface Visit {
  readonly code: ListedCode;
  /** The position of the current line among the recorded lines. Null: the line at fault. */
  readonly position: number | null;
  /** The value whose last writer this listing shows. */
  readonly value?: string;
  /** True if the user has asked for the lines that don't fit. */
  readonly isUnfolded?: boolean;
}

/** With more rows than this, the lines are set closer, so that a whole path fits a window that is 720 px high. */
const MAX_ROOMY_ROWS = 17;

export function CodeListing({ problem }: { readonly problem: FindingOrClue }) {
  const [visits, setVisits] = useState<readonly Visit[]>([{ code: problem, position: null }]);
  const visit = visits.at(-1) as Visit;
  const find = useSourceFinder(problem);
  const sections = useMemo(() => codeListing(visit.code, find ?? (() => null)), [visit.code, find]);
  const recorded = sections.flatMap(({ lines }) => lines.flatMap((line) => line.recorded ?? []));
  // The line at fault is selected first. Only a path sets `isFault`. Without a path, that line is the first one.
  const fault = recorded.findIndex(({ isFault }) => isFault);
  const position = visit.position ?? Math.max(0, fault);
  const current = recorded[position];
  const missing = find && recorded.find(({ location }) => !find(location)?.line);

  function goTo(to: number, isUnfolded = visit.isUnfolded ?? false): void {
    const line = recorded[to];
    if (!line) return;
    setVisits(visits.with(-1, { ...visit, position: to, isUnfolded }));
    void session.seek({ step: line.step });
  }
  function goToWriter(from: RecordedLine, { text, writer }: ListedValue): void {
    if (!writer) return;
    const left = visits.with(-1, { ...visit, position: recorded.indexOf(from) });
    setVisits([...left, { code: codeOfWriter(writer), position: null, value: text }]);
    void session.seek({ step: writer.step });
    list.current?.focus();
  }
  function goBack(): void {
    const { code, position: at } = visits.at(-2) as Visit;
    const lines = codeListing(code, () => null).flatMap((section) => section.lines);
    setVisits(visits.slice(0, -1));
    void session.seek({ step: lines[at ?? 0]?.recorded?.step ?? problem.step });
    list.current?.focus();
  }

  useLineKeys((by) => goTo(position + by));
  const list = useRef<HTMLDivElement>(null);
  // A path keeps its end in view, because a missing statement often belongs after the line at fault.
  const folded = useFoldedLines(list, sections[0]?.isPath && !visit.isUnfolded ? position : 0, sections);
  // biome-ignore lint/correctness/useExhaustiveDependencies: these decide where the current line is
  useEffect(() => {
    // A path opens folded down to its current line. Scrolling to that line could push the sentences out of view.
    if (visit.position === null && visit.code.path) list.current?.scrollTo({ top: 0 });
    else scrollIntoSight(list.current?.querySelector('[aria-current]'));
  }, [visit, find]);
  function unfold(): void {
    goTo(0, true);
    list.current?.focus();
  }

  const numbering = numberingText(problem);
  const rows = sections.reduce((sum, { lines }) => sum + lines.length + 1, 0);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the listing scrolls, and takes the arrow keys */}
      <div ref={list} className={rows > MAX_ROOMY_ROWS ? 'listing close' : 'listing'} tabIndex={0}>
        {folded > 0 && (
          <button type="button" className="listing-link listing-fold" onClick={unfold}>
            {plural(folded, t`1 earlier line`, t`${folded} earlier lines`)}
          </button>
        )}
        {withoutFirstLines(sections, folded).map(({ title, meanwhile, lines }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a function can appear twice, and the order is fixed
          <div key={i} className={meanwhile === null ? 'listing-section' : 'listing-section meanwhile'}>
            {meanwhile && <p>{meanwhile}</p>}
            <h3>{title}</h3>
            {lines.map((line, k) => (
              <Line
                // biome-ignore lint/suspicious/noArrayIndexKey: a line can appear twice, and the order is fixed
                key={k}
                line={line}
                values={line.recorded === current ? (current?.values ?? []) : newValues(lines, k)}
                isCurrent={line.recorded === current}
                isAfterGap={line.number !== (lines[k - 1]?.number ?? line.number - 1) + 1}
                hasFile={Boolean(line.recorded && find?.(line.recorded.location))}
                onPick={(picked) => goTo(recorded.indexOf(picked))}
                onValue={goToWriter}
              />
            ))}
          </div>
        ))}
      </div>
      {numbering && <p className="muted">{numbering}</p>}
      {missing && <ChooseSource location={missing.location} />}
      <div className="listing-buttons">
        {recorded.length > 1 && (
          <>
            <Button className="small" aria-disabled={position === 0} onClick={() => goTo(position - 1)}>
              <ArrowUp aria-hidden /> {t`Previous line`}
            </Button>
            <Button
              className="small"
              aria-disabled={position === recorded.length - 1}
              onClick={() => goTo(position + 1)}
            >
              <ArrowDown aria-hidden /> {t`Next line`}
            </Button>
          </>
        )}
        {visit.value !== undefined && (
          <>
            <Button className="small" onClick={goBack}>
              <ArrowLeft aria-hidden /> {t`Back`}
            </Button>
            <span className="muted">{t`This is where ${visit.value} came from.`}</span>
          </>
        )}
      </div>
    </>
  );
}

/** Looks up the problem's lines in the user's source files. Returns null while they are being read. */
function useSourceFinder(problem: ListedCode): SourceFinder | null {
  const usersFiles = useStore(sourceFileStore);
  const files = exampleSources() ?? usersFiles;
  const locations = useMemo(() => [...new Set(listedLocations(problem))], [problem]);
  const [found, setFound] = useState<ReadonlyMap<SourceLocation, ReturnType<SourceFinder>> | null>(null);
  useEffect(() => {
    let isWanted = true;
    const entries = locations.map(async (location) => [location, await findSourceLine(files, location)] as const);
    void Promise.all(entries).then((all) => isWanted && setFound(new Map(all)));
    return () => {
      isWanted = false;
    };
  }, [files, locations]);
  return useMemo(() => found && ((location) => found.get(location) ?? null), [found]);
}

/** The up and down keys step through the lines, unless the focus is in another part of the page. */
function useLineKeys(move: (by: number) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
      const isHere = target instanceof Element && (target.matches(NO_CONTROL) || target.closest('.problem'));
      if (!isHere || altKey || ctrlKey || metaKey || shiftKey || (key !== 'ArrowUp' && key !== 'ArrowDown')) return;
      event.preventDefault();
      move(key === 'ArrowUp' ? -1 : 1);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [move]);
}

interface LineProps {
  readonly line: ListingLine;
  readonly values: readonly ListedValue[];
  readonly isCurrent: boolean;
  /** True if the lines above it didn't run, or were left out. */
  readonly isAfterGap: boolean;
  readonly hasFile: boolean;
  readonly onPick: (line: RecordedLine) => void;
  readonly onValue: (line: RecordedLine, value: ListedValue) => void;
}

function Line({ line, values, isCurrent, isAfterGap, hasFile, onPick, onValue }: LineProps) {
  const { number, text, recorded } = line;
  const kind = recorded ? (recorded.isDeciding ? ' deciding' : '') : ' context';
  const code = text === null && hasFile ? <i>{t(LINE_CHANGED_TEXT)}</i> : text;
  return (
    // biome-ignore lint/a11y: the keys and the two buttons do the same as a click on a line
    <div
      className={`listing-line${kind}${isAfterGap ? ' after-gap' : ''}`}
      data-line={number}
      aria-current={isCurrent ? 'step' : undefined}
      title={recorded && recorded.location.line !== number ? lineMovedText(number) : undefined}
      onClick={({ target }) => recorded && !(target instanceof HTMLButtonElement) && onPick(recorded)}
    >
      <code translate="no">{code}</code>
      {recorded && (
        <span className="listing-note">
          {recorded.note}
          {values.map((value, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the order is fixed
            <Fragment key={i}>
              {i > 0 ? ', ' : recorded.note && ': '}
              {value.writer ? (
                <button
                  type="button"
                  className="listing-link"
                  title={t`Go to the line that last wrote it`}
                  onClick={() => onValue(recorded, value)}
                >
                  {value.text}
                </button>
              ) : (
                <span>{value.text}</span>
              )}
            </Fragment>
          ))}
        </span>
      )}
    </div>
  );
}

function addChosenFiles({ target }: ChangeEvent<HTMLInputElement>): void {
  addSourceFiles([...(target.files ?? [])]);
  target.value = '';
}

function ChooseSource({ location }: { readonly location: SourceLocation }) {
  return (
    <p className="muted">{richWith({
      file: (words) => (
        <label className="listing-link">
          {words}
          <input type="file" className="unseen" multiple onChange={addChosenFiles} />
        </label>
      ),
      folder: (words) => (
        <label className="listing-link">
          {words}
          <input type="file" className="unseen" {...{ webkitdirectory: '' }} onChange={addChosenFiles} />
        </label>
      ),
    })`To see the code, drop or <file>choose ${printable(location.file)}</file> or <folder>your lab’s folder</folder>. It stays on your computer.`}</p>
  );
}
