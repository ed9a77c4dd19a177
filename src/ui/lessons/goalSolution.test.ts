import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import type { Command } from '../../model/scenario/command.ts';
import { countStops, isGoalOpen } from '../../model/scenario/director.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { goalReachedDifferently, matchesSolution, replayGoalSolution } from './goalSolution.ts';

const crash = (...ids: string[]): Command => ({ type: 'crash', nodes: ids.map((id) => ({ kind: 'id', id })) });
const userCommands = (...commands: Command[]) => commands.map((command) => ({ tick: 0, after: 0, command }));
const solution = (...commands: Command[]) => commands.map((command) => ({ after: 0, command }));

// Nothing plays here: the run jumps from one stop to the next.
beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

describe('a goal', () => {
  it('can be reached by the same commands to the servers that the solution means, and no others', () => {
    expect(matchesSolution(userCommands(crash('n1')), solution(crash('n1')))).toBe(true);
    expect(matchesSolution(userCommands(crash('n1'), crash('n2')), solution(crash('n1', 'n2')))).toBe(true);
    expect(matchesSolution(userCommands(crash('n3'), crash('n1')), solution(crash('n1')))).toBe(false);
    expect(matchesSolution(userCommands(crash('n1'), { type: 'heal' }), solution(crash('n1')))).toBe(false);
    expect(matchesSolution(userCommands(crash('n2'), crash('n1')), solution(crash('n1'), crash('n2')))).toBe(true);
    const leader = solution({ type: 'crash', nodes: [{ kind: 'leader' }] });
    expect(matchesSolution(userCommands(crash('n1')), leader)).toBe(true);
    expect(matchesSolution(userCommands(crash('n2'), crash('n1')), leader)).toBe(false);
    const any = solution({ type: 'crash', nodes: [{ kind: 'any', count: 1, of: { kind: 'followers' } }] });
    expect(matchesSolution(userCommands(crash('n4')), any)).toBe(true);
    expect(matchesSolution(userCommands(crash('n4'), crash('n5')), any)).toBe(false);
  });
});

describe('a reader who does more than a goal asks for', () => {
  for (const [cases, suite] of bySuite(LESSONS, (_, i) => i > 0 && i % 9 === 0))
    it.each(cases)('doesn’t make the following texts of $id false', suite, async ({ text }) => {
      const { session, state } = testSession();
      const scenario = read(text);
      await session.load(scenario);
      for (;;) {
        await session.jump(['goal', 'end'], true);
        const { world } = state();
        if (!world || !isGoalOpen(world.director)) break;
        const goal = world.director.stop;
        await session.perform({ type: 'crash', nodes: [{ kind: 'any', count: 2, of: { kind: 'followers' } }] });
        await session.solve();
        await session.jump(['reached'], true);
        const stop = goalReachedDifferently(state());
        if (goal) await replayGoalSolution(session, stop ?? goal);
        expect(goalReachedDifferently(state())).toBeNull();
      }
      const { director } = state().world ?? {};
      expect(director).toMatchObject({ ended: true, failures: [], handStep: null });
      expect(director?.stop?.number).toBe(countStops(scenario.script));
    });
});
