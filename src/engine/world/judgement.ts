// Whether a condition holds, and if not, what is the case instead.
import type { Mismatch } from '../../model/mismatch.ts';

export type Judgement = { readonly holds: true } | { readonly holds: false; readonly mismatch: Mismatch };

export const HOLDS: Judgement = { holds: true };

export const unmet = (mismatch: Mismatch): Judgement => ({ holds: false, mismatch });
