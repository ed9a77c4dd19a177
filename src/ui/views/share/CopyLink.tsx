// The button that copies a link. The URL itself is shown only if the browser refuses to copy it.
import { Check, Link } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { Button } from '../../widgets/Button.tsx';
import { CopyLabel } from '../../widgets/CopyLabel.tsx';
import { copyText } from '../../widgets/copy.ts';
import { HostQueryBox } from './HostQueryBox.tsx';

interface CopyLinkProps {
  readonly url: string;
  /** Returns the URL once the last keys typed are in it, or null if it must not be copied. */
  readonly finalUrl?: () => Promise<string | null>;
  /** Fields above the button. Submitting one copies the link. */
  readonly children?: ReactNode;
}

export function CopyLink({ url, finalUrl, children }: CopyLinkProps): ReactNode {
  const [attempt, setAttempt] = useState<{ readonly url: string; readonly isCopied: boolean } | null>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    if (attempt) area.current?.focus();
  }, [attempt]);
  const isCopied = attempt?.url === url && attempt.isCopied;
  const isBlocked = attempt?.isCopied === false;
  const advice = isBlocked && t`Your browser blocked copying. The text is selected: press Ctrl+C or ⌘C.`;
  useAnnouncement(advice);

  async function copy(): Promise<void> {
    const text = finalUrl ? await finalUrl() : url;
    setAttempt(text === null ? null : { url: text, isCopied: await copyText(text) });
  }

  return (
    <form
      className="copy-link"
      onSubmit={(submit) => {
        submit.preventDefault();
        void copy();
      }}
    >
      {children}
      <div className="copy-line">
        <Button type="submit" className="solid" value={url}>
          {isCopied ? <Check aria-hidden /> : <Link aria-hidden />}
          <CopyLabel label={t`Copy link`} isCopied={isCopied} />
        </Button>
        {advice && <span className="muted">{advice}</span>}
      </div>
      <HostQueryBox />
      {url.startsWith('file:') && (
        <p className="share-note">{t`This link opens a file on your disk, so it works only on this computer.`}</p>
      )}
      {isBlocked && (
        <textarea
          ref={area}
          className="field"
          aria-label={t`Link, ${countText(url.length)} characters`}
          readOnly
          rows={3}
          value={url}
          onFocus={(focus) => focus.target.select()}
        />
      )}
    </form>
  );
}
