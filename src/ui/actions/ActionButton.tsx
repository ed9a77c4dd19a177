// A button for an action. Its tooltip shows the shortcut, and why the action is unavailable. On touch screens, a notice shows
// why.
import type { ReactNode } from 'react';
import { t } from '../../translations/translate.ts';
import { capitalize } from '../../wording/text/richText.ts';
import { notify } from '../session/notices.ts';
import { pageStore, usePage } from '../store/store.ts';
import { type Action, runAction } from './action.ts';
import { isKeyOn } from './characterKeys.ts';
import { shortcutText } from './shortcutText.ts';

/** `children` replaces the label. Set `showsLabel` if it contains the label, which then names the button by itself. */
export function ActionButton(props: {
  readonly action: Action;
  readonly className?: string;
  readonly label?: string;
  readonly showsLabel?: boolean;
  readonly children?: ReactNode;
}) {
  const { action, className = 'button', label = t(action.label), children, showsLabel = !children } = props;
  const reason = usePage((state) => action.unavailable?.(state) ?? null);
  const key = usePage((state) => action.keys?.find((shortcut) => isKeyOn(shortcut, state)));
  const hint = key === undefined ? label : t`${label} (${shortcutText(key)})`;
  return (
    <button
      type="button"
      className={className}
      aria-label={showsLabel ? undefined : label}
      aria-disabled={reason !== null}
      aria-keyshortcuts={key?.replace('$mod', 'Control')}
      title={reason === null ? hint : t`${hint}: ${reason}`}
      onClick={() => notifyUnavailable(label, runAction(action))}
    >
      {children ?? label}
    </button>
  );
}

/** Shows a notice that says why an action is unavailable. Does nothing if `reason` is null. */
export function notifyUnavailable(label: string, reason: string | null): void {
  if (reason === null) return;
  notify(pageStore, {
    tone: 'info',
    title: t`Not available: ${label}`,
    detail: capitalize(t`${reason}.`),
    action: null,
  });
}
