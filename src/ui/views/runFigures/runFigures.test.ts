// The figures of a run show what really happened, and fit their room.
import { describe, expect, it } from 'vitest';
import { longUnless } from '../../../../scripts/suites.ts';
import { randomFaultScenario } from '../../../cli/randomRuns/faultScenario.ts';
import { builtInScenario } from '../../../content/builtInScenario.ts';
import { milestonesOf } from '../../../engine/timeline/milestones.ts';
import { runTrial } from '../../../engine/trials/trial.ts';
import type { Event } from '../../../model/event.ts';
import { DEFAULT_SETUP } from '../../../model/scenario/setup.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { boxesOverlap } from '../../figures/geometry.ts';
import { sceneOfParts } from '../../lessons/sceneSpec.ts';
import { createPageStore } from '../../store/store.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { describeFigures } from './describeFigures.ts';
import { figureSource } from './figureSource.ts';
import { follows, roleArrows, rolesOf } from './roleArrows.ts';
import { latestMoves, placeOf } from './roleMoves.ts';
import { layoutRoles, MIN_ROLES_HEIGHT, spotsIn } from './rolesLayout.ts';
import { placeSpans, termSpans } from './termSpans.ts';

/** Runs a script, and returns the source of the moment at a time, or of its first stop. Its milestones are those of the whole run. */
function sourceOf(script: string, tick?: number) {
  const events: Event[] = [];
  const worlds: World[] = [];
  const onEvents = (more: readonly Event[], world: World) => {
    events.push(...more);
    worlds.push(world);
  };
  runTrial(builtInScenario(`raft 1\n${script}\n`), { until: null, onEvents });
  const world = tick ? worlds.findLast(({ now }) => now <= tick)! : worlds.find(({ director }) => director.stop)!;
  const state = {
    ...createPageStore().getState(),
    events: events.filter(({ step }) => step <= world.step),
    milestones: milestonesOf(events, world.processes),
  };
  return figureSource(state, world, sceneOfParts(['roles'], []));
}

describe('the roles', () => {
  for (let seed = 1; seed <= 8; seed++)
    it(`follow the servers of random run ${seed}`, longUnless(seed === 1), () => {
      const events: Event[] = [];
      let before: World | undefined;
      let told = 0;
      const onEvents = (more: readonly Event[], world: World) => {
        events.push(...more);
        const [servers, earlier] = [serversOf(world), serversOf(before ?? world)];
        before = world;
        const hasChanged = servers.some((server, i) => placeOf(server) !== placeOf(earlier[i]!));
        if (!hasChanged && !more.some(({ type }) => /^Became|^PreVoteStarted/.test(type))) return;
        const moves = latestMoves(servers, events);
        expect(latestMoves(servers, events.slice(-1200))).toEqual(moves);
        for (const [i, server] of servers.entries()) {
          const [was, is] = [placeOf(earlier[i]!), placeOf(server)];
          expect(is.replace('pre-', '')).toBe(server.health === 'down' ? 'down' : server.raft.role.kind);
          const move = moves.find(({ node, step }) => node === server.id && step === world.step);
          if (was !== is) expect(move?.to).toBe(is);
          if (!move?.from || move.to === 'down') continue;
          // One step can make several moves, as when a lone voter wins at once.
          const own = more.filter((event) => 'node' in event && event.node === server.id);
          if (own.filter(({ type }) => /^Became|^PreVoteStarted|^Node(Cr|Rest)/.test(type)).length === 1)
            expect(move.from).toBe(was);
          if (move.cause.startsWith('timeout') && !more.some(({ type }) => type === 'CommandPerformed'))
            expect(own.map(({ type }) => type)).toContain('TimerFired');
          const arrow = roleArrows(world.setup, move).find((one) => follows(move, one));
          expect(arrow?.causes).toContain(move.cause);
          if (move.cause !== 'transfer') expect(arrow?.isRare).toBeUndefined();
          told++;
        }
      };
      runTrial(builtInScenario(randomFaultScenario(seed)), { until: { tick: seed === 1 ? 1500 : 5000 }, onEvents });
      expect(told).toBeGreaterThan(1);
    });

  it.each([
    [
      'check-quorum on',
      'partition n1 | rest\nawait n1.role = follower',
      'From leader to follower: it hears from no majority.',
    ],
    [
      'prevote on',
      'transfer n2\nawait n2.role = candidate',
      'From follower to candidate: the leader hands over to it.',
    ],
    [
      'prevote on',
      'crash n1\nwait 150\ntimeout n2\nawait n2.currentTerm = 2',
      'From pre-candidate to candidate: a majority would vote for it.',
    ],
  ])('name the real cause of a move with %s', (setup, lines, sentence) => {
    const source = sourceOf(`nodes 3  ${setup}\ntimeout n1\nawait leader n1\nwait 40\n${lines}\nstop Look.`);
    expect(describeFigures(['roles'], source).find((text) => text.includes('moved last'))).toContain(sentence);
  });

  it('give no reasons at an open question', () => {
    const question =
      'question Why? {\nchoice Votes\nif leader n1\nbecause So.\nchoice Luck\nif no leader\nbecause No.\n}\nreveal';
    const source = sourceOf(`nodes 3\ntimeout n1\nawait leader n1\n${question}`);
    expect(describeFigures(['roles'], source)).toEqual(['Follower: n2 and n3.', 'Leader: n1.']);
  });

  it('keep their labels and servers apart, and inside the picture', () => {
    for (const prevote of [false, true])
      for (const width of [320, 333, 390, 560, 720, 1000])
        for (const height of [MIN_ROLES_HEIGHT, 220, 280, 480]) {
          const setup = { ...DEFAULT_SETUP, prevote, checkQuorum: prevote };
          const content = { roles: rolesOf(setup), arrows: roleArrows(setup, null), servers: 25, hasTerms: true };
          const layout = layoutRoles(content, { width, height });
          const { fontSize, arrows, boxes } = layout;
          const labels = [...new Map(arrows.map((arrow) => [JSON.stringify(arrow.labelAt), arrow])).values()];
          const texts = labels.flatMap(({ lines, labelAt }) =>
            lines.map((line, i) => {
              const length = textWidth(line, fontSize, { weight: 600 });
              return {
                x: labelAt.x - length / 2,
                y: labelAt.y + (1.25 * i - 0.5) * fontSize,
                width: length,
                height: fontSize,
              };
            }),
          );
          const all = [...texts, ...Object.values(boxes)];
          const isOutside = (box: (typeof all)[number]) =>
            Math.min(box.x, box.y, width - box.x - box.width, height - box.y - box.height) < -0.5;
          const faults = all.filter(
            (box, i) => isOutside(box) || all.slice(0, i).some((one) => boxesOverlap(box, one)),
          );
          expect(faults, `${prevote} ${width}×${height}`).toEqual([]);
          for (const box of Object.values(boxes)) expect(spotsIn(box, 25, layout).length).toBeGreaterThan(0);
        }
  });
});

describe('the terms along time', () => {
  const SCRIPT = 'nodes 3\ntimeout n1\n@80 crash n1\n@100 timeout n2, n3\n@160 timeout n2\n@240 expect leader n2';

  it.each([
    [90, 'Term 1: n1 won. No leader.'],
    [150, 'Term 1: n1 won. No leader. Term 2: election.'],
    [240, 'Term 1: n1 won. No leader. Term 2: no winner. Term 3: n2 won.'],
  ])('tell only what has happened by %i ms', (tick, text) => {
    expect(describeFigures(['timeline'], sourceOf(SCRIPT, tick))).toEqual([`The terms along time: ${text}`]);
  });

  it('fill their width with the latest terms', () => {
    const spans = placeSpans(termSpans(sourceOf(SCRIPT, 240)), 150, 12);
    expect(spans.map(({ term }) => term)).toEqual([2, 3]);
    expect(spans[1]!.x + spans[1]!.width).toBeCloseTo(150);
  });
});

it('the history marks the stale read, and not the same client’s earlier read from that server', () => {
  const source = sourceOf(
    `nodes 3  clients 2  bug local-read
    timeout n1
    @50 call c1 put x 1 via n1
    @100 call c1 get x via n1
    @150 partition n1, c1 | n2, n3, c2; timeout n2
    @200 call c2 put x 2 via n2
    @300 call c1 get x via n1`,
    400,
  );
  expect(describeFigures(['history'], source).map((text) => text.includes('stale'))).toEqual([
    false,
    false,
    false,
    true,
  ]);
});
