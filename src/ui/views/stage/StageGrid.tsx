// The cells of Play's stage: the caption, the buttons of a shared run, the request line and the drawing.
import { type ReactNode, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { hasRequestLine } from '../../actions/plainEntry.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectAnnotations, selectArea, selectIsRecording } from '../../store/selectors.ts';
import { isNote, selectShared } from '../../store/shared.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { StageNotesContext } from '../../widgets/StageNotes.tsx';
import { TourButtons, useIsTourOnStage, useNotes } from '../../widgets/story/Notes.tsx';
import './stageGrid.css';

// Lessons have none of these.
const Caption = lazyView(async () => ({ default: (await import('./Caption.tsx')).Caption }));
const RequestCell = lazyView(() => import('./clients/RequestCell.tsx'));

function selectTakesRequests(state: PageState): boolean {
  return selectArea(state) === 'play' && !selectIsRecording(state) && hasRequestLine(state.scenario.setup);
}

const selectHasNotes = (state: PageState): boolean => selectAnnotations(state).some(isNote);

/** Two lines of a phone's caption hold a note of about this width, in em. */
const SHORT_NOTE_EM = 40;

/** `children` is the drawing. No cell's size depends on the moment shown, so the drawing stays still while the run plays. */
export function StageGrid({ children }: { readonly children: ReactNode }): ReactNode {
  const shared = usePage(selectShared);
  const isTourOnStage = useIsTourOnStage();
  const hasNotes = usePage(selectHasNotes);
  const isNoteLong = textWidth(useNotes().join(' '), 1) > SHORT_NOTE_EM;
  const hasBugs = usePage(({ scenario }) => scenario.setup.bugs.length > 0);
  const isJob = usePage(({ scenario }) => scenario.setup.job !== null);
  const hasShards = usePage(({ scenario }) => scenario.setup.shards > 0);
  const takesRequests = usePage(selectTakesRequests);
  const [verdictList, setVerdictList] = useState<HTMLElement | null>(null);
  return (
    <section className="stage-frame" aria-label={t`The cluster`}>
      <div
        className={`stage-grid${hasBugs ? ' with-bugs' : ''}${hasNotes ? ' with-notes' : ''}${isJob ? ' with-job' : ''}${hasShards ? ' with-shards' : ''}`}
        data-long-note={isNoteLong ? '' : undefined}
      >
        <Caption verdictListRef={setVerdictList} />
        {shared && isTourOnStage && (
          <div className="tour-cell">
            <TourButtons shared={shared} />
          </div>
        )}
        <StageNotesContext value={verdictList}>{children}</StageNotesContext>
        {takesRequests && <RequestCell fallback={<div className="request-cell" />} />}
      </div>
    </section>
  );
}
