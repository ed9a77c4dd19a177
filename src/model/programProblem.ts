// Why somebody's own Raft, compiled to WebAssembly, can't be run. `said` is the browser's own message.
import type { Coded, NoValues } from './coded.ts';

export type ProgramProblem = Coded<{
  'no-wasm': { said: string };
  'other-writer': NoValues;
  damaged: NoValues;
  newer: NoValues;
  older: NoValues;
  'unknown-import': { module: string };
  'thread-failed': { said: string };
}>;
