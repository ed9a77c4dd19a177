import { describe, expect, it } from 'vitest';
import { printCommand } from '../../scenario/printCommand.ts';
import { attempt, coordinator, jobWorld, running, store, task, worker } from '../tests/sampleJob.fixture.ts';
import { worldOf } from '../tests/sampleWorld.fixture.ts';
import { contextMenuFor, findAction, type MenuTarget, type TargetActionId } from './targets.ts';

const world = jobWorld([
  coordinator([task('map', 0), task('map', 1, { status: 'in-progress', attempts: [attempt(1, 'w2')] })], []),
  worker('w1'),
  worker('w2', running('map', 1)),
  worker('w3', { health: 'down' }),
  store(),
]);

function action(id: TargetActionId, target: MenuTarget = { kind: 'cluster' }, of = world) {
  const found = findAction(contextMenuFor(of, target), id);
  if (!found) throw new Error(`no action ${id}`);
  return found;
}

describe('actions of a job', () => {
  it('are lines that a scenario could hold', () => {
    const job = contextMenuFor(world, { kind: 'cluster' }).find(({ title }) => title === 'Job');
    expect(job?.actions.map(({ command }) => printCommand(command))).toEqual([
      'crash w2',
      'clock w2 10%',
      'crash coordinator',
      'pause store',
    ]);
  });

  it('name the worker that is meant and what it is at', () => {
    expect(action('crash-worker').fullLabel).toBe('Crash w2 during map 1');
    expect(action('crash-worker', { kind: 'cluster' }, jobWorld([worker('w1')])).unavailable).toBe(
      'no worker is running a task',
    );
  });

  it('aren’t offered if there’s no job', () => {
    expect(contextMenuFor(worldOf(), { kind: 'cluster' }).map(({ title }) => title)).toEqual([
      'Leader',
      'Network',
      'Servers',
    ]);
  });

  it('leave those of a cluster where they are, with the reason why not', () => {
    expect(action('crash-leader').unavailable).toBe('there are no servers');
    expect(action('crash-all').unavailable).toBe('there are no servers');
    expect(printCommand(action('restart-all').command)).toBe('restart w3');
  });
});

describe('actions of a process of a job', () => {
  it('say what a crash costs it', () => {
    const about = (id: string) => action('crash', { kind: 'node', id }).about;
    expect(about('m1')).toContain('list of tasks');
    expect(about('w1')).toContain('isn’t told');
    expect(about('f1')).toContain('files stay');
  });

  it('slow its tasks down by its clock', () => {
    expect(action('clock-slow', { kind: 'node', id: 'w1' }).about).toContain('tasks');
    expect(action('restart', { kind: 'node', id: 'w3' }).unavailable).toBeNull();
  });
});
