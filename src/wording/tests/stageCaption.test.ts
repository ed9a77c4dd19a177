// The caption of a run that plays is short and true, and tells of every leader.
import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { milestonesOf } from '../../engine/timeline/milestones.ts';
import type { Milestone } from '../../model/timeline.ts';
import { linkRule, type ServerNode, serversOf } from '../../model/world.ts';
import { splitSentences } from '../../translations/spacing.ts';
import { freePlay, openPage, playFrames } from '../../ui/session/freePlay.fixture.ts';
import { stageCaption } from '../captions/stageCaption.ts';
import { claimsIn } from './claims.fixture.ts';
import type { Moment } from './pageTexts.fixture.ts';
import { randomMoments } from './randomMoments.fixture.ts';

const leads = ({ health, raft }: ServerNode): boolean => health !== 'down' && raft.role.kind === 'leader';

const PRONOUN_FIRST = /^(\w+, )?(it(?! takes \d)|its|they|their|each of them)\b/i;

/** Returns the false claims of a caption. Majorities are counted only if the members have never changed. */
function falseClaims(moment: Moment, milestones: readonly Milestone[]): string[] {
  const { world } = moment;
  const shown = { world, milestones, at: world.now };
  const { title, detail } = stageCaption({ ...shown, isPaused: false });
  const paused = stageCaption({ ...shown, isPaused: true });
  const text = `${title} ${detail}`.trim();
  const servers = serversOf(world);
  const named = servers.find(({ id }) => id === /n\d+/.exec(text)?.[0]) as ServerNode;
  const isFixed = servers.every(({ raft }) => raft.members.index <= 0 && raft.members.voters.length === servers.length);
  const isMinority = (counts: (one: ServerNode) => boolean) =>
    !isFixed || 2 * servers.filter((one) => one.health === 'up' && counts(one)).length <= servers.length;
  const reaches = (from: ServerNode, to: ServerNode) => from === to || !linkRule(world, from.id, to.id).cut;
  const isAlone = (one: ServerNode) => isMinority((other) => reaches(one, other) && reaches(other, one));
  const newestTerm = milestones.findLast(({ kind }) => kind === 'leader')?.term ?? 0;
  const isNewest = (one: ServerNode) => leads(one) && one.raft.currentTerm >= newestTerm;
  const rules: Record<string, () => boolean> = {
    'No leader yet': () => !milestones.some(({ kind }) => kind === 'leader'),
    'No server leads': () => !servers.some(isNewest),
    'eader n': () => leads(named),
    'Leader n': () => isNewest(named) || world.setup.bugs.length > 0 || !isFixed,
    'can’t reach a majority': () => isMinority((one) => reaches(named, one)),
    'No majority can answer': () => isAlone(named),
    'No majority can exchange': () => servers.every((one) => one.health !== 'up' || isAlone(one)),
    ' ms': () => false,
  };
  return [
    ...Object.entries(rules).flatMap(([words, holds]) => (text.includes(words) && !holds() ? words : [])),
    ...claimsIn(`headline: ${text}`).flatMap(({ rule, holdsAt }) => (holdsAt(moment) ? [] : rule)),
    ...(splitSentences(detail).length > 1 ? ['one reason'] : []),
    // A note or a line of the story can stand before each of these.
    ...([detail, paused.stuck].some((words) => PRONOUN_FIRST.test(words)) ? ['no pronoun at the start'] : []),
    ...(paused.title === title && paused.detail === detail ? [] : ['a pause only adds']),
  ].map((rule) => `step ${world.step}, ${rule}: ${text}`);
}

const OPTIONS = ['', 'prevote on  check-quorum on', 'nodes 3  loss 15%', 'nodes 4  disk 5..30  apply 20'];

for (let seed = 0; seed < 12; seed++)
  it(`is true in free play, and names each new leader at once (seed ${seed})`, longUnless(seed === 6), () => {
    const wrong: string[] = [];
    let told = 0;
    let checked = -1;
    for (const { world, milestones, events } of freePlay(seed, () => 5, OPTIONS[seed % OPTIONS.length])) {
      if (world.step === checked) continue;
      checked = world.step;
      wrong.push(...falseClaims({ world, events, nextEvents: [] }, milestones));
      const leaders = milestones.filter(({ kind }) => kind === 'leader');
      for (const { node } of leaders.slice(told))
        expect(stageCaption({ world, milestones, at: world.now, isPaused: false }).title).toContain(node);
      told = leaders.length;
    }
    expect(wrong.slice(0, 5)).toEqual([]);
    expect(told).toBeGreaterThan(1);
  });

for (let first = 0; first < 60; first += 10)
  it(`is true under all kinds of faults (seeds from ${first})`, longUnless(first === 10), () => {
    // These seeds start with the run's first step, so no milestone is missing.
    for (const seed of [first + 2, first + 3, first + 4]) {
      const milestones: Milestone[] = [];
      for (const moment of randomMoments(seed)) {
        expect(falseClaims(moment, milestones), `seed ${seed}`).toEqual([]);
        milestones.push(...milestonesOf(moment.nextEvents, moment.world.processes));
      }
    }
  });

it.each([
  ['crash leader', 'No server leads. Winning an election takes 3 votes.'],
  ['restart leader', 'No server leads. Winning an election takes 3 votes.'],
  ['partition leader | rest', 'Leader n2 can’t reach a majority. n2 can’t commit new entries.'],
  ['pause leader', 'Leader n2 is paused. n2 sends no heartbeats now.'],
])('has one text for the whole election after “%s”', (command, text) => {
  const frames = [...playFrames(openPage(`seed 1\nby hand\n@1000 ${command}`), 1000, 1800, () => 2)];
  const texts = frames.map(({ world, milestones, shownAt }) => {
    const { title, detail } = stageCaption({ world, milestones, at: shownAt, isPaused: false });
    return `${title} ${detail}`;
  });
  expect([...new Set(texts)]).toEqual([text, expect.stringMatching(/^n\d leads term/)]);
});

it.each(['pause n1', 'disconnect n1'])('no longer calls a replaced server the leader, after “%s”', (fault) => {
  const page = openPage(`nodes 5  seed 1001\ntimeout n1\nawait applied 1 on 5\n${fault}
await leader != n1\n@900 crash leader`);
  const { world, milestones } = [...playFrames(page, 910, 930, () => 1)][0]!;
  const { title, detail } = stageCaption({ world, milestones, at: world.now, isPaused: false });
  expect([title, detail]).toEqual(['No server leads.', 'Winning an election takes 3 votes.']);
});

it('doesn’t say that a follower needs an entry when it has a different one, and keeps the reason in a pause', () => {
  const page = openPage(`nodes 3  clerks 2  snapshot 200\ntimeout n1\nawait applied 1 on 3
partition n1 | rest\nrepeat 12 {\nstart n1 7\n}\nawait leader != n1
repeat 8 {\ncall c2 put x 1\nawait answered c2\n}\n@2500 heal`);
  const reasons = [...playFrames(page, 2500, 2700, () => 1)].flatMap(({ world, milestones }) =>
    [false, true].map((isPaused) => stageCaption({ world, milestones, at: world.now, isPaused }).detail),
  );
  expect(reasons.filter((text) => text.includes('n1 needs'))).toEqual([]);
  const isDiffering = reasons.map((text) => /^n1 has a different entry \d+, and n\d has discarded its own/.test(text));
  expect(isDiffering).toContain(true);
  expect(isDiffering.filter((_, i) => i % 2 === 1)).toEqual(isDiffering.filter((_, i) => i % 2 === 0));
});
