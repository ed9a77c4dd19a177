// Finds out which commands of a scenario had an effect. A `next` command may wait for its message, so only the end of a run tells.

import type { EventRef, StepIndex } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import type { Command, MessageCommand } from '../../model/scenario/command.ts';
import { isInHistory, nextStatement } from '../../model/scenario/director.ts';
import type { MessageHit } from '../../model/scenario/messageHit.ts';
import type { Scenario, Statement } from '../../model/scenario/scenario.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import { statementsBelowEnd } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { type Faults, lastingFaults, listFaults } from './faults.ts';
import { watchMessageFates } from './messageFates.ts';
import { neededRepairs, type RepairScope, repairsNothing } from './repairs.ts';

/** A statement of the script, or the index of a command by hand. */
export type CommandOrigin = Statement | number;

/** A `next` command that was given in this step. `hit` is null if it has met no message. */
export interface NextCommand {
  readonly step: StepIndex;
  readonly origin: CommandOrigin;
  readonly hit: MessageHit | null;
}

/** A repair that changed nothing, although a fault remained. `needed` are the commands that would end it. */
export interface IdleRepair {
  readonly step: StepIndex;
  readonly origin: CommandOrigin;
  readonly needed: readonly Command[];
}

interface CommandEffects {
  /** `before` is the world before the step, and `done` the number of user commands up to that world. */
  onStep(events: readonly Event[], before: World, done: number, after: World): void;
  /** `world` is the latest one. */
  results(world: World): {
    /** The commands that have run, and have had no effect in any round, and all statements below an `end`. */
    readonly commandsWithoutEffect: CommandOrigin[];
    readonly refusals: ReadonlyMap<CommandOrigin, CommandRefusal>;
    readonly nextCommands: NextCommand[];
    readonly idleRepairs: IdleRepair[];
  };
}

export const isNextCommand = (command: Command): command is MessageCommand =>
  'message' in command && typeof command.message !== 'string';

/** Returns the origin of a command in the step after `before`. `done` is the number of user commands up to that world. */
export function findOrigin({ script }: Scenario, line: number, before: World, done: number): CommandOrigin | undefined {
  if (line === USER_LINE) return done;
  // The writer of a `logs` line hasn't written the commands that lead to it.
  return line > 0 && !isInHistory(before.director, script) ? nextStatement(before.director, script) : undefined;
}

/** A command with the world after it. `idleScope` is null unless it's a repair that changed nothing. */
interface PerformedCommand {
  readonly origin: CommandOrigin;
  readonly world: World;
  readonly idleScope: RepairScope | null;
}

/**
 * Works out what each idle repair of one ms has left undone. A fault counts only if it lasts from the repair to `end`,
 * because the next lines may end it, or begin a new one.
 */
function judgeRepairs(commands: readonly PerformedCommand[], end: World): IdleRepair[] {
  const repairs: IdleRepair[] = [];
  let faults: Faults | undefined;
  for (const { origin, world, idleScope } of commands.toReversed()) {
    faults = lastingFaults(listFaults(world), faults ?? listFaults(end));
    if (idleScope) repairs.push({ origin, step: world.step, needed: neededRepairs(idleScope, faults) });
  }
  return repairs.toReversed();
}

export function watchCommandEffects(scenario: Scenario): CommandEffects {
  const hadEffect = new Map<CommandOrigin, boolean>();
  const refusals = new Map<CommandOrigin, CommandRefusal>();
  /** The `next` commands that haven't met a message yet, by their events. */
  const waiting = new Map<string, { readonly origin: CommandOrigin; readonly verb: MessageHit['verb'] }>();
  const hits = new Map<StepIndex, { readonly origin: CommandOrigin; readonly hit: Omit<MessageHit, 'fate'> | null }>();
  const fates = watchMessageFates();
  /** The commands of this ms, from its first repair that changed nothing. They are judged when time moves on. */
  let unjudged: PerformedCommand[] = [];
  const judged: IdleRepair[] = [];
  const keyOf = ({ step, n }: EventRef): string => `${step}.${n}`;

  function onCommand(
    event: EventOf<'CommandPerformed' | 'CommandIgnored'>,
    origin: CommandOrigin,
    before: World,
    after: World,
  ): void {
    if (!hadEffect.has(origin)) hadEffect.set(origin, false);
    if (event.type === 'CommandIgnored') {
      if (!refusals.has(origin)) refusals.set(origin, event.refusal);
    } else if (isNextCommand(event.command)) {
      waiting.set(keyOf(event), { origin, verb: event.command.type });
      hits.set(event.step, { origin, hit: null });
    } else if (repairsNothing(event, before, after)) {
      unjudged.push({ origin, world: after, idleScope: { type: event.command.type, nodes: event.nodes } });
    } else {
      hadEffect.set(origin, true);
      if (unjudged.length > 0) unjudged.push({ origin, world: after, idleScope: null });
    }
  }

  function onMessage({ cause, envelope, step, at }: Event & Pick<MessageHit, 'envelope'>): void {
    const command = cause && waiting.get(keyOf(cause));
    if (!cause || !command) return;
    hadEffect.set(command.origin, true);
    hits.set(cause.step, { origin: command.origin, hit: { verb: command.verb, envelope, step, at } });
    waiting.delete(keyOf(cause));
    fates.follow(envelope);
  }

  return {
    onStep(events, before, done, after) {
      if (unjudged.length > 0 && after.now > before.now) {
        for (const repair of judgeRepairs(unjudged, before)) judged.push(repair);
        unjudged = [];
      }
      fates.onTime(before, after.now);
      for (const event of events) {
        if (event.type === 'CommandPerformed' || event.type === 'CommandIgnored') {
          const origin = findOrigin(scenario, event.line, before, done);
          if (origin !== undefined) onCommand(event, origin, before, after);
        } else if (hits.size > 0 && 'envelope' in event) {
          if (waiting.size > 0) onMessage(event);
          fates.onEvent(event);
        }
      }
    },
    results(world) {
      const all = [...judged, ...judgeRepairs(unjudged, world)];
      // Scripts repair as a precaution, so a repair with nothing to repair isn't reported.
      const harmless = new Set(all.filter(({ needed }) => needed.length === 0).map(({ origin }) => origin));
      const idle = [...hadEffect].flatMap(([origin, had]) => (had || harmless.has(origin) ? [] : origin));
      const belowEnd = statementsBelowEnd(scenario.script);
      for (const statement of belowEnd) refusals.set(statement, { code: 'below-end' });
      return {
        commandsWithoutEffect: [...idle, ...belowEnd],
        refusals,
        nextCommands: [...hits].map(([step, { origin, hit }]) => ({
          step,
          origin,
          hit: hit && { ...hit, fate: fates.fateOf(hit.envelope) },
        })),
        idleRepairs: all.filter(({ needed }) => needed.length > 0),
      };
    },
  };
}
