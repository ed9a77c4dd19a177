// What the build's plugins use of bundle.mjs.
export function bundle(entry: string): Promise<string>;
