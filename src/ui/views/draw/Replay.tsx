// Plays a replay on the board, one caption at a time. Every picture is a moment of a run of the engine.

import { ArrowLeft, ArrowRight, ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { ReplayGoal } from '../../../model/drawing/answers.ts';
import { compareLogs, type Drawing } from '../../../model/drawing/drawing.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import type { ServerNode } from '../../../model/world.ts';
import { parse } from '../../../scenario/parse.ts';
import { t } from '../../../translations/translate.ts';
import { comparisonText } from '../../../wording/drawing/impossible.ts';
import { replayTitle } from '../../../wording/drawing/replayCaptions.ts';
import { playReplay } from '../../app/openSheet.ts';
import { prefersReducedMotion } from '../../browser/useMedia.ts';
import { createSession } from '../../session/session.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { createPageStore } from '../../store/store.ts';
import { askForReplay, plannerConnection } from '../../workers/planner.ts';
import { Board, BoardLegend } from './Board.tsx';
import { drawingOfServers } from './edits.ts';
import { Layout } from './Layout.tsx';
import { explainRestarts, framesWithNames, type ReplayFrame, replayFrames, withNames } from './replayFrames.ts';
import { scrollInColumn } from './scrollInColumn.ts';

/** The time to read a caption, in wall ms. */
const FRAME_MS = 2800;

/** The room below the current caption, in which the next one begins. */
const NEXT_CAPTION_PX = 96;

/** Replays run beside the page's own run, which stays as it is. */
const replaySession = createSession({ store: createPageStore(), remote: plannerConnection });

/** Replays share the session, so each waits for the one before. */
let lastLoad: Promise<unknown> = Promise.resolve();

interface LoadedReplay {
  readonly scenario: Scenario;
  readonly frames: readonly ReplayFrame[];
}

const isPast = ({ kind }: ReplayGoal) => kind === 'history' || kind === 'committed';

/** A string result is an error message. A replay of the future begins at the drawn logs. */
async function loadReplay(drawing: Drawing, goal: ReplayGoal): Promise<LoadedReplay | string> {
  const replay = await askForReplay(drawing, goal);
  if (typeof replay === 'string') return replay;
  const parsed = replay && parse(replay.text);
  if (!replay || !parsed?.ok) return t`There is no replay of this. Fill in the unknown logs, and try again.`;
  const frames = await replayFrames(replaySession, parsed.scenario, replay.drawnAtStep, isPast(goal));
  if (frames.length === 0) return t`The engine couldn’t load its scenario. Reload the page to try again.`;
  return { scenario: parsed.scenario, frames: explainRestarts(framesWithNames(frames, drawing), drawing) };
}

interface ReplayOptions {
  readonly backLabel: string;
  /** Offers to go on in Play. */
  readonly canPlayOn?: boolean;
}

/** Returns the open replay or null, and a function that opens one. After a replay, the focus returns to its button. */
export function useReplay(
  drawing: Drawing | undefined,
  options: ReplayOptions,
): [ReactNode, (goal: ReplayGoal) => void] {
  const [open, setOpen] = useState<{ readonly drawing: Drawing; readonly goal: ReplayGoal } | null>(null);
  const opener = useRef<Element | null>(null);
  const isOpen = open !== null && open.drawing === drawing;
  useEffect(() => {
    if (!isOpen && opener.current instanceof HTMLElement) opener.current.focus();
  }, [isOpen]);
  const show = (goal: ReplayGoal) => {
    opener.current = document.activeElement;
    if (drawing) setOpen({ drawing, goal });
  };
  const replay = isOpen ? <Replay {...open} {...options} onClose={() => setOpen(null)} /> : null;
  return [replay, show];
}

interface Props extends ReplayOptions {
  readonly drawing: Drawing;
  readonly goal: ReplayGoal;
  readonly onClose: () => void;
}

function Replay({ drawing, goal, backLabel, canPlayOn, onClose }: Props) {
  const [loaded, setLoaded] = useState<LoadedReplay | string | null>(null);
  // The reader has just seen the drawn logs, so a future begins with the caption after them.
  const [position, setPosition] = useState(isPast(goal) ? 0 : 1);
  const [wantsToPlay, setWantsToPlay] = useState(!prefersReducedMotion());
  const replay = typeof loaded === 'string' ? null : loaded;
  const frames = replay?.frames ?? [];
  const frame = frames[position];
  const hasCommits = frames.some(({ servers }) => servers.some(({ raft }) => raft.commitIndex > 0));
  const isAtEnd = position >= frames.length - 1;
  const isPlaying = wantsToPlay && !isAtEnd;
  const back = useRef<HTMLButtonElement>(null);
  const current = useRef<HTMLLIElement>(null);
  const goTo = (next: number) => {
    setWantsToPlay(false);
    setPosition(Math.max(0, Math.min(next, frames.length - 1)));
  };
  useEffect(() => {
    back.current?.focus();
    lastLoad = lastLoad.then(() => loadReplay(drawing, goal)).then(setLoaded);
  }, [drawing, goal]);
  useEffect(() => {
    scrollInColumn(current.current, NEXT_CAPTION_PX);
    if (!isPlaying) return;
    const timer = setTimeout(() => setPosition(position + 1), FRAME_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, position]);
  useEffect(() => {
    const onKey = ({ key, target }: KeyboardEvent) => {
      if (target instanceof Element && target.closest('dialog, [role=menu]')) return;
      if (key === 'Escape') onClose();
      if (key === 'ArrowLeft' || key === 'ArrowRight') goTo(position + (key === 'ArrowLeft' ? -1 : 1));
    };
    // After a click, the page's own shortcuts stop arrow keys in the capture phase.
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  });
  const iconButton = (label: string, icon: ReactNode, isDisabled: boolean, onClick: () => void) => (
    <button
      type="button"
      className="button icon"
      aria-label={label}
      title={label}
      aria-disabled={isDisabled}
      onClick={onClick}
    >
      {icon}
    </button>
  );
  const togglePlay = () => {
    if (isAtEnd) setPosition(0);
    setWantsToPlay(!isPlaying);
  };
  return (
    <Layout
      title={withNames(replayTitle(goal), drawing)}
      tools={
        <button ref={back} type="button" className="button" aria-label={backLabel} title={backLabel} onClick={onClose}>
          <ArrowLeft aria-hidden /> <span className="drawn-back">{backLabel}</span>
        </button>
      }
      board={frame && <FrameBoard drawing={drawing} frames={frames} position={position} goal={goal} />}
      foot={hasCommits && <BoardLegend items={[['safe', t`the server knows that it’s committed`]]} />}
      buttons={
        <>
          {iconButton(t`Previous caption`, <ChevronLeft aria-hidden />, position === 0, () => goTo(position - 1))}
          {iconButton(
            isPlaying ? t`Pause` : t`Play`,
            isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />,
            !frame,
            togglePlay,
          )}
          {iconButton(t`Next caption`, <ChevronRight aria-hidden />, isAtEnd, () => goTo(position + 1))}
          {canPlayOn && !isEmbedded && replay && frame && (
            <button
              type="button"
              className={isAtEnd ? 'button solid at-end' : 'button at-end'}
              onClick={() => void playReplay(replay.scenario, frame.step)}
            >
              {t`Go on playing`} <ArrowRight aria-hidden />
            </button>
          )}
        </>
      }
    >
      <p className={frame ? 'unseen' : 'drawn-answer'} role="status">
        {frame?.caption ?? (typeof loaded === 'string' ? loaded : t`One moment…`)}
      </p>
      <ol className="drawn-captions">
        {frames.map(({ caption, step }, i) => (
          <li key={step} ref={i === position ? current : null} aria-current={i === position ? 'step' : undefined}>
            <button type="button" className="line-button" tabIndex={-1} onClick={() => goTo(i)}>
              {caption}
            </button>
          </li>
        ))}
      </ol>
    </Layout>
  );
}

/** The logs of one frame. The entries that are new since the frame before have a ring. */
function FrameBoard(props: {
  readonly drawing: Drawing;
  readonly frames: readonly ReplayFrame[];
  readonly position: number;
  readonly goal: ReplayGoal;
}) {
  const { drawing, frames, position, goal } = props;
  const servers = frames[position]?.servers ?? [];
  const before = drawingOfServers(frames[position - 1]?.servers ?? servers);
  return (
    <Board
      drawing={{
        term: null,
        servers: drawingOfServers(servers).servers.map((one, i) => ({
          ...one,
          name: drawing.servers[i]?.name ?? null,
        })),
      }}
      goal={isPast(goal) ? drawing : undefined}
      nameExtra={3.75}
      minColumns={1 + Math.max(...frames.flatMap((one) => one.servers.map(({ raft }) => raft.log.entries.size)))}
      selected={
        goal.kind === 'election'
          ? goal.server
          : servers.findIndex(({ health, raft }) => health === 'up' && raft.role.kind === 'leader')
      }
      lookOf={({ server, index }, term) => ({
        fate: index <= (servers[server]?.raft.commitIndex ?? 0) ? 'safe' : 'open',
        ring: before.servers[server]?.log?.[index - 1] !== term && 'focus',
      })}
      remarkOf={(server) =>
        (goal.kind === 'election' && position === frames.length - 1 && refusal(drawing, server, goal.server)) ||
        (servers[server] && <Role drawing={drawing} server={servers[server]} servers={servers} />)
      }
    />
  );
}

/** Says why a voter refuses the candidate. Returns null if it doesn't. */
function refusal({ servers }: Drawing, voter: number, candidate: number): ReactNode {
  const [log, own] = [servers[voter]?.log, servers[candidate]?.log];
  if (!log || !own || servers[voter]?.isDown || compareLogs(log, own) <= 0) return null;
  return (
    <span className="drawn-result">
      <b>{t`refused its vote`}</b> <small>{comparisonText(log, own)}</small>
    </span>
  );
}

function Role(props: {
  readonly drawing: Drawing;
  readonly server: ServerNode;
  readonly servers: readonly ServerNode[];
}) {
  const { drawing, server, servers } = props;
  const { role, currentTerm: term, votedFor: candidate } = server.raft;
  const hasVotedForRunner = servers.some(
    ({ id, raft }) => id === candidate && raft.currentTerm === term && raft.role.kind !== 'follower',
  );
  if (server.health === 'down') return <span className="drawn-result">{t`is down`}</span>;
  if (role.kind === 'follower') {
    return (
      candidate &&
      hasVotedForRunner && <span className="drawn-result">{withNames(t`voted for ${candidate}`, drawing)}</span>
    );
  }
  return (
    <span className="drawn-result wins">
      <b>{role.kind === 'leader' ? t`leader of term ${term}` : t`candidate in term ${term}`}</b>
    </span>
  );
}
