// What TypeScript uses of setup.mjs: the root of the repository, and the path of each browser, or null if it isn't installed.
export const ROOT: string;
export function findChromium(): string | null;
export function findFirefox(): string | null;
export function findWebKit(): string | null;
