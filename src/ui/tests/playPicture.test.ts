// Play's picture beside its story, on random runs: fading entries, the ring's cards, and the arrows in the logs.
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { advanceRun } from '../../engine/timeline/advance.ts';
import { MARKING_STEPPER, simulatedSource } from '../../engine/timeline/source.ts';
import { at, toArray } from '../../model/base/list.ts';
import { committedAt } from '../../model/ghost.ts';
import { serversOf } from '../../model/world.ts';
import { decisionAt } from '../figures/decision.ts';
import { read } from '../session/page.fixture.ts';
import { createPageStore, type PageState } from '../store/store.ts';
import { deletionsSelector } from '../views/logs/table/deletions.ts';
import { ringVerdicts, verdictsBesideStory } from '../views/stage/verdicts/ringVerdicts.ts';

/** A leader takes writes while it's cut off. */
const healed = (seed: number) => `raft 1; nodes 5  seed ${seed}  snapshot ${seed % 2 ? 0 : 60}  latency 5..30
  timeout n1; await leader n1; wait 100; partition n1, n2 | n3, n4, n5; start n1 a; start n1 b
  await leader != n1; ${'start leader c; wait 40; '.repeat(2 + (seed % 5))} heal; wait 1000`;

/** With seed 7, the vote is split, and n5 refuses n3 before it follows n3. */
const crashed = (seed: number) => `raft 1; nodes 5  clerks 2  snapshot 350  seed ${seed}
  timeout n1; await applied 1 on 5; call c1 put seat alice; await applied 2 on 5; crash n1; wait 1500`;

/** The page after each step of a run. */
function* frames(text: string) {
  const scenario = read(text);
  let place = { world: simulatedSource(scenario, MARKING_STEPPER).start, done: 0 };
  let state: PageState = { ...createPageStore().getState(), playing: true };
  while (place.world.now < 1500) {
    const before = place.world;
    const next = advanceRun(place, [], MARKING_STEPPER);
    const { world } = next;
    place = next;
    state = { ...state, world, before, shownAt: world.now, events: [...state.events.slice(-300), ...next.events] };
    yield { ...state, world, before };
  }
}

function checkFading(seeds: number[]) {
  const causes = new Set();
  for (const seed of seeds) {
    const select = deletionsSelector();
    for (const state of frames(healed(seed))) {
      const { world, before } = state;
      const fading = select(state);
      for (const [i, { id, raft, group }] of serversOf(world).entries()) {
        const { base, entries } = raft.log;
        const kept = (index: number) =>
          index > base ? at(entries, index - base - 1) : committedAt(world.ghost, group, index)?.entry;
        const gone = toArray(serversOf(before)[i]!.raft.log.entries).filter(
          (one) => kept(one.index)?.term !== one.term,
        );
        const shown = fading.find(({ node, event }) => node === id && event.step === world.step);
        if (gone.length > 0 || shown) expect(shown?.entries).toEqual(gone);
      }
      for (const { event } of fading) {
        causes.add(event.type);
        expect(world.now - event.at).toBeLessThan(2000 * state.speed);
        expect(select({ ...state, playing: false })).toEqual([]);
        expect(select(state)).toBe(fading);
      }
    }
  }
  expect(causes).toEqual(new Set(['EntriesTruncated', 'SnapshotInstalled']));
}

function checkCards(texts: string[]) {
  const spared = new Set();
  for (const text of texts)
    for (const { world, events } of frames(text)) {
      const servers = serversOf(world);
      const paused = verdictsBesideStory(world, events, false);
      expect(verdictsBesideStory(world, events, true)).toHaveLength(Math.min(2, paused.length));
      if (paused.length > 2) spared.add('card');
      const hasLateVote = (cards: typeof paused) =>
        cards.some(({ node, answer }) => {
          const { role } = servers.find(({ id }) => id === node)!.raft;
          return /votes? for/i.test(answer.text) && role.kind === 'follower' && role.leaderId !== null;
        });
      expect(hasLateVote(paused)).toBe(false);
      if (hasLateVote(ringVerdicts(world, events, false))) spared.add('vote');
      const showsHeartbeat = (hasStory: boolean) => {
        const { exchange } = decisionAt(world, events, {
          servers,
          nodes: [],
          message: null,
          isRecording: false,
          hasStory,
        });
        return exchange?.verdict?.type === 'AppendAccepted' && exchange.verdict.count === 0;
      };
      expect(showsHeartbeat(true)).toBe(false);
      if (showsHeartbeat(false)) spared.add('arrow');
    }
  expect(spared).toEqual(new Set(['card', 'vote', 'arrow']));
}

const MORE_SEEDS = [4, 5, 6, 7];

it('fades exactly the entries that a log has lost, and only while playing', () => checkFading([1, 2]));
it('has two cards at most, no settled vote, and no accepted heartbeat', () => checkCards([crashed(7)]));
it('fades the lost entries of more runs', LONG, () => checkFading(MORE_SEEDS));
it('spares the cards of more runs', LONG, () =>
  checkCards(MORE_SEEDS.flatMap((seed) => [healed(seed), crashed(seed)])),
);
