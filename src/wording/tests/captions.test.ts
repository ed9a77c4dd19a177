// What stands above the stage agrees with the run below it, whatever the user does and whenever.
import { describe, expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { worldCaption } from '../captions/caption.ts';
import { lostEntriesText } from '../captions/lostEntries.ts';
import { scriptCaption } from '../captions/scriptCaption.ts';
import { invariantById } from '../rules/invariants.ts';
import '../../engine/history/linearizability.ts'; // for `expect linearizable`
import { findPresetOrLesson, PRESETS } from '../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { nextStepAt, step } from '../../engine/world/step.ts';
import { NEVER } from '../../model/base/ids.ts';
import { at, toArray } from '../../model/base/list.ts';
import { brokenRules } from '../../model/raft/invariants.ts';
import type { Selector } from '../../model/scenario/command.ts';
import { failuresBeforeUserCommand } from '../../model/scenario/director.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { clerksOf, linkRule, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { pageOf, read } from '../../ui/session/page.fixture.ts';
import type { PageState } from '../../ui/store/store.ts';

const NO_TEXT = { id: '', text: '' };

/** A preset that runs, at its beginning. */
function open(id: string) {
  const scenario = read((findPresetOrLesson(id) ?? NO_TEXT).text);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  const goTo = (tick: number) => page.ask({ type: 'seek', cursor: { tick }, budgetMs: 10_000 });
  return { ...page, goTo };
}

const captionOf = (state: PageState) => state.world && scriptCaption(state.world);

describe('a caption of the script', () => {
  it('gives way to the situation when the user acts, and comes back when that is undone or another branch is shown', () => {
    const page = open('first-election');
    page.goTo(400);
    const shown = captionOf(page.state());
    expect(shown).not.toBeNull();
    page.perform({ type: 'crash', nodes: [{ kind: 'leader' }] });
    expect(captionOf(page.state())).toBeNull();
    // Nor do the captions that the script goes on to show: it does not know what has been done.
    page.goTo(2000);
    expect(page.state().world?.director.caption).not.toBe(shown);
    expect(captionOf(page.state())).toBeNull();
    // Before the command it is as it was, on either branch.
    page.goTo(399);
    expect(captionOf(page.state())).toBe(shown);
    page.ask({ type: 'undo' });
    expect(captionOf(page.state())).toBe(shown);
  });

  it('is not shown, nor is an expectation a failure, once the user has changed the run', () => {
    const page = open('figure-8');
    page.goTo(700);
    const before = page.state().milestones.length;
    const put = { type: 'put', key: 'x', value: '1', expected: null } as const;
    page.perform({ type: 'call', clerk: { kind: 'id', id: 'c1' }, call: put, via: null });
    page.goTo(3000);
    const { world, milestones } = page.state();
    expect(milestones.slice(before).filter(({ kind }) => kind === 'note' || kind === 'failure')).toEqual([]);
    expect(world?.director.failures).not.toEqual([]);
    expect(world && failuresBeforeUserCommand(world.director)).toEqual([]);
  });

  it('gives way to a rule that breaks, at the step at which playback stops', () => {
    const page = open('figure-8-broken');
    page.ask({ type: 'jump', kinds: ['violation'], forward: true, horizon: 60_000 });
    const { world, shownAt } = page.state();
    expect(captionOf(page.state())).toBeNull();
    expect(world && worldCaption(world, shownAt).title).toBe('Broken guarantee: Current-Term Commits.');
    page.goTo(shownAt + 10);
    expect(captionOf(page.state())).not.toBeNull();
  });

  it('gives way to the rule that the alarm names, too, and to what has just been broken', () => {
    const page = open('figure-8-broken');
    const next = () => page.ask({ type: 'jump', kinds: ['violation'], forward: true, horizon: 60_000 });
    const shown: string[] = [];
    for (let stop = 0; stop < 4; stop++) {
      next();
      const world = page.state().world as World;
      const { title, detail } = worldCaption(world, page.state().shownAt);
      const [worst] = brokenRules(world.ghost.violations);
      expect(title).toBe(`Broken guarantee: ${worst && invariantById(worst)?.name}.`);
      shown.push(/Now .*? broken, too/.exec(detail)?.[0] ?? title);
    }
    expect(shown).toMatchInlineSnapshot(`
      [
        "Broken guarantee: Current-Term Commits.",
        "Broken guarantee: Leader Completeness.",
        "Now “Monotonic Commits”, “Commit Agreement” and “Commit Durability” are broken, too",
        "Broken guarantee: Leader Completeness.",
      ]
    `);
  });

  it('gives way to the situation at the step that the next caption is about', () => {
    const page = open('planned-maintenance');
    page.ask({ type: 'jump', kinds: ['crash'], forward: true, horizon: 60_000 });
    expect(captionOf(page.state())).toBeNull();
    page.ask({ type: 'jump', kinds: ['note'], forward: true, horizon: 60_000 });
    expect(captionOf(page.state())).toContain('n1 is down');
  });

  it('gives way to an expectation that fails', () => {
    const { ask, state } = pageOf(read('raft 1\nnote All is well.\nawait leader\nexpect no leader\nwait 100\n'));
    ask({ type: 'load', scenario: state().scenario, cursor: { step: 0 } });
    ask({ type: 'jump', kinds: ['failure'], forward: true, horizon: 60_000 });
    expect(captionOf(state())).toBeNull();
    expect(worldCaption(state().world as World, state().shownAt).title).toBe('Line 4 of the scenario has failed.');
  });

  it('is the last word of a script while the run stands at its end, and not when it goes on', () => {
    const page = open('first-election');
    const end = page.ask({ type: 'jump', kinds: ['end'], forward: true, horizon: 60_000 });
    expect(captionOf(page.state())).toContain('x is 1');
    page.goTo(end.tick + 100);
    expect(captionOf(page.state())).toBeNull();
  });
});

describe('committed entries that disks have lost', () => {
  const all: Selector[] = [{ kind: 'all' }];

  it('are counted as lost, and the headline says that no disk had them', () => {
    const page = open('unsynced-writes');
    const captionNow = () => worldCaption(page.state().world as World, page.state().shownAt).detail;
    page.goTo(1148);
    page.perform({ type: 'disk', nodes: all, health: 'lying' });
    page.ask({ type: 'jump', kinds: ['return'], forward: true, horizon: 60_000 });
    page.perform({ type: 'crash', nodes: all });
    expect(captionNow()).toContain('no server had it on disk');
    page.perform({ type: 'restart', nodes: all });
    const servers = serversOf(page.state().world as World);
    expect(servers.map(({ raft }) => raft.log.entries.size)).toEqual([2, 2, 2]);
    expect(captionNow()).toContain('no server had it on disk');
    expect(lostEntriesText(page.state().world as World, MAIN_GROUP)).toBe('2 lost');
  });
});

it('a headline that counts committed entries says how many are lost', () => {
  const page = open('old-backup');
  page.ask({ type: 'jump', kinds: ['end'], forward: true, horizon: 60_000 });
  page.perform({ type: 'heal' });
  page.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n4' }] });
  const { world, shownAt } = page.state();
  expect(worldCaption(world as World, shownAt).detail).toContain('6 entries committed (1 replaced by another)');
});

it('a headline says who has been removed, also while another change isn’t committed yet', () => {
  const page = open('joint-consensus');
  page.goTo(1330);
  const captionNow = () => worldCaption(page.state().world as World, page.state().shownAt);
  expect(captionNow().detail).toContain(
    'n2 and n3 have been removed, but don’t know it yet. So n3 still asks for votes.',
  );
  page.perform({ type: 'add', nodes: [{ kind: 'id', id: 'n2' }], as: 'voter' });
  expect(captionNow().detail).toContain('n3 has been removed, but doesn’t know it yet. So n3 still asks for votes.');
  for (let at = 1340; at < 2000 && !captionNow().title.startsWith('No leader'); at += 10) page.goTo(at);
  expect(captionNow().title).toBe('No leader: every member is waiting for its election timeout.');
});

/** The facts that claims are compared with. */
interface Facts {
  readonly world: World;
  readonly servers: readonly ServerNode[];
  /** The server that leads the highest term. */
  readonly leader: ServerNode | undefined;
  /** How many entries the checks have seen committed. */
  readonly committed: number;
}

function factsOf(world: World): Facts {
  const servers = serversOf(world);
  const leaders = servers.filter(({ health, raft }) => health !== 'down' && raft.role.kind === 'leader');
  const committed = world.ghost.groups[1]?.committed.size ?? 0;
  return { world, servers, leader: leaders.sort((a, b) => b.raft.currentTerm - a.raft.currentTerm)[0], committed };
}

const IDS = '(n\\d+(?:(?:, | and )n\\d+)*)';

/** A claim about each of some servers. */
function ofEach(pattern: string, holds: (server: ServerNode, facts: Facts, term: number) => boolean) {
  return {
    pattern: new RegExp(`${IDS} ${pattern}`, 'g'),
    holds: (facts: Facts, ids = '', term = '') =>
      ids.split(/, | and /).every((id) => {
        const server = facts.servers.find((one) => one.id === id);
        return server !== undefined && holds(server, facts, Number(term));
      }),
  };
}

/** Whether a candidate may get its majority: nobody who has refused, voted for another, or crashed and left no answer, votes for it. */
function mayWin({ id, raft: { role, members, currentTerm } }: ServerNode, { world, servers }: Facts): boolean {
  if (role.kind !== 'candidate') return false;
  const hasChosen = ({ raft }: ServerNode) =>
    !role.asksFirst && raft.currentTerm === currentTerm && raft.votedFor !== null && raft.votedFor !== id;
  const may = members.voters.filter(
    (voter) =>
      role.votes[voter] ??
      (servers.some((one) => one.id === voter && one.health === 'up' && !hasChosen(one)) ||
        world.bus.some(
          ({ from, to, message }) => from === voter && to === id && !('voteGranted' in message && !message.voteGranted),
        )),
  );
  return may.length >= role.needed;
}

/** Whether a candidate is elected in its term if nobody interferes. */
function wins({ id, raft }: ServerNode, { world }: Facts): boolean {
  let next: World = { ...world, nemesis: null, director: { ...world.director, frames: [], wakeAt: NEVER } };
  while (nextStepAt(next) < world.now + 2000) {
    next = step(next).world;
    const server = serversOf(next).find((one) => one.id === id);
    if (server?.raft.currentTerm !== raft.currentTerm) return false;
    if (server.raft.role.kind === 'leader') return true;
  }
  return false;
}

/** Whether a server that asks first gets a majority, and so a new term, before it times out and asks again. */
function stands({ id, raft, electionTimer }: ServerNode, { world }: Facts): boolean {
  let next: World = { ...world, nemesis: null, director: { ...world.director, frames: [], wakeAt: NEVER } };
  let server: ServerNode | undefined;
  do {
    next = step(next).world;
    server = serversOf(next).find((one) => one.id === id);
  } while (server?.electionTimer === electionTimer && nextStepAt(next) < world.now + 2000);
  return server !== undefined && server.raft.currentTerm > raft.currentTerm && server.raft.votedFor === id;
}

/** What a headline may claim, and when that is so. */
const CLAIMS: readonly {
  readonly pattern: RegExp;
  readonly holds: (facts: Facts, ...captured: string[]) => boolean;
}[] = [
  ofEach(
    '(?:still )?leads? term (\\d+)',
    ({ raft, health }, _, term) => raft.role.kind === 'leader' && raft.currentTerm === term && health !== 'down',
  ),
  ofEach(
    'asks? for votes in term (\\d+)',
    (server, facts, term) => server.raft.currentTerm === term && server.health === 'up' && mayWin(server, facts),
  ),
  ofEach(
    'can’t win the election in term (\\d+)',
    (server, facts, term) => server.raft.currentTerm === term && !wins(server, facts),
  ),
  {
    pattern: new RegExp(`The vote in term (\\d+) is split between ${IDS}`, 'g'),
    holds: (facts, term, ids = '') =>
      facts.servers
        .filter(({ id }) => ids.split(/, | and /).includes(id))
        .every((one) => one.raft.currentTerm === Number(term) && one.raft.votedFor === one.id && !wins(one, facts)),
  },
  {
    pattern: /nobody can win an election/g,
    holds: (facts) => facts.servers.every((one) => one.raft.role.kind === 'leader' || !wins(one, facts)),
  },
  ofEach(
    'asks? who would vote for (?:it|them) in term (\\d+)',
    (server, facts, term) => server.raft.currentTerm === term - 1 && server.health === 'up' && mayWin(server, facts),
  ),
  ofEach(
    'can’t get a majority for an election in term (\\d+)',
    (server, facts, term) => server.raft.currentTerm === term - 1 && !stands(server, facts),
  ),
  {
    pattern: /client asks \w+(?: leader)? to set (\w+)/g,
    holds: ({ world }, key) => toArray(world.operations).some(({ op }) => op.type === 'put' && op.key === key),
  },
  { pattern: /(?:there’s|is) no leader/g, holds: ({ leader }) => leader === undefined },
  {
    pattern: /(\w+) of \w+ servers (?:are up|are left)/g,
    holds: ({ servers }, count = '') =>
      servers.filter(({ health }) => health === 'up').length ===
      ['no', 'one', 'two', 'three'].indexOf(count.toLowerCase()),
  },
  ofEach('ha(?:s|ve) crashed', ({ health }) => health === 'down'),
  ofEach('(?:is|are) (?:still |shut )?down', ({ health }) => health === 'down'),
  {
    // "told that", "thinks that": somebody's view may be older.
    pattern: /(?<!that )\b([a-z]) is (\d+|ab)\b/g,
    holds: ({ servers }, key = '', value) => {
      const up = servers.filter(({ health }) => health !== 'down').map(({ machine }) => machine);
      return up.some((machine) => machine.kind === 'kv' && machine.data[key] === value);
    },
  },
  {
    pattern: /(c\d)(?: is (?:still )?waiting|[^.]* has no answer yet|[^.]* is (?:still )?waiting)/g,
    holds: ({ world }, clerk) =>
      toArray(world.operations).some((one) => one.clerk === clerk && one.returnedStep === null),
  },
  {
    pattern: /(c\d) (?:wants|asks (?:n\d|it|group \d+)(?:,| (?:for|to) ))/g,
    holds: ({ world }, clerk) => clerksOf(world).some(({ id, pending }) => id === clerk && pending !== null),
  },
  ofEach('(?:is|are) paused', ({ health }) => health === 'paused'),
  ofEach('(?:is|are) cut off', ({ id }, { world, servers }) =>
    servers.every((one) => one.id === id || linkRule(world, one.id, id).cut || linkRule(world, id, one.id).cut),
  ),
  ofEach(
    'follows? it',
    ({ raft: { role } }, { leader }) =>
      role.kind === 'follower' && role.leaderId === leader?.id && leader !== undefined,
  ),
  ofEach(
    'do(?:es)?n’t know yet that n\\d+ leads',
    ({ raft: { role } }, { leader }) => role.kind !== 'follower' || role.leaderId !== leader?.id,
  ),
  {
    // Only copies of an entry of the leader's own term commit it (§5.4.2).
    pattern: /entry (\d+) \([^)]*\)(?:, which)? is confirmed by \d+ of \d+ servers and needs/gi,
    holds: ({ leader, committed }, index) =>
      Number(index) > committed &&
      leader !== undefined &&
      at(leader.raft.log.entries, Number(index) - leader.raft.log.base - 1)?.term === leader.raft.currentTerm,
  },
  {
    pattern: /entry (\d+) \([^)]*\) is from term|entry (\d+) [^.]*\. It’s from term/gi,
    holds: ({ committed }, one, other) => Number(one ?? other) === committed + 1,
  },
  {
    pattern: /(\d+) entr(?:y|ies) committed,/g,
    holds: ({ servers, committed }, count) =>
      servers.some(({ health, raft }) => health === 'up' && raft.commitIndex === Number(count)) ||
      (servers.every(({ health }) => health !== 'up') && committed === Number(count)),
  },
];

/** Every claim in what is said of a world; those that are not so are returned as `false`. */
function claims(world: World, text: string): [string, boolean][] {
  const facts = factsOf(world);
  return CLAIMS.flatMap(({ pattern, holds }) =>
    [...text.matchAll(pattern)].map(([claim, ...captured]): [string, boolean] => [claim, holds(facts, ...captured)]),
  );
}

/** Words that mean another server once a new leader has been elected. */
const OF_THE_LEADER = /(?<!it’s )\b(?:the|this|that) leader\b/i;

/** Words that are over once a server has run out of time. */
const OF_WAITING = /\bwaits? [^.]*\b(?:random time|timeouts?)\b/i;

const latestTerm = (world: World) => Math.max(...serversOf(world).map(({ raft }) => raft.currentTerm));

const ofRaft = PRESETS.filter(({ text }) => !/^(?:job |nodes .*shards )/m.test(text));

describe('captions of a preset', () => {
  it(
    'are true from the moment they appear until the next one, and never come back after they have given way',
    LONG,
    () => {
      let checked = 0;
      let outlived = 0;
      const wrong: unknown[] = [];
      for (const { id } of ofRaft) {
        const page = open(id);
        const end = page.ask({ type: 'jump', kinds: ['end'], forward: true, horizon: 60_000 }).step;
        let leader: string | undefined;
        let shown = { since: 0, under: leader, term: 0, isOver: false };
        for (let step = 1; step <= end; step++) {
          page.ask({ type: 'seek', cursor: { step }, budgetMs: 10_000 });
          const world = page.state().world as World;
          leader = factsOf(world).leader?.id ?? leader;
          const since = world.director.captionStep;
          if (since !== shown.since) shown = { since, under: leader, term: latestTerm(world), isOver: false };
          const caption = scriptCaption(world);
          if (caption === null) {
            shown.isOver ||= world.ghost.violations.at(-1)?.step !== step; // there, it gives way for one step only
            continue;
          }
          const isReplaced = shown.under !== undefined && shown.under !== leader;
          if (isReplaced) outlived++;
          if (shown.isOver || (isReplaced && OF_THE_LEADER.test(caption))) wrong.push({ id, at: world.now, caption });
          if (OF_WAITING.test(caption) && latestTerm(world) > shown.term) wrong.push({ id, at: world.now, caption });
          // More may happen at this very instant, but playback stops at the step that shows a caption.
          if (page.state().nextAt === page.state().shownAt && since !== step) continue;
          const found = claims(world, caption);
          if (found.some(([, isSo]) => !isSo)) wrong.push({ id, at: world.now, caption });
          checked += found.length;
        }
      }
      expect(wrong).toEqual([]);
      expect(checked).toBeGreaterThan(300);
      expect(outlived).toBeGreaterThan(100);
    },
  );
});

describe('the moments that matter most', () => {
  // With random faults, nobody knows beforehand who will lead.
  const ofFaults = PRESETS.filter(({ chapter, text }) => chapter === 'Faults' && !/^nemesis/m.test(text));

  for (const [cases, suite] of bySuite(ofFaults, (_, i) => i === 0))
    it.each(cases)('have a caption in $id: whenever a new leader is elected', suite, ({ id }) => {
      const page = open(id);
      page.ask({ type: 'jump', kinds: ['end'], forward: true, horizon: 60_000 });
      const { milestones } = page.state();
      const notes = milestones.filter(({ kind }) => kind === 'note');
      const [, ...others] = milestones.filter(({ kind }) => kind === 'leader');
      const untold = others.filter(({ at: elected, step }) => {
        const next = notes.find((note) => note.step >= step);
        return next && next.at - elected > 50;
      });
      expect(untold).toEqual([]);
    });

  it('have one in Figure 8: n1 leads and a majority has its old entry, but it isn’t committed', () => {
    const page = open('figure-8');
    while (!captionOf(page.state())?.startsWith('(c)')) {
      page.ask({ type: 'jump', kinds: ['note'], forward: true, horizon: 60_000 });
    }
    const servers = serversOf(page.state().world as World);
    expect(servers.find(({ raft }) => raft.role.kind === 'leader')?.id).toBe('n1');
    const holders = servers.filter(({ raft }) => at(raft.log.entries, 1)?.term === 2);
    expect(holders.map(({ id }) => id)).toEqual(['n1', 'n2', 'n3']);
    expect(servers.every(({ raft }) => raft.commitIndex < 2)).toBe(true);
  });
});

describe('after random commands at random moments', LONG, () => {
  let checked = 0;

  it.each(ofRaft)('what is said above $id is so', ({ id }) => {
    const page = open(id);
    const look = () => {
      const { world, shownAt } = page.state();
      const { title, detail } = worldCaption(world as World, shownAt);
      const found = claims(world as World, `${title} ${detail}`);
      expect(found.filter(([, isSo]) => !isSo)).toEqual([]);
      const [, election] = /^Election: .* in term (\d+)/.exec(title) ?? [];
      const standing = serversOf(world as World).filter(
        ({ health, raft }) =>
          health === 'up' &&
          raft.role.kind === 'candidate' &&
          !raft.role.asksFirst &&
          raft.currentTerm === Number(election),
      );
      expect(standing.filter((one) => !`${title} ${detail}`.includes(one.id))).toEqual([]);
      checked += found.length;
    };
    for (let round = 0; round < 40; round++) {
      const draw = seededRandomInt(id, round);
      page.goTo(page.state().shownAt + draw('pause', 400));
      look();
      try {
        page.perform(randomCommand(page.state().world as World, draw));
      } catch {
        continue; // it makes no sense here, and nothing was done
      }
      expect(captionOf(page.state())).toBeNull();
      look();
    }
  });

  it('says a lot that can be checked', () => expect(checked).toBeGreaterThan(2000));
});
