// Why somebody's own Raft can't be run, and what to do.
import type { ProgramProblem } from '../model/programProblem.ts';
import { byCode } from './coded.ts';

const WRITE_AGAIN = 'Write it again in the folder of your Raft: go run raft-trace.go -wasm';

export const programProblemText = byCode<ProgramProblem>({
  'no-wasm': ({ said }) => `This isn’t a whole WebAssembly file. ${WRITE_AGAIN}\n(${said})`,
  'other-writer': () => `This program wasn’t written by raft-trace.go. ${WRITE_AGAIN}`,
  damaged: () => `This file is damaged. ${WRITE_AGAIN}`,
  newer: () => 'This program was written by a newer raft-trace.go. Reload the page.',
  older: () => `This program was written by an old raft-trace.go. Take the new one. ${WRITE_AGAIN}`,
  'unknown-import': ({ module }) => `This program needs “${module}”, which isn’t here. ${WRITE_AGAIN}`,
  'thread-failed': ({ said }) => `The program stopped working (${said || 'unknown reason'}).`,
});
