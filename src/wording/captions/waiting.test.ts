import { describe, expect, it } from 'vitest';
import {
  callNow,
  idSelectors,
  performNow,
  runToTick,
  runUntil,
  type SampleRun,
  startSampleRun,
} from '../../engine/world/sample.fixture.ts';
import { clerksOf, serversOf } from '../../model/world.ts';
import { worldCaption } from './caption.ts';
import { stageCaption } from './stageCaption.ts';
import { requestWaitText } from './waiting.ts';

/** The headline with its detail, at an instant that has been reached. */
function seen({ world }: SampleRun): string {
  const { title, detail } = worldCaption(world, world.now);
  return `${title} ${detail}`;
}

/** What c1 is waiting for. */
function wait({ world }: SampleRun): string | null {
  const [c1] = clerksOf(world);
  return c1 ? requestWaitText(world, c1, world.now) : null;
}

/** Three servers of which n1 has been elected. */
function led(disk: readonly [number, number] = [0, 0]): SampleRun {
  const run = startSampleRun({ servers: 3, latency: [10, 10], election: [1000, 2000], disk });
  performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
  runToTick(run, 200);
  return run;
}

describe('a standstill explains itself:', () => {
  it('with only one reason while the run plays', () => {
    const run = startSampleRun({ servers: 3, latency: [10, 10], election: [5000, 6000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 100);
    performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n2') });
    callNow(run, 'c1', 'put', 'x', '1');
    runToTick(run, 150);
    expect(seen(run)).toContain('c1 has no answer yet.');
    expect(stageCaption({ world: run.world, milestones: [], at: run.world.now, isPaused: false }).detail).toBe(
      'It takes 2 servers to elect a leader or commit an entry.',
    );
  });

  it('the leader’s own disk is slow, and without it there is no majority', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n3') });
    performNow(run, { type: 'disk', nodes: idSelectors('n1'), delay: [100_000, 100_000] });
    callNow(run, 'c1', 'put', 'x', '2');
    runToTick(run, 1000);
    expect(seen(run)).toContain(
      'is confirmed by 1 of 3 servers and needs 2 of them. It’s waiting for the disk of n1 (99 s left).',
    );
    expect(wait(run)).toMatch(/^n1 has added the request as entry 2, but hasn’t applied it/);
  });

  it('the disks of the followers are slow', () => {
    const run = led();
    performNow(run, { type: 'disk', nodes: idSelectors('n2', 'n3'), delay: [5000, 5000] });
    callNow(run, 'c1', 'put', 'x', '2');
    runToTick(run, 400);
    expect(seen(run)).toMatch(/waiting for the disk of n2 \(\d+ ms left\) and the disk of n3 \(\d+ ms left\)/);
  });

  it('a disk takes longer than an election timeout, so votes are never asked for in time', () => {
    const run = startSampleRun({ servers: 3, disk: [400, 400] });
    let explainedCount = 0;
    for (let at = 350; at < 5000; at += 150) {
      runToTick(run, at);
      expect(serversOf(run.world).some(({ raft }) => raft.role.kind === 'leader')).toBe(false);
      if (/save its new term and its own vote to disk .* would time out again/.test(seen(run))) explainedCount++;
    }
    expect(explainedCount).toBeGreaterThan(20);
  });

  it('a server that doesn’t wait for its disk has asked for votes already', () => {
    const run = startSampleRun({ servers: 3, disk: [400, 400], latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    expect(seen(run)).toContain('n1 can’t ask for votes in term 1 yet.');
    performNow(run, { type: 'bug', bug: 'ack-before-fsync', nodes: null, on: true });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    expect(seen(run)).toContain('Election: n1 asks for votes in term 2.');
  });

  it('a client was refused, and asks the next server', () => {
    const run = startSampleRun({ servers: 3, latency: [10, 10], election: [1000, 2000] });
    callNow(run, 'c1', 'put', 'x', '2');
    runToTick(run, 25);
    expect(wait(run)).toMatch(/^The server that it asked has refused. No server leads. c1 asks n\d next, in \d+ ms.$/);
    expect(seen(run)).toMatch(/c1 has no answer yet\. The server that it asked has refused. c1 asks n\d next/);
  });

  it('a leader is handing over, and takes no requests meanwhile', () => {
    const run = led();
    performNow(run, { type: 'transfer', to: { kind: 'id', id: 'n2' } });
    expect(seen(run)).toMatch(/^n1 leads term 1 and is handing over to n2. Meanwhile, it takes no new requests./);
    runToTick(run, 300);
    expect(seen(run)).toMatch(/^n2 leads term 2\./);
  });

  it('a read waits for a round of heartbeats, and tells how many servers have answered', () => {
    const run = led();
    performNow(run, { type: 'switch', option: 'readIndex', on: true });
    performNow(run, { type: 'cut', from: idSelectors('n2'), to: idSelectors('n1'), both: false });
    performNow(run, { type: 'cut', from: idSelectors('n3'), to: idSelectors('n1'), both: false });
    callNow(run, 'c1', 'get', 'x');
    runToTick(run, 300);
    expect(wait(run)).toBe(
      'n1 can’t answer yet. A majority has to answer round 1 of its heartbeats. So far, n1 counts 1 of 3 servers, itself included. No majority can confirm that n1 still leads.',
    );
  });

  it('without no-ops, a new leader needs a client’s request to complete a change of the members', () => {
    const run = startSampleRun({ servers: 3, spares: 2, latency: [10, 10], election: [5000, 6000], noop: false });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 100);
    callNow(run, 'c1', 'put', 'x', '1');
    runToTick(run, 200);
    performNow(run, { type: 'replace', nodes: idSelectors('n2', 'n3'), by: idSelectors('n4', 'n5') });
    runToTick(run, 215); // the others have the joint configuration, and n1 hasn't heard of it
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
    runToTick(run, 400);
    const why = 'n2 can’t complete the change before it has committed an entry from its own term 2.';
    expect(seen(run)).toContain(why);
    callNow(run, 'c1', 'put', 'x', '2');
    runToTick(run, 1500);
    expect(seen(run)).not.toContain(why);
    expect(serversOf(run.world)[1]?.raft.members).toMatchObject({ voters: ['n1', 'n4', 'n5'] });
  });

  it('an ordinary disk is not worth a word', () => {
    const run = led([5, 5]);
    callNow(run, 'c1', 'put', 'x', '2');
    for (let at = 201; at < 300; at += 3) {
      runToTick(run, at);
      expect(seen(run)).not.toContain('disk');
    }
  });

  it('a client may only ask a server that has crashed', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n2') });
    const call = { type: 'put', key: 'x', value: '2', expected: null } as const;
    performNow(run, { type: 'call', clerk: { kind: 'id', id: 'c1' }, call, via: { kind: 'id', id: 'n2' } });
    expect(wait(run)).toMatch(
      /^The request went to n2, which has crashed\. The request is only for n2\. Without an answer, c1 tries again in \d+ ms\.$/,
    );
  });

  it('a client asks a server that is down, paused, cut off, or does not lead, and tries again', () => {
    const asking = (fault: (run: SampleRun) => void) => {
      const run = led();
      callNow(run, 'c1', 'put', 'x', '1');
      runToTick(run, 300);
      fault(run);
      callNow(run, 'c1', 'put', 'x', '2');
      runToTick(run, 350);
      expect(seen(run)).toContain('c1 has no answer yet. ');
      return wait(run);
    };
    expect(asking((run) => performNow(run, { type: 'crash', nodes: idSelectors('n1') }))).toMatch(
      /^The request went to n1, which has crashed\. No server leads\. Without an answer, c1 tries again in \d+ ms\.$/,
    );
    expect(asking((run) => performNow(run, { type: 'pause', nodes: idSelectors('n1') }))).toMatch(
      /^The request went to n1, which is paused\. Without an answer, c1 tries/,
    );
    expect(asking((run) => performNow(run, { type: 'disconnect', nodes: idSelectors('n1') }))).toMatch(
      /^c1 can’t reach n1\. Without an answer, c1 tries/,
    );
  });
});

it('in the labs’ network, a client tries again when its call has failed', () => {
  const run = startSampleRun({ servers: 3, network: 'labrpc', retry: 60_000 });
  performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n2', 'n3') });
  performNow(run, {
    type: 'call',
    clerk: { kind: 'id', id: 'c1' },
    call: { type: 'get', key: 'x', value: '', expected: null },
    via: null,
  });
  const [clerk] = clerksOf(run.world);
  const waitText = clerk && requestWaitText(run.world, clerk, run.world.now);
  const sentAt = run.world.now;
  runUntil(run, (world) => clerksOf(world)[0]?.pending?.attempts === 2);
  expect(waitText).toContain(`c1 tries again in ${run.world.now - sentAt} ms.`);
});
