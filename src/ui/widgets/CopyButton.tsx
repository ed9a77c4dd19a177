// A button that copies a text to the clipboard, and then shows "Copied".
import { useState } from 'react';
import { t } from '../../translations/translate.ts';
import { Button } from './Button.tsx';
import { CopyLabel } from './CopyLabel.tsx';
import { copyText } from './copy.ts';

/** `text` is called when the button is pressed. */
export function CopyButton({
  label,
  text,
  className = '',
}: {
  readonly label: string;
  readonly text: () => string;
  readonly className?: string;
}) {
  const [isCopied, setCopied] = useState(false);
  async function copy(): Promise<void> {
    const isDone = await copyText(text());
    setCopied(isDone);
    if (!isDone) prompt(t`Your browser blocked copying. The text is selected: press Ctrl+C or ⌘C.`, text());
  }
  return (
    <Button className={className} onClick={copy}>
      <CopyLabel label={label} isCopied={isCopied} />
    </Button>
  );
}
