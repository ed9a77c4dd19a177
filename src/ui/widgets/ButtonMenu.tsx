// The menu that a button opens below itself, for use in Ariakit's `MenuProvider`.

import { Menu, type MenuProps, useMenuContext } from '@ariakit/react';
import { useEffect } from 'react';
import { isUsingKeys } from '../browser/focusSource.ts';

export function ButtonMenu({ className, ...props }: MenuProps) {
  const menu = useMenuContext();
  // A lazy menu starts open. Its button has missed the click, on which Ariakit arranges the focus.
  useEffect(() => {
    if (!menu?.getState().open) return;
    menu.setAutoFocusOnShow(true);
    menu.setInitialFocus(isUsingKeys() ? 'first' : 'container');
  }, [menu]);
  /** Ariakit would hide the menu a second time, two frames after Escape, even if it's open again by then. */
  const hideOnce = (press: { preventDefault(): void }): boolean => {
    press.preventDefault();
    menu?.hide();
    return false;
  };
  /** Ariakit doesn't see that an editor has the focus, because that is inside a shadow root. */
  const returnsToButton = (): boolean => !document.activeElement?.shadowRoot;
  return (
    <Menu
      className={`menu ${className}`}
      gutter={6}
      portal
      hideOnEscape={hideOnce}
      autoFocusOnHide={returnsToButton}
      {...props}
    />
  );
}
