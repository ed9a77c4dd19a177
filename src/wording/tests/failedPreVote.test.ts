import { expect, it } from 'vitest';
import { pageOf, read } from '../../ui/session/page.fixture.ts';
import { failedPreVoteText } from '../captions/failedPreVote.ts';

it.each([
  ['with a leader', '', /^n3 has timed out, but with PreVote/],
  ['without one', 'crash n1', /^$/],
])('a timeout by hand is explained if it leads to nothing: %s', (_, fault, expected) => {
  const text = `raft 1\nprevote on  election 1000..5000\ntimeout n1\nwait 200\n${fault}\n`;
  const { ask, perform, state } = pageOf(read(text));
  ask({ type: 'load', scenario: state().scenario, cursor: { tick: 1400 } });
  perform({ type: 'timeout', nodes: [{ kind: 'id', id: 'n3' }] });
  ask({ type: 'seek', cursor: { tick: 1600 }, budgetMs: 1000 });
  const { world, milestones, shownAt } = state();
  expect(world && failedPreVoteText(world, milestones, shownAt)).toMatch(expected);
});
