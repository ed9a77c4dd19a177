import { afterEach, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { flattenRun } from '../../engine/trials/flattenRun.ts';
import { print } from '../../scenario/print.ts';
import { ownRunOf } from '../lessons/ownRun.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { scenarioWithReadersCommands } from './runByHand.ts';

afterEach(() => void vi.unstubAllGlobals());

const WITH_GOALS = LESSONS.filter(({ text }) => /^goal /m.test(text) && !/^ *allow /m.test(text));

it.each(WITH_GOALS)(
  '$id reaches the same cluster in Play, with the reader’s commands by hand',
  LONG,
  async ({ text }) => {
    vi.stubGlobal('requestAnimationFrame', () => 1);
    vi.stubGlobal('cancelAnimationFrame', () => {});
    const { session, state } = testSession();
    await session.load(read(text));
    await session.seekStop(Infinity);
    const { scenario, shown, until } = ownRunOf(state());
    async function cluster() {
      await session.seek({ tick: shown.tick });
      const { world, milestones } = state();
      const byHand = milestones.filter(({ by }) => by === 'hand').map(({ at, kind, node }) => [at, kind, node]);
      return [world && stateFingerprint({ ...world, now: 0 }), byHand];
    }
    const inLesson = await cluster();
    const flat = flattenRun(scenario, shown, until);
    if (!flat) throw new Error('The run can’t be repeated.');
    await session.load(read(print(scenarioWithReadersCommands(flat, scenario))));
    expect(await cluster()).toEqual(inLesson);
  },
);
