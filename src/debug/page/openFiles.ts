// Opens a file of any kind in the Debug area: a recording, a cluster's logs, a user's tests, source code, or a file of the playground.

import { showDebugStart } from '../../ui/app/debugArea.ts';
import { openPlaygroundFile } from '../../ui/app/files/openFile.ts';
import { pageStore } from '../../ui/store/store.ts';
import type { FieldCorrections } from '../recording/recording.ts';
import { isWasmFile, openWasmTests } from '../wasm/views/wasmTests.ts';
import { logsInFolders } from './droppedLogs.ts';
import { openRecording } from './openRecording.ts';
import { addSourceFiles, addSourceFolders } from './sourceFiles.ts';

/** `others` are files chosen together with `file`. They are used only if they are cluster logs. */
export async function openFile(
  file: File,
  others: readonly File[] = [],
  corrections: FieldCorrections = {},
): Promise<void> {
  if (await openPlaygroundFile(file, others)) return;
  if (!(await isWasmFile(file))) return openRecording(file, { others, corrections });
  showDebugStart(true);
  await openWasmTests(file);
}

/** Treats Go files, and folders that have some, as the recording's source code. Other folders are searched for logs. */
export async function openDropped(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<void> {
  const isSource = ({ name }: File) => name.endsWith('.go') || folders.some((folder) => folder.name === name);
  const [first, ...others] = [...files.filter((one) => !isSource(one)), ...(await logsInFolders(folders))];
  // Without a recording, source code is reported as an unknown file.
  const file = first ?? (pageStore.getState().recording ? undefined : files[0]);
  const opened = file && openFile(file, others);
  if (files.some(isSource)) {
    addSourceFiles(files);
    await addSourceFolders(folders);
  }
  await opened;
}
