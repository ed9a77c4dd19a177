// What Ctrl+P opens in a lesson. It prints the handout at once.
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { selectScenario } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import { IfDraftAccepted } from './IfDraftAccepted.tsx';
import { PrintExport } from './PrintExport.tsx';

export default function PrintDialog(): ReactNode {
  const isPreview = usePage((state) => state.isPreview);
  const scenario = usePage(selectScenario);
  return (
    <Dialog title={t`Print or PDF`} className="share" isForm onClose={() => openDialog(null)}>
      <IfDraftAccepted run={{ isPreview, scenario }}>
        <PrintExport first="handout" />
      </IfDraftAccepted>
    </Dialog>
  );
}
