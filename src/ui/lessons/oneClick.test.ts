import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { lessonPausesOf } from '../../engine/tests/lessonPauses.fixture.ts';
import { commandOfClick, isLiveGoal } from '../../model/scenario/oneClick.ts';
import { serversOf, type World } from '../../model/world.ts';
import { read } from '../session/page.fixture.ts';

const clickable = (world: World) => serversOf(world).flatMap(({ id }) => (commandOfClick(world, id) ? [id] : []));

it.each([
  ['crash leader', 'n1'],
  ['crash $old', 'n1'],
  ['crash any follower', 'n2 n3 n4'],
  ['crash any up', 'n1 n2 n3 n4'],
  ['restart servers', 'n5'],
  ['restart n2', ''],
  ['timeout n2', ''],
  ['crash n2\nsolve crash n3', ''],
])('a goal with the solution %s takes a click on: %s', (solution, ids) => {
  const scene = 'raft 1\ntimeout n1\nawait leader n1\nlet old = leader\ncrash n5\nstop Look.';
  const [stop, goal] = lessonPausesOf(read(`${scene}\ngoal Do it. {\nreach now > 200\nsolve ${solution}\n}\nend`));
  expect(stop && clickable(stop.world)).toEqual([]);
  expect(goal && clickable(goal.world).join(' ')).toBe(ids);
  expect(goal && isLiveGoal(goal.world.director)).toBe(false);
});

it('the hints of each goal speak of a menu only if a click opens one', LONG, () => {
  const goals = LESSONS.flatMap(({ text }) => lessonPausesOf(read(text))).flatMap(({ world }) => {
    const action = world.director.stop?.action;
    return action?.do === 'goal' ? [{ ...action, isOneClick: clickable(world).length > 0 }] : [];
  });
  const untrue = goals.filter(({ text, hints, isOneClick }) => {
    const said = [text, ...hints].join(' ');
    return /Click/i.test(said) && /choose|menu/i.test(hints.join(' ')) === isOneClick;
  });
  expect(untrue.map(({ text }) => text)).toEqual([]);
});
