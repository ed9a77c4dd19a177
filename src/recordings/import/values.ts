// Values of the author's structs as the recorder writes them: how they are looked up, and what they look like.

/** What a value looks like. list: log entries. ints: one whole number for each server. */
export type ValueType = 'int' | 'bool' | 'text' | 'list' | 'ints' | 'null' | 'other';

/** The fields of a struct as they were seen, with the types of their values. A field inside a field is `outer.inner`. */
export type Shape = ReadonlyMap<string, ReadonlySet<ValueType>>;

/** A struct: its fields by the author's names. Lists of log entries are `{"@": "1-3,7"}`, the numbers of their entries. */
export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value at `outer.inner`. */
export function valueAt(fields: unknown, path: string | null | undefined): unknown {
  if (path === null || path === undefined) return undefined;
  let value = fields;
  for (const name of path.split('.')) {
    if (!isFields(value) || !Object.hasOwn(value, name)) return undefined;
    value = value[name];
  }
  return value;
}

export function intAt(fields: unknown, path: string | null | undefined): number | undefined {
  const value = valueAt(fields, path);
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

export function boolAt(fields: unknown, path: string | null | undefined): boolean | undefined {
  const value = valueAt(fields, path);
  return typeof value === 'boolean' ? value : undefined;
}

/** A number for each server: an array, or a map by number. */
export function intsAt(fields: unknown, path: string | null | undefined): ReadonlyMap<number, number> | undefined {
  const value = valueAt(fields, path);
  if (value === undefined || typeOf(value) !== 'ints') return undefined;
  return new Map(Object.entries(value as object).map(([server, number]) => [Number(server), number as number]));
}

/** Entry numbers in a row, both ends included. */
export type EntryRun = readonly [number, number];

/** Lists are looked at again and again while they don't change. */
const readBefore = new WeakMap<object, readonly EntryRun[]>();

/** The numbers of the entries in a list. */
export function entriesAt(fields: unknown, path: string | null | undefined): readonly EntryRun[] | undefined {
  const value = valueAt(fields, path);
  if (!isFields(value) || typeof value['@'] !== 'string') return undefined;
  const known = readBefore.get(value) ?? readRuns(value['@']);
  if (known) readBefore.set(value, known);
  return known;
}

/** `1-3,7`, letter by letter: the lists of long logs are most of a file. */
function readRuns(text: string): readonly EntryRun[] | undefined {
  const runs: EntryRun[] = [];
  let first = -1;
  let number = -1;
  for (let i = 0; i <= text.length; i++) {
    const digit = text.charCodeAt(i) - 48;
    if (digit >= 0 && digit <= 9) number = Math.max(0, number) * 10 + digit;
    else if (number < 0) return text === '' ? runs : undefined;
    else if (text[i] === '-' && first < 0) {
      first = number;
      number = -1;
    } else if (i === text.length || text[i] === ',') {
      if (first > number) return undefined;
      runs.push([first < 0 ? number : first, number]);
      first = number = -1;
    } else return undefined;
  }
  return runs;
}

/** How deep structs in structs are looked at. */
const DEEPEST = 3;

function typeOf(value: unknown): ValueType | 'struct' {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'text';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'other';
  if (Array.isArray(value)) return value.every(Number.isInteger) ? 'ints' : 'other';
  const keys = Object.keys(value as object);
  if ('@' in (value as object)) return 'list';
  const isByServer = keys.length > 0 && keys.every((key) => /^\d{1,3}$/.test(key));
  return isByServer && Object.values(value as object).every(Number.isInteger) ? 'ints' : 'struct';
}

/** Adds the fields of a struct, and the types of their values, to what has been seen of it. */
export function notice(shape: Map<string, Set<ValueType>>, fields: unknown, outer = '', depth = 1): void {
  if (!isFields(fields)) return;
  for (const name of Object.keys(fields)) {
    const value = fields[name];
    // An empty map says nothing about what it will hold.
    if (isFields(value) && Object.keys(value).length === 0) continue;
    const type = typeOf(value);
    const path = outer + name;
    if (type === 'struct' && depth < DEEPEST) notice(shape, value, `${path}.`, depth + 1);
    // A struct can be a value, too: the command in an entry.
    const own = type === 'struct' ? 'other' : type;
    const types = shape.get(path);
    if (types) types.add(own);
    else shape.set(path, new Set([own]));
  }
}

/** The structs of a program by name, as far as they have been seen. */
export type Shapes = ReadonlyMap<string, Shape>;

/** A value as one short text: `101`, `put x 1`. */
export function textOfValue(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}
