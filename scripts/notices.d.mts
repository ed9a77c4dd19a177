// What the build's plugins use of notices.mjs.
import type { Plugin } from 'vite';

export function collectPackages(folders: Set<string>): Plugin;
export function noticesFor(folders: ReadonlySet<string>): string;
