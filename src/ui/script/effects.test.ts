// Each line says what it did: the message that it hit, that it had no effect, or the guarantee that broke meanwhile.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG, propertySuites } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { scenarioResultJson, withoutEffectLines } from '../../cli/scenarios/scenarioReport.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { findPresetOrLesson, PRESETS } from '../../content/presets/presets.ts';
import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { linesWithoutEffect } from '../../engine/lines/linesWithoutEffect.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import type { Event } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import { scriptMessageKind } from '../../model/network/messageTraits.ts';
import { checked, LED, noteOf } from './checked.fixture.ts';
import type { FinishedCheck } from './checker.ts';
import { lineMarks, lineNotes, verdictOf } from './marks.ts';
import { visitOfLine } from './visits.ts';

const START = 'raft 1 / nodes 3 / await leader';
const markOf = (check: FinishedCheck, line: number, isClicked = false) =>
  lineMarks(check, isClicked ? visitOfLine(check, line) : undefined).find((mark) => mark.line === line)?.text;

it('a passing script says which message a fault hit, and which fault missed', () => {
  const check = checked(
    `${LED} / drop next AppendEntriesReply n2 > n1 / call c1 put x 1 / await answered / duplicate next AppendEntries n1 > n2 / wait 500 / expect n1.matchIndex for n2 = 2`,
  );
  expect(noteOf(check, 5)).toBe(
    'It hits n2→n1 at 0.118 s: a confirmation of everything up to entry 1 (sent in term 1).',
  );
  expect(markOf(check, 8)).toBe('no effect 0.206');
  expect(verdictOf(check)).toEqual({ tone: 'warning', line: 8, text: '3 checks pass · 1 line had no effect' });
  const outcome = runHeadless(check.scenario, { until: null });
  expect(scenarioResultJson('', outcome)).toMatchObject({ ok: true, linesWithoutEffect: [8] });
  expect(withoutEffectLines(outcome)).toEqual(['  1 line had no effect: line 8']);
});

it('a click on a line that waited for its message goes to the hit', () => {
  const check = checked(`${LED} / drop next AppendEntries n1 > n2 / wait 500 / call c1 put x 1`);
  const { step, at } = visitOfLine(check, 5);
  expect(at).toBeGreaterThan(618);
  let last: readonly Event[] = [];
  runTrial(check.scenario, { until: { step }, onEvents: (events) => (last = events) });
  expect(last).toContainEqual(expect.objectContaining({ type: 'MessageLost', reason: 'dropped', at }));
  expect(markOf(check, 5, true)).toBe(`0.${at}`);
});

it.each([
  [
    `${START} / crash all, c1 / restart servers / call c1 put x 1 / await answered`,
    '2 checks pass · 1 line had no effect',
  ],
  [`${START} / drop next InstallSnapshot n1 > n2; expect leader`, '2 checks pass · 1 line had no effect'],
  [
    `${START} / by hand / @5 resume n1 / @6 drop next InstallSnapshot n1 > n2`,
    '1 check passes · 2 lines had no effect',
  ],
  [`${START} / repeat 2 { crash n1 }`, '1 check passes'],
  [`${START} / resume n1 / expect now < 1`, 'Line 5 fails · 1 line had no effect'],
])('the verdict of %s', (lines, text) => expect(verdictOf(checked(lines)).text).toBe(text));

it('a loop counts the rounds of each statement', () => {
  expect(markOf(checked(`${START} / repeat 2 { crash any follower }`), 4, true)).toMatch(/ 1\/2 /);
  expect(markOf(checked(`${START} / repeat 2 { crash n1; restart n1 }`), 4, true)).toMatch(/^1\/2 /);
  const once = checked(`${LED} / repeat 3 { drop next AppendEntries n1 > n2 } / call c1 put x 1 / wait 35 / end`);
  expect(markOf(once, 5)).toMatch(/^no effect ×2 of 3/);
});

it('the line during which a guarantee broke says so', () => {
  const { text } = findPresetOrLesson('two-leaders')!;
  const check = checked(text);
  const [violation] = check.run.trial.violations;
  const { line } = check.run.visits.find(({ step }) => step >= violation!.step)!;
  expect(lineNotes(check).find((note) => note.text.includes('Broken'))?.line).toBe(line);
  expect(noteOf(check, line)).toContain(`Broken during this line, at ${(violation!.at / 1000).toFixed(3)} s`);
});

it.each([
  [
    'partition n1 c1 | n2 n3',
    'c1 can exchange messages only with n1. n1 couldn’t commit “put x 1”: it could reach no other voter.',
  ],
  ['link c1 > servers loss 100%', '“put x 1” waited, because c1 was cut off from n1.'],
  ['link n2, n3 > n1 loss 100%', 'The leader n1 can’t exchange messages with a majority.'],
])('after %s, a failed check says why the client waits', (fault, reason) => {
  expect(noteOf(checked(`${LED} / ${fault} / call c1 put x 1 / wait 1s / expect answered`), 8)).toContain(reason);
});

const STALE_VOTE =
  'raft 1 / nodes 3 / bug stale-votes / cut n1 > n3 / delay next RequestVoteReply n2 > n1 100ms / timeout n1 / await n2.votedFor = n1 / cut n2 > n1 / timeout n2 / await leader = n2 / timeout n1 / wait 200ms / expect no violation';

it('the advice about a swallowed vote leads to two leaders with the bug, and to a pass without it', () => {
  const check = checked(STALE_VOTE);
  expect(verdictOf(check)).toEqual({
    tone: 'warning',
    line: 5,
    text: '3 checks pass · the message of line 5 never arrived',
  });
  expect(visitOfLine(check, 5).at).toBe(140);
  const [, first, second, above] = /add “(.*)” and then “(.*)” above line (\d+)/.exec(noteOf(check, 5)!)!;
  const advised = check.text
    .split('\n')
    .toSpliced(Number(above) - 1, 0, first!, second!)
    .join('\n');
  expect(verdictOf(checked(advised)).text).toBe('Broken: Election Safety');
  expect(verdictOf(checked(advised.replace('bug stale-votes', '')))).toEqual({ tone: 'passed', text: '3 checks pass' });
});

it.each([
  [
    'delay next TimeoutNow n1 > n2 500ms / transfer n2 / await leader = n2',
    'overtaken',
    'Another TimeoutNow arrives first',
  ],
  ['repeat 3 { delay next heartbeat n1 > n2 100ms } / wait 1s', 'overtaken', 'this same message 3 times'],
  [
    'repeat 5 { drop next RequestVote n2 > n3 } / timeout n2 / await leader = n2',
    undefined,
    /^It hits .* In 4 of 5 tries/,
  ],
  ['drop next RequestVote n2 > n3 / timeout n2', 'after-checks', 'after the last check'],
  [
    'drop next RequestVote n2 > n3 / link n2 > n3 loss 100% / timeout n2 / await leader = n2',
    'lost-anyway',
    'loses every message',
  ],
  ['drop next RequestVote n2 > n3 / crash n3 / timeout n2 / await leader = n2', 'lost-anyway', 'n3 isn’t running'],
  ['drop next RequestVote n2 > n3 / cut n2 > n3 / timeout n2 / await leader = n2', 'lost-anyway', 'the link is cut'],
  [
    'drop next RequestVote n2 > n3 / cut n2 > n3 / timeout n2 / wait 5 / heal / await leader = n2',
    undefined,
    /^It hits (?!.*anyway)/,
  ],
  [
    'duplicate next RequestVote n2 > n3 / pause n3 / timeout n2 / await leader = n2',
    'never-arrived',
    'add “resume n3”',
  ],
  ['delay next RequestVote n2 > n3 5s / timeout n2', 'never-arrived', 'before the run ends'],
])('the fate in %s', (lines, miss, note) => {
  const check = checked(`${LED} / ${lines}`);
  expect(noteOf(check, 5)).toMatch(note);
  expect(runHeadless(check.scenario, { until: null }).missedFaults).toEqual(miss ? [{ line: 5, miss }] : []);
});

it.each([
  ['partition n3 | rest', 'connect n3'],
  ['disconnect n3', 'mend n1 <> n3'],
  ['cut n1 > n3', 'mend n3 > n1'],
  ['link n1 > n3 loss 100%', 'heal'],
  ['link n1 <> n3 loss 100%', 'heal'],
  ['link all <> all loss 100%', 'heal'],
  ['crash n3', 'connect n3'],
])('after %s, %s names the command that repairs it', (fault, repair) => {
  const script = (line: string) =>
    checked(`${LED} / ${fault} / ${line} / call c1 put x 1 / await value x=1 on n3 within 140`);
  const check = script(repair);
  expect(markOf(check, 6)).toMatch(/^no effect/);
  expect(verdictOf(check).text).toBe('Line 8 fails · 1 line had no effect');
  const needed = /“(.*)”/.exec(noteOf(check, 6)!)![1]!;
  expect(
    verdictOf(checked(`${LED} / ${fault} / ${repair} / ${needed} / call c1 put x 1 / await value x=1 on n3`)).tone,
  ).toBe('passed');
});

it('no preset or lesson has a fault that missed, or a repair of the wrong kind', LONG, () => {
  const warned = [...PRESETS, ...LESSONS].flatMap(({ id, text }) => {
    if (!/\b(next|heal|mend|connect)\b/.test(text)) return [];
    const { missedFaults, idleRepairs } = runHeadless(builtInScenario(text), { until: null });
    return [...missedFaults, ...idleRepairs].map((warning) => ({ id, warning }));
  });
  expect(warned).toEqual([]);
});

const nextLine = fc
  .tuple(
    fc.constantFrom('drop', 'delay', 'duplicate'),
    fc.constantFrom('AppendEntries', 'AppendEntriesReply', 'RequestVote', 'heartbeat'),
    fc.constantFrom('n1 > n2', 'n2 > n1', 'n3 > n2'),
  )
  .map(([verb, kind, link]) => `${verb} next ${kind} ${link}${verb === 'delay' ? ' 80' : ''}`);
const otherLine = fc.constantFrom(
  'call c1 put x 1',
  'crash n2',
  'resume n2',
  'restart down',
  'timeout n3',
  'wait 70',
  'cut n1 > n2',
);
const EVENT_OF = { drop: 'MessageLost', delay: 'MessageDelayed', duplicate: 'MessageDuplicated' };

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 500 }))
  it('on random scripts, a line without effect can be removed, and a named message was really hit', suite, async () => {
    const seen = { hits: 0, misses: 0 };
    const property = fc.property(
      fc.nat(999),
      fc.array(fc.oneof(nextLine, otherLine), { minLength: 3 }),
      (seed, body) => {
        const lines = [`raft 1; nodes 3; seed ${seed}; timeout n1; await leader`, ...body, 'wait 200', 'end'];
        const check = checked(lines.join('\n'));
        const events: Event[] = [];
        const trial = runTrial(check.scenario, { until: null, onEvents: (more) => events.push(...more) });
        const marked = lineMarks(check).flatMap(({ line, text }) => (text.startsWith('no effect') ? line : []));
        expect(marked).toEqual(linesWithoutEffect(check.scenario, trial.commandsWithoutEffect));
        const without = builtInScenario(lines.filter((_, i) => !marked.includes(i + 1)).join('\n'));
        expect(stateFingerprint(runTrial(without, { until: null }).world)).toBe(stateFingerprint(trial.world));

        const faults = events.flatMap((event) =>
          'envelope' in event &&
          (event.type === 'MessageLost' ? event.reason === 'dropped' : Object.values(EVENT_OF).includes(event.type))
            ? `${event.type} ${messageId(event.envelope)} ${event.step}`
            : [],
        );
        const named = check.run.lines.flatMap(({ line, hits }) => {
          const [verb, word, kind, from, , to] = lines[line - 1]!.split(' ');
          if (word !== 'next') return [];
          expect(marked.includes(line)).toBe(!hits);
          seen[hits ? 'hits' : 'misses']++;
          if (!hits) return [];
          const { envelope, step, fate } = hits.first;
          const stepOf = (type: string) =>
            events.find(
              (event) =>
                event.type === type &&
                'envelope' in event &&
                messageId(event.envelope) === messageId(envelope) &&
                event.envelope.seq === envelope.seq,
            )?.step;
          expect([fate.arrived?.step, fate.lost?.step]).toEqual([stepOf('MessageDelivered'), stepOf('MessageLost')]);
          if (fate.resend) {
            const { from, to, message } = envelope;
            const resent = { type: 'MessageDelivered', envelope: { from, to, message: { type: message.type } } };
            expect(events.find((event) => event.step === fate.resend?.step)).toMatchObject(resent);
            expect(fate.resend.step).toBeLessThan((fate.arrived ?? fate.lost)?.step ?? Infinity);
          }
          expect([scriptMessageKind(envelope.message), envelope.from, envelope.to]).toEqual([kind, from, to]);
          return `${EVENT_OF[verb as keyof typeof EVENT_OF]} ${messageId(envelope)} ${step}`;
        });
        expect(named.sort()).toEqual(faults.sort());
      },
    );
    await fc.assert(property, runs);
    expect(Math.min(seen.hits, seen.misses)).toBeGreaterThan(10);
  });
