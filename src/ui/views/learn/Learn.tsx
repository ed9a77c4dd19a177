// The Learn area: one sentence at a time beside the cluster, at the reader's pace.

import { ArrowLeft, ArrowRight, Check, ChevronDown, Pause, X } from 'lucide-react';
import { type CSSProperties, lazy, Suspense, useEffect, useLayoutEffect } from 'react';
import { countStops, isGoalOpen, type Stop } from '../../../model/director.ts';
import type { Choice } from '../../../model/scenario.ts';
import { hasCuts, serversOf, type World } from '../../../model/world.ts';
import { unitsKept } from '../../../wording/amounts.ts';
import { scriptCaption, situation } from '../../../wording/caption.ts';
import { vainTimeout } from '../../../wording/vainTimeout.ts';
import { Figure2, Inspector, Logs, loadScenarioMenu, ScenarioMenu, Slot, Stage } from '../../LazyViews.tsx';
import { forwardLabel, isBetweenStops, type LessonState, lessonState, type Phase } from '../../lessons/lesson.ts';
import {
  answer,
  goBack,
  goForward,
  goForwardOrPause,
  returnToScenario,
  selectHelp,
  showStop,
} from '../../lessons/lessonControl.ts';
import { goalReachedOwnWay } from '../../lessons/ownWay.ts';
import { session } from '../../session/pageSession.ts';
import { noteProgress } from '../../store/progress.ts';
import {
  selectIsPresenting,
  selectLastTry,
  selectMilestones,
  selectPlaying,
  selectPreset,
  selectScenario,
  selectSelection,
  selectTab,
  selectUserCommands,
  selectWorld,
} from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openTab, present } from '../../store/view.ts';
import { Explained } from '../../widgets/Explained.tsx';
import { focusMover } from '../../widgets/focusMover.ts';
import { LazyMenu } from '../../widgets/LazyMenu.tsx';
import { Sentences, sentencesOf, showWhole } from '../../widgets/Sentences.tsx';
import { useNewInSight } from '../../widgets/useNewInSight.ts';
import { useSize } from '../../widgets/useSize.ts';
import './learn.css';

export default function Learn() {
  const world = usePage(selectWorld);
  const selection = usePage(selectSelection);
  const servers = world ? serversOf(world) : [];
  const hasEntries = servers.some(({ raft: { log } }) => log.base + log.entries.size > 0);
  const hasFigure2 = usePage(selectTab) === 'figure2';
  return (
    <main className="page-main learn">
      <div className="learn-grid" style={{ '--servers': servers.length } as CSSProperties}>
        <section className="lesson" aria-label="Lesson">
          <Header />
          {world && <Lesson world={world} />}
          {selection && (
            <div className="lesson-selected">
              <Slot name="What is selected" view={Inspector} />
            </div>
          )}
        </section>
        <Slot name="The cluster" view={Stage} />
        {hasFigure2 ? (
          <div className="learn-rules">
            <h3>
              The rules: Figure 2 of the Raft paper
              <button
                type="button"
                className="button bare small icon"
                aria-label="Close"
                onClick={() => openTab('logs')}
              >
                <X aria-hidden />
              </button>
            </h3>
            <Slot name="Figure 2" view={Figure2} />
          </div>
        ) : (
          hasEntries && (
            <div className="learn-logs">
              <Slot name="The logs" view={Logs} />
            </div>
          )
        )}
      </div>
    </main>
  );
}

const loadChapters = () => import('./Chapters.tsx');
const Chapters = lazy(loadChapters);

/** The title of the lesson, or of the scenario that's presented, and the way to all others. */
function Header() {
  const { title, script } = usePage(selectScenario);
  const isPresenting = usePage(selectIsPresenting);
  const isScenario = isPresenting && countStops(script) === 0;
  const look = (
    <>
      <span>{isScenario ? 'Scenarios' : 'Lessons'}</span> <ChevronDown aria-hidden />
    </>
  );
  const [menu, load] = isScenario ? [ScenarioMenu, loadScenarioMenu] : [Chapters, loadChapters];
  return (
    <header className="lesson-header">
      <h2 className="lesson-title">{title}</h2>
      <LazyMenu key={`${isScenario}`} menu={menu} load={load} className="button bare lesson-list" look={look} />
      {isPresenting && (
        <button
          type="button"
          className="button bare icon"
          aria-label="Leave the presentation"
          title="Leave the presentation  Esc"
          onClick={() => present(false)}
        >
          <X aria-hidden />
        </button>
      )}
    </header>
  );
}

const Happened = lazy(() => import('./Happened.tsx'));

/** What leads to a goal usually does so within this time, in virtual ms. Until then, the page doesn't suggest starting again. */
const PATIENCE = 600;

function Lesson({ world }: { readonly world: World }) {
  const { script, title } = usePage(selectScenario);
  const playing = usePage(selectPlaying);
  const state = lessonState(world, countStops(script));
  const { phase, stop } = state;
  const lesson = usePage(selectPreset);
  const number = stop?.number ?? 0;
  useEffect(() => {
    if (lesson !== null && number > 0) noteProgress(lesson, number, state.isOver);
  }, [lesson, number, state.isOver]);
  // After a key, the server that was clicked last would get a ring, as if the next text were about it.
  useEffect(() => {
    const focused = document.activeElement;
    if (playing && focusMover() === 'pointer' && focused instanceof SVGElement) focused.blur();
  }, [playing]);
  const lastTry = usePage(selectLastTry);
  const { choice: picked, hints } = usePage(selectHelp);
  const isOwnWay = usePage((page) => phase === 'reached' && !playing && goalReachedOwnWay(page) !== null);
  const isLive = phase === 'free' || phase === 'left';
  // What was said at the last stop is over as soon as the run goes on.
  const isPast = playing && (phase === 'read' || phase === 'answered' || phase === 'reached');
  const isBetween = !playing && isBetweenStops(state, world);
  const isOfPage = isBetween || phase === 'left' || (phase === 'free' && scriptCaption(world) === null);
  const seen = isOfPage ? situation(world, world.now) : null;
  const vain = vainTimeout(world, usePage(selectMilestones), world.now);
  const tries = usePage(selectUserCommands).filter(({ tick }) => tick >= (stop?.at ?? 0) && tick <= world.now).length;
  // The reader has done more than the goal needs, needs help, or what leads to it would have worked by now.
  const isAstray =
    lastTry !== undefined &&
    (world.now > lastTry.tick + PATIENCE ||
      (hints > 0 && !playing) ||
      (stop?.action.do === 'goal' && tries > stop.action.solution.length));
  return (
    <>
      <div className="lesson-body more-below">
        {/* Always there, so that the text keeps its place. */}
        <p className="lesson-kind">
          {phase === 'free' && seen && !state.isOver ? (
            <Suspense fallback={null}>{playing ? '\u00a0' : <Happened />}</Suspense>
          ) : (
            kindOf(isBetween ? { ...state, phase: 'left' } : state, playing, picked)
          )}
        </p>
        {/* Announced once for each stop: only then does the text change. */}
        <p className={`lesson-text${isPast ? ' past' : ''}`} aria-live={isLive ? 'off' : 'polite'}>
          <Explained text={seen ? seen.title : textAt(world, state, title)} />
        </p>
        {stop?.action.do === 'question' && phase !== 'left' && !isPast && (
          <Choices stop={stop} choices={stop.action.choices} />
        )}
        {stop?.action.do === 'goal' && phase === 'act' && <Hints hints={stop.action.hints} />}
        {phase === 'act' && lastTry && stop && world.step > stop.step && (
          <p className="lesson-note">
            {situation(world, world.now).title}{' '}
            {isAstray && (
              <>
                The task isn’t done yet. You can go on, or take back what you’ve tried:{' '}
                <button type="button" className="text-button" onClick={() => void session.seek({ step: stop.step })}>
                  Start again
                </button>
              </>
            )}
          </p>
        )}
        {isOwnWay && (
          <p className="lesson-note">When you continue, the lesson uses its own solution, so the picture may change.</p>
        )}
        {seen && <Detail text={vain || (playing ? (sentencesOf(seen.detail)[0] ?? '') : seen.detail)} />}
        {phase === 'left' && (
          <p className="lesson-note lesson-left">This is your own run now. The lesson waits where you left it.</p>
        )}
      </div>
      <Controls state={state} world={world} />
    </>
  );
}

/** Where the reader may act, a network that is cut can be repaired with one click. */
function Repair({ world }: { readonly world: World }) {
  const mayAct = isGoalOpen(world.director) || world.director.handStep !== null;
  if (!mayAct || !hasCuts(world)) return null;
  return (
    <button type="button" className="button small lesson-repair" onClick={() => void session.perform({ type: 'heal' })}>
      Repair the network
    </button>
  );
}

/** After the user's own commands, a presented scenario has no more captions. This is the way back to them. */
function BackToScenario({ world: { director, script } }: { readonly world: World }) {
  const canUndo = usePage((page) => page.canUndo);
  if (director.handStep === null || !canUndo || !script.some(({ action }) => action.do === 'note')) return null;
  return (
    <button type="button" className="button small lesson-repair" onClick={() => void returnToScenario()}>
      Back to the scenario
    </button>
  );
}

function kindOf({ phase, isOver, stop }: LessonState, playing: boolean, picked: number | null): string {
  if (phase === 'free') return isOver ? 'The end of the scenario' : '';
  // On a small screen, the reader's own choice may be out of sight.
  if (phase === 'answered' && !playing && picked !== null) return picked === stop?.right ? 'Right!' : 'Not quite';
  return playing && phase !== 'left' && phase !== 'act' ? 'Watch the picture' : KINDS[phase];
}

/** What is asked of the reader. */
const KINDS: Readonly<Record<Exclude<Phase, 'free'>, string>> = {
  intro: '',
  read: '',
  ask: 'What do you think?',
  answered: 'The answer',
  act: 'Your turn',
  reached: 'Done!',
  left: 'What you see',
};

/** What else the page says of a situation, as far as there is room. */
function Detail({ text }: { readonly text: string }) {
  const [room, { width, height }] = useSize<HTMLParagraphElement>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text and the room decide how much can be seen
  useLayoutEffect(() => {
    if (room.current) showWhole(room.current, 0);
  }, [room, text, width, height]);
  return (
    <p className="lesson-note lesson-detail" ref={room}>
      <Sentences text={unitsKept(text)} />
    </p>
  );
}

/** The sentence of the lesson: a question stays until it's answered, everything else gives way to the newest caption. */
function textAt(world: World, { phase, stop }: LessonState, title: string): string {
  if (phase === 'free') return scriptCaption(world) ?? title;
  if (stop?.action.do === 'question') return stop.action.text;
  return world.director.caption ?? title;
}

/** The choices of a question. Once the run has shown the answer, the right one and the reader's own say why. */
function Choices({ stop, choices }: { readonly stop: Stop; readonly choices: readonly Choice[] }) {
  const { choice: picked } = usePage(selectHelp);
  const { right } = stop;
  const reason = useNewInSight<HTMLLIElement>(right);
  return (
    <ul className="lesson-choices" aria-label="Answers">
      {choices.map(({ text, because }, i) => {
        const isRight = i === right;
        const isPicked = i === picked;
        const verdict = right === null ? null : isRight ? 'right' : isPicked ? 'wrong' : 'other';
        return (
          <li key={text} ref={isRight ? reason : undefined}>
            <button
              type="button"
              className={`lesson-choice ${verdict ?? ''}`}
              aria-pressed={isPicked}
              disabled={right !== null}
              onClick={() => answer(i)}
            >
              {verdict === 'right' && <Check aria-label="Right" />}
              {verdict === 'wrong' && <X aria-label="Not quite" />}
              <span>{text}</span>
            </button>
            {(verdict === 'right' || (verdict === 'wrong' && because !== choices[right ?? i]?.because)) && (
              <p className="lesson-because">
                <Explained text={because} />
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** The hints that the reader has asked for. */
function Hints({ hints }: { readonly hints: readonly string[] }) {
  const { hints: shown } = usePage(selectHelp);
  const list = useNewInSight<HTMLOListElement>(shown);
  return (
    <ol ref={list} className="lesson-hints" aria-live="polite">
      {hints.slice(0, shown).map((hint) => (
        <li key={hint}>
          <Explained text={hint} />
        </li>
      ))}
    </ol>
  );
}

/** Always in the same place, whatever the text says. */
function Controls({ state, world }: { readonly state: LessonState; readonly world: World }) {
  const { hints } = usePage(selectHelp);
  const playing = usePage(selectPlaying);
  const { phase, stop, total } = state;
  const isFirst = usePage(({ step, shownAt }) =>
    phase === 'free' ? shownAt === 0 : phase !== 'left' && stop?.number === 1 && step <= stop.step,
  );
  return (
    <footer className="lesson-controls">
      <ol className="lesson-dots" aria-label="Steps of this lesson">
        {Array.from({ length: total }, (_, i) => {
          const number = i + 1;
          const isHere = number === (stop?.number ?? 0);
          return (
            <li key={number}>
              <button
                type="button"
                aria-label={`Step ${number} of ${total}`}
                aria-current={isHere ? 'step' : undefined}
                className={number <= (stop?.number ?? 0) ? 'seen' : ''}
                onClick={() => void showStop(number)}
              />
            </li>
          );
        })}
      </ol>
      <div className="lesson-repairs">
        {phase === 'free' && <BackToScenario world={world} />}
        <Repair world={world} />
      </div>
      <div className="lesson-buttons">
        <button
          type="button"
          className="button bare lesson-back"
          aria-label="Back"
          disabled={isFirst}
          onClick={() => void goBack()}
        >
          <ArrowLeft aria-hidden /> <span>Back</span>
        </button>
        {phase === 'free' && playing && (
          <button type="button" className="button lesson-pause" onClick={() => void goForwardOrPause()}>
            <Pause aria-hidden /> Pause
          </button>
        )}
        <button
          type="button"
          className={`button lesson-forward ${phase === 'act' || playing ? '' : 'solid'}`}
          onClick={() => void goForward()}
        >
          {forwardLabel(state, hints, playing)} <ArrowRight aria-hidden />
        </button>
      </div>
    </footer>
  );
}
