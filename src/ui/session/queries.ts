// Queries to the engine about the current run. None moves the cursor.

import type { EventRef } from '../../model/base/ids.ts';
import type { KeyTrail } from '../../model/jobs/keyTrail.ts';
import type { JobData, JobSetup, TaskSizes } from '../../model/jobs/mapreduce.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { PlacedNote } from '../../model/scenario/moment.ts';
import type { Condition } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { applyDelta } from '../../wire/delta.ts';
import type { EngineRequest } from '../../wire/protocol.ts';
import type { RunSegment, SegmentRequest } from '../../wire/segment.ts';
import type { WhyRequest, WhySubject } from '../../wire/why.ts';
import { commandRefusalClause } from '../../wording/problems/commandRefusal.ts';
import { conditionMismatchText } from '../../wording/problems/mismatch.ts';
import type { PageStore } from '../store/store.ts';
import type { RemoteReply } from '../workers/remote.ts';
import type { EngineRequests } from './requests.ts';

/** `instead` says why a condition is false or a command is refused; null if it is true or accepted. */
type QueryAnswer = { readonly instead: string | null };

export interface RunQueries {
  origin(subject: WhySubject): Promise<EventRef | null>;
  /** Sends any request about causes. The caller reads the reply. */
  askWhy(request: WhyRequest): Promise<RemoteReply>;
  segmentAfter(request: Omit<SegmentRequest, 'type'>): Promise<RunSegment | null>;
  /** The notes by hand that the run has reached. */
  notes(): Promise<readonly PlacedNote[]>;
  worldBefore(world: World): Promise<World | null>;
  /** Returns where a key of the job is, with the world that the answer is about. */
  followKey(key: string | null): Promise<{ readonly trail: KeyTrail; readonly world: World } | null>;
  /** Measures a job that is yet to be loaded. */
  taskSizes(job: JobSetup, data: JobData): Promise<TaskSizes | null>;
  holds(condition: Condition): Promise<QueryAnswer | null>;
  accepts(command: Command): Promise<QueryAnswer | null>;
}

export function createRunQueries({ getState }: PageStore, { ask }: EngineRequests): RunQueries {
  /** Returns the event that made a subject what it is now; null if none is found. */
  function origin(subject: WhySubject): Promise<EventRef | null> {
    return ask(
      () => ({ type: 'origin', subject }),
      (reply) => (reply.type === 'origin' ? reply.event : null),
    );
  }

  const askWhy = (request: WhyRequest) =>
    ask(
      () => request,
      (reply) => reply,
    );

  /** What happened in a part of the branch shown; null if the engine can't tell. */
  function segmentAfter(request: Omit<SegmentRequest, 'type'>): Promise<RunSegment | null> {
    return ask(
      () => ({ type: 'segment', ...request }),
      (reply) => (reply.type === 'segment' ? reply.segment : null),
    );
  }

  /** Returns the world one step before `world`; null if the page no longer shows `world`. */
  const worldBefore = (world: World) =>
    ask(
      () => ({ type: 'before' }),
      (reply) =>
        reply.type === 'before' && getState().world === world ? (applyDelta(world, reply.delta) as World) : null,
    );

  /** Asks the engine about the current moment. Resolves to null if the run has moved on meanwhile. */
  const judge = (request: () => EngineRequest) =>
    ask(request, (reply): QueryAnswer | null => {
      if ((reply.type !== 'judgedHere' && reply.type !== 'triedHere') || reply.step !== getState().step) return null;
      if (reply.type === 'triedHere') return { instead: reply.refusal && commandRefusalClause(reply.refusal) };
      return { instead: reply.mismatch && conditionMismatchText(reply.mismatch) };
    });

  /** Whether a condition is true now. */
  const holds = (condition: Condition) => judge(() => ({ type: 'holds', condition }));

  /** Whether a command can be carried out now. */
  const accepts = (command: Command) =>
    judge(() => ({ type: 'accepts', command, tick: Math.floor(getState().shownAt) }));

  const notes = (): Promise<readonly PlacedNote[]> =>
    ask(
      () => ({ type: 'notes', shownAt: getState().shownAt }),
      (reply) => (reply.type === 'notes' ? reply.notes : []),
    );

  const followKey: RunQueries['followKey'] = (key) =>
    ask(
      () => ({ type: 'followKey', key }),
      (reply) => {
        const { world } = getState();
        return reply.type === 'keyTrail' && reply.trail && world ? { trail: reply.trail, world } : null;
      },
    );

  const taskSizes: RunQueries['taskSizes'] = (job, data) =>
    ask(
      () => ({ type: 'taskSizes', job, data }),
      (reply) => (reply.type === 'taskSizes' ? reply.sizes : null),
    );

  return { followKey, taskSizes, notes, origin, askWhy, segmentAfter, worldBefore, holds, accepts };
}
