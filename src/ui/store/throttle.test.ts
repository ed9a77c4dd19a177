import { describe, expect, it, vi } from 'vitest';
import type { World } from '../../model/world.ts';
import { logOf, server, worldOf } from '../tests/sampleWorld.fixture.ts';
import { type PageState, pageStore } from './store.ts';
import { needsImmediateUpdate, THROTTLED_STORES } from './throttle.ts';

const playing: PageState = { ...pageStore.getState(), playing: true, world: worldOf() };

describe('a throttled part of the page', () => {
  it('waits for its turn if only playback has moved on', () => {
    expect(needsImmediateUpdate({ ...playing, shownAt: 5, step: 2, events: [] }, playing)).toBe(false);
  });

  it('is updated at once if time stands still or the user does something', () => {
    expect(needsImmediateUpdate({ ...playing, playing: false, shownAt: 5 }, playing)).toBe(true);
    expect(needsImmediateUpdate({ ...playing, selection: { kind: 'node', id: 'n1' } }, playing)).toBe(true);
    expect(needsImmediateUpdate({ ...playing, branch: 3 }, playing)).toBe(true);
  });

  it('shows the same moment as all others, which get it one after the other', () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(1000);
    pageStore.setState({ ...playing, step: 10 });
    const steps = () => Object.values(THROTTLED_STORES).map((part) => part.getState().step);
    expect(new Set(steps())).toEqual(new Set([10]));
    const seen = [11, 12, 13, 14, 15, 16, 17].map((step) => {
      clock.mockReturnValue(1000 + (step - 10) * 100);
      pageStore.setState({ step });
      return steps();
    });
    expect(seen[0]).toEqual([11, 10, 10, 10, 10]);
    expect(seen[2]).toEqual([11, 11, 11, 10, 10]);
    expect(seen[4]).toEqual([11, 11, 11, 11, 11]);
    expect(seen[5]).toEqual([16, 11, 11, 11, 11]);
    clock.mockRestore();
  });

  it('gives the logs each entry, commit and apply in the frame of the ring, and never an older one', () => {
    const clock = vi.spyOn(performance, 'now');
    pageStore.setState({ ...playing, playing: false });
    pageStore.setState({ playing: true });
    let raft = { log: logOf(), commitIndex: 0, lastApplied: 0 };
    for (let frame = 1; frame < 200; frame++) {
      clock.mockReturnValue(2000 + frame * 14);
      if (frame % 7 === 0) raft = { ...raft, log: logOf(...Array(frame / 7).fill(1)) };
      if (frame % 11 === 0) raft = { ...raft, commitIndex: frame / 11 };
      if (frame % 13 === 0) raft = { ...raft, lastApplied: frame / 13 };
      pageStore.setState({ world: worldOf([server('n1', raft)]) });
      expect(THROTTLED_STORES.tab.getState().world?.nodes[0]).toMatchObject({ raft });
    }
    clock.mockRestore();
  });

  it('doesn’t wait when a server has a new role', () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(5000);
    const frames = (world: World) => {
      for (let i = 0; i < 12; i++) pageStore.setState({ world: { ...world }, step: pageStore.getState().step + 1 });
    };
    pageStore.setState({ playing: false });
    pageStore.setState({ playing: true, world: worldOf([server('n1')]) });
    frames(worldOf([server('n1')]));
    const elected = worldOf([server('n1', { role: { kind: 'leader', peers: [] } })]);
    pageStore.setState({ world: elected });
    expect(THROTTLED_STORES.caption.getState().world).toBe(elected);
    clock.mockRestore();
  });
});
