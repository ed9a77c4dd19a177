// Everybody names the fields of Figure 2 a little differently. These rules say what a name can stand for, by the words in it.
// Whether it really does is for the messages to confirm (fields.ts).
import type { MessageKind } from './recording.ts';
import type { Shape, ValueType } from './values.ts';

/** A name that can stand for something: the words it has and those it must not have. Names are compared in lower case, without `_`. */
interface NameRule {
  readonly has: RegExp;
  readonly not?: RegExp;
  readonly types: readonly ValueType[];
}

const INT: readonly ValueType[] = ['int'];
const BOOL: readonly ValueType[] = ['bool'];
const LIST: readonly ValueType[] = ['list'];
const INTS: readonly ValueType[] = ['ints'];
const PLACE = '(index|idx|indx|pos|offset)';

const TERM: readonly NameRule[] = [
  { has: /^term$/, types: INT },
  {
    has: /^(cur|curr|current|leader|my|new|candidate|follower|server)?term(number|num|no|id|rply|reply)?$/,
    types: INT,
  },
  { has: /term/, not: /prev|prefix|prv|perv|last|log|conf|incl|snap|^x|ent|cmd|command|time/, types: INT },
];

const SNAPSHOT_INDEX: readonly NameRule[] = [
  { has: new RegExp(`(incl|snap).*log.*${PLACE}`), types: INT },
  { has: new RegExp(`(last)?(incl|snap).*${PLACE}`), types: INT },
];
const SNAPSHOT_TERM: readonly NameRule[] = [{ has: /(incl|snap).*i?term/, types: INT }];

/** The rules for each field, the surest first. */
const RULES = {
  server: {
    currentTerm: TERM,
    votedFor: [
      { has: /^voted?(for|to)?$/, types: ['int', 'null'] },
      { has: /vot.*(for|to)$/, types: ['int', 'null'] },
      { has: /^vot/, not: /count|num|cnt|time|got|grant/, types: ['int', 'null'] },
    ],
    role: [
      {
        has: /^(state|role|status|identity|(current|server|node|raft|peer|election)(state|role|status)|isleader)$/,
        types: ['text', 'int', 'bool'],
      },
      // As a number, it tells who leads.
      { has: /^leader$/, types: BOOL },
      { has: /role|state|status|identity/, types: ['text', 'int', 'bool'] },
    ],
    log: [
      { has: /log|entr/, not: /snap|apply|chan|msg/, types: LIST },
      { has: /./, not: /snap|apply|chan|msg|peer/, types: LIST },
    ],
    commitIndex: [
      { has: new RegExp(`^commit(ed|ted)?${PLACE}?$`), types: INT },
      { has: new RegExp(`commit.*${PLACE}`), types: INT },
      { has: /commit/, types: INT },
    ],
    lastApplied: [{ has: /appl(ied|y)/, not: /term|time|snap|count/, types: INT }],
    nextIndex: [{ has: /next/, types: INTS }],
    matchIndex: [{ has: /match|replicated/, types: INTS }],
    snapshotIndex: [
      ...SNAPSHOT_INDEX,
      { has: new RegExp(`^(base|first|start|log|trim).*${PLACE}?$`), not: /time|term/, types: INT },
      { has: new RegExp(`^${PLACE}$`), types: INT },
    ],
    snapshotTerm: SNAPSHOT_TERM,
  },
  entry: {
    term: [
      { has: /^term$/, types: INT },
      { has: /term/, types: INT },
    ],
    index: [
      { has: new RegExp(`^(log|entry|current)?${PLACE}$`), types: INT },
      { has: new RegExp(`${PLACE}$`), types: INT },
    ],
    command: [
      { has: /^(command|cmd)$/, types: ['int', 'bool', 'text', 'null', 'other', 'ints'] },
      {
        has: /command|cmd|value|^op|oper|data|^log$|content|msg/,
        not: /type|index|idx|term/,
        types: ['int', 'bool', 'text', 'null', 'other', 'ints'],
      },
      { has: /./, types: ['other'] },
    ],
  },
  RequestVote: {
    term: TERM,
    lastLogIndex: [
      { has: new RegExp(`last.*${PLACE}`), types: INT },
      { has: new RegExp(PLACE), types: INT },
      { has: /loglen(gth)?$/, types: INT },
    ],
    lastLogTerm: [
      { has: /last.*i?term/, types: INT },
      { has: /log.*term/, types: INT },
    ],
    preVote: [{ has: /prevote|ispre|^pre$/, types: BOOL }],
  },
  RequestVoteReply: {
    term: TERM,
    voteGranted: [
      { has: /grant|vote|agree|accept/, types: BOOL },
      { has: /./, types: BOOL },
      // Some replies name the server that has got the vote.
      { has: /^voted?(for|to)$/, types: INT },
    ],
  },
  AppendEntries: {
    term: TERM,
    prevLogIndex: [
      { has: new RegExp(`^(pre|per|prv|last).*${PLACE}$`), types: INT },
      { has: /^(prev|pre)(log)?$|prefixlen(gth)?$/, types: INT },
      { has: new RegExp(`${PLACE}(before|preced)`), types: INT },
    ],
    prevLogTerm: [{ has: /^(pre|per|prv|last).*i?term$|prefixterm$|term(before|preced)/, types: INT }],
    entries: [
      { has: /entr|log/, types: LIST },
      { has: /./, types: LIST },
    ],
    leaderCommit: [{ has: /commit/, types: INT }],
    // Some programs send their snapshots in this request.
    lastIncludedIndex: SNAPSHOT_INDEX,
  },
  AppendEntriesReply: {
    term: TERM,
    success: [
      { has: /succ|ok|match|accept/, types: BOOL },
      { has: /./, types: BOOL },
    ],
    conflictTerm: [{ has: /^(conf[a-z]*|x|fail[a-z]*|mis[a-z]*)(log)?i?term$/, types: INT }],
    conflictIndex: [
      { has: new RegExp(`^(conf[a-z]*|x|fail[a-z]*|mis[a-z]*)(log|first)?${PLACE}$`), types: INT },
      { has: new RegExp(`^(next|rewind|expected|first)${PLACE}$`), types: INT },
    ],
  },
  InstallSnapshot: { term: TERM, lastIncludedIndex: SNAPSHOT_INDEX, lastIncludedTerm: SNAPSHOT_TERM },
  InstallSnapshotReply: { term: TERM },
} as const satisfies Readonly<Record<string, Readonly<Record<string, readonly NameRule[]>>>>;

/** A struct that has fields of Figure 2. */
export type Struct = keyof typeof RULES;

/** The fields that can be found in a struct. */
export function meaningsIn(struct: Struct): readonly string[] {
  return Object.keys(RULES[struct]);
}

export function isStruct(name: string): name is Struct {
  return Object.hasOwn(RULES, name);
}

/**
 * The fields whose names can stand for one of Figure 2, the best first. The author's own fields come before those of a struct
 * inside, such as `lastVotedForTime.term`.
 */
export function candidates(struct: Struct, meaning: string, shape: Shape): string[] {
  const rules = (RULES[struct] as Readonly<Record<string, readonly NameRule[]>>)[meaning] ?? [];
  const found: { path: string; rank: number }[] = [];
  for (const [path, types] of shape) {
    const parts = path.split('.');
    // What lies behind a pointer back to the Raft is only a copy.
    if (parts.slice(struct === 'server' ? 1 : 0, -1).some((part) => /^(rf|raft)$/i.test(part))) continue;
    const name = plain(parts.at(-1) ?? '');
    // A list in a struct of its own is what that struct is called: `log.data`.
    const outer = types.has('list') && parts.length > 1 ? plain(parts[0] ?? '') : name;
    // And `snapshot.term` is the snapshot's term.
    const whole = /snap/i.test(parts.at(-2) ?? '') ? plain(parts.slice(-2).join('')) : name;
    const rule = rules.findIndex(({ has, not, types: fit }) => {
      if (!fit.some((type) => types.has(type)) || [...types].some((type) => !fit.includes(type) && type !== 'null')) {
        return false;
      }
      return [name, outer, whole].some((word) => has.test(word) && !not?.test(word));
    });
    if (rule >= 0) found.push({ path, rank: parts.length * 10 + rule });
  }
  return found.sort((a, b) => a.rank - b.rank).map(({ path }) => path);
}

/** All fields whose type fits, the ones that a name suggests first: what a user can choose from. */
export function choices(struct: Struct, meaning: string, shape: Shape): string[] {
  const rules = (RULES[struct] as Readonly<Record<string, readonly NameRule[]>>)[meaning] ?? [];
  const fitting = [...shape].filter(([, types]) => rules.some((rule) => rule.types.some((type) => types.has(type))));
  return [...new Set([...candidates(struct, meaning, shape), ...fitting.map(([path]) => path)])];
}

const plain = (name: string) => name.toLowerCase().replaceAll('_', '');

/** What an RPC is, by its name, and where that says nothing by the names of its arguments. */
export function messageKind(method: string, args: Iterable<string>): MessageKind {
  const name = plain(method);
  if (/prevote/.test(name)) return 'PreVote';
  if (/vote|elect/.test(name)) return 'RequestVote';
  if (/snap|install/.test(name)) return 'InstallSnapshot';
  if (/append|heart|beat|entr|replic|sync|^log(req|request)?$/.test(name)) return 'AppendEntries';
  const fields = [...args].map(plain);
  if (fields.some((field) => /candi/.test(field))) return 'RequestVote';
  return fields.some((field) => /^(prev|pre)|leader/.test(field)) ? 'AppendEntries' : 'Other';
}
