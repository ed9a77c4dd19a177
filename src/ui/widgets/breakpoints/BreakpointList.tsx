// The list of breakpoints, with a field to add one, and buttons to run to the next and the previous.
import { X } from 'lucide-react';
import { type FormEvent, useRef, useState } from 'react';
import type { Breakpoint } from '../../../model/scenario/breakpoint.ts';
import { adviceOnTrigger, type TriggerAdvice } from '../../../scenario/triggerCorrection.ts';
import { t } from '../../../translations/translate.ts';
import { syntaxErrorText } from '../../../wording/scenario/errors.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import { NEXT_BREAKPOINT_ACTION, PREVIOUS_BREAKPOINT_ACTION } from '../../actions/breakpointActions.ts';
import { addBreakpoint, removeBreakpoint, switchBreakpoint } from '../../actions/breakpoints.ts';
import { session } from '../../app/pageSession.ts';
import { releaseFocus } from '../../browser/keepFocus.ts';
import { parseBreakpoint } from '../../session/parsedBreakpoints.ts';
import { selectBreakpoints, selectScenario, withUserCommands } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { Button } from '../Button.tsx';
import { ConditionExamples, ConditionField, selectErrorRange } from '../condition/ConditionField.tsx';
import { breakpointExamplesFor } from '../condition/examples.ts';
import { useKeptState } from '../useKeptState.ts';
import './breakpoints.css';

/** `onRun` closes the dialog when the run starts. */
export function BreakpointList({ onRun }: { readonly onRun: () => void }) {
  const scenario = usePage(selectScenario);
  const breakpoints = usePage(selectBreakpoints);
  const examples = breakpointExamplesFor(scenario.setup);
  const [kept, setText] = useKeptState<string>('breakpoint');
  const text = kept ?? '';
  const [advice, setAdvice] = useState<TriggerAdvice | null>(null);
  const field = useRef<HTMLInputElement>(null);

  /** Returns the new breakpoint's text, or null if it was refused. */
  const add = (typed: string): string | null => {
    const state = pageStore.getState();
    const read = parseBreakpoint(typed, state);
    setAdvice(read.ok ? null : adviceOnTrigger(typed, read.error, withUserCommands(state)));
    if (!read.ok) selectErrorRange(field.current, read.error);
    if (!read.ok || !addBreakpoint(read.text)) return null;
    setText('');
    return read.text;
  };
  const addAndRun = (typed: string) => {
    const added = add(typed);
    if (added === null) return;
    releaseFocus(); // so that the keys are the page's again, and Space stops the search
    onRun();
    void session.runToBreakpoint(true, added);
  };
  const submit = (event: FormEvent) => {
    event.preventDefault();
    addAndRun(text);
  };

  return (
    <div className="breakpoints">
      {breakpoints.length > 0 && (
        <>
          <ul className="breakpoint-list" aria-label={t`Breakpoints`}>
            {breakpoints.map((breakpoint) => (
              <BreakpointRow key={breakpoint.text} breakpoint={breakpoint} />
            ))}
          </ul>
          {/* biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the clicks are those of its buttons */}
          <div className="breakpoint-runs" onClick={onRun}>
            <ActionButton action={PREVIOUS_BREAKPOINT_ACTION} className="button small" />
            <ActionButton action={NEXT_BREAKPOINT_ACTION} className="button small" />
          </div>
        </>
      )}
      <form onSubmit={submit}>
        <ConditionField
          field={field}
          text={text}
          error={advice?.error ?? null}
          correction={advice?.correction ?? null}
          about={t`The run stops when this happens or becomes true. You can also click the dot beside a line or a value.`}
          examples={examples}
          onChange={(typed) => {
            setText(typed);
            setAdvice(null);
          }}
        >
          <span className="breakpoint-buttons">
            <Button onClick={() => add(text)}>{t`Add [as a breakpoint]`}</Button>
            <Button type="submit" className="solid">{t`Run [as verb]`}</Button>
          </span>
        </ConditionField>
      </form>
      <ConditionExamples examples={examples} onPick={addAndRun} />
    </div>
  );
}

function BreakpointRow({ breakpoint }: { readonly breakpoint: Breakpoint }) {
  const { text, isOn } = breakpoint;
  const read = usePage((state) => parseBreakpoint(text, state));
  return (
    <li>
      <label>
        <input type="checkbox" checked={isOn} onChange={() => switchBreakpoint(text, !isOn)} />
        <code>{text}</code>
      </label>
      <Button
        className="bare small icon"
        aria-label={t`Remove the breakpoint ${text}`}
        onClick={() => removeBreakpoint(text)}
      >
        <X aria-hidden />
      </Button>
      {!read.ok && <p>{syntaxErrorText(read.error)}</p>}
    </li>
  );
}
