// Watches a trial, and applies `remarkRules.ts` to the lines that run.
import type { Event } from '../../model/event.ts';
import { nextStatement } from '../../model/scenario/director.ts';
import type { LineRemark, Remark } from '../../model/scenario/lineRemark.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { type CommandOrigin, findOrigin } from './commandEffects.ts';
import { createLineFinder } from './linesWithoutEffect.ts';
import { judgeCommand, judgeLet } from './remarkRules.ts';

interface RemarkWatcher {
  /** `done` is the number of user commands up to `after`. */
  onStep(events: readonly Event[], before: World, after: World, done: number): void;
  /** Has at most one remark for each line, in the order of the text. */
  results(): LineRemark[];
}

/**
 * These say that a line did nothing useful. As with "no effect", that must hold in every round of a loop. They don't
 * apply below `by hand`, because the keys that restart or cut off the leader write such lines.
 */
const IDLE_CODES: readonly Remark['code'][] = ['no-cut', 'missed-repair', 'no-leader-stored'];

export function watchLineRemarks(scenario: Scenario): RemarkWatcher {
  const remarks = new Map<CommandOrigin, Remark>();
  const hasWorked = new Set<CommandOrigin>();

  function add(origin: CommandOrigin, remark: Remark | null): void {
    if (!remark) hasWorked.add(origin);
    else if (!remarks.has(origin)) remarks.set(origin, remark);
  }

  const isDue = (origin: CommandOrigin, { code }: Remark): boolean =>
    !IDLE_CODES.includes(code) || (typeof origin !== 'number' && !hasWorked.has(origin));

  return {
    onStep(events, before, after, done) {
      const hasStored = after.director.names !== before.director.names;
      const statement = hasStored ? nextStatement(before.director, scenario.script) : undefined;
      if (statement?.action.do === 'let') add(statement, judgeLet(statement.action, after));
      for (const event of events) {
        if (event.type !== 'CommandPerformed' && event.type !== 'CommandIgnored') continue;
        const origin = findOrigin(scenario, event.line, before, done - 1);
        if (origin === undefined) continue;
        const { command } = typeof origin !== 'number' && origin.action.do === 'command' ? origin.action : event;
        add(origin, judgeCommand(command, event, before, after));
      }
    },
    results() {
      const findLine = createLineFinder(scenario);
      const byLine = new Map<number, LineRemark>();
      for (const [origin, remark] of remarks) {
        const line = isDue(origin, remark) ? findLine(origin) : undefined;
        if (line !== undefined && !byLine.has(line)) byLine.set(line, { line, remark });
      }
      return [...byLine.values()].sort((a, b) => a.line - b.line);
    },
  };
}
