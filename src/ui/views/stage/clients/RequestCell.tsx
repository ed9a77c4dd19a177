// The request line's place on the stage. A small stage shows a button in its place, which opens it (stageGrid.css).
import { Keyboard } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { idsOfKind } from '../../../../model/scenario/processes.ts';
import { t } from '../../../../translations/translate.ts';
import { selectHasDetails } from '../../../store/phoneDetails.ts';
import { usePage } from '../../../store/store.ts';
import { Button } from '../../../widgets/Button.tsx';
import RequestForm from './RequestForm.tsx';

export default function RequestCell(): ReactNode {
  const processes = usePage(({ world }) => world?.processes);
  const clerks = useMemo(() => idsOfKind(processes ?? [], 'clerk'), [processes]);
  const [isOpen, setOpen] = useState(false);
  const cell = useRef<HTMLDivElement>(null);
  const hasDetails = usePage(selectHasDetails);
  // Details takes much of a phone's height, and the ring and its caption need the rest. But a request can open Details too,
  // and its sender may want to type the next one.
  useEffect(() => {
    if (hasDetails && !cell.current?.contains(document.activeElement)) setOpen(false);
  }, [hasDetails]);

  function toggle(): void {
    // A phone shows its keyboard only if the field gets the focus during the tap.
    flushSync(() => setOpen(!isOpen));
    if (!isOpen) cell.current?.querySelector('input')?.focus();
  }

  return (
    <>
      <Button className="bare request-toggle" aria-label={t`Type a request`} aria-expanded={isOpen} onClick={toggle}>
        <Keyboard aria-hidden />
        {t`Type [as on a keyboard]`}
      </Button>
      {/* A phone's keyboard can make the stage small, which must not take the line away. */}
      <div className={isOpen ? 'request-cell open' : 'request-cell'} ref={cell} onFocusCapture={() => setOpen(true)}>
        <RequestForm clerks={clerks} />
      </div>
    </>
  );
}
