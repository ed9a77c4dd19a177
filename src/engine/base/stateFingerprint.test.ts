import { expect, it } from 'vitest';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';
import { stateFingerprint } from './stateFingerprint.ts';

function worldOf(last: string) {
  const read = parse(`raft 1\nnodes 3\ntimeout n1\nawait leader\ncall c1 put x 1\nawait answered\n${last}\nend\n`);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  return runTrial(read.scenario, { until: null }).world;
}

it('has no wording or bookkeeping in it', () => {
  const world = worldOf('note They elect a leader.');
  const others = [
    worldOf('note 他们选出领导者。'),
    worldOf('stop One.\nstop Two.'),
    { ...world, nextSeq: 0, nodes: world.nodes.map((node) => ({ ...node, sent: 0, added: true })) },
  ];
  expect(others.map(stateFingerprint)).toEqual(others.map(() => stateFingerprint(world)));
});

it('tells apart what users can see', () => {
  const lines = ['', 'wait 1', 'pause n2', 'crash n2', 'timeout n2', 'heartbeat n1', 'snapshot n1'];
  const all = [...lines, 'call c1 put x 2', 'call c1 put x 3', 'start n1 a', 'start n1 b'];
  expect(new Set(all.map((line) => stateFingerprint(worldOf(line)))).size).toBe(all.length);
});
