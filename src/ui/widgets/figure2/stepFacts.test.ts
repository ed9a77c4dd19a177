import { expect, it } from 'vitest';
import { bugScenario } from '../../../content/bugs/bugScripts.ts';
import { MARKING_STEPPER, simulatedSource } from '../../../engine/timeline/source.ts';
import { createTimeline, stepCursor } from '../../../engine/timeline/timeline.ts';
import type { Event } from '../../../model/event.ts';
import { read } from '../../session/page.fixture.ts';
import { buildStepCard } from '../../views/inspector/step/stepCard.ts';
import { mainEventOfStep, ruleOfStep } from './stepFacts.ts';

/** What the panel shows of the first step that has such an event. */
function shown(script: string, isWanted: (event: Event) => boolean) {
  const text = script.startsWith('raft') ? script : `raft 1\nnodes 3  latency 10\n${script}\n`;
  const timeline = createTimeline(simulatedSource(read(text), MARKING_STEPPER));
  for (let step = 0; step < 200; step++) {
    const before = timeline.place.world;
    const events = stepCursor(timeline);
    if (!events.some(isWanted)) continue;
    const rule = ruleOfStep(events);
    return {
      main: mainEventOfStep(events)?.type,
      actor: buildStepCard({ before, world: timeline.place.world, events }, null).actor,
      rule: rule && (rule.isBroken ? `not ${rule.line.id}` : rule.line.id),
    };
  }
  throw new Error('No such step');
}

it.each([
  ['BecameCandidate', 'n1', 'time-out'],
  ['VoteGranted', 'n2', 'vote'],
  ['BecameLeader', 'n1', 'win'],
  ['AppendAccepted', 'n2', 'append'],
  ['CommitAdvanced', 'n1', 'commit'],
  ['TimerFired', 'n1', 'heartbeat'],
])('names a step after %s, with its server and its rule', (main, server, rule) => {
  expect(shown('timeout n1', ({ type }) => type === main)).toEqual({ main, actor: server, rule });
});

it.each([
  ['half-quorum', 'BecameLeader', 'not win'],
  ['stale-votes', 'VoteCounted', 'not win'],
  ['vote-twice', 'VoteGranted', 'not refuse-vote'],
  ['vote-not-durable', 'NodeRestarted', 'not persist'],
  ['ack-before-fsync', 'MessageSent', 'not persist'],
  ['ignore-fsync-error', 'WriteFailed', 'not persist'],
  ['half-commits', 'CommitAdvanced', 'not commit'],
  // These bugs do all that Figure 2 asks for.
  ['one-step-back', 'NextBackedUp', null],
  ['no-dedup', 'EntryApplied', null],
  ['direct-change', 'EntryProposed', null],
  ['answers-each-refusal', 'MessageSent', null],
] as const)('the wrong step of %s is %s, and its rule is %s', (bug, main, rule) => {
  const text = bugScenario(bug, { title: 'A bug', right: 'None.' });
  expect(shown(text, ({ wrong }) => wrong !== undefined)).toMatchObject({ main, rule });
});

it('shows only the server that acts when a guarantee breaks', () => {
  const isTwoLeaders = (event: Event) => event.type === 'InvariantViolated' && event.violation.nodes.length > 1;
  expect(shown('bug vote-twice on n3\ntimeout n1 n2', isTwoLeaders).actor).toBe('n1');
});
