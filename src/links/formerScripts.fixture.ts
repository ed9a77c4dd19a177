// Random scripts with the lines whose meaning has changed in engine 10. Change nothing here: `migration.test.ts` has the
// fingerprints that engine 9 gave them.
import { rand } from '../engine/base/rand.ts';

const SETUPS = [
  'nodes 5  clients 2',
  'nodes 5  clients 3  spares 1',
  'nodes 4  clients 2  spares 2  hidden-spares 1',
  'nodes 7  clients 2  prevote on',
  'shards 4  groups 2  nodes 3  clients 2',
];

const SIDES = ['n1', 'n1, n2', 'n2 n3', 'n4, c1', 'leader', 'leader c2', 'followers', 'any follower', '$one', '$two'];
const SEVERAL = [
  'n1, n2',
  'n1 n2 n3',
  'leader, any follower',
  'followers',
  'any 2 servers',
  '$two',
  'c1, n3',
  'minority',
];
const NOUNS = ['all', 'all followers', 'servers n1, n2', 'followers n3', 'down servers', 'up followers', 'clients c1'];

export function formerScript(number: number): string {
  let draws = 0;
  const pick = <T>(items: readonly T[]): T => items[rand(number, 'former', draws++) % items.length] as T;
  const lines = [
    () => `partition ${pick(SIDES)}`,
    () => `partition ${pick(SIDES)} | ${pick(SIDES)}`,
    () => `partition ${pick(SIDES)} | ${pick(SIDES)} | ${pick([...SIDES, 'rest', 'all'])}`,
    () => `partition ${pick(['majority | minority', 'leader, minority | rest', 'minority', 'n1, n2, n3 | n3, n4'])}`,
    () => `${pick(['cut', 'cut', 'mend'])} ${pick(SEVERAL)} ${pick(['<>', '>'])} rest`,
    () => `cut ${pick(['rest > n1, n2', 'majority <> minority', 'leader <> majority', 'all <> rest'])}`,
    () => `link ${pick(SEVERAL)} <> rest ${pick(['latency 80', 'loss 40%'])}`,
    () => `${pick(['crash', 'pause', 'disconnect', 'restart'])} ${pick(NOUNS)}`,
    () => `${pick(['restart', 'resume', 'connect'])} ${pick(['all', 'all servers', 'servers n1'])}`,
    () => `crash ${pick(['leader, minority', 'majority followers'])}`,
    () => `let some = ${pick(NOUNS)}; clock $some 50%`,
    () => `if count of ${pick(NOUNS)} > ${pick([2, 4, 5, 6])} { restart n1 }`,
    () => `await value x=1 on ${pick(['all', 'servers n1, n2'])} within 200`,
    () => `call ${pick(['clients', 'all', '$both'])} put x ${pick([1, 2])}`,
    () => pick(['stop the leader', 'stop a follower', 'stop workload', 'start all servers', 'heal', 'restart down']),
  ];
  const script = Array.from({ length: 5 }, () => `${pick(lines)()}\nwait ${pick([20, 150, 400])}`);
  const byHand = `@1900 ${pick(lines.slice(0, 4))().replaceAll('$one', 'n4').replaceAll('$two', 'n1 n3')}`;
  const start = 'await leader\nlet one = leader\nlet two = any 2 followers\nlet both = c2, c1\ncall c1 put x 1';
  return `raft 1\n${pick(SETUPS)}  seed ${number}\n${start}\n${script.join('\n')}\nby hand\n${byHand}\n`;
}
