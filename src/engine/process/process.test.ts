import { expect, it } from 'vitest';
import { runTo, sample } from '../world/sample.fixture.ts';
import { open } from './process.ts';

it('an opened process is a copy with the same value in every field', () => {
  const run = sample({ clerks: 1 });
  runTo(run, 1000);
  for (const node of run.world.nodes) {
    // Each field gets a value of its own, so that one that is dropped or mixed up shows.
    const marks = Object.keys(node).flatMap((field) => (field === 'kind' || field === 'raft' ? [] : [[field, field]]));
    const marked = { ...node, ...Object.fromEntries(marks) };
    expect(open(marked)).toStrictEqual(marked);
    expect(open(marked)).not.toBe(marked);
  }
});
