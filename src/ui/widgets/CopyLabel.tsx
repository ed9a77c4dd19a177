// The label of a button that copies. It's as wide as the longer of its texts, so that no button moves under the pointer.
import type { ReactNode } from 'react';
import { t } from '../../translations/translate.ts';

interface Props {
  readonly label: string;
  readonly copiedLabel?: string;
  readonly isCopied: boolean;
}

export function CopyLabel({ label, copiedLabel = t`Copied`, isCopied }: Props): ReactNode {
  return (
    <span className="copy-label" data-other={isCopied ? label : copiedLabel}>
      {isCopied ? copiedLabel : label}
    </span>
  );
}
