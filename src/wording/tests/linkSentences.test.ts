// The story says who really reaches whom, and the events' words for a command don't mislead.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { stepCursor } from '../../engine/timeline/timeline.ts';
import { performCommand } from '../../engine/world/perform.ts';
import { settledCommand } from '../../engine/world/settledCommand.ts';
import { toArray } from '../../model/base/list.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import { isCut, linkRule, serversOf, type World } from '../../model/world.ts';
import { parseCommand } from '../../scenario/parse.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { milestoneText } from '../events/milestoneText.ts';
import { describeEvent } from '../events/sentence.ts';
import { eventLine } from '../line.ts';
import { actionSentences } from '../story/commandSentences.ts';
import { toPlainText } from '../text/richText.ts';
import { idsIn } from './storyFacts.fixture.ts';
import { sourceOf, timelineAt } from './toldStory.fixture.ts';

/** ` / ` separates lines. With five servers, n2 leads. */
const played = (lines: string, setup = '') =>
  timelineAt(`${setup}\nawait leader\n${lines.replaceAll(' / ', '\n')}`, 900);

function actionsOf(timeline: ReturnType<typeof played>) {
  const { episodes, story } = sourceOf(timeline);
  return [...toArray(episodes), story].flatMap(({ actions }) => actions);
}

const lastSentence = (lines: string, setup = '') =>
  actionSentences(actionsOf(played(lines, setup)))
    .at(-1)!
    .text.replace(/^The scenario /, '');

const rowsOf = (table: string) =>
  table
    .trim()
    .split('\n')
    .map((row) => row.split(' ⇒ ') as [string, string]);

it.each(
  rowsOf(`
partition leader ⇒ cut the leader n2 off from the other servers.
partition n1 | n3 ⇒ split the network, leaving n2, n4 and n5 together, and n1 and n3 each alone.
partition n1, n2 ⇒ cut n1 and n2 off from the other servers.
partition majority | minority ⇒ cut n4 and n5 off from the other servers.
crash n5 / wait 100 / partition leader | followers ⇒ cut the leader n2 off from the other servers.
partition n1, n2 | n3, n4 ⇒ split the network into n1 and n2 | n3 and n4, leaving n5 alone.
disconnect n1 / partition n1, n2 | rest ⇒ split the network, leaving n3, n4 and n5 together, and n1 and n2 each alone.
cut n1, n2, n3 <> rest ⇒ cut n1, n2 and n3 off from the rest.
cut n1, n2 <> servers ⇒ cut n1 and n2 off from all servers. That split the network, leaving n3, n4 and n5 together, and n1 and n2 each alone.
link n1, n2 <> rest loss 5% ⇒ set the link between n1 and n2 and the rest to 5% loss.
cut n1 <> n2, n3, n4 / cut n1 <> n5 ⇒ cut n1 off from n5. That cut n1 off from the other servers.
partition leader | rest / partition n1 | rest ⇒ cut n1 off from the other servers. That reconnected n2 with n3, n4 and n5.
cut n4 > n5 / partition n1 | rest ⇒ cut n1 off from the other servers. That reconnected n4 with n5.
cut c1 <> n5 / partition n1 | rest ⇒ cut n1 off from the other servers. That reconnected n5 with c1.
partition n1, n2 | rest / partition n1, n3 | rest ⇒ cut n1 and n3 off from the other servers. That reconnected n2 with n4 and n5, and n1 with n3.
partition n1 | rest / partition servers ⇒ put all servers on one side. That reconnected n1 with n2, n3, n4 and n5.
partition n1 | rest / disconnect n1 / connect n1 ⇒ reconnected n1. n1 was still cut off from n2, n3, n4 and n5.
cut n1 <> n3 / disconnect n1 / mend n1 <> n3 ⇒ reconnected n1 with n3. n1 was still disconnected.
cut n1 <> n3 / link n1 <> n3 loss 100% / heal ⇒ repaired the network. A link between n1 and n3 still lost every message.`),
)('tells the real links of %s', (lines, sentence) => expect(lastSentence(lines)).toBe(sentence));

it.each(
  rowsOf(`
partition leader | rest ⇒ cut the leader n2 off from the other servers.
partition n1, n3, c1 | n2, n4, n5 ⇒ cut c1, n1 and n3 off from the other servers.
partition n1, n2, n3, n4 ⇒ cut n5 off from the other servers.
partition n1 | n3 | rest ⇒ split the network into n1 | n3 | the rest.
partition c1 | rest ⇒ split the network into c1 | the rest.
cut n3 <> rest / cut n1 <> rest ⇒ cut n1 off from the rest.
cut n1, n2 <> n3, n4, n5 ⇒ cut n1 and n2 off from n3, n4 and n5.
cut n1 <> n3 ⇒ cut n1 off from n3.
disconnect n1, n3 / connect n1 ⇒ reconnected n1.
cut n1 <> n2 / disconnect n1 / connect n1 ⇒ reconnected n1.
partition n3 | rest / disconnect n1, n4 / connect n1 / connect n4 ⇒ reconnected n1 and n4.
partition n3 | rest / link n1 <> n3 loss 50% / heal ⇒ repaired the network.`),
)('keeps the true sentence of %s', (lines, sentence) => expect(lastSentence(lines)).toBe(sentence));

it('names the processes of a job that a partition leaves alone', () => {
  const told = (line: string) =>
    actionSentences(actionsOf(timelineAt(`job wordcount workers 2 input text "a b"\n${line}`, 10)))[0]!.text;
  expect(told('partition w1 | rest')).toBe('The scenario split the network into w1 | the rest.');
  expect(told('partition w1, m1')).toContain('into m1 and w1 | f1 and w2.');
});

it.each([
  ['partition n1, n2', 'which leaves n3, n4 and n5 together'],
  ['partition n1, n2 | n3, n4', 'which leaves n5 alone'],
  ['partition n1, leader | n2, n3, n4, n5', 'which puts n2 on only one side'],
  ['partition n1,n2 n3,n4,n5', 'which cuts nothing'],
  ['crash leader / partition leader | rest', 'which cuts nothing'],
])('the events, the timeline and the transcript qualify %s', (lines, words) => {
  const timeline = timelineAt(`await leader\n${lines.replaceAll(' / ', '\n')}`, 300);
  const event = timeline.window.events.findLast(({ type }) => type === 'CommandPerformed')!;
  const milestone = timeline.branch.milestones.list.findLast(({ command }) => command)!;
  for (const text of [toPlainText(describeEvent(event)), eventLine(event), milestoneText(milestone)])
    expect(text).toContain(words);
});

function scripts(servers: number) {
  const id = fc.integer({ min: 1, max: servers }).map((n) => `n${n}`);
  const word = fc.constantFrom(
    ...'leader|followers|any follower|any 2 servers|majority|minority|rest|rest|disconnected|learners|any learner|c1|$old'.split(
      '|',
    ),
  );
  const list = fc
    .array(fc.oneof(id, id, word), { minLength: 1, maxLength: Math.ceil(servers / 2) })
    .map((selectors) => selectors.join(', '));
  const partition = fc
    .array(list, { minLength: 1, maxLength: 5 })
    .map((sides) => `partition ${sides.join(' | ')}`)
    .filter((line) => parseCommand(line.replaceAll('$old', 'leader'), { ...DEFAULT_SETUP, servers }).ok);
  const link = fc.tuple(fc.constantFrom('cut', 'cut', 'mend'), list, fc.constantFrom('<>', '<>', '>'), list);
  const plug = fc.tuple(fc.constantFrom('connect', 'disconnect'), fc.oneof(id, word));
  const line = fc.oneof(
    partition,
    partition,
    ...[link, link, plug, plug].map((words) => words.map((all) => all.join(' '))),
    fc.constant('heal'),
  );
  return fc.tuple(fc.constant(servers), fc.nat(999), fc.array(line, { minLength: 2, maxLength: 8 }));
}

/** Plays the lines, and returns each performed command with the worlds around it, and the story's sentence if it has one. */
function playEach([servers, seed, lines]: [number, number, string[]]) {
  const start = `nodes ${servers} seed ${seed}\ntimeout n1\nawait leader\nlet old = any server\n@100 note Go`;
  const timeline = timelineAt(`${start}\n${lines.join('\n')}`, 99);
  const steps = [];
  while (timeline.place.world.director.frames.length > 0) {
    const before = timeline.place.world;
    const event = stepCursor(timeline).find((other) => other.type === 'CommandPerformed');
    if (!event) continue;
    const action = actionsOf(timeline).find(({ ref }) => ref.step === event.step);
    steps.push({ event, before, after: timeline.place.world, text: action && actionSentences([action])[0]!.text });
  }
  return steps;
}

const serverIds = (world: World) => serversOf(world).map(({ id }) => id);
const isOpen = (world: World, a: string, b: string) => !linkRule(world, a, b).cut || !linkRule(world, b, a).cut;
const sorted = (groups: string[][]) => [...new Set(groups.map((group) => group.toSorted().join()))].sort();

function realGroups(world: World) {
  const ids = serverIds(world);
  const grow = (group: string[]) => ids.filter((id) => group.some((other) => other === id || isOpen(world, id, other)));
  return sorted(ids.map((id) => ids.reduce(grow, [id])));
}

/** Reads the groups from a sentence. Null if it names none, or names them by a word such as "all followers". */
function toldGroups(text: string, ids: string[]) {
  const serversIn = (part = '') => idsIn(part).filter((id) => ids.includes(id));
  const sentence = text.split(/(?<=\.) /).findLast((part) => / (split|cut|put) /.test(part)) ?? '';
  const others = (named: string[]) => ids.filter((id) => !named.includes(id));
  if (sentence.includes('every server off')) return ids.map((id) => [id]);
  if (sentence.includes('on one side')) return [ids];
  if (sentence.includes('off from the other servers')) return [serversIn(sentence), others(serversIn(sentence))];
  const [, sides, alone] =
    /leaving (.*) together, and (.*) alone/.exec(sentence) ??
    /into (.*?)(?:, leaving (.*) alone)?\.$/.exec(sentence) ??
    [];
  if (!sides || /\ball /.test(sides)) return null;
  const groups = sides
    .split(' | ')
    .map((side) => [...new Set([...serversIn(side), ...(side.includes('the rest') ? others(serversIn(sides)) : [])])]);
  return [...groups.filter((group) => group.length > 0), ...serversIn(alone).map((id) => [id])];
}

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 900 })) {
  it(`the groups in the story are those of the real links (${runs.numRuns} scripts)`, suite, async () => {
    let checked = 0;
    const isTrue = fc.property(fc.integer({ min: 3, max: 5 }).chain(scripts), (script) => {
      for (const { event, before, after, text } of playEach(script)) {
        if (!text) continue;
        const ids = serverIds(after);
        const { type } = event.command;
        const groups = toldGroups(text, ids);
        if (groups) expect(sorted(groups), text).toEqual(realGroups(after));
        checked += Number(groups !== null);
        if (type === 'partition') expect(groups !== null || /\ball /.test(text), text).toBe(true);
        if (type === 'cut' && realGroups(after).length > realGroups(before).length + 1)
          expect(groups, text).not.toBeNull();
        const back = ids.filter((a) => ids.some((b) => a !== b && isCut(before, a, b) && !isCut(after, a, b)));
        const told = idsIn(/That (reconnected|restored) .*/.exec(text)?.[0]).filter((id) => ids.includes(id));
        if (type === 'partition' && back.length > 0 && !text.endsWith(' others.'))
          expect(sorted([[...new Set(told)]]), text).toEqual(sorted([back]));
        const [, still, peers] = /\. (.*) w\w+ still cut off from (.*)/.exec(text) ?? [];
        for (const id of idsIn(still))
          expect(
            idsIn(peers).filter((peer) => isOpen(after, id, peer)),
            text,
          ).toEqual([]);
      }
    });
    await fc.assert(isTrue, runs);
    expect(checked).toBeGreaterThan(runs.numRuns / 2);
  });

  it(`a settled command, printed and read again, leaves the same links (${runs.numRuns} scripts)`, suite, async () => {
    const rules = (world: World) =>
      world.nodes.map((a) => world.nodes.map((b) => a !== b && linkRule(world, a.id, b.id).cut));
    const isSame = fc.property(fc.integer({ min: 2, max: 6 }).chain(scripts), (script) => {
      for (const { event, before, after } of playEach(script)) {
        const line = printCommand(settledCommand(event.command, before, event.at));
        const parsed = parseCommand(line, before.setup);
        if (!parsed.ok) throw new Error(`"${line}" doesn't parse.`);
        // At another time, a random selector would draw other servers.
        expect(rules(performCommand(before, parsed.command, event.at + 1, 0).world), line).toEqual(rules(after));
      }
    });
    await fc.assert(isSame, runs);
  });
}

it('keeps the sentences about the real links short with 25 servers', async () => {
  const texts = (await fc.sample(scripts(25), { seed: 1, numRuns: 20 })).flatMap(playEach).map(({ text = '' }) => text);
  const added = texts.flatMap((text) => text.split(/(?<=\.) /)).filter((text) => /leaving|^That |still/.test(text));
  expect(added.length).toBeGreaterThan(10);
  expect(added.filter((text) => text.length > 135)).toEqual([]);
});
