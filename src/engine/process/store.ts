// The shared file store of a MapReduce job. Reads, writes and renames take time, and an unfinished write is partly visible.
import { NEVER, type NodeId, type Tick } from '../../model/base/ids.ts';
import {
  type FilesByFolder,
  fileNamed,
  folderOf,
  outputFileName,
  type StoredFile,
  type TextFile,
  withFiles,
  withoutFiles,
} from '../../model/jobs/jobFiles.ts';
import type { PendingStoreRequest, StoreNode } from '../../model/jobs/jobNodes.ts';
import type { JobMessage } from '../../model/jobs/mapreduce.ts';
import type { Envelope } from '../../model/network/message.ts';
import { record, recordCause } from '../base/eventRecorder.ts';
import { createTextFile } from '../mapreduce/records.ts';
import { type ProcessContext, queueSend, randomDuration, startTimer } from './context.ts';

/** Queues a read, write or rename request at the store. */
export function storeReceives(node: StoreNode, ctx: ProcessContext, { from, message }: Envelope): void {
  if (message.type !== 'ReadFiles' && message.type !== 'WriteFiles' && message.type !== 'RenameFiles') return;
  if (message.type === 'WriteFiles') beginWrite(node, ctx, from, message);
  const timer = startTimer(ctx, node.rate, randomDuration(ctx, 'store', from, node.delay, message.requestId));
  const { now } = ctx;
  node.work = [...node.work, { from, message, startedAt: now, doneAt: timer.firesAt, cause: ctx.cause }];
}

/** Starts a write by storing the first half of each file. */
function beginWrite(
  node: StoreNode,
  ctx: ProcessContext,
  by: NodeId,
  { files, append }: Extract<JobMessage, { type: 'WriteFiles' }>,
): void {
  const begun = files.map((file): StoredFile => {
    const before = append ? (fileNamed(node.files, file.name)?.text ?? '') : '';
    return { ...file, text: before + file.text.slice(0, file.text.length >> 1), partial: true, writer: by };
  });
  node.files = withFiles(node.files, begun);
  recordCause(ctx, { type: 'FileWriteBegan', node: node.id, names: files.map(({ name }) => name), by });
}

/** Completes the store's first due request and sends the reply. */
export function storeWakes(node: StoreNode, ctx: ProcessContext): void {
  const due = node.work.find(({ doneAt }) => doneAt <= ctx.now);
  if (!due) return;
  node.work = node.work.filter((work) => work !== due);
  ctx.cause = due.cause;
  queueSend(ctx, due.from, carryOut(node, ctx, due), ctx.cause);
}

function carryOut(node: StoreNode, ctx: ProcessContext, { from, message }: PendingStoreRequest): JobMessage {
  const { requestId } = message;
  switch (message.type) {
    case 'ReadFiles':
      return { type: 'FilesRead', requestId, files: message.names.map((name) => fileNamed(node.files, name)) };
    case 'WriteFiles':
      finishWrite(node, ctx, from, message);
      return { type: 'FilesWritten', requestId };
    case 'RenameFiles':
      rename(node, ctx, from, message);
      return { type: 'FilesRenamed', requestId };
  }
}

function finishWrite(
  node: StoreNode,
  ctx: ProcessContext,
  by: NodeId,
  { files, append }: Extract<JobMessage, { type: 'WriteFiles' }>,
): void {
  const written = files.map(
    (file): StoredFile => ({ ...(append ? appended(node.files, file) : file), partial: false, writer: by }),
  );
  node.files = withFiles(node.files, written);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  recordCause(ctx, { type: 'FileWritten', node: node.id, names: files.map(({ name }) => name), bytes, by });
}

/** Completes an append. `beginWrite` has already added the first half of the text. */
function appended(files: FilesByFolder, file: TextFile): TextFile {
  const there = fileNamed(files, file.name)?.text ?? '';
  const half = file.text.slice(0, file.text.length >> 1);
  const before = there.endsWith(half) ? there.slice(0, there.length - half.length) : there;
  return createTextFile(file.name, before + file.text);
}

/** Renames files atomically. A missing file is skipped, because an earlier try has renamed it. */
function rename(
  node: StoreNode,
  ctx: ProcessContext,
  by: NodeId,
  { renames }: Extract<JobMessage, { type: 'RenameFiles' }>,
): void {
  const renamed = renames.flatMap(({ from, to }): StoredFile[] => {
    const file = fileNamed(node.files, from);
    return file ? [{ ...file, name: to }] : [];
  });
  if (renamed.length === 0) return;
  const replaced = renamed.filter(({ name }) => fileNamed(node.files, name) !== null).length;
  const left = withoutFiles(
    node.files,
    renames.map(({ from }) => from),
  );
  node.files = withFiles(left, renamed);
  const names = renamed.map(({ name }) => name);
  recordCause(ctx, { type: 'FileRenamed', node: node.id, rule: 'renameOutput', names, replaced, by });
}

/** Crashes the store. Its files remain, including half-written ones. */
export function crashStore(node: StoreNode, ctx: ProcessContext): void {
  node.health = 'down';
  node.work = [];
  node.inbox = [];
  record(ctx, { type: 'NodeCrashed', node: node.id, nodeKind: node.kind, lostEntries: 0 });
}

/** Restarts the store with the files that it had. */
export function restartStore(node: StoreNode, ctx: ProcessContext): void {
  node.health = 'up';
  recordCause(ctx, { type: 'NodeRestarted', node: node.id, nodeKind: node.kind, term: 0, lastIndex: 0 });
}

/** Returns the time at which the store's next request completes. */
export function storeWakeAt(node: StoreNode): Tick {
  if (node.health !== 'up') return NEVER;
  let at = NEVER;
  for (const { doneAt } of node.work) if (doneAt < at) at = doneAt;
  return at;
}

/** Returns a job's output files, in order. */
export function jobOutputFiles(files: FilesByFolder): StoredFile[] {
  return Object.values(files[folderOf(outputFileName(0))] ?? {}).sort(
    (a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1),
  );
}
