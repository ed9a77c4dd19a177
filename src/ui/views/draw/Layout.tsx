// The layout of every sheet: a heading and the board, and a column of text beside or below them.
import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { usePageTitle } from '../../announcer/pageTitle.ts';
import { LessonMenu } from '../../lazy/LazyViews.tsx';
import { LazyMenu } from '../../widgets/LazyMenu.tsx';

interface Props {
  readonly title: string;
  /** Controls beside the title, and below the board. */
  readonly tools?: ReactNode;
  readonly foot?: ReactNode;
  readonly board: ReactNode;
  /** Buttons that stay at the bottom of the column. */
  readonly buttons?: ReactNode;
  /** The column comes before the board, and has the menu of lessons. */
  readonly isInLearn?: boolean;
  /** A replay covers the sheet, which keeps its state meanwhile. */
  readonly isHidden?: boolean;
  readonly children: ReactNode;
}

export function Layout({ title, tools, foot, board, buttons, isInLearn, isHidden, children }: Props) {
  usePageTitle(isHidden ? null : title);
  return (
    <div className={isInLearn ? 'drawn-layout text-first' : 'drawn-layout'} hidden={isHidden}>
      <header className="drawn-head">
        <h2>{title}</h2>
        {tools}
        {isInLearn && (
          <LazyMenu
            menu={LessonMenu}
            className="button bare"
            content={
              <>
                <span>{t`Lessons`}</span> <ChevronDown aria-hidden />
              </>
            }
          />
        )}
      </header>
      <div className="drawn-paper">
        {board}
        {foot && <div className="drawn-foot">{foot}</div>}
      </div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reachable by keyboard */}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the same */}
      <section className="drawn-text more-below" aria-label={t`About these logs`} tabIndex={0}>
        {children}
      </section>
      {buttons && <footer className="drawn-controls">{buttons}</footer>}
    </div>
  );
}
