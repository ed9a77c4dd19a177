import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { idSelectors, performNow, runToTick, startSampleRun } from '../../engine/world/sample.fixture.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { parse, parseCommand } from '../../scenario/parse.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { crashTool, healTool, partitionTool, type ToolbarTool, writeTool } from './tools.ts';

function worldOf(text: string, tick: number | null = null): World {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return runTrial(parsed.scenario, { until: tick === null ? null : { tick } }).world;
}

/** What a tool does at the end of a script: its commands as lines, or why it has none. */
function planned(lines: string, tool: ToolbarTool, picked = ''): string {
  const world = worldOf(`raft 1\n${lines}\nend\n`);
  const plan = tool(world, nodeOf(world, picked) ?? null);
  return 'unavailable' in plan ? plan.unavailable : plan.commands.map(printCommand).join('; ');
}

const LED = 'timeout n5; await leader';

describe('in a cluster', () => {
  it('a write comes from a client that isn’t waiting, with a value of its own', () => {
    expect(planned(`clerks 2\n${LED}`, writeTool)).toBe('call c1 put x 1');
    expect(planned(`clerks 2\n${LED}; call c1 put x 1`, writeTool)).toBe('call c2 put x 2');
    expect(planned(`${LED}; crash c1`, writeTool)).toBe('no client is running');
  });

  it('a write repeats no value that any client has written', () => {
    const writes = [1, 2, 3].map((value) => `call c1 put x ${value}; await answered`).join('; ');
    expect(planned(`clerks 2\n${LED}; ${writes}`, writeTool, 'c2')).toBe('call c2 put x 4');
    const world = worldOf(`raft 1\nclerks 2\n${LED}; ${writes}\nend\n`);
    // Commands that were given by hand aren't in the script.
    expect(writeTool({ ...world, script: [] }, nodeOf(world, 'c2') ?? null)).toMatchObject({
      commands: [{ call: { value: '4' } }],
    });
  });

  it('a crash hits what is picked, or the leader, or any server that is left', () => {
    expect(planned(LED, crashTool)).toBe('crash n5');
    expect(planned(LED, crashTool, 'n2')).toBe('crash n2');
    expect(planned(`${LED}; crash n1, n5`, crashTool, 'n5')).toBe('crash n2');
    expect(planned('crash servers', crashTool)).toBe('no server is running');
  });

  it('a split puts the leader into a minority, and a client on each side', () => {
    expect(planned(LED, partitionTool)).toBe('partition n5, n1 | n2, n3, n4');
    expect(planned(`clerks 3\n${LED}`, partitionTool, 'n2')).toBe('partition n2, n3, c1 | n1, n4, n5, c2, c3');
    expect(planned('nodes 4', partitionTool)).toBe('partition n1 | n2, n3, n4');
    expect(planned('nodes 1', partitionTool)).toBe('there’s only one server');
  });

  it('healing ends cuts, crashes and pauses', () => {
    expect(planned(`${LED}; cut n1 > n2; crash n3; pause n4`, healTool)).toBe('heal; restart down; resume all');
    expect(planned(LED, healTool)).toBe('no link is cut, and nothing has crashed or is paused');
  });

  it('healing doesn’t bring back servers that a recovery by force has left out', () => {
    const lost = 'nodes 3\ntimeout n1; await applied 1 on 3; crash n1, n2';
    expect(planned(lost, healTool)).toBe('restart down');
    expect(planned(`${lost}; recover n3`, healTool)).toBe('no link is cut, and nothing has crashed or is paused');
  });
});

it('in a sharded store, the tools mean a group that has shards', () => {
  const store = 'nodes 3  shards 4  groups 2  clerks 2';
  const joined = `${store}\ntimeout n5; await leader; call c2 join 101; await answered`;
  expect(planned(store, writeTool)).toMatch(/^no group has shards yet/);
  expect(planned(joined, crashTool)).toBe('crash n5');
  expect(planned(joined, partitionTool)).toBe('partition n5 | n1, n2, n3, n4, n6, s1, s2, s3');
});

it('in a job, the tools mean a busy worker, and start nobody again once it’s done', () => {
  const job = 'job wordcount  input text "to be\\nor not\\n"  splits 1  reduces 1  map-sleep 5000';
  const working = `${job}\ncrash w1, w3; await running of map >= 1`;
  expect(planned(`${working}; restart w1`, crashTool)).toBe('crash w2');
  expect(planned(working, partitionTool)).toBe('disconnect w2');
  expect(planned(working, healTool)).toBe('restart w1, w3');
  expect(planned(`${working}; await job done within 60000`, healTool)).toMatch(/^no link is cut/);
});

it('in every scenario, the tools give commands that a link can carry', LONG, () => {
  for (const { id, text } of PRESETS.filter(({ chapter }) => chapter !== 'MapReduce')) {
    const world = worldOf(text, 400);
    const commands = [writeTool, crashTool, partitionTool, healTool]
      .map((tool) => tool(world, null))
      .flatMap((plan) => ('commands' in plan ? plan.commands : []));
    expect(commands.length, id).toBeGreaterThan(0);
    for (const command of commands)
      expect(parseCommand(printCommand(command), world.setup), id).toEqual({ ok: true, command });
  }
});

it('Heal ends slow applying and slow disks, and leaves a removed server stopped', () => {
  const run = startSampleRun({ apply: [1, 2] });
  performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
  runToTick(run, 500);
  performNow(run, { type: 'remove', nodes: idSelectors('n2'), thenStop: true });
  runToTick(run, 1000);
  performNow(run, { type: 'apply', nodes: idSelectors('n1'), delay: [200, 200] });
  performNow(run, { type: 'disk', nodes: idSelectors('n3'), delay: [90, 90] });
  expect(healTool(run.world, null)).toEqual({
    commands: [
      { type: 'apply', nodes: idSelectors('n1'), delay: [1, 2] },
      { type: 'disk', nodes: idSelectors('n3'), delay: [0, 0] },
    ],
  });
});
