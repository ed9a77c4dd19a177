// Keeps the browser's translation away from code, in elements that show either code or prose.
import { KV_OP_TYPES } from '../../model/kv/kv.ts';

/** A process (`n3`), a field (`votedFor`) or an operation (`put x 1`). */
const CODE = new RegExp(String.raw`^([a-z]\d+|[a-z]+[A-Z]\w+|(${KV_OP_TYPES.join('|')}|del) .+)$`);

export const translateAttribute = (text: string): 'no' | undefined => (CODE.test(text) ? 'no' : undefined);
