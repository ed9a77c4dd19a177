// Statements that people write and the language doesn't have, with what they mean. The parser never accepts these: correction.ts
// offers the result, if it parses. A rewrite may leave further mistakes for the next one, but it must keep the meaning.
import { KV_OP_TYPES } from '../model/kv/kv.ts';
import { FIELD_ALIASES } from './fieldAliases.ts';
import { setupsOf } from './parse.ts';
import { SETUP_WORDS } from './setupLines.ts';

/** `above` is the text before the statement. A function returns null if the pattern means something else there. */
type Rewrite = readonly [pattern: RegExp, meant: string | ((parts: readonly string[], above: string) => string | null)];

/** In a pattern, SERVER stands for the name of one server. */
const phrase = ({ raw }: TemplateStringsArray): RegExp =>
  new RegExp(`^${raw.join('').replaceAll('SERVER', String.raw`(?:n\d+|leader|\$\w+)`)}$`, 'i');

const elect = (server = ''): string => `timeout ${server}; await leader ${server}`;

/** Once time has passed, the cluster may have a leader. */
const hasBegun = (above: string): boolean => /(^|;)\s*(await|wait|timeout|agree|logs|[@+]\d+\w*)\b/im.test(above);

/** Any other word before `=` could be a field or a counter. */
const isKey = (word: string, above: string): boolean =>
  /^[a-z]$/.test(word) || new RegExp(String.raw`\b(${KV_OP_TYPES.join('|')}) +${word}\b`).test(above);

/** The condition for "a new leader", if the lines above tell who the old one is. */
function newLeader(above: string): string | null {
  const last = [
    ...above.matchAll(/^[^#\n]*\b(?:(?:let (\w+) *=|(crash|disconnect|pause)|await) *leader\b *(.*))/gm),
  ].at(-1);
  const [, name, fault, rest = ''] = last ?? [];
  const server = name ? `$${name}` : /^=? *(n\d+) *($|#|within)/.exec(rest)?.[1];
  return fault ? 'leader' : server ? `leader != ${server}` : null;
}

const CHANGES_MEMBERS =
  /^(?:[^#\n]*[;{])?\s*(?:[@+]\S+\s+)?(?:add|remove|replace|promote|recover|nemesis\b[^#\n]*\bmembers)\b/im;

/** Returns the number of servers in a Raft group, or null if it isn't the same throughout. */
function clusterSize(above: string): number | null {
  const [size = null, ...others] = new Set(setupsOf(above).map(({ servers }) => servers));
  return others.length > 0 || CHANGES_MEMBERS.test(above) ? null : size;
}

/** Matches an option whose parts are written as separate words, such as `lease reads`. */
const SPLIT_OPTION = new RegExp(
  String.raw`\b(?:${[...SETUP_WORDS.filter((word) => word.includes('-')), 'pre-vote'].join('|').replaceAll('-', '[ _]')})\b`,
  'i',
);

const lastClient = (above: string): string => [...above.matchAll(/\bcall (c\d+)/g)].at(-1)?.[1] ?? 'c1';

const FIXED_ELECTION = phrase`election(?:[ _-]?(?:timeout|interval))?(?: ?[=:] ?| )(\d+) ?(ms|s)?`;

/** With a fixed timeout, the servers would split every vote. The paper's range also ends at twice its start. */
function electionRange([, amount, unit]: readonly string[]): string {
  const least = Number(amount) * (unit?.toLowerCase() === 's' ? 1000 : 1);
  return `election ${least}..${2 * least}`;
}

const STATEMENTS: readonly Rewrite[] = [
  // setup
  [phrase`(\d+) (nodes|servers|clients)`, '$2 $1'],
  [phrase`cluster (?:of )?(\d+)(?: nodes| servers)?`, 'nodes $1'],
  [FIXED_ELECTION, electionRange],
  [phrase`(nodes|servers|clients|seed|prevote|latency|heartbeat|election) ?[=:] ?(.+)`, '$1 $2'],
  [phrase`(election|heartbeat)[ _-]?(?:timeout|interval) (\d.*)`, '$1 $2'],
  [phrase`(?:enable )?(pre-?vote|check-?quorum|read-?index|lease-reads)(?: true)?`, '$1 on'],
  [phrase`(?:disable|no) (pre-?vote|check-?quorum|read-?index|lease-reads|no-?op)`, '$1 off'],
  // servers
  [phrase`leader (?:= ?|is )?(n\d+)`, ([, server], above) => (hasBegun(above) ? null : elect(server))],
  [
    phrase`(n\d+) (?:is|becomes) leader`,
    ([, server], above) => (hasBegun(above) ? `await leader ${server}` : elect(server)),
  ],
  [phrase`(?:make|elect) ((?:[ns]|node|server)\d+|[A-G]|\$\w+)(?: as)?(?: leader)?`, ([, server]) => elect(server)],
  [phrase`(SERVER) (crash|restart|pause|resume|timeout)(?:e?s)?`, '$2 $1'],
  [phrase`(?:(SERVER) times out|(?:time out|(?:start )?election(?: on)?) (SERVER))`, 'timeout $1$2'],
  [phrase`start (n\d+|down)`, 'restart $1'],
  [phrase`stop (SERVER)`, 'crash $1'],
  [phrase`transfer (?:leader(?:ship)? )?(?:to )?(.+)`, 'transfer $1'],
  [phrase`add (learner|voter|witness) (.+)`, 'add $2 as $1'],
  [phrase`pause (n\d+|\$\w+) (?:for )?(\d.*)`, 'pause $1; wait $2; resume $1'],
  [phrase`crash (n\d+|\$\w+) for (\d.*)`, 'crash $1; wait $2; restart $1'],
  // network
  [
    phrase`(cut|mend|link) (?:link |between )*(SERVER)(?: ?(?:<->|--?|,|\|) ?| and | from | )(SERVER|rest)( [ld].*)?`,
    '$1 $2 <> $3$4',
  ],
  [phrase`((?:cut|mend|link|drop|delay|deliver|duplicate) .+?)(?: ?(?:->|→) ?| to )(.+)`, '$1 > $2'],
  [phrase`(?:heal|uncut|unblock|connect) (SERVER\W+SERVER)`, 'mend $1'],
  [phrase`(?:block|disconnect|partition) (SERVER ?[<>-]+ ?SERVER)`, 'cut $1'],
  [phrase`drop (?:all |messages )+(?:from )?(SERVER) ?> ?(SERVER)`, 'cut $1 > $2'],
  // `next` acts on one message, so a plural or several receivers mean something else.
  [
    phrase`(drop|delay|deliver|duplicate) (AppendEntries|\w+(?<!s)) (?:from )?(SERVER ?> ?(?!followers|servers|all|rest)(?:any )?[\w$]+(?: \d.*)?)`,
    '$1 next $2 $3',
  ],
  [phrase`(?:delay|latency|slow) (SERVER ?<?> ?SERVER) (?:by )?(\d.*)`, 'link $1 latency $2'],
  [phrase`(?:disconnect|isolate) (.+) from (.+)`, 'cut $1 <> $2'],
  [phrase`cut(?: off)? (SERVER)(?: off)?`, 'cut $1 <> rest'],
  [phrase`heal (SERVER)`, 'mend $1 <> rest'],
  [phrase`(?:heal (?:all|network|partitions?)|unpartition)`, 'heal'],
  [phrase`partition (.+?)(?: from | vs | ?/ ?)(.+)`, 'partition $1 | $2'],
  [phrase`partition [[({](.+?)[\])}][ ,|]*[[({](.+)[\])}]`, 'partition $1 | $2'],
  // requests
  [phrase`(?:call )?(?:write|set) (.+)`, 'put $1'],
  [phrase`(?:call )?read (.+)`, 'get $1'],
  [new RegExp(`^call ((?:${KV_OP_TYPES.join('|')}) .+)$`, 'i'), 'call c1 $1'],
  [phrase`(call \S+) (to|via) (SERVER) (.+)`, '$1 $4 $2 $3'],
  // waiting and checking
  [phrase`(?:await|(?:wait|run|sleep) for|run) (\d[\d.]* ?(?:ms|s|seconds?)?)`, 'wait $1'],
  [phrase`a?wait (?:for |until )?([a-z$].*)`, 'await $1'],
  [phrase`expect (.+ within .+)`, 'await $1'],
  [phrase`(?:expect )?eventually (.+)`, 'await $1'],
  [phrase`(?:expect )?never (?!.*(?: and |&&))(.+)`, 'always not $1'],
  [phrase`expect always (.+)`, 'always $1'],
  [phrase`(await .+) (?:timeout|in) (\d.*)`, '$1 within $2'],
  [
    phrase`await (?:new|another) leader( within .+)?`,
    ([, limit = ''], above) => (newLeader(above) ? null : `let previous = leader; await leader != $previous${limit}`),
  ],
  [phrase`((?:await|expect) leader (?:= )?[n\d, ]+) or (?:leader (?:= )?)?(n\d+.*)`, '$1, $2'],
  [phrase`(expect|always) (.+) (?:and|&&) (.+)`, '$1 $2; $1 $3'],
  [phrase`repeat (\d+) ?(?:times|x)`, 'repeat $1'],
  [phrase`repeat (\d+)(?: ?times| ?x)?:? (?!times\b|x\b)([a-z].*)`, 'repeat $1 { $2 }'],
  [phrase`await (n\d+|\$\w+) (?:steps|to step) down( within .+)?`, 'await $1.role = follower$2'],
  [
    phrase`expect (SERVER\.\w+) ?= ?(\w+) or (?:\1 ?= ?)?(n?\d+|none|follower|candidate|leader|down)`,
    ([, field, one, other], above) =>
      /^\s*by\s+hand\b/im.test(above) ? null : `if not ${field} = ${one} { expect ${field} = ${other} }`,
  ],
  [phrase`(?:let \$(\w+)|\$?(old\w*)) ?= ?(.+)`, 'let $1$2 = $3'],
  [phrase`((?:[^"]|"[^"]*")*?)//(.*)`, '$1#$2'],
];

const CONDITIONS: readonly Rewrite[] = [
  [phrase`(?:(?:new|another) leader|leader change[sd])`, (_, above) => newLeader(above)],
  [phrase`leader (?:= ?|is )?none`, 'no leader'],
  [phrase`leader (?:(?:is )?elected|exists|!= ?none)`, 'leader'],
  [phrase`leader (?:is )?not (?:in )?(.+)`, 'leader != $1'],
  [phrase`(?:leader (?:is|in|among)|new leader) (.+)`, 'leader $1'],
  [phrase`(?:one|1|single) leader`, 'count of leaders = 1'],
  [phrase`(?:two|2) leaders`, 'count of leaders = 2'],
  [phrase`(leaders|followers|up|down) ?([<>!=].*)`, 'count of $1 $2'],
  [phrase`(SERVER)(?: is | becomes | ?= ?| )(leader|follower|candidate|down|crashed)`, '$1.role = $2'],
  [phrase`(SERVER)(?: (?:is )?not | ?!= ?)(leader|follower|candidate|down|crashed)`, '$1.role != $2'],
  [phrase`(follower|candidate|down|crashed) (SERVER)`, '$2.role = $1'],
  [phrase`(\S+\.\w+) is (not )?(.+)`, ([, field, not, value]) => `${field} ${not ? '!=' : '='} ${value}`],
  [phrase`(\w+)(?: of | |\()(SERVER)\)? ?([<>!=].*)`, '$2.$1 $3'],
  [phrase`(SERVER) (\w+) ?([<>!=].*)`, '$1.$2 $3'],
  [
    phrase`(term|currentTerm|commit|commitIndex|role) ?([<>!=]+) ?(\w+)(?: on (\S+))?`,
    ([, field, op, value, server = 'leader']) => `${server}.${field} ${op} ${value}`,
  ],
  [
    phrase`(SERVER)(?:\.| has )(\w+)( ?!?= ?\S+)`,
    ([, server, key = '', rest], above) => (isKey(key, above) ? `value ${key}${rest} on ${server}` : null),
  ],
  [phrase`(\w+) ?!?=.+`, ([whole, key = ''], above) => (isKey(key, above) ? `value ${whole}` : null)],
  [phrase`value (\w+) ?!= ?(\S+(?: on SERVER)?)`, 'not value $1=$2'],
  [phrase`no value (\w+) (on .+)`, 'value $1=none $2'],
  [phrase`(value|committed) (\w+) (\w+(?: on .+)?)`, '$1 $2=$3'],
  [phrase`(value \w+ ?= ?\S+)`, '$1 on leader'],
  [phrase`(value .+) (?:at|in) (.+)`, '$1 on $2'],
  [phrase`(value .+) everywhere`, '$1 on servers'],
  [phrase`(?:commit(?:ted)? (\w+ ?= ?\S+)|(\w+ ?= ?\S+) (?:is )?committed)`, 'committed $1$2 on 1'],
  [
    phrase`(committed .+ on) (?:all|servers|(?:a )?(majority))`,
    ([, start, majority], above) => {
      const size = clusterSize(above);
      return size === null ? null : `${start} ${majority ? Math.floor(size / 2) + 1 : size}`;
    },
  ],
  [phrase`(committed .+ on \d+) (?:nodes|servers)`, '$1'],
  [phrase`(?:unanswered|no answer|pending|waiting)( c\d+)?`, 'not answered$1'],
  [phrase`(c\d+)[ .](?:is )?(?:waiting|pending|unanswered|not answered)`, 'not answered $1'],
  [phrase`(c\d+)[ .](?:is )?answered`, 'answered $1'],
  [phrase`(?:answers?|reply|response)( c\d+)?`, 'answered$1'],
  [phrase`(c\d+)(?:[ .]answer)? ?(!?=.+)`, 'answer $1 $2'],
  [phrase`answer (c\d+) (\w+)`, 'answer $1 = $2'],
  [phrase`answer (c\d+) ?!= ?(.+)`, 'not answer $1 = $2'],
  [phrase`answer ?(!?=.+)`, ([, rest], above) => `answer ${lastClient(above)} ${rest}`],
  [phrase`(?:no (?!violations)|! ?|un(?=committed))(.+)`, 'not $1'],
];

/** Habits of English and of other languages, anywhere in a statement. */
const WORDS: readonly Rewrite[] = [
  [/(!?)={2,}/, '$1='],
  [SPLIT_OPTION, ([option = '']) => option.replace(/[ _]/g, '-')],
  [/ (?:the|a|an)(?= (?:new |old )?(?:leader|follower|candidate|rest|network|partition|answer))/, ''],
  [/\b(?:node|server) (?:n|(?=\d))/, 'n'],
  [/\bclient (?:c|(?=\d+ \w))/, 'c'],
  [/(?<!any) (\d+) (followers|servers|nodes)$/, ' any $1 $2'],
  [/(?<=\bn\d+|leader) and (?=([nsS]\d+|[A-G])(?![.\w])|any )/, ', '],
  [/\b(nextIndex|matchIndex)(?:[[(]([$\w]+)[\])]|\.(n\d+))/i, '$1 for $2$3'],
  [/\bothers\b/, 'rest'],
  [/\ball nodes\b/, 'servers'],
  [/(?<=votedFor ?!?= ?)(null|nil)$/, 'none'],
  [/\.snapshot(?= ?[<>!=]|$)/i, '.snapshotIndex'],
  [/\.(?!term\b)(log\.length|\w+)/g, ([, name = '']) => `.${FIELD_ALIASES.get(name.toLowerCase()) ?? name}`],
  [/(?<=\w)[.:]$/, ''],
];

function rewritten(text: string, rewrites: readonly Rewrite[], above: string): string[] {
  const results = rewrites.map(([pattern, meant]) =>
    typeof meant === 'string'
      ? text.replace(pattern, meant)
      : text.replace(pattern, (...parts) => meant(parts, above) ?? parts[0]),
  );
  return results.filter((result) => result !== text);
}

/** Matches `set` before an option of the setup, however its parts are joined. */
const SET_OPTION = new RegExp(
  `^set +((?:${[...SETUP_WORDS, 'pre-vote', 'no-op'].join('|').replaceAll('-', '[ _-]?')})(?:[ _-]?(?:timeout|interval))?)(?: *[=:] *| +to +| +|$)`,
  'i',
);

/** Returns the setup line that `set nodes 3` means, or null for any other statement. */
export function optionMeant(statement: string): string | null {
  if (!SET_OPTION.test(statement)) return null;
  return statement
    .replace(SET_OPTION, '$1 ')
    .trimEnd()
    .replace(FIXED_ELECTION, (...parts) => electionRange(parts));
}

/** Limits the work of the patterns. Nobody types a longer statement by hand. */
const MAX_CHARACTERS = 200;

/** Returns what a refused statement may mean, the likeliest first. */
export function rewritesOf(statement: string, above: string): string[] {
  if (statement.length > MAX_CHARACTERS) return [];
  const [, start, condition = '', limit = ''] =
    /^((?:await|expect|always|if|reach) +(?:not )?)(.+?)( within .+)?$/i.exec(statement) ?? [];
  return [
    // A quoted value stays as it is.
    ...(statement.includes('"') ? [] : rewritten(statement, WORDS, above).slice(0, 1)),
    ...rewritten(statement, STATEMENTS, above),
    ...rewritten(condition, CONDITIONS, above).map((meant) => `${start}${meant}${limit}`),
  ];
}

/** Returns our name for a process that the paper calls S1, or a post node1 or A, and for a variable without its `$`. */
export function nameMeant(word: string, above: string): string | null {
  if (/^\w+$/.test(word) && new RegExp(String.raw`\blet +${word}\b`).test(above)) return `$${word}`;
  if (/^[A-G]$/.test(word)) return `n${'ABCDEFG'.indexOf(word) + 1}`;
  if (/^client\d+$/i.test(word)) return word.replace(/\D+/, 'c');
  if (!/^(s|node|server)[-_]?\d+$/i.test(word)) return null;
  // In a sharded store, s1 belongs to the shard controller.
  const isController = /^s[-_]?\d/i.test(word) && setupsOf(above).some(({ shards }) => shards > 0);
  return isController ? null : word.replace(/\D+/, 'n');
}
