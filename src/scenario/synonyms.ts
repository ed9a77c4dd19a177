// Synonyms of the scenario language's keywords, for the parser's suggestions and the command palette's search.

import { closestWord, isSlipFor } from './closestWord.ts';
import { switchValueOf } from './spelling.ts';

/** Maps words that users may type to keywords, best match first. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  // servers and faults
  kill: ['crash'],
  die: ['crash'],
  fail: ['crash'],
  shutdown: ['crash'],
  terminate: ['crash'],
  stop: ['pause', 'crash'],
  stops: ['crashes'],
  freeze: ['pause'],
  suspend: ['pause'],
  halt: ['pause', 'crash'],
  hang: ['pause'],
  unpause: ['resume'],
  continue: ['resume', 'play'],
  start: ['restart', 'play', 'beginning'],
  boot: ['restart'],
  reboot: ['restart'],
  recover: ['restart', 'heal'],
  force: ['recover'],
  'force-new-cluster': ['recover'],
  recovercluster: ['recover'],
  revive: ['restart'],
  erase: ['wipe'],
  elect: ['timeout', 'election'],
  campaign: ['timeout', 'election'],
  beat: ['heartbeat'],
  compact: ['snapshot'],
  maxraftstate: ['snapshot'],
  handover: ['transfer'],
  promote: ['transfer', 'promote'],
  enable: ['switch'],
  disable: ['switch'],
  'pre-vote': ['prevote'],
  checkquorum: ['check-quorum'],
  // network
  isolate: ['disconnect', 'cut off', 'partition'],
  unplug: ['disconnect'],
  reconnect: ['connect', 'heal'],
  split: ['partition'],
  repair: ['heal', 'mend'],
  fix: ['heal', 'mend'],
  unreliable: ['loss', 'network'],
  'drop-rate': ['loss'],
  'packet-loss': ['loss'],
  delay: ['latency'],
  ping: ['latency'],
  dup: ['duplicate'],
  chaos: ['nemesis', 'faults'],
  faults: ['nemesis'],
  // requests
  write: ['put', 'call'],
  set: ['put', 'call'],
  read: ['get', 'call'],
  request: ['call'],
  give: ['give-up'],
  cancel: ['give-up'],
  abandon: ['give-up'],
  send: ['call', 'deliver'],
  load: ['workload'],
  traffic: ['workload', 'load'],
  // processes
  clients: ['clerks'],
  client: ['clerk', 'clerks'],
  server: ['nodes', 'any server'],
  servers: ['nodes'],
  node: ['server', 'nodes'],
  nodes: ['servers'],
  replicas: ['nodes', 'servers'],
  peers: ['nodes', 'servers'],
  machines: ['nodes', 'servers'],
  everybody: ['all'],
  everyone: ['all'],
  master: ['leader'],
  primary: ['leader'],
  follower: ['followers'],
  slaves: ['followers'],
  alive: ['up'],
  running: ['up'],
  dead: ['down'],
  crashed: ['down'],
  nonvoter: ['learner'],
  'non-voter': ['learner'],
  nonvoters: ['learners'],
  'non-voters': ['learners'],
  observer: ['learner'],
  observers: ['learners'],
  arbiter: ['witness'],
  leaderid: ['leader'],
  // scripts
  sleep: ['wait'],
  assert: ['expect'],
  check: ['expect', 'checks'],
  verify: ['expect'],
  require: ['expect'],
  invariant: ['always', 'rules', 'checks'],
  until: ['await'],
  loop: ['repeat'],
  for: ['repeat'],
  while: ['repeat'],
  when: ['if', 'await'],
  random: ['choose', 'any'],
  say: ['note'],
  comment: ['note'],
  print: ['note'],
  caption: ['note'],
  var: ['let'],
  const: ['let'],
  exit: ['end'],
  quit: ['end'],
  name: ['title'],
  timeout: ['election', 'time out'],
  fsync: ['sync', 'disk'],
  rollback: ['restore'],
  mutation: ['bug'],
};

/** Returns the keywords that mean the same as `word`, best match first. */
export function synonymsOf(word: string): readonly string[] {
  const lowerCase = word.toLowerCase();
  return Object.hasOwn(SYNONYMS, lowerCase) ? (SYNONYMS[lowerCase] as readonly string[]) : [];
}

/** Returns the candidates to suggest for a wrong word: its synonyms, or else the closest spelling. */
export function suggestWords(word: string, candidates: readonly string[]): readonly string[] {
  const others = candidates.filter((candidate) => candidate !== word);
  // Where both can stand, only the meaning counts. The spelling of `no`, `n` or `non` would suggest the opposite.
  if (others.includes('on') && others.includes('off')) {
    const isOn = switchValueOf(word);
    if (isOn !== undefined) return [isOn ? 'on' : 'off'];
    return suggestWords(
      word,
      others.filter((other) => other !== 'on' && other !== 'off'),
    );
  }
  const same = synonymsOf(word).filter((meant) => others.includes(meant));
  const near =
    same.length > 0
      ? null
      : closestWord(
          word,
          others.filter((other) => isSlipFor(word, other)),
        );
  return near === null ? same : [near];
}
