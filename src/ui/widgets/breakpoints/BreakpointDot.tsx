// A button that sets and removes one breakpoint, beside a value or a message.
import type { ReactNode } from 'react';
import type { NodeId } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import { changeBreakpoint, toggleBreakpoint } from '../../actions/breakpoints.ts';
import { usePage } from '../../store/store.ts';
import './breakpoints.css';

/** The dot that stops the run whenever a server's value changes. A value that can't be watched has none. */
export function ChangeDot({ id, field }: { readonly id: NodeId; readonly field: string }): ReactNode {
  return <BreakpointDot text={changeBreakpoint(id, field)} />;
}

interface DotProps {
  /** Without a text, there is no button. */
  readonly text: string | null;
  /** A visible label. */
  readonly children?: string;
}

export function BreakpointDot({ text, children }: DotProps) {
  const isOn = usePage(({ breakpoints }) => breakpoints.some((one) => one.isOn && one.text === text));
  if (text === null) return null;
  const label = children === undefined ? t`Breakpoint: ${text}` : undefined;
  return (
    <button
      type="button"
      className={children === undefined ? 'breakpoint-dot' : 'breakpoint-dot labelled'}
      aria-pressed={isOn}
      aria-label={label}
      title={label}
      onClick={() => toggleBreakpoint(text)}
    >
      {children}
    </button>
  );
}
