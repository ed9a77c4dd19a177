// While a step is marked, the logs show the exchange of its message.
import { expect, it } from 'vitest';
import { LONG } from '../../../../scripts/suites.ts';
import { randomFaultScenario } from '../../../cli/randomRuns/faultScenario.ts';
import { PRESETS } from '../../../content/presets/presets.ts';
import { isEqual } from '../../../model/base/isEqual.ts';
import { toArray } from '../../../model/base/list.ts';
import type { Event } from '../../../model/event.ts';
import { messageId } from '../../../model/network/message.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { answerWord } from '../../figures/decisionTexts.ts';
import type { Selection } from '../../store/store.ts';
import { stepsOf } from '../inspector/step/steps.fixture.ts';
import { shownDecision } from './visiblePart.ts';

function* momentsOf(text: string, count: number, seed?: number) {
  let recent: Event[] = [];
  for (const step of stepsOf(text, count, seed)) {
    recent = [...recent, ...step.events].slice(-600);
    yield { ...step, recent };
    if (step.world.director.ended) return;
  }
}

const serverIn = (world: World, id: string) => serversOf(world).find((server) => server.id === id);

function logsAt(
  world: World,
  events: readonly Event[],
  id: string,
  isStepMarked = true,
  selection: Selection | null = null,
) {
  const servers = serversOf(world).filter(({ group }) => group === serverIn(world, id)?.group);
  const focus = { servers, named: [], selection, isRecording: false, onlyIndex: undefined, isStepMarked };
  return shownDecision(world, events, focus);
}

/** Judges by the worlds and the messages. Returns what is wrong, and notes the kinds of steps in `seen`. */
function problemsIn(moments: ReturnType<typeof momentsOf>, seen: Set<string>): string[] {
  const problems: string[] = [];
  for (const { before, world, events, recent } of moments) {
    const arrival = events.find((event) => event.type === 'MessageDelivered');
    if (arrival?.type !== 'MessageDelivered' || arrival.envelope.message.type !== 'AppendEntries') continue;
    const { envelope } = arrival;
    const [old, now] = [before, world].map((state) => serverIn(state, envelope.to)!.raft.log);
    const isStored = toArray(now!.entries).some(
      (entry) => !isEqual(entry, toArray(old!.entries)[entry.index - old!.base - 1]),
    );
    const isRefused = world.bus.some(
      (sent) =>
        sent.from === envelope.to &&
        sent.message.type === 'AppendEntriesReply' &&
        !sent.message.success &&
        !before.bus.some((earlier) => messageId(earlier) === messageId(sent)),
    );
    const kind = isStored ? 'Accepted' : isRefused ? 'Refused' : 'idle';
    seen.add(kind);
    const exchange = logsAt(world, recent, envelope.to)?.exchange;
    const isOwn = exchange && messageId(exchange.request) === messageId(envelope);
    const isRight = kind === 'idle' ? !exchange || isOwn : isOwn && answerWord(exchange)?.text.includes(kind);
    if (!isRight) problems.push(`step ${world.step}: ${messageId(envelope)} is ${kind}`);
  }
  return problems;
}

const FIGURE_7 = PRESETS.find(({ id }) => id === 'figure-7')!.text;

it('shows n7’s refusal at step 725 of Figure 7, unless a server is selected or the step isn’t marked', () => {
  const { world, recent } = [...momentsOf(FIGURE_7, 725)].at(-1)!;
  const receivers = [
    logsAt(world, recent, 'n1'),
    logsAt(world, recent, 'n1', false),
    logsAt(world, recent, 'n1', true, { kind: 'node', id: 'n3' }),
  ].map((decision) => decision?.exchange?.request.to);
  expect(receivers).toEqual(['n7', 'n2', 'n3']);
});

it('leaves the logs of a recording alone', () => {
  const { world, recent } = [...momentsOf(FIGURE_7, 725)].at(-1)!;
  const focus = { servers: serversOf(world), named: [], selection: null, isRecording: true, onlyIndex: undefined };
  expect(shownDecision(world, recent, { ...focus, isStepMarked: true })).toEqual(shownDecision(world, recent, focus));
});

it('has the verdict of the follower that stores or refuses entries, in all presets', LONG, () => {
  const seen = new Set<string>();
  const problems = PRESETS.flatMap(({ id, text }) =>
    problemsIn(momentsOf(text, 3000), seen).map((what) => `${id}, ${what}`),
  );
  expect(problems).toEqual([]);
  expect(seen.size).toBe(3);
});

it.each([1, 2, 3, 4])('and with random faults and commands (seed %i)', LONG, (seed) => {
  const seen = new Set<string>();
  expect(problemsIn(momentsOf(randomFaultScenario(seed), 2000, seed), seen)).toEqual([]);
  expect(seen).toContain('Accepted');
});

it('keeps the count of copies at the reply that commits an entry', () => {
  const text = 'raft 1\nnodes 5\ntimeout n1\nawait leader\ncall c1 put x 1\nawait answered\nend';
  const commits = [...momentsOf(text, 100)].filter(
    ({ before, world }) => serverIn(world, 'n1')!.raft.commitIndex > serverIn(before, 'n1')!.raft.commitIndex,
  );
  expect(commits.map(({ world, recent }) => logsAt(world, recent, 'n1')?.tally?.holders.length)).toEqual([3, 3]);
});
