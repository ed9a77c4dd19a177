// A button for an action. Its tooltip tells the key, and why the action isn't available. A finger sees no tooltip: after a tap, a
// notice tells why.
import type { ReactNode } from 'react';
import { t } from '../../translations/translate.ts';
import { capital } from '../../wording/richText.ts';
import { notify } from '../session/notices.ts';
import { pageStore, usePage } from '../store/store.ts';
import { type Action, runAction } from './action.ts';
import { keyText } from './keyText.ts';

/** `children`: an icon instead of the label. */
export function ActionButton(props: {
  readonly action: Action;
  readonly className?: string;
  readonly label?: string;
  readonly children?: ReactNode;
}) {
  const { action, className = 'button', label = t(action.label), children } = props;
  const reason = usePage((state) => action.unavailable?.(state) ?? null);
  const [key] = action.keys ?? [];
  const hint = key === undefined ? label : t`${label} (${keyText(key)})`;
  return (
    <button
      type="button"
      className={className}
      aria-label={children ? label : undefined}
      aria-disabled={reason !== null}
      aria-keyshortcuts={key?.replace('$mod', 'Control')}
      title={reason === null ? hint : t`${hint}: ${reason}`}
      onClick={() => tellRefusal(label, runAction(action))}
    >
      {children ?? label}
    </button>
  );
}

/** `reason`: null if it was available. */
export function tellRefusal(label: string, reason: string | null): void {
  if (reason === null) return;
  notify(pageStore, {
    tone: 'info',
    title: t`Not available: ${label}`,
    detail: capital(t`${reason}.`),
    action: null,
  });
}
