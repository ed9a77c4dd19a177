// Holds a view that has no place in the page's layout, such as a dialog. If it fails, a notice says so, because a
// message in its place would be below the screen.
import type { ReactElement, ReactNode } from 'react';
import { t } from '../../translations/translate.ts';
import { isLoadFailure, notifyLoadFailure, offerReload, viewFailureText } from '../session/loadFailure.ts';
import { ErrorBoundary } from '../widgets/ErrorBoundary.tsx';

interface Props {
  /** The view's name in the notice, such as "The menu". */
  readonly name: string;
  readonly onFailure?: () => void;
  readonly children: ReactNode;
}

export function Overlay({ name, onFailure, children }: Props): ReactElement {
  function report(error: unknown): void {
    onFailure?.();
    if (isLoadFailure(error)) notifyLoadFailure();
    else offerReload({ tone: 'warning', title: t`${name} couldn’t be shown`, detail: viewFailureText(error) });
  }
  return (
    <ErrorBoundary name={name} onError={report}>
      {children}
    </ErrorBoundary>
  );
}
