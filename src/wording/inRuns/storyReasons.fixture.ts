// For tests: judges the English of a story's reasons by a run's worlds and raw events.
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { Envelope } from '../../model/network/message.ts';
import { clerksOf, linkRule, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { idsIn, leads, names } from './storyFacts.fixture.ts';

const listsOf = ({ raft: { members } }: ServerNode) => [members.voters, members.outgoing ?? members.voters];
const isQuorum = (server: ServerNode, ids: readonly string[]): boolean =>
  listsOf(server).every((list) => 2 * list.filter((id) => ids.includes(id)).length > list.length);
const talk = (world: World, a: string, b: string): boolean => !linkRule(world, a, b).cut && !linkRule(world, b, a).cut;

/** A leader counts until a majority has a later term. */
export function leadersAmong(servers: readonly ServerNode[]): ServerNode[] {
  const notPast = ({ raft: { currentTerm } }: ServerNode): string[] => {
    const later = servers.filter(({ raft }) => raft.currentTerm > currentTerm).map(({ id }) => id);
    return servers.map(({ id }) => id).filter((id) => !later.includes(id));
  };
  return servers.filter((one) => leads(one) && isQuorum(one, notPast(one)));
}

const reachedBy = (world: World, server: ServerNode): string[] =>
  serversOf(world)
    .filter(({ id, health }) => id !== server.id && health === 'up' && talk(world, server.id, id))
    .map(({ id }) => id)
    .filter((id) => listsOf(server).flat().includes(id));

/** Judges a sentence about what held right after an action. */
export function isStandingTrue(world: World, text: string): boolean {
  const leaders = leadersAmong(serversOf(world));
  const [working, all] = (text.match(/\d+/g) ?? []).map(Number);
  if (text.endsWith('workers ran.')) {
    const workers = world.nodes.filter(({ kind }) => kind === 'worker');
    return workers.length === all && workers.filter(({ health }) => health === 'up').length === working;
  }
  const canCommit = (one: ServerNode) => one.health === 'up' && isQuorum(one, [one.id, ...reachedBy(world, one)]);
  if (text.includes(' groups ')) {
    const groups = [...new Set(serversOf(world).map(({ group }) => group))];
    const led = groups.filter((group) =>
      leadersAmong(serversOf(world).filter((one) => one.group === group)).some(canCommit),
    );
    return led.length === working;
  }
  const leader = leaders.find(({ id }) => id === idsIn(text)[0]);
  if (!leader) return text === 'No server led.' && leaders.length === 0;
  if (text.includes('send nothing')) return leader.health === 'paused';
  const reached = reachedBy(world, leader);
  if (text.includes('every voter'))
    return listsOf(leader)
      .flat()
      .every((id) => [leader.id, ...reached].includes(id));
  return names(text.replace(/^Leader \w+/, ''), reached) && canCommit(leader) === text.includes('reached a majority');
}

/** Judges a sentence about why a request has waited. */
export function isWaitTrue(world: World, op: Op, sentence: string): boolean {
  const text = sentence.replace(/“.*”/, 'it');
  const [first = '', ...others] = idsIn(text);
  const clerk = clerksOf(world).find(({ id }) => 'clientId' in op && id === op.clientId);
  const pending = clerk?.pending;
  const servers = serversOf(world).filter(({ group }) => !pending || group === pending.group);
  const leaders = leadersAmong(servers);
  const server = nodeOf(world, first) as ServerNode;
  const copies = servers.flatMap(({ raft }) => toArray(raft.log.entries).filter((one) => isEqual(one.op, op)));
  if (text.includes('couldn’t commit')) {
    const ledTerms = toArray(world.ghost.groups[server.group]!.terms);
    const terms = copies.map(({ term }) => term).filter((term) => ledTerms[term]?.leader === first);
    if (terms.length === 0) return false;
    if (text.endsWith('had crashed.')) return server.health === 'down';
    if (text.endsWith('was paused.')) return server.health === 'paused';
    const isLeader = server.raft.role.kind === 'leader' && server.raft.currentTerm === Math.max(...terms);
    if (text.endsWith('no longer led.')) return !isLeader;
    const reached = reachedBy(world, server);
    return isLeader && reached.join() === others.join() && !isQuorum(server, [first, ...reached]);
  }
  if (text.startsWith('No log had')) return copies.length === 0;
  if (text.startsWith('Another entry')) {
    const committed = toArray(Object.values(world.ghost.groups)[0]!.committed)[Number(/\d+/.exec(text)) - 1];
    return committed !== undefined && !isEqual(committed.entry.op, op);
  }
  if (text.endsWith('its own term.'))
    return leaders.includes(server) && copies.some(({ term }) => term < server.raft.currentTerm);
  if (text.includes('went to')) {
    if (pending?.server !== first) return false;
    if (/answers couldn’t reach/.test(text)) return linkRule(world, first, others[0] ?? '').cut;
    if (text.endsWith('couldn’t reach.')) return linkRule(world, others[0] ?? '', first).cut;
    if (text.endsWith('take it.')) return !leaders.includes(server) || pending.backingOff !== null;
    return server.health === (text.endsWith('paused.') ? 'paused' : 'down');
  }
  if (text.endsWith('had crashed.')) return server.health === 'down';
  if (text.endsWith('was paused.'))
    return server.health === 'paused' && (first === clerk?.id || leaders.includes(server));
  const isLater = pending && 'requestId' in op && pending.op.requestId < op.requestId;
  if (text.includes('an earlier request')) return Boolean(isLater);
  if (text.includes('stopped waiting')) return !isLater && !isEqual(pending?.op, op);
  if (/no server led|had no leader/.test(text)) return leaders.length === 0;
  if (text.includes('cut off')) return leaders.some(({ id }) => id === others[0] && !talk(world, first, id));
  return text.includes('only for') && pending?.via === first && leaders.some(({ id }) => id !== first);
}

export const arrivals = (events: readonly Event[]): Envelope[] =>
  events.flatMap((one) => (one.type === 'MessageDelivered' ? one.envelope : []));

const REFUSALS = {
  'log-behind': /^its log was older/,
  'already-voted': /had voted for another/,
  'has-leader': /still had a leader/,
  'old-term': /knew of a later term/,
  'own-rule': /by a replaced rule/,
};

/** Counts the candidacies of `id` among `events` that have gone as `reason` says. */
export function countDefeats(
  events: readonly Event[],
  id: string,
  term: string | undefined,
  reason: string,
  isPreVote: boolean,
): number {
  const starts = events.flatMap((one, i) =>
    (one.type === 'BecameCandidate' || one.type === 'PreVoteStarted') && one.node === id ? { ...one, i } : [],
  );
  return starts.filter((start, n) => {
    if ((start.type === 'PreVoteStarted') !== isPreVote || (term && Number(term) !== start.term)) return false;
    const next = starts[n + 1];
    const own = events.slice(start.i, next?.i);
    const isRequest = ({ from, message }: Envelope): boolean =>
      from === id && (message.type === 'RequestVote' || message.type === 'PreVote') && message.term === start.term;
    const answers = own.flatMap((one): { voter: string; refusal: string | null } | never[] => {
      if (one.type === 'ReplyIgnored' && one.reason === 'old-sender')
        return arrivals(own.filter(({ step }) => step === one.step)).some(isRequest)
          ? { voter: one.node, refusal: 'old-term' }
          : [];
      if (!('candidate' in one) || one.candidate !== id) return [];
      if (one.type === 'VoteGranted') return one.term === start.term ? { voter: one.node, refusal: null } : [];
      if (!('electionTerm' in one) || one.electionTerm !== start.term) return [];
      const refusal = 'reason' in one ? one.reason : 'refusal' in one ? one.refusal : 'has-leader';
      return { voter: one.node, refusal: refusal === 'leading' ? 'has-leader' : refusal };
    });
    const hadEnough = answers.filter(({ refusal }) => refusal === null).length + 1 >= start.needed;
    const [refusal] = Object.entries(REFUSALS).find(([, pattern]) => pattern.test(reason)) ?? [];
    if (refusal) {
      const voters = answers.flatMap((one) => (one.refusal === refusal ? one.voter : []));
      return !hadEnough && voters.length > 0 && names(reason, voters);
    }
    if (reason.startsWith('it reached')) {
      const asked = arrivals(own).filter(isRequest);
      return (
        !hadEnough &&
        names(
          reason,
          asked.map(({ to }) => to),
        )
      );
    }
    const did = (type: RegExp) => own.some((one) => type.test(one.type) && 'node' in one && one.node === id);
    if (reason.startsWith('too few of its votes')) return hadEnough && !did(/BecameLeader/);
    if (reason.startsWith('it crashed')) return did(/NodeCrashed/);
    if (reason.startsWith('it became a follower')) return did(/BecameFollower|TermAdopted/) && !did(/NodeCrashed/);
    if (reason.startsWith('it timed out again')) return next !== undefined && !did(/BecameFollower|NodeCrashed/);
    return reason === 'the vote was split.' && answers.some((one) => one.refusal === 'already-voted');
  }).length;
}

/** Whether the client had to send a request again. Being sent on by a server that hasn't appended it doesn't count. */
export function wasSentAgain(events: readonly Event[], op: Op): boolean {
  if (!('clientId' in op)) return false;
  const appended = events.findIndex((one) => one.type === 'EntryProposed' && isEqual(one.entry.op, op));
  return events.some(
    (one, i) =>
      one.type === 'OperationRetried' &&
      one.clerk === op.clientId &&
      one.requestId === op.requestId &&
      (['no-answer', 'call-failed'].includes(one.reason) ||
        (one.reason === 'not-leader' && appended >= 0 && appended < i)),
  );
}

/** Whether `id` has missed or refused entries of a leader since that one's election. Getting them as usual is no catching up. */
export function hasLagged(events: readonly Event[], id: string, leader: string | undefined): boolean {
  const won = events.findLastIndex((one) => one.type === 'BecameLeader' && one.node === leader);
  return events.slice(won + 1).some((one) => {
    if (one.type === 'AppendRefused' || one.type === 'SnapshotInstalled')
      return one.node === id && one.leader === (leader ?? one.leader);
    if (one.type !== 'MessageLost' && one.type !== 'MessageHeld') return false;
    const { from, to, message } = one.envelope;
    const hasEntries =
      message.type === 'InstallSnapshot' || (message.type === 'AppendEntries' && message.entries.length > 0);
    return to === id && from === (leader ?? from) && hasEntries;
  });
}
