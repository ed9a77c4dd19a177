// The figures of a whole run, one below the other: the roles, the terms along time, and the clients' requests.
import { type ReactNode, useContext } from 'react';
import type { ShownFigure } from '../../../model/scenario/shownPart.ts';
import type { World } from '../../../model/world.ts';
import { PrerenderContext } from '../../browser/prerender.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { type Box, clamp } from '../../figures/geometry.ts';
import type { LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { CallsFigure, callsHeight, callsWidth } from './CallsFigure.tsx';
import { headingOf } from './describeFigures.ts';
import { figureSource } from './figureSource.ts';
import { RolesFigure } from './RolesFigure.tsx';
import { MIN_ROLES_HEIGHT } from './rolesLayout.ts';
import { TERMS_HEIGHT, TermsFigure } from './TermsFigure.tsx';
import './runFigures.css';

interface Props {
  readonly world: World;
  readonly figures: readonly ShownFigure[];
  /** Null in Play. */
  readonly scene: LessonSceneSpec | null;
}

const HEADING_HEIGHT = 18;
const MARGIN = { narrow: 8, wide: 24 };
/** With more room than this, the figures are scaled up. Bars alone are scaled up sooner, so that a hall can read them. */
const USUAL_WIDTH = { withRoles: 720, bars: 620, fewCalls: 440 };
const USUAL_ROLES_HEIGHT = 320;
/** Bars take up to this much more than their least height, if there is room. */
const MAX_STRETCH = 1.2;

const wholeState = (state: PageState): PageState => state;

export default function RunFigures({ world, figures, scene }: Props): ReactNode {
  const source = figureSource(usePage(wholeState), world, scene);
  const [container, room] = useSize<HTMLDivElement>('stage');
  const heading = headingOf(figures, source);
  const hasRoles = figures.includes('roles');
  const termsHeight = figures.includes('timeline') ? TERMS_HEIGHT : 0;
  const bars = termsHeight + (figures.includes('history') ? callsHeight(world) : 0);
  const top = heading ? HEADING_HEIGHT : 0;
  const least = top + bars + (hasRoles ? MIN_ROLES_HEIGHT : 0);
  const usual = top + bars + (hasRoles ? USUAL_ROLES_HEIGHT : 0);
  // A static page knows only the room of the whole picture.
  const isBelowStage = useContext(PrerenderContext) !== null && scene?.shown !== 'neither';
  const size = isBelowStage ? { ...room, height: hasRoles ? room.height / 2 : least + 8 } : room;
  const usualWidth =
    scene?.shown === 'neither' && figures.every((figure) => figure === 'history')
      ? clamp(callsWidth(world) + 2 * MARGIN.wide, USUAL_WIDTH.fewCalls, USUAL_WIDTH.bars)
      : USUAL_WIDTH[hasRoles ? 'withRoles' : 'bars'];
  const grown = Math.min(size.width / usualWidth, size.height / usual);
  const unit = Math.min(clamp(grown, rootFontScale(), 2 * rootFontScale()), size.height / least);
  const [width, height] = [size.width / unit, size.height / unit];
  const stretch = bars > 0 ? clamp((height - usual + bars) / bars, 1, MAX_STRETCH) : 1;
  // The lowest labels keep away from the edge of a screen that has room.
  const spare = height - top - bars * stretch - (hasRoles ? clamp(height - usual, 0, 12) : 0);
  const margin = MARGIN[width < 560 ? 'narrow' : 'wide'];
  const barsTop = top + (hasRoles ? spare : spare / 2);
  const boxAt = (from: number, to: number): Box => ({
    x: margin,
    y: barsTop + from * stretch,
    width: width - 2 * margin,
    height: (to - from) * stretch,
  });
  return (
    <div
      className="run-figures"
      data-figures={figures.join(' ')}
      ref={container}
      style={{ '--least': `${least / 16}rem` }}
    >
      {unit > 0 && size.width > 0 && (
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
          {heading && (
            <text className="strong start" x={margin} y={HEADING_HEIGHT / 2} fontSize={12}>
              {heading}
            </text>
          )}
          {hasRoles && (
            <g transform={`translate(0 ${top})`}>
              <RolesFigure source={source} size={{ width, height: spare }} />
            </g>
          )}
          {termsHeight > 0 && <TermsFigure source={source} box={boxAt(0, termsHeight)} />}
          {bars > termsHeight && <CallsFigure source={source} box={boxAt(termsHeight, bars)} />}
        </svg>
      )}
    </div>
  );
}
