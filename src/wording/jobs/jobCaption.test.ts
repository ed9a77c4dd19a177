import { describe, expect, it } from 'vitest';
import {
  idSelectors,
  performNow,
  runToTick,
  type SampleRun,
  startSampleRun,
} from '../../engine/world/sample.fixture.ts';
import { DEFAULT_JOB, type JobSetup } from '../../model/jobs/mapreduce.ts';
import type { World } from '../../model/world.ts';
import { workersOf } from '../../model/world.ts';
import { worldCaption } from '../captions/caption.ts';

/** A job over some lines: a map takes 100 ms, every message 10 ms, and a silent worker is waited for 400 ms. */
function job(rest: Partial<JobSetup> = {}): SampleRun {
  const text = Array.from({ length: 40 }, (_, i) => `line ${i % 7} of the text\n`).join('');
  const setup: JobSetup = {
    ...DEFAULT_JOB,
    input: { kind: 'text', text },
    splits: 4,
    reduces: 2,
    workers: 2,
    speed: Math.ceil(text.length / 4 / 100),
    store: [2, 2],
    taskTimeout: 400,
    ...rest,
  };
  return startSampleRun({ servers: 0, clerks: 0, latency: [10, 10], job: setup });
}

const seen = ({ world }: SampleRun, at = world.now) => worldCaption(world, at);

describe('the caption of a job says', () => {
  it('that it begins, and who is at work on what', () => {
    const run = job();
    runToTick(run, 5);
    expect(seen(run)).toEqual({
      title: 'The job starts: workers ask for tasks.',
      detail: 'w1 and w2 ask for a task.',
    });
    runToTick(run, 60);
    expect(seen(run)).toEqual({ title: 'Map phase: 0 of 4 tasks done.', detail: 'w1 runs map 0. w2 runs map 1.' });
  });

  it('that a worker is missed, and for how long it is waited for', () => {
    const run = job();
    runToTick(run, 60);
    performNow(run, { type: 'crash', nodes: idSelectors('w2') });
    expect(seen(run).title).toBe('w2 crashed during map 1. The coordinator doesn’t know yet.');
    expect(seen(run, 60).detail).toBe('Another worker can get the task in 350 ms. w1 runs map 0.');
    expect(seen(run, 100).detail).toContain('in 310 ms');
    performNow(run, { type: 'restart', nodes: idSelectors('w2') });
    runToTick(run, 100);
    expect(seen(run).title).toBe('w2 has restarted and no longer has map 1. The coordinator doesn’t know yet.');
    expect(seen(run).detail).toMatch(/^Another worker can get the task in \d+ ms\. w1 .*\. w2 /);
  });

  it('that reduces wait for the last map', () => {
    const run = job({ splits: 1 });
    runToTick(run, 80);
    expect(seen(run).detail).toBe(
      'Reduce tasks can’t start until the last map task is done. w1 runs map 0. w2 waits for a task.',
    );
  });

  it('that it is done, and what it took', () => {
    const run = job();
    runToTick(run, 3000);
    expect(seen(run).title).toBe('The job is done.');
    expect(seen(run).detail).toMatch(/^The job took [\d.]+ m?s for 4 map tasks and 2 reduce tasks\.$/);
  });

  it('who is down, when it is more than a worker', () => {
    const title = (...ids: string[]) => {
      const run = job();
      runToTick(run, 60);
      performNow(run, { type: 'crash', nodes: idSelectors(...ids) });
      return seen(run).title;
    };
    expect(title('m1')).toBe('The coordinator m1 has crashed, so nobody hands out tasks.');
    expect(title('f1')).toBe('The file store f1 has crashed.');
    expect(title('w1', 'w2')).toBe('No worker is running.');
  });

  it('who can’t reach whom', () => {
    const run = job();
    runToTick(run, 5);
    performNow(run, { type: 'cut', from: idSelectors('w1'), to: idSelectors('m1'), both: false });
    performNow(run, { type: 'cut', from: idSelectors('m1'), to: idSelectors('w2'), both: false });
    expect(seen(run)).toEqual({
      title: 'The job can’t continue.',
      detail: 'w1 can’t reach m1. w2 gets no answer from m1.',
    });
    const many = job({ workers: 6 });
    runToTick(many, 60);
    performNow(many, { type: 'pause', nodes: idSelectors('w1', 'w2') });
    expect(seen(many).detail).toContain('2 workers are busy. 2 workers are waiting. 2 workers are paused or cut off.');
  });

  it('why it cannot begin', () => {
    const run = job({ input: { kind: 'named', name: 'notes.txt', digest: null } });
    expect(seen(run)).toEqual({
      title: 'The job can’t start.',
      detail: 'The text notes.txt hasn’t been loaded.',
    });
  });

  it('something in whole sentences at every step of a job with everything in it', () => {
    const run = job({ backups: true, exit: 100, mapSleep: { chance: 300, time: [100, 300] } });
    const check = (world: World) => {
      const { title, detail } = worldCaption(world, world.now);
      expect(title).toMatch(/^(?:[A-Z]|[a-z]\d).*\.$/);
      expect(detail).toMatch(/\.$/);
      expect(`${title} ${detail}`).not.toMatch(/undefined|NaN|null| {2}/);
    };
    for (let tick = 0; tick < 3000; tick += 7) {
      runToTick(run, tick);
      check(run.world);
    }
    expect(workersOf(run.world)).toHaveLength(2);
  });
});
