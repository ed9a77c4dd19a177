// The button of a menu. The menu itself is loaded when the pointer or the focus gets to the button.
import { type ReactNode, useState } from 'react';
import type { LazyView } from '../lazy/lazyView.ts';

/** `label` is the accessible name for a button that shows only an icon. */
export function LazyMenu(props: {
  readonly menu: LazyView<{ readonly className: string; readonly children: ReactNode }>;
  readonly className: string;
  readonly label?: string;
  readonly content: ReactNode;
}) {
  const { menu: Opened, className, label, content } = props;
  const [opened, setOpened] = useState(false);
  const plain = (
    <button
      type="button"
      className={className}
      aria-label={label}
      aria-haspopup="menu"
      onPointerEnter={() => void Opened.preload()}
      onFocus={() => void Opened.preload()}
      onClick={() => setOpened(true)}
    >
      {content}
    </button>
  );
  return opened ? (
    <Opened fallback={plain} className={className}>
      {content}
    </Opened>
  ) : (
    plain
  );
}
