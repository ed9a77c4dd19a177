// The menu at the end of the top bar: what concerns the page as a whole.
import { MenuButton, MenuItem, MenuProvider, MenuSeparator } from '@ariakit/react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { type Action, runAction } from '../../actions/action.ts';
import { keyText } from '../../actions/keyText.ts';
import {
  ENLARGE,
  HELP,
  isDark,
  PALETTE,
  PRESENT,
  SAVED_WORK,
  SETTINGS,
  THEME,
  WRITE_LESSON,
} from '../../actions/pageActions.ts';
import { REDO, UNDO } from '../../actions/timeActions.ts';
import { selectArea, selectIsAtDebugStart, selectTab } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openTab } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';
import { ONE_PANEL, useMedia } from '../../widgets/useMedia.ts';

/** The button and its menu, open at once: it's loaded when it's first asked for. `children` is the button's look. */
export default function PageMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const area = usePage(selectArea);
  const dark = usePage(isDark);
  const phone = useMedia(ONE_PANEL);
  const isAtDebugStart = usePage(selectIsAtDebugStart);
  const hasPanels = area === 'play' || (area === 'debug' && !isAtDebugStart);
  return (
    <MenuProvider defaultOpen>
      <MenuButton {...props} aria-label={t`Menu`} />
      <ButtonMenu className="page-menu" aria-label={t`Menu`}>
        {(phone || hasPanels) && (
          <>
            <Item action={UNDO} />
            <Item action={REDO} />
            <MenuSeparator className="menu-line" />
          </>
        )}
        <Item action={PALETTE} />
        {area === 'learn' && <Figure2Item />}
        {hasPanels && <Item action={ENLARGE.stage} />}
        {hasPanels && !phone && <Item action={ENLARGE.side} />}
        {!phone && <Item action={PRESENT} />}
        <MenuSeparator className="menu-line" />
        {area === 'play' && <Item action={SETTINGS} />}
        <Item action={WRITE_LESSON} />
        <Item action={SAVED_WORK} />
        <Item action={THEME} label={dark ? t`Light colours` : t`Dark colours`} />
        <Item action={HELP} />
      </ButtonMenu>
    </MenuProvider>
  );
}

/** The rules beside the lesson, in the place of the logs. */
function Figure2Item() {
  const isOpen = usePage(selectTab) === 'figure2';
  return (
    <MenuItem className="menu-item" onClick={() => openTab(isOpen ? 'logs' : 'figure2')}>
      {isOpen ? t`Hide Figure 2` : t`Show Figure 2`}
    </MenuItem>
  );
}

function Item({ action, label = t(action.label) }: { readonly action: Action; readonly label?: string }) {
  const isEnabled = usePage((state) => action.unavailable?.(state) ?? null) === null;
  const [key] = action.keys ?? [];
  return (
    <MenuItem className="menu-item" disabled={!isEnabled} accessibleWhenDisabled onClick={() => void runAction(action)}>
      {label}
      {key !== undefined && <kbd>{keyText(key)}</kbd>}
    </MenuItem>
  );
}
