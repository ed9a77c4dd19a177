// What the sentences say of the servers is so, also when a bug misleads them.
import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../scripts/suites.ts';
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { NEVER } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { BUG_IDS } from '../../model/scenario/setup.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { worldCaption } from '../../wording/captions/caption.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { CLAIM_RULES, claimsIn } from '../../wording/tests/claims.fixture.ts';
import { type Moment, pageTexts } from '../../wording/tests/pageTexts.fixture.ts';
import { randomMoments } from '../../wording/tests/randomMoments.fixture.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { entryAt } from '../raft/log.ts';
import { simulatedSource } from '../timeline/source.ts';

const BUGS = BUG_IDS.map((bug) => ({ name: bug, text: bugScenario(bug, BUG_TEXTS[bug]) }));
const SCENARIOS = [...BUGS, ...PRESETS.map(({ id, text }) => ({ name: id, text }))];

/** Runs a scenario without a job to its end, and reports each step. */
function follow(text: string, onStep: (world: World, events: readonly Event[]) => void): void {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  if (parsed.scenario.setup.job) return;
  const run = simulatedSource(parsed.scenario);
  let world = run.start;
  while (!world.director.ended && run.nextAt(world) !== NEVER) {
    const next = run.step(world);
    world = next.world;
    onStep(world, next.events);
  }
}

const serverOf = (world: World, id: string): ServerNode | undefined =>
  serversOf(world).find((server) => server.id === id);

/** Whether two servers have the same entries up to an index, as far as their snapshots don't cover them. */
function agree(world: World, one: string, other: string, upTo: number): boolean {
  const [a, b] = [one, other].map((id) => serverOf(world, id)?.raft);
  if (!a || !b) return false;
  for (let index = Math.max(a.log.base, b.log.base) + 1; index <= upTo; index++) {
    const [mine, yours] = [entryAt(a.log, index), entryAt(b.log, index)];
    if (!mine || !yours || mine.term !== yours.term || JSON.stringify(mine.op) !== JSON.stringify(yours.op))
      return false;
  }
  return true;
}

const CLAIM = /^(\w+) .*? from (\w+)[,. ].*their logs (?:now )?match up to entry (\d+)/;

it('two logs are only said to match where they do', LONG, () => {
  let matches = 0;
  const wrong: string[] = [];
  for (const { name, text } of BUGS) {
    follow(text, (world, events) => {
      for (const event of events) {
        const phrase = toPlainText(describeEvent(event));
        const [claim, one = '', other = '', upTo] = CLAIM.exec(phrase) ?? [];
        if (claim === undefined) continue;
        matches++;
        if (!agree(world, one, other, Number(upTo))) wrong.push(`${name}, ${event.at} ms: ${phrase}`);
      }
    });
  }
  expect(wrong).toEqual([]);
  expect(matches).toBeGreaterThan(100);
});

/** What can't be true of a text about a world, in a few words. */
function untrue(world: World, text: string): string[] {
  const wrong: string[] = [];
  for (const [phrase, part, whole] of text.matchAll(/(\d+) of (?:the |all )?(\d+)\b/g))
    if (Number(part) > Number(whole) || (part === whole && text.includes(`only ${phrase}`))) wrong.push(phrase);
  for (const [phrase] of text.matchAll(/\b(n\d+)(?:, n\d+)* and \1\b/g)) wrong.push(`${phrase} twice`);
  const [, , index] = /(entry) (\d+)[^.]*confirmed by/i.exec(text) ?? [];
  for (const [phrase, id = ''] of text.matchAll(/the disk of (n\d+) \(/g)) {
    const { raft } = serverOf(world, id) as ServerNode;
    if (index !== undefined && raft.log.base + raft.log.entries.size < Number(index))
      wrong.push(`${phrase}, without it`);
  }
  const [, have, needs] = /confirmed by (\d+) of \d+ servers and needs (\d+)/.exec(text) ?? [];
  if (have !== undefined && Number(have) >= Number(needs)) wrong.push(`${have} are enough`);
  const isCandidate = serversOf(world).some(({ health, raft }) => health === 'up' && raft.role.kind === 'candidate');
  if (/every (?:running )?server is waiting/.test(text) && isCandidate) wrong.push('somebody asks for votes');
  return wrong;
}

it('a command names the servers that it means, not what the script calls them', LONG, () => {
  let named = 0;
  const wrong: string[] = [];
  for (const { name, text } of SCENARIOS) {
    follow(text, ({ director }, events) => {
      const names = Object.keys(director.names).filter((one) => Array.isArray(director.names[one]));
      for (const event of events.filter(({ type }) => type === 'CommandPerformed')) {
        const phrase = toPlainText(describeEvent(event));
        if (names.length > 0) named++;
        if (names.some((one) => new RegExp(`\\b${one}\\b`).test(phrase))) wrong.push(`${name}: ${phrase}`);
      }
    });
  }
  expect(wrong).toEqual([]);
  expect(named).toBeGreaterThan(20);
});

it('no more servers are counted than there are, and nobody is said to wait for what isn’t so', LONG, () => {
  let texts = 0;
  const wrong = new Set<string>();
  for (const { name, text } of SCENARIOS) {
    follow(text, (world, events) => {
      const { title, detail } = worldCaption(world, world.now);
      for (const phrase of [`${title} ${detail}`, ...events.map((event) => toPlainText(describeEvent(event)))]) {
        texts++;
        for (const what of untrue(world, phrase)) wrong.add(`${name}, step ${world.step}, ${what}: ${phrase}`);
      }
    });
  }
  expect([...wrong].slice(0, 10)).toEqual([]);
  expect(texts).toBeGreaterThan(10_000);
});

/** Checks the claims at every n-th step of six random runs, and returns their number. */
function checkClaims(firstSeed: number, every: number): number {
  let checked = 0;
  const wrong: string[] = [];
  for (let seed = firstSeed; seed < firstSeed + 6; seed++) {
    for (const moment of randomMoments(seed)) {
      if (moment.world.step % every !== 0) continue;
      const claims = pageTexts(moment).flatMap(claimsIn);
      checked += claims.length;
      for (const { rule, text } of claims.filter(({ holdsAt }) => !holdsAt(moment)))
        wrong.push(`seed ${seed}, step ${moment.world.step}, ${rule}: ${text}`);
    }
  }
  expect(wrong.slice(0, 5)).toEqual([]);
  return checked;
}

// The first six seeds have every kind of run.
it('every claim is true at every tenth step of the random runs 0 to 5', () => {
  expect(checkClaims(0, 10)).toBeGreaterThan(100);
});

for (let first = 0; first < byBreadth({ sample: 6, full: 30 }); first += 6)
  it(`every claim is true at every step of the random runs ${first} to ${first + 5}`, LONG, () => {
    expect(checkClaims(first, 1)).toBeGreaterThan(1000);
  });

it('an entry that a majority has confirmed isn’t said to need more', () => {
  const moment = [...randomMoments(910685)].find(({ world }) => world.step === 202) as Moment;
  const claims = pageTexts(moment).flatMap(claimsIn);
  expect(claims.length).toBeGreaterThan(0);
  expect(claims.filter(({ holdsAt }) => !holdsAt(moment))).toEqual([]);
});

it('every rule finds a false sentence', () => {
  // n1 has committed entry 1 and crashed. n3’s vote is on its way to n2.
  const script = 'timeout n1\nawait applied 1 on 3\ncrash n1\ncut n2 > c1\ntimeout n2\nwait 15\nend';
  const moments: Moment[] = [];
  follow(`raft 1\nnodes 3  latency 10\n${script}`, (world, events) => {
    moments.push({ world, events: [...(moments.at(-1)?.events ?? []), ...events], nextEvents: [] });
  });
  const broken = [
    'the leader is n1',
    'server: n3 follower, thinks that n2 leads',
    'n1 is paused',
    'It’s the only server',
    'c1 can’t reach n2',
    'logs: index 1, n2 sees 2 of 3 have confirmed, Not committed',
    'ring: n2 Can’t commit entry 1',
    'ring: n2 Commits entry 1, stored on 1 of 3: no majority',
    'headline: n2 asks for votes in term 2. n3 voted for itself.',
    'headline: n2 asks for votes. n3 refused because its log is newer.',
    'n2 can’t win',
    'n3 is closest to its timeout: 5 ms left.',
    'n3 will time out first',
    'warning: At least 2 elections in a row have had no winner',
    'Two leaders',
    'c1 has no answer yet',
    'next: n2 sends heartbeats',
    'Shard 1 still works',
    'w1 runs map 1',
    'n3 needs entry 1, but n2’s log begins at entry 2',
    'ring: n2 Ignores n3, it thinks it leads',
    'n2 still thinks it is, in term 2',
    'ring: n2 Can’t commit 2',
    'server: n3 not a member',
    'event: Sent n3→n2: a refusal (entry 2 is from term 1, which starts at entry 2)',
    'only  can start an election',
  ].flatMap((text) => claimsIn(text).filter(({ holdsAt }) => !holdsAt(moments.at(-1) as Moment)));
  expect(broken.map(({ rule }) => rule)).toEqual(Object.keys(CLAIM_RULES));
});
