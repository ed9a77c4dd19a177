// The story of an entry without a client is true. It's judged by its English, and by the logs of the run's worlds.
import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, stepCursor } from '../../engine/timeline/timeline.ts';
import { performUserCommand } from '../../engine/timeline/userCommands.ts';
import { NEVER } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isCut, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { crashTool, healTool, writeTool } from '../../ui/actions/tools.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { currentBlock } from '../story/blocks.ts';
import { requestSteps } from '../story/requestSteps.ts';
import { storyProblems } from './storyCheck.fixture.ts';
import type { ToldStep } from './storyFacts.fixture.ts';
import { blockTexts, sourceAt, toldStep } from './toldStory.fixture.ts';

const open = (text: string) => createTimeline(simulatedSource(read(`raft 1\nclerks 0  noop off  ${text}`)));

const SETUPS = ['nodes 5', 'nodes 3', 'nodes 3  disk 5..30', 'nodes 5  loss 20%', 'nodes 1', 'nodes 4  prevote on'];

/** A user acts in bursts, and then watches. */
function play(seed: number, length: number): ToldStep[] {
  const timeline = open(`${SETUPS[seed % SETUPS.length]}  seed ${seed}`);
  const steps: ToldStep[] = [];
  let burst = 0;
  for (let n = 0; n < length; n++) {
    const { world } = timeline.place;
    steps[world.step] = toldStep(timeline);
    const draw = seededRandomInt(`entries ${seed}`, n);
    if (burst === 0 && draw('when', 50) === 0) burst = 1 + draw('burst', 4);
    if (burst > 0) {
      burst--;
      const tool = [writeTool, writeTool, writeTool, crashTool, healTool, healTool][draw('tool', 8)];
      const plan = tool?.(world, serversOf(world)[draw('selected', 10)] ?? null);
      const commands: readonly Command[] = !plan
        ? [randomCommand(world, draw)]
        : 'commands' in plan
          ? plan.commands
          : [];
      // One command at a time, so that every step is looked at.
      const command = commands[draw('part', Math.max(1, commands.length))];
      if (command && command.type !== 'call') performUserCommand(timeline, command, world.now);
    } else if (timeline.source.nextAt(world) !== NEVER) stepCursor(timeline);
  }
  return steps;
}

const leads = ({ health, raft }: ServerNode) => health !== 'down' && raft.role.kind === 'leader';

function entryProblems(steps: readonly ToldStep[], seen: Set<string>): string[] {
  return steps.flatMap(({ world, story }, now) => {
    const proposal = steps
      .slice(story.step, now + 1)
      .flatMap(({ events }) => events)
      .findLast((event) => event.type === 'EntryProposed');
    if (!proposal || !story.request) return Boolean(proposal) === Boolean(story.request) ? [] : `${now}: no entry`;
    const { index, term, op } = proposal.entry;
    const value = op.type === 'value' ? op.value : '';
    const has = ({ raft }: ServerNode) => toArray(raft.log.entries)[index - 1]?.term === term;
    const isMajority = (all: readonly ServerNode[]) => 2 * all.length > serversOf(world).length;
    const firstStep = (holds: (servers: readonly ServerNode[]) => boolean) => {
      const offset = steps.slice(proposal.step, now + 1).findIndex((one) => holds(serversOf(one.world)));
      return offset < 0 ? undefined : proposal.step + offset;
    };
    const doneAt = {
      append: proposal.step,
      copy: firstStep((all) => isMajority(all.filter(has))),
      commit: firstStep((all) => all.some((one) => has(one) && one.raft.commitIndex >= index)),
      apply: firstStep((all) => all.some((one) => has(one) && one.raft.lastApplied >= index)),
      answer: Number.NaN,
    };
    const isSo = (obstacle: string): boolean => {
      const ids = obstacle.match(/\bn\d\b/g) ?? [];
      const named = serversOf(world).find(({ id }) => id === ids[0]);
      const holders = serversOf(world).filter(has);
      if (obstacle.startsWith('Only')) return ids.join() === holders.map(({ id }) => id).join();
      if (obstacle.startsWith('No log')) return holders.length === 0;
      if (obstacle === `Another entry was committed at index ${index}.`)
        return steps
          .slice(0, now + 1)
          .some((one) => serversOf(one.world).some((server) => !has(server) && server.raft.commitIndex >= index));
      if (!named) return false;
      const { currentTerm, log } = named.raft;
      if (obstacle.endsWith('can’t commit it now.'))
        return !leads(named) || named.health !== 'up' || currentTerm !== term || !isMajority(reached(world, named));
      const hasOwn = toArray(log.entries).some((entry) => entry.term === currentTerm);
      return leads(named) && has(named) && currentTerm > term && hasOwn === obstacle.startsWith('It waits');
    };
    return requestSteps(story.request, world).flatMap(({ kind, text, ref, obstacle }) => {
      seen.add(ref ? kind : obstacle.replace(/^n\d /, '').split(' ')[0]!);
      const isTrue =
        ref?.step === doneAt[kind] &&
        (kind !== 'append' || text === `Append “${value}” to ${proposal.node}’s log`) &&
        (obstacle === '' || isSo(obstacle));
      return isTrue ? [] : `step ${now}: “${text}. ${obstacle}”, done at ${ref?.step}, not ${doneAt[kind]}`;
    });
  });
}

const reached = (world: World, leader: ServerNode) =>
  serversOf(world).filter((one) => one === leader || (one.health === 'up' && !isCut(world, leader.id, one.id)));

const USUAL = ['append', 'copy', 'commit', 'apply', 'Only'];

for (const [first, last, kinds] of [
  [0, 1, USUAL],
  [2, 30, [...USUAL, 'can’t', 'Leader', 'deleted']],
] as const)
  it(`each step and line is true, and none is missing (seeds ${first} to ${last})`, {
    ...longUnless(first === 0),
    timeout: 120_000,
  }, () => {
    const seen = new Set<string>();
    const problems: string[] = [];
    for (let seed = first; seed <= last; seed++) {
      const steps = play(seed, 600);
      const [problem] = [...entryProblems(steps, seen), ...storyProblems(steps, seen)];
      if (problem) problems.push(`seed ${seed}, ${problem}`);
    }
    expect([...problems, ...kinds.filter((kind) => !seen.has(kind))].join('\n')).toBe('');
  });

const told = (script: string, tick: number): string[] =>
  blockTexts(currentBlock(sourceAt(`clerks 0  noop off\ntimeout n1\nby hand\n${script}`, tick)));

it('follows the newest of several entries', () => {
  expect(told('@300 crash n3, n4, n5\n@500 start n1 a\n@500 start n1 b\n@510 start n1 c', 900)).toEqual([
    'You proposed 3 entries to n1.',
    '✓ Append “c” to n1’s log',
    '… Copy to a majority. Only n1 and n2 have the entry.',
  ]);
});

it('says why the next leader doesn’t commit the entry', () => {
  expect(told('@500 start n1 a\n@500 crash n1', 2000).at(-1)).toMatch(
    /^… Commit\. Leader n\d has no entry of its own term yet/,
  );
});

it('says that an old leader’s entry has lost its place', () => {
  const script = '@300 disconnect n1\n@300 timeout n2\n@450 start n2 a\n@700 start n1 b';
  expect(told(script, 800).at(-1)).toBe('… Copy to a majority. Another entry was committed at index 1.');
});
