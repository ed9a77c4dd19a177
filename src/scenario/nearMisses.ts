// Statements that people write and the language doesn't have, with what they mean. The parser never accepts these: correction.ts
// offers the result, if it parses. A rewrite may leave further mistakes for the next one, but it must keep the meaning.
import { KV_OP_TYPES } from '../model/kv/kv.ts';
import { majority } from '../model/raft/quorum.ts';
import type { Setup } from '../model/scenario/setup.ts';
import { FIELD_ALIASES } from './fieldAliases.ts';
import { SETUP_WORDS } from './setupLines.ts';

/** All that a rewrite knows besides its statement. What earlier lines have done is known only to the run. */
export interface Place {
  /** One for each row of a `vary` line. */
  readonly setups: readonly Setup[];
  readonly part: 'setup' | 'script' | 'by hand';
}

/** A function returns null if the pattern means something else in that place. */
type Rewrite = readonly [pattern: RegExp, meant: string | ((parts: readonly string[], place: Place) => string | null)];

/** In a pattern, SERVER stands for the name of one server. */
const phrase = ({ raw }: TemplateStringsArray): RegExp =>
  new RegExp(`^${raw.join('').replaceAll('SERVER', String.raw`(?:n\d+|(?:old |new )?leader|\$\w+)`)}$`, 'i');

const elect = (server = ''): string => `timeout ${server}; await leader ${server}`;

/** Any other word before `=` could be a field or a counter. */
const isKey = (word: string): boolean => /^([a-z]|k(ey)?\d*|foo|bar)$/.test(word);

/** Returns the number of servers in a Raft group, or null if the rows differ in it, or spares may join. */
function clusterSize({ setups }: Place): number | null {
  const [size = null, ...others] = new Set(setups.map(({ servers }) => servers));
  return others.length > 0 || setups.some(({ spares }) => spares > 0) ? null : size;
}

const NUMBER_WORDS: readonly string[] = ['one', 'two', 'three', 'four', 'five'];

const REPAIRS: Readonly<Record<string, string>> = { crash: 'restart', pause: 'resume', disconnect: 'connect' };

/** Returns a fault that lasts for a time. Its repair must find the same servers again. */
function timedFault([, typed = '', servers = '', time]: readonly string[]): string {
  const fault = typed.toLowerCase();
  const repair = REPAIRS[fault];
  if (/^([nsc]\d+|\$\w+)(, ?[nsc]\d+)*$/.test(servers))
    return `${fault} ${servers}; wait ${time}; ${repair} ${servers}`;
  if (/^(new )?leader$/.test(servers)) return `${fault} ${servers}; wait ${time}; ${repair} old leader`;
  return `let chosen = ${servers}; ${fault} $chosen; wait ${time}; ${repair} $chosen`;
}

/** Matches an option whose parts are written as separate words, such as `lease reads`. */
const SPLIT_OPTION = new RegExp(
  String.raw`\b(?:${[...SETUP_WORDS.filter((word) => word.includes('-')), 'pre-vote'].join('|').replaceAll('-', '[ _]')})\b`,
  'i',
);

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
  [phrase`snapshot[ -](?:every|after) (\d+) entries`, 'snapshot-every $1'],
  // servers
  [phrase`leader (?:= ?|is )?(n\d+)`, ([, server], { part }) => (part === 'setup' ? elect(server) : null)],
  [
    phrase`(n\d+) (?:is|becomes) leader`,
    ([, server], { part }) => (part === 'setup' ? elect(server) : `await leader ${server}`),
  ],
  [phrase`(?:make|elect) ((?:[ns]|node|server)\d+|[A-G]|\$\w+)(?: as)?(?: leader)?`, ([, server]) => elect(server)],
  [phrase`(SERVER) (crash|restart|pause|resume|timeout)(?:e?s)?`, '$2 $1'],
  [phrase`(?:(SERVER) times out|(?:time out|(?:start )?election(?: on)?) (SERVER))`, 'timeout $1$2'],
  [phrase`start (n\d+|down|old leader)`, 'restart $1'],
  [phrase`start (?:all|down) (?:servers|nodes)`, 'restart down'],
  [phrase`stop (?:the )?(workload|nemesis)`, '$1 off'],
  [phrase`stop (.+)`, 'crash $1'],
  [phrase`transfer (?:leader(?:ship)? )?(?:to )?(.+)`, 'transfer $1'],
  [phrase`add (learner|witness)(?:e?s)? (.+)`, 'add $2 as $1'],
  [phrase`(pause) (n\d+|\$\w+) (\d.*)`, timedFault],
  [phrase`(crash|pause|disconnect) (.+) for (\d.*)`, timedFault],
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
  [
    phrase`(?:delay|latency|slow) (SERVER(?:, ?SERVER)* ?<?> ?(?:SERVER(?:, ?SERVER)*|rest|followers)) (?:by )?(\d.*)`,
    'link $1 latency $2',
  ],
  [phrase`(?:delay|latency|slow) (SERVER) (SERVER) (?:by )?(\d.*)`, 'link $1 <> $2 latency $3'],
  [phrase`drop (\d[\d.]*%)(?: of(?: all)? messages)?`, 'link all loss $1'],
  [phrase`drop (SERVER|servers) (\d[\d.]*%)`, 'link $1 <> all loss $2'],
  [phrase`(?:disconnect|isolate) (.+) from (.+)`, 'cut $1 <> $2'],
  [phrase`cut(?: off)? (SERVER)(?: off)?`, 'cut $1 <> rest'],
  [phrase`heal (SERVER)`, 'mend $1 <> rest'],
  [phrase`(?:heal (?:all|network|partitions?)|unpartition)`, 'heal'],
  [phrase`partition (.+?)(?: from | vs | ?/ ?)(.+)`, 'partition $1 | $2'],
  [phrase`partition [[({](.+)[\])}]`, ([, sets = '']) => `partition ${sets.split(/[\])}][ ,|]*[[({]/).join(' | ')}`],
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
  [phrase`((?:await|expect) leader (?:= )?[n\d, ]+) or (?:leader (?:= )?)?(n\d+.*)`, '$1, $2'],
  [phrase`(expect|always) (.+) (?:and|&&) (.+)`, '$1 $2; $1 $3'],
  [phrase`repeat (\d+) ?(?:times|x)`, 'repeat $1'],
  [phrase`repeat (\d+)(?: ?times| ?x)?:? (?!times\b|x\b)([a-z].*)`, 'repeat $1 { $2 }'],
  [phrase`await (n\d+|\$\w+) (?:steps|to step) down( within .+)?`, 'await $1.role = follower$2'],
  [
    phrase`expect (SERVER\.\w+) ?= ?(\w+) or (?:\1 ?= ?)?(n?\d+|none|follower|candidate|leader|down)`,
    ([, field, one, other], { part }) =>
      part === 'by hand' ? null : `if not ${field} = ${one} { expect ${field} = ${other} }`,
  ],
  [phrase`(?:let \$(\w+)|\$?(old\w*)) ?= ?(.+)`, 'let $1$2 = $3'],
  [phrase`((?:[^"]|"[^"]*")*?)//(.*)`, '$1#$2'],
];

const CONDITIONS: readonly Rewrite[] = [
  [phrase`new leader (?:is )?elected`, 'new leader'],
  [phrase`(?:all )?logs (?:are )?(?:match|equal|converged?|consistent|identical|(?:the )?same|in sync)`, 'logs agree'],
  [phrase`members ?= ?(\D.*)`, 'voters = $1'],
  [phrase`members(?: ?= ?| )(\d{1,2})`, 'count of voters = $1'],
  [phrase`all (\w+s\.\w+ ?[<>!=].*)`, '$1'],
  [phrase`leader (?:= ?|is )?none`, 'no leader'],
  [phrase`leader (?:(?:is )?elected|exists|!= ?none)`, 'leader'],
  [phrase`leader (?:is )?not (?:in )?(.+)`, 'leader != $1'],
  [phrase`(?:leader (?:is|in|among)|new leader(?: is| =)?) (.+)`, 'leader $1'],
  [phrase`(?:one|1|single) leader`, 'count of leaders = 1'],
  [phrase`(?:two|2) leaders`, 'count of leaders = 2'],
  [phrase`(leaders|followers|up|down) ?([<>!=].*)`, 'count of $1 $2'],
  [phrase`(SERVER)(?: is | becomes | ?= ?| )(leader|follower|candidate|learner|voter|down|crashed)`, '$1.role = $2'],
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
    ([, server, key = '', rest]) => (isKey(key) ? `value ${key}${rest} on ${server}` : null),
  ],
  [phrase`(\w+) ?!?=.+`, ([whole, key = '']) => (isKey(key) ? `value ${whole}` : null)],
  [phrase`value (\w+) ?!= ?(\S+(?: on SERVER)?)`, 'not value $1=$2'],
  [phrase`no value (\w+) (on .+)`, 'value $1=none $2'],
  [phrase`(value|committed) (?!on )(\w+) (\w+(?: on .+)?)`, '$1 $2=$3'],
  [phrase`(value \w+ ?= ?\S+)`, '$1 on leader'],
  [phrase`(value .+) (?:at|in) (.+)`, '$1 on $2'],
  [phrase`(value .+) everywhere`, '$1 on servers'],
  [phrase`(?:commit(?:ted)? (\w+ ?= ?\S+)|(\w+ ?= ?\S+) (?:is )?committed)`, 'committed $1$2 on 1'],
  [
    phrase`(committed .+ on) (?:all|servers|(?:a )?(majority))`,
    ([, start, share], place) => {
      const size = clusterSize(place);
      return size === null ? null : `${start} ${share ? majority(size) : size}`;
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
  [
    phrase`answer ?(!?=.+)`,
    ([, rest], { setups }) => (setups.every(({ clerks }) => clerks === 1) ? `answer c1 ${rest}` : null),
  ],
  [phrase`(?:no (?!violations)|! ?|un(?=committed))(.+)`, 'not $1'],
];

/** Habits of English and of other languages, anywhere in a statement. */
const WORDS: readonly Rewrite[] = [
  [/(!?)={2,}/, '$1='],
  [SPLIT_OPTION, ([option = '']) => option.replace(/[ _]/g, '-')],
  [
    / (?:the|a|an)(?= (?:new |old )?(?:leader|follower|candidate|server|node|majority|minority|rest|other|network|partition|answer))/,
    '',
  ],
  [/\b(?:crashed|dead|former|previous|original|isolated) leader\b/, 'old leader'],
  [/\bcurrent (?=leader)/, ''],
  [
    / (one|two|three|four|five)(?= (?:more |other )?(?:follower|server|node))/,
    ([, word = '']) => ` ${NUMBER_WORDS.indexOf(word) + 1}`,
  ],
  [/\b(?:node|server) (?:n|(?=\d))/, 'n'],
  [/\bclient (?:c|(?=\d+ \w))/, 'c'],
  [/(?<!any|committed .*) (\d+) (?:more |other )?((?:follower|server|node)s?)(?=$| for | from | ?\|)/, ' any $1 $2'],
  [/(?<=\bn\d+|leader) and (?=([nsS]\d+|[A-G])(?![.\w])|any |follower\b|\d+ follower)/, ', '],
  [/\b(nextIndex|matchIndex)(?:[[(]([$\w]+)[\])]|\.(n\d+))/i, '$1 for $2$3'],
  [/\bothers\b/, 'rest'],
  [/\ball nodes\b/, 'servers'],
  [/(?<=^(?:await|expect|always|if) .*= ?)(null|nil|undefined)(?=$| on | within )/, 'none'],
  [/\.snapshot(?= ?[<>!=]|$)/i, '.snapshotIndex'],
  [/\.(?!term\b)(log\.length|\w+)/g, ([, name = '']) => `.${FIELD_ALIASES.get(name.toLowerCase()) ?? name}`],
  [/(?<=\w)[.:]$/, ''],
];

function rewritten(text: string, rewrites: readonly Rewrite[], place: Place): string[] {
  const results = rewrites.map(([pattern, meant]) =>
    typeof meant === 'string'
      ? text.replace(pattern, meant)
      : text.replace(pattern, (...parts) => meant(parts, place) ?? parts[0]),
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
export function rewritesOf(statement: string, place: Place): string[] {
  if (statement.length > MAX_CHARACTERS) return [];
  const [, start, condition = '', limit = ''] =
    /^((?:await|expect|always|if|reach) +(?:not )?)(.+?)( within .+)?$/i.exec(statement) ?? [];
  return [
    // A quoted value stays as it is.
    ...(statement.includes('"') ? [] : rewritten(statement, WORDS, place).slice(0, 1)),
    ...rewritten(statement, STATEMENTS, place),
    ...rewritten(condition, CONDITIONS, place).map((meant) => `${start}${meant}${limit}`),
  ];
}

/** Returns our name for a process that the paper calls S1, or a post node1 or A. */
export function nameMeant(word: string, { setups }: Place): string | null {
  if (/^[A-G]$/.test(word)) return `n${'ABCDEFG'.indexOf(word) + 1}`;
  if (/^client\d+$/i.test(word)) return word.replace(/\D+/, 'c');
  if (!/^(s|node|server)[-_]?\d+$/i.test(word)) return null;
  // In a sharded store, s1 belongs to the shard controller.
  const isController = /^s[-_]?\d/i.test(word) && setups.some(({ shards }) => shards > 0);
  return isController ? null : word.replace(/\D+/, 'n');
}
