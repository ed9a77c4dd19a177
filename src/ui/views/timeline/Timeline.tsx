// The timeline at the bottom of the page: playback controls and the current time at the left, and the track at the right.

import { GitBranch, Pause, Play, Square, StepBack, StepForward } from 'lucide-react';
import { useEffect, useId } from 'react';
import { t } from '../../../translations/translate.ts';
import { count, secondsText } from '../../../wording/text/richText.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import { PLAY_ACTION, STEP_ACTION, STEP_BACK_ACTION } from '../../actions/timeActions.ts';
import { backgroundEngine, session } from '../../app/pageSession.ts';
import { watchOutline } from '../../script/lookAhead.ts';
import { selectBranch, selectBranches, selectPlaying, selectSearching } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button, ButtonGroup } from '../../widgets/Button.tsx';
import { branchText, otherBranches } from './branches.ts';
import { CurrentTime, NextEventLine } from './Readout.tsx';
import { SpeedAndJumps } from './SpeedAndJumps.tsx';
import { Track } from './Track.tsx';
import './timeline.css';

export default function Timeline() {
  useEffect(() => watchOutline(pageStore, backgroundEngine.runLines), []);
  return (
    <section className="timeline" aria-label={t`Timeline`}>
      <div className="timeline-controls">
        <PlaybackControls />
        <NextEventLine />
      </div>
      <div className="timeline-track">
        <Track />
        <Branches />
      </div>
    </section>
  );
}

/** The playback controls: step back, play, step forward, the time, and a menu for speed and jumps. */
function PlaybackControls() {
  const searching = usePage(selectSearching) !== null;
  const playing = usePage(selectPlaying);
  const label = searching ? t`Stop` : playing ? t`Pause` : t`Play`;
  const Icon = searching ? Square : playing ? Pause : Play;
  return (
    <ButtonGroup className="transport" label={t`Playback controls`}>
      <ActionButton action={STEP_BACK_ACTION} className="button icon">
        <StepBack aria-hidden />
      </ActionButton>
      <ActionButton action={PLAY_ACTION} className="button icon solid play" label={label}>
        <Icon aria-hidden fill="currentColor" />
      </ActionButton>
      <ActionButton action={STEP_ACTION} className="button icon">
        <StepForward aria-hidden />
      </ActionButton>
      <CurrentTime />
      <SpeedAndJumps />
    </ButtonGroup>
  );
}

/** Lists the run's branches in a popover, so that they take no space from the stage. */
function Branches() {
  const branches = useThrottled('timeline', selectBranches);
  const current = useThrottled('timeline', selectBranch);
  const id = useId();
  const others = otherBranches(branches, current);
  if (others.length === 0) return null;
  const commands = branches.find((branch) => branch.id === current)?.userCommands ?? [];
  const name = count(others.length, 'other branch', 'other branches');
  return (
    <>
      <Button className="small branches" title={name} aria-label={name} popoverTarget={id}>
        <GitBranch aria-hidden />
        {others.length}
      </Button>
      <section id={id} popover="auto" aria-label={t`Branches of this run`} className="menu branches-menu">
        <h3 className="menu-heading">{t`Branches of this run`}</h3>
        <p className="menu-item branch-shown">
          {branchText({ commands })}
          <span className="branch-note">{t`shown now`}</span>
        </p>
        {others.map((branch) => (
          <button
            key={branch.id}
            type="button"
            className="menu-item"
            popoverTarget={id}
            popoverTargetAction="hide"
            onClick={() => void session.switchBranch(branch.id)}
          >
            <span className="unseen">{t`Switch to branch:`} </span>
            {branchText(branch)}
            <span className="branch-note">{t`the same until ${secondsText(branch.from)} s`}</span>
          </button>
        ))}
      </section>
    </>
  );
}
