// Runs all Raft checks over the steps of one group. Keeps the latest state sample of each server, and pairs each reply with the
// states in which the server may have handled the request.

import { termAt } from '../../engine/raft/log.ts';
import type { NodeId, Tick } from '../../model/base/ids.ts';
import type { RecordedMessage, RecordedStep } from '../importers/recording.ts';
import { hasImpliedLogs } from '../recording/recording.ts';
import type { HistoryBuilder, RunningHistory } from '../replay/groupHistory.ts';
import { applyChecks } from './applies/applies.ts';
import { startChecks } from './applies/starts.ts';
import { testerHistoryCheck } from './applies/testerHistory.ts';
import { type CheckContext, type CheckedStep, MIN_REPEATS_FOR_PROOF, type StepCheck } from './checkContext.ts';
import { commitChecks } from './commits/commits.ts';
import { completenessChecks } from './commits/completeness.ts';
import { impliedCommitChecks } from './commits/impliedCommits.ts';
import { areLogIndexesValid } from './coverage.ts';
import { leaderChecks } from './elections/leaders.ts';
import { oneVoteChecks } from './elections/oneVote.ts';
import { voteChecks } from './elections/votes.ts';
import { createGroupFacts } from './groupFacts.ts';
import { appendChecks } from './logs/appends.ts';
import { impliedLogChecks } from './logs/impliedLogs.ts';
import { logChangeChecks } from './logs/logChanges.ts';
import { restartChecks } from './persistence/restarts.ts';
import { saveChecks } from './persistence/saves.ts';
import { progressChecks } from './progress/progress.ts';
import { requestChecks } from './progress/requests.ts';
import { stallChecks } from './progress/stalls.ts';
import {
  type GroupFacts,
  isLeaderRequest,
  type RaftCheck,
  type RaftCheckContext,
  type RpcExchange,
  type TrackedServer,
} from './raftCheckContext.ts';
import { blankSample, type RaftSample, sampleAfterChange, sampleFromDisk, samplesBetween } from './raftSample.ts';
import { snapshotChecks } from './snapshots/snapshots.ts';
import { termChecks } from './terms/terms.ts';

const CHECKS: readonly ((context: RaftCheckContext) => RaftCheck)[] = [
  restartChecks,
  oneVoteChecks,
  voteChecks,
  termChecks,
  leaderChecks,
  requestChecks,
  appendChecks,
  saveChecks,
  snapshotChecks,
  logChangeChecks,
  progressChecks,
  commitChecks,
  completenessChecks,
  impliedLogChecks,
  impliedCommitChecks,
  startChecks,
  applyChecks,
  stallChecks,
  testerHistoryCheck,
];

/** A state change is recorded at most this late, if the server keeps answering requests. */
const MAX_STATE_DELAY_MS = 20;

/** For this long after a leader's message, a server may ignore candidates. No lab has a longer minimum election timeout. */
const LEADER_STICKINESS_MS = 1000;

const MAX_KEPT_REQUESTS = 16;

interface RunningServer extends TrackedServer {
  isUp: boolean;
  /** The requests that the server is handling, each with the server's state when the request arrived. */
  readonly open: WeakMap<RecordedMessage, Pick<RpcExchange, 'atArrival' | 'hasLeader'>>;
  /** The replies that the server has sent since its last state sample. */
  replies: RpcExchange[];
  unsettled: ((sample: RaftSample) => void)[];
}

function newServer(sample: RaftSample, life: number, isUp: boolean): RunningServer {
  const { step: startedStep, event } = sample;
  const none = { requests: [], replies: [], unsettled: [] };
  return {
    sample,
    life,
    isUp,
    startedStep,
    startedAt: event.at,
    leaderHeardAt: event.at,
    open: new WeakMap(),
    ...none,
  };
}

export function raftChecks(group: CheckContext, builder: HistoryBuilder): StepCheck {
  const servers = new Map(group.servers.map((id) => [id, newServer(blankSample(id), 0, true)]));
  const serverOf = (id: NodeId) => servers.get(id) as RunningServer;
  const { follow, ...facts } = createGroupFacts(group);
  const context = createContext(group, facts, builder.history, serverOf);
  const checks = [follow, ...CHECKS.map((create) => create(context))];
  const all = <Name extends keyof RaftCheck>(name: Name) =>
    checks.flatMap((check) => check[name] ?? []) as NonNullable<RaftCheck[Name]>[];
  const [onStep, onChanged, onSent, onArrived] = [all('step'), all('changed'), all('sent'), all('arrived')];
  const [onReplied, onHandled] = [all('replied'), all('handled')];

  function settle(server: RunningServer): void {
    if (server.unsettled.length === 0) return;
    for (const then of server.unsettled.splice(0)) then(server.sample);
  }

  /** Passes the replies sent up to time `until` to the checks' `handled` callbacks. */
  function flushReplies(server: RunningServer, next: RaftSample | null, until: Tick = Number.POSITIVE_INFINITY): void {
    if (server.replies.length === 0) return;
    const later = server.replies.findIndex(({ event }) => event.at > until);
    for (const exchange of server.replies.splice(0, later < 0 ? server.replies.length : later)) {
      const samples = next && !context.isExact ? [...exchange.samples, next] : exchange.samples;
      const whole = next ? { ...exchange, samples, next } : exchange;
      for (const handled of onHandled) handled(whole);
    }
  }

  function changed(moment: CheckedStep, event: RecordedStep & { kind: 'state' }): void {
    const server = serverOf(event.node);
    const old = server.sample;
    server.sample = old.next = sampleAfterChange(old, moment, event);
    builder.changed(server.sample, event.is);
    if (!event.isSeen) return;
    flushReplies(server, server.sample);
    settle(server);
    for (const check of onChanged) check(moment, old, server.sample, event.is);
  }

  function sent(moment: CheckedStep, message: RecordedMessage): void {
    const server = serverOf(message.from);
    const { step, event, before } = moment;
    const { answers: request } = message;
    if (!server.isUp) return; // a stopped server's goroutines may still send
    if (!request) {
      if (isLeaderRequest(message)) server.leaderHeardAt = event.at;
      if (message.kind === 'RequestVote' && !context.leaderOf(message.fields.term ?? 0)) server.leaderHeardAt = null;
      for (const check of onSent) check(moment, message);
      return;
    }
    const arrival = server.open.get(request);
    if (!arrival) return; // the request arrived before a restart, or its trace line is missing
    flushReplies(server, null, event.at - MAX_STATE_DELAY_MS);
    settle(server);
    const { atArrival, hasLeader } = arrival;
    const { sample: atReply } = server;
    const { durable } = before;
    const samples = samplesBetween(atArrival, atReply);
    const exchange = {
      step,
      event,
      request,
      reply: message,
      samples,
      atArrival,
      atReply,
      next: null,
      durable,
      hasLeader,
    };
    server.replies.push(exchange);
    for (const check of onReplied) check(exchange);
  }

  function arrived(moment: CheckedStep, message: RecordedMessage): void {
    const server = servers.get(message.to);
    if (!server?.isUp) return;
    const { sample, leaderHeardAt, requests } = server;
    const { at } = moment.event;
    const hasLeader = sample.role === 'leader' || (leaderHeardAt !== null && at - leaderHeardAt < LEADER_STICKINESS_MS);
    if (!message.answers) server.open.set(message, { atArrival: sample, hasLeader });
    if (isLeaderRequest(message)) {
      if ((message.fields.term ?? sample.term) >= sample.term) server.leaderHeardAt = at;
      if (requests.push(message) > MAX_KEPT_REQUESTS) requests.shift();
    }
    for (const check of onArrived) check(moment, message);
  }

  return (moment) => {
    const { event } = moment;
    for (const check of onStep) check(moment);
    if (event.kind === 'state') changed(moment, event);
    else if (event.kind === 'sent' && !event.message.isCopy) sent(moment, event.message);
    else if (event.kind === 'arrived') arrived(moment, event.message);
    else if (event.kind === 'boot' || event.kind === 'crash') {
      const old = serverOf(event.node);
      flushReplies(old, null);
      const life = event.kind === 'boot' ? event.life : old.life;
      servers.set(event.node, newServer(sampleFromDisk(moment, event.node), life, event.kind === 'boot'));
    }
    if (!moment.isLast) return;
    for (const server of servers.values()) {
      flushReplies(server, null);
      // A trace without a verdict may have been cut off in the middle of a state change.
      if (group.recording.verdict) settle(server);
    }
    for (const ended of all('ended')) ended();
  };
}

function createContext(
  group: CheckContext,
  facts: GroupFacts,
  history: RunningHistory,
  server: (id: NodeId) => RunningServer,
): RaftCheckContext {
  const { recording, contents, trusts, fits, broken, hint } = group;
  const { format, hasGaps, fields, untold } = recording;
  const isComplete = format === 'trace' && !hasGaps;
  const isExact = isComplete && contents.stateLocations;
  const hasSnapshots = contents.kinds.has('compacted') || contents.kinds.has('restored');
  const hasField = (meaning: string) =>
    fields.some(({ key, field, isLeftOut }) => key === `server.${meaning}` && field !== null && !isLeftOut);
  const term = trusts('currentTerm');
  const times = new Map<string, number>();
  const report: RaftCheckContext['report'] = (place, claim, grade) => {
    broken(place, claim, () => grade() === 'rule');
    hint(place, claim, () => grade() === 'hint');
  };
  return {
    ...group,
    ...facts,
    history,
    server,
    isComplete,
    isExact,
    hasImpliedLogs: hasImpliedLogs(recording),
    knows: {
      term,
      vote: term && trusts('votedFor'),
      role: term && hasField('role'),
      log: term && trusts('log'),
      commit: term && trusts('commitIndex'),
      next: term && trusts('nextIndex'),
      match: term && trusts('nextIndex') && hasField('matchIndex'),
      members: format === 'trace' && !untold.includes('members'),
    },
    hasValidIndexes: () => areLogIndexesValid(fits, hasSnapshots),
    report,
    reportUnlessLate(place, claim, grade) {
      if (!isComplete) return;
      const { code } = claim.facts;
      times.set(code, (times.get(code) ?? 0) + 1);
      report(place, claim, () => (isExact || (times.get(code) ?? 0) >= MIN_REPEATS_FOR_PROOF ? grade() : null));
    },
    whenSettled: (id, then) => void server(id).unsettled.push(then),
    termIn: (log, index) => (index > log.base ? termAt(log, index) : index <= 0 ? 0 : facts.appliedTerm(index)),
    deletions: [],
    holders: (index, entryTerm, leaderTerm) =>
      group.servers.filter((id) => {
        const { log } = server(id).sample;
        return termAt(log, index) === entryTerm || log.base >= index || facts.confirmed(id, leaderTerm) >= index;
      }),
  };
}
