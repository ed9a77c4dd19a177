// The top bar: the navigation, the search, and the buttons for undo, language, sharing and the main menu.

import { ChevronDown, Ellipsis, Languages, Search, Share2, Undo2 } from 'lucide-react';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import { PALETTE_ACTION, SHARE_ACTION } from '../../actions/pageActions.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { UNDO_ACTION } from '../../actions/timeActions.ts';
import { openArea } from '../../app/areas.ts';
import { ScenarioMenu } from '../../lazy/LazyViews.tsx';
import { lazyView } from '../../lazy/lazyView.ts';
import { type AreaId, listedArea, PAGE_AREAS } from '../../store/areas.ts';
import {
  selectArea,
  selectCanUndo,
  selectIsLoaded,
  selectIsRunVisible,
  selectIsSheetOpen,
  selectScenario,
} from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { LazyMenu } from '../../widgets/LazyMenu.tsx';
import { SkipButtons } from './SkipButtons.tsx';
import './topbar.css';

const AreaMenu = lazyView(() => import('./AreaMenu.tsx'));
const PageMenu = lazyView(() => import('./PageMenu.tsx'));
const LanguageMenu = lazyView(() => import('./LanguageMenu.tsx'));

/** The Undo button is shown only if there is something to undo. */
const selectHasUndo = (state: PageState) => selectIsRunVisible(state) && selectCanUndo(state);

/** On a phone, the navigation is a menu, which leaves room for the scenario's name. */
export function TopBar({ phone }: { readonly phone: boolean }) {
  const area = listedArea(usePage(selectArea)).id;
  const hasUndo = usePage(selectHasUndo);
  const isSheetOpen = usePage(selectIsSheetOpen);
  return (
    <header className="topbar">
      {!phone && <SkipButtons />}
      <div className="brand">
        <Logo />
        <h1>{verbatim`Raft Playground`}</h1>
        {phone && area === 'learn' && <span className="brand-short" aria-hidden>{verbatim`Raft`}</span>}
      </div>
      {phone ? (
        <AreaButton area={area} />
      ) : (
        <nav className="areas" aria-label={t`Areas`}>
          {PAGE_AREAS.map(({ id, label, about }) => (
            <button
              key={id}
              type="button"
              className="area"
              title={t(about)}
              aria-current={id === area ? 'page' : undefined}
              onClick={() => void openArea(id)}
            >
              {t(label)}
            </button>
          ))}
        </nav>
      )}
      {area === 'play' && phone && !isSheetOpen && <ScenarioButton />}
      <ActionButton action={PALETTE_ACTION} className="button topbar-search" showsLabel={!phone}>
        <Search aria-hidden />
        <span>{phone ? t`Ask [as in a question]` : t(PALETTE_ACTION.label)}</span>
        {!phone && <kbd aria-hidden>{shortcutText('$mod+k')}</kbd>}
      </ActionButton>
      <div className="topbar-end">
        {hasUndo && !phone && area !== 'learn' ? (
          <ActionButton action={UNDO_ACTION} className="button bare icon">
            <Undo2 aria-hidden />
          </ActionButton>
        ) : null}
        <LazyMenu
          menu={LanguageMenu}
          className="button bare icon language-button"
          label={t`Language`}
          content={<Languages aria-hidden />}
        />
        <ActionButton
          action={SHARE_ACTION}
          className={phone ? 'button icon' : 'button topbar-share'}
          label={t`Share this moment`}
        >
          <Share2 aria-hidden />
          {phone ? null : <span>{t`Share`}</span>}
        </ActionButton>
        <LazyMenu menu={PageMenu} className="button bare icon" label={t`Menu`} content={<Ellipsis aria-hidden />} />
      </div>
    </header>
  );
}

/** Shows the current page's name and opens the navigation menu. */
function AreaButton({ area }: { readonly area: AreaId }) {
  const buttonContent = (
    <>
      <span className="unseen">{t`Area:`} </span>
      {t(listedArea(area).label)}
      <ChevronDown aria-hidden />
    </>
  );
  return <LazyMenu menu={AreaMenu} className="button bare topbar-area" content={buttonContent} />;
}

/** Shows the scenario's name and opens the scenario menu. */
export function ScenarioButton() {
  const { title } = usePage(selectScenario);
  const isLoaded = usePage(selectIsLoaded);
  // A link may yet open in another area, which has other buttons here.
  const isAreaUnknown = usePage(({ world, fault, isLoadingJob }) => !world && !fault && !isLoadingJob);
  const name = title !== '' ? scenarioText(title) : isLoaded ? t`Untitled` : '…';
  const buttonContent = (
    <>
      <span className="named-value">
        <small>{t`Scenarios`}</small> <span>{name}</span>
      </span>
      <ChevronDown aria-hidden />
    </>
  );
  return (
    <LazyMenu
      menu={ScenarioMenu}
      className={`button bare title-button scenario-button${isAreaUnknown ? ' reserved' : ''}`}
      content={buttonContent}
    />
  );
}

/** The logo: three servers on a ring, one of them the leader. */
function Logo() {
  return (
    <svg viewBox="0 0 20 20" aria-hidden="true">
      <circle cx="10" cy="10.6" r="7" fill="none" stroke="var(--line-text)" strokeWidth="1.4" />
      <rect
        x="7.2"
        y="0.6"
        width="5.6"
        height="5.6"
        rx="1.6"
        fill="var(--term-3)"
        stroke="var(--surface)"
        strokeWidth="1.2"
      />
      <circle cx="4" cy="14.4" r="2.7" fill="var(--text)" stroke="var(--surface)" strokeWidth="1.2" />
      <circle cx="16" cy="14.4" r="2.7" fill="var(--text)" stroke="var(--surface)" strokeWidth="1.2" />
    </svg>
  );
}
