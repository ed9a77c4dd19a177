// A row with a button that saves a file, and a hook that tracks the saving status.
import { type ReactNode, useCallback, useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { announce, useAnnouncement } from '../../announcer/announce.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { Button } from '../../widgets/Button.tsx';

interface FileSaver {
  readonly status: string;
  /** Shows progress, which isn't announced. */
  readonly setStatus: (text: string) => void;
  readonly showProblem: (text: string) => void;
  readonly isBusy: boolean;
  /** Creates and saves a file. If `make` throws, the error's message is shown to the user. */
  readonly save: (make: () => Promise<Blob>, endingOf: (file: Blob) => string) => Promise<void>;
}

/** `name` is the file name without its extension. */
export function useFileSaver(name: string): FileSaver {
  const [status, setStatus] = useState('');
  const [isBusy, setBusy] = useState(false);
  useAnnouncement(isBusy && t`One moment…`);
  const showProblem = useCallback((text: string): void => {
    setStatus(text);
    announce(text);
  }, []);
  const save: FileSaver['save'] = async (make, endingOf) => {
    setBusy(true);
    setStatus(t`One moment…`);
    try {
      const file = await make();
      const fullName = name + endingOf(file);
      const confirmation = t`Saved as ${fullName}, ${exactSizeText(file.size)}`;
      downloadFile(fullName, file, confirmation);
      setStatus(confirmation);
    } catch (error) {
      showProblem(error instanceof Error ? error.message : String(error));
    }
    setBusy(false);
  };
  return { status, setStatus, showProblem, isBusy, save };
}

interface RowProps {
  readonly label: string;
  readonly isBusy: boolean;
  /** Why the file can't be created, as a text that follows "Not available:". */
  readonly unavailable?: string | null;
  readonly onSave: () => void;
  readonly children: ReactNode;
}

export function SaveRow({ label, isBusy, unavailable = null, onSave, children }: RowProps) {
  return (
    <li>
      {/* A busy button isn't `disabled`, because it would lose the focus. */}
      <Button disabled={unavailable !== null} aria-disabled={isBusy || undefined} onClick={isBusy ? undefined : onSave}>
        {label}
      </Button>
      <span>{unavailable === null ? children : t`Not available: ${unavailable}`}</span>
    </li>
  );
}
