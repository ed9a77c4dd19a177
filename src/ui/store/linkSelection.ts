// Encodes the selected object as one word of a link.

import { MAX_VIEW_WORD_CHARS } from '../../links/link.ts';
import { escapeKey, unescapeKey } from '../../links/linkKey.ts';
import type { Fold, Selection } from './store.ts';

const encodeFold = ({ node, first, last }: Fold): string => `${node}.${first}-${last}`;

function decodeFold(word: string): Fold | null {
  const [, node, from, to] = /^([mns]\d+)\.([1-9]\d{0,8})-(\d{1,9})$/.exec(word) ?? [];
  const [first, last] = [Number(from), Number(to)];
  return node && first <= last ? { node, first, last } : null;
}

/**
 * Encodes a selection for a link: `n4`, `n1>n3`, `n1>n3@1000`, `n4.6` (entry), `op3`, `why137.0` (event), or
 * `why137.0-n1>n3@1000` (event, without a message), `shard2`, `group101`, `n4.snapshot`, `n4.store`, or `n4.store.color` (one key).
 * A fold is `n4.3-80`, and an entry from its list is `n4.6_n4.3-80`.
 */
export function encodeSelection(selection: Selection | null): string | null {
  switch (selection?.kind) {
    case 'node':
    case 'message':
      return selection.id;
    case 'link':
      return `${selection.from}>${selection.to}`;
    case 'entry':
      return `${selection.node}.${selection.index}${selection.fold ? `_${encodeFold(selection.fold)}` : ''}`;
    case 'fold':
      return encodeFold(selection);
    case 'snapshot':
      return `${selection.node}.snapshot`;
    case 'store': {
      const store = `${selection.node}.store`;
      const word = selection.key === undefined ? store : `${store}.${escapeKey(selection.key)}`;
      return word.length <= MAX_VIEW_WORD_CHARS ? word : store;
    }
    case 'shard':
      return `shard${selection.shard}`;
    case 'group':
      return `group${selection.group}`;
    case 'operation':
      return `op${selection.offset}`;
    case 'event':
      return `why${selection.ref.step}.${selection.ref.n}${selection.lost ? `-${selection.lost}` : ''}`;
    default:
      return null;
  }
}

/** The reverse of `encodeSelection`. Returns null for an invalid word. */
export function decodeSelection(word: string | null): Selection | null {
  if (word === null) return null;
  const [, from, to, message] = /^([cfmnsw]\d+)>([cfmnsw]\d+)(@[\d.*]+)?$/.exec(word) ?? [];
  if (from && to) return message ? { kind: 'message', id: word } : { kind: 'link', from, to };
  const [, node, index] = /^([cfmnsw]\d+)(?:\.(\d+))?$/.exec(word) ?? [];
  if (node) return index ? { kind: 'entry', node, index: Number(index) } : { kind: 'node', id: node };
  const [, holder, picked, range = ''] = /^(?:([mns]\d+)\.(\d+)_)?(.*)$/.exec(word) ?? [];
  const fold = decodeFold(range);
  if (fold) return holder ? { kind: 'entry', node: holder, index: Number(picked), fold } : { kind: 'fold', ...fold };
  const [, owner, part, key] = /^([mns]\d+)\.(snapshot|store)(?:\.(\w*))?$/.exec(word) ?? [];
  if (owner && part === 'snapshot') return { kind: 'snapshot', node: owner };
  if (owner) return { kind: 'store', node: owner, ...(key !== undefined && { key: unescapeKey(key) }) };
  const [, step, n, lost] = /^why(\d{1,15})\.(\d{1,9})(?:-(\w+>\w+@[\d.*]+))?$/.exec(word) ?? [];
  if (step) return { kind: 'event', ref: { step: Number(step), n: Number(n) }, ...(lost && { lost }) };
  const [, kind, number] = /^(shard|group)(\d{1,9})$/.exec(word) ?? [];
  if (kind === 'shard') return { kind, shard: Number(number) };
  if (kind === 'group') return { kind, group: Number(number) };
  const [, offset] = /^op(\d+)$/.exec(word) ?? [];
  return offset ? { kind: 'operation', offset: Number(offset) } : null;
}
