// A step's card tells the point of the step, and the picture marks the same processes.
import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../../../scripts/suites.ts';
import { randomFaultScenario } from '../../../../cli/randomRuns/faultScenario.ts';
import { PRESETS } from '../../../../content/presets/presets.ts';
import type { Event } from '../../../../model/event.ts';
import { eventLine } from '../../../../wording/line.ts';
import { ruleOfStep, toldEventsOfStep } from '../../../widgets/figure2/stepFacts.ts';
import { effectsAt } from '../../stage/effects/effects.ts';
import { findStepMarks } from '../../stage/step/stepMarks.ts';
import { buildStepCard } from './stepCard.ts';
import { stepHeadline } from './stepHeadline.ts';
import { presetStep, stepsOf } from './steps.fixture.ts';

const headlineText = (events: readonly Event[]) => Object.values(stepHeadline(events)).join(' ').trim();

it('tells what the server did with what it got, with the reason or a rule of its own', () => {
  const steps = [
    ['exactly-once', 98],
    ['high-term', 134],
    ['split-brain', 130],
    ['high-term', 282],
    ['kept-entries', 17],
    ['snapshot-catch-up', 139],
    ['removed-leader', 77],
  ] as const;
  const told = steps.map(([id, step]) => presetStep(id, step).events);
  expect(told.map((events) => `${headlineText(events)} [${ruleOfStep(events)?.line.id ?? ''}]`)).toMatchInlineSnapshot(`
    [
      "n1 commits entry 4, confirmed by 2 of 3. n1 skips entry 4 (append cart ,jam): request 2 of c1 has already run. [commit]",
      "n3 gets 2 new entries from n1. n3 commits entries 2 and 3, because the leader has committed that far. [append]",
      "n1 steps down as leader, because n3 has reached term 2. n1 deletes entry 3: it is from term 1, but the leader’s is from term 2. [delete-conflict]",
      "n2 wouldn’t vote for n3 in term 7. It heard from n1, the leader of term 6, a short time ago. []",
      "n1 adds append diary "Call me Ishmael. Some yea… to its log as entry 2 (term 1). [propose]",
      "n3 needs entry 3, but n1’s log begins at entry 10. []",
      "n1 steps down as leader of term 1, because it’s no longer a member. []",
    ]
  `);
});

it.each(['"A. B? C"', 'done.', '好。再见', '"Stop! \\"Now. Go"'])('doesn’t end a sentence in the value %s', (value) => {
  const steps = [...stepsOf(`raft 1\nnodes 1\nawait leader\ncall c1 put x ${value}\nawait answered\nend`, 40)];
  const proposal = steps.flatMap(({ events }) => events).findLast(({ type }) => type === 'EntryProposed');
  expect(headlineText([proposal!])).toMatch(/^n1 adds put x .* entry 2[^.]*\.$/);
});

it.each([
  [109, null, [{ from: 'n5', to: 'n1', endsEarly: true }]],
  [145, 'n3', [{ from: 'n1', to: 'n3', endsEarly: false }]],
  [146, null, [{ from: 'n1', to: 'n4', endsEarly: true }]],
  [147, null, [{ from: 'n1', to: 'n5', endsEarly: false }]],
  [148, 'n1', [{ from: 'n2', to: 'n1', endsEarly: false }]],
])('marks step %i of Figure 8', (step, actor, paths) => {
  const { events, world } = presetStep('figure-8', step);
  expect(findStepMarks(events, world)).toEqual({ step, actor, paths });
});

it('puts "Why?" after the sentence of the event that it explains', () => {
  expect(stepHeadline(presetStep('exactly-once', 98).events)).toEqual({
    beforeWhy: 'n1 commits entry 4, confirmed by 2 of 3.',
    afterWhy: expect.stringMatching(/^n1 skips entry 4/),
  });
  expect(stepHeadline(presetStep('high-term', 134).events)).toMatchObject({ afterWhy: '' });
});

it.each([
  ['a new snapshot', 'snapshot-catch-up', 130, /^n1 adds put city Oslo .* n1 takes a snapshot up to entry \d+/],
  ['a refusal after stepping down', 'change-too-early', 181, /^n2 steps down .* n2 rejects AppendEntries/],
])('tells %s', (_, preset, step, text) => {
  expect(headlineText(presetStep(preset, step).events)).toMatch(text);
});

it('tells the command that did something, and not the ignored one beside it', LONG, () => {
  const { events } = presetStep('storm', 2997);
  expect(events.map(({ type }) => type)).toContain('CommandIgnored');
  expect(headlineText(events)).not.toContain('Nothing happened');
});

it('leaves a wrong decision alone', () => {
  const { events } = presetStep('answer-before-disk', 70);
  expect(events.some((event) => event.type === 'AppendAccepted' && event.added > 0)).toBe(true);
  expect(toldEventsOfStep(events)).toEqual([events.find(({ wrong }) => wrong)]);
});

it('draws no band for the waiting messages that a crash loses', () => {
  const text = 'raft 1\nnodes 3 network labrpc\ntimeout n1\nawait applied 1 on 3\npause n2\nwait 200\ncrash n2';
  const { events, world } = [...stepsOf(text, 60)].find((step) =>
    step.events.some(({ type }) => type === 'NodeCrashed'),
  )!;
  expect(events.map(({ type }) => type)).toContain('MessageLost');
  expect(findStepMarks(events, world)).toMatchObject({ actor: 'n2', paths: [] });
});

it('lets the band of a random loss reach its burst, at the receiver', () => {
  const { events, world } = presetStep('lossy-network', 10);
  expect(findStepMarks(events, world)?.paths).toEqual([{ from: 'n2', to: 'n4', endsEarly: false }]);
  expect(effectsAt(events, world.now, 1, world)).toMatchObject([{ kind: 'lost', isAtCut: false }]);
});

it('quotes no rule about clients for an entry that a leader adds by itself', () => {
  const { events } = presetStep('join-and-leave', 809);
  expect([headlineText(events), ruleOfStep(events)]).toEqual([expect.stringContaining('shard 2'), null]);
});

/** What a card must say to quote each rule. */
const WORDS_OF_RULE: Record<string, RegExp> = {
  'adopt-term': /term/,
  append: /new entr/,
  'delete-conflict': /deletes/,
  vote: /votes for/,
  commit: /commits/,
  'follow-commit': /commits/,
  heartbeat: /heartbeat/,
  confirmed: /confirm|has|match/,
  persist: /disk/,
  send: /entr/,
};

/** Returns what is wrong in a run, and notes its skips, deletions and votes in `seen`. */
function problemsIn(steps: ReturnType<typeof stepsOf>, seen: Set<string>) {
  const problems: string[] = [];
  for (const step of steps) {
    const { events, world } = step;
    const card = buildStepCard(step, null);
    const marks = findStepMarks(events, world);
    const headline = headlineText(events);
    const fail = (what: string) => problems.push(`${what}: ${headline} ${events.map(eventLine).join(' | ')}`);
    const shown = [...card.got, ...card.held, ...(card.actor ? [] : card.lost)];
    const senders = (messages: readonly { from: string }[]) =>
      [...new Set(messages.map(({ from }) => from))].sort().join();
    if ((marks?.actor ?? null) !== card.actor) fail('another actor');
    if (senders(marks?.paths ?? []) !== senders(shown)) fail('another sender');
    if (headline.includes('Nothing happened') && card.changed.length > 0) fail('a change');
    if (events.some(({ wrong }) => wrong)) continue;
    if (events.some(({ type }) => type === 'SnapshotTaken') && !headline.includes('takes a snapshot'))
      fail('no snapshot');
    if (events.some(({ type }) => type === 'AppendRefused') && !headline.includes(' rejects ')) fail('no refusal');
    const due = [
      events.some((event) => event.type === 'EntryApplied' && event.repeated) && ' skips ',
      events.some(({ type }) => type === 'EntriesTruncated') && ' deletes ',
      events.some(({ type }) => type === 'VoteGranted') && ' votes for ',
      events.some(({ type }) => type === 'VoteRefused') && ' doesn’t vote ',
    ].filter((words) => words !== false);
    for (const words of due) seen.add(words);
    if (due.length > 0 && !due.some((words) => headline.includes(words))) fail(`no${due[0]}`);
    if (WORDS_OF_RULE[ruleOfStep(events)?.line.id ?? '']?.test(headline) === false) fail('another event’s rule');
    if (world.director.ended) break;
  }
  return problems;
}

it('in every step of all presets, the marks agree with the card, which tells a skip, a deletion or a vote', {
  ...LONG,
  timeout: 120_000,
}, () => {
  const seen = new Set<string>();
  expect(PRESETS.flatMap(({ text }) => problemsIn(stepsOf(text, 20_000), seen))).toEqual([]);
  expect(seen.size).toBe(4);
});

const SEEDS = byBreadth({ sample: [1, 2], full: [1, 2, 3, 4, 5, 6] });

it.each(SEEDS)('so they do with random faults and commands (seed %i)', LONG, (seed) => {
  expect(problemsIn(stepsOf(randomFaultScenario(seed), 2500, seed), new Set())).toEqual([]);
});
