// A button that copies a text, and says so.
import { useState } from 'react';
import { t } from '../../translations/translate.ts';
import { copyText } from './copy.ts';

/** `text` is asked for when the button is pressed. */
export function CopyButton({ label, text }: { readonly label: string; readonly text: () => string }) {
  const [isCopied, setCopied] = useState(false);
  return (
    <button type="button" className="button" onClick={async () => setCopied(await copyText(text()))}>
      {isCopied ? t`Copied` : label}
    </button>
  );
}
