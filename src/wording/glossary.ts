// The technical terms of the page, each in one or two plain sentences. Tooltips and lessons take their explanations from here.

/** What a term means. */
interface Meaning {
  readonly meaning: string;
  /** Other forms of the word, and other words for the same thing. */
  readonly also?: readonly string[];
}

/** In lower case, unless it's a name. A plural with -s needn't be listed. */
export const GLOSSARY = {
  // who
  leader: { meaning: 'The server that takes requests from clients, puts them in order and sends them to the others.' },
  follower: {
    meaning: 'A server that stores what the leader sends. If it hears nothing for a while, it starts an election.',
  },
  candidate: { meaning: 'A server that wants to lead, and has asked the others for their votes.' },
  client: { meaning: 'A program that reads and changes data. It repeats a request until it gets an answer.' },
  // elections
  election: { meaning: 'A server asks all others for their votes. If a majority says yes, it becomes the leader.' },
  term: {
    meaning: 'A numbered period that begins with an election. It has at most one leader, and a higher number is newer.',
  },
  vote: {
    meaning:
      'Each server has one vote in each term. It gives it to the first candidate that asks and whose log is new enough.',
  },
  'split vote': { meaning: 'Several candidates share the votes, so nobody gets a majority. A new election follows.' },
  majority: {
    meaning:
      'More than half of all servers, running or not: three of five. Any two majorities have a server in common.',
    also: ['majorities', 'quorum'],
  },
  heartbeat: {
    meaning: 'A short message by which the leader says that it’s still there. It restarts the timer of each follower.',
  },
  'election timeout': {
    meaning:
      'How long a server waits for a heartbeat before it starts an election. It’s random, so two rarely start together.',
    also: ['timeout'],
  },
  PreVote: {
    meaning: 'Before an election, a server asks whether it would win. If not, it leaves the others alone.',
    also: ['pre-vote'],
  },
  CheckQuorum: {
    meaning: 'A leader that hears from no majority steps down, and servers that hear from a leader ignore candidates.',
    also: ['check-quorum'],
  },
  'leadership transfer': {
    meaning: 'The leader chooses who leads next, sends it all entries and then asks it to take over.',
    also: ['hands over', 'hand over'],
  },
  learner: {
    meaning:
      'A server that gets the log but has no vote yet. So a new server can catch up without holding up the others.',
    also: ['learners'],
  },
  witness: {
    meaning: 'A server that votes and stores the log, but never leads.',
    also: ['witnesses'],
  },
  'joint consensus': {
    meaning: 'The step in which several servers are replaced. The old and the new servers each need a majority.',
  },
  ReadIndex: {
    meaning:
      'A read that skips the log. The leader first makes sure that a majority still follows it, and then answers.',
  },
  lease: {
    meaning:
      'A time during which no other server can be elected. Until it runs out, the leader can answer reads by itself.',
    also: ['leases'],
  },
  // the log
  log: { meaning: 'A server’s list of all changes, in order. Servers with the same log have the same data.' },
  entry: {
    meaning: 'One change in the log, with its place (the index) and the term in which it was made.',
    also: ['entries'],
  },
  index: { meaning: 'The place of an entry in the log, counted from 1.', also: ['indexes'] },
  committed: {
    meaning:
      'Safe for ever: every later leader will have the entry. A leader commits an entry of its own term, and all before it, once a majority has it.',
    also: ['commit', 'commits'],
  },
  applied: {
    meaning: 'Carried out: the server has changed its data as the entry says. Only committed entries are applied.',
    also: ['apply', 'applies'],
  },
  snapshot: { meaning: 'A copy of all data at one place in the log. It replaces the entries up to there.' },
  'state machine': { meaning: 'The data of a server, with the operations that change it. It gets them from the log.' },
  linearizable: {
    meaning: 'All answers are as if there was a single server that handled one request at a time.',
    also: ['linearizability'],
  },
  partition: { meaning: 'The network is split. Messages only reach processes on the same side.' },
  // the fields of Figure 2
  currentTerm: { meaning: 'The latest term that this server has seen.' },
  votedFor: { meaning: 'The candidate that got this server’s vote in the current term.' },
  commitIndex: { meaning: 'The last entry that this server knows to be committed.' },
  lastApplied: { meaning: 'The last entry that this server has applied to its data.' },
  nextIndex: { meaning: 'For each follower: the entry that the leader sends next.' },
  matchIndex: { meaning: 'For each follower: up to where its log is known to match the leader’s.' },
  // messages
  RequestVote: { meaning: 'The message by which a candidate asks for a vote.' },
  AppendEntries: { meaning: 'The message by which a leader sends entries. Without entries, it’s a heartbeat.' },
  InstallSnapshot: { meaning: 'The message by which a leader sends its snapshot to a follower that is far behind.' },
  // shards
  shard: { meaning: 'A part of the data. Each shard belongs to one group of servers.' },
  'shard controller': {
    meaning: 'The group of servers that decides which group has which shard.',
    also: ['controller'],
  },
  configuration: { meaning: 'The numbered list that says which group has which shard.' },
  // MapReduce
  MapReduce: {
    meaning: 'A way to share work: many workers look at pieces of the input, then others put the results together.',
  },
  'map task': { meaning: 'Looks at one piece of the input and writes down what it finds, such as each word.' },
  'reduce task': { meaning: 'Collects what all map tasks have found for some of the keys, and puts it together.' },
  worker: { meaning: 'A process that does one task after the other.' },
  coordinator: { meaning: 'The process that gives tasks to workers, and gives them out again if there’s no result.' },
} as const satisfies Readonly<Record<string, Meaning>>;

/** One of the terms. */
export type GlossaryTerm = keyof typeof GLOSSARY;

/** What a term means, in one or two sentences. */
export const meaningOf = (term: GlossaryTerm): string => GLOSSARY[term].meaning;

/** A piece of a text: plain words, or a word with its meaning. */
export type ExplainedPart = string | { readonly word: string; readonly meaning: string };

/** Every form of every word, in lower case, with its term. */
const FORMS = new Map(
  Object.entries<Meaning>(GLOSSARY).flatMap(([term, { also = [] }]) =>
    [term, `${term}s`, ...also].map((form) => [form.toLowerCase(), term as GlossaryTerm]),
  ),
);

/** The longest first: an election timeout is not an election. */
const ANY_FORM = new RegExp(`\\b(${[...FORMS.keys()].sort((a, b) => b.length - a.length).join('|')})\\b`, 'gi');

/** The text in pieces. The first mention of each term comes with its meaning. */
export function explain(text: string): readonly ExplainedPart[] {
  const known = new Set<GlossaryTerm>();
  const parts: ExplainedPart[] = [];
  let from = 0;
  for (const { 0: word, index } of text.matchAll(ANY_FORM)) {
    const term = FORMS.get(word.toLowerCase());
    if (term === undefined || known.has(term)) continue;
    known.add(term);
    if (index > from) parts.push(text.slice(from, index));
    parts.push({ word, meaning: meaningOf(term) });
    from = index + word.length;
  }
  if (from < text.length) parts.push(text.slice(from));
  return parts;
}
