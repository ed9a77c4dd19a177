// Reads and writes records whose keys come from users. A plain `record[key]` finds the inherited `constructor`, and assigning to
// `__proto__` stores nothing.

export function ownValue<T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined {
  return record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}

/** Copies the record with one key set. */
export function withKey<T>(record: Readonly<Record<string, T>> | undefined, key: string, value: T): Record<string, T> {
  // A computed key is right for every name, but takes twice as long as an assignment.
  if (key === '__proto__') return { ...record, [key]: value };
  const next = { ...record };
  next[key] = value;
  return next;
}
