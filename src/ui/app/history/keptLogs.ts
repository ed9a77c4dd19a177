// Keeps the small logs of a real cluster, so that a reload can open them again.
import type { KeptFile } from './savedVisit.ts';

/** A tab's storage has only a few MB for all entries of its history. */
const MAX_KEPT_BYTES = 50_000;

const filesByReport = new WeakMap<object, readonly KeptFile[]>();

export const keptLogs = (report: object): readonly KeptFile[] | undefined => filesByReport.get(report);

export async function keepLogs(report: object, files: readonly Pick<File, 'name' | 'size' | 'slice'>[]): Promise<void> {
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_KEPT_BYTES) return;
  const kept = files.map(async (file) => {
    const bytes = new Uint8Array(await file.slice().arrayBuffer());
    return { name: file.name, bytes: btoa(String.fromCharCode(...bytes)) };
  });
  filesByReport.set(report, await Promise.all(kept).catch(() => []));
}

export const toFile = ({ name, bytes }: KeptFile): File =>
  new File([Uint8Array.from(atob(bytes), (byte) => byte.charCodeAt(0))], name);
