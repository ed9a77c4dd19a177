// A modal <dialog>. Escape, the close button and a click outside all close it.

import { X } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { t } from '../../translations/translate.ts';
import { LiveRegion } from '../announcer/LiveRegion.tsx';
import { isComposing } from '../browser/isComposing.ts';
import { isFocusOutside, revealFrame } from '../browser/moveFocus.ts';
import { Button } from './Button.tsx';

/** Opens when mounted, and calls `onClose` on every way of closing. `foot` holds the buttons. */
export function Dialog(props: {
  readonly title: string;
  readonly className?: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly foot?: ReactNode;
  /** Tab scrolls through a body of controls, so the body needn't be a Tab stop itself. */
  readonly isForm?: boolean;
}) {
  const { title, className = '', onClose, children, foot, isForm = false } = props;
  const ref = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const dialog = ref.current;
    if (!dialog || dialog.open) return;
    // A link can open a dialog in an iframe. An inert one doesn't take the focus from the surrounding page.
    dialog.inert = isFocusOutside();
    dialog.showModal();
    dialog.inert = false;
  }, []);
  // Call `onClose` now. The browser's close event comes a frame later, and keys pressed before it belong to the page.
  const close = () => {
    ref.current?.close();
    onClose();
  };
  return (
    <dialog
      ref={ref}
      className={`dialog ${className}`}
      aria-label={title}
      onClose={onClose}
      onClick={(click) => click.target === ref.current && close()}
      // In an iframe, Chromium doesn't scroll the surrounding page to a fixed control that Tab has reached.
      onKeyUp={({ key, altKey, ctrlKey, metaKey }) => key === 'Tab' && !(altKey || ctrlKey || metaKey) && revealFrame()}
      onKeyDown={(press) => {
        if (press.key !== 'Escape' || press.defaultPrevented || isComposing(press.nativeEvent)) return;
        press.preventDefault();
        close();
      }}
    >
      <header className="dialog-head">
        <h2>{title}</h2>
        <Button className="bare icon small" aria-label={t`Close`} onClick={close}>
          <X aria-hidden />
        </Button>
      </header>
      <div className="dialog-body more-below" tabIndex={isForm ? -1 : 0}>
        {children}
      </div>
      {foot ? <footer className="dialog-foot">{foot}</footer> : null}
      <LiveRegion />
    </dialog>
  );
}
