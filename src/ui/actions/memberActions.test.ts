import { describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { leaderOf } from '../../model/raft/group.ts';
import type { Command } from '../../model/scenario/command.ts';
import { countStops } from '../../model/scenario/director.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { clerksOf, serversOf, type World } from '../../model/world.ts';
import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { createScriptHistory } from '../script/scriptHistory.ts';
import { pageOf, read, testSession } from '../session/page.fixture.ts';
import type { Session } from '../session/session.ts';
import { withUserCommands } from '../store/selectors.ts';
import type { Action } from './action.ts';
import { addSpare } from './addSpare.ts';
import { ADD_SERVER_ACTIONS, FORCE_RECOVERY_ACTION } from './memberActions.ts';

/** What each action does in a scenario that has a leader: the reason why not, or the commands. */
function tryAll(setup: string, script: string, actions: Action[]) {
  const scenario = read(`raft 1\n${setup}\ntimeout n1\n${script}`);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  page.ask({ type: 'seek', cursor: { tick: 100 }, budgetMs: 10_000 });
  return actions.map(({ unavailable, run }) => {
    const perform = vi.fn();
    const reason = unavailable?.(page.state()) ?? null;
    if (reason === null) run({ perform } as unknown as Session, page.state());
    return reason ?? perform.mock.calls.flat();
  });
}

describe('adding a server', () => {
  /** Tries it after 400 ms of a scenario. */
  async function add(lines: string, before: Command[] = []) {
    const { session, state } = testSession();
    createScriptHistory(session);
    await session.load(read(`raft 1\n${lines}\n`), { cursor: { tick: 200 } });
    for (const command of before) await session.perform(command);
    await session.seek({ tick: 400 });
    const old = state();
    const [{ unavailable, run }] = ADD_SERVER_ACTIONS as [Action];
    const reason = unavailable?.(old) ?? null;
    if (reason === null) await run(session, old);
    return { session, state, old, reason, text: scenarioSourceText(withUserCommands(state())) };
  }

  it('takes a spare one', async () => {
    expect((await add('nodes 3  spares 2\ntimeout n1')).text).toMatch(/spares 2\n.*@400\S* add n4\n$/s);
  });

  it('goes on with the same run if there is no spare one, and the new server catches up', async () => {
    const crash: Command = { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] };
    const { session, state, old, text } = await add('nodes 4\ntimeout n1\ncall c1 put x 1', [crash]);
    expect(text).toMatch(/nodes 4 {2}spares 1 {2}hidden-spares 1\n.*@200\S* crash n2\n@400\S* add n5\n$/s);
    expect(state()).toMatchObject({ shownAt: 400, step: old.step + 1, playing: false, notices: [] });
    expect(state().milestones.slice(0, old.milestones.length)).toEqual(old.milestones);
    await session.seek({ tick: 800 });
    const [n1, , , , n5] = serversOf(state().world as World);
    expect(n1?.raft.members.voters).toContain('n5');
    expect(n5?.machine).toEqual(n1?.machine);
  });

  it('is undone at once, with the spare server that it needed', async () => {
    const { session, state } = await add('nodes 3\ntimeout n1');
    await session.undo();
    expect(scenarioSourceText(withUserCommands(state()))).not.toMatch(/spares|add/);
  });

  it.each([
    ['clients that look for the leader', 'clerks 4\ntimeout n1\nworkload'],
    ['reads from followers', 'clerks 2  follower-reads on\ntimeout n1\nworkload'],
    ['random choices', 'timeout n1\nwait 100\ncrash any 2 followers\nexpect count of up = 3'],
    ['random faults', 'timeout n1\nwait 100\nnemesis cut, slow-disk every 20..30 until 300'],
  ])('adds one server after another to a run with %s', async (_, lines) => {
    const { session, state } = await add(lines);
    await session.seek({ tick: 900 });
    await ADD_SERVER_ACTIONS[0]?.run(session, state());
    expect(state().notices).toEqual([]);
    expect(leaderOf(state().world as World, MAIN_GROUP)?.raft.members.voters).toEqual(
      expect.arrayContaining(['n6', 'n7']),
    );
  });

  it('lets clients and selectors find the server once it’s added', async () => {
    const { session, state } = await add('nodes 3\ntimeout n1');
    await session.perform({ type: 'pause', nodes: [{ kind: 'servers' }] });
    expect(serversOf(state().world as World).map(({ health }) => health)).toEqual(Array(4).fill('paused'));
    const call = { type: 'get', key: 'x', value: '', expected: null } as const;
    await session.perform({ type: 'call', clerk: { kind: 'id', id: 'c1' }, call, via: null });
    const { server, sweeps } = clerksOf(state().world as World)[0]?.pending ?? {};
    expect([server, ...(sweeps?.[MAIN_GROUP]?.unasked ?? [])].sort()).toEqual(['n1', 'n2', 'n3', 'n4']);
  });

  it('keeps the past of every preset that can get a server', LONG, async () => {
    const refused = [];
    for (const { id, text } of PRESETS) {
      const scenario = read(text);
      const { shards, job } = scenario.setup;
      if (shards > 0 || job || countStops(scenario.script) > 0 || scenario.script[0]?.action.do === 'logs') continue;
      const { session } = testSession();
      await session.load(scenario, { cursor: { tick: 2000 } });
      if (!(await addSpare(session))) refused.push(id);
    }
    expect(refused).toEqual([]);
  });

  it('keeps the run, and says why, if one more server would have changed its past', async () => {
    const { session, state, old, text } = await add('nodes 3\ntimeout n1\n@100 expect count of all = 4');
    expect(text).not.toMatch(/spares|add/);
    expect(state().notices).toMatchObject([{ title: 'No server was added' }]);
    await session.seek({ step: old.step });
    expect(state().world).toEqual(old.world);
  });

  it.each([
    ['nodes 3  shards 4', /sharded store/],
    ['crash servers', /no leader/],
    ['nodes 3\nlogs 1 | 1 | 1', /only the drawn servers/],
    ['timeout n1\nstop Look.', /lesson has no spare/],
  ])('says why it can’t with %j', async (lines, reason) => {
    expect((await add(lines)).reason).toMatch(reason);
  });
});

describe('recovering by force', () => {
  const tried = (script: string) =>
    tryAll('nodes 4  spares 1  latency 5', `wait 50\n${script}`, [FORCE_RECOVERY_ACTION])[0];

  it('keeps the running members, and no spare server', () => {
    const nodes = ['n3', 'n4'].map((id) => ({ kind: 'id', id }));
    expect(tried('crash n1, n2')).toEqual([{ type: 'recover', nodes }]);
  });

  it('says why it isn’t offered', () => {
    expect(tried('crash n1')).toBe('a majority is still running');
    expect(tried('crash n1, n2, n3, n4')).toMatch(/no running member/);
  });
});
