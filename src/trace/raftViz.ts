// Importer of RAFT-VIZ events: roles, terms, who sent what to whom, and commits. It tells no logs, and not when a message arrived.
import type { NodeId } from '../model/ids.ts';
import type { RoleKind } from '../model/raft.ts';
import { type Importer, parseLine, type Skipped, skip, UnreadableFile } from './importer.ts';
import type { MessageKind, RecordedMessage } from './recording.ts';
import { createTape } from './tape.ts';
import { type Fields, intAt } from './values.ts';

/** An event that is a message: what it is, and whether it says yes. */
const MESSAGES: Readonly<
  Record<string, { readonly kind: MessageKind; readonly name: string; readonly yes?: boolean }>
> = {
  vote_request: { kind: 'RequestVote', name: 'RequestVote' },
  vote_granted: { kind: 'RequestVoteReply', name: 'RequestVote reply', yes: true },
  vote_denied: { kind: 'RequestVoteReply', name: 'RequestVote reply', yes: false },
  append_entries: { kind: 'AppendEntries', name: 'AppendEntries' },
  append_response: { kind: 'AppendEntriesReply', name: 'AppendEntries reply' },
};

const isRole = (value: unknown): value is RoleKind =>
  value === 'follower' || value === 'candidate' || value === 'leader';

export function createRaftVizImporter(): Importer {
  const events: Fields[] = [];
  const skipped: Skipped = { count: 0, first: 0 };
  return {
    line(text, number) {
      if (text.trim() === '') return;
      const event = parseLine(text);
      if (event && typeof event.event === 'string' && typeof event.ts === 'number') events.push(event);
      else skip(skipped, number);
    },
    *finish() {
      yield 0;
      const tape = createTape();
      const servers = serversIn(events);
      if (servers.length === 0) throw new UnreadableFile('These RAFT-VIZ events name no servers.');
      const lives = new Map<NodeId, number>();
      const boot = (us: number, node: NodeId) => {
        lives.set(node, (lives.get(node) ?? 0) + 1);
        tape.add(us, { kind: 'boot', node, life: lives.get(node) ?? 1 });
      };
      for (const node of servers) boot(0, node);
      const asked = new Map<string, RecordedMessage>();
      for (const event of events) tell(event, tape, boot, asked);
      return {
        format: 'raft-viz',
        title: '',
        servers,
        steps: tape.steps,
        verdict: null,
        fields: [],
        untold: ['votes', 'logs', 'entries', 'applied'],
        behind: tape.behind(),
        skipped: skipped.count,
        firstSkipped: skipped.first,
        hasGaps: skipped.count > 0,
      };
    },
  };
}

const idOf = (event: Fields, name: string): NodeId | undefined => {
  const n = intAt(event, name);
  return n !== undefined && n >= 0 && n < 50 ? `n${n}` : undefined;
};

function serversIn(events: readonly Fields[]): NodeId[] {
  let count = 0;
  for (const event of events) {
    count = Math.max(count, Math.min(50, intAt(event, 'num_peers') ?? 0));
    for (const name of ['server', 'from', 'to'])
      if (idOf(event, name)) count = Math.max(count, (intAt(event, name) ?? 0) + 1);
  }
  return Array.from({ length: count }, (_, n) => `n${n}`);
}

function tell(
  event: Fields,
  tape: ReturnType<typeof createTape>,
  boot: (us: number, node: NodeId) => void,
  asked: Map<string, RecordedMessage>,
): void {
  const us = Math.max(0, event.ts as number) * 1000;
  const term = intAt(event, 'term');
  const node = idOf(event, 'server');
  const name = event.event as string;
  const [from, to] = [idOf(event, 'from'), idOf(event, 'to')];
  const message = Object.hasOwn(MESSAGES, name) ? MESSAGES[name] : undefined;
  if (message && from && to) {
    const { kind } = message;
    const isAnswer = kind.endsWith('Reply');
    const request = isAnswer ? asked.get(`${kind} ${to}>${from}`) : undefined;
    // Whoever answers has got the request.
    if (request && request.arrivedAt === null) tape.arrive(us, request);
    const success = typeof event.success === 'boolean' ? event.success : undefined;
    const sent = tape.send(us, {
      from,
      to,
      kind,
      name: message.name,
      told: {
        ...(term === undefined ? {} : { term }),
        ...(kind === 'RequestVoteReply' ? { voteGranted: message.yes } : {}),
        ...(kind === 'AppendEntries' ? { count: intAt(event, 'entry_count') } : {}),
        ...(success === undefined ? {} : { success }),
      },
      answers: request ?? null,
      isUntold: true,
    });
    if (!isAnswer) asked.set(`${kind}Reply ${from}>${to}`, sent);
    return;
  }
  if (!node) return;
  switch (name) {
    case 'state_change': {
      const role = event.to_state;
      const is = { ...(term === undefined ? {} : { currentTerm: term }), ...(isRole(role) ? { role } : {}) };
      tape.add(us, { kind: 'state', node, is, isSeen: false });
      break;
    }
    case 'commit': {
      const commitIndex = intAt(event, 'index');
      if (commitIndex !== undefined) tape.add(us, { kind: 'state', node, is: { commitIndex }, isSeen: false });
      break;
    }
    case 'crash':
      tape.add(us, { kind: 'crash', node });
      break;
    case 'restart':
      boot(us, node);
      break;
    default:
      tape.add(us, {
        kind: 'printed',
        node,
        topic: '',
        text: typeof event.detail === 'string' ? event.detail : name.replaceAll('_', ' '),
      });
  }
}
