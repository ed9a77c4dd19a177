// The caption and the alarms on the stage. The caption is the scenario's own text, or a generated description.

import { memo, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { World } from '../../../model/world.ts';
import { spaceBetween, splitSentences } from '../../../translations/spacing.ts';
import { t } from '../../../translations/translate.ts';
import { scriptCaption, worldCaption } from '../../../wording/captions/caption.ts';
import type { CaptionText } from '../../../wording/captions/captionText.ts';
import { failedPreVoteText } from '../../../wording/captions/failedPreVote.ts';
import { scriptedFaultsText } from '../../../wording/captions/scriptedFaults.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { widthInLetters } from '../../figures/textWidth.ts';
import { selectLacksServerState, selectMilestones, selectShownTick, selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { CaptionsEnded } from '../../widgets/CaptionsEnded.tsx';
import { lazyView } from '../../widgets/lazyView.ts';
import { Notes, useNotes } from '../../widgets/recap/Notes.tsx';
import { Alarm, Alarms, RuleChanges } from './Alarms.tsx';
import './caption.css';

/** The content of the caption. `caption` is the scenario's own text, or null if the page generates the text. */
interface Headline extends CaptionText {
  readonly caption: string | null;
}

/** The caption for a recording that has no server state, only printed lines or test actions. */
const noState = (): CaptionText => ({
  title: t`This file doesn’t show the servers’ state.`,
  detail: t`It has no terms, roles or logs. What it does have is in the events.`,
});

/** Users can't read more sentences than this while the run plays. */
const MAX_SENTENCES = 5;

function useHeadline(world: World): Headline {
  const tick = useThrottled('caption', selectShownTick);
  const caption = scriptCaption(world);
  const milestones = usePage(selectMilestones);
  const isStateless = usePage(selectLacksServerState);
  return useMemo(() => {
    if (isStateless) return { caption: null, ...noState() };
    if (caption !== null) return { caption, ...splitCaption(caption) };
    const seen = worldCaption(world, tick, MAX_SENTENCES);
    const details = [
      seen.detail,
      failedPreVoteText(world, milestones, tick),
      scriptedFaultsText(world, milestones, tick),
    ];
    return { caption, ...seen, detail: sentences(...details) };
  }, [world, tick, caption, milestones, isStateless]);
}

const MAX_HEADING_LETTERS = 110;

/** Splits a caption into a title (the first sentence) and detail. If the sentence is too long, all of it is detail. */
export function splitCaption(text: string): CaptionText {
  const [first = '', ...rest] = splitSentences(text);
  const title = first.trimEnd();
  return widthInLetters(title) > MAX_HEADING_LETTERS ? { title: '', detail: text } : { title, detail: rest.join('') };
}

const JobLegend = lazyView(async () => ({ default: (await import('./job/JobStage.tsx')).JobLegend }));

export const Caption = memo(function Caption(): ReactNode {
  const world = useThrottled('caption', selectWorld);
  return world && <CaptionOf world={world} />;
});

/** If the caption tells of a broken invariant, its alarm is the headline. */
function CaptionOf({ world }: { readonly world: World }): ReactNode {
  const { title, detail, violation } = useHeadline(world);
  const notes = useNotes();
  const cell = useRef<HTMLElement>(null);
  const isScrolled = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text is read from its start
  useLayoutEffect(() => {
    // Scrolling forces a layout, even if nothing moves.
    if (isScrolled.current) cell.current?.scrollTo(0, 0);
  }, [title, notes]);
  return (
    <section
      className="caption more-below"
      aria-label={t`What is happening`}
      ref={cell}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      onScroll={({ currentTarget }) => {
        isScrolled.current = currentTarget.scrollTop > 0;
      }}
    >
      <div className="caption-text">
        {violation && <Alarm violation={violation} />}
        {title && !violation && <h2>{noBreakBeforeUnits(title) + spaceBetween(title, ' ', detail)}</h2>}
        <Alarms violations={violation ? [] : world.ghost.violations} step={world.step} />
        {notes.length > 0 && <Notes texts={notes} />}
        {detail && <p className={title ? undefined : 'lead'}>{noBreakBeforeUnits(detail)}</p>}
        <RuleChanges processes={world.nodes.filter((node) => 'bugs' in node)} />
        <CaptionsEnded director={world.director} className="replaced-rule" />
        {world.setup.job && <JobLegend />}
      </div>
    </section>
  );
}
