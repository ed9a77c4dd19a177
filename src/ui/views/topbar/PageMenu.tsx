// The main menu at the end of the top bar, with actions for the whole page.

import { MenuButton, MenuItem, MenuProvider, MenuSeparator } from '@ariakit/react';
import { type ReactNode, useEffect } from 'react';
import { t } from '../../../translations/translate.ts';
import {
  ENLARGE_ACTIONS,
  HELP_ACTION,
  MEASURE_ACTION,
  PRESENTATION_ACTION,
  SAVED_WORK_ACTION,
  TOGGLE_THEME_ACTION,
  WRITE_LESSON_ACTION,
} from '../../actions/pageActions.ts';
import { REDO_ACTION, UNDO_ACTION } from '../../actions/timeActions.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { prepareChart } from '../../lazy/lazyChart.ts';
import { selectArea, selectHasPanels, selectIsSheetOpen, selectTab } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openTab } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';
import { ActionItem } from './ActionItem.tsx';

/** Where panes.css hides a pane's own button that makes it large. */
const NO_BUTTON_QUERIES = { stage: '(hover: none)', side: '(hover: none), (max-width: 70rem)' };

/** Starts open, because the menu is loaded lazily on the first click. `children` is the button's content. */
export default function PageMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const area = usePage(selectArea);
  const phone = useMedia(ONE_PANEL_QUERY);
  const isSheetOpen = usePage(selectIsSheetOpen);
  const hasPanels = usePage(selectHasPanels);
  const offersStage = useMedia(NO_BUTTON_QUERIES.stage) && hasPanels;
  const offersSide = useMedia(NO_BUTTON_QUERIES.side) && hasPanels && !phone;
  return (
    <MenuProvider defaultOpen>
      <MenuButton {...props} aria-label={t`Menu`} />
      <ButtonMenu className="page-menu" aria-label={t`Menu`}>
        {((phone && !isSheetOpen) || hasPanels) && (
          <>
            <ActionItem action={UNDO_ACTION} />
            <ActionItem action={REDO_ACTION} />
            <MenuSeparator className="menu-line" />
          </>
        )}
        {area === 'learn' && !isSheetOpen && <Figure2Item />}
        {offersStage && <ActionItem action={ENLARGE_ACTIONS.stage} />}
        {offersSide && <ActionItem action={ENLARGE_ACTIONS.side} />}
        {!phone && <ActionItem action={PRESENTATION_ACTION} />}
        {(!phone || offersStage || (area === 'learn' && !isSheetOpen)) && <MenuSeparator className="menu-line" />}
        {area === 'play' && !isSheetOpen && <MeasureItem />}
        <ActionItem action={WRITE_LESSON_ACTION} />
        <ActionItem action={SAVED_WORK_ACTION} />
        <ActionItem action={TOGGLE_THEME_ACTION} />
        <ActionItem action={HELP_ACTION} />
      </ButtonMenu>
    </MenuProvider>
  );
}

function MeasureItem(): ReactNode {
  useEffect(prepareChart, []);
  return <ActionItem action={MEASURE_ACTION} />;
}

/** A menu item that shows Figure 2 beside the lesson, in place of the logs. */
function Figure2Item() {
  const isOpen = usePage(selectTab) === 'figure2';
  return (
    <MenuItem className="menu-item" onClick={() => openTab(isOpen ? 'logs' : 'figure2')}>
      {isOpen ? t`Hide Figure 2` : t`Show Figure 2`}
    </MenuItem>
  );
}
