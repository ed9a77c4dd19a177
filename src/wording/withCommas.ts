// Short remarks in a row, with the comma of the reader's language.
import { t } from '../translations/translate.ts';

/** `2 lost, 1 not on the leader`. Those that don't apply are left out. */
export function withCommas(...remarks: readonly (string | false | null)[]): string {
  return remarks.reduce<string>((before, remark) => {
    if (!remark) return before;
    return before === '' ? remark : t`${before}, ${remark}`;
  }, '');
}
