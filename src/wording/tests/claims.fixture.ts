// For tests: what the page's words claim, and when that is true. A rule reads the world, or runs it on, and never calls the code
// that makes a sentence. Patterns also match wordings that the page must avoid, such as "the leader is n2" and "stored on 2".
import { nextStepAt, step } from '../../engine/world/step.ts';
import { NEVER } from '../../model/base/ids.ts';
import { at, emptyList, toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import type { CommittedEntry, TermGhost } from '../../model/ghost.ts';
import { memberKindOf } from '../../model/raft/members.ts';
import { clerksOf, linkRule, nodeOf, type ServerNode, serversOf, type World, workersOf } from '../../model/world.ts';
import type { Moment } from './pageTexts.fixture.ts';

type Holds = (moment: Moment, ...captured: string[]) => boolean;
type Claim = readonly [pattern: RegExp, holds: Holds];

const ID = '\\b[a-z]\\d+';

/** In a pattern, `ID` captures a process, `IDS` a list of them, and `#` a number. */
function claim({ source }: RegExp, holds: Holds): Claim {
  const pattern = source.replaceAll('IDS', `(${ID}(?:(?:, | and )${ID})*)`).replaceAll('ID', `(${ID})`);
  return [new RegExp(pattern.replaceAll('#', '(\\d+)'), 'g'), holds];
}

const each = (list: string, holds: (item: string) => boolean): boolean => list.split(/, | and /).every(holds);
const server = (world: World, id: string): ServerNode => nodeOf(world, id) as ServerNode;
const raftOf = (world: World, id: string): ServerNode['raft'] => server(world, id).raft;
const isUp = (world: World, id: string): boolean => nodeOf(world, id)?.health === 'up';
const isCutFrom = (world: World, from: string, to: string): boolean => linkRule(world, from, to).cut;
const leads = ({ health, raft }: ServerNode): boolean => health !== 'down' && raft.role.kind === 'leader';
const hasLaterTerm = (world: World, id: string): boolean =>
  serversOf(world).some(({ raft }) => raft.currentTerm > raftOf(world, id).currentTerm);
const committedCount = (world: World, group = 1): number => world.ghost.groups[group]?.committed.size ?? 0;

/** Counts the servers that have the same entry as `id` at an index, or a snapshot in its place. */
function copies(world: World, id: string, index: number): number {
  const termAt = ({ raft: { log } }: ServerNode) => at(log.entries, index - log.base - 1)?.term;
  const own = server(world, id);
  const has = (one: ServerNode) => index <= one.raft.log.base || termAt(one) === termAt(own);
  return serversOf(world).filter((one) => one.group === own.group && has(one)).length;
}

const entryTerm = ({ log }: ServerNode['raft'], index: number): number | undefined =>
  at(log.entries, index - log.base - 1)?.term;

/** Whether a server has the entry that is committed at an index, in its log or its snapshot. */
function hasCommitted(world: World, id: string, index: number): boolean {
  const { raft, group } = server(world, id);
  const committed = world.ghost.groups[group]?.committed;
  return index <= raft.log.base || (!!committed && entryTerm(raft, index) === at(committed, index - 1)?.entry.term);
}

/** Returns the type of the event that ends a server's present election or PreVote within 40 steps, if nobody interferes. */
function electionOutcome(start: World, id: string): Event['type'] | undefined {
  const ends = ['BecameLeader', 'BecameFollower', 'BecameCandidate', 'PreVoteStarted'];
  let world: World = { ...start, nemesis: null, director: { ...start.director, frames: [], wakeAt: NEVER } };
  for (let n = 0; n < 40 && nextStepAt(world) !== NEVER; n++) {
    const next = step(world);
    const end = next.events.find((event) => ends.includes(event.type) && 'node' in event && event.node === id);
    if (end) return end.type;
    world = next.world;
  }
  return undefined;
}

/** Whether a group has applied the entries that make it serve a shard. */
const isServed = ({ ghost }: World, shard: number): boolean =>
  Object.values(ghost.store.furthest).some(({ machine }) => machine.shards[shard]?.phase === 'serving');

/** Reads a list such as `0, 2 to 4 and 7`. */
const shardsIn = (list: string): number[] =>
  list.split(/, | and /).flatMap((range) => {
    const [first = 0, last = first] = range.split(' to ').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });

export const CLAIM_RULES: Readonly<Record<string, readonly Claim[]>> = {
  'who leads': [
    claim(
      /ID (?:still )?leads term #/,
      ({ world }, id, term) => leads(server(world, id)) && raftOf(world, id).currentTerm === +term,
    ),
    claim(/(?:leader is|follower of) ID/, ({ world }, id) => leads(server(world, id))),
    claim(/There’s no leader now/, ({ world }) => world.setup.shards > 0 || !serversOf(world).some(leads)),
    claim(/it has a leader/, ({ world }) => serversOf(world).some(leads)),
    claim(/ID (?:turns down .*: it )?isn’t the leader/, ({ world }, id) => !leads(server(world, id))),
  ],
  'what a server thinks': [
    claim(/^\w+: ID .*(?:thinks that|redirects it to) ID(?: leads|\.)/, ({ world }, id, leader) => {
      const { role } = raftOf(world, id);
      return role.kind === 'follower' && role.leaderId === leader;
    }),
    claim(/ID (?:still thinks it’s the leader|Thinks it still leads)/, ({ world }, id) => leads(server(world, id))),
    claim(/^headline: ID leads.*?\. IDS follows? it/, ({ world }, leader, ids) =>
      each(ids, (id) => {
        const { role } = raftOf(world, id);
        return role.kind === 'follower' && role.leaderId === leader;
      }),
    ),
  ],
  'who runs': [
    claim(/IDS(?:, which)? ha(?:s|ve) crashed/, ({ world }, ids) =>
      each(ids, (id) => nodeOf(world, id)?.health === 'down'),
    ),
    claim(/IDS(?:, which)? (?:is|are) paused(?<!^next: .*)/, ({ world }, ids) =>
      each(ids, (id) => nodeOf(world, id)?.health === 'paused'),
    ),
  ],
  'how many servers there are': [
    claim(/he only server/, ({ world }) => world.setup.shards > 0 || serversOf(world).length === 1),
    claim(
      /No majority: only # of # servers/,
      ({ world }, up, all) =>
        serversOf(world).length === +all && serversOf(world).filter(({ id }) => isUp(world, id)).length === +up,
    ),
  ],
  'which direction is cut': [
    claim(/ID can’t reach ID/, ({ world }, from, to) => isCutFrom(world, from, to)),
    claim(/Answers from ID don’t get through to ID/, ({ world }, from, to) => isCutFrom(world, from, to)),
    claim(/^headline: ID .*Messages from IDS don’t get through/, ({ world }, to, ids) =>
      each(ids, (id) => isCutFrom(world, id, to)),
    ),
    claim(/^headline: ID .*?IDS (do(?:es)?n’t )?gets? its messages/, ({ world }, from, ids, not) =>
      each(ids, (id) => isCutFrom(world, from, id) === Boolean(not)),
    ),
  ],
  'what is committed': [
    claim(/Entry # was skipped, because it repeats request # of ID/, ({ world }, index, request, clerk) => {
      const copies = toArray(world.ghost.groups[1]?.committed ?? emptyList<CommittedEntry>()).filter(
        ({ entry: { op } }) => 'clientId' in op && op.clientId === clerk && op.requestId === +request,
      );
      return copies.findIndex(({ entry }) => entry.index === +index) > 0;
    }),
    claim(/# entr(?:y|ies) committed/, ({ world }, n) => committedCount(world) === +n),
    claim(/Nothing committed/, ({ world }) => committedCount(world) === 0),
    claim(
      /^logs: index #, ID .*, (Not c|C)ommitted$/,
      ({ world }, index, id, word) => +index <= committedCount(world, server(world, id).group) === (word === 'C'),
    ),
    claim(/ID [Cc]ommits entry #/, ({ world }, id, index) => +index <= committedCount(world, server(world, id).group)),
    claim(/ID Entry # waits/, ({ world }, id, index) => +index > committedCount(world, server(world, id).group)),
  ],
  'what a server has yet to do': [
    claim(/^ring: ID Can’t commit (?:entry )?#/, ({ world }, id, index) => raftOf(world, id).commitIndex < +index),
    claim(
      /# committed entr(?:y waits|ies wait) for the state machine of ID/,
      ({ world }, n, id) => raftOf(world, id).lastApplied + +n === raftOf(world, id).commitIndex,
    ),
    claim(/ID has added the request as entry #/, ({ world }, id, index) => raftOf(world, id).lastApplied < +index),
  ],
  'how many copies there are': [
    claim(
      /^event: ID commits entry #, confirmed by # of/,
      ({ world }, id, index, n) => +index <= raftOf(world, id).log.base || +n <= copies(world, id, +index),
    ),
    claim(
      /^ring: ID .*ntry #.*, stored on # of \d+: no majority/,
      ({ world }, id, index, n) => copies(world, id, +index) === +n,
    ),
    claim(
      /^headline: ID leads.* Entry # \([^)]*\) is confirmed by # of \d+ \w+ and needs #/,
      ({ world }, id, index, n, needed) => +n <= copies(world, id, +index) && +n < +needed,
    ),
  ],
  'who voted for whom': [
    claim(/^headline: .*? in term #.*?\. IDS voted for (\w+)/, ({ world }, term, ids, choice) =>
      each(
        ids,
        (id) =>
          raftOf(world, id).currentTerm === +term && raftOf(world, id).votedFor === (choice === 'itself' ? id : choice),
      ),
    ),
  ],
  'why a vote was refused': [
    claim(/^headline: ID .*?IDS refused( because)?/, ({ events }, candidate, ids, blamesLog) =>
      each(ids, (id) => {
        const answers = events.filter((one) => 'candidateLog' in one && one.node === id && one.candidate === candidate);
        const reasons = answers.map((one) => ('refusal' in one ? one.refusal : 'reason' in one ? one.reason : null));
        // The answer may be older than the recent events.
        return (
          reasons.length === 0 || reasons.some((reason) => (blamesLog ? reason === 'log-behind' : reason !== null))
        );
      }),
    ),
  ],
  'who can’t win': [
    claim(/IDS can’t win/, ({ world }, ids) => each(ids, (id) => electionOutcome(world, id) !== 'BecameLeader')),
    claim(/is split between IDS/, ({ world }, ids) => each(ids, (id) => electionOutcome(world, id) !== 'BecameLeader')),
    claim(/IDS can’t get a majority/, ({ world }, ids) =>
      each(ids, (id) => electionOutcome(world, id) !== 'BecameCandidate'),
    ),
  ],
  'whose timer is the shortest': [
    claim(/ID is closest to its timeout: # ms/, ({ world }, id, ms) => {
      const left = ({ electionTimer }: ServerNode) => Math.max(0, (electionTimer?.firesAt ?? NEVER) - world.now);
      const rivals = serversOf(world).filter(
        (one) => isUp(world, one.id) && !leads(one) && memberKindOf(one.raft.members, one.id) === 'voter',
      );
      return isUp(world, id) && left(server(world, id)) === +ms && rivals.every((one) => left(one) >= +ms);
    }),
  ],
  'what will happen': [claim(/\bwill (?!be no reply)/, () => false)],
  'how elections have ended': [
    claim(
      /^warning: (?:Group #: )?\D*# elections in a row (?:have had no|without a) winner/,
      ({ world }, group, n) =>
        toArray(world.ghost.groups[Number(group ?? 1)]?.terms ?? emptyList<TermGhost>())
          .slice(-n)
          .filter((term) => !term?.leader).length === +n,
    ),
    claim(/^warning: At least # elections in a row have led to no commit/, ({ world }, n) => {
      const history = world.ghost.groups[1];
      return (
        history !== undefined &&
        toArray(history.committed).every(({ commitTerm }) => commitTerm < history.terms.size - +n)
      );
    }),
  ],
  'what only a bug causes': [
    claim(/a bug\b|doesn’t commit it|Two leaders|Broken guarantee|Are the election timeouts/, () => false),
  ],
  'who waits for an answer': [
    claim(/ID (?:has no answer yet|is (?:still )?waiting for an answer)/, ({ world }, id) =>
      clerksOf(world).some((clerk) => clerk.id === id && clerk.pending !== null),
    ),
  ],
  'what comes next': [
    claim(/^next: ID (?:sends heartbeats|tries again|asks for a task)/, ({ nextEvents }, id) =>
      nextEvents.some((one) => one.type === 'MessageSent' && one.envelope.from === id),
    ),
    claim(/^next: .* to ID (?:is|are) lost/, ({ nextEvents }, id) =>
      nextEvents.some((one) => one.type === 'MessageLost' && one.envelope.to === id),
    ),
  ],
  'which shards work': [
    claim(/Shards? (\d[\d, andto]*) still works?/, ({ world }, list) =>
      shardsIn(list).every((shard) => isServed(world, shard)),
    ),
    claim(/^headline: (.*) All (?:other )?shards still work/, ({ world }, before) => {
      const named = [...before.matchAll(/hards? (\d+(?:(?:, | and | to )\d+)*)/g)].flatMap(([, list = '']) =>
        shardsIn(list),
      );
      return shardsIn(`0 to ${world.setup.shards - 1}`).every(
        (shard) => named.includes(shard) || isServed(world, shard),
      );
    }),
    claim(/has frozen shard #.*unavailable/, ({ world }, shard) => !isServed(world, +shard)),
  ],
  'what a worker does': [
    claim(/IDS runs? (map|reduce) #/, ({ world }, ids, kind, n) =>
      each(ids, (id) =>
        workersOf(world).some(
          (one) =>
            one.id === id && isUp(world, id) && one.assignment?.task.kind === kind && one.assignment.task.number === +n,
        ),
      ),
    ),
    claim(/runs on ID and also on IDS/, ({ world }, first, ids) => each(`${first}, ${ids}`, (id) => isUp(world, id))),
    claim(
      /# \w+ tasks? (?:is|are) still running/,
      ({ world }, n) => workersOf(world).filter(({ assignment }) => assignment).length >= +n,
    ),
  ],
  'why a snapshot is needed': [
    claim(/ID needs entry #, but ID’s log begins (at|after) entry #/, ({ world }, id, needed, leader, word, index) => {
      const { base } = raftOf(world, leader).log;
      return !hasCommitted(world, id, +needed) && +needed <= base && +index === (word === 'at' ? base + 1 : base);
    }),
    claim(
      /ID has discarded entry #, and doesn’t know that ID has it/,
      ({ world }, leader, index, id) => +index <= raftOf(world, leader).log.base && hasCommitted(world, id, +index),
    ),
    claim(/sends ID its snapshot/, ({ world }, id) =>
      world.bus.some(({ from, to, message }) => [from, to].includes(id) && message.type.startsWith('InstallSnapshot')),
    ),
  ],
  'that only an old leader thinks that it leads': [
    claim(/^\w+: ID.*[Tt]hinks (?:that )?it (?:still )?leads/, ({ world }, id) => hasLaterTerm(world, id)),
  ],
  'that nobody doubts the rightful leader': [
    claim(
      /^\w+: ID .*(?:thinks|believes) that ID leads/,
      ({ world }, id, leader) => !leads(server(world, leader)) || hasLaterTerm(world, id),
    ),
    claim(/ID still thinks it(?:’s the leader| is)/, ({ world }, id) => hasLaterTerm(world, id)),
  ],
  'that an index can’t be read as a value': [claim(/^ring: .*[Cc]ommits? #/, () => false)],
  'who is a member': [
    // A configuration is lost if another entry is committed in its place.
    claim(/^server: ID (?:paused, )?not a member/, ({ world }, id) =>
      serversOf(world).some(
        ({ id: other, group, raft: { members } }) =>
          memberKindOf(members, id) === 'none' &&
          (members.index > committedCount(world, group) || hasCommitted(world, other, members.index)),
      ),
    ),
    claim(/\(term #\)\..*So far only IDS ha(?:s|ve) moved on/, ({ world }, term, ids) =>
      each(ids, (id) => raftOf(world, id).currentTerm > +term),
    ),
    claim(/IDS (?:was|were) removed and stopped/, ({ world }, ids) => each(ids, (id) => !isUp(world, id))),
  ],
  'what a refusal says about a log': [
    // With a slow disk, the log can change before the refusal leaves.
    claim(
      /^event: Sent ID.*a refusal \(entry # is from term #/,
      ({ world, events }, id, index, term) =>
        entryTerm(raftOf(world, id), +index) === +term ||
        events.some((one) => one.type === 'AppendRefused' && one.node === id && one.ownTerm === +term),
    ),
  ],
  'that no value is missing': [claim(/undefined|NaN|Infinity|\w {2}\w|\(\)| \.(?: |$)/, () => false)],
};

export interface FoundClaim {
  readonly rule: string;
  readonly text: string;
  readonly holdsAt: (moment: Moment) => boolean;
}

/** Most texts stay for many steps, so each is searched only once. */
const claimsByText = new Map<string, readonly FoundClaim[]>();

export function claimsIn(text: string): readonly FoundClaim[] {
  const known = claimsByText.get(text);
  if (known) return known;
  const found: FoundClaim[] = [];
  for (const [rule, claims] of Object.entries(CLAIM_RULES)) {
    for (const [pattern, holds] of claims) {
      for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
        const captured = match.slice(1);
        found.push({ rule, text, holdsAt: (moment) => holds(moment, ...captured) });
      }
    }
  }
  claimsByText.set(text, found);
  return found;
}
