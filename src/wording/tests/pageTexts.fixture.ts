// For tests: all that the page says about a moment of a run, as plain text.
import type { Event } from '../../model/event.ts';
import { leaderOf, memberKindsOf, serversInGroup } from '../../model/raft/group.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { clerksOf, serversOf, type World } from '../../model/world.ts';
import { decisionAt } from '../../ui/figures/decision.ts';
import { decisionLines, plain } from '../../ui/figures/decisionTexts.ts';
import { serverStatusText } from '../../ui/views/inspector/statusText.ts';
import { ringVerdicts } from '../../ui/views/stage/verdicts/ringVerdicts.ts';
import { nextText } from '../../ui/views/timeline/nextText.ts';
import { worldCaption } from '../captions/caption.ts';
import { progressWarnings } from '../captions/progressWarnings.ts';
import { requestWaitText } from '../captions/waiting.ts';
import { describeEvent } from '../events/sentence.ts';
import { toPlainText } from '../text/richText.ts';

export interface Moment {
  readonly world: World;
  /** The recent events, up to those of the world's step. */
  readonly events: readonly Event[];
  /** The events of the next step. */
  readonly nextEvents: readonly Event[];
}

/** Each text begins with its place, such as `headline: ` or `ring: n1 `. */
export function pageTexts({ world, events, nextEvents: [next] }: Moment): string[] {
  const { title, detail } = worldCaption(world, world.now);
  const places = {
    headline: [`${title} ${detail}`],
    warning: progressWarnings(world),
    ring: ringVerdicts(world, events, false).map(
      ({ node, answer, reasons }) => `${node} ${[[answer], ...reasons].map(plain).join(', ')}`,
    ),
    logs: groupIds(world.processes).flatMap((group) => {
      const focus = { servers: serversInGroup(world, group), nodes: [], message: null, isRecording: false };
      const decision = decisionAt(world, events, focus);
      // The page shows whose count it is by its place.
      return decisionLines(decision).map((line) => line.replace(/^index \d+, /, `$&${decision.tally?.leader} sees `));
    }),
    event: events.filter(({ step }) => step === world.step).map((event) => toPlainText(describeEvent(event))),
    server: serversOf(world).map(
      (server) =>
        `${server.id} ${serverStatusText(server, [], world.step, memberKindsOf(world, server.group).get(server.id), leaderOf(world, server.group))}`,
    ),
    request: clerksOf(world).flatMap((clerk) => requestWaitText(world, clerk, world.now) ?? []),
    next: next ? [nextText(next).short] : [],
  };
  return Object.entries(places).flatMap(([place, texts]) => texts.map((text) => `${place}: ${text}`));
}
