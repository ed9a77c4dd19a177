// The stage, the area where the cluster is drawn. In Play, it's a grid that also has the caption and the request line.
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { clamp } from '../../figures/geometry.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectProblemNodes } from '../../store/problem.ts';
import { selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import type { Size } from '../../theme/sizes.ts';
import { ClusterDrawing, type ClusterDrawingProps } from './ClusterDrawing.tsx';
import { StageGrid } from './StageGrid.tsx';
import './stage.css';

/** The code that draws a MapReduce job is loaded when a run first has a job. */
const JobStage = lazyView(() => import('./job/JobStage.tsx'));

/** The drawing's size on a 1280x720 page, in page units. With more room, it's scaled up. */
const DEFAULT_SIZE = { height: 366, widthAlone: 940, widthInGrid: 620 };
const MAX_SCALE = 2;

/** Returns CSS px per stage unit. Servers, names and messages grow with the stage. */
function stageUnit({ width, height }: Size, isAlone: boolean): number {
  const usualWidth = isAlone ? DEFAULT_SIZE.widthAlone : DEFAULT_SIZE.widthInGrid;
  const unit = rootFontScale();
  const grown = Math.min(width / usualWidth, height / DEFAULT_SIZE.height) / unit;
  return unit * clamp(grown, 1, MAX_SCALE);
}

interface Props extends Partial<Pick<ClusterDrawingProps, 'mode' | 'hides'>> {
  readonly isInert?: boolean;
}

/** A lesson has its own text, and so has a recording's problem. */
export default function Stage(props: Props): ReactNode {
  const hasProblem = usePage(selectProblemNodes) !== null;
  if (props.mode === 'lesson' || hasProblem) return <Drawing {...props} isAlone />;
  return (
    <StageGrid>
      <Drawing {...props} isAlone={false} />
    </StageGrid>
  );
}

/** Measures its rectangle, and chooses the drawing for the run. It's empty until a run is loaded. */
function Drawing({ mode = 'play', hides = [], isInert, isAlone }: Props & { readonly isAlone: boolean }): ReactNode {
  const world = usePage(selectWorld);
  const [container, size] = useSize<HTMLElement>('stage');
  const room = { ...size, unit: stageUnit(size, isAlone), mode, hides, isAlone };
  return (
    <section
      className="stage"
      data-hides={hides.join(' ')}
      ref={container}
      inert={isInert}
      aria-label={isAlone ? t`The cluster` : undefined}
    >
      {world === null || size.width === 0 ? null : world.setup.job === null ? (
        <ClusterDrawing world={world} {...room} job={null} />
      ) : (
        <JobStage world={world} {...room} />
      )}
    </section>
  );
}
