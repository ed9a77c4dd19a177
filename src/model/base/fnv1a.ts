// The 32-bit FNV-1a hash. Links, homework and traces store its values, so they must never change.

/** The hash of nothing. */
export const FNV_START = 0x811c9dc5;

/** Continues a hash with one byte or UTF-16 unit. The result is signed. */
export const addToFnv = (hash: number, unit: number): number => Math.imul(hash ^ unit, 0x01000193);

/** Returns the unsigned hash of a text's UTF-16 units. */
export function fnvOfText(text: string): number {
  let hash = FNV_START;
  for (let i = 0; i < text.length; i++) hash = addToFnv(hash, text.charCodeAt(i));
  return hash >>> 0;
}
