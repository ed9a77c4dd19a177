// Tells a learner which case of an exercise their code gets wrong.
import type { Called } from '../../model/ownRule.ts';
import { t } from '../../translations/translate.ts';
import type { Exercise } from './exercises.ts';

/** A wrong result. */
export interface Mistake {
  readonly message: string;
  /** The call, as one would write it. */
  readonly call: string;
}

/** The first case that the code doesn't pass; null: it passes all. `results` are in the order of the cases. */
export function firstMistake(
  { rule, cases }: Pick<Exercise, 'rule' | 'cases'>,
  results: readonly Called[],
): Mistake | Extract<Called, { readonly ok: false }> | null {
  for (const [i, { args, returns, why }] of cases.entries()) {
    const result = results[i];
    if (!result) continue;
    if (!result.ok) return result;
    if ((result.value ?? null) === returns) continue;
    const [reason, right] = [t(why), JSON.stringify(returns)];
    const message =
      result.value === undefined
        ? t`${reason} It should return ${right}, but your code returned nothing. Is a “return” missing?`
        : t`${reason} It should return ${right}, but your code returned ${short(JSON.stringify(result.value))}.`;
    return { message, call: `${rule}(${args.map(shown).join(', ')})` };
  }
  return null;
}

const short = (text: string) => (text.length > 60 ? `${text.slice(0, 59)}…` : text);

/** A value as one would write it, without what only the sandbox needs. */
function shown(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(shown).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if ('terms' in value) {
    const [, ...terms] = value.terms as number[];
    if (terms.length === 0) return t`an empty log`;
    const list = terms.join(', ');
    return terms.length === 1 ? t`a log with an entry of term ${list}` : t`a log with entries of terms ${list}`;
  }
  return `{ ${Object.entries(value)
    .map(([name, one]) => `${name}: ${shown(one)}`)
    .join(', ')} }`;
}
