// A menu's item for an action. It always has the action's own name, so the search finds whatever a menu shows.
import { MenuItem } from '@ariakit/react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { type Action, runAction } from '../../actions/action.ts';
import { shortcutOf } from '../../actions/registry.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { usePage } from '../../store/store.ts';

/** `children` follow the name. */
export function ActionItem({
  action,
  children,
}: {
  readonly action: Action;
  readonly children?: ReactNode;
}): ReactNode {
  const whyNot = usePage((state) => action.unavailable?.(state) ?? null);
  const key = usePage((state) => shortcutOf(action, state));
  return (
    <MenuItem
      className="menu-item"
      disabled={whyNot !== null}
      accessibleWhenDisabled
      title={whyNot ?? undefined}
      onClick={() => void runAction(action)}
    >
      {t(action.label)}
      {children}
      {key !== undefined && <kbd>{shortcutText(key)}</kbd>}
    </MenuItem>
  );
}
