// Finds the moments of a clip in a run. This doesn't affect the shown run.
import type { Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { ClipCues, ClipFrame, Cue, FoundClip } from '../../model/scenario/clip.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { readCondition } from '../../scenario/conditions.ts';
import { createReader, ParseError, peek, type Reader, setupCounts, unexpectedToken } from '../../scenario/reader.ts';
import { readFocus } from '../../scenario/stops.ts';
import { milestonesOf } from '../timeline/milestones.ts';
import { MARKING_STEPPER } from '../timeline/source.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { focusIn } from '../world/stops.ts';
import { runTrial } from './trial.ts';

/** Throws if a cue names no moment. Clips ship with the page, so that is a bug of ours. */
export function findClip(scenario: Scenario, cues: ClipCues, data?: JobData): FoundClip {
  const worlds: World[] = [runTrial(scenario, { until: { step: 0 }, data }).world];
  const events: Event[] = [];
  const onEvents = (more: readonly Event[], world: World): void => {
    events.push(...more);
    worlds.push(world);
  };
  runTrial(scenario, { until: null, data, onEvents, stepper: MARKING_STEPPER });
  const from = frameAtCue(worlds, cues.from, frameOf(worlds[0] as World));
  let frame = from;
  const stops = cues.stops.map(({ at, about }) => {
    frame = frameAtCue(worlds, at, frame);
    const { world } = frame;
    return { ...frame, about: about ? focusIn(selectorScopeOf(world), readPart(about, world, readFocus)) : null };
  });
  const past = events.filter(({ step }) => step <= frame.step);
  return {
    from,
    stops,
    worlds: worlds.slice(from.step, frame.step + 1),
    events: past,
    milestones: milestonesOf(past, frame.world.processes),
  };
}

const frameOf = (world: World, at: Tick = world.now): ClipFrame => ({ world, step: world.step, at });

function frameAtCue(worlds: readonly World[], cue: Cue, previous: ClipFrame): ClipFrame {
  const endsAt = worlds.at(-1)?.now ?? 0;
  const missing = (): Error =>
    new Error(`The cue ${JSON.stringify(cue)} names no moment from ${previous.at} ms to the end at ${endsAt} ms.`);
  function frameAtTime(at: Tick): ClipFrame {
    const world = worlds.findLast(({ now }) => now <= at);
    if (!world || at < previous.at || at > endsAt) throw missing();
    return frameOf(world, at);
  }
  if (typeof cue === 'number') return frameAtTime(cue);
  const named = typeof cue === 'string' ? { when: cue, plus: 0 } : cue;
  const fits = matcher(named, previous.world);
  const world = worlds.find((one) => one.step >= previous.step && fits(one));
  if (!world) throw missing();
  const at = Math.max(world.now, previous.at);
  return named.plus ? frameAtTime(at + named.plus) : frameOf(world, at);
}

function matcher(cue: Extract<Cue, object>, start: World): (world: World) => boolean {
  if ('caption' in cue) return ({ director }) => director.caption?.includes(cue.caption) === true;
  const condition = readPart(cue.when, start, readCondition);
  return (world) => evaluateCondition(world, condition).holds;
}

/** `readAlone` would make a link to a question wait for the whole parser. */
function readPart<T>(text: string, { setup }: World, read: (reader: Reader) => T): T {
  const reader: Reader = { ...createReader(text, setupCounts(setup), []), names: null };
  try {
    const part = read(reader);
    if (peek(reader).kind !== 'end') throw unexpectedToken(reader, 'end-of-text');
    return part;
  } catch (problem) {
    throw problem instanceof ParseError
      ? new Error(`“${text}” can’t be read: ${JSON.stringify(problem.error)}`)
      : problem;
  }
}
