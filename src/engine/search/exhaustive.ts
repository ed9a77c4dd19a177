// Every run of a small cluster, breadth first: whatever can happen next does happen. So the first failure is also the shortest, and
// without one, there is none within the bounds. A server's answer depends on its own state alone, so each is computed only once.
import type { Event } from '../../model/event.ts';
import type { Ghost } from '../../model/ghost.ts';
import type { Envelope } from '../../model/message.ts';
import type { ServerNode, World } from '../../model/world.ts';
import { check } from '../check/check.ts';
import { type Catalogue, type CatalogueSection, catalogue } from './catalogue.ts';
import { brokenInvariant } from './failure.ts';
import type { Finding } from './findBugs.ts';
import { logicalText, renamings } from './logicalState.ts';
import { messageSets } from './messageSets.ts';
import { happen, isPossible, KINDS, type Kind, nameOf, type Occurrence, occur } from './occurrence.ts';
import { stateStore } from './stateStore.ts';

/** How often each of these may happen in a run. Messages are delivered in any order or never, which is why none needs to be lost. */
export interface Limits {
  readonly timeout: number;
  readonly start: number;
  readonly heartbeat: number;
  readonly duplicate: number;
  readonly crash: number;
  readonly snapshot: number;
}
const LIMITED = ['timeout', 'start', 'heartbeat', 'duplicate', 'crash', 'snapshot'] as const;
/** What can happen to a server; a restart follows a crash, and a disk write its beginning. */
const TO_SERVER = ['timeout', 'start', 'heartbeat', 'crash', 'snapshot', 'restart', 'sync'] as const;
/** Bits for each counter. */
const BITS = 4;
/** The most that a limit can be. */
export const MOST_OF_A_KIND = (1 << BITS) - 1;

/** What is known so far. */
export interface Explored {
  /** Steps taken, those that lead to a known state among them. */
  readonly generated: number;
  readonly distinct: number;
  /** Steps from the start. */
  readonly depth: number;
  /** There are no further states within the limits. */
  readonly isComplete: boolean;
  readonly finding: Finding | null;
}

/** What a server does in one of its states, whatever the others do. */
interface Answer {
  readonly id: number;
  readonly after: ServerNode;
  readonly to: number;
  readonly sent: readonly number[];
  readonly events: readonly Event[];
}

/** States between two reports. */
const BATCH = 5000;

/** Returns what a server does in a state when something happens, computed once. `message`: the number of one that arrives, or -1. */
function answersFrom(start: World, servers: Catalogue<ServerNode>, messages: Catalogue<Envelope>) {
  const answers: Map<number, Answer>[] = [];
  let count = 0;
  return (server: number, place: number, kind: Kind, message: number): Answer => {
    answers[server] ??= new Map();
    const known = answers[server] as Map<number, Answer>;
    const input = message >= 0 ? message : -1 - KINDS.indexOf(kind);
    let answer = known.get(input);
    if (answer === undefined) {
      const nodes = start.nodes.with(place, servers.parts[server]?.value as ServerNode);
      const bus = message >= 0 ? [messages.parts[message]?.value as Envelope] : [];
      const now = { ...start, nodes, bus };
      const { world, events } = message >= 0 ? occur(now, 'deliver', 0) : occur(now, kind, place);
      const after = world.nodes[place] as ServerNode;
      const sent = world.bus.map((envelope) => messages.numberOf(bare(envelope)));
      answer = { id: count++, after, to: servers.numberOf(after), sent, events };
      known.set(input, answer);
    }
    return answer;
  };
}

/** What happened in a step, as one number: to which message, or to which server. */
const moveOf = (place: number, kind: Kind, message: number) =>
  message >= 0 ? message * 2 + (kind === 'duplicate' ? 1 : 0) : -1 - (place * 16 + TO_SERVER.indexOf(kind as 'start'));

/** The same again. `message` is -1 for what happened to a server, and `place` is -1 for what happened to a message. */
function readMove(move: number): { readonly place: number; readonly kind: Kind; readonly message: number } {
  if (move >= 0) return { place: -1, kind: move % 2 === 1 ? 'duplicate' : 'deliver', message: move >> 1 };
  return { place: (-1 - move) >> 4, kind: TO_SERVER[(-1 - move) & 15] as Kind, message: -1 };
}

/** Explores everything that can follow the start within the limits. Reports after every few thousand states. */
export function* explore(start: World, limits: Limits, mostStates: number): Generator<Explored, Explored> {
  const first = start.nodes.filter((node): node is ServerNode => node.kind === 'server');
  const count = first.length;
  const isSymmetric = start.setup.bugs.every(({ node }) => node === '*');
  const ids = first.map(({ id }) => id);
  const names = isSymmetric ? renamings(ids) : [new Map(ids.map((id) => [id, id]))];
  const servers = catalogue<ServerNode>(names);
  const messages = catalogue<Envelope>(names);
  const ghosts = catalogue<Ghost>(names);
  const nets = messageSets(
    names.length * 2,
    (message) => (messages.parts[message] as CatalogueSection<Envelope>).hashes,
  );
  const answerOf = answersFrom(start, servers, messages);
  const allowedAfter = allowedBy(limits);
  const laterGhosts: Map<number, number>[] = [];

  // A row: the servers, the messages on their way, the ghost, the counters; then the state before and what happened in it.
  const [NET, GHOST, USED, BEFORE, MOVE] = [count, count + 1, count + 2, count + 3, count + 4];
  const store = stateStore(count + 5);
  const row = new Array<number>(count + 5).fill(0);
  const add = (): boolean => {
    const net = row[NET] as number;
    const ghost = (ghosts.parts[row[GHOST] as number] as CatalogueSection<Ghost>).hashes;
    let least = 0;
    let other = 0;
    for (let i = 0; i < ghost.length; i += 2) {
      let a = (nets.hashAt(net, i) + (ghost[i] as number)) | 0;
      let b = (nets.hashAt(net, i + 1) + (ghost[i + 1] as number)) | 0;
      for (let place = 0; place < count; place++) {
        const { hashes } = servers.parts[row[place] as number] as CatalogueSection<ServerNode>;
        a = (a + (hashes[i] as number)) | 0;
        b = (b + (hashes[i + 1] as number)) | 0;
      }
      if (i === 0 || a < least || (a === least && b < other)) {
        least = a;
        other = b;
      }
    }
    const used = Math.imul((row[USED] as number) + 1, 0x9e3779b1);
    return store.add(least ^ used, (Math.imul(other, 5) + used) | 0 || 1, row);
  };

  first.forEach((server, place) => {
    row[place] = servers.numberOf(server);
  });
  row[NET] = nets.after(
    0,
    -1,
    start.bus.map((envelope) => messages.numberOf(bare(envelope))),
  );
  row[GHOST] = ghosts.numberOf(start.ghost);
  row[BEFORE] = -1;
  add();

  let generated = 0;
  let depth = 0;
  let levelEnd = 1;
  const report = (isComplete: boolean, finding: Finding | null): Explored => {
    return { generated, distinct: store.size(), depth, isComplete, finding };
  };
  const before = { ...start, nodes: start.nodes.slice() };
  const after = { ...start, nodes: start.nodes.slice() };

  for (let state = 0; state < store.size(); state++) {
    if (state === levelEnd) {
      depth++;
      levelEnd = store.size();
    }
    if (store.size() > mostStates) return report(false, null);
    if (state % BATCH === BATCH - 1) yield report(false, null);
    const net = store.at(state, NET);
    const used = store.at(state, USED);
    const ghostNumber = store.at(state, GHOST);
    const ghost = (ghosts.parts[ghostNumber] as CatalogueSection<Ghost>).value;
    before.ghost = ghost;
    for (let place = 0; place < count; place++)
      before.nodes[place] = (servers.parts[store.at(state, place)] as CatalogueSection<ServerNode>).value;

    /** One thing happens to a server. `arrived`: the place of the message that is no longer on its way, or -1. Returns whether a rule is broken. */
    const next = (place: number, kind: Kind, message: number, usedThen: number, arrived: number): boolean => {
      const answer = answerOf(store.at(state, place), place, kind, message);
      generated++;
      for (let i = 0; i < count; i++) {
        row[i] = store.at(state, i);
        after.nodes[i] = before.nodes[i] as ServerNode;
      }
      row[place] = answer.to;
      after.nodes[place] = answer.after;
      after.ghost = ghost;
      const later = check(before, after, answer.events);
      row[GHOST] = ghostNumber;
      if (later !== ghost) {
        laterGhosts[ghostNumber] ??= new Map();
        const known = laterGhosts[ghostNumber] as Map<number, number>;
        row[GHOST] = known.get(answer.id) ?? ghosts.numberOf(later);
        known.set(answer.id, row[GHOST] as number);
      }
      row[NET] = nets.after(net, arrived, answer.sent);
      row[USED] = usedThen;
      row[BEFORE] = state;
      row[MOVE] = moveOf(place, kind, message);
      if (later.violations.length > start.ghost.violations.length) return true;
      // A message that changes nothing needn't arrive: what can happen after it can happen without it, too.
      const isIdle =
        message >= 0 && answer.to === store.at(state, place) && answer.sent.length === 0 && later === ghost;
      if (!isIdle) add();
      return false;
    };
    const path = () => {
      const moves = [row[MOVE] as number];
      for (let at = state; store.at(at, BEFORE) >= 0; at = store.at(at, BEFORE)) moves.unshift(store.at(at, MOVE));
      return moves;
    };
    const found = () =>
      report(
        false,
        toFinding(start, path(), (message) => messages.parts[message]?.value as Envelope),
      );

    const { duplicated, toServer } = allowedAfter(used);
    for (let i = 0; i < nets.sizeOf(net); i++) {
      const message = nets.at(net, i);
      if (i > 0 && message === nets.at(net, i - 1)) continue;
      const place = ids.indexOf((messages.parts[message] as CatalogueSection<Envelope>).value.to);
      if (before.nodes[place]?.health !== 'up') continue;
      if (next(place, 'deliver', message, used, i)) return found();
      if (duplicated >= 0 && next(place, 'duplicate', message, duplicated, -1)) return found();
    }
    for (let place = 0; place < count; place++) {
      for (const { kind, counted } of toServer) {
        if (isPossible(before, kind, place) && next(place, kind, -1, counted, -1)) return found();
      }
    }
  }
  return report(true, null);
}

/** Returns what the limits still allow with these counters, and the counters after it. Computed once: there are few of them. */
function allowedBy(limits: Limits) {
  const allowed = (used: number) => ({
    duplicated: countUp(used, 'duplicate', limits),
    toServer: TO_SERVER.map((kind) => ({
      kind,
      counted: kind === 'restart' || kind === 'sync' ? used : countUp(used, kind, limits),
    })).filter(({ counted }) => counted >= 0),
  });
  const known = new Map<number, ReturnType<typeof allowed>>();
  return (used: number) => {
    const found = known.get(used) ?? allowed(used);
    known.set(used, found);
    return found;
  };
}

/** The counters after one more of a kind; -1 if there may be no more. */
function countUp(used: number, kind: (typeof LIMITED)[number], limits: Limits): number {
  const shift = LIMITED.indexOf(kind) * BITS;
  return ((used >> shift) & MOST_OF_A_KIND) < limits[kind] ? used + (1 << shift) : -1;
}

/** A message without its times and its cause. */
function bare(envelope: Envelope): Envelope {
  return { ...envelope, sentAt: 0, deliverAt: 0, n: 1, copy: 0, seq: 0 };
}

/** The way to a failure, as the other searches name it. */
function toFinding(start: World, moves: readonly number[], messageOf: (message: number) => Envelope): Finding {
  const run: Occurrence[] = [];
  let world = start;
  for (const move of moves) {
    const { place: server, kind, message } = readMove(move);
    const text = message >= 0 ? logicalText(messageOf(message)) : '';
    const place = message >= 0 ? world.bus.findIndex((e) => logicalText(e) === text) : server;
    run.push(nameOf(world, kind, place));
    world = happen(world, kind, place);
  }
  const failure = brokenInvariant(start, world);
  if (failure === null) throw new Error('Search: the way to a broken rule doesn’t lead there');
  return { failure, start, run };
}
