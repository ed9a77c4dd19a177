// The menu that chooses the view shown below the cluster.
import { MenuButton, MenuItem, MenuItemRadio, MenuProvider, MenuSeparator } from '@ariakit/react';
import { type ReactNode, useRef } from 'react';
import { t } from '../../../translations/translate.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { selectEnlargedPanel, selectIsStepOpen } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useTabs } from '../../store/useTabs.ts';
import { enlargePanel, revealTab, setStepOpen } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';

/** Starts open, because the menu is loaded lazily on the first click. `children` is the button's content. */
export default function ViewMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const { tabs, open } = useTabs(useMedia(ONE_PANEL_QUERY));
  const isLarge = usePage(selectEnlargedPanel) === 'view';
  const isStepOpen = usePage(selectIsStepOpen);
  const current = useRef<HTMLDivElement>(null);
  return (
    <MenuProvider defaultOpen values={{ view: open?.id ?? '' }}>
      <MenuButton {...props} />
      <ButtonMenu className="view-menu more-below" aria-label={t`Views`} initialFocus={current}>
        {tabs.map(({ id, label, about }) => (
          <MenuItemRadio
            key={id}
            ref={id === open?.id ? current : undefined}
            className="menu-item"
            name="view"
            value={id}
            aria-label={t(label)}
            aria-description={t(about)}
            hideOnClick
            onClick={() => revealTab(id)}
          >
            <span>{t(label)}</span>
            <span className="muted">{t(about)}</span>
          </MenuItemRadio>
        ))}
        <MenuSeparator className="menu-line" />
        {!tabs.some(({ id }) => id === 'step') && (
          <MenuItem className="menu-item" onClick={() => setStepOpen(!isStepOpen)}>
            {isStepOpen ? t`Hide this step` : t`Show this step`}
          </MenuItem>
        )}
        <MenuItem className="menu-item" onClick={() => enlargePanel(isLarge ? null : 'view')}>
          {isLarge ? t`Show all panels` : t`Make the view large`}
        </MenuItem>
      </ButtonMenu>
    </MenuProvider>
  );
}
