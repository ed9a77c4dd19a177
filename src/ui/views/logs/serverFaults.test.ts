import { describe, expect, it } from 'vitest';
import { runTrial } from '../../../engine/trials/trial.ts';
import { serversOf } from '../../../model/world.ts';
import { read } from '../../session/page.fixture.ts';
import { serverFaults } from './serverFaults.ts';

function marksAfter(lines: string, hasSplits = false): string[] {
  const { world } = runTrial(read(`raft 1\n${lines}\nwait 1\nend\n`), { until: null });
  const servers = serversOf(world);
  return serverFaults(world, servers, hasSplits).flatMap((faults, i) =>
    faults.map(({ text }) => `${servers[i]?.id}: ${text}`),
  );
}

describe('the marks of the logs', () => {
  it('name each faulty link once, at the end that is left out', () => {
    expect(marksAfter('heal')).toEqual([]);
    expect(marksAfter('cut n1 <> n4, n5')).toEqual(['n4: cut from n1', 'n5: cut from n1']);
    expect(marksAfter('cut n1 <> servers')).toEqual(['n1: 4 cut links']);
    expect(marksAfter('link n1 <> n2 latency 300')).toEqual(['n2: slow link to n1']);
  });

  it('stand on the follower, and never on a leader that has a majority', () => {
    const led = 'timeout n3\nawait leader n3';
    expect(marksAfter(`${led}\ncut n1 <> n3`)).toEqual(['n1: cut from n3']);
    expect(marksAfter(`${led}\ncut n3 > n5`)).toEqual(['n5: cut from n3']);
    expect(marksAfter(`${led}\ncut n1 <> n2, n3`)).toEqual(['n1: cut from n3', 'n2: cut from n1']);
  });

  it('leave out a partition that the table draws', () => {
    expect(marksAfter('partition n1, n2 | rest', true)).toEqual([]);
    expect(marksAfter('partition n1, n2 | rest')).toHaveLength(2);
    expect(marksAfter('partition n1 | n3 | rest', true)).toEqual(['n3: 3 cut links']);
  });

  it('stand on the smaller side of a partition, or on the side without the leader', () => {
    expect(marksAfter('partition n3, n4 | rest')).toEqual(['n3: 3 cut links', 'n4: 3 cut links']);
    expect(marksAfter('partition n1, n2 | rest')).toEqual(['n1: 3 cut links', 'n2: 3 cut links']);
    expect(marksAfter('nodes 4\ntimeout n4\nawait leader n4\npartition n1, n3 | rest')).toEqual([
      'n1: cut from n2 and n4',
      'n3: cut from n2 and n4',
    ]);
  });

  it('show which server has a bug', () => {
    expect(marksAfter('bug vote-twice on n2')).toEqual(['n2: has a bug']);
  });
});
