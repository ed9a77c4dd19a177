// The names and the format of a job's files. A file has one key and value per line.

import type { NodeId } from '../../model/base/ids.ts';
import type { TextFile } from '../../model/jobs/jobFiles.ts';
import type { KeyValue } from '../../model/jobs/mapreduce.ts';
import { utf8Length } from '../../model/kv/kv.ts';
import { fingerprint } from '../base/fingerprint.ts';

/** Builds a file, with its size and digest. */
export function createTextFile(name: string, text: string): TextFile {
  return { name, text, bytes: utf8Length(text), digest: fingerprint(text) };
}

/** Returns the name of a map task's input file. */
export function inputFileName(map: number): string {
  return `input-${map}`;
}

/** Returns a unique name for a file that is still being written. */
export function temporaryFileName(name: string, worker: NodeId, life: number, attempt: number): string {
  return `${name}.${worker}.${life}.${attempt}`;
}

/** Undoes `temporaryFileName`. A file that a bug wrote directly has its final name already. */
export function finalFileName(name: string): string {
  return name.replace(/\..*/, '');
}

/** Returns true for a final file name, and false for a temporary one. */
export function isFinalFileName(name: string): boolean {
  return !name.includes('.');
}

/** Formats a key and value as a line, separated by a tab. An empty value gets no tab. */
export function formatRecord(key: string, value: string): string {
  return value === '' ? `${escaped(key)}\n` : `${escaped(key)}\t${escaped(value)}\n`;
}

/** Parses the lines that `formatRecord` writes. A truncated last line is read as far as it goes. */
export function parseRecords(text: string): KeyValue[] {
  const records: KeyValue[] = [];
  let at = 0;
  while (at < text.length) {
    const found = text.indexOf('\n', at);
    const end = found < 0 ? text.length : found;
    const line = text.slice(at, end);
    const tab = line.indexOf('\t');
    records.push(
      tab < 0
        ? { key: unescaped(line), value: '' }
        : { key: unescaped(line.slice(0, tab)), value: unescaped(line.slice(tab + 1)) },
    );
    at = end + 1;
  }
  return records;
}

const SPECIAL = /[\\\t\n]/;

/** Escapes backslashes, tabs and newlines, so that a record stays on one line. */
function escaped(text: string): string {
  if (!SPECIAL.test(text)) return text;
  return text.replace(/[\\\t\n]/g, (c) => (c === '\\' ? '\\\\' : c === '\t' ? '\\t' : '\\n'));
}

function unescaped(text: string): string {
  if (!text.includes('\\')) return text;
  return text.replace(/\\([\\tn])/g, (_, c: string) => (c === 't' ? '\t' : c === 'n' ? '\n' : '\\'));
}
