// The navigation menu on a phone, where the top bar has no room for all page names.
import { MenuButton, MenuItemRadio, MenuProvider } from '@ariakit/react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { openArea } from '../../app/areas.ts';
import { listedArea, PAGE_AREAS } from '../../store/areas.ts';
import { selectArea } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';

/** Starts open, because the menu is loaded lazily on the first click. `children` is the button's content. */
export default function AreaMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const area = listedArea(usePage(selectArea)).id;
  return (
    <MenuProvider defaultOpen values={{ area }}>
      <MenuButton {...props} />
      <ButtonMenu className="area-menu" aria-label={t`Areas`}>
        {PAGE_AREAS.map(({ id, label, about }) => (
          <MenuItemRadio
            key={id}
            className="menu-item"
            name="area"
            value={id}
            hideOnClick
            onClick={() => void openArea(id)}
          >
            <h3>{t(label)}</h3>
            <p>{t(about)}</p>
          </MenuItemRadio>
        ))}
      </ButtonMenu>
    </MenuProvider>
  );
}
