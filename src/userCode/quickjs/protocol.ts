// The messages between the page and the sandbox's thread: one request and one reply. This file has only types, and is all that
// the page may import of the sandbox.

import type { CustomJobResults, InputTexts, JobSetup } from '../../model/jobs/mapreduce.ts';
import type { JobCodeProblem } from '../../model/problems/codeFault.ts';

/** A request to run the user's map and reduce functions on a job's whole input. */
export interface SandboxRequest {
  readonly job: JobSetup;
  readonly texts: InputTexts;
}

/** Why a user's job has failed. `line` is the line in the user's code, counted from 1, or null if unknown. */
export type SandboxError = JobCodeProblem & { readonly line: number | null };

/** The results of the user's map and reduce functions, or their error. */
export type SandboxReply =
  { readonly ok: true; readonly results: CustomJobResults } | { readonly ok: false; readonly error: SandboxError };
