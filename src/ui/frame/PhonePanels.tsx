// The panels of a phone: the cluster, and one view at a time below it or beside it.
import { ChevronDown, ChevronUp } from 'lucide-react';
import type { ReactNode } from 'react';
import { serversOf } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { useMedia } from '../browser/useMedia.ts';
import { PictureText, Stage, ViewSlot } from '../lazy/LazyViews.tsx';
import { lazyView } from '../lazy/lazyView.ts';
import { encodeSelection } from '../store/linkSelection.ts';
import { hideDetails, selectHasDetails, showDetails } from '../store/phoneDetails.ts';
import { selectHasProblem } from '../store/problem.ts';
import { selectArea, selectEnlargedPanel, selectScenario } from '../store/selectors.ts';
import { selectShared } from '../store/shared.ts';
import { type PageState, usePage } from '../store/store.ts';
import { useTabs } from '../store/useTabs.ts';
import { viewHeight } from '../store/viewHeight.ts';
import { upToWidth } from '../theme/sizes.ts';
import { Notices } from '../views/notices/Notices.tsx';
import { Button } from '../widgets/Button.tsx';
import { Pane, ProblemPanel, ToolRow, ViewPane } from './Panes.tsx';

const LogStrip = lazyView(() => import('../views/logs/table/LogStrip.tsx'));

/** A larger cluster, a sharded store and a job need all the height for the stage. */
const MAX_THIN_LOGS = 7;

function selectThinLogCount({ world }: PageState): number {
  const count = world?.setup.shards === 0 && world.setup.job === null ? serversOf(world).length : 0;
  return count <= MAX_THIN_LOGS ? count : 0;
}

/** Reserves the height of the thin logs while they load, so that the ring doesn't move. */
function ThinLogs(): ReactNode {
  const count = usePage(selectThinLogCount);
  if (count === 0) return null;
  return (
    <div className="thin-logs" style={{ '--logs': count }}>
      <ViewSlot name={t`The view "${t`Logs`}"`} view={LogStrip} />
    </div>
  );
}

const selectIsSendersSelection = ({ selection, shared }: PageState): boolean =>
  selection !== null && encodeSelection(selection) === shared?.selection;

const selectHasFoldList = ({ tab, selection }: PageState): boolean =>
  tab === 'inspector' && (selection?.kind === 'fold' || (selection?.kind === 'entry' && selection.fold !== undefined));

export default function PhonePanels({ timeline }: { readonly timeline: ReactNode }): ReactNode {
  const enlarged = usePage(selectEnlargedPanel);
  const hasProblem = usePage(selectHasProblem);
  const hasDetails = usePage(selectHasDetails);
  const isUpright = useMedia(upToWidth('phone'));
  const canFold = usePage(selectArea) === 'play' && isUpright;
  const isFolded = canFold && !hasDetails;
  const large = isFolded ? 'stage' : enlarged;
  const isShared = usePage(selectShared) !== null;
  const isSendersSelection = usePage(selectIsSendersSelection);
  const tab = useTabs(true).open?.id;
  // A job opens with its view, so that view must leave the workers in sight.
  const isTallView = viewHeight(tab, usePage(selectScenario).setup) !== 'usual' && tab !== 'mapreduce';
  const needsHeight = usePage(selectHasFoldList) || isTallView;
  const sharedTaller = tab === 'inspector' && isSendersSelection ? 'selection' : 'stage';
  const taller = needsHeight && large === null && !hasProblem ? 'view' : isShared ? sharedTaller : undefined;
  return (
    <main
      className={`page-main phone${isFolded ? ' folded' : ''}`}
      data-large={large ?? undefined}
      data-taller={taller}
    >
      {hasProblem && large === null && <ProblemPanel />}
      <PictureText scene={null} />
      <Pane
        id="stage"
        foot={
          <>
            {isFolded && <ThinLogs />}
            {large === 'stage' && <Notices />}
          </>
        }
      >
        <ViewSlot name={t`The stage`} view={Stage} />
      </Pane>
      {large !== 'stage' && <ViewPane phone foot={<Notices />} />}
      {timeline}
      <ToolRow>
        {canFold && (
          <Button className="details-toggle" aria-expanded={hasDetails} onClick={isFolded ? showDetails : hideDetails}>
            {isFolded ? <ChevronUp aria-hidden /> : <ChevronDown aria-hidden />}
            {t`Details`}
          </Button>
        )}
      </ToolRow>
    </main>
  );
}
