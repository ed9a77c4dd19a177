// A read-only field with a button that copies its text.
import { Check, Copy } from 'lucide-react';
import { useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { Button } from '../../widgets/Button.tsx';
import { CopyLabel } from '../../widgets/CopyLabel.tsx';
import { copyText } from '../../widgets/copy.ts';

/** How long "Copied" is shown. */
const COPIED_NOTICE_MS = 2500;

/** A read-only text area with a copy button. If copying fails, the text is selected. */
export function CopyField(props: {
  readonly label: string;
  readonly text: string;
  readonly rows: number;
  readonly button: string;
}) {
  const { label, text, rows, button } = props;
  const [copyState, setCopyState] = useState<'copied' | 'by hand' | null>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const advice = copyState === 'by hand' && t`Your browser blocked copying. The text is selected: press Ctrl+C or ⌘C.`;
  useAnnouncement(advice);
  useEffect(() => {
    if (copyState !== 'copied') return;
    const timer = setTimeout(() => setCopyState(null), COPIED_NOTICE_MS);
    return () => clearTimeout(timer);
  }, [copyState]);
  const copy = async () => {
    const copied = await copyText(text);
    setCopyState(copied ? 'copied' : 'by hand');
    if (!copied) area.current?.select();
  };
  return (
    <div className="copy-field">
      <label htmlFor={id} className="heading">
        {label}
      </label>
      <textarea
        ref={area}
        id={id}
        className="field"
        readOnly
        rows={rows}
        value={text}
        spellCheck={false}
        onFocus={(focus) => focus.target.select()}
      />
      <div className="copy-line">
        <Button onClick={() => void copy()}>
          {copyState === 'copied' ? <Check aria-hidden="true" /> : <Copy aria-hidden="true" />}
          <CopyLabel label={button} isCopied={copyState === 'copied'} />
        </Button>
        {advice && <span className="muted">{advice}</span>}
      </div>
    </div>
  );
}
