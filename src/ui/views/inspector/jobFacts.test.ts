import { describe, expect, it } from 'vitest';
import { attempt, coordinator, file, jobWorld, running, store, task, worker } from '../../tests/sampleJob.fixture.ts';
import { deadlinesOf } from './Countdowns.tsx';
import type { Fact } from './Facts.tsx';
import { coordinatorFacts, fileStoreFacts, jobOverviewFacts, workerPanelFacts } from './jobFacts.ts';
import { jobMessageFacts } from './MessagePanel.tsx';
import { overviewFacts, overviewTitle } from './overviewFacts.ts';

const shown = (facts: readonly Fact[]) =>
  facts.map(
    ({ label, parts }) => `${label}: ${parts.map(({ name, text }) => (name ? `${name} ${text}` : text)).join(', ')}`,
  );

const maps = [
  task('map', 0, { status: 'completed', attempts: [attempt(1, 'w1', { status: 'done' })] }),
  task('map', 1, { status: 'in-progress', attempts: [attempt(2, 'w2')] }),
  task('map', 2, { status: 'in-progress', attempts: [attempt(3, 'w1')] }),
];
const m1 = coordinator(maps, [task('reduce', 0), task('reduce', 1)], {
  watches: [{ attempt: 2, timer: { armedAt: 100, firesAt: 1100, cause: null } }],
});
const w1 = worker('w1', { ...running('map', 2), done: 1 });
const w2 = worker('w2', { health: 'down', phase: 'ended' });
const f1 = store([
  file('input-0', '', 1000),
  file('mr-0-0', 'a\t1\n'),
  { ...file('mr-1-0.w2.1.2', 'b'), partial: true },
]);
const world = jobWorld([m1, w1, w2, f1]);

describe('the fields of a job’s processes', () => {
  it('are those of the coordinator’s table', () => {
    const facts = shown(coordinatorFacts(m1, world));
    expect(facts).toContain('maps: 1 of 3 done, 2 handed out');
    expect(facts).toContain('reduces: 0 of 2 done');
    expect(facts).toContain('running: map 1 w2, map 2 w1');
    expect(facts).toContain('task timeout: 10.0 s');
  });

  it('are a worker’s task, and what it has read', () => {
    expect(shown(workerPanelFacts(w1))).toEqual([
      'phase: running',
      'task: map 2',
      'reads: ',
      'has read: 150\u202f000 B',
      'tasks done: 1',
    ]);
  });

  it('are the store’s files, by what they are for', () => {
    const facts = shown(fileStoreFacts(f1, world));
    expect(facts).toContain('files: 3 files, 1.0 kB');
    expect(facts).toContain('intermediate: 1 of 6');
    expect(facts).toContain('unfinished: 1 file');
  });
});

describe('what is due', () => {
  it('on the coordinator: the end of its patience with each worker', () => {
    expect(deadlinesOf(m1).map(({ label, at }) => [label, at])).toEqual([['w2, map 1', 1100]]);
  });

  it('on a worker: the end of its task', () => {
    expect(deadlinesOf(w1).map(({ label, at }) => [label, at])).toEqual([['task ends', 400]]);
    expect(deadlinesOf(w2)).toEqual([]);
  });
});

describe('the job at a glance', () => {
  it('says how far it is, and what is wrong', () => {
    const facts = shown(jobOverviewFacts(world));
    expect(facts).toContain('job: Word count of moby-dick');
    expect(facts).toContain('busy: w1');
    expect(facts).toContain('workers down: w2');
    expect(facts).toContain('lost: map 1');
  });

  it('doesn’t call a paused worker busy, although it has a task', () => {
    const facts = shown(overviewFacts(jobWorld([m1, { ...w1, health: 'paused' }, w2, f1])));
    expect(facts).toContain('busy: no worker');
    expect(facts.join()).toContain('w1 (paused)');
  });

  it('takes the place of the cluster, of which nothing is said', () => {
    expect(overviewTitle(world)).toBe('The job');
    expect(shown(overviewFacts(world)).join()).not.toContain('leader');
  });
});

describe('the fields of a message', () => {
  it('are what it says', () => {
    const assignment = { task: { kind: 'map', number: 3 } as const, attempt: 4, life: 2, inputs: ['input-3'] };
    expect(shown(jobMessageFacts({ type: 'AssignTask', requestId: 0, assignment }))).toEqual([
      'requestId: none: sent without a request',
      'task: map 3',
      'assignment: 4',
      'coordinator start: 2',
      'inputs: input-3',
    ]);
    expect(shown(jobMessageFacts({ type: 'FilesRead', requestId: 4, files: [file('mr-0-0', 'a'), null] }))).toEqual([
      'requestId: 4',
      'files: 1 file, 1 B',
      'missing: 1 file',
    ]);
  });
});
