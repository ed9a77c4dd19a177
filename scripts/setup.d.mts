// The types of what TypeScript files use from setup.mjs.
export const ROOT: string;
export function findChromium(): string | null;
export function findFirefox(): string | null;
export function findWebKit(): string | null;
export function hasChineseFont(): boolean;
export function hasRsvg(): boolean;
