import { expect, it } from 'vitest';
import { runTrial } from '../../../../engine/trials/trial.ts';
import type { World } from '../../../../model/world.ts';
import { parse } from '../../../../scenario/parse.ts';
import { parseRequest } from '../../../actions/typedRequest.ts';
import { requestSuggestions } from './requestSuggestions.ts';

function worldAfter(start: string) {
  const read = parse(
    `raft 1\nnodes 3\n${start}\ncall c1 put "a b" none; call c1 put 颜色 ""; call c1 put "" "#\\""; await answered; end`,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  return runTrial(read.scenario, { until: null }).world;
}

function linesByTaps(typed: string, world: World): string[] {
  const next = requestSuggestions(typed, world);
  return next.length === 0 ? [typed] : next.flatMap(({ text }) => linesByTaps(text, world));
}

it.each(['', 'shards 3  groups 2\ncall c1 join 100'])('leads by taps only to valid requests (%#)', (start) => {
  const world = worldAfter(start);
  const lines = linesByTaps('', world);
  expect(lines.filter((line) => typeof parseRequest(line, 'c1', world.setup) === 'string')).toEqual([]);
  expect(lines).toContain('get 颜色 to n2 ');
  expect(lines.some((line) => line.startsWith('cas "a b" "none" '))).toBe(true);
  expect(lines.includes('move 2 to 101 ')).toBe(start !== '');
  expect(requestSuggestions('get a', world).map(({ text }) => text)).toEqual(['get "a b" ']);
});

it.each([
  ['cas color red', /Example: cas color red blue$/],
  ['put color dark red', /Put quotes/],
  ['put color red #f00', /Put quotes/],
  ['get a=b', /Put quotes/],
  ['append x=1', /Put quotes/],
  ['get x from n3', /write “to n3”/],
  [`put color ${'v'.repeat(1001)}`, /1,?000/],
])('explains a mistake (%#)', (typed, message) => {
  expect(parseRequest(typed, 'c1', worldAfter('').setup)).toMatch(message);
});
