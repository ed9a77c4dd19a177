// A scenario that has captions but no stops, as it's presented.
import { expect, it } from 'vitest';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import type { World } from '../../model/world.ts';
import { scriptCaption } from '../../wording/captions/scriptCaption.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { forwardButtonLabel, lessonState, presentationPauseKinds, previousMilestoneStep } from './lesson.ts';

async function present(text: string) {
  const { session, state } = testSession();
  const scenario = read(text);
  await session.load(scenario);
  const world = () => state().world as World;
  const places = (forward: boolean) => presentationPauseKinds(scenario.script, world().director, forward);
  return {
    session,
    state,
    world,
    label: () => forwardButtonLabel(lessonState(world(), 0), 0, state().playing),
    next: () => session.jump(places(true), true),
    back: () => session.seek({ step: previousMilestoneStep(places(false), state().step, state().milestones) }),
  };
}

it('goes from caption to caption, says when it’s over, and leads back by the same steps', async () => {
  const text = findPresetOrLesson('figure-8')?.text ?? '';
  const page = await present(text);
  const steps: number[] = [];
  const told: (string | null)[] = [];
  while (page.label() !== 'Start again') {
    await page.next();
    steps.push(page.state().step);
    told.push(scriptCaption(page.world()));
  }
  const captions = text.match(/(?<=^note ).*/gm) ?? [];
  expect(told).toEqual([...captions, captions.at(-1)]); // the last one is still there at the end
  const back: number[] = [];
  for (const _ of steps.slice(1)) {
    await page.back();
    back.unshift(page.state().step);
  }
  expect(back).toEqual(steps.slice(0, -1));
});

it('goes by key events once somebody has changed the run, or when its script has nothing more to say', async () => {
  const page = await present('raft 1\nseed 3\nnote Three servers.\ntimeout n1\n');
  await page.next();
  expect(scriptCaption(page.world())).toBe('Three servers.');
  while (page.state().milestones.at(-1)?.kind !== 'leader') await page.next();
  expect(page.state().notices).toEqual([]);
  await page.session.perform({ type: 'crash', nodes: [{ kind: 'leader' }] });
  expect(page.label()).toBe('Continue');
  await page.next();
  expect(page.state().milestones.at(-1)?.kind).toBe('candidate');
});
