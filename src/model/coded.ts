// How the engine says what went wrong: as a code with the values that matter. src/wording turns each into a sentence.

/** Makes a union from a table of codes and their values: `{ late: { by: number } }` gives `{ code: 'late', by: number }`. */
export type Coded<Table> = { [Code in keyof Table]: { readonly code: Code } & Readonly<Table[Code]> }[keyof Table];

/** The values of a code that needs none. */
export type NoValues = object;
