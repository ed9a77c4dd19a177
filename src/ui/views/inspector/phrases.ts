// Short phrases that several panels of the inspector put together.
import { t } from '../../../translations/translate.ts';

/** The last part of a fact that doesn't list all its values. */
export const morePart = (left: number): [string, string] => [
  t`and [as before the rest]`,
  t`${left} more [as the rest]`,
];

export const yesOrNo = (isSo: boolean): string => (isSo ? t`yes [as value]` : t`no [as value]`);
