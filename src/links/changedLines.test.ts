import { expect, it } from 'vitest';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { parse } from '../scenario/parse.ts';
import { hasChangedLine } from './changedLines.ts';

/** Returns the last engine whose answers this line flags, or null. */
function lastFlaggedEngine(line: string): number | null {
  const read = parse(`raft 1\n${line}`);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  const engines = Array.from({ length: ENGINE_VERSION - 6 }, (_, i) => 7 + i);
  return engines.findLast((engine) => hasChangedLine(read.scenario, [], engine)) ?? null;
}

it.each([
  ['await followers.commitIndex >= 2', 7],
  ['call c1 vput x a 0', 8],
  ['await appends once', 8],
  ['await committed x=none on 3', 9],
  ['crash any follower', 10],
  ['let f = any follower', 10],
  ['wait 10..20', 10],
  ['choose { 50% { heal } }', 10],
  ['await logs agree', 10],
  ['await new leader', 11],
  ['repeat 2 { if new leader { heal } }', 11],
  ['crash leader; wait 10; restart down', null],
  ['await value x=1 on majority; expect new leader; always logs agree', 9],
  ['expect new leader; always logs agree', null],
])('“%s” last had another meaning in engine %s', (line, engine) => {
  expect(lastFlaggedEngine(line)).toBe(engine);
});
