// Gives the parts of states numbers: parts that mean the same to the protocol have the same one. A state is then a row of numbers.
import { logicalText, type Renaming } from './logicalState.ts';

/** A part of the state with its hash under every renaming of the servers. */
export interface CatalogueSection<T> {
  readonly value: T;
  readonly hashes: Int32Array;
}

/** The parts of one kind, by number. */
export interface Catalogue<T> {
  readonly parts: readonly CatalogueSection<T>[];
  readonly numberOf: (value: T) => number;
}

/** 64 bits of a text, in two halves. */
function hashText(text: string, into: Int32Array, at: number): void {
  let a = 0x811c9dc5;
  let b = 0x2545f491;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    a = Math.imul(a ^ unit, 0x01000193) ^ (a >>> 15);
    b = Math.imul(((b << 5) | (b >>> 27)) ^ unit, 0x9e3779b1) ^ (b >>> 13);
  }
  into[at] = Math.imul(a ^ (a >>> 16), 0x85ebca6b);
  into[at + 1] = Math.imul(b ^ (b >>> 15), 0xc2b2ae35);
}

/** An empty catalogue. `names`: the ways in which the servers can change places. */
export function catalogue<T>(names: readonly Renaming[]): Catalogue<T> {
  const known = new Map<string, number>();
  const parts: CatalogueSection<T>[] = [];
  const numberOf = (value: T): number => {
    const text = logicalText(value);
    let number = known.get(text);
    if (number === undefined) {
      number = parts.length;
      known.set(text, number);
      const hashes = new Int32Array(names.length * 2);
      names.forEach((renaming, i) => {
        hashText(logicalText(value, renaming), hashes, i * 2);
      });
      parts.push({ value, hashes });
    }
    return number;
  };
  return { parts, numberOf };
}
