// Lab 4A (5A since 2024): the shard controller. Three replicas, a reliable network, ten shards. The labs look whether shards
// move that need not among groups which do not exist at that time; here they are looked for among those that do.

import { later, type Untranslated } from '../../translations/translate.ts';
import type { Lab } from './lab.ts';
import { lines, SHARDS, shardSetup } from './shardScenarios.ts';

/** A test; `script` stands between the choice of the leader and the last checks. */
function lab(id: string, name: string, script: string, what: Untranslated, catches: Untranslated): Lab {
  const text = `raft 1
title Shards 4A: ${name}
${shardSetup({ groups: 0, clerks: 10 })}

await leader
${script}
expect queries agree
expect no violation
end
`;
  return { id: `4A/${id}`, suite: 'Shards 4A (5A in 2024)', name, what, catches, text };
}

/** Groups as a call names them, each with three servers. */
function named(...gids: readonly number[]): string {
  return gids.map((gid) => `${gid} = a${gid} b${gid} c${gid}`).join(', ');
}

function change(words: string): string {
  return `call c1 ${words}
await answered`;
}

/** Lines that say that there are exactly these groups, each with its servers, and that none has two shards more than another. */
function check(...gids: readonly number[]): string {
  return [
    change('query'),
    `expect balanced ${gids.length === 0 ? 'none' : gids.join(', ')}`,
    ...gids.map((gid) => `expect members ${gid} = a${gid} b${gid} c${gid}`),
  ].join('\n');
}

/** Moves a shard and looks whether it is there; a new configuration has come if it was elsewhere. */
function move(shard: number, gid: number): string {
  return `let was = owner ${shard}
let num = config
${change(`move ${shard} to ${gid}`)}
expect owner ${shard} = ${gid}
if $was != ${gid} { expect config = $num + 1 }`;
}

/** Groups join: only to them do shards move, and no more than must. */
function joinLeast(...gids: readonly number[]): string {
  return `${change(`join ${named(...gids)}`)}
expect moved least
expect moved = ${gids.map((gid) => `owned ${gid}`).join(' + ')}`;
}

/** Groups leave: only what they had moves, and no more than must. */
function leaveLeast(...gids: readonly number[]): string {
  return `let had = ${gids.map((gid) => `owned ${gid}`).join(' + ')}
${change(`leave ${gids.join(', ')}`)}
expect moved least
expect moved = $had`;
}

/** Which groups there are when the searches for needless moves begin, and which come and go then. */
const OLD = [1, 2];
const NEW = [11, 12, 13, 14, 15];

const EVERY_CONFIG = lines(6, (num) => `call c1 query ${num}`);

const HISTORY = `${change('query')}
${[1, 2, 3].map((gid) => `${change(`join ${named(gid)}`)}\n${change('query')}`).join('\n')}
${[2, 1].map((gid) => `${change(`leave ${gid}`)}\n${change('query')}`).join('\n')}
expect config = 5
${[1, 2, 3]
  .map(
    (i) => `crash s${i}
${EVERY_CONFIG}
await answered
expect queries agree
restart s${i}
await leader`,
  )
  .join('\n')}
expect answers = ${1 + 2 * 5 + 3 * 6}`;

/** The shards that a change must not have moved are looked at one by one, as the labs do it. */
const AGAIN = `${change(`join ${named(1, 2)}`)}
${lines(SHARDS, (i) => `let before${i} = owner ${i}`)}
${change(`join ${named(3)}`)}
${lines(SHARDS, (i) => `if owner ${i} != 3 { expect owner ${i} = $before${i} }`)}
expect moved <= 4
expect moved least
${check(1, 2, 3)}
${lines(SHARDS, (i) => `let then${i} = owner ${i}`)}
${change('leave 1')}
${lines(SHARDS, (i) => `if $then${i} != 1 { expect owner ${i} = $then${i} }`)}
expect moved <= 4
expect moved least
${check(2, 3)}`;

const TENS = Array.from({ length: 10 }, (_, i) => 100 + 10 * i);
const THOUSANDS = Array.from({ length: 10 }, (_, i) => 1000 + i);

/** The tests, in their order; the parts of Basic and Multi stand alone. */
export const SHARDS_4A: readonly Lab[] = [
  lab(
    'basic-leave-join',
    'Basic: leave and join',
    `${check()}
${change(`join ${named(1)}`)}
${check(1)}
${change(`join ${named(2)}`)}
${check(1, 2)}
${change('leave 1')}
${check(2)}
${change('leave 2')}
${check()}
expect config = 4`,
    later`One group joins, then a second one, then both leave. Each time, the shards must be balanced between the remaining groups, and the configuration must list their servers.`,
    later`Shards left with a group that’s gone, uneven shares, a last group that can’t leave.`,
  ),
  lab(
    'basic-historical-queries',
    'Basic: historical queries',
    HISTORY,
    later`Six old configurations are queried by number while one server after another is down. The answers must be the same as when the configurations were new.`,
    later`Old configurations that change because they share a map with new ones, a history that only one server has.`,
  ),
  lab(
    'basic-move',
    'Basic: move',
    `${change(`join ${named(503)}`)}
${change(`join ${named(504)}`)}
${check(503, 504)}
${lines(5, (i) => move(i, 503))}
${lines(5, (i) => move(i + 5, 504))}
${lines(SHARDS, (i) => `expect owner ${i} = ${i < 5 ? 503 : 504}`)}
${change('leave 503')}
${change('leave 504')}
${check()}`,
    later`Each shard is moved to a chosen group and must stay there. A move to the group that already owns the shard must not create a new configuration.`,
    later`A move that isn’t logged, or that’s undone at once by rebalancing.`,
  ),
  lab(
    'basic-concurrent-leave-join',
    'Basic: concurrent leave and join',
    `${TENS.map((gid, i) => `call c${i + 1} join ${named(gid + 1000)}\ncall c${i + 1} join ${named(gid)}\ncall c${i + 1} leave ${gid + 1000}`).join('\n')}
await answered
${check(...TENS)}
expect config = 30`,
    later`Ten clients at the same time each add two groups and remove one of them. Thirty changes must give thirty configurations, and ten groups with one shard each.`,
    later`A change based on an old configuration that undoes another change, a change that’s made twice.`,
  ),
  lab(
    'basic-minimal-joins',
    'Basic: minimal transfers after joins',
    `${change(`join ${named(...OLD)}`)}
${NEW.map((gid) => joinLeast(gid)).join('\n')}
${check(...OLD, ...NEW)}`,
    later`Five groups join, one after the other. Shards may only move to the new group, and only as many as it needs for its share.`,
    later`Shards assigned from scratch, so that most of them move.`,
  ),
  lab(
    'basic-minimal-leaves',
    'Basic: minimal transfers after leaves',
    `${change(`join ${named(...OLD, ...NEW)}`)}
${NEW.map((gid) => leaveLeast(gid)).join('\n')}
${check(...OLD)}`,
    later`Five groups leave, one after the other. Only the shards of the leaving group may move.`,
    later`Shards assigned from scratch, so that most of them move.`,
  ),
  lab(
    'multi-leave-join',
    'Multi: leave and join',
    `${check()}
${change(`join ${named(1, 2)}`)}
${check(1, 2)}
${change(`join ${named(3)}`)}
${check(1, 2, 3)}
${change('leave 1, 3')}
${check(2)}
${change('leave 2')}
${check()}
expect config = 4`,
    later`Several groups join or leave in one call, which must create only one configuration.`,
    later`One configuration for each group of a call, groups of a call that are ignored.`,
  ),
  lab(
    'multi-concurrent-leave-join',
    'Multi: concurrent leave and join',
    `${THOUSANDS.map((gid, i) => `call c${i + 1} join ${named(gid, gid + 1000, gid + 2000)}\ncall c${i + 1} leave ${gid + 1000}, ${gid + 2000}`).join('\n')}
await answered
${check(...THOUSANDS)}
expect config = 20`,
    later`Ten clients at the same time each add three groups in one call and remove two of them in another.`,
    later`Changes of several groups that undo one another.`,
  ),
  lab(
    'multi-minimal-joins',
    'Multi: minimal transfers after joins',
    `${change(`join ${named(...OLD)}`)}
${joinLeast(...NEW)}
${check(...OLD, ...NEW)}`,
    later`Five groups join in one call. Shards may only move to the new groups.`,
    later`Groups of one call that are added one after the other, so shards move more than once. Shards assigned from scratch.`,
  ),
  lab(
    'multi-minimal-leaves',
    'Multi: minimal transfers after leaves',
    `${change(`join ${named(...OLD, ...NEW)}`)}
${leaveLeast(...NEW)}
${check(...OLD)}`,
    later`Five groups leave in one call. Only their shards may move.`,
    later`Shards that move to a group which leaves in the same call. Shards assigned from scratch.`,
  ),
  lab(
    'minimal-again',
    'MinimalAgain',
    AGAIN,
    later`A third group joins two others, then the first one leaves. Shards may only move to the group that joins or from the group that leaves, at most four of the ten.`,
    later`Shards assigned from scratch, in an order that looks right in the other tests only by chance.`,
  ),
];
