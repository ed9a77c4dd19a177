// A React error boundary. An error in one view doesn't blank the whole page.
import { Component, type ErrorInfo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../translations/translate.ts';
import { viewFailureText } from '../session/loadFailure.ts';
import { pageStore } from '../store/store.ts';
import { Button } from './Button.tsx';

interface Props {
  /** The view's name in the error message, such as "The stage". */
  readonly name: string;
  readonly children: ReactNode;
  /** Reports the error elsewhere. Nothing is then shown in the view's place. */
  readonly onError?: (error: unknown) => void;
}

/** Says what the error means for the run, which can change while the message is shown. */
function Consequence({ error }: { readonly error: Error }): ReactNode {
  return <p className="muted">{useStore(pageStore, (state) => viewFailureText(error, state))}</p>;
}

/** Shows an error message in place of a failed view, with a button to render it again. */
export class ErrorBoundary extends Component<Props, { readonly error: Error | null }> {
  override state: { readonly error: Error | null } = { error: null };

  static getDerivedStateFromError(error: unknown) {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  override componentDidCatch(error: unknown, info: ErrorInfo) {
    console.error(`${this.props.name} couldn’t be shown`, error, info.componentStack);
    this.props.onError?.(error);
  }

  override render() {
    const { error } = this.state;
    if (error === null) return this.props.children;
    if (this.props.onError) return null;
    return (
      <div className="fault" role="alert">
        <h2>{t`${this.props.name} couldn’t be shown`}</h2>
        <Consequence error={error} />
        <p className="code faint">{error.message}</p>
        <div className="fault-actions">
          <Button className="solid" onClick={() => this.setState({ error: null })}>{t`Try again`}</Button>
          <Button onClick={() => location.reload()}>{t`Reload the page`}</Button>
        </div>
      </div>
    );
  }
}
