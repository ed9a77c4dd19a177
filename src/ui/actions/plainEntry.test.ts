// Plain Raft, used through the functions behind its buttons.
import { describe, expect, it } from 'vitest';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { toArray } from '../../model/base/list.ts';
import { leadersOf } from '../../model/raft/group.ts';
import { nodeOf, serversOf, type World } from '../../model/world.ts';
import { parseCommand } from '../../scenario/parse.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { storyLines } from '../../wording/story/lines.ts';
import { opText } from '../../wording/text/op.ts';
import { pageOf, read } from '../session/page.fixture.ts';
import { contextMenuFor, findAction, type TargetActionId } from './targets.ts';
import { crashTool, healTool, partitionTool, type ToolbarTool, writeTool } from './tools.ts';
import { parseEntry } from './typedEntry.ts';

function openPlainRaft(tick = 400) {
  const scenario = read(findPresetOrLesson('plain-raft')?.text ?? '');
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { tick } });
  const world = () => page.state().world as World;
  const leader = leadersOf(world())[0]?.id ?? '';
  const offer = (id: string, action: TargetActionId) =>
    findAction(contextMenuFor(world(), { kind: 'node', id }), action);
  return {
    world,
    leader,
    offer,
    followers: serversOf(world()).flatMap(({ id }) => (id === leader ? [] : id)),
    wait: (ms: number) => page.ask({ type: 'seek', cursor: { tick: page.state().shownAt + ms }, budgetMs: 1e6 }),
    /** Returns why the tool is unavailable, or ''. */
    press(tool: ToolbarTool, selected = '') {
      const plan = tool(world(), nodeOf(world(), selected) ?? null);
      if ('unavailable' in plan) return plan.unavailable;
      for (const command of plan.commands) page.perform(command);
      return '';
    },
    choose: (id: string, action: TargetActionId) => page.perform(offer(id, action)!.command),
    lines: () => storyLines(page.state().story!, world()).map(({ text }) => text),
    /** Each log as a text. An entry that its server doesn't know to be committed ends in `?`. */
    logs: (...ids: string[]) =>
      serversOf(world())
        .filter(({ id }) => ids.length === 0 || ids.includes(id))
        .map(({ raft }) =>
          toArray(raft.log.entries)
            .map(({ op, index }) => opText(op) + (index > raft.commitIndex ? '?' : ''))
            .join(' '),
        ),
  };
}

const everywhere = (log: string) => Array(5).fill(log);

describe('the tasks of a worksheet', () => {
  it('a follower that has missed a write catches up', () => {
    const { press, wait, logs, followers } = openPlainRaft();
    const [away = ''] = followers;
    press(crashTool, away);
    press(writeTool, away);
    wait(300);
    expect(logs(...followers)).toEqual(['', 'a', 'a', 'a']);
    press(healTool);
    wait(300);
    expect(logs()).toEqual(everywhere('a'));
  });

  it.each([0, 300])('without a majority, three writes %i ms apart stay uncommitted', (gap) => {
    const { press, wait, logs, leader, followers } = openPlainRaft();
    for (const id of followers.slice(1)) press(crashTool, id);
    for (let n = 0; n < 3; n++) {
      press(writeTool);
      wait(gap);
    }
    wait(3000);
    expect(logs(leader, followers[0]!)).toEqual(['a? b? c?', 'a? b? c?']);
    press(healTool);
    wait(500);
    expect(logs()).toEqual(everywhere('a b c'));
  });

  it('twelve writes make twelve entries', () => {
    const { press, wait, logs } = openPlainRaft();
    for (let n = 0; n < 12; n++) {
      press(writeTool);
      wait(200);
    }
    expect(logs()).toEqual(everywhere('a b c d e f g h i j k l'));
  });

  it.each(['Disconnect', 'Split'])('after %s, the next leader overwrites the entry of a crashed one', (cut) => {
    const { press, choose, wait, logs, lines, leader } = openPlainRaft();
    if (cut === 'Split') press(partitionTool);
    else choose(leader, 'isolate');
    press(writeTool);
    press(crashTool);
    wait(1500);
    expect(press(writeTool)).toBe('');
    wait(300);
    expect(logs(leader)).toEqual(['a?']);
    press(healTool);
    wait(1500);
    expect(logs()).toEqual(everywhere('b'));
    expect(lines().join(' ')).toMatch(/deleted the uncommitted entry 1 \(a\), because n\d had a different entry 1\./);
  });
});

describe('Write', () => {
  it('goes to a selected server that thinks that it leads, and else to the newest leader', () => {
    const { press, choose, offer, wait, logs, world, leader } = openPlainRaft();
    choose(leader, 'isolate');
    wait(1500);
    const newest = leadersOf(world())[0]!.id;
    const follower = serversOf(world()).find(({ raft }) => raft.role.kind === 'follower')!.id;
    for (const selected of [leader, '', follower]) press(writeTool, selected);
    choose(leader, 'send');
    expect([...logs(leader), ...logs(newest)]).toEqual(['a? d?', 'b? c?']);
    expect(offer(follower, 'send')).toBeUndefined();
  });

  it('says what to do if no server can take the entry', () => {
    expect(openPlainRaft(0).press(writeTool)).toMatch(/^no server leads\. Let the run play/);
    const { press, choose, leader } = openPlainRaft();
    choose(leader, 'pause');
    expect(press(writeTool)).toBe(`leader ${leader} is paused. Resume it first`);
    for (let n = 0; n < 3; n++) press(crashTool);
    expect(press(writeTool)).toMatch(/Press Heal first$/);
  });

  it('goes on with numbers after z', () => {
    const { press, logs, leader } = openPlainRaft();
    for (let n = 0; n < 28; n++) press(writeTool);
    expect(logs(leader)[0]).toMatch(/^a\? b\? .* z\? 27\? 28\?$/);
  });
});

describe('the request line', () => {
  const world = openPlainRaft().world();
  const entry = (typed: string) => parseEntry(typed, world, null);

  it.each([
    ...['hello', 'two words', '你好，世界', 'C#', 'a; crash n1', 'a*b', 'none', 'put', 'setup 1', '"', 'a\\', '42'].map(
      (text) => [text, text],
    ),
    ['  padded ', 'padded'],
    ['"put x 1"', 'put x 1'],
    ['“x=1”', 'x=1'],
  ])('takes %s as a value that a link can carry', (typed, value) => {
    const command = entry(typed!);
    expect(command).toMatchObject({ type: 'start', value });
    if (typeof command !== 'string')
      expect(parseCommand(printCommand(command), world.setup)).toEqual({ ok: true, command });
  });

  it.each(['put x 1', 'get x', 'SET x 1', 'x=5', 'x += a', 'del x', 'c1 cas x 1 2', 'call c1 get x'])(
    'explains that there is no store for %s',
    (typed) => expect(entry(typed)).toContain('no store'),
  );

  it('refuses what the entry or a link couldn’t hold', () => {
    expect([entry('a*'), entry('"a*"')]).toEqual(Array(2).fill(expect.stringContaining('can’t end in *')));
    expect(entry('a'.repeat(100_000))).toMatch(/characters/);
  });

  it('says what to do without a leader', () => {
    expect(parseEntry('a', openPlainRaft(0).world(), null)).toMatch(/^No server leads\. Let the run play.*\.$/);
  });
});
