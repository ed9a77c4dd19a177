// For tests and for authors: what is wrong with the clip of an answer.
import { findClip } from '../../engine/trials/findClip.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { evaluateCondition } from '../../engine/world/conditions.ts';
import type { ClipFrame } from '../../model/scenario/clip.ts';
import type { ShownPart } from '../../model/scenario/shownPart.ts';
import { nodeOf, serversOf, type World } from '../../model/world.ts';
import { parseCondition } from '../../scenario/parse.ts';
import { withoutStops } from '../../scenario/withoutStops.ts';
import { t } from '../../translations/translate.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { conditionMismatchLine } from '../../wording/problemLine.ts';
import { syntaxErrorText } from '../../wording/scenario/errors.ts';
import { loadJobBook } from '../books/books.ts';
import { builtInScenario } from '../builtInScenario.ts';
import type { Clip, ClipStop } from './question.ts';
import { scenarioOfClip, scenarioOfRun } from './runs.ts';

const PARTS_THAT_DRAW: Readonly<Record<World['nodes'][number]['kind'], readonly ShownPart[]>> = {
  server: ['servers', 'logs', 'roles'],
  clerk: ['clients', 'history'],
  worker: ['servers'],
  coordinator: ['servers'],
  store: ['servers'],
};

/** Three lines on a phone. */
const MAX_LINE_CHARS = 120;

/** The worlds at the captions of a run without faults. */
const HEALTHY_WORLDS: World[] = [];
runTrial(scenarioOfRun({ scenario: 'first-election' }, BUG_TEXTS), {
  until: null,
  onEvents: (events, world) => events.some(({ type }) => type === 'NoteShown') && HEALTHY_WORLDS.push(world),
});

function falseFacts({ facts }: ClipStop, world: World): string[] {
  return facts.flatMap((fact) => {
    const read = parseCondition(fact, world.setup);
    if (!read.ok) return `${fact}: ${syntaxErrorText(read.error)}`;
    const result = evaluateCondition(world, read.condition);
    return result.holds ? [] : `${fact}: ${conditionMismatchLine(result.mismatch)} (${world.now} ms)`;
  });
}

function stopProblems(stop: ClipStop, { world }: ClipFrame): string[] {
  const line = t(stop.line);
  const problems = falseFacts(stop, world);
  if (line.length > MAX_LINE_CHARS) problems.push(`“${line}” has more than ${MAX_LINE_CHARS} characters.`);
  for (const id of line.match(/\b[nscw]\d+\b/g) ?? []) {
    const node = nodeOf(world, id);
    if (!node || !PARTS_THAT_DRAW[node.kind].some((part) => stop.show.includes(part)))
      problems.push(`The picture doesn’t show ${id}.`);
  }
  if (stop.show.includes('logs') && serversOf(world).every(({ raft: { log } }) => log.base + log.entries.size === 0))
    problems.push('The logs are empty. Show the servers.');
  return problems;
}

export async function clipProblems(clip: Clip): Promise<string[]> {
  const scenario = scenarioOfClip(clip, BUG_TEXTS);
  const { from, stops } = findClip(scenario, clip, await loadJobBook(scenario.setup));
  const result = stops.at(-1) as ClipFrame;
  const problems = clip.stops.flatMap((stop, i) => stopProblems(stop, stops[i] as ClipFrame));
  if (result.at === from.at) problems.push('Nothing plays. Open the clip earlier, at the cause.');
  if ('text' in clip.run)
    problems.push(...result.world.director.failures.map(({ line }) => `Line ${line} of the scenario fails.`));
  const holdsAnyway = (stop: ClipStop): boolean => HEALTHY_WORLDS.some((world) => falseFacts(stop, world).length === 0);
  if (!clip.isHealthy && clip.stops.every(holdsAnyway))
    problems.push('The facts also hold in a run without faults. State what the fault changed, or set isHealthy.');
  return problems;
}

/** The lines that crash or pause a process, or disturb the network. The first group is the line's time. */
const FAULT_LINES = /^( *(?:[@+]\S+ +)?)(?:crash|restart|wipe|pause|partition|cut|disconnect|drop)\b.*/gm;

/** Whether all facts of a clip would be true in its own run without the faults. Null if the run has no fault. */
export async function holdsWithoutItsFaults(clip: Clip): Promise<boolean | null> {
  const { source = '', setup } = scenarioOfRun(clip.run, BUG_TEXTS);
  const text = source.replace(FAULT_LINES, '$1expect now >= 0');
  if (text === source) return null;
  const [scenario, book] = [withoutStops(builtInScenario(text)), await loadJobBook(setup)];
  try {
    const { stops } = findClip(scenario, clip, book);
    return clip.stops.every((stop, i) => falseFacts(stop, (stops[i] as ClipFrame).world).length === 0);
  } catch (error) {
    if (`${error}`.includes('names no moment')) return false;
    throw error;
  }
}
