// Builds the test cases of the exercises: a rule's arguments, in the form that users' code receives, and the expected result.
import type { Untranslated } from '../../translations/translate.ts';

/** The arguments of a rule, and its right result. `why` is shown if the result is wrong. */
export interface ExerciseCase {
  readonly args: readonly unknown[];
  /** Where several indexes are right, this is their range. With `either`, both true and false are right. */
  readonly returns: boolean | 'either' | number | null | { readonly min: number; readonly max: number };
  readonly why: Untranslated;
}

/** Builds a log in the form that users' code receives. `terms` are the entries' terms, from index 1. */
export function log(...terms: readonly number[]) {
  return { lastIndex: terms.length, lastTerm: terms.at(-1) ?? 0, base: 0, terms: [0, ...terms] };
}

export const SERVER = { currentTerm: 2, votedFor: null, role: 'follower', commitIndex: 0, log: log() };
export const LEADER = { ...SERVER, votedFor: 'n1', role: 'leader' };

export function voteCase(server: object, request: object, returns: boolean, why: Untranslated): ExerciseCase {
  const asked = { term: 2, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0, ...request };
  return { args: [{ ...SERVER, ...server }, asked], returns, why };
}

export function countVoteCase(
  role: string,
  electionTerm: number,
  voteGranted: boolean,
  returns: boolean,
  why: Untranslated,
): ExerciseCase {
  return {
    args: [
      { ...SERVER, votedFor: 'n1', role },
      { term: electionTerm, electionTerm, voteGranted },
    ],
    returns,
    why,
  };
}

export function appendCase(
  own: object,
  prevLogIndex: number,
  prevLogTerm: number,
  returns: boolean,
  why: Untranslated,
): ExerciseCase {
  return { args: [own, { prevLogIndex, prevLogTerm }], returns, why };
}

/** Builds a test case for `findConflict`. `entries` is a flat list: index, term, index, term... */
export function conflictCase(
  own: object,
  entries: readonly number[],
  returns: number | null,
  why: Untranslated,
): ExerciseCase {
  const pairs = entries.flatMap((index, i) => (i % 2 === 0 ? [{ index, term: entries[i + 1] }] : []));
  return { args: [own, pairs], returns, why };
}

export function backUpCase(
  own: object,
  prevLogIndex: number,
  conflictTerm: number,
  conflictIndex: number,
  returns: number,
  why: Untranslated,
): ExerciseCase {
  return { args: [own, { prevLogIndex, conflictTerm, conflictIndex }], returns, why };
}

/** Builds a test case for `followCommit`. The sent entries have term 1, and the follower's later entries term 2. */
export function commitCase(
  leaderCommit: number,
  prevLogIndex: number,
  count: number,
  length: number,
  returns: number,
  why: Untranslated,
): ExerciseCase {
  const entries = Array.from({ length: count }, (_, i) => ({ index: prevLogIndex + 1 + i, term: 1 }));
  const terms = Array.from({ length }, (_, i) => (i < prevLogIndex + count ? 1 : 2));
  const server = { ...SERVER, currentTerm: 3, log: log(...terms) };
  return { args: [server, { leaderCommit, prevLogIndex, entries }], returns, why };
}

export function snapshotCase(
  lastIncludedIndex: number,
  commitIndex: number,
  own: object,
  returns: boolean,
  why: Untranslated,
): ExerciseCase {
  return {
    args: [
      { ...SERVER, commitIndex, log: own },
      { lastIncludedIndex, lastIncludedTerm: 1 },
    ],
    returns,
    why,
  };
}
