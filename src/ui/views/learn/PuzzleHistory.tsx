// Lists a puzzle's moves so far, each with the decision that it caused. On correct Raft, some of them are impossible.
import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Event } from '../../../model/event.ts';
import type { CorrectReplay } from '../../../model/scenario/puzzleReview.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { decisionText, moveText, replayTitle } from '../../../wording/puzzle/puzzleTexts.ts';
import { announce, useAnnouncement } from '../../announcer/announce.ts';
import { selectShowsSolution } from '../../lessons/puzzleControl.ts';
import type { PuzzleWin } from '../../lessons/puzzleWin.ts';
import { selectEvents } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';

interface Row {
  readonly number: number;
  readonly move: string;
  readonly outcome: string;
  readonly look?: 'wrong' | 'impossible' | undefined;
}

const lookOf = (events: readonly Event[]): Row['look'] => (events.some(({ wrong }) => wrong) ? 'wrong' : undefined);

function ownRows(events: readonly Event[], start: number): Row[] {
  return events
    .filter(({ type, step }) => type === 'CommandPerformed' && step > start)
    .map(({ step }) => {
      const own = events.filter((event) => event.step === step);
      return { number: step - start, move: moveText(own), outcome: decisionText(own), look: lookOf(own) };
    });
}

function correctRows({ moves, correctFrom }: CorrectReplay): Row[] {
  return moves.map(({ own, correct }, i) => {
    const row = { number: i + 1, move: moveText(correct ?? own) };
    if (i < correctFrom) return { ...row, outcome: decisionText(own), look: lookOf(own) };
    if (correct) return { ...row, outcome: decisionText(correct) };
    const isOfMessage = own[0]?.type === 'CommandPerformed' && 'message' in own[0].command;
    const outcome = isOfMessage ? t`Impossible: there is no such message.` : t`This move is impossible now.`;
    return { ...row, outcome, look: 'impossible' };
  });
}

/** Says each move that is made or taken back. Another `script` is another puzzle. */
function useMoveAnnouncements(rows: readonly Row[], script: World['script']): void {
  const last = useRef({ rows, script });
  useEffect(() => {
    const known = last.current.script === script ? last.current.rows : rows;
    last.current = { rows, script };
    for (const { move, outcome } of rows.slice(known.length)) for (const text of [move, outcome]) announce(text);
    const [undone, another] = known.slice(rows.length);
    if (another && rows.length === 0) announce(t`All moves are undone.`);
    else if (undone) announce(t`Undone: ${undone.move}`);
  }, [rows, script]);
}

interface Props {
  readonly world: World;
  readonly win: PuzzleWin;
  readonly className: string;
  /** The page can have the list twice, and only one may speak. */
  readonly isAnnounced?: boolean;
}

export function PuzzleHistory({ world, win, className, isAnnounced }: Props): ReactNode {
  const events = usePage(selectEvents);
  const showsSolution = usePage(selectShowsSolution);
  const shownStep = useStore(win.correct ?? pageStore, ({ step }) => step);
  const replay = win.correct && win.review?.replay;
  const own = ownRows(events, world.director.stop?.step ?? 0);
  useMoveAnnouncements(isAnnounced ? own : [], world.script);
  const all = replay ? correctRows(replay) : own;
  const current = replay ? replay.moves.findIndex(({ step }) => step === shownStep) : all.length - 1;
  const rows = replay && !win.isExplained ? all.slice(0, current + 1) : all;
  const pausedAt = isAnnounced && replay && win.isPaused && !win.isExplained ? all[current] : undefined;
  useAnnouncement(pausedAt !== undefined && (pausedAt.outcome || pausedAt.move));
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: more rows let the list scroll further
  useEffect(() => {
    const row = list.current?.children[current];
    if (row instanceof HTMLElement) list.current?.scrollTo(0, row.offsetTop);
  }, [current, rows.length]);
  const ownTitle = showsSolution ? t`A solution` : t`Your moves`;
  const title = replay ? replayTitle(replay) : ownTitle;
  return (
    <section className={className}>
      <h3 className="heading">{title}</h3>
      {all.length === 0 && <p>{t`Nothing happens until you make a move.`}</p>}
      <ol ref={list} aria-label={title} tabIndex={rows.length > 0 ? 0 : undefined}>
        {rows.map(({ number, move, outcome, look }, i) => (
          <li key={number} data-look={look} data-current={i === current || undefined}>
            <span className="number">{number}</span>
            <span className="puzzle-move">{move}</span>
            {outcome && <span className="puzzle-outcome">{outcome}</span>}
          </li>
        ))}
      </ol>
    </section>
  );
}
