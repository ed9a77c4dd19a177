// "Draw logs": the reader edits logs, and the page answers while they type.
import { ChevronRight, Plus, Undo2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { EMPTY_DRAWING, FIGURE_7_DRAWING, FIGURE_8_DRAWING } from '../../../content/drawings.ts';
import { DRAWING_LIMITS, type Drawing, type DrawnCell, drawingProblem } from '../../../model/drawing/drawing.ts';
import { serversOf } from '../../../model/world.ts';
import { printDrawingRows } from '../../../scenario/printDrawing.ts';
import { isPlainText, type Reading, readDrawing } from '../../../scenario/readDrawing.ts';
import { t } from '../../../translations/translate.ts';
import { answersLegend, refusalText } from '../../../wording/drawing/boardTexts.ts';
import { readingNotes } from '../../../wording/drawing/drawingError.ts';
import { selectGroupInFocus } from '../../store/groupInFocus.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { setSheet } from '../../store/view.ts';
import { CloseSheet } from '../../widgets/CloseSheet.tsx';
import { useKeptState } from '../../widgets/useKeptState.ts';
import { Answers, CandidacyRemark } from './Answers.tsx';
import { Board, BoardLegend } from './Board.tsx';
import { useCellInputs } from './CellInputs.tsx';
import { LastTermField, ServerControls } from './DrawControls.tsx';
import { addServer, changeServer, drawingOfServers } from './edits.ts';
import { Layout } from './Layout.tsx';
import { useReplay } from './Replay.tsx';
import { TextDialog } from './TextDialog.tsx';
import { useAnswers } from './useAnswers.ts';

/** A server, and one of its cells or null for the server itself. */
interface Picked {
  readonly server: number;
  readonly index: DrawnCell['index'] | null;
}

const selectRun = ({ world }: PageState) => world;

export function Draw({ drawing: latest }: { readonly drawing: Drawing }) {
  const { drawing, answers, error } = useAnswers(latest);
  const [undoStack, setUndoStack] = useState<readonly Drawing[]>([]);
  const [refusal, setRefusal] = useState<string | null>(null);
  /** How the drawing was read, if it is a pasted text. */
  const [reading, setReading] = useState<Reading>();
  const [picked, setPicked] = useState<Picked | null>(null);
  /** The open dialog. `server` is the row that its text was pasted into. */
  const [dialog, setDialog] = useState<{ text: string; server?: number | undefined } | null>(null);
  /** A text that the reader hasn't drawn yet, perhaps because of an error. The dialog shows it again, until the drawing changes. */
  const [unfinishedText, setUnfinishedText] = useKeptState<string>('drawing');
  const [replay, showReplay] = useReplay(drawing, { backLabel: t`Back to the drawing`, canPlayOn: true });
  const world = usePage(selectRun);
  const group = usePage(selectGroupInFocus);
  const running = world ? serversOf(world).filter((server) => server.group === (group ?? server.group)) : [];

  function change(next: Drawing, pasted?: Reading): boolean {
    const problem = drawingProblem(next);
    setRefusal(problem && refusalText(problem));
    if (problem) return false;
    setUndoStack([...undoStack, latest]);
    setUnfinishedText(null);
    setReading(pasted);
    if (pasted) setPicked(null);
    setSheet({ kind: 'draw', drawing: next });
    return true;
  }

  function undo(): void {
    const previous = undoStack.at(-1);
    if (!previous) return;
    setUndoStack(undoStack.slice(0, -1));
    setRefusal(null);
    setReading(undefined);
    setSheet({ kind: 'draw', drawing: previous });
  }

  /** One row that is pasted into a cell replaces only that log. */
  function draw(read: Reading, server: number | undefined): void {
    const [row, second] = read.drawing.servers;
    change(
      row && !second && server !== undefined ? changeServer(latest, server, { log: row.log }) : read.drawing,
      read,
    );
  }

  function paste(text: string, isInCell: boolean): void {
    const result = readDrawing(text);
    const server = isInCell ? picked?.server : undefined;
    if (result.ok && isPlainText(text)) draw(result, server);
    else {
      setDialog({ text, server });
      setUnfinishedText(text);
    }
  }

  useEffect(() => {
    if (replay) return;
    const isElsewhere = ({ target }: Event) => target instanceof Element && target.closest('dialog, .field') !== null;
    const onPaste = (event: ClipboardEvent) => {
      const pasted = event.clipboardData?.getData('text/plain') ?? '';
      if (isElsewhere(event) || pasted.trim() === '') return;
      event.preventDefault();
      paste(pasted, event.target instanceof HTMLInputElement);
    };
    const onKey = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.key !== 'z' || isElsewhere(event)) return;
      event.preventDefault();
      undo();
    };
    addEventListener('paste', onPaste);
    addEventListener('keydown', onKey);
    return () => {
      removeEventListener('paste', onPaste);
      removeEventListener('keydown', onKey);
    };
  });

  const controlOf = useCellInputs({ drawing: latest, onChange: change, onCursor: setPicked });
  const entryAt = (index: number, term: number | undefined) =>
    answers?.entries.find((one) => one.index === index && one.term === term);
  const pickedLog = picked && drawing.servers[picked.server]?.log;
  // After the last digit, the cursor is behind the log. The entry that was just typed stays the subject.
  const pickedIndex = Math.min(picked?.index ?? 0, pickedLog?.length ?? 0);
  const entry = entryAt(pickedIndex, pickedLog?.[pickedIndex - 1]);
  const candidate = picked?.index === null && picked.server < drawing.servers.length ? picked.server : null;
  const start = (label: string, next: Drawing) => (
    <button type="button" className="button small" onClick={() => change(next) && setPicked(null)}>
      {label}
    </button>
  );
  const { servers, entries, terms } = DRAWING_LIMITS;
  return (
    <>
      {replay}
      <Layout
        isHidden={replay !== null}
        title={t`Draw logs`}
        tools={
          <>
            <fieldset className="drawn-buttons" aria-label={t`Start from`}>
              <span className="muted drawn-wide" aria-hidden>{t`Start from`}</span>
              {start(t`Figure 7`, FIGURE_7_DRAWING)}
              {start(t`Figure 8`, FIGURE_8_DRAWING)}
              {running.length > 0 && start(t`The run`, drawingOfServers(running))}
              {start(t`Empty`, EMPTY_DRAWING)}
              <button
                type="button"
                className="button small"
                onClick={() => setDialog({ text: unfinishedText ?? printDrawingRows(latest) })}
              >
                {t`Text…`}
              </button>
            </fieldset>
            <button
              type="button"
              className="button small bare icon"
              aria-label={t`Undo the last change`}
              title={t`Undo the last change`}
              aria-disabled={undoStack.length === 0}
              onClick={undo}
            >
              <Undo2 aria-hidden />
            </button>
            {!replay && <CloseSheet />}
          </>
        }
        board={
          <Board
            drawing={drawing}
            selected={candidate}
            nameExtra={3.75}
            controlOf={controlOf}
            lookOf={({ server, index }, term) => {
              const one = entryAt(index, term);
              const isWrong = answers?.impossible?.cells.some((cell) => cell.server === server && cell.index === index);
              const isCompared = candidate !== null && index === drawing.servers[server]?.log?.length;
              return {
                fate: one?.textbookFate ?? 'unknown',
                hasStar: one?.fate !== one?.textbookFate,
                ring: isWrong ? 'alarm' : (isCompared || (one !== undefined && one === entry)) && 'focus',
              };
            }}
            nameOf={(server) => <ServerControls drawing={latest} server={server} onChange={change} />}
            remarkOf={(server) => {
              const candidacy = answers?.candidacies[server];
              return (
                candidacy && (
                  <button
                    type="button"
                    className="line-button"
                    aria-pressed={server === candidate}
                    onClick={() => setPicked(server === candidate ? null : { server, index: null })}
                  >
                    <CandidacyRemark drawing={drawing} candidacy={candidacy} />
                    <ChevronRight aria-hidden />
                  </button>
                )
              );
            }}
          />
        }
        foot={
          <>
            <button type="button" className="button small" onClick={() => change(addServer(latest))}>
              <Plus aria-hidden /> {t`Add a server`}
            </button>
            <LastTermField drawing={latest} onChange={change} />
            {answers && <BoardLegend items={answersLegend(answers)} />}
            <p className={refusal ? 'drawn-note drawn-refusal' : 'drawn-note'} role="status">
              {refusal ??
                t`Type a term into a cell, or paste rows. Up to ${servers} servers, ${entries} entries and ${terms} different terms.`}
            </p>
          </>
        }
      >
        {answers ? (
          <Answers
            drawing={drawing}
            answers={answers}
            notes={reading ? readingNotes(reading) : []}
            server={candidate}
            entry={entry}
            onReplay={showReplay}
            onChange={change}
          />
        ) : (
          <p className="drawn-answer muted">{error ?? t`One moment…`}</p>
        )}
      </Layout>
      {dialog && (
        <TextDialog
          initialText={dialog.text}
          onDraw={(read) => draw(read, dialog.server)}
          onEdit={setUnfinishedText}
          onClose={() => setDialog(null)}
        />
      )}
    </>
  );
}
