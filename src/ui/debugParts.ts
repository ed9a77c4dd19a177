// The page's only way into the code that checks other people's programs. Each part is loaded on first use, and the playground works
// without any of them.
import type { ComponentType } from 'react';
import { lazyView } from './lazy/lazyView.ts';
import { lazyWithQuestions } from './lazy/lazyWithQuestions.ts';

interface DebugParts {
  readonly Start: ComponentType;
  readonly ClusterLogs: ComponentType;
  readonly Findings: ComponentType;
  readonly Prints: ComponentType;
  /** The toolbar of a recording, or the buttons that lead back to it. */
  readonly Tools: ComponentType;
  readonly files: () => Promise<{
    openDropped(files: readonly File[], folders: readonly FileSystemEntry[]): Promise<void>;
  }>;
  readonly servedFile: () => Promise<{ openServedFile(secret: string): Promise<void> }>;
}

export const DEBUG_PARTS: Partial<DebugParts> = {
  Start: lazyView(() => import('../debug/views/Debug.tsx')),
  ClusterLogs: lazyWithQuestions(() => import('../debug/clusterLogs/views/ClusterLogs.tsx')),
  Findings: lazyView(() => import('../debug/views/Findings.tsx')),
  Prints: lazyView(() => import('../debug/views/Prints.tsx')),
  Tools: lazyView(() => import('../debug/views/RecordingTools.tsx')),
  files: () => import('../debug/page/openFiles.ts'),
  servedFile: () => import('../debug/page/servedFile.ts'),
};
