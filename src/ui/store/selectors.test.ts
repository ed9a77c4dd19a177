import { describe, expect, it } from 'vitest';
import { logOf, server, worldOf } from '../sampleWorld.fixture.ts';
import { selectLeaderIds, selectMemberCount, selectTerm } from './selectors.ts';
import { createPageStore } from './store.ts';

describe('what the top bar says', () => {
  const members = { voters: ['n1', 'n2', 'n3'], index: 1 };
  const log = logOf(4);
  const leader = server('n3', { currentTerm: 4, role: { kind: 'leader', peers: [] }, members, log });
  const shown = (terms: readonly number[], ...more: readonly ReturnType<typeof server>[]) => {
    const nodes = terms.map((currentTerm, i) => server(`n${i + 1}`, { currentTerm, members, log }));
    const state = { ...createPageStore().getState(), world: worldOf([...nodes, ...more]) };
    return { leader: selectLeaderIds(state), term: selectTerm(state), servers: selectMemberCount(state) };
  };

  it('is who leads, and its term, even if a removed server or one that was cut off is in a later term', () => {
    const removed = server('n4', { currentTerm: 7 });
    expect(shown([4, 4], leader, removed)).toEqual({ leader: 'n3', term: 4, servers: 3 });
    expect(shown([4, 7], leader)).toEqual({ leader: 'n3', term: 4, servers: 3 });
  });

  it('is that nobody leads once a majority is in a later term', () => {
    expect(shown([5, 5], leader)).toEqual({ leader: '', term: 5, servers: 3 });
  });

  it('is that two lead, and how many servers there are in all, if they form two clusters', () => {
    const role = { kind: 'leader', peers: [] } as const;
    const other = server('n5', { currentTerm: 4, role, members: { voters: ['n3', 'n4', 'n5'], index: 2 }, log });
    const first = server('n1', { currentTerm: 4, role, members, log });
    const state = {
      ...createPageStore().getState(),
      world: worldOf([first, ...['n2', 'n3', 'n4'].map((id) => server(id)), other, server('n6')]),
    };
    expect([selectLeaderIds(state), selectMemberCount(state)]).toEqual(['n1, n5', 5]);
  });

  it('counts the servers that have been added, and not those that are spare or removed', () => {
    const role = { kind: 'leader', peers: [] } as const;
    const larger = { voters: ['n1', 'n2', 'n3'], learners: ['n4'], index: 2 };
    const grown = server('n3', { currentTerm: 4, role, members: larger, log });
    expect(shown([4, 4], grown, server('n4'), server('n5')).servers).toBe(4);
  });
});
