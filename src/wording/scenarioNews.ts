// What the scenario does to a run, when no caption describes it: after the user has changed the run, or in a test. Otherwise things would
// seem to happen by themselves.

import type { Command } from '../model/command.ts';
import type { Tick } from '../model/ids.ts';
import type { Milestone } from '../model/timeline.ts';
import type { World } from '../model/world.ts';
import { listed, sentences } from './richText.ts';

/** How long something is mentioned, in virtual ms. What follows from a crash takes longer. */
const FRESH: Tick = 400;
const FRESH_CRASH: Tick = 3000;

/** `also` comes after a sentence about crashes or restarts. */
const CHANGES: Partial<Record<Command['type'], { readonly alone: string; readonly also: string }>> = {
  heal: { alone: 'It was the scenario that repaired the network.', also: 'It also repaired the network.' },
  partition: { alone: 'It was the scenario that split the network.', also: 'It also split the network.' },
  cut: { alone: 'It was the scenario that cut links.', also: 'It also cut links.' },
  disconnect: { alone: 'It was the scenario that cut links.', also: 'It also cut links.' },
  mend: { alone: 'It was the scenario that repaired links.', also: 'It also repaired links.' },
  connect: { alone: 'It was the scenario that repaired links.', also: 'It also repaired links.' },
  link: { alone: 'It was the scenario that changed links.', also: 'It also changed links.' },
  disk: { alone: 'It was the scenario that changed a disk.', also: 'It also changed a disk.' },
  clock: { alone: 'It was the scenario that changed a clock.', also: 'It also changed a clock.' },
};

/** `It was the scenario that crashed n3.` or ''. */
export function scenarioNews(world: World, milestones: readonly Milestone[], at: Tick): string {
  const { handStep, caption } = world.director;
  if (handStep === null && caption !== null) return '';
  const changedAt = handStep ?? 0;
  const since = milestones.filter(({ step, by }) => by !== 'world' && step > changedAt && step <= world.step);
  const isNews = (one?: Milestone) =>
    one?.by === 'script' && at <= one.at + (one.kind === 'crash' ? FRESH_CRASH : FRESH);
  const latest = world.nodes.map(({ id }) =>
    since.findLast(({ node, kind }) => node === id && (kind === 'crash' || kind === 'restart')),
  );
  const idsOf = (kind: 'crash' | 'restart') =>
    latest.flatMap((one) => (one?.kind === kind && isNews(one) ? `${one.node}` : []));
  const change = since.findLast(({ command }) => command && CHANGES[command.type]);
  const changed = isNews(change) && change?.command ? CHANGES[change.command.type] : undefined;
  const [crashed, restarted] = [listed(idsOf('crash')), listed(idsOf('restart'))];
  if (crashed && restarted)
    return sentences(`It was the scenario that crashed ${crashed}, and restarted ${restarted}.`, changed?.also);
  if (crashed) return sentences(`It was the scenario that crashed ${crashed}.`, changed?.also);
  if (restarted) return sentences(`It was the scenario that restarted ${restarted}.`, changed?.also);
  return changed?.alone ?? '';
}
